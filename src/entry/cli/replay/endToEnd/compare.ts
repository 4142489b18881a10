// Compares a simulated consumer group with a recording of a real one, while broker A fails. All times are in ms since that
// fault.
//
// Real timing varies, so the two need only be close. For example, if the simulated group gets no records from 0 s to 9 s,
// a recorded outage that ends between 8 s and 11 s agrees with it. The trace is first reduced to what the recording has
// (`GroupSeen`). Then three things are compared: the outages, the times of some events, and the counts of records.
//
// `eventsOfKind` returns the events of some kinds in a trace. `fieldOf` reads a number of an event, and `wordAt` a text.

import { groupBy } from '../../../../base/core/groupBy.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { COORDINATOR_FOUND, COORDINATOR_LOST, DELIVERED } from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { COMMIT_FAILED, LOST, REMOVED, REPEATED, REVOKED } from '../../../../simulation/group/trace/events.ts'
import { isNear, mismatch, type RecordedGap } from '../failover/layer.ts'
import { FAULT_AT, type GroupSeen, type RecordedGroup } from './run.ts'

/** A recorded time may be this much before the simulated one, or this much after it. */
const MAX_EARLY_MS = 1000
const MAX_LATE_MS = 2000

/** A gap is a time of at least this length in which the group gets no records. */
const MIN_GAP_MS = 1000
/** Gaps that are closer together than this are one outage. */
const MIN_TIME_BETWEEN_OUTAGES_MS = 500
/** A shorter outage need not have a counterpart. */
const MIN_COMPARED_OUTAGE_MS = 4000

/** After a rebalance, the number of records that are read twice may differ by this many, plus this share of the real one. */
const REPEAT_TOLERANCE_RECORDS = 10
const REPEAT_TOLERANCE_SHARE = 0.2

/** What the real consumer throws for the error of a commit. For any other error, it is a CommitFailedException. */
const exceptionByError: { readonly [error: string]: string | undefined } = {
  TimeoutException: 'TimeoutException',
  REBALANCE_IN_PROGRESS: 'RebalanceInProgressException',
}

type Outage = [from: number, to: number]

/** When each thing first happens, by its name in a message. The time is null or undefined if it does not happen. */
type FirstTimes = { [name: string]: number | null | undefined }

/** Returns a message about the first difference, if there is one. What never happens counts as happening at `until`. */
export function findGroupDifference(group: RecordedGroup, trace: Trace, until: number): string | undefined {
  const recorded = group.seen
  const simulated = observe(trace)
  // `offsets` has a letter for each broker with a replica of the group's offsets partition, as in `ABC`. The first is its
  // leader, and so the group's coordinator.
  const losesCoordinator = group.offsets[0] === 'A'
  return (
    compareOutages(listOutages(recorded, until), listOutages(simulated, until)) ??
    compareTimes(listFirstTimes(recorded, losesCoordinator), listFirstTimes(simulated, losesCoordinator), until) ??
    compareRecordCounts(recorded, simulated)
  )
}

const isCloseTime = (recordedAt: number, simulatedAt: number): boolean =>
  isNear(recordedAt, simulatedAt, MAX_EARLY_MS, MAX_LATE_MS)

/** Each long outage, whether recorded or simulated, must have a counterpart on the other side. */
function compareOutages(recorded: readonly Outage[], simulated: readonly Outage[]): string | undefined {
  const isLong = ([from, to]: Outage): boolean => to - from >= MIN_COMPARED_OUTAGE_MS
  const areAllSimulated = recorded.filter(isLong).every((real) => simulated.some((model) => isSameOutage(real, model)))
  const areAllRecorded = simulated.filter(isLong).every((model) => recorded.some((real) => isSameOutage(real, model)))
  return areAllSimulated && areAllRecorded ? undefined : mismatch('gaps', recorded, simulated)
}

function isSameOutage([recordedFrom, recordedTo]: Outage, [simulatedFrom, simulatedTo]: Outage): boolean {
  return isCloseTime(recordedFrom, simulatedFrom) && isCloseTime(recordedTo, simulatedTo)
}

/** Returns the gaps, with those that are close together joined into one. A gap that never ends lasts until `until`. */
function listOutages({ gaps = [] }: GroupSeen, until: number): Outage[] {
  const outages: Outage[] = []
  for (const [from, to] of gaps) {
    const endAt = to ?? until
    const previous = outages.at(-1)
    if (previous && from - previous[1] < MIN_TIME_BETWEEN_OUTAGES_MS) previous[1] = endAt
    else outages.push([from, endAt])
  }
  return outages
}

function compareTimes(recorded: FirstTimes, simulated: FirstTimes, until: number): string | undefined {
  const names = Object.keys({ ...recorded, ...simulated })
  const differingName = names.find((name) => !isCloseTime(recorded[name] ?? until, simulated[name] ?? until))
  if (!differingName) return undefined
  return mismatch(differingName, recorded[differingName] ?? null, simulated[differingName] ?? null)
}

/** Returns when the group first loses and finds its coordinator, has a member removed, rebalances, and fails to commit. */
function listFirstTimes(seen: GroupSeen, losesCoordinator: boolean): FirstTimes {
  const times: FirstTimes = {}
  if (losesCoordinator) {
    // `coordinator` has an entry for each consumer. Only the first consumer is compared.
    const [lostAt, foundAt] = seen.coordinator?.[0] ?? []
    times['coordinator lost'] = lostAt
    times['coordinator found'] = foundAt
  }
  times.removed = seen.removed?.[0]
  times.rebalance = findFirstLossOfPartitions(seen)
  for (const [exception, failures] of Object.entries(seen.commitFailed ?? {})) {
    // An entry is the number of failures, followed by the time of the first.
    const firstFailureAt = failures?.[1]
    times[exception] = firstFailureAt
  }
  return times
}

/** Returns the first time at which a rebalance takes partitions from a consumer. */
function findFirstLossOfPartitions({ rebalances }: GroupSeen): number | undefined {
  const [lostAt] = rebalances?.find(([, change]) => change !== 'assigned') ?? []
  return lostAt
}

/** Compares how many records are read twice, skipped, or read and then truncated. Usually only "some or none" must agree. */
function compareRecordCounts(recorded: GroupSeen, simulated: GroupSeen): string | undefined {
  const hasRebalanced =
    findFirstLossOfPartitions(recorded) !== undefined ||
    findFirstLossOfPartitions(simulated) !== undefined ||
    recorded.removed !== undefined
  for (const name of ['twice', 'skipped', 'truncated'] as const) {
    const recordedCount = recorded[name] ?? 0
    const simulatedCount = simulated[name] ?? 0
    const comparesAmounts = name === 'twice' && hasRebalanced
    const tolerance = REPEAT_TOLERANCE_RECORDS + REPEAT_TOLERANCE_SHARE * recordedCount
    const isTooFarApart = Math.abs(recordedCount - simulatedCount) > tolerance
    const isOnlyOneZero = Boolean(recordedCount) !== Boolean(simulatedCount)
    const differs = comparesAmounts ? isTooFarApart : isOnlyOneZero
    if (differs) return mismatch(name, recordedCount, simulatedCount)
  }
  return undefined
}

/** Returns what a recording of the simulated group would have. */
function observe(trace: Trace): GroupSeen {
  // A delivery hands records to the application, up to the offset `to`. Those from `newFrom` on are read for the first time.
  const deliveries = eventsOfKind(trace, DELIVERED)
  let endOffset = 0
  let distinctRecords = 0
  for (const event of deliveries) {
    endOffset = Math.max(endOffset, fieldOf(trace, event, 'to'))
    distinctRecords += fieldOf(trace, event, 'to') - fieldOf(trace, event, 'newFrom')
  }
  let repeatedRecords = 0
  for (const event of eventsOfKind(trace, REPEATED)) repeatedRecords += fieldOf(trace, event, 'records')

  return {
    gaps: findGaps(trace, deliveries),
    coordinator: [findTimeWithoutCoordinator(trace)],
    removed: eventsOfKind(trace, REMOVED).map((event) => timeSinceFault(trace, event)),
    rebalances: eventsOfKind(trace, LOST, REVOKED).map((event) => [timeSinceFault(trace, event), 'revoked']),
    commitFailed: countFailedCommits(trace),
    twice: repeatedRecords,
    // If each record is read once, the two numbers are equal. Fewer records mean that some were skipped. More mean that the
    // log was truncated after records were read, and that other records then got the same offsets.
    skipped: Math.max(0, endOffset - distinctRecords),
    truncated: Math.max(0, distinctRecords - endOffset),
  }
}

const timeSinceFault = (trace: Trace, event: EventIndex): number => timeOf(trace, event) - FAULT_AT

/** Returns the long times between two deliveries. As in a recording, a gap that never ends has null as its end. */
function findGaps(trace: Trace, deliveries: readonly EventIndex[]): RecordedGap[] {
  const times = deliveries.map((event) => timeSinceFault(trace, event))
  const runEndAt = trace.until - FAULT_AT
  const gaps: RecordedGap[] = []
  for (const [index, from] of times.entries()) {
    const to = times.at(index + 1) ?? null
    if ((to ?? runEndAt) - from >= MIN_GAP_MS) gaps.push([from, to])
  }
  return gaps
}

/** Returns when the first consumer first loses its coordinator, and when it has one for good. Null if it never loses it. */
function findTimeWithoutCoordinator(trace: Trace): [lostAt: number, foundAt: number | null] | null {
  const allChanges = eventsOfKind(trace, COORDINATOR_LOST, COORDINATOR_FOUND)
  const changes = allChanges.filter((event) => subjectAt(trace, event).name === 'consumer 1')
  const lastChange = changes.at(-1)
  if (lastChange === undefined) return null
  const foundAt = hasKind(trace, lastChange, COORDINATOR_FOUND) ? timeSinceFault(trace, lastChange) : null
  return [timeSinceFault(trace, changes[0]), foundAt]
}

/** Returns, for each exception of commitSync(), how often it is thrown, and when it is first thrown. */
function countFailedCommits(trace: Trace): { [exception: string]: [count: number, firstAt: number] } {
  const failures = eventsOfKind(trace, COMMIT_FAILED).filter((event) => fieldOf(trace, event, 'sync'))
  const nameException = (event: EventIndex): string =>
    exceptionByError[wordAt(trace, event, 'error')] ?? 'CommitFailedException'
  const counts: { [exception: string]: [count: number, firstAt: number] } = {}
  for (const [exception, events] of groupBy(failures, nameException)) {
    counts[exception] = [events.length, timeSinceFault(trace, events[0])]
  }
  return counts
}
