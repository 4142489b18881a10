// The entries about a run in which the leader stays and no follower times out.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { causeOf, eventsOfKind, fieldOf, wordAt } from '../../../base/core/trace/trace.ts'
import { MISSED } from '../../../simulation/quorum/trace/events.ts'
import { isSingleLoss } from '../events/faultEffect.ts'
import { measureTimedOutFetch } from '../events/timedOutFetch.ts'
import { type FetchTimerReset, stateBefore, tightestReset } from '../results/history.ts'
import { isReceivedMessage } from '../trace/queries.ts'
import type { Entry, Facts } from './facts.ts'
import { majorityRemains } from './majority.ts'
import { nameFetchTimeout } from './mechanisms.ts'

const isStable = ({ timeouts, elections, gaps }: Facts): boolean =>
  timeouts.length + elections.length + gaps.length === 0

/** Returns the response that came closest to the fetch timeout of a voter. */
const closestResponseOf = ({ history, world }: Facts): FetchTimerReset | undefined =>
  tightestReset(history.resets.filter(({ node }) => world.voters.includes(node)))

export const retryIsInTime: Entry = (facts) => {
  const { trace, config, measure, nameOf } = facts
  const closest = closestResponseOf(facts)
  if (!isStable(facts) || !closest || measure === 'leaderless') return undefined
  const startedAt = closest.at + closest.left - config.fetchTimeout
  const inFlightMs = measureTimedOutFetch(trace, closest.node, startedAt, closest.event)
  if (inFlightMs === undefined) return undefined
  return {
    text: `A follower gives up on an unanswered Fetch after one or two request timeouts. In this run, ${nameOf(closest.node)} does so after ${formatDuration(inFlightMs)}, and its retry succeeds ${formatDuration(closest.left)} before the ${nameFetchTimeout(config)} would expire.`,
    timers: ['request', 'fetch'],
  }
}

export const announcementIsLost: Entry = (facts) => {
  const { trace, history, nameOf } = facts
  if (!isStable(facts)) return undefined
  const lost = eventsOfKind(trace, MISSED).find(
    (event) => wordAt(trace, event, 'message') === 'BeginQuorumEpoch' && isSingleLoss(trace, event),
  )
  if (lost === undefined) return undefined
  const voter = fieldOf(trace, lost, 'to')
  const name = nameOf(voter)
  if (stateBefore(history, voter, lost)?.role === 'Follower')
    return {
      text: `The lost request (BeginQuorumEpoch) only announces the leader. ${capitalize(name)} already knows the leader, and keeps fetching.`,
    }
  const joined = history.of(voter).states.find(({ role, event }) => role === 'Follower' && event > lost)
  const cause = joined ? causeOf(trace, joined.event) : -1
  if (!isReceivedMessage(trace, cause)) return undefined
  if (wordAt(trace, cause, 'message') === 'Fetch answer')
    return {
      text: `${capitalize(name)} misses the leader’s announcement, but finds the leader with a Fetch of its own.`,
    }
  return { text: `${capitalize(name)} misses the leader’s announcement, but the leader repeats it in time.` }
}

export const followerStillWaits: Entry = (facts) => {
  const { trace, world, history, config, nameOf } = facts
  const closest = closestResponseOf(facts)
  if (!isStable(facts) || !closest) return undefined
  const waiting = world.voters.find((voter) => {
    const state = history.of(voter).states.at(-1)
    const isDown = history.of(voter).outages.some(({ to }) => to >= trace.until)
    if (state?.role !== 'Follower' || isDown) return false
    const heardAt = history.resets.findLast(({ node }) => node === voter)?.at ?? 0
    return trace.until - Math.max(heardAt, state.at) > 2 * (config.fetchTimeout - closest.left)
  })
  if (waiting === undefined) return undefined
  return {
    text: `${capitalize(nameOf(waiting))} still waits for a Fetch response when the run ends, but its ${nameFetchTimeout(config)} has not expired yet.`,
    timers: ['fetch'],
  }
}

export const responsesAreInTime: Entry = (facts) => {
  if (!isStable(facts)) return undefined
  const limit = nameFetchTimeout(facts.config)
  const closest = closestResponseOf(facts)
  if (!closest) return { text: `The run ends before a follower could reach its ${limit}.`, timers: ['fetch'] }
  const longest = formatDuration(facts.config.fetchTimeout - closest.left)
  return {
    text: `A follower waits at most ${longest} for a response from the leader, within the ${limit}. So the followers do not ask for an election.`,
    timers: ['fetch'],
  }
}

export const marginRemains: Entry = (facts) => {
  const { config, history } = facts
  const closest = closestResponseOf(facts)
  // After a freeze or a restart, a response is late for another reason.
  const followsOutage = history.outages.some(({ to }) => closest && to <= closest.at)
  if (!isStable(facts) || !closest || followsOutage) return undefined
  const longest = formatDuration(config.fetchTimeout - closest.left)
  const majority = majorityRemains(facts) ? 'The fault does not cost the leader its majority. ' : ''
  return {
    text: `${majority}A running follower waits at most ${longest} for a response, because the leader holds a Fetch until it has something new, for up to ${formatDuration(config.maxFetchWait)}. What is left of the ${nameFetchTimeout(config)} is the margin.`,
    timers: ['fetch'],
  }
}
