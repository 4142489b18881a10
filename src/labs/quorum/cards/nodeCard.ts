// Builds the card that shows a voter or an observer at one instant, in the picture of the cluster. A candidate's card
// can read:
//
//   Candidate               its role
//   Epoch 2, no leader      its belief: what it knows about the quorum, which can be outdated
//   Has 1 vote, needs 2     what it needs from the others
//   (a timer)               the timer whose expiry ends its role
//   (a second timer)        one that the user has chosen, or that matters now
//
// Times are in ms, and `at` is the instant that is shown. A node has an outage while it is `paused` or `stopped`.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, NO_EVENT, restFieldsOf, wordAt } from '../../../base/core/trace/trace.ts'
import { fetchBoundOf } from '../../../base/kafka/fetchBound.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Card, CardRow, RunningTimer, TextRow, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import { faultWords } from '../../../drawing/cluster/faults.ts'
import { longest } from '../../../drawing/cluster/words.ts'
import { rhythmOf } from '../../../simulation/quorum/input/rhythm.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { roleTones } from '../lanes/state.ts'
import { asksForVotes, type Belief, type PresentQuorum, ROLE_TIMERS } from './present.ts'

const textRow = (text: Words): TextRow => ({ kind: 'text', text })

/** Returns the card of a node. `linkFaults` are the faults that are in force on all of its links. */
export function nodeCard(
  quorum: PresentQuorum,
  node: number,
  at: number,
  linkFaults: readonly Fault[],
  chosenTimerIds: readonly string[],
): Card {
  const belief = quorum.beliefOf(node, at)
  const outage = quorum.outageOf(node, at)
  const status = quorum.world.observers.includes(node) ? 'Observer' : belief.role
  const isStopped = outage === 'stopped'

  const beliefRow =
    isStopped || belief.role === 'Resigned' ? describeFormerRole(belief) : describeBelief(quorum, belief, at)
  const needsRow = outage ? textRow('') : describeNeeds(quorum, belief, at)
  // The card shows the text in `instead` while no timer is running.
  const roleTimerRow: TimerRow = {
    kind: 'timer',
    running: outage ? undefined : quorum.nextTimer([node], at),
    instead: outage === 'paused' ? ['Ignores timers while frozen', 'Ignores timers'] : undefined,
  }
  let secondTimerRow = buildSecondTimerRow(quorum, belief, at, roleTimerRow.running, chosenTimerIds)
  if (outage) secondTimerRow = { ...secondTimerRow, running: undefined }

  const faultsInForce = outage === 'paused' ? [{ kind: 'pause' }] : linkFaults
  return {
    status,
    tone: roleTones.get(belief.role),
    fault: isStopped ? describeStop(quorum, node, at) : describeFaults(status, faultsInForce),
    sections: [{ rows: [beliefRow, needsRow, roleTimerRow, secondTimerRow] }],
    facts: isStopped ? [] : listLogFacts(quorum, node, at),
  }
}

/** Returns the shared card of the observers that have none of their own. */
export function observersCard(quorum: PresentQuorum, nodes: readonly number[], at: number): Card {
  const leader = quorum.leaderAt(at)
  const runningNodes = nodes.filter((node) => !quorum.outageOf(node, at))
  const followers = runningNodes.filter((node) => quorum.beliefOf(node, at).leader === leader?.node)
  const text = leader ? `${followers.length} of ${nodes.length} follow ${quorum.nameOf(leader.node)}` : 'No leader'
  return { sections: [{ rows: [textRow(text), { kind: 'timer', running: quorum.nextTimer(runningNodes, at) }] }] }
}

/** Says whether a stopped node has shut down in order, or has just stopped. */
function describeStop(quorum: PresentQuorum, node: number, at: number): Words | undefined {
  // A HAPPENED event records a pause, a stop or the like. Its word is `left` when an orderly shutdown has completed.
  const lastEvent = quorum.lastEvent(kind.HAPPENED, node, at)
  const hasShutDown = lastEvent !== NO_EVENT && wordAt(quorum.source.trace, lastEvent, 'what') === 'left'
  return faultWords([{ kind: hasShutDown ? 'shut down' : 'stop' }])
}

/**
 * Names the fault of a node that still has its role, with that role if there is room. Undefined if the node itself is
 * healthy.
 */
function describeFaults(status: string, faults: readonly Pick<Fault, 'kind'>[]): Words | undefined {
  const fault = longest(faultWords(faults))
  return fault ? [`${status}, ${fault}`, fault] : undefined
}

function describeFormerRole({ node, leader, epoch }: Belief): TextRow {
  if (leader === node) return textRow([`Was the leader of epoch ${epoch}`, `Led epoch ${epoch}`])
  return textRow(`Was in epoch ${epoch}`)
}

/** Returns the line with the epoch and the leader that a node knows, and a mark if they are outdated. */
function describeBelief(quorum: PresentQuorum, belief: Belief, at: number): TextRow {
  const text = [formatEpochAndLeader(quorum, belief), `Epoch ${belief.epoch}`]
  const outdated = isOutdated(belief, quorum.leaderAt(at)) ? ['outdated', 'old'] : undefined
  return { kind: 'text', text, outdated }
}

function formatEpochAndLeader(quorum: PresentQuorum, { node, epoch, leader }: Belief): string {
  if (leader === NONE) return `Epoch ${epoch}, no leader`
  if (leader === node) return `Leads epoch ${epoch}`
  return `Epoch ${epoch}, leader ${quorum.nameOf(leader)}`
}

/** Returns whether a node follows a leader that no longer leads, or misses one of its own epoch or a later one. */
function isOutdated({ epoch, leader }: Belief, actualLeader: Belief | undefined): boolean {
  // An epoch has at most one leader, so it is enough to compare the epochs.
  if (leader !== NONE) return actualLeader?.epoch !== epoch
  return actualLeader !== undefined && actualLeader.epoch >= epoch
}

/** Returns the line that says what a node needs from the others. */
function describeNeeds(quorum: PresentQuorum, belief: Belief, at: number): TextRow {
  const { node, role, leader } = belief
  if (asksForVotes(belief)) return describeVotes(quorum, belief, at)
  if (role === 'Follower') return textRow([`Fetches from ${quorum.nameOf(leader)}`, 'Fetches'])
  if (role === 'Leader') return textRow(describeNeedsOfLeader(quorum))
  if (role === 'Resigned') return textRow(['Waits for the next leader', 'Waits for a leader'])
  if (quorum.world.observers.includes(node))
    return textRow(['Asks the controllers for the leader', 'Asks for the leader'])
  const votedFor = quorum.voteOf(belief, at)
  return textRow(votedFor === undefined ? 'Has not voted' : `Voted for ${quorum.nameOf(votedFor)}`)
}

function describeNeedsOfLeader(quorum: PresentQuorum): Words {
  const neededFollowers = quorum.majority - 1
  if (neededFollowers === 0) return 'The only controller'

  // If a Fetch takes more than half of the fetch timeout, the card says why.
  const { config } = quorum.world
  if (longestFetchMs(quorum) > config.fetchTimeout / 2) {
    const time = formatDuration(config.maxFetchWait)
    return [
      `Holds each Fetch for up to ${time}`,
      `Holds a Fetch up to ${time}`,
      `Holds Fetches ${time}`,
      'Holds Fetches',
    ]
  }
  const followers = formatCount(neededFollowers, 'follower')
  return [`Needs Fetches from ${followers}`, `Needs ${followers}`]
}

/** Returns how long a Fetch can take on the longest link of a healthy quorum. */
function longestFetchMs({ world }: PresentQuorum): number {
  const initialLatencies = world.latencies.filter(({ at }) => at === 0).map((link) => link.latency)
  return fetchBoundOf(rhythmOf(world), 2 * Math.max(world.latency, ...initialLatencies)).afterElectionMs
}

/** Returns the line that counts the votes or pre-votes that a node has collected, with a flag for each voter. */
function describeVotes(quorum: PresentQuorum, { node, role }: Belief, at: number): TextRow {
  const { trace } = quorum.source
  const countEvent = quorum.lastEvent(kind.VOTES, node, at)
  const grantedCount = fieldOf(trace, countEvent, 'granted')
  const rejectedCount = fieldOf(trace, countEvent, 'rejected')
  // The event lists the granting voters first, and then the rejecting ones.
  const grantingVoters = restFieldsOf(trace, countEvent).slice(0, grantedCount)

  const shortText = `Has ${formatCount(grantedCount, role === 'Candidate' ? 'vote' : 'pre-vote')}`
  const longText = `${shortText}, needs ${quorum.majority}`
  const text = [longText, shortText]
  if (rejectedCount > 0) text.unshift(`${longText} (${formatCount(rejectedCount, 'controller')} said no)`)
  return { kind: 'text', text, votes: quorum.world.voters.map((voter) => grantingVoters.includes(voter)) }
}

/**
 * Returns the line with the second timer. If the user has chosen timers that the line of the role's timer does not
 * cover, it shows the one that expires first. Otherwise the card chooses, and sets `isDetail` so that a small picture
 * can leave the line out.
 */
function buildSecondTimerRow(
  quorum: PresentQuorum,
  { node, role }: Belief,
  at: number,
  roleTimer: RunningTimer | undefined,
  chosenTimerIds: readonly string[],
): TimerRow & Pick<CardRow, 'isDetail'> {
  const otherTimerIds = chosenTimerIds.filter((id) => !ROLE_TIMERS.includes(id))
  if (otherTimerIds.length > 0) return { kind: 'timer', running: quorum.nextTimer([node], at, otherTimerIds) }

  // The leader shows when it next sends BeginQuorumEpoch.
  const running =
    role === 'Leader' ? quorum.nextTimer([node], at, ['begin-epoch']) : findLateRequest(quorum, node, at, roleTimer)
  return { kind: 'timer', running, isDetail: true }
}

/**
 * Returns the timer of a request that is late or bound to time out, if it expires before the timer of the node's role.
 */
function findLateRequest(
  quorum: PresentQuorum,
  node: number,
  at: number,
  roleTimer: RunningTimer | undefined,
): RunningTimer | undefined {
  const requestTimer = quorum.nextTimer([node], at, ['request'])
  if (!requestTimer) return undefined
  if (roleTimer && roleTimer.deadline <= requestTimer.deadline) return undefined

  const usualMs = longestFetchMs(quorum)
  const isLate = at - requestTimer.armedAt > usualMs
  const isTimeoutTooShort = quorum.world.config.requestTimeout <= usualMs
  return isLate || isTimeoutTooShort ? requestTimer : undefined
}

/** Returns the node's log end offset and high watermark as texts, as far as they are known at this instant. */
function listLogFacts(quorum: PresentQuorum, node: number, at: number): string[] {
  const readLatest = (eventKind: number, field: string): number => {
    const event = quorum.lastEvent(eventKind, node, at)
    return event === NO_EVENT ? NONE : fieldOf(quorum.source.trace, event, field)
  }
  const logEnd = readLatest(kind.LOG, 'end')
  const highWatermark = readLatest(kind.HIGH_WATERMARK, 'mark')

  const facts: string[] = []
  if (logEnd !== NONE) facts.push(`log end offset ${logEnd}`)
  if (highWatermark !== NONE) facts.push(`high watermark ${highWatermark}`)
  return facts
}
