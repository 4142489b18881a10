// Explains a run in which the leader is killed, frozen or cut off, or resigns. For example: "The followers notice that n1
// was killed only after their fetch timeout of 2 s. Then they elect n2."
//
// Each exported function is an entry of table.ts. It gets the facts of a run, and returns undefined if it does not fit.
// The first entry that fits is shown, and the picture gets a lane for each of its `timers`.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { hasKind, hasRule, NO_EVENT, timeOf } from '../../../base/core/trace/trace.ts'
import { FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import { MISSED } from '../../../simulation/quorum/trace/events.ts'
import { ROLE_AT_START } from '../../../simulation/quorum/trace/rules.ts'
import { findResetBlocker } from '../events/missingReset.ts'
import {
  electionsOf,
  fetchTimeouts,
  findCampaignStart,
  findElectionTimeoutBefore,
  losingCandidatesOf,
} from '../results/elections.ts'
import { areLinked } from '../results/workingLeader.ts'
import { findShorteningEndEpoch, isLostOnCutLink, listFetchersAwaitingSyn } from '../trace/queries.ts'
import type { Entry, Facts } from './facts.ts'
import { type LeaderLoss, startsBeforeFault } from './leaderLoss.ts'
import { nameFetchTimeout } from './mechanisms.ts'

/** Fits if the leader resigns on request. */
export const leaderResigns: Entry = (facts) => {
  const explanation = facts.loss?.how === 'resigned' ? explainResignation(facts, facts.loss) : undefined
  return explanation && { ...explanation, about: ['faults'] }
}

function explainResignation({ trace, hasPreVote, nameOf }: Facts, loss: LeaderLoss): WrittenExplanation | undefined {
  const { leader, won: successor, failed: failedElections, timeout } = loss
  const name = nameOf(leader)
  if (!successor)
    return { text: `The leader (${name}) resigns, and the run ends before a successor has won an election.` }

  const successorName = nameOf(successor.node)
  // The successor reacts if the leader's EndQuorumEpoch has shortened the fetch timer that made it ask for votes.
  const reactsToResignation = findShorteningEndEpoch(trace, findCampaignStart(successor).event) !== NO_EVENT
  if (failedElections.length > 0 || !reactsToResignation) {
    const text = `The leader (${name}) resigns, but its successor does not win at once. The controllers elect ${successorName} in a later attempt.`
    return { text }
  }

  // The sentences below would be wrong if the successor had waited for its fetch timeout.
  if (timeout?.node === successor.node) return undefined
  const handover = `The leader (${name}) tells the others that it resigns, so they do not have to wait for a timeout.`
  if (hasPreVote)
    return {
      text: `${handover} ${capitalize(successorName)} needs one round trip to ask whether the others would vote for it (pre-vote), and one for the vote.`,
    }
  return { text: `${handover} ${capitalize(successorName)} needs only one round trip for the vote.` }
}

/** Fits if a follower has given up on the leader before its fault begins. */
export const followerTimesOutFirst: Entry = (facts) => {
  const { trace, world, loss, config, nameOf } = facts
  if (!loss) return undefined
  const first = electionsOf(trace, world).find(({ at }) => loss.gap.from <= at && at <= loss.gap.to)
  if (!first || !startsBeforeFault(first, loss)) return undefined
  const timeout = fetchTimeouts(trace).find(({ event }) => event === first.trigger.event)
  if (!timeout) return undefined
  const { text, timers = [] } = describeElection(facts, loss)
  return {
    text: `${capitalize(nameOf(timeout.node))}’s ${nameFetchTimeout(config)} has already expired when the fault of the leader (${nameOf(loss.leader)}) begins. ${text}`,
    timers: ['fetch', ...timers],
  }
}

/** Fits if the leader is killed, and runs again before any follower has timed out. */
export const leaderRestarts: Entry = ({ trace, history, loss, nameOf }) => {
  if (loss?.how !== 'stopped' || loss.timeout) return undefined
  const { leader, gap } = loss
  // A node that was the leader before a restart starts in the role Resigned, and that event has the rule ROLE_AT_START.
  const { states } = history.of(leader)
  const resignsAtRestart = states.some(
    ({ role, event, at }) => role === 'Resigned' && hasRule(trace, event, ROLE_AT_START) && at <= gap.to,
  )
  if (!resignsAtRestart) return undefined
  return {
    text: `${capitalize(nameOf(leader))} is back before its followers time out, but a leader cannot keep its role after a restart. It resigns, so the controllers need an election.`,
    about: ['faults'],
  }
}

/** Fits if the first election replaces a leader whose freeze is shorter than the fetch timeout. */
export const shortFreezeIsTooLong: Entry = ({ history, loss, config, nameOf }) => {
  if (loss?.how !== 'paused' || !loss.timeout) return undefined
  if (!loss.won || loss.failed.length > 0) return undefined
  const freeze = history.of(loss.leader).outages.find(({ at }) => at === loss.gap.from)
  if (!freeze || freeze.to - freeze.at >= config.fetchTimeout) return undefined
  return {
    text: `The freeze is shorter than the ${nameFetchTimeout(config)}, but the followers were already waiting when the freeze began. So they time out before ${nameOf(loss.leader)}’s response arrives.`,
    timers: ['fetch'],
  }
}

/** Fits if the leader is back before the first timeout, but an election still ends the gap. */
export const leaderIsBackInVain: Entry = ({ trace, loss, config, nameOf }) => {
  if (!loss?.won || loss.how === 'followers paused') return undefined
  const { leader, idle, timeout } = loss
  const isBackBeforeTimeout = idle && timeout && idle.from <= timeout.at
  if (!isBackBeforeTimeout) return undefined
  if (listFetchersAwaitingSyn(trace, leader, { from: idle.from, to: timeout.at }).includes(timeout.node))
    return {
      text: `${capitalize(nameOf(leader))} is back at ${formatDuration(idle.from)}, but ${nameOf(timeout.node)} still waits for a new connection to it. TCP pauses longer and longer between its attempts, so the ${nameFetchTimeout(config)} expires first.`,
      timers: ['fetch'],
    }
  const lostEvent = findResetBlocker(trace, timeout.event)
  const isLostDuringFault = hasKind(trace, lostEvent, MISSED) && timeOf(trace, lostEvent) < idle.from
  if (isLostDuringFault && isLostOnCutLink(trace, lostEvent))
    return {
      text: `${capitalize(nameOf(leader))} is back at ${formatDuration(idle.from)}, but ${nameOf(timeout.node)} still waits for a message that was lost during the fault. TCP doubles its pause after each retransmission, so the ${nameFetchTimeout(config)} expires first.`,
      timers: ['fetch'],
      steps: [{ event: lostEvent }],
    }
  if (isLostDuringFault && config.requestTimeout >= config.fetchTimeout)
    return {
      text: `${capitalize(nameOf(leader))} is back at ${formatDuration(idle.from)}, but ${nameOf(timeout.node)} still waits for a Fetch response, because a message was lost during the fault. It would fetch again only after the request timeout of ${formatDuration(config.requestTimeout)}, and its ${nameFetchTimeout(config)} expires first.`,
      timers: ['fetch', 'request'],
      steps: [{ event: lostEvent }],
    }
  return {
    text: `${capitalize(nameOf(leader))} is back at ${formatDuration(idle.from)}, but it cannot commit records until a majority fetches from it. Before that happens, the ${nameFetchTimeout(config)} expires, and the controllers hold an election.`,
    timers: ['fetch'],
  }
}

/** Fits if a frozen leader works again, but a follower times out soon after that. */
export const leaderRespondsTooLate: Entry = ({ loss, timeouts, elections, config, nameOf }) => {
  if (loss?.how !== 'paused' || elections.length === 0) return undefined
  const endsWithoutTimeout = !loss.won && !loss.timeout
  if (!endsWithoutTimeout) return undefined
  const backAt = loss.gap.to
  // A timer that expires less than one fetch timeout after the leader's return was started before that return.
  const expiresAfterReturn = timeouts.some(({ at }) => backAt <= at && at < backAt + config.fetchTimeout)
  if (!expiresAfterReturn) return undefined
  return {
    text: `${capitalize(nameOf(loss.leader))} is back at ${formatDuration(backAt)}, but a follower does not get a Fetch response from it soon enough. So the ${nameFetchTimeout(config)} still expires, and the controllers hold an election.`,
    timers: ['fetch'],
  }
}

/** Fits if the gap ends because the old leader works again. */
export const leaderIsBackInTime: Entry = ({ trace, loss, config, measure, nameOf }) => {
  if (!loss || loss.how === 'followers paused') return undefined
  const lastsToEnd = loss.gap.to === trace.until
  if (loss.won || lastsToEnd) return undefined

  const name = nameOf(loss.leader)
  if (loss.idle && measure === 'elections')
    return {
      text: `${capitalize(name)} is back at ${formatDuration(loss.idle.from)}. A majority fetches from it again at ${formatDuration(loss.gap.to)}, before enough followers have reached their ${nameFetchTimeout(config)} to replace it.`,
      timers: ['fetch'],
    }
  if (loss.idle) {
    const text = `${capitalize(name)} is back at ${formatDuration(loss.idle.from)} and stays the leader. But it can commit records only when a majority fetches from it again, at ${formatDuration(loss.gap.to)}.`
    return { text }
  }
  if (loss.timeout)
    return { text: `A follower times out, but ${name} is back before any controller has won an election.` }
  return {
    text: `${capitalize(name)} is back before the ${nameFetchTimeout(config)} expires on a follower. So it stays the leader.`,
    timers: ['fetch'],
  }
}

/** Fits the usual failover, in which the followers time out and elect a new leader, even if the run ends during it. */
export const followersReplaceLeader: Entry = (facts) => {
  const { loss, trace, measure } = facts
  if (!loss) return undefined
  const isOldLeaderBack = !loss.won && loss.gap.to < trace.until
  if (isOldLeaderBack) return undefined
  const detection = describeDetection(facts, loss)
  if (!detection) return undefined
  // No follower has timed out during the gap. Either the run ends first, or something else has started the election.
  if (!loss.timeout) return loss.won ? undefined : { text: `${detection} The run ends before that.`, timers: ['fetch'] }

  const { text, timers = [] } = describeElection(facts, loss)
  // `endedBy` names the setting that has ended the measured wait.
  const endedBy = measure === 'leaderless' && loss.won?.at === loss.gap.to ? FETCH : undefined
  return { text: `${detection} ${text}`, timers: ['fetch', ...timers], endedBy }
}

/** Returns the sentence on how the followers notice the fault. Returns undefined if the followers themselves have failed. */
function describeDetection({ world, config, nameOf }: Facts, { how, leader, gap }: LeaderLoss): string | undefined {
  const name = nameOf(leader)
  const timeout = nameFetchTimeout(config)
  if (how === 'stopped') return `The followers notice that the leader (${name}) was killed only after their ${timeout}.`
  if (how === 'paused') return `The followers notice that the leader (${name}) is frozen only after their ${timeout}.`
  if (how !== 'cut off') return undefined

  // A leader also counts as cut off if its links work, but too many followers are stopped. The sentence below would
  // then be wrong, so there is none if the leader has links to a majority.
  const linkedVoters = world.voters.filter((voter) => areLinked(world, leader, voter, gap.from))
  if (2 * linkedVoters.length > world.voters.length) return undefined
  return `The followers notice that ${name} is cut off only after their ${timeout}.`
}

/** Returns the sentence on how the election goes. */
function describeElection({ trace, nameOf }: Facts, { leader, won, failed }: LeaderLoss): WrittenExplanation {
  if (!won) return { text: 'The run ends before one of them has won an election.' }
  const winner = nameOf(won.node)
  // An election that no other node hears of does not count.
  const failures = failed.filter(({ isHeard }) => isHeard)
  if (failures.length === 0) {
    if (won.node === leader) return { text: `Later, ${winner} is back and wins the election itself.` }
    return { text: `Then they elect ${winner}.` }
  }
  if (failures.length > 1) return { text: `Then ${failures.length} elections fail before ${winner} wins one.` }

  const isSplit = losingCandidatesOf(trace, failures[0].epoch).length > 1
  if (!isSplit) return { text: `The first election fails, and ${winner} wins the second.` }
  const waitsForTimeout = findElectionTimeoutBefore(trace, findCampaignStart(won)) !== NO_EVENT
  if (waitsForTimeout)
    return {
      text: 'Several candidates split the votes, so they vote again after an election timeout.',
      timers: ['election'],
    }
  return { text: `At first, several candidates split the votes, so ${winner} wins only the second election.` }
}
