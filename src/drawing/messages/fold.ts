// Folds messages into as many arrows as a diagram has room for.
//
// There are 2 ways. Repeats are messages of one kind that follow each other closely: 12 Fetch requests become the arrow
// "Fetch, 12 times", a tick for each repeat, and the arrow "last Fetch". A burst is all that 2 participants exchange
// within a few pixels: a handshake of 6 ms in a range of 2 minutes becomes the arrow "SYN, ApiVersions, Metadata".

import { groupBy } from '../../base/core/groupBy.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import type { ClusterMessage } from '../cluster/cluster.ts'

export type Arrow = {
  readonly message: ClusterMessage
  /** The longest first. */
  readonly labels: readonly string[]
  /** The later messages of the same kind that have no arrow. */
  readonly repeats: readonly ClusterMessage[]
  /** It also stands for messages in the other direction. */
  readonly isTwoWay?: boolean
}

/** Messages of a kind that are closer than this are repeats, in pixels. The next distance is tried if too many arrows remain. */
const REPEAT_DISTANCES = [16, 40, 80, 160, Infinity]
const MIN_REPEATS = 3
/** In pixels. */
const HEIGHT_PER_ARROW = 22
const BURST_HEIGHT = 8

/** `Produce` for `PRODUCE`, and `ApiVersions` for `API_VERSIONS`. Short names such as `SYN` stay. */
const withApiName = (text: string): string =>
  text.replace(/^[A-Z_]{5,}\b/, (name) => name.toLowerCase().replace(/(?:^|_)(.)/g, (_, first) => first.toUpperCase()))

export const fullNameOf = ({ text }: ClusterMessage): string => withApiName(text).replaceAll(' · ', ', ')
const nameOf = ({ text }: ClusterMessage): string => withApiName(text).split(/ · |, /)[0]

/** Details with a number, such as `retry 2`, make no difference. */
const kindOfMessage = ({ from, to, text, isLost }: ClusterMessage): string =>
  `${from} ${to} ${!!isLost} ${text.replace(/ · [^·]*\d[^·]*/g, '')}`

/** `messages` are in the order in which they are sent. `height` is that of the range, and `scale` in pixels per ms. */
export function foldMessages(messages: readonly ClusterMessage[], scale: number, height: number): Arrow[] {
  const kinds = [...groupBy(messages, kindOfMessage).values()]
  let arrows: Arrow[] = []
  for (const distance of REPEAT_DISTANCES) {
    const series = kinds.flatMap((kind) =>
      splitWhere(kind, (next, part) => (next.sentAt - part[part.length - 1].sentAt) * scale >= distance),
    )
    arrows = withBursts(
      series.flatMap((each) => arrowsOf(each, scale)),
      scale,
    )
    if (arrows.length <= height / HEIGHT_PER_ARROW) break
  }
  return arrows
}

function splitWhere<Item>(
  items: readonly Item[],
  startsPart: (next: Item, part: readonly Item[]) => boolean,
): Item[][] {
  const parts: Item[][] = []
  for (const item of items) {
    const part = parts.at(-1)
    if (part && !startsPart(item, part)) part.push(item)
    else parts.push([item])
  }
  return parts
}

function arrowsOf(series: readonly ClusterMessage[], scale: number): Arrow[] {
  if (series.length < MIN_REPEATS)
    return series.map((message) => ({ message, labels: [fullNameOf(message), nameOf(message)], repeats: [] }))
  const [first, last] = [series[0], series[series.length - 1]]
  const labels = [first.text === last.text ? fullNameOf(first) : nameOf(first), nameOf(first)].map(
    (name) => `${name}, ${formatNumber(series.length)} times`,
  )
  const folded = { message: first, labels, repeats: series.slice(1) }
  const isLong = (last.sentAt - first.sentAt) * scale >= 2 * HEIGHT_PER_ARROW
  return isLong ? [folded, { message: last, labels: [`last ${nameOf(last)}`], repeats: [] }] : [folded]
}

const bySendTime = ({ message: a }: Arrow, { message: b }: Arrow): number => a.sentAt - b.sentAt || a.row - b.row

function withBursts(arrows: readonly Arrow[], scale: number): Arrow[] {
  const pairs = groupBy(
    arrows.toSorted(bySendTime),
    ({ message }) => `${[message.from, message.to].sort()} ${!!message.isLost}`,
  )
  const isApart = ({ message }: Arrow, [{ message: first }]: readonly Arrow[]): boolean =>
    (Math.max(message.endsAt, first.endsAt) - first.sentAt) * scale > BURST_HEIGHT
  return [...pairs.values()].flatMap((pair) => splitWhere(pair, isApart).map(burstOf)).sort(bySendTime)
}

/** Its label names the requests, since their responses only double the list. */
function burstOf(arrows: readonly Arrow[]): Arrow {
  const [first] = arrows
  if (arrows.length === 1) return first
  const requests = arrows.filter(({ message }) => !message.isResponse)
  const names = [...new Set((requests.length > 0 ? requests : arrows).map(({ labels }) => labels[labels.length - 1]))]
  const brief = names.length > 1 ? [`${names[names.length - 1]} and ${names.length - 1} more`] : []
  return {
    message: first.message,
    labels: [
      ...(names.length <= 3 ? [names.join(names.some((name) => name.includes(',')) ? '; ' : ', ')] : []),
      ...brief,
    ],
    repeats: arrows.flatMap(({ repeats }) => repeats),
    isTwoWay: arrows.some(({ message }) => message.from !== first.message.from),
  }
}
