// The text of each kind of quorum event, in KRaft terms.

import { describeLimitReached } from '../../../analysis/results/text/names.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatOrdinal } from '../../../base/core/text/grammar.ts'
import { FAULT, HEALED, LIMIT, NONE, RUN } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import { IDLE_INTERVAL_KEY } from '../../../base/kafka/fetchBound.ts'
import { messageLabel } from '../../../base/scenario/faults.ts'
import { ELECTION, FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { type AffectedLinks, faultTargetOf, type LinkDirection } from '../../../simulation/quorum/trace/faultTarget.ts'
import { VOTE_STORED } from '../../../simulation/quorum/trace/rules.ts'
import {
  findExpiredStateTimer,
  findShorteningEndEpoch,
  isReceivedMessage,
  isShortened,
  messageName,
  numberedMessage,
  type QuorumEventText,
  raftNodeName,
} from '../trace/queries.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { type BusyLoop, busyLoopOf } from './busyLoop.ts'
import * as message from './messageSentences.ts'
import { preVoteRejections } from './votes.ts'

type EventDescriber = (trace: Trace, event: EventIndex) => QuorumEventText

const subjectName = (trace: Trace, event: EventIndex): string => subjectAt(trace, event).name

function wait(trace: Trace, event: EventIndex): QuorumEventText {
  const until = fieldOf(trace, event, 'wakesAt')
  const waits = `${subjectName(trace, event)}’s Raft thread waits for a message`
  if (!Number.isFinite(until)) return [`${waits} without a timeout.`]
  return [`${waits} until ${formatMillis(until)}.`, textOf(ruleOf(trace, event)).description]
}

/** `the leader in epoch 2`, `a follower of n1 in epoch 1`, `Unattached in epoch 2`. */
function newStateText(trace: Trace, event: EventIndex): string {
  const [role, leader] = [wordAt(trace, event, 'to'), fieldOf(trace, event, 'leader')]
  const names: { readonly [role in Word]?: string } = {
    Leader: 'the leader',
    Candidate: 'a candidate',
    Follower: leader === NONE ? 'a follower' : `a follower of ${raftNodeName(trace, leader)}`,
  }
  return `${names[role] ?? role} in epoch ${fieldOf(trace, event, 'epoch')}`
}

/** Describes a state transition caused by a timer, a message or an injected action. */
function describeTransition(trace: Trace, event: EventIndex): QuorumEventText {
  const from = wordAt(trace, event, 'from')
  if (from === 'ABSENT') return [`${subjectName(trace, event)} starts as ${newStateText(trace, event)}.`]
  return describeExpiredTimer(trace, event) ?? describeMessageTransition(trace, event, from)
}

/** Returns undefined if no timer caused the transition. */
function describeExpiredTimer(trace: Trace, event: EventIndex): QuorumEventText | undefined {
  const armedBy = armedByOf(trace, event)
  const name = subjectName(trace, event)
  const length = formatMillis(armedBy < 0 ? 0 : timeOf(trace, event) - timeOf(trace, armedBy))
  const becomes = `becomes ${newStateText(trace, event)}`
  switch (findExpiredStateTimer(trace, event)) {
    case 'fetch timer':
      return findShorteningEndEpoch(trace, event) >= 0
        ? [`${name} ${becomes} because the leader’s resignation (EndQuorumEpoch) shortened its fetch timer.`]
        : [`${name} has not had a successful Fetch for ${length} and ${becomes}.`, '', `The limit is ${FETCH}.`]
    case 'election timer':
      return [
        `${name} ${becomes} after an election timeout of ${length}.`,
        '',
        `The timeout is random, between 1 and 2 times ${ELECTION}.`,
      ]
    case 'backoff':
      return [
        `${name} ${becomes} after a backoff of ${length}.`,
        '',
        'The backoff follows a failed election. Its limit is controller.quorum.election.backoff.max.ms.',
      ]
    case 'check-quorum':
      return [
        `${name} resigns because it has not had Fetch requests from a majority for ${length} (check-quorum).`,
        '',
        `It ${becomes}. The limit is 1.5 × ${FETCH}.`,
      ]
    default:
      return undefined
  }
}

function describeMessageTransition(trace: Trace, event: EventIndex, from: Word): QuorumEventText {
  const name = subjectName(trace, event)
  const cause = transitionCause(trace, event)
  const to = wordAt(trace, event, 'to')
  const epoch = fieldOf(trace, event, 'epoch')
  const becomes = `becomes ${newStateText(trace, event)}`
  if (to === 'Resigned' && hasKind(trace, cause, kind.HAPPENED))
    return [`${name} resigns on request.`, `It ${becomes}.`]
  if (to === 'Leader') return [`${name} wins a majority of votes and ${becomes}.`]
  if (from === 'Prospective' && to === 'Candidate') return [`${name} wins the pre-vote and ${becomes}.`]
  if (!isReceivedMessage(trace, cause)) return [`${name} leaves the ${from} state and ${becomes}.`]
  const received = wordAt(trace, cause, 'message')
  const sender = raftNodeName(trace, fieldOf(trace, cause, 'from'))
  const source = `${sender}’s ${messageName(trace, cause)}`
  if (from === 'Prospective' && received === 'PreVote answer')
    return [
      `${name} loses the pre-vote and ${becomes}.`,
      '',
      [
        'A pre-vote only asks whether the others would vote for this node. If it fails, there is no election.',
        ...preVoteRejections(trace, event),
      ].join(' '),
    ]
  if (to === 'Follower') return [`${name} ${becomes}.`, `${source} names the leader.`]
  if (received === 'Vote' && storesVote(trace, event, from))
    return [`${name} votes for ${sender} in epoch ${epoch}.`, `Its state is ${to}.`]
  if (from === 'Leader')
    return [`${name} steps down because ${source} is from a newer election (epoch ${epoch}).`, `It becomes ${to}.`]
  return [`${name} learns of epoch ${epoch} from ${source} and becomes ${to}.`]
}

/**
 * If a vote is stored in the same step as another transition, the cause is the Vote that triggered the first
 * transition.
 */
function transitionCause(trace: Trace, event: EventIndex): number {
  const cause = causeOf(trace, event)
  const isSecond = hasRule(trace, event, VOTE_STORED) && hasKind(trace, cause, kind.ROLE)
  return isSecond && timeOf(trace, cause) === timeOf(trace, event) ? causeOf(trace, cause) : cause
}

/** Storing a vote re-enters the same state in the same epoch. Up to 3.8, it enters Voted. */
function storesVote(trace: Trace, event: EventIndex, from: Word): boolean {
  const to = wordAt(trace, event, 'to')
  return to === 'Voted' || (to === from && fieldOf(trace, event, 'epoch') === epochBefore(trace, event))
}

/** The node's epoch before a transition, or undefined if this is its first state. */
function epochBefore(trace: Trace, event: EventIndex): number | undefined {
  for (let r = event - 1; r >= 0; r--)
    if (kindOf(trace, r) === kind.ROLE && subjectOf(trace, r) === subjectOf(trace, event))
      return fieldOf(trace, r, 'epoch')
  return undefined
}

const log: EventDescriber = (trace, event) => [
  `${subjectName(trace, event)}’s log end offset is ${fieldOf(trace, event, 'end')}.`,
  `The last record has epoch ${fieldOf(trace, event, 'epoch')}.`,
]

const periodicRecord: EventDescriber = (trace, event) => [
  `${subjectName(trace, event)} writes its periodic record, which is empty.`,
  '',
  `The interval is ${IDLE_INTERVAL_KEY}.`,
]

function highWatermark(trace: Trace, event: EventIndex): QuorumEventText {
  const mark = fieldOf(trace, event, 'mark')
  return [
    `${subjectName(trace, event)}’s high watermark, the offset up to which records are committed, is ${mark === NONE ? 'unknown in this state' : mark}.`,
  ]
}

const votes: EventDescriber = (trace, event) => [
  `${subjectName(trace, event)} has ${formatCount(fieldOf(trace, event, 'granted'), 'vote')} and ${formatCount(fieldOf(trace, event, 'rejected'), 'rejection')}.`,
]

function fetchTimer(trace: Trace, event: EventIndex): QuorumEventText {
  const timer = `${subjectName(trace, event)}’s fetch timer`
  const [deadline, left] = [fieldOf(trace, event, 'deadline'), fieldOf(trace, event, 'left')]
  if (!Number.isFinite(deadline)) return [`${timer} stops.`]
  const until = `It runs until ${formatMillis(deadline)}.`
  if (isShortened(trace, event)) return [`EndQuorumEpoch sets ${timer}.`, until]
  if (left === NONE) return [`${timer} starts.`, until, `Its length is ${FETCH}.`]
  return [`${timer} is reset with ${formatMillis(left)} left.`, until]
}

function electionTimer(trace: Trace, event: EventIndex): QuorumEventText {
  const deadline = fieldOf(trace, event, 'deadline')
  if (!Number.isFinite(deadline)) return [`${subjectName(trace, event)} has no election timer.`]
  return [`${subjectName(trace, event)}’s election timer runs until ${formatMillis(deadline)}.`]
}

const backoff: EventDescriber = (trace, event) => [
  `${subjectName(trace, event)} loses the election and backs off until ${formatMillis(fieldOf(trace, event, 'deadline'))}.`,
]

function quorumTimer(trace: Trace, event: EventIndex): QuorumEventText {
  const timer = `${subjectName(trace, event)}’s check-quorum timer`
  const deadline = fieldOf(trace, event, 'deadline')
  if (!Number.isFinite(deadline)) return [`${timer} stops.`]
  const cause = causeOf(trace, event)
  const isReset = isReceivedMessage(trace, cause) && wordAt(trace, cause, 'message') !== 'Vote answer'
  return [
    `${timer} ${isReset ? 'is reset because a majority has fetched' : 'starts'}.`,
    `It runs until ${formatMillis(deadline)}.`,
  ]
}

function describeBusyLoop(trace: Trace, event: EventIndex): QuorumEventText {
  const found = busyLoopOf(trace, event)
  const loops = `${subjectName(trace, event)}’s Raft thread runs a busy loop`
  const polls = 'The thread checks again and again, without sleeping.'
  if (!found) return [`${loops}.`, polls]
  const { why, inFlight, until } = found
  const request =
    inFlight < 0
      ? 'A request'
      : `${numberedMessage(trace, inFlight)} to ${raftNodeName(trace, fieldOf(trace, inFlight, 'to'))}`
  return [
    `${loops} until ${until === undefined ? 'the run ends' : formatMillis(until)}.`,
    busyLoopTexts[why],
    `${request} is in flight. ${polls}`,
  ]
}

const busyLoopTexts: { readonly [why in BusyLoop['why']]: string } = {
  'update voter': 'It is time to send UpdateRaftVoter, but the node cannot send it yet.',
  'fetch timer': 'Its fetch timer has expired, but it cannot fetch from another node.',
  'election timer': 'Its election timer has expired, but an observer cannot start an election.',
}

const nodeEventTexts: { readonly [what in Word]?: QuorumEventText } = {
  pause: ['is frozen', 'Incoming messages wait in its queue.'],
  resume: ['resumes'],
  resign: ['handles the resign() call'],
  append: ['receives one record to append'],
  shutdown: ['starts to shut down'],
  left: ['has shut down'],
  stop: ['is killed', 'Its log and its vote remain on disk.'],
  start: ['restarts with its stored log and vote'],
}

function describeNodeEvent(trace: Trace, event: EventIndex): QuorumEventText {
  const [action, more = ''] = nodeEventTexts[wordAt(trace, event, 'what')] ?? [wordAt(trace, event, 'what')]
  return [`${subjectName(trace, event)} ${action}.`, more]
}

const faultTexts: { readonly [what in Word]?: QuorumEventText } = {
  pause: ['freezes', 'The whole process is suspended.'],
  stop: ['is killed', 'Its log and its vote remain on disk.'],
  resign: ['is asked to resign'],
  append: ['is asked to append one record'],
  'shut down': ['is asked to shut down'],
}

/** Describes the start or end of a fault. */
function describeNodeFault(trace: Trace, event: EventIndex): QuorumEventText {
  const what = wordAt(trace, event, 'what')
  const ends = formatFaultEnd(trace, event)
  const hit = faultTargetOf(trace, kindOf(trace, event) === HEALED ? causeOf(trace, event) : event)
  if (hit) return describeLinkFault(trace, event, hit, ends)
  if (kindOf(trace, event) === HEALED)
    return [
      what === 'pause' ? `${subjectName(trace, event)}’s freeze ends.` : `${subjectName(trace, event)} starts again.`,
    ]
  const [action, more = ''] = faultTexts[what] ?? ['has a fault']
  const stays = ends && what === 'stop' ? ' and is down' : ''
  return [`${subjectName(trace, event)} ${action}${stays}${ends}.`, more]
}

/** ` until 5000 ms`. */
function formatFaultEnd(trace: Trace, event: EventIndex): string {
  const until = kindOf(trace, event) === HEALED ? NONE : fieldOf(trace, event, 'until')
  return Number.isFinite(until) && until > timeOf(trace, event) ? ` until ${formatMillis(until)}` : ''
}

/** The text for the affected links, and whether it is plural: `The link from n1 to n2`, `All links to n1`. */
function describeLinks(
  name: string,
  peer: string | undefined,
  way: LinkDirection,
): readonly [links: string, several: boolean] {
  if (way === 'both') return [peer ? `Both links between ${name} and ${peer}` : `All links to and from ${name}`, true]
  const [from, to] = way === 'out' ? [name, peer] : [peer, name]
  if (from && to) return [`The link from ${from} to ${to}`, false]
  return [way === 'out' ? `All links from ${name}` : `All links to ${name}`, true]
}

/** Describes the start or end of a fault on links or on a single message. */
function describeLinkFault(
  trace: Trace,
  event: EventIndex,
  { peer, way: which, message, nth }: AffectedLinks,
  ends: string,
): QuorumEventText {
  const name = subjectName(trace, event)
  const other = peer === NONE ? undefined : raftNodeName(trace, peer)
  const isOver = kindOf(trace, event) === HEALED
  if (message !== undefined) {
    const route = `from ${name} to ${other ?? 'each other node'}`
    if (isOver) return [`The fault no longer drops any ${messageLabel(message)} ${route}.`]
    return [
      `The ${nth > 1 ? formatOrdinal(nth) : 'next'} ${messageLabel(message)} ${route} will be lost.`,
      ends && `The fault lasts${ends}.`,
      nth > 1 ? 'The count begins when the fault starts.' : '',
    ]
  }
  const [links, several] = describeLinks(name, other, which)
  const are = several ? 'are' : 'is'
  const isCut = wordAt(trace, event, 'what') === 'cut link'
  if (isOver && !isCut) return [`${links} ${are} fast again.`]
  if (isOver && which === 'both') return [`${name} can reach ${other ?? 'the other controllers'} again.`]
  if (isOver) return [`${links} ${several ? 'work' : 'works'} again.`]
  return isCut
    ? [`${links} ${are} cut${ends}.`, 'Messages do not arrive, and the sender gets no error.']
    : [`${links} ${are} slow${ends}.`]
}

const describers = new Map<number, EventDescriber>([
  [RUN, () => ['The run starts.']],
  [LIMIT, (trace, event) => [describeLimitReached(trace, event)]],
  [FAULT, describeNodeFault],
  [HEALED, describeNodeFault],
  [kind.WAIT, wait],
  [kind.SENT, message.describeSent],
  [kind.ARRIVED, message.describeArrived],
  [kind.HANDLED, message.describeArrived],
  [kind.MISSED, message.describeLost],
  [kind.IGNORED, message.describeIgnored],
  [kind.QUEUED, message.describeQueued],
  [kind.DISCONNECTED, message.describeDisconnected],
  [kind.ROLE, describeTransition],
  [kind.NO_OP, periodicRecord],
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

/** Returns the parts of an event's text. Many of them start with the name of a node. */
const eventText = (trace: Trace, event: EventIndex): string[] =>
  (describers.get(kindOf(trace, event))?.(trace, event) ?? ['']).map((part = '') => capitalize(part))

/** Describes an event without its time and its details. */
export const sentence = (trace: Trace, event: EventIndex): string =>
  eventText(trace, event).slice(0, 2).filter(Boolean).join(' ')

/** Describes an event with its details, for a transcript. */
export const fullText = (trace: Trace, event: EventIndex): string => eventText(trace, event).filter(Boolean).join(' ')
