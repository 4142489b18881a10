// The lab `client`: a client's connections. The lab `requests` extends it (requests/lab.ts).

import { ruleOf } from '../../core/trace/trace.ts'
import { clientReleases, type Release } from '../../kafka/releases.ts'
import type { FaultKind } from '../../scenario/faults.ts'
import { readNodes } from '../../scenario/parse/nodes.ts'
import { defaultBrokerNode, type Scenario, type Workload } from '../../scenario/scenario.ts'
import type { Lab, LabEvents, LabForm, LabResults } from '../lab.ts'
import { connectionBehavior } from './behavior/switches.ts'
import { compileConnections } from './compile/compile.ts'
import { causeChainOf } from './explain/causes.ts'
import { decidingSettingOf } from './explain/decidingSetting.ts'
import { describeClientEvent } from './explain/sentences.ts'
import { faults } from './faults.ts'
import { connectionPresets } from './presets/connections.ts'
import { failurePresets } from './presets/failures.ts'
import { releasePresets } from './presets/releases.ts'
import { world } from './presets/world.ts'
import { connectionDifference } from './results/compareConnections.ts'
import { connectionResult } from './results/connections.ts'
import { connectionHeadline } from './results/headline.ts'
import { keyEvent } from './results/keyEvent.ts'
import { shortResults } from './results/shortResults.ts'
import { convertToLab, withNodesMoved } from './scenario/convert.ts'
import { putWorkload, takeWorkload } from './scenario/link.ts'
import { readWorkload } from './scenario/read.ts'
import { type ClientWorkload, connectionWorkloads } from './scenario/types.ts'
import { clientRuleText } from './trace/ruleTexts.ts'

/** Three healthy brokers. */
function newScenario(): Scenario {
  const { id, name } = clientReleases.findLast(({ draft }) => !draft) as Release
  const variants = [{ name, kafka: id, config: {} }]
  return { v: 1, lab: 'client', title: 'My 3 brokers', seed: 1, until: 10_000, world: world(3, 0), variants }
}

const form: LabForm = {
  workloads: connectionWorkloads,
  world: 'all',
  variantWorld: ['latency', 'seed', 'faults', 'kernel', 'jitter'],
  componentOf: ({ kind }) => (kind === 'consumer' || kind === 'admin' ? kind : 'producer'),
  releases: clientReleases,
  notOffered: [],
  freshNode: defaultBrokerNode,
  readNodes,
  readWorkload,
  withNodesMoved,
  putWorkload: (workload: Workload, put) => putWorkload(workload as ClientWorkload, put),
  takeWorkload,
  newScenario,
  compile: compileConnections,
}

const results: LabResults = {
  shortResults,
  headline: connectionHeadline,
  resultOf: connectionResult,
  difference: connectionDifference,
  firstEvent: keyEvent,
}

const events: LabEvents = {
  sentence: describeClientEvent,
  causes: (trace, row) => causeChainOf(trace, row),
  decided: decidingSettingOf,
  ruleText: (trace, row) => clientRuleText(ruleOf(trace, row)),
  deciders: {
    kernel: 'The kernel decides',
    setting: 'A setting decides',
    world: 'The network or the broker decides, not a timeout',
    client: 'The client continues without waiting for a timeout',
  },
}

/** Faults that only affect a client that sends records. */
const producerOnlyFaults: readonly FaultKind[] = ['take over', 'no leader', 'answer error']

const clientLabPresets = [...connectionPresets, ...failurePresets, ...releasePresets]

export const lab: Lab = {
  name: 'client',
  form,
  behavior: connectionBehavior,
  faults: { ...faults, offered: (kind) => !producerOnlyFaults.includes(kind) },
  presets: clientLabPresets,
  results,
  events,
  sibling: { name: 'requests', convert: (scenario) => convertToLab(scenario, 'requests') },
  legend: [
    ['kernel', 'kernel decides'],
    ['setting', 'setting decides'],
    ['backoff', 'backoff'],
    ['healthy', 'connected'],
    ['failed', 'failed'],
  ],
}
