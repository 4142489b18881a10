// Names the messages of a diagram, and folds lost repeats: seven SYNs become "SYN, lost" and "6 more SYNs are lost".

import { isReply, nameOfMessage, seriesKeyOf, textOfMessage } from '../../../analysis/results/sequence.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { bySendTime } from '../history.ts'
import type { Arrow, LifelineBar } from './parts.ts'

/** Returns the arrows for the messages of a story, in the order in which they are sent. */
export function storyArrowsOf(messages: readonly ClusterMessage[], bars: readonly LifelineBar[]): Arrow[] {
  const sorted = messages.toSorted(bySendTime)
  const arrows = seriesOf(sorted, bars).flatMap(([first, ...repeats]) => {
    const arrow = storyArrowOf(first, sorted, bars)
    if (repeats.length > 1) return [arrow, foldedArrowOf(repeats)]
    return [arrow, ...repeats.map((repeat) => ({ ...fullArrowOf(repeat), isExtra: false }))]
  })
  return arrows.sort((a, b) => bySendTime(a.message, b.message))
}

/** Returns the arrow of a message with all of its details: `Fetch response, 2 records`. */
export function fullArrowOf(message: ClusterMessage): Arrow {
  // A detail such as `epoch 1` stays on one line.
  const detail = message.detail?.replace(/ (?=\d)|(?<=\d) /g, '\u00a0')
  const text = capitalize(textOfMessage({ ...message, detail }))
  const { isLost = false, endsAt, sentAt } = message
  const label = isLost ? `${text}, lost` : text
  return { message, label, isFailure: isLost, knownAt: isLost ? endsAt : sentAt, isExtra: true }
}

/** Groups the lost messages that repeat each other. A timer that starts at the sender begins a new attempt, and so a new series. */
function seriesOf(messages: readonly ClusterMessage[], bars: readonly LifelineBar[]): ClusterMessage[][] {
  const series: ClusterMessage[][] = []
  const openSeries = new Map<string, ClusterMessage[]>()
  for (const message of messages) {
    const startsAttempt = bars.some(({ node, from }) => node === message.from && from === message.sentAt)
    const earlier = openSeries.get(seriesKeyOf(message))
    if (earlier && message.isLost && !startsAttempt) {
      earlier.push(message)
      continue
    }
    const started = [message]
    openSeries.set(seriesKeyOf(message), started)
    series.push(started)
  }
  return series
}

function foldedArrowOf(repeats: readonly ClusterMessage[]): Arrow {
  const knownAt = repeats[repeats.length - 1].endsAt
  return { message: repeats[0], label: describeLosses(repeats), isFailure: true, knownAt, isExtra: false }
}

function describeLosses(repeats: readonly ClusterMessage[]): string {
  const [first] = repeats
  const count = formatNumber(repeats.length)
  if (repeats.every(({ detail }) => detail === 'retransmitted')) return `${count} retransmissions are lost`
  if (first.kind === 'request' && first.api !== '') return `${count} more ${first.api} requests are lost`
  return `${count} more ${nameOfMessage(first)}s are lost`
}

function storyArrowOf(message: ClusterMessage, all: readonly ClusterMessage[], bars: readonly LifelineBar[]): Arrow {
  const { isLost = false, error, sentAt, endsAt } = message
  const request = requestAmong(all, message)
  const isLate = request !== undefined && bars.some((bar) => expiresBetween(bar, request, message))
  const name = capitalize(shortNameOf(message, request !== undefined))
  const fate = isLost ? 'lost' : isLate && 'too late'
  return {
    message,
    label: [name, error, fate].filter(Boolean).join(', '),
    isFailure: isLost || isLate || error !== undefined,
    knownAt: fate ? endsAt : sentAt,
    isExtra: false,
  }
}

/** Returns the drawn request that a response answers. */
function requestAmong(all: readonly ClusterMessage[], response: ClusterMessage): ClusterMessage | undefined {
  if (response.kind !== 'response') return undefined
  return all.findLast(
    (each) =>
      !isReply(each) &&
      each.api === response.api &&
      each.from === response.to &&
      each.to === response.from &&
      each.endsAt <= response.sentAt,
  )
}

/** Whether a timer that runs when a request is sent expires before the response is back. */
const expiresBetween = (bar: LifelineBar, request: ClusterMessage, response: ClusterMessage): boolean =>
  bar.end === 'expired' &&
  bar.tone !== 'backoff' &&
  bar.node === request.from &&
  bar.from <= request.sentAt &&
  request.sentAt < bar.to &&
  bar.to <= response.endsAt

/** A response needs no API if its request is drawn. A lab can have a better word for it, such as `granted`. */
function shortNameOf(message: ClusterMessage, hasRequest: boolean): string {
  const labels = [message.label ?? []].flat()
  if (hasRequest) return labels.at(-1) ?? 'response'
  return labels.findLast((label) => label.startsWith(message.api)) ?? nameOfMessage(message)
}
