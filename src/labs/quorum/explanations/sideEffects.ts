// The entries for the measures that are not about the leader's fate: observers, busy loops and repeats.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { eventsOfKind } from '../../../base/core/trace/trace.ts'
import { FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import { REQUEST_TIMEOUT } from '../../../simulation/quorum/trace/events.ts'
import { checkIntervalOf } from '../announcements/story.ts'
import { busyLoopOf } from '../events/busyLoop.ts'
import { observerRecovery } from '../results/history.ts'
import { fetchBoundAt, roundTripAt } from '../results/latencies.ts'
import { nodeOf } from '../trace/queries.ts'
import type { Entry } from './facts.ts'
import { OBSERVER_SEARCH, UPDATE_VOTER_LOOP } from './mechanisms.ts'

export const observerSearches: Entry = ({ trace, world }) => {
  const found = observerRecovery(trace, world.observers)
  if (!found) return undefined
  const start = 'A new leader does not announce itself to observers (nodes that do not vote).'
  const hasWaited = eventsOfKind(trace, REQUEST_TIMEOUT).some(
    (event) => event < found.event && nodeOf(trace, event) === found.node,
  )
  if (hasWaited) return { text: `${start} ${OBSERVER_SEARCH}`, timers: ['request'] }
  return { text: `${start} An observer learns of the new leader from the response to one of its Fetch requests.` }
}

export const threadLoops: Entry = ({ trace, history }) => {
  if (history.busyLoopEvent < 0) return undefined
  const why = busyLoopOf(trace, history.busyLoopEvent)?.why
  if (why === 'update voter') return { text: UPDATE_VOTER_LOOP, suspects: [FETCH, 'updateVoter'] }
  return {
    text: 'A timer of an observer has expired, but the observer cannot act on it. Instead of sleeping, its Raft thread checks again and again.',
  }
}

export const threadSleeps: Entry = () => {
  return { text: 'While a request is in flight, each Raft thread sleeps until a message arrives or a timer expires.' }
}

export const leaderRepeatsAnnouncement: Entry = ({ readings, world }) => {
  const { repeats } = readings
  if (!repeats) return undefined
  const timers = ['begin-epoch', 'fetch']
  const intervalMs = checkIntervalOf(world)
  const half = formatDuration(intervalMs)
  if (repeats.value === 0) {
    const text = `Whenever the leader checks, each controller has fetched within half the fetch timeout (${half}), so the leader does not announce itself again.`
    return { text, timers }
  }
  const rule = `The leader announces itself again if a controller has not fetched for half the fetch timeout (${half}).`
  const [leader, ...followers] = world.voters
  const roundTripMs = Math.max(...followers.map((each) => roundTripAt(world, leader, each, 0)))
  const cycleMs = fetchBoundAt(world, leader, roundTripMs, 0).steadyMs
  if (cycleMs >= intervalMs)
    return {
      text: `${rule} The leader holds a Fetch while it has nothing new, so a controller’s Fetches are up to ${formatDuration(cycleMs)} apart.`,
      timers,
    }
  return { text: `${rule} Even a healthy controller’s Fetch can be that late.`, timers }
}
