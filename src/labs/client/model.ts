// Prepares the runs of the `client` lab and puts them into words.

import { ruleOf } from '../../core/trace/trace.ts'
import type { LabEvents, LabModel } from '../model.ts'
import { compileConnections } from './compile/compile.ts'
import { causeChainOf } from './explain/causes.ts'
import { decidingSettingOf } from './explain/decidingSetting.ts'
import { notable, notableOf } from './explain/notable.ts'
import { describeClientEvent } from './explain/sentences.ts'
import { snapText } from './explain/snapText.ts'
import { topicOf, topics } from './explain/topics.ts'
import { transcript } from './explain/transcript.ts'
import { releaseNotes } from './releaseNotes.ts'
import { connectionResult } from './results/connections.ts'
import { describe } from './results/describe.ts'
import { keyEvent } from './results/keyEvent.ts'
import { remarks, statements } from './results/statements.ts'
import { clientFaultRemarks } from './scenario/faultRemarks.ts'
import { clientRuleText } from './trace/ruleTexts.ts'

const events: LabEvents = {
  sentence: describeClientEvent,
  causes: (trace, row) => causeChainOf(trace, row, describeClientEvent),
  decided: decidingSettingOf,
  ruleText: (trace, row) => clientRuleText(ruleOf(trace, row)),
  deciders: {
    world: 'The network or the broker decides, not a timeout',
    client: 'The client continues without waiting for a timeout',
  },

  topics: topics.filter((topic) => topic !== 'batches'),
  topicOf,
  notable,
  notableOf,
  snapText,
  transcript: (trace, line) => transcript(describeClientEvent, trace, line),
}

export const model: LabModel = {
  compile: compileConnections,
  describe,
  faultRemarks: clientFaultRemarks,
  releaseNotes,
  resultOf: connectionResult,
  statements,
  remarks,
  verification: () => ({
    // The default of reconnect.backoff.max.ms.
    period: 1000,
    usualFaults: [
      {
        label: 'if broker 1 drops all packets from the start',
        fault: { kind: 'black hole', node: 0, at: 0, on: true },
        measures: ['metadata', 'leader', 'slowest', 'blocked'],
      },
    ],
  }),
  firstEvent: ({ scenario, traces }, _, [first, second = first]) =>
    keyEvent(scenario, traces, [first.index, second.index]),
  events,
  legend: [
    ['kernel', 'kernel decides'],
    ['setting', 'setting decides'],
    ['backoff', 'backoff'],
    ['healthy', 'connected'],
    ['failed', 'failed'],
  ],
}
