// The entries about a leader that is killed, frozen or cut off, or that resigns.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { hasRule } from '../../../base/core/trace/trace.ts'
import { FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import { ROLE_AT_START } from '../../../simulation/quorum/trace/rules.ts'
import { campaignStartOf, electionTimeoutBefore, losingCandidatesOf } from '../results/elections.ts'
import { areLinked, isConnectedToMajority } from '../results/workingLeader.ts'
import { shortenedBy } from '../trace/rows.ts'
import type { Entry, Facts } from './facts.ts'
import type { LeaderLoss } from './leaderLoss.ts'
import { describeSlowFetch } from './mechanisms.ts'

export const successorsTimeOutToo: Entry = ({ loss, slowFetch, config, elections, nameOf }) => {
  if (!loss?.won || slowFetch?.limit !== 'fetchTimeout') return undefined
  const { won, leader } = loss
  const isReplaced = elections.some(({ row, old }) => row > won.row && old === won)
  if (!isReplaced) return undefined
  return {
    text: `The voters replace ${nameOf(leader)}, but the new leader does not last either, so the elections repeat. ${describeSlowFetch(config, slowFetch.roundTripMs)}`,
    timers: ['fetch'],
  }
}

export const leaderResigns: Entry = ({ trace, loss, hasPreVote, nameOf }) => {
  if (loss?.how !== 'resigned') return undefined
  const { leader, won, failed, timeout } = loss
  const name = nameOf(leader)
  if (!won) return { text: `${name} resigns, and the run ends before a successor has won an election.` }
  const isHandover = failed.length === 0 && shortenedBy(trace, campaignStartOf(won).row) >= 0
  if (!isHandover)
    return {
      text: `${name} resigns, but its successor does not win at once. So the voters elect ${nameOf(won.node)} only in a later attempt.`,
    }
  if (timeout?.node === won.node) return undefined
  const start = `${name} tells the others that it resigns, so they do not have to wait for a timeout.`
  if (hasPreVote)
    return { text: `${start} ${nameOf(won.node)} needs one round trip for the pre-vote, and one for the vote.` }
  return { text: `${start} ${nameOf(won.node)} needs only one round trip for the vote.` }
}

export const leaderRestarts: Entry = ({ trace, history, loss, nameOf }) => {
  if (loss?.how !== 'stopped' || loss.timeout) return undefined
  const { leader, gap } = loss
  const hasResigned = history
    .of(leader)
    .states.some(({ role, row, at }) => role === 'Resigned' && hasRule(trace, row, ROLE_AT_START) && at <= gap.to)
  if (!hasResigned) return undefined
  return {
    text: `${nameOf(leader)} is back before its followers time out, but a leader does not keep its role over a restart. It resigns, so the voters need an election.`,
  }
}

export const shortFreezeIsTooLong: Entry = ({ history, loss, config, nameOf }) => {
  if (loss?.how !== 'paused' || !loss.won || !loss.timeout || loss.failed.length > 0) return undefined
  const freeze = history.of(loss.leader).outages.find(({ at }) => at === loss.gap.from)
  if (!freeze || freeze.to - freeze.at >= config.fetchTimeout) return undefined
  return {
    text: `The freeze is shorter than the fetch timeout of ${formatDuration(config.fetchTimeout)}, but the followers were already waiting when it began. So they time out before ${nameOf(loss.leader)}’s response arrives.`,
    timers: ['fetch'],
  }
}

export const leaderIsBackInVain: Entry = ({ loss, config, nameOf }) => {
  if (!loss?.won || !loss.idle || !loss.timeout || loss.idle.from > loss.timeout.at) return undefined
  if (loss.how === 'followers paused') return undefined
  const name = nameOf(loss.leader)
  return {
    text: `${name} is back at ${formatDuration(loss.idle.from)}, but cannot commit until a majority fetches from it. Before that happens, the fetch timeout of ${formatDuration(config.fetchTimeout)} expires, and the voters hold an election.`,
    timers: ['fetch'],
  }
}

export const leaderRespondsTooLate: Entry = ({ loss, timeouts, elections, config, nameOf }) => {
  if (loss?.how !== 'paused' || loss.won || loss.timeout || elections.length === 0) return undefined
  const backAt = loss.gap.to
  // Such a timer was already running when the leader came back.
  const expiresAfterReturn = timeouts.some(({ at }) => backAt <= at && at < backAt + config.fetchTimeout)
  if (!expiresAfterReturn) return undefined
  return {
    text: `${nameOf(loss.leader)} is back at ${formatDuration(backAt)}, but a follower does not get a Fetch response from it soon enough. So the fetch timeout of ${formatDuration(config.fetchTimeout)} still expires, and the voters hold an election.`,
    timers: ['fetch'],
  }
}

export const leaderIsBackInTime: Entry = ({ trace, loss, config, nameOf }) => {
  if (!loss || loss.won || loss.gap.to === trace.until || loss.how === 'followers paused') return undefined
  const name = nameOf(loss.leader)
  if (loss.idle)
    return {
      text: `${name} is back at ${formatDuration(loss.idle.from)} and stays the leader. But it can commit only when a majority fetches from it again, at ${formatDuration(loss.gap.to)}.`,
    }
  if (loss.timeout) return { text: `A follower times out, but ${name} is back before any voter has won an election.` }
  return {
    text: `${name} is back before the fetch timeout of ${formatDuration(config.fetchTimeout)} expires on a follower. So it is still the leader, and only has to continue.`,
    timers: ['fetch'],
  }
}

export const oldLeaderKeepsTrying: Entry = ({ world, history, loss, elections, measure, hasPreVote, nameOf }) => {
  if (measure !== 'elections' || hasPreVote || loss?.how !== 'cut off' || !loss.won) return undefined
  const { leader } = loss
  const triesAlone = elections.some(
    ({ node, at }) => node === leader && !isConnectedToMajority(history, world, node, at),
  )
  if (!triesAlone) return undefined
  const name = nameOf(leader)
  return {
    text: `The other voters replace ${name}, which is cut off. Without pre-vote, ${name} also starts elections of its own, although it cannot win them.`,
  }
}

export const followersReplaceLeader: Entry = (facts) => {
  const { loss, trace, measure } = facts
  const detection = loss && describeDetection(facts, loss)
  if (!loss || !detection) return undefined
  if (!loss.won && loss.gap.to < trace.until) return undefined
  if (!loss.won && !loss.timeout) return { text: `${detection} The run ends before that.`, timers: ['fetch'] }
  if (!loss.timeout) return undefined
  const { text, timers = [] } = describeElection(facts, loss)
  const endedBy = measure === 'leaderless' && loss.won ? FETCH : undefined
  return { text: `${detection} ${text}`, timers: ['fetch', ...timers], endedBy }
}

/** Returns the sentence on how the followers notice the fault. Returns undefined if the followers themselves have failed. */
function describeDetection({ world, config, nameOf }: Facts, { how, leader, gap }: LeaderLoss): string | undefined {
  const [name, timeout] = [nameOf(leader), formatDuration(config.fetchTimeout)]
  if (how === 'stopped')
    return `The followers notice that ${name} was killed only after their fetch timeout of ${timeout}.`
  if (how === 'paused')
    return `The followers notice that ${name} is frozen only after their fetch timeout of ${timeout}.`
  const linked = world.voters.filter((voter) => areLinked(world, leader, voter, gap.from))
  if (how !== 'cut off' || 2 * linked.length > world.voters.length) return undefined
  return `The followers notice that ${name} is cut off only after their fetch timeout of ${timeout}.`
}

/** Returns the sentence on how the election goes. */
function describeElection({ trace, nameOf }: Facts, { leader, won, failed }: LeaderLoss): WrittenExplanation {
  if (!won) return { text: 'The run ends before one of them has won an election.' }
  const winner = nameOf(won.node)
  const heard = failed.filter(({ isHeard }) => isHeard)
  if (heard.length === 0 && won.node === leader)
    return { text: `Later, ${winner} is back and wins the election itself.` }
  if (heard.length === 0) return { text: `Then they elect ${winner}.` }
  if (heard.length > 1) return { text: `Then ${heard.length} elections fail before ${winner} wins one.` }
  const isSplit = losingCandidatesOf(trace, heard[0].epoch).length > 1
  if (!isSplit) return { text: `The first election fails, and ${winner} wins the second.` }
  if (electionTimeoutBefore(trace, campaignStartOf(won)) < 0)
    return { text: `The vote is split, so ${winner} wins only the second election.` }
  return { text: 'The vote is split, which adds an election timeout.', timers: ['election'] }
}
