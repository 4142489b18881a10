// Whether a group reads all its partitions, and otherwise what it waits for. Times are in ms.

import { memoize, memoizeByValue } from '../../../base/core/memoize.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { RunningTimer } from '../../../drawing/cluster/card.ts'
import type { Activity, ActivityState, PresentWait } from '../../../drawing/cluster/cluster.ts'
import { ascending } from '../../../drawing/cluster/history.ts'
import { routineWithin } from '../../../drawing/cluster/periods.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import { faultsOf, type GroupSource, sessionOf } from './source.ts'

type Reason = Omit<PresentWait, 'since'>

const untimed = (reason: string): Reason => ({ reason, timer: undefined })

/** Why a member holds up the group. Undefined if it does its part, or if the coordinator does not wait for it. */
function holdUpBy(source: GroupSource, consumer: number, at: number): Reason | undefined {
  const { history, names, runningAt, world } = source
  const name = names[consumer]
  const session = sessionOf(source, [consumer], at)
  if (!session) return undefined
  const { activity, startedAt } = history.consumers[consumer].at(at)
  const rebalance = runningAt(at, { ids: ['rebalance'] }).find(({ peer = name }) => peer === name)
  const silence = (who: string): Reason => ({
    reason: `The coordinator waits for a heartbeat from ${who}.`,
    timer: firstToExpire([session, rebalance]),
  })
  if (session.armedAt < startedAt) return silence(`the former process of ${name}`)
  const isCutOff = faultsOf(source, consumer, at).some(({ kind }) => kind === 'cut link')
  if (isCutOff || activity === 'down' || activity === 'paused') return silence(name)
  if (activity !== 'processing' && activity !== 'committing') return undefined
  const timer = firstToExpire([...runningAt(at, { ids: ['poll', 'commit'], nodes: [name] }), rebalance])
  if (activity === 'committing') return { reason: `${capitalize(name)} waits for the response to its commit.`, timer }
  if (!world.behavior.heartbeatThread) return silence(`${name}, which sends none during its batch`)
  if (runningAt(at, { ids: ['heartbeat'], nodes: [name] }).length > 0)
    return { reason: `These reads wait for ${name} to finish its batch and call poll().`, timer }
  // Heartbeats stop when the poll interval expires. The LeaveGroup request can then still be on its way.
  return {
    ...silence(name),
    reason: `${capitalize(name)} has stopped its heartbeats, but the coordinator has not removed it yet.`,
  }
}

/** A member learns of a rebalance or of a new assignment from the response to its next heartbeat. */
function rebalanceReason(source: GroupSource, at: number): Reason {
  const { history, names, runningAt, world } = source
  const { state, newsAt } = history.coordinator.at(at)
  const [delay] = runningAt(at, { ids: ['initial-delay'] })
  if (delay) return { reason: 'The coordinator waits for more consumers to join.', timer: delay }
  const holdUps = names.map((_, consumer) => holdUpBy(source, consumer, at))
  const next = firstToExpire(holdUps.map((each) => each?.timer))
  const holdUp = holdUps.find((each) => each && each.timer === next)
  // A member that has joined has no session until the rebalance completes.
  const awaited = names.filter((_, consumer) => !holdUps[consumer] && sessionOf(source, [consumer], at))
  const heartbeats = runningAt(at, { ids: ['heartbeat'], nodes: awaited })
  const unaware = heartbeats.filter(({ armedAt }) => armedAt + world.latency < newsAt)
  const atHeartbeat = (timer: RunningTimer | undefined, news: string): Reason | undefined =>
    timer && { reason: `The coordinator waits for the next heartbeat of ${timer.node}, to ${news}.`, timer }
  const assigning = untimed('The consumers wait for their assignments from the coordinator.')
  if (state === 'Assigning' || state === 'Reconciling')
    return atHeartbeat(unaware[0], 'update its assignment') ?? holdUp ?? assigning
  if (state !== 'PreparingRebalance') return holdUp ?? assigning
  return (
    holdUp ??
    atHeartbeat(unaware.at(-1), 'tell it to join again') ??
    untimed(`The coordinator waits for ${awaited.length === 1 ? awaited[0] : 'its members'} to join again.`)
  )
}

function reasonAt(source: GroupSource, owner: number, at: number): Reason {
  const { state } = source.history.coordinator.at(at)
  if (state === 'Loading') return untimed('The consumers wait for their new coordinator.')
  if (state === 'Empty') return untimed('The group has no members, and waits for a consumer to join.')
  return (owner < 0 ? undefined : holdUpBy(source, owner, at)) ?? rebalanceReason(source, at)
}

/** The wait is that of the partition that has been unread for the longest time. */
function stateAt(source: GroupSource, at: number): ActivityState {
  const { history, world } = source
  const unread = history.partitions.map((each) => each.at(at)).filter(({ readers }) => readers === 0)
  if (unread.length === 0) return { label: 'all read', tone: 'healthy', says: 'The group reads all its partitions' }
  const { owner, unreadSince: since } = unread.reduce((a, b) => (b.unreadSince < a.unreadSince ? b : a))
  const count = unread.length
  const which = count < world.partitions ? ` of ${count} of ${formatCount(world.partitions, 'partition')}` : ''
  const wait = {
    since,
    isLongest: unread.some(({ unreadSince }) => unreadSince > since),
    ...reasonAt(source, owner, at),
  }
  return { label: 'stopped', tone: wait.timer ? 'setting' : 'pending', says: `Reads${which} have stopped for`, wait }
}

/** A wait changes with an event, or when a timer starts or ends. */
function changesOf(source: GroupSource): number[] {
  const { history, world, timers, trace } = source
  const edges = timers.flatMap(({ periods }) => periods.flatMap(({ armedAt, endedAt }) => [armedAt, endedAt]))
  const events = ascending([...history.instants(), ...world.faults.flatMap(({ at, until }) => [at, until])])
  const routine = events.flatMap((from, n) => {
    if (from > trace.until || !stateAt(source, from).wait) return []
    const range = { from, to: Math.min(events[n + 1] ?? Infinity, trace.until) }
    return timers
      .flatMap((timer) => timer.periods.flatMap((entry) => routineWithin(entry, timer, range)))
      .flatMap(({ armedAt, endedAt }) => [armedAt, endedAt])
  })
  const instants = ascending([...events, ...edges, ...routine]).filter((at) => at >= 0 && at <= trace.until)
  const waits = instants.map((at) => stateAt(source, at).wait)
  const keys = waits.map((wait) => wait && `${wait.since} ${wait.timer?.id} ${wait.timer?.node} ${wait.timer?.peer}`)
  return instants.filter((_, n) => n === 0 || keys[n] !== keys[n - 1])
}

export function readsOf(source: GroupSource): Activity {
  const changes = memoize(changesOf)
  return { name: 'Reads', changes: () => changes(source), stateAt: memoizeByValue((at: number) => stateAt(source, at)) }
}
