// Says for any instant whether a consumer group reads all its partitions, and otherwise who waits for whom. The picture
// of the cluster shows that as its headline. After a crash, it can read "Reads of 2 of 6 partitions have stopped for 12
// s", with the reason "The coordinator waits for a heartbeat from consumer 1." and the session timer that will end that
// wait.
//
// Times are in ms, and `at` is the instant that is shown. Consumers are identified by their index.
//
// A consumer’s `activity` is what it does, such as `processing`. That has nothing to do with the type `Activity`, which
// is the headline.

import { memoize, memoizeByValue } from '../../../base/core/memoize.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { RunningTimer } from '../../../drawing/cluster/card.ts'
import type { Activity, ActivityState, PresentWait } from '../../../drawing/cluster/cluster.ts'
import { ascending } from '../../../drawing/cluster/history.ts'
import { routineWithin } from '../../../drawing/cluster/periods.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import { NO_OWNER } from './history.ts'
import { faultsOf, findFirstExpiringSession, type GroupSource } from './source.ts'

/** A sentence that says who waits for whom, and the timer that would end that wait. */
type WaitReason = Omit<PresentWait, 'since'>

/** Returns the reads of a group as an activity: their state at each instant, and the instants at which that changes. */
export function readsOf(source: GroupSource): Activity {
  const findChangesOnce = memoize(findChanges)
  return {
    name: 'Reads',
    changes: () => findChangesOnce(source),
    stateAt: memoizeByValue((at: number) => describeReads(source, at)),
  }
}

/** Returns the state of the reads. Its wait is that of the partition that has been unread for the longest time. */
function describeReads(source: GroupSource, at: number): ActivityState {
  const { history, world } = source
  const unread = history.partitions.map((partition) => partition.at(at)).filter(({ readers }) => readers === 0)
  if (unread.length === 0) return { label: 'all read', tone: 'healthy', says: 'The group reads all its partitions' }

  let longestUnread = unread[0]
  for (const partition of unread) {
    if (partition.unreadSince < longestUnread.unreadSince) longestUnread = partition
  }
  const since = longestUnread.unreadSince
  const othersStoppedLater = unread.some(({ unreadSince }) => unreadSince > since)
  // `isLongest` says that the other unread partitions have not all waited this long.
  const wait = { since, isLongest: othersStoppedLater, ...findReason(source, longestUnread.owner, at) }

  // The length of the wait follows these words.
  const says =
    unread.length < world.partitions
      ? `Reads of ${unread.length} of ${formatCount(world.partitions, 'partition')} have stopped for`
      : 'Reads have stopped for'
  return { label: 'stopped', tone: wait.timer ? 'setting' : 'pending', says, wait }
}

const withoutTimer = (reason: string): WaitReason => ({ reason, timer: undefined })

/** Returns why a partition of this owner is not read. */
function findReason(source: GroupSource, owner: number, at: number): WaitReason {
  const { state } = source.history.coordinator.at(at)
  if (state === 'Loading') return withoutTimer('The consumers wait for their new coordinator.')
  if (state === 'Empty') return withoutTimer('The group has no members, and waits for a consumer to join.')
  const holdUpByOwner = owner === NO_OWNER ? undefined : findHoldUp(source, owner, at)
  return holdUpByOwner ?? findRebalanceReason(source, at)
}

/**
 * Returns how a member holds up the group. Undefined if it does its part, or if the coordinator does not wait for it.
 */
function findHoldUp(source: GroupSource, consumer: number, at: number): WaitReason | undefined {
  const { history, names, runningAt, world } = source
  const session = findFirstExpiringSession(source, [consumer], at)
  if (!session) return undefined
  const name = names[consumer]
  const { activity, startedAt } = history.consumers[consumer].at(at)
  // A rebalance timer without a peer applies to all members.
  const rebalanceTimer = runningAt(at, { ids: ['rebalance'] }).find(({ peer }) => peer === undefined || peer === name)
  const untilRemoval = (reason: string): WaitReason => ({ reason, timer: firstToExpire([session, rebalanceTimer]) })

  // The session has last been renewed before this process started, so it belongs to the one before a restart.
  if (session.armedAt < startedAt)
    return untilRemoval(`The coordinator waits for a heartbeat from the former process of ${name}.`)
  const isCutOff = faultsOf(source, consumer, at).some(({ kind }) => kind === 'cut link')
  const isSilent = isCutOff || activity === 'down' || activity === 'paused'
  if (isSilent) return untilRemoval(`The coordinator waits for a heartbeat from ${name}.`)
  if (activity !== 'processing' && activity !== 'committing') return undefined

  const consumerTimers = runningAt(at, { ids: ['poll', 'commit'], nodes: [name] })
  const timer = firstToExpire([...consumerTimers, rebalanceTimer])
  if (activity === 'committing') return { reason: `${capitalize(name)} waits for the response to its commit.`, timer }
  // From here on, the consumer is processing a batch. In old releases, only poll() sends heartbeats.
  if (!world.behavior.heartbeatThread)
    return untilRemoval(`The coordinator waits for a heartbeat from ${name}, which cannot send one during its batch.`)
  const sendsHeartbeats = runningAt(at, { ids: ['heartbeat'], nodes: [name] }).length > 0
  if (sendsHeartbeats) return { reason: `These reads wait for ${name} to finish its batch and call poll().`, timer }
  // Heartbeats stop when the poll interval expires. The LeaveGroup request can then still be on its way.
  return untilRemoval(`${capitalize(name)} has stopped its heartbeats, but the coordinator has not removed it yet.`)
}

/**
 * Returns what a rebalance waits for. A member learns of it, or of a new assignment, from the response to its next
 * heartbeat.
 */
function findRebalanceReason(source: GroupSource, at: number): WaitReason {
  const { history, names, runningAt, world } = source
  const [initialDelay] = runningAt(at, { ids: ['initial-delay'] })
  if (initialDelay) return { reason: 'The coordinator waits for more consumers to join.', timer: initialDelay }

  // Of the members that hold up the group, `nextHoldUp` is the one whose timer expires first.
  const holdUps = names.map((_, consumer) => findHoldUp(source, consumer, at))
  const nextTimer = firstToExpire(holdUps.map((holdUp) => holdUp?.timer))
  const nextHoldUp = holdUps.find((holdUp) => holdUp && holdUp.timer === nextTimer)

  // These are the healthy members that have not joined again yet. Only they have a session, because one that has joined
  // has none until the rebalance completes.
  const awaitedNames = names.filter(
    (_, consumer) => !holdUps[consumer] && findFirstExpiringSession(source, [consumer], at),
  )
  // `newsAt` is when the coordinator last had something new to tell, such as a rebalance. A heartbeat timer starts when
  // a heartbeat is sent, which arrives one latency later. If that was before `newsAt`, the member does not know yet.
  const { state, newsAt } = history.coordinator.at(at)
  const heartbeats = runningAt(at, { ids: ['heartbeat'], nodes: awaitedNames })
  const heartbeatsOfUnaware = heartbeats.filter(({ armedAt }) => armedAt + world.latency < newsAt)

  // All members must join, so the last one to learn of the rebalance decides. For an update of the assignments, the
  // next heartbeat is shown.
  if (state === 'PreparingRebalance') return nextHoldUp ?? describeAwaitedJoin(heartbeatsOfUnaware.at(-1), awaitedNames)

  const [timer] = heartbeatsOfUnaware
  const isUpdatingAssignments = state === 'Assigning' || state === 'Reconciling'
  if (isUpdatingAssignments && timer)
    return { reason: `The coordinator waits for the next heartbeat of ${timer.node}, to update its assignment.`, timer }
  return nextHoldUp ?? withoutTimer('The consumers wait for their assignments from the coordinator.')
}

/** `timer` is the heartbeat interval of the last member to learn of the rebalance, or undefined if all know of it. */
function describeAwaitedJoin(timer: RunningTimer | undefined, awaitedNames: readonly string[]): WaitReason {
  if (timer)
    return { reason: `The coordinator waits for the next heartbeat of ${timer.node}, to tell it to join again.`, timer }
  if (awaitedNames.length === 1) return withoutTimer(`The coordinator waits for ${awaitedNames[0]} to join again.`)
  return withoutTimer('The coordinator waits for its members to join again.')
}

/** Returns the first instant, and each one at which a wait starts, ends or gets another timer. */
function findChanges(source: GroupSource): number[] {
  const changes: number[] = []
  let previousKey: string | undefined
  for (const at of listPossibleChanges(source)) {
    const { wait } = describeReads(source, at)
    const key = wait && `${wait.since} ${wait.timer?.id} ${wait.timer?.node} ${wait.timer?.peer}`
    if (changes.length === 0 || key !== previousKey) changes.push(at)
    previousKey = key
  }
  return changes
}

/** Returns the instants of the run at which a state changes, or a fault or a timer starts or ends, in order. */
function listPossibleChanges(source: GroupSource): number[] {
  const { history, world, timers, trace } = source
  const faultEdges = world.faults.flatMap(({ at, until }) => [at, until])
  const stateChanges = ascending([...history.instants(), ...faultEdges])
  const recordedPeriods = timers.flatMap(({ periods }) => periods)

  // The trace only sums up routine periods, such as the usual heartbeats, and `routineWithin` works them out. That is
  // only needed while the reads wait.
  const routinePeriods = stateChanges.flatMap((from, index) => {
    if (from > trace.until || !describeReads(source, from).wait) return []
    const range = { from, to: Math.min(stateChanges[index + 1] ?? Infinity, trace.until) }
    return timers.flatMap((timer) => timer.periods.flatMap((period) => routineWithin(period, timer, range)))
  })

  const timerEdges = [...recordedPeriods, ...routinePeriods].flatMap(({ armedAt, endedAt }) => [armedAt, endedAt])
  return ascending([...stateChanges, ...timerEdges]).filter((at) => at >= 0 && at <= trace.until)
}
