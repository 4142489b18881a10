// Turns the messages of a sequence diagram into arrows with labels. Times are in ms.
//
// A diagram usually tells a "story": only the few messages that explain a result, with short labels such as "Response,
// too late". Lost repeats are folded, so seven SYNs become "SYN, lost" and "6 more SYNs are lost". A "bar" is a running
// timer beside the line of its node.

import { isReply, nameOfMessage, seriesKeyOf, textOfMessage } from '../../../analysis/results/sequence.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { bySendTime } from '../history.ts'
import type { Arrow, LifelineBar } from './parts.ts'

/** Returns the arrows for the messages of a story, in the order in which they are sent. */
export function storyArrowsOf(messages: readonly ClusterMessage[], bars: readonly LifelineBar[]): Arrow[] {
  const sortedMessages = messages.toSorted(bySendTime)
  const arrows: Arrow[] = []
  for (const [first, ...lostRepeats] of groupLostRepeats(sortedMessages, bars)) {
    arrows.push(toStoryArrow(first, sortedMessages, bars))
    // A single repeat keeps its own arrow, because folding it would save no room.
    if (lostRepeats.length === 1) arrows.push({ ...fullArrowOf(lostRepeats[0]), isExtra: false })
    if (lostRepeats.length > 1) arrows.push(foldIntoOneArrow(lostRepeats))
  }
  return arrows.sort((a, b) => bySendTime(a.message, b.message))
}

/** Matches the space in `epoch 1` or `2 records`. */
const SPACE_NEXT_TO_NUMBER = / (?=\d)|(?<=\d) /g
const NO_BREAK_SPACE = '\u00a0'

/** Returns the arrow of a message with all of its details: `Fetch response, 2 records`. */
export function fullArrowOf(message: ClusterMessage): Arrow {
  const detail = message.detail?.replace(SPACE_NEXT_TO_NUMBER, NO_BREAK_SPACE)
  const text = capitalize(textOfMessage({ ...message, detail }))
  if (!message.isLost) return { message, label: text, isFailure: false, knownAt: message.sentAt, isExtra: true }
  // A loss is known only when the message fails to arrive.
  return { message, label: `${text}, lost`, isFailure: true, knownAt: message.endsAt, isExtra: true }
}

/** Returns groups that each have a message, followed by the lost messages that repeat it. */
function groupLostRepeats(messages: readonly ClusterMessage[], bars: readonly LifelineBar[]): ClusterMessage[][] {
  const groups: ClusterMessage[][] = []
  const latestGroupByKey = new Map<string, ClusterMessage[]>()
  for (const message of messages) {
    // Messages have the same key if they have the same sender, receiver, API, kind and error, and are all lost or all
    // delivered.
    const key = seriesKeyOf(message)
    const latestGroup = latestGroupByKey.get(key)
    // A timer that starts at the sender begins a new attempt, and so a new group.
    const startsAttempt = bars.some((bar) => bar.node === message.from && bar.from === message.sentAt)
    if (latestGroup && message.isLost && !startsAttempt) {
      latestGroup.push(message)
      continue
    }
    const newGroup = [message]
    latestGroupByKey.set(key, newGroup)
    groups.push(newGroup)
  }
  return groups
}

function foldIntoOneArrow(lostRepeats: readonly ClusterMessage[]): Arrow {
  const knownAt = lostRepeats[lostRepeats.length - 1].endsAt
  return {
    message: lostRepeats[0],
    label: describeLosses(lostRepeats),
    isFailure: true,
    knownAt,
    isExtra: false,
    isFolded: true,
  }
}

function describeLosses(lostRepeats: readonly ClusterMessage[]): string {
  const [first] = lostRepeats
  const count = formatNumber(lostRepeats.length)
  if (lostRepeats.every(({ isRetransmission }) => isRetransmission)) return `${count} retransmissions are lost`
  if (first.kind === 'request' && first.api !== '') return `${count} more ${first.api} requests are lost`
  return `${count} more ${nameOfMessage(first)}s are lost`
}

/** Returns an arrow whose label has the short name of the message, its error, and whether it is lost or too late. */
function toStoryArrow(
  message: ClusterMessage,
  drawnMessages: readonly ClusterMessage[],
  bars: readonly LifelineBar[],
): Arrow {
  const { isLost = false, error } = message
  const request = findDrawnRequest(drawnMessages, message)
  const isTooLate = request !== undefined && bars.some((bar) => timesOutBeforeResponse(bar, request, message))

  const name = capitalize(chooseShortName(message, request !== undefined))
  const labelParts = [name, error]
  if (isLost) labelParts.push('lost')
  else if (isTooLate) labelParts.push('too late')

  const missesItsGoal = isLost || isTooLate
  return {
    message,
    label: labelParts.filter(Boolean).join(', '),
    isFailure: missesItsGoal || error !== undefined,
    knownAt: missesItsGoal ? message.endsAt : message.sentAt,
    isExtra: false,
  }
}

/** Returns the drawn request that a message answers, or undefined if it is no response or its request is not drawn. */
function findDrawnRequest(
  drawnMessages: readonly ClusterMessage[],
  response: ClusterMessage,
): ClusterMessage | undefined {
  if (response.kind !== 'response') return undefined
  return drawnMessages.findLast((request) => {
    if (isReply(request) || request.api !== response.api) return false
    const goesOtherWay = request.from === response.to && request.to === response.from
    return goesOtherWay && request.endsAt <= response.sentAt
  })
}

/** Returns whether a timeout that runs when a request is sent expires before the response is back. */
function timesOutBeforeResponse(bar: LifelineBar, request: ClusterMessage, response: ClusterMessage): boolean {
  // A backoff is drawn as a bar too, but its end makes no response late.
  const isExpiredTimeout = bar.end === 'expired' && bar.tone !== 'backoff'
  if (!isExpiredTimeout || bar.node !== request.from) return false
  const runsAtSendTime = bar.from <= request.sentAt && request.sentAt < bar.to
  return runsAtSendTime && bar.to <= response.endsAt
}

/**
 * Returns the shortest name that is clear in the diagram. A response whose request is drawn is just `response`, or the lab's
 * own word for it, such as `granted`. Any other message needs a name with its API, such as `Fetch response`.
 */
function chooseShortName(message: ClusterMessage, isRequestDrawn: boolean): string {
  if (!isRequestDrawn) return message.name ?? nameOfMessage(message)
  // The lab's label is absent, one text, or several with the shortest last.
  return [message.label].flat().at(-1) ?? 'response'
}
