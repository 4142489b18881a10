// The lab `client`: a client's connections. The lab `requests` extends it (requests/lab.ts).

import { ruleOf } from '../../core/trace/trace.ts'
import { clientReleases, type Release } from '../../kafka/releases.ts'
import type { FaultKind } from '../../scenario/faults.ts'
import { readNodes } from '../../scenario/parse/nodes.ts'
import { freshNode, type Scenario, type Workload } from '../../scenario/scenario.ts'
import type { Lab, LabEvents, LabForm, LabResults } from '../lab.ts'
import { connectionBehavior } from './behavior/switches.ts'
import { compileConnections } from './compile/compile.ts'
import { why } from './explain/causes.ts'
import { ownerOf } from './explain/decidingSetting.ts'
import { notable, notableOf } from './explain/notable.ts'
import { sentence } from './explain/sentences.ts'
import { snapText } from './explain/snapText.ts'
import { armedIn } from './explain/timers.ts'
import { topicOf, topics } from './explain/topics.ts'
import { transcript } from './explain/transcript.ts'
import { faults } from './faults.ts'
import { connectionPresets } from './presets/connections.ts'
import { failurePresets } from './presets/failures.ts'
import { eraPresets } from './presets/releases.ts'
import { world } from './presets/world.ts'
import { notOffered, releaseNotes } from './releaseNotes.ts'
import { gapOf } from './results/compareConnections.ts'
import { verdictOf } from './results/connections.ts'
import { describe } from './results/describe.ts'
import { firstEvent } from './results/firstEvent.ts'
import { answerOf } from './results/presetSummaries.ts'
import { convertToLab, withNodesMoved } from './scenario/convert.ts'
import { putWorkload, takeWorkload } from './scenario/link.ts'
import { readWorkload } from './scenario/readApplication.ts'
import { connectionSettings } from './scenario/settings.ts'
import { type ClientWorkload, connectionWorkloads } from './scenario/types.ts'
import { textOf } from './trace/ruleTexts.ts'

/** Three healthy brokers. */
function newScenario(): Scenario {
  const { id, name } = clientReleases.findLast(({ draft }) => !draft) as Release
  const variants = [{ name, kafka: id, config: {} }]
  return { v: 1, lab: 'client', title: 'My three brokers', seed: 1, until: 10_000, world: world(3, 0), variants }
}

const form: LabForm = {
  workloads: connectionWorkloads,
  world: 'all',
  variantWorld: ['latency', 'seed', 'faults', 'kernel', 'jitter'],
  componentOf: ({ kind }) => (kind === 'consumer' || kind === 'admin' ? kind : 'producer'),
  releases: clientReleases,
  releaseNotes,
  notOffered,
  settings: connectionSettings,
  freshNode,
  readNodes,
  readWorkload,
  withNodesMoved,
  putWorkload: (workload: Workload, put) => putWorkload(workload as ClientWorkload, put),
  takeWorkload,
  newScenario,
  compile: compileConnections,
}

const results: LabResults = {
  resultOf: verdictOf,
  difference: gapOf,
  answer: answerOf,
  describe,
  firstEvent,
}

const events: LabEvents = {
  sentence,
  causes: (trace, row) => why(trace, row),
  decided: ownerOf,
  ruleText: (trace, row) => textOf(ruleOf(trace, row)),
  deciders: {
    kernel: 'The kernel decides',
    setting: 'A setting decides',
    world: 'The world decides: no timeout is at work',
    client: 'The client goes on at once: no timeout is at work',
  },
  timers: armedIn,
  topics: topics.filter((topic) => topic !== 'batches'),
  topicOf,
  notable,
  notableOf,
  snapText,
  transcript,
}

/** What concerns only who sends records. */
const ofRecords: readonly FaultKind[] = ['take over', 'no leader', 'answer error']

const ofConnections = [...connectionPresets, ...failurePresets, ...eraPresets]

export const lab: Lab = {
  name: 'client',
  form,
  behavior: connectionBehavior,
  faults: { ...faults, offered: (kind) => !ofRecords.includes(kind) },
  presets: ofConnections,
  results,
  events,
  sibling: { name: 'requests', convert: (scenario) => convertToLab(scenario, 'requests') },
}
