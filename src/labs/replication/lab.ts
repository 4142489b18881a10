// The `replication` lab shows step by step what an acknowledgment guarantees.

import { partitionReleases, type Release } from '../../kafka/releases.ts'
import { recordParagraphs } from '../../results/card.ts'
import { withSetting } from '../../results/result.ts'
import { settingValue } from '../../results/settingValue.ts'
import { noClientDefaults, type Scenario, type Workload } from '../../scenario/scenario.ts'
import type { Lab, LabEvents, LabFaults, LabForm, LabResults } from '../lab.ts'
import { behavior } from './behavior/switches.ts'
import { headlineEvent, partitionHeadline } from './headline/headline.ts'
import { shortResultOf } from './headline/measures.ts'
import { formerPartitionPresets, partitionPresets } from './presets.ts'
import { notOffered } from './releaseNotes.ts'
import { decidingRule, partitionCauses } from './results/causes.ts'
import { effectiveRule } from './results/history.ts'
import { mainEventOfStep } from './results/mainEvent.ts'
import { stepName, stepOfInstant } from './results/recordOutcomes.ts'
import { partitionDifference, partitionResult } from './results/result.ts'
import { describeRow, sentence } from './results/sentences.ts'
import { partitionInputOf } from './scenario/compile.ts'
import { replicationOf } from './scenario/edit.ts'
import { decodeReplication, encodeReplication } from './scenario/link.ts'
import { endOfSchedule, readReplicas, readReplication, replicas } from './scenario/read.ts'
import { stepsOf } from './scenario/scheduleText.ts'
import { stepLabel } from './scenario/stepWords.ts'
import { newReplica, type Replication } from './scenario/types.ts'
import { partitionRuleText } from './trace/rules.ts'

/** Both followers fetch one record, then fetch again so that it is committed. */
const defaultWorkload: Replication = { kind: 'replication', order: 'ABC', schedule: 'p; f B; f C; f B; f C' }

function newScenario(): Scenario {
  const { id, name } = partitionReleases.findLast(({ draft }) => !draft) as Release
  const { kernel, ...client } = noClientDefaults
  const world = { nodes: replicas, kernel, latency: 0, ...client, faults: [], workload: defaultWorkload }
  const variants = [{ name, kafka: id, config: {} }]
  return {
    v: 1,
    lab: 'replication',
    title: 'My partition',
    seed: 1,
    until: endOfSchedule(defaultWorkload),
    world,
    variants,
  }
}

const form: LabForm = {
  workloads: ['replication'],
  world: 'none',
  variantWorld: [],
  componentOf: () => 'topic',
  releases: partitionReleases,
  notOffered,
  freshNode: newReplica,
  readNodes: readReplicas,
  readWorkload: (input, path, _, reader) => readReplication(input, path, reader),
  untilOf: (workload: Workload) => endOfSchedule(workload as Replication),
  putWorkload: (workload: Workload, put) => encodeReplication(workload as Replication, put),
  takeWorkload: (_, __, take) => decodeReplication(take),
  newScenario,
  compile: partitionInputOf,
}

/** This lab has no faults. Failures are steps in the schedule. */
const faults: LabFaults = {
  kinds: {},
  momentary: [],
  messages: [],
  usual: 'stop',
  host: 'broker',
  details: () => '',
  remarks: () => [],
}

const results: LabResults = {
  shortResults: (_, traces) => traces.map(shortResultOf),
  headline: partitionHeadline,
  card: { paragraphs: recordParagraphs },
  resultOf: (trace, scenario, variant) => partitionResult(scenario, variant, trace),
  difference: partitionDifference,
  firstEvent: (_, traces, compared) => headlineEvent(traces, compared),
}

const events: LabEvents = {
  sentence,
  causes: partitionCauses,
  decided(trace, row, scenario, variant) {
    const rule = decidingRule(trace, row)
    // The panel shows the text of the event's own rule, which is not always the deciding one.
    const details = rule === effectiveRule(trace, row) ? describeRow(trace, row)[1] : partitionRuleText(rule).says
    return withSetting({ owner: rule.owner, rule, ...(details && { says: [details] }) }, (key) =>
      settingValue(scenario, variant, key),
    )
  },
  ruleText: (trace, row) => partitionRuleText(effectiveRule(trace, row)),
  deciders: {
    kernel: 'The kernel decides',
    setting: 'A setting decides',
    world: 'The schedule decides',
    client: 'Kafka’s built-in behavior decides',
  },
  steps: {
    labels: (scenario) => stepsOf(replicationOf(scenario)?.schedule ?? '').map(stepLabel),
    nameOf: (at) => stepName(stepOfInstant(at)),
    numberOf: stepOfInstant,
    eventAt: (traces, at, variant) => mainEventOfStep(traces, stepOfInstant(at), variant),
  },
}

export const lab: Lab = {
  name: 'replication',
  form,
  behavior,
  faults,
  presets: partitionPresets,
  formerPresets: formerPartitionPresets,
  results,
  events,
  legend: [
    ['leads', 'leader'],
    ['healthy', 'in sync'],
    ['seeks', 'eligible'],
    ['backoff', 'out of sync'],
    ['plain', 'down'],
    ['setting', 'unacknowledged'],
    ['failed', 'lost, failed'],
  ],
}
