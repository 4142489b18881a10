// Explains a run in which a voter loses touch with a healthy leader. For example: "n3 cannot fetch over the cut link, so
// its fetch timeout of 2 s expires. Without pre-vote, n3 starts an election at once."
//
// Each exported function is an entry of table.ts. It gets the facts of a run, and returns undefined if it does not fit.
// The first entry that fits is shown, and the picture gets a lane for each of its `timers`.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { hasKind, NO_EVENT, wordAt } from '../../../base/core/trace/trace.ts'
import { ELECTION, FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import { MISSED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import { isSingleLoss } from '../events/faultEffect.ts'
import { findHeldRequestSlot } from '../events/heldRequestSlot.ts'
import { findResetBlocker } from '../events/missingReset.ts'
import { measureTimedOutFetch } from '../events/timedOutFetch.ts'
import type { StateInterval } from '../results/history.ts'
import { areLinked, isConnectedToMajority } from '../results/workingLeader.ts'
import { isLostOnCutLink, listFetchersAwaitingSyn } from '../trace/queries.ts'
import type { Entry, Facts } from './facts.ts'
import {
  describeIsolatedElections,
  describeLateRetry,
  describeMissingResponse,
  describeSecondTimeout,
  describeSlowRetry,
  describeUnknownLeader,
  HIGHER_EPOCH,
  nameFetchTimeout,
} from './mechanisms.ts'
import { hasOutage, timerStartOf } from './slowFetch.ts'

/** Fits if a voter without pre-vote starts elections while it is cut off from the leader. */
export const returningVoterHasHigherEpoch: Entry = (facts) => {
  const { world, elections, hasPreVote, nameOf } = facts
  const election = elections.at(0)
  if (hasPreVote || !election?.old) return undefined
  if (election.isHeard || election.need !== 'unnecessary') return undefined
  const { node, old: leadership } = election
  const reachesLeaderAt = (at: number): boolean => areLinked(world, node, leadership.node, at)
  if (reachesLeaderAt(election.at)) return undefined

  const isolation = describeIsolatedElections(nameOf(node))
  const tested = { suspects: ['preVote', FETCH, ELECTION], about: ['faults'] } as const
  const leadsToEnd = leadership.endEvent === NO_EVENT
  if (leadsToEnd)
    return { text: `${isolation} When the run ends, the leader has not yet heard of these elections.`, ...tested }
  if (!stepsDown(facts, leadership)) return undefined
  const hasReturned = reachesLeaderAt(leadership.to)
  if (!hasReturned) return { text: `${isolation} ${HIGHER_EPOCH}`, ...tested }
  return {
    text: `${isolation} When ${nameOf(node)} returns, the healthy leader sees the higher number and steps down.`,
    ...tested,
  }
}

/** Fits any other voter that holds elections alone, such as an old leader that is cut off. */
export const isolatedVoterKeepsTrying: Entry = ({ world, history, elections, hasPreVote, nameOf }) => {
  const election = elections.at(0)
  if (hasPreVote || !election || election.isHeard) return undefined
  if (isConnectedToMajority(history, world, election.node, election.at)) return undefined
  return {
    text: `${capitalize(nameOf(election.node))} is cut off, and starts elections without asking the others first (no pre-vote). It cannot win them.`,
    suspects: ['preVote', FETCH, ELECTION],
    about: ['faults'],
  }
}

/** Fits if a fetch timeout triggers the first election, or expires in a run without elections. */
export const followerTimesOut: Entry = (facts) => {
  const { timeouts, elections } = facts
  const election = elections.at(0)
  const timeout = election ? timeouts.find(({ event }) => event === election.trigger.event) : timeouts.at(0)
  if (!timeout) return undefined
  const cause = describeTimeout(facts, timeout)
  const effect = describeEffect(facts, timeout)
  if (!effect) return undefined
  return { ...cause, text: `${cause.text} ${effect}` }
}

/** Fits if a voter that knows no leader starts the first election, although there is a healthy one. */
export const voterMissesLeader: Entry = ({ elections, nameOf }) => {
  const election = elections.at(0)
  if (election?.trigger.by !== 'election timer' || election.need !== 'unnecessary') return undefined
  return {
    text: `${describeUnknownLeader(nameOf(election.node))} So it starts an election, although the leader is healthy.`,
    timers: ['election'],
  }
}

/** Returns the sentence on why a follower gets no response in time. `timeout` is the state that it enters as a result. */
function describeTimeout({ trace, world, config, nameOf }: Facts, timeout: StateInterval): WrittenExplanation {
  const name = nameOf(timeout.node)
  const limit = nameFetchTimeout(config)
  const timers = ['fetch']
  if (hasOutage(trace, timeout.node, timeout))
    return {
      text: `${capitalize(name)} cannot fetch while it is frozen, so its ${limit} expires.`,
      timers,
    }

  // `before` is the state that the timeout has ended, in which the node still knew its leader.
  const leader = timeout.before?.leader ?? timeout.node
  if (!areLinked(world, timeout.node, leader, timeout.at))
    return {
      text: `${capitalize(name)} cannot fetch over the cut link, so its ${limit} expires.`,
      timers,
    }

  const whileTimerRan = { from: timeout.at - config.fetchTimeout, to: timeout.at }
  if (listFetchersAwaitingSyn(trace, leader, whileTimerRan).includes(timeout.node))
    return {
      text: `${capitalize(name)}’s link works again, but it first needs a new connection, so its ${limit} expires.`,
      timers,
    }

  // This is the last event that kept the follower from resetting its timer, such as a lost message.
  const blockingEvent = findResetBlocker(trace, timeout.event)
  if (hasKind(trace, blockingEvent, MISSED) && isLostOnCutLink(trace, blockingEvent)) {
    const text = `${capitalize(name)}’s link works again, but TCP does not retransmit the lost message within the ${limit}.`
    return { text, timers }
  }

  const retryTimers = ['fetch', 'request']
  const inFlightMs = measureTimedOutFetch(trace, timeout.node, timerStartOf(trace, timeout), timeout.event)
  if (inFlightMs !== undefined) {
    const tookTwoTimeouts = inFlightMs >= 2 * config.requestTimeout
    const text = tookTwoTimeouts ? describeSecondTimeout(name, config) : describeSlowRetry(name, config)
    return { text, timers: retryTimers }
  }

  // A lost Fetch still counts as in flight, which keeps the follower from sending the next one. `stuckFetch` exists if
  // the follower has sent no further Fetch, and its `until` is when the request timeout expires.
  const losesOneMessage = blockingEvent !== NO_EVENT && isSingleLoss(trace, blockingEvent)
  const stuckFetch = losesOneMessage ? findHeldRequestSlot(trace, config, timeout.event, blockingEvent) : undefined
  if (!stuckFetch) return { text: describeMissingResponse(name, config), timers }
  const text = stuckFetch.until >= timeout.at ? describeLateRetry(name, config) : describeSecondTimeout(name, config)
  return { text, timers: retryTimers }
}

/** Returns the sentence on what the timeout of a follower does to the leader, or undefined if none fits. */
function describeEffect(facts: Facts, timeout: StateInterval): string | undefined {
  const { elections, gaps, hasPreVote, nameOf } = facts
  const name = nameOf(timeout.node)
  const election = elections.at(0)
  if (!election) {
    const alwaysHasLeader = gaps.length === 0
    return alwaysHasLeader
      ? `${capitalize(name)} asks for an election (pre-vote), but too few controllers agree, so the leader stays.`
      : undefined
  }
  if (hasPreVote) return `${capitalize(name)} asks for an election (pre-vote), and enough controllers agree.`
  if (election.old && stepsDown(facts, election.old))
    return `${capitalize(name)} starts an election without asking the others first (no pre-vote), and the leader steps down.`
  return `${capitalize(name)} starts an election without asking the others first (no pre-vote).`
}

/** Returns whether a leadership ends because the leader learns of a higher epoch. */
const stepsDown = ({ trace }: Facts, { endEvent }: StateInterval): boolean =>
  hasKind(trace, endEvent, ROLE) && wordAt(trace, endEvent, 'to') !== 'Resigned'
