// One sentence for each kind of quorum event, in KRaft terms.

import { formatMillis } from '../../../core/text/duration.ts'
import { FAULT, HEALED, LIMIT, NONE, RUN } from '../../../core/trace/eventKinds.ts'
import { rules } from '../../../core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { describeLimitReached, subjectAt, wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import { type FaultTarget, faultTargetOf, type LinkDirection } from '../trace/faultTarget.ts'
import { VOTE_STORED } from '../trace/rules.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { type BusyLoop, busyLoopOf } from './busyLoop.ts'
import { expiredTimerOf, isReceivedMessage, isShortened, raftNodeName, shortenedBy } from './events.ts'
import * as message from './messageSentences.ts'
import { preVoteRejections } from './votes.ts'

type EventDescriber = (trace: Trace, row: number) => string

const subjectName = (trace: Trace, row: number): string => subjectAt(trace, row).name

const isKind = (trace: Trace, row: number, what: number): boolean => row >= 0 && kindOf(trace, row) === what

function wait(trace: Trace, row: number): string {
  const until = fieldOf(trace, row, 0)
  const { says } = textOf(ruleOf(trace, row))
  if (!Number.isFinite(until)) return `${subjectName(trace, row)}'s raft thread waits for a message, and for no timer.`
  return `${subjectName(trace, row)}'s raft thread waits until ${formatMillis(until)} at most${says === '' ? '.' : `. ${says}`}`
}

/** `Leader of epoch 2`, `Follower of n1 in epoch 1`, `Unattached in epoch 2`. */
function formatState(trace: Trace, role: Word, epoch: number, leader: number): string {
  if (role === 'Leader' || role === 'Candidate') return `${role} of epoch ${epoch}`
  if (role === 'Follower' && leader !== NONE) return `Follower of ${raftNodeName(trace, leader)} in epoch ${epoch}`
  return `${role} in epoch ${epoch}`
}

const newStateText = (trace: Trace, row: number): string =>
  formatState(trace, wordAt(trace, row, 1), fieldOf(trace, row, 2), fieldOf(trace, row, 3))

/** Describes a state transition caused by a timer, a message or an injected action. */
function describeTransition(trace: Trace, row: number): string {
  const from = wordAt(trace, row, 0)
  if (from === 'ABSENT')
    return `${subjectName(trace, row)} ${timeOfRow(trace, row) === 0 ? 'is' : 'starts as'} ${newStateText(trace, row)}.`
  const fired = describeExpiredTimer(trace, row)
  if (fired !== undefined) return `${fired} It becomes ${newStateText(trace, row)}.`
  return describeMessageTransition(trace, row, from)
}

/** Returns undefined if no timer caused the transition. */
function describeExpiredTimer(trace: Trace, row: number): string | undefined {
  const armedBy = armedByOf(trace, row)
  const name = subjectName(trace, row)
  const length = formatMillis(armedBy < 0 ? 0 : timeOfRow(trace, row) - timeOfRow(trace, armedBy))
  switch (expiredTimerOf(trace, row)) {
    case 'fetch timer':
      return shortenedBy(trace, row) >= 0
        ? `${name}'s fetch timer runs out, which EndQuorumEpoch had shortened.`
        : `${name}'s fetch timer runs out: no good answer to its Fetch for ${length} (controller.quorum.fetch.timeout.ms).`
    case 'election timer':
      return `${name}'s election timer runs out after ${length} (drawn from controller.quorum.election.timeout.ms to twice that).`
    case 'backoff':
      return `${name}'s backoff of ${length} after a lost election is over (controller.quorum.election.backoff.max.ms at most).`
    case 'check-quorum':
      return `No majority has fetched from ${name} for ${length} (check-quorum: 1.5 × controller.quorum.fetch.timeout.ms): it resigns.`
    default:
      return undefined
  }
}

function describeMessageTransition(trace: Trace, row: number, from: Word): string {
  const name = subjectName(trace, row)
  const cause = transitionCause(trace, row)
  const to = wordAt(trace, row, 1)
  const epoch = fieldOf(trace, row, 2)
  const came = isReceivedMessage(trace, cause) ? wordAt(trace, cause, 0) : undefined
  const sender = isReceivedMessage(trace, cause) ? raftNodeName(trace, fieldOf(trace, cause, 1)) : ''
  if (isKind(trace, cause, kind.HAPPENED))
    return `${name} gives up its leadership, as asked: ${newStateText(trace, row)}.`
  if (to === 'Leader') return `A majority of the voters has voted for ${name}: it is ${newStateText(trace, row)}.`
  if (from === 'Prospective' && to === 'Candidate')
    return `A majority of the voters would vote for ${name}: it becomes ${newStateText(trace, row)}.`
  if (from === 'Prospective' && came === 'PreVote answer')
    return `No majority would vote for ${name}${formatRejections(trace, row)}: it is ${newStateText(trace, row)} again, and no epoch is burnt.`
  if (to === 'Follower')
    return `${name} learns from ${came === undefined ? 'a message' : `${sender}'s ${came}`} who leads: it is ${newStateText(trace, row)}.`
  if (came === 'Vote' && storesVote(trace, row, from))
    return `${name} gives ${sender} its vote in epoch ${epoch}: ${newStateText(trace, row)}.`
  if (from === 'Leader')
    return `${name} steps down, as ${sender}'s ${came} is of epoch ${epoch}: ${newStateText(trace, row)}.`
  if (came !== undefined) return `${name} sees epoch ${epoch} in ${sender}'s ${came}: ${newStateText(trace, row)}.`
  return `${name}: ${from} → ${newStateText(trace, row)}.`
}

/**
 * If a vote is stored in the same step as another transition, the cause is the Vote that triggered the first
 * transition.
 */
function transitionCause(trace: Trace, row: number): number {
  const cause = causeOf(trace, row)
  const isSecond = ruleOf(trace, row) === rules[VOTE_STORED] && isKind(trace, cause, kind.ROLE)
  return isSecond && timeOfRow(trace, cause) === timeOfRow(trace, row) ? causeOf(trace, cause) : cause
}

/** ` (n1: it leads epoch 1; n2: it hears n1, which last answered at 520 ms)`. */
function formatRejections(trace: Trace, row: number): string {
  const refusals = preVoteRejections(trace, row)
  return refusals.length > 0 ? ` (${refusals.join('; ')})` : ''
}

/** Storing a vote re-enters the same state in the same epoch. Up to 3.8, it enters Voted. */
function storesVote(trace: Trace, row: number, from: Word): boolean {
  const to = wordAt(trace, row, 1)
  return to === 'Voted' || (to === from && fieldOf(trace, row, 2) === epochBefore(trace, row))
}

/** The node's epoch before a transition, or undefined if this is its first state. */
function epochBefore(trace: Trace, row: number): number | undefined {
  for (let r = row - 1; r >= 0; r--)
    if (kindOf(trace, r) === kind.ROLE && subjectOf(trace, r) === subjectOf(trace, row)) return fieldOf(trace, r, 2)
  return undefined
}

const log: EventDescriber = (trace, row) =>
  `${subjectName(trace, row)}'s log ends at offset ${fieldOf(trace, row, 0)}, its last record of epoch ${fieldOf(trace, row, 1)}.`

function highWatermark(trace: Trace, row: number): string {
  const mark = fieldOf(trace, row, 0)
  if (mark === NONE) return `${subjectName(trace, row)} knows no high watermark in this state.`
  return `${subjectName(trace, row)}'s high watermark is ${mark}.`
}

const votes: EventDescriber = (trace, row) =>
  `${subjectName(trace, row)}'s tally: ${fieldOf(trace, row, 0)} granted, ${fieldOf(trace, row, 1)} rejected.`

function fetchTimer(trace: Trace, row: number): string {
  const name = subjectName(trace, row)
  const [deadline, left] = [fieldOf(trace, row, 0), fieldOf(trace, row, 1)]
  if (!Number.isFinite(deadline)) return `${name}'s fetch timer stops.`
  const until = `until ${formatMillis(deadline)}`
  if (isShortened(trace, row)) return `EndQuorumEpoch sets ${name}'s fetch timer: it runs ${until}.`
  if (left === NONE) return `${name}'s fetch timer starts: it runs ${until} (controller.quorum.fetch.timeout.ms).`
  return `${name}'s fetch timer is reset with ${formatMillis(left)} left: it runs ${until}.`
}

function electionTimer(trace: Trace, row: number): string {
  const deadline = fieldOf(trace, row, 0)
  if (!Number.isFinite(deadline)) return `${subjectName(trace, row)} has no election timer.`
  return `${subjectName(trace, row)}'s election timer runs until ${formatMillis(deadline)}.`
}

const backoff: EventDescriber = (trace, row) =>
  `${subjectName(trace, row)} has lost the election of its epoch and backs off until ${formatMillis(fieldOf(trace, row, 0))}.`

function quorumTimer(trace: Trace, row: number): string {
  const deadline = fieldOf(trace, row, 0)
  if (!Number.isFinite(deadline)) return `${subjectName(trace, row)}'s check-quorum timer stops.`
  const cause = causeOf(trace, row)
  const starts = isReceivedMessage(trace, cause) && wordAt(trace, cause, 0) !== 'Vote answer'
  const why = starts ? 'A majority has fetched from it: ' : ''
  return `${why}${subjectName(trace, row)}'s check-quorum timer ${starts ? 'starts anew' : 'starts'}, until ${formatMillis(deadline)}.`
}

function describeBusyLoop(trace: Trace, row: number): string {
  const found = busyLoopOf(trace, row)
  const name = subjectName(trace, row)
  if (!found) return `${name}'s raft thread spins: it asks for a wait of 0 again and again.`
  const { why, inFlight, until } = found
  const request =
    inFlight < 0
      ? 'what it has in flight'
      : `its ${wordAt(trace, inFlight, 0)} ${fieldOf(trace, inFlight, 2)} to ${raftNodeName(trace, fieldOf(trace, inFlight, 1))}`
  const how = until === undefined ? 'to the end of the run' : `until ${formatMillis(until)}`
  return `${name}'s raft thread spins ${how}: ${busyLoopTexts[why]}, while ${request} is not answered. It asks for a wait of 0 again and again.`
}

const busyLoopTexts: { readonly [why in BusyLoop['why']]: string } = {
  'update voter': 'UpdateRaftVoter is due and cannot go out',
  'fetch timer': 'its fetch timer has ended and it cannot fetch elsewhere',
  'election timer': 'its election timer has ended, for which an observer has no use',
}

const nodeEventTexts: { readonly [what in Word]?: string } = {
  pause: 'stands still: what comes waits in its inbox',
  resume: 'goes on',
  resign: 'takes the call of resign()',
  append: 'is handed one record to append',
  shutdown: 'begins to shut down',
  left: 'has shut down and is gone',
  stop: 'has died; its log and its vote file stay',
  start: 'starts again, from its log and its vote file',
}

const describeNodeEvent: EventDescriber = (trace, row) =>
  `${subjectName(trace, row)} ${nodeEventTexts[wordAt(trace, row, 0)] ?? wordAt(trace, row, 0)}.`

const faultTexts: { readonly [what in Word]?: readonly [begins: string, ends: string] } = {
  pause: ['pauses: the whole process stands still', 'the pause is over'],
  stop: ['stops: its process dies, its log and its vote file stay', 'its process may start'],
  resign: ['is asked to resign', ''],
  append: ['is to append one record', ''],
  'shut down': ['is asked to shut down', ''],
}

/** Describes the start or end of a fault. */
function describeNodeFault(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 1)
  const ends = formatFaultEnd(trace, row)
  const hit = faultTargetOf(trace, kindOf(trace, row) === HEALED ? causeOf(trace, row) : row)
  if (hit) return describeLinkFault(trace, row, hit, ends)
  const [begins, over] = faultTexts[what] ?? [`meets ${what}`, `${what} ends`]
  if (kindOf(trace, row) === HEALED) return `${subjectName(trace, row)} is well again: ${over}.`
  return `${subjectName(trace, row)} ${begins}${ends}.`
}

/** `, until 5000 ms`. */
function formatFaultEnd(trace: Trace, row: number): string {
  const until = kindOf(trace, row) === HEALED ? NONE : fieldOf(trace, row, 2)
  return Number.isFinite(until) && until > timeOfRow(trace, row) ? `, until ${formatMillis(until)}` : ''
}

/** The text for the affected links, and whether it is plural: `The link from n1 to n2`, `All links to n1`. */
function describeLinks(
  name: string,
  peer: string | undefined,
  way: LinkDirection,
): readonly [links: string, several: boolean] {
  if (way === 'both')
    return [peer ? `Both links between ${name} and ${peer}` : `All links of ${name}, both ways,`, true]
  const [from, to] = way === 'out' ? [name, peer] : [peer, name]
  if (from && to) return [`The link from ${from} to ${to}`, false]
  return [way === 'out' ? `All links from ${name}` : `All links to ${name}`, true]
}

/** Describes the start or end of a fault on links or on a single message. */
function describeLinkFault(
  trace: Trace,
  row: number,
  { peer, way: which, message, nth }: FaultTarget,
  ends: string,
): string {
  const name = subjectName(trace, row)
  const other = peer === NONE ? undefined : raftNodeName(trace, peer)
  const isOver = kindOf(trace, row) === HEALED
  if (message !== undefined) {
    const way = `${message} from ${name} to ${other ?? 'each other node'}`
    if (isOver) return `Every ${way} gets through.`
    const nthOne = `${message} number ${nth} from ${name} to ${other ?? 'each other node'}, counted from now,`
    return `${nth > 1 ? nthOne : `The next ${way}`} will be lost${ends}.`
  }
  const [links, several] = describeLinks(name, other, which)
  const are = several ? 'are' : 'is'
  const isCut = wordAt(trace, row, 1) === 'cut link'
  if (isOver) return isCut ? `${links} ${are} back.` : `${links} ${are} as fast as before.`
  const on = several ? 'them' : 'it'
  return isCut
    ? `${links} ${are} cut${ends}: what is sent on ${on} is lost, and nobody is told.`
    : `${links} ${several ? 'get' : 'gets'} slow${ends}: messages on ${on} take longer.`
}

const describers = new Map<number, EventDescriber>([
  [RUN, () => 'The run begins.'],
  [LIMIT, describeLimitReached],
  [FAULT, describeNodeFault],
  [HEALED, describeNodeFault],
  [kind.WAIT, wait],
  [kind.SENT, message.describeSent],
  [kind.ARRIVED, message.describeArrived],
  [kind.HANDLED, message.describeArrived],
  [kind.MISSED, message.describeLost],
  [kind.IGNORED, message.describeIgnored],
  [kind.DISCONNECTED, message.describeDisconnected],
  [kind.ROLE, describeTransition],
  [kind.LOG, log],
  [kind.HIGH_WATERMARK, highWatermark],
  [kind.VOTES, votes],
  [kind.PARKED, message.describeWaitingFetch],
  [kind.UNPARKED, message.describeCompletedFetch],
  [kind.TICK, message.describeTick],
  [kind.FETCH_TIMER, fetchTimer],
  [kind.ELECTION_TIMER, electionTimer],
  [kind.BACKOFF, backoff],
  [kind.QUORUM_TIMER, quorumTimer],
  [kind.REQUEST_TIMEOUT, message.describeRequestTimeout],
  [kind.SPIN, describeBusyLoop],
  [kind.HAPPENED, describeNodeEvent],
])

/** Describes an event in one sentence, without its time. */
export const sentence = (trace: Trace, row: number): string => describers.get(kindOf(trace, row))?.(trace, row) ?? ''
