// Lists the reasons why a run of a failover cannot decide a requirement on its own. Each is a doubt. For example, the
// requirement is that no record fails, and none does. But the user's file has a setting that can change this result and
// is not simulated, which is called an open setting. The requirement is then "not tested", and does not pass.
//
// Other doubts come from a risk that a run can hide, and from consumers that never catch up.
//
// The rules of the open settings are in base/scenario/openRules.ts.

import type { LabModel } from '../../../analysis/results/labModel.ts'
import { MARGIN } from '../../../analysis/results/remedy.ts'
import type { Doubt, Requirement } from '../../../analysis/results/requirementTypes.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { holds } from '../../../analysis/trials/requirement.ts'
import type { Readings } from '../../../base/core/measure.ts'
import { SECOND_MS } from '../../../base/core/time.ts'
import type { Occasion } from '../../../base/kafka/settings/effects.ts'
import type { Usage } from '../../../base/kafka/settings/upperLimits.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { type Open, openOf, ZOOKEEPER_SERVERS } from '../../../base/scenario/edit/openSettings.ts'
import { effectOfOpen, type RunFacts, USUAL_RECORD_BYTES, verdictOfOpen } from '../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { effectOnBroker, isClusterFault } from '../../../simulation/cluster/input/faultEffects.ts'
import { longestLatencyOf } from '../../../simulation/network/zones.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { modeOf } from '../behavior/releases.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import type { failoverMeasures } from '../measures.ts'
import { describeMissingOffsets, describeRefusedCommits } from '../scenario/offsetsTopic.ts'
import { findThroughputLimits } from '../scenario/throughput.ts'
import { failoverOf } from '../scenario/types.ts'
import { isControllerFault, isZoneFault } from '../scenario/zones.ts'
import { findHiddenRisks } from './hiddenRisks.ts'

/** A requirement is tested in a scenario with only one variant. */
const ONLY_VARIANT = 0

/** Returns the doubts about one requirement, given the readings of a run. */
export const doubtsAbout: Required<LabModel>['doubtsAbout'] = (scenario, requirement, readings) => {
  const doubts: Doubt[] = []
  const offsetsProblem =
    describeMissingOffsets(scenario, ONLY_VARIANT) ?? describeRefusedCommits(scenario, ONLY_VARIANT)
  if (offsetsProblem) doubts.push({ effect: 'no pass', text: offsetsProblem })

  const assumedKeys = scenario.assume ?? []
  for (const doubt of listAssumableDoubts(scenario, requirement, readings)) {
    const isAssumed = doubt.key && assumedKeys.includes(doubt.key)
    if (!isAssumed) doubts.push(doubt)
  }

  if (neverCatchesUp(readings)) doubts.push({ effect: 'no pass', text: describeEndlessLag(readings) })
  return doubts
}

const dependsOnConsumers: { readonly [measure: string]: boolean | undefined } = {
  lost: false,
  readGap: true,
  outage: false,
  failed: false,
  duplicates: false,
  failedButWritten: false,
  leaderless: false,
  expired: false,
  unread: true,
  processedTwice: true,
  rebalances: true,
  failedCommits: true,
  blocked: false,
  fetchTimeouts: true,
  age: true,
  skipped: true,
  reordered: false,
  fenced: false,
  firstError: false,
  singleCopy: false,
  isrShrinks: false,
  requestTimeouts: false,
} satisfies { readonly [measure in keyof typeof failoverMeasures]: boolean }

/** Returns whether the consumers can change a measure. */
export const isAboutReads = (measureId: string): boolean => dependsOnConsumers[measureId] === true

/** Returns whether the consumers fall behind without end, although neither writes nor reads have stopped. */
function neverCatchesUp({ age, outage, readGap }: Readings): boolean {
  if (age?.isEndless) return true
  // `atLeast` means that a wait still goes on at the end of the run.
  return age?.atLeast === true && !outage?.atLeast && !readGap?.atLeast
}

function describeEndlessLag({ failedCommits, readGap }: Readings): string {
  const lag = 'The consumers never catch up, so their lag grows without end.'
  if (failedCommits?.value) return `${lag} Their commits fail, so check the offsets topic and the poll interval.`
  // Speed does not help consumers that have stopped reading.
  return readGap?.isEndless ? lag : `${lag} Add consumers, or make them faster.`
}

/** Returns the doubts that can have a `key`. */
function listAssumableDoubts(scenario: Scenario, requirement: Requirement, readings: Readings): Doubt[] {
  const facts = collectRunFacts(scenario, requirement, readings)
  const doubts: Doubt[] = []
  for (const openSetting of openOf(scenario)) {
    const doubt = findDoubtAboutSetting(openSetting, facts)
    if (doubt) doubts.push(doubt)
  }
  doubts.push(...findHiddenRisks(facts, readings, requirement))
  for (const limit of findThroughputLimits(scenario, ONLY_VARIANT)) doubts.push({ ...limit, effect: 'no pass' })
  if (mayLoseZooKeeper(scenario)) doubts.push(NEEDS_THIRD_SITE)
  return doubts
}

const NEEDS_THIRD_SITE: Doubt = {
  effect: 'no pass',
  key: ZOOKEEPER_SERVERS,
  text: `With two zones, one of them has the majority of ZooKeeper’s servers. If that zone fails, leaders cannot move, and that is not simulated. If servers at a third site keep the majority, add ${ZOOKEEPER_SERVERS} to your assumptions.`,
}

function mayLoseZooKeeper(scenario: Scenario): boolean {
  const usesZooKeeper = modeOf(scenario.variants[ONLY_VARIANT]) === 'ZooKeeper'
  const { zones, tiebreakers } = failoverOf(scenario)
  return usesZooKeeper && zones === 2 && tiebreakers === 0 && occursIn(scenario, 'zone fails')
}

/** Returns the doubt that an open setting raises, or undefined if it cannot change this measure under these faults. */
function findDoubtAboutSetting(openSetting: Open, facts: RunFacts): Doubt | undefined {
  // Each open setting has a rule that says what it can change, such as only `reads`, and on which occasion, such as
  // `zone fails`.
  const { on: affected, when: occasion } = effectOfOpen(openSetting)
  if (affected === 'nothing') return undefined
  if (affected === 'reads' && !isAboutReads(facts.measure)) return undefined
  if (!occursIn(facts.scenario, occasion)) return undefined

  // The rule can also compare the setting with this run. There is no verdict if that shows it to be harmless, such as a
  // limit that the run stays below. If the verdict is certain, the doubt gets no `key`, so the user cannot assume it
  // away.
  const verdict = verdictOfOpen(openSetting, facts)
  if (!verdict) return undefined
  const { effect, text, isCertain } = verdict
  if (isCertain) return { effect, text }
  const { key } = openSetting
  return { effect, key, text: `${text} To accept the simulated result anyway, add ${key} to your assumptions.` }
}

/** Returns whether an enabled fault of the scenario brings about the occasion on which a setting matters. */
function occursIn(scenario: Scenario, occasion: Occasion): boolean {
  const faultKinds = scenario.world.faults.filter(({ on }) => on).map(({ kind }) => kind)
  switch (occasion) {
    case 'any':
      return true
    case 'broker fails':
      return faultKinds.some((kind) => !isConsumerFault(kind))
    case 'broker shuts down':
      return faultKinds.some((kind) => effectOnBroker(kind).ends === 'shutDown')
    case 'controller fails':
      return faultKinds.some((kind) => canHitController(kind, scenario))
    case 'zone fails':
      return faultKinds.some((kind) => isZoneFault({ kind }))
    case 'consumer closes':
      return faultKinds.includes('close') || faultKinds.includes('restart consumers')
    case 'consumer hangs':
      return faultKinds.includes('slow batch')
  }
}

function canHitController(kind: string, scenario: Scenario): boolean {
  if (isControllerFault({ kind }) || isZoneFault({ kind })) return true
  // On combined nodes, a controller fails together with its broker.
  return failoverOf(scenario).combinedNodes && isClusterFault(kind)
}

/** Returns what the rules of open settings and hidden risks need to know about a run. */
function collectRunFacts(scenario: Scenario, requirement: Requirement, readings: Readings): RunFacts {
  const workload = failoverOf(scenario)
  const recordsPerSecond = recordRateOf(workload)
  // A size of 0 means that the user has not entered one.
  const recordBytes = workload.recordSize || USUAL_RECORD_BYTES
  const outageMs = readings.outage?.value ?? 0
  return {
    scenario,
    measure: requirement.id,
    outage: outageMs,
    // These are the records that one producer is given while writes stop.
    waitingRecords: (outageMs * recordsPerSecond) / workload.producers / SECOND_MS,
    // `blocked` measures how long send() blocks.
    fillsBuffer: readings.blocked?.severity !== 'none',
    isKRaft: modeOf(scenario.variants[ONLY_VARIANT]) === 'KRaft',
    bytesPerMs: (recordsPerSecond * recordBytes) / workload.partitions / SECOND_MS,
    usage: () => estimateUsage(scenario),
    setting: (key) => Number(settingValue(scenario, ONLY_VARIANT, key)?.value),
    // Returns whether a record may wait longer than the limit to be written or read, with a safety factor (`MARGIN`).
    mayWait(work, limitMs) {
      const waits = work === 'reads' ? [readings.age, readings.readGap] : [readings.outage]
      return waits.some((wait) => wait && (wait.atLeast || MARGIN * wait.value > limitMs))
    },
    // Returns whether the requirement would still hold if its wait were this much longer. A count is not affected.
    hasRoomFor(extraMs) {
      if (requirement.measure.unit !== 'ms') return true
      const reading = readings[requirement.id]
      return holds(requirement, reading && { ...reading, value: reading.value + extraMs })
    },
  }
}

/** Returns how much of a broker's limits the system needs: its connections, its consumers and the size of a request. */
function estimateUsage(scenario: Scenario): Usage {
  const workload = failoverOf(scenario)
  const { producers, consumers, recordSize } = workload
  const { nodes, service } = scenario.world
  const latency = longestLatencyOf(zoneNetworkOf(scenario.world))
  // A request must hold a batch, and what arrives while the one before it is replicated. That takes two round trips, or
  // 4 one-way latencies, and the broker’s own time (`service`).
  const requestMs = Math.max(1, 4 * latency + service)
  const recordsPerRequest = Math.ceil((recordRateOf(workload) * requestMs) / SECOND_MS)
  const batchBytes = Number(settingValue(scenario, ONLY_VARIANT, 'batch.size')?.value)
  return {
    // A consumer has a further connection to its coordinator, and a broker to its controller.
    connections: producers + 2 * (consumers + nodes.length),
    consumers,
    records: recordsPerRequest,
    bytes: Math.max(batchBytes, recordsPerRequest * (recordSize || USUAL_RECORD_BYTES)),
  }
}
