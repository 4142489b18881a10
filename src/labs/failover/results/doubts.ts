import type { LabModel } from '../../../analysis/results/labModel.ts'
import { MARGIN } from '../../../analysis/results/remedy.ts'
import type { Doubt, Requirement } from '../../../analysis/results/requirementTypes.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { holds } from '../../../analysis/trials/requirement.ts'
import type { Readings } from '../../../base/core/measure.ts'
import type { Occasion } from '../../../base/kafka/settings/effects.ts'
import type { Usage } from '../../../base/kafka/settings/upperLimits.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { type Open, openOf, ZOOKEEPER_SERVERS } from '../../../base/scenario/edit/openSettings.ts'
import { effectOfOpen, type RunFacts, USUAL_RECORD_BYTES, verdictOfOpen } from '../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { modeOf } from '../behavior/releases.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { isClusterFault } from '../faults.ts'
import { describeMissingOffsets, describeRefusedCommits } from '../scenario/offsetsTopic.ts'
import { failoverOf } from '../scenario/types.ts'
import { isControllerFault, isZoneFault } from '../scenario/zones.ts'
import { hiddenRisksOf } from './hiddenRisks.ts'

// What a run of a failover cannot decide: the effect of an open setting, a hidden risk, and a lag that never shrinks.
// The rules of the open settings are in base/scenario/openRules.ts.

const READ_MEASURES = [
  'readGap',
  'unread',
  'age',
  'processedTwice',
  'rebalances',
  'failedCommits',
  'fetchTimeouts',
  'skipped',
]

/** Whether the consumers can change a measure. */
export const isAboutReads = (id: string): boolean => READ_MEASURES.includes(id)

export const doubtsAbout: Required<LabModel>['doubtsAbout'] = (scenario, requirement, readings) => {
  const { assume = [] } = scenario
  const run = factsOf(scenario, requirement, readings)
  const ofSettings = openOf(scenario).flatMap((open) => doubtAbout(open, run) ?? [])
  const { age, outage, readGap } = readings
  const staysBehind = age?.isEndless || (age?.atLeast && !outage?.atLeast && !readGap?.atLeast)
  const advice = readings.failedCommits?.value
    ? 'Their commits fail, so check the offsets topic and the poll interval.'
    : 'Add consumers, or make them faster.'
  const text = `The consumers never catch up, so their lag grows without end. ${advice}`
  const aboutOffsets = describeMissingOffsets(scenario, 0) ?? describeRefusedCommits(scenario, 0)
  return [
    ...(aboutOffsets ? [{ effect: 'no pass', text: aboutOffsets } as const] : []),
    ...[
      ...ofSettings,
      ...hiddenRisksOf(run, readings, requirement),
      ...(mayLoseZooKeeper(scenario) ? [needsThirdSite] : []),
    ].filter(({ key }) => !key || !assume.includes(key)),
    ...(staysBehind ? [{ effect: 'no pass', text } as const] : []),
  ]
}

const needsThirdSite: Doubt = {
  effect: 'no pass',
  key: ZOOKEEPER_SERVERS,
  text: `With 2 zones, one has the majority of ZooKeeper’s servers. If that zone fails, no leader moves. That is not simulated. If a third site keeps the majority, assume ${ZOOKEEPER_SERVERS}.`,
}

const mayLoseZooKeeper = (scenario: Scenario): boolean =>
  failoverOf(scenario).zones === 2 && modeOf(scenario.variants[0]) === 'ZooKeeper' && occursIn(scenario, 'zone fails')

function doubtAbout(open: Open, run: RunFacts): Doubt | undefined {
  const { on, when } = effectOfOpen(open)
  const matters = on !== 'nothing' && (on !== 'reads' || isAboutReads(run.measure)) && occursIn(run.scenario, when)
  const verdict = matters && verdictOfOpen(open, run)
  if (!verdict) return undefined
  const { effect, text, isCertain } = verdict
  return isCertain
    ? { effect, text }
    : { effect, key: open.key, text: `${text} To accept the result of the simulation, assume ${open.key}.` }
}

function factsOf(scenario: Scenario, requirement: Requirement, readings: Readings): RunFacts {
  const workload = failoverOf(scenario)
  const outage = readings.outage?.value ?? 0
  const reading = readings[requirement.id]
  return {
    scenario,
    measure: requirement.id,
    outage,
    waitingRecords: (outage * recordRateOf(workload)) / workload.producers / 1000,
    fillsBuffer: readings.blocked?.severity !== 'none',
    isKRaft: modeOf(scenario.variants[0]) === 'KRaft',
    bytesPerMs: (recordRateOf(workload) * (workload.recordSize || USUAL_RECORD_BYTES)) / workload.partitions / 1000,
    usage: () => usageOf(scenario),
    setting: (key) => Number(settingValue(scenario, 0, key)?.value),
    mayWait: (on, ms) =>
      (on === 'reads' ? [readings.age, readings.readGap] : [readings.outage]).some(
        (wait) => wait && (wait.atLeast || MARGIN * wait.value > ms),
      ),
    hasRoomFor: (ms) =>
      requirement.measure.unit !== 'ms' || holds(requirement, reading && { ...reading, value: reading.value + ms }),
  }
}

/** A request must hold a batch, and what arrives while the one before it is replicated. */
function usageOf(scenario: Scenario): Usage {
  const workload = failoverOf(scenario)
  const { producers, consumers, recordSize } = workload
  const { nodes, latency, service } = scenario.world
  const records = Math.ceil((recordRateOf(workload) * Math.max(1, 4 * latency + service)) / 1000)
  const batchSize = Number(settingValue(scenario, 0, 'batch.size')?.value)
  return {
    // A consumer has a further connection to its coordinator, and a broker to its controller.
    connections: producers + 2 * (consumers + nodes.length),
    consumers,
    records,
    bytes: Math.max(batchSize, records * (recordSize || USUAL_RECORD_BYTES)),
  }
}

function occursIn(scenario: Scenario, occasion: Occasion): boolean {
  const has = (test: (kind: string) => boolean): boolean =>
    scenario.world.faults.some(({ on, kind }) => on && test(kind))
  switch (occasion) {
    case 'any':
      return true
    case 'broker fails':
      return has((kind) => !isConsumerFault(kind))
    case 'broker shuts down':
      return has((kind) => ['rolling restart', 'restart', 'shut down'].includes(kind))
    case 'controller fails':
      return has(
        (kind) =>
          isControllerFault({ kind }) ||
          isZoneFault({ kind }) ||
          (failoverOf(scenario).combinedNodes && isClusterFault(kind)),
      )
    case 'zone fails':
      return has((kind) => isZoneFault({ kind }))
    case 'consumer closes':
      return has((kind) => kind === 'close' || kind === 'restart consumers')
    case 'consumer hangs':
      return has((kind) => kind === 'slow batch')
  }
}
