// Puts the parts of a diagram in the order of their events. Times are in ms.
//
// An arrow slopes from the row of its send time to the row of its arrival, if its latency matters and nothing else needs
// its room in between. Any other arrow is level, and has the row of its send time.

import { isReply } from '../../../analysis/results/sequence.ts'
import type { Excerpt } from '../excerpt.ts'
import { endingNoteOf } from '../parts/bars.ts'
import type { Arrow, DiagramNote, LifelineBar } from '../parts/parts.ts'
import type { DiagramFrame, XSpan } from './frame.ts'
import { fitsAboveSlope } from './slope.ts'

type Happening =
  | { readonly kind: 'level' | 'send' | 'arrival'; readonly arrow: Arrow }
  | { readonly kind: 'start' | 'end'; readonly bar: LifelineBar }
  | { readonly kind: 'note'; readonly note: DiagramNote }

/** `rank` orders the entries of one instant. It is mostly the row of the event in the trace. */
export type DiagramEntry = Happening & { readonly at: number; readonly rank: number }

/** The latency matters if it is this share of the time that the diagram covers. */
const NOTABLE_SHARE = 0.015
/** Within an instant, a sloping arrow arrives before all else, and leaves after it. */
const RANKS = { arrival: -2, first: -1, last: 2 ** 40, send: 2 ** 41 }

export function entriesOf(excerpt: Excerpt, frame: DiagramFrame): DiagramEntry[] {
  const { arrows, bars, notes } = excerpt
  const drawnBars = [...frame.columns.keys()]
  // A held request can outlast the story. Its bar then runs to the bottom.
  const lastAt = Math.max(
    ...arrows.map(({ message }) => message.endsAt),
    ...notes.map(({ at }) => at),
    ...bars.map(({ from, to, timer, end }) => (timer === undefined || end === 'running' ? from : to)),
  )
  const ends = drawnBars.filter(({ to, end }) => to <= lastAt && end !== 'running').map(endEntryOf)
  const endings = bars.filter((bar) => !frame.columns.has(bar) && bar.ending.length > 0)
  const texts: DiagramEntry[] = [
    ...[...notes, ...endings.map(endingNoteOf)].map(noteEntryOf),
    ...ends,
    ...drawnBars.map((bar) => startEntryOf(bar, arrows, ends)),
  ]
  const sloping = excerpt.hasAllMessages ? [] : slopingArrowsOf(arrows, texts, frame)
  const ofArrows = arrows.flatMap((arrow): DiagramEntry[] => {
    const { sentAt, endsAt } = arrow.message
    if (!sloping.includes(arrow)) return [{ kind: 'level', arrow, at: sentAt, rank: rankOf(arrow, notes) }]
    return [
      { kind: 'send', arrow, at: sentAt, rank: RANKS.send },
      { kind: 'arrival', arrow, at: endsAt, rank: RANKS.arrival },
    ]
  })
  return [...ofArrows, ...texts].sort((a, b) => a.at - b.at || a.rank - b.rank)
}

/** A note about the sending of a message comes before its arrow. */
const noteEntryOf = (note: DiagramNote): DiagramEntry => ({
  kind: 'note',
  note,
  at: note.at,
  rank: note.row < 0 ? RANKS.first : note.row - 0.25,
})

const endEntryOf = (bar: LifelineBar): DiagramEntry => ({
  kind: 'end',
  bar,
  at: bar.to,
  rank: Math.max(bar.endRow, RANKS.first),
})

/** Whether a bar starts when a message is sent between its node and the one that it waits for. */
export const startsWith = ({ node, peer, from }: LifelineBar, { message }: Arrow): boolean =>
  message.sentAt === from && [message.from, message.to].every((end) => end === node || end === peer)

/** A response comes after what its sender does at that instant, although the trace can have it first. */
function rankOf({ message }: Arrow, notes: readonly DiagramNote[]): number {
  if (!isReply(message)) return message.row
  const own = notes.filter(({ node, at, row }) => node === message.from && at === message.sentAt && row !== message.row)
  return Math.max(message.row, ...own.map(({ row }) => row + 1))
}

/** A bar starts level with its request, and after the bars that end then. */
function startEntryOf(bar: LifelineBar, arrows: readonly Arrow[], ends: readonly DiagramEntry[]): DiagramEntry {
  const { from, startRow } = bar
  const request = arrows.find((arrow) => startsWith(bar, arrow))
  const ownRank = request?.message.row ?? (startRow < 0 ? RANKS.last : startRow)
  const endRanks = ends.filter(({ at }) => at === from).map(({ rank }) => rank)
  return { kind: 'start', bar, at: from, rank: Math.max(ownRank, ...endRanks) + 0.5 }
}

/** Returns the indexes of the gaps that an arrow crosses. */
export function gapsOf({ message }: Arrow, { indexOf }: DiagramFrame): number[] {
  const [first, last] = [indexOf(message.from), indexOf(message.to)].sort((a, b) => a - b)
  return Array.from({ length: last - first }, (_, n) => first + n + 1)
}

/** Returns the room for the label of a sloping arrow, which is the gap next to its receiver. */
export function labelGapOf({ message }: Arrow, { indexOf, clearGaps }: DiagramFrame): XSpan {
  const receiver = indexOf(message.to)
  const isRightward = receiver > indexOf(message.from)
  return clearGaps[isRightward ? receiver : receiver + 1]
}

/** Whether a message is on its way for long enough that a reader must see it. */
export function hasNotableLatency({ message }: Arrow, entries: readonly Pick<DiagramEntry, 'at'>[]): boolean {
  const instants = entries.map(({ at }) => at)
  const lengthMs = Math.max(...instants, message.endsAt) - Math.min(...instants, message.sentAt)
  const latencyMs = message.endsAt - message.sentAt
  return latencyMs > 1 && latencyMs >= NOTABLE_SHARE * lengthMs
}

function slopingArrowsOf(arrows: readonly Arrow[], texts: readonly DiagramEntry[], frame: DiagramFrame): Arrow[] {
  const moments = [...texts, ...arrows.map(({ message }) => ({ at: message.sentAt }))]
  const sloping: Arrow[] = []
  for (const arrow of arrows) {
    const { sentAt, endsAt } = arrow.message
    const gaps = gapsOf(arrow, frame)
    const rivals = arrows.filter((other) => other !== arrow && gapsOf(other, frame).some((gap) => gaps.includes(gap)))
    const isCrossed = rivals.some(({ message }) => sentAt < message.sentAt && message.sentAt < endsAt)
    const sharesStart = rivals.some((other) => other.message.sentAt === sentAt && sloping.includes(other))
    if (isCrossed || sharesStart || !hasNotableLatency(arrow, moments)) continue
    if (!fitsAboveSlope(arrow.label, labelGapOf(arrow, frame))) continue
    const between = texts.filter(({ at }) => sentAt < at && at < endsAt)
    if (between.every((entry) => hasRoomBeside(entry, [...sloping, arrow], frame))) sloping.push(arrow)
  }
  return sloping
}

/** A text needs a gap of this many pixels. */
const MIN_TEXT_WIDTH = 60

/** Whether the text of an entry has a gap next to its lifeline that none of these arrows is crossing. */
function hasRoomBeside(entry: DiagramEntry, arrows: readonly Arrow[], frame: DiagramFrame): boolean {
  if ('arrow' in entry || (entry.kind === 'end' && entry.bar.ending.length === 0)) return true
  const index = frame.indexOf('note' in entry ? entry.note.node : entry.bar.node)
  const crossed = arrows
    .filter(({ message }) => message.sentAt < entry.at && entry.at < message.endsAt)
    .flatMap((arrow) => gapsOf(arrow, frame))
  const isWide = (gap: number): boolean => frame.clearGaps[gap].right - frame.clearGaps[gap].left >= MIN_TEXT_WIDTH
  return [index, index + 1].some((gap) => !crossed.includes(gap) && isWide(gap))
}
