// Prepares the runs of the `requests` lab and puts them into words.

import type { LabModel, SettingMark } from '../../../analysis/results/labModel.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { causeChainOf } from '../../../models/client/explain/causes.ts'
import { decidedForRecords } from '../../../models/client/explain/requests/decidingSetting.ts'
import { recordCause } from '../../../models/client/explain/requests/recordCause.ts'
import { requestRuleTexts } from '../../../models/client/explain/requests/ruleTexts.ts'
import { requestSentence } from '../../../models/client/explain/requests/sentences.ts'
import { topics } from '../../../models/client/explain/topics.ts'
import { transcript } from '../../../models/client/explain/transcript.ts'
import { addRuleTexts } from '../../../models/client/trace/ruleTexts.ts'
import { model as client } from '../model.ts'
import { clientInputOf } from './compile.ts'
import { remarks, statements } from './headline/statements.ts'
import { incidentRemarks } from './results/incidents.ts'
import { leaderRemarks } from './results/leaderDown.ts'
import { resultOf } from './results/result.ts'
import { keyRowIn, waitsOf } from './results/waits.ts'

export const model: LabModel = {
  ...client,
  compile: clientInputOf,
  settingMarks,
  resultOf,
  statements,
  remarks: (run, variants) => [
    ...remarks(run, variants),
    ...leaderRemarks(run, variants),
    ...incidentRemarks(run, variants),
  ],
  referral: (run, variants) => (leaderRemarks(run, variants).length > 0 ? 'failover' : undefined),
  waits: waitsOf,
  keyRow: (trace, _, __, measure) => keyRowIn(trace, measure),
  events: {
    ...client.events,
    sentence: requestSentence,
    causes: (trace, row) => causeChainOf(trace, row, requestSentence, recordCause),
    transcript: (trace, line) => transcript(requestSentence, trace, line),
    decided: decidedForRecords,
    topics,
  },
  legend: [
    ['kernel', 'kernel decides'],
    ['setting', 'setting decides'],
    ['pending', 'pending'],
    ['plain', 'queued'],
    ['backoff', 'backoff'],
    ['healthy', 'OK'],
    ['failed', 'failed'],
  ],
}

addRuleTexts(requestRuleTexts)

/** Memory settings have no effect unless records have a size. */
function settingMarks({ world: { workload } }: Scenario): SettingMark[] {
  if (workload.kind !== 'produce' || workload.recordSize !== undefined) return []
  const text = 'This setting applies only if records have a size. Set one under Application.'
  return ['batch.size', 'buffer.memory', 'block.on.buffer.full'].map((key) => ({
    key,
    label: 'needs a record size',
    text,
    isUnused: true,
  }))
}
