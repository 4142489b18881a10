// A sequence diagram has a vertical line for each node, and time runs downward. This file lists all that it draws, from
// top to bottom: the arrows of messages, the starts and ends of bars (a running timer, or a request that a node holds),
// and notes. Times are in ms.
//
// Most arrows are level, and have one entry at their send time. But if a request takes 200 ms in a diagram of 2 s, the
// reader must see that. Its arrow then slopes, and has one entry for its sending and one for its arrival. It does so only
// if nothing else needs its room in between.
//
// The vertical line of a node is its "lifeline". A "gap" is the room between two lifelines. Gap n is left of lifeline n, and
// gap n + 1 is right of it.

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

/** `rank` orders the entries of one instant. It is mostly the index of the event in the trace, or a fraction more or less. */
export type DiagramEntry = Happening & { readonly at: number; readonly rank: number }

/**
 * The ranks before and after those of all events. Within an instant, a sloping arrow arrives before all else, and leaves
 * after it. `first` and `last` are for the entries that have no event.
 */
const RANKS = { arrival: -2, first: -1, last: 2 ** 40, send: 2 ** 41 }
/** A latency matters if it is this share of the time that the diagram covers. */
const NOTABLE_SHARE = 0.015
/** A text needs a gap of this many pixels. */
const MIN_TEXT_WIDTH = 60

/** Returns the entries of a diagram, from top to bottom. */
export function listDiagramEntries(excerpt: Excerpt, frame: DiagramFrame): DiagramEntry[] {
  const { arrows, notes } = excerpt
  const textEntries = listNoteAndBarEntries(excerpt, frame)
  // If the user has asked for all messages, all arrows are level.
  const slopingArrows = excerpt.hasAllMessages ? [] : chooseSlopingArrows(arrows, textEntries, frame)

  const arrowEntries: DiagramEntry[] = []
  for (const arrow of arrows) {
    const { sentAt, endsAt } = arrow.message
    if (slopingArrows.includes(arrow)) {
      arrowEntries.push({ kind: 'send', arrow, at: sentAt, rank: RANKS.send })
      arrowEntries.push({ kind: 'arrival', arrow, at: endsAt, rank: RANKS.arrival })
    } else {
      arrowEntries.push({ kind: 'level', arrow, at: sentAt, rank: rankLevelArrow(arrow, notes) })
    }
  }
  return [...arrowEntries, ...textEntries].sort((a, b) => a.at - b.at || a.rank - b.rank)
}

function listNoteAndBarEntries(excerpt: Excerpt, frame: DiagramFrame): DiagramEntry[] {
  const { arrows, bars, notes } = excerpt
  // A bar for which the frame has no column is not drawn. The words at its end then become a note.
  const drawnBars = [...frame.columns.keys()]
  const omittedBarsWithWords = bars.filter((bar) => !frame.columns.has(bar) && bar.ending.length > 0)
  const noteEntries = [...notes, ...omittedBarsWithWords.map(endingNoteOf)].map(toNoteEntry)

  // A held request can outlast the diagram. Its bar then runs to the bottom, like that of a timer that still runs.
  const lastAt = findLastInstant(excerpt)
  const endEntries = drawnBars.filter((bar) => bar.to <= lastAt && bar.end !== 'running').map(toEndEntry)
  const startEntries = drawnBars.map((bar) => toStartEntry(bar, arrows, endEntries))
  return [...noteEntries, ...endEntries, ...startEntries]
}

/** Returns the last instant that the diagram must show. Of the bars, only a timer that has ended counts with its end. */
function findLastInstant({ arrows, bars, notes }: Excerpt): number {
  const barInstants = bars.map((bar) => {
    const isEndedTimer = bar.timer !== undefined && bar.end !== 'running'
    return isEndedTimer ? bar.to : bar.from
  })
  return Math.max(...arrows.map((arrow) => arrow.message.endsAt), ...notes.map((note) => note.at), ...barInstants)
}

/** A note about the sending of a message has the same event as its arrow. A slightly lower rank puts the note first. */
function toNoteEntry(note: DiagramNote): DiagramEntry {
  const rank = note.event < 0 ? RANKS.first : note.event - 0.25
  return { kind: 'note', note, at: note.at, rank }
}

/** The end of a bar has the rank of its event. Without one, it comes before all events of its instant. */
function toEndEntry(bar: LifelineBar): DiagramEntry {
  return { kind: 'end', bar, at: bar.to, rank: Math.max(bar.endEvent, RANKS.first) }
}

/** A bar starts just after the arrow of its request, and after the bars that end at that instant. */
function toStartEntry(bar: LifelineBar, arrows: readonly Arrow[], endEntries: readonly DiagramEntry[]): DiagramEntry {
  const request = arrows.find((arrow) => startsWith(bar, arrow))
  const eventRank = bar.startEvent < 0 ? RANKS.last : bar.startEvent
  const requestRank = request?.message.event ?? eventRank
  const endRanks = endEntries.filter((entry) => entry.at === bar.from).map((entry) => entry.rank)
  return { kind: 'start', bar, at: bar.from, rank: Math.max(requestRank, ...endRanks) + 0.5 }
}

/** Returns whether a bar starts when a message is sent between its node and the one that it waits for. */
export function startsWith(bar: LifelineBar, { message }: Arrow): boolean {
  if (message.sentAt !== bar.from) return false
  return [message.from, message.to].every((name) => name === bar.node || name === bar.peer)
}

/**
 * Returns the rank of a level arrow, which is usually the index of its event. But the trace can have a response before other
 * things that its sender does at that instant. The arrow is then moved below the notes about those.
 */
function rankLevelArrow({ message }: Arrow, notes: readonly DiagramNote[]): number {
  if (!isReply(message)) return message.event
  const senderNotes = notes.filter(
    (note) => note.node === message.from && note.at === message.sentAt && note.event !== message.event,
  )
  return Math.max(message.event, ...senderNotes.map((note) => note.event + 1))
}

/** Returns the arrows whose latency matters, and that have room to slope. Earlier arrows get the room first. */
function chooseSlopingArrows(
  arrows: readonly Arrow[],
  textEntries: readonly DiagramEntry[],
  frame: DiagramFrame,
): Arrow[] {
  const moments = [...textEntries, ...arrows.map(({ message }) => ({ at: message.sentAt }))]
  const sloping: Arrow[] = []
  for (const arrow of arrows) {
    if (wouldHitOtherArrow(arrow, arrows, sloping, frame)) continue
    if (!hasNotableLatency(arrow, moments)) continue
    // The label of a sloping arrow must fit above its line, in the gap next to the receiver.
    if (!fitsAboveSlope(arrow.label, labelGapOf(arrow, frame))) continue
    const textsBesideSlope = textEntries.filter((entry) => isOnItsWay(arrow, entry.at))
    if (textsBesideSlope.every((entry) => hasRoomForText(entry, [...sloping, arrow], frame))) sloping.push(arrow)
  }
  return sloping
}

const isOnItsWay = ({ message }: Arrow, at: number): boolean => message.sentAt < at && at < message.endsAt

/** Returns whether another arrow in the same gaps is sent during the slope, or already slopes from the same instant. */
function wouldHitOtherArrow(
  arrow: Arrow,
  arrows: readonly Arrow[],
  sloping: readonly Arrow[],
  frame: DiagramFrame,
): boolean {
  const gaps = listCrossedGaps(arrow, frame)
  const rivals = arrows.filter(
    (other) => other !== arrow && listCrossedGaps(other, frame).some((gap) => gaps.includes(gap)),
  )
  if (rivals.some((rival) => isOnItsWay(arrow, rival.message.sentAt))) return true
  return rivals.some((rival) => rival.message.sentAt === arrow.message.sentAt && sloping.includes(rival))
}

/** Returns whether the text of an entry has a gap next to its lifeline that none of the sloping arrows is crossing. */
function hasRoomForText(entry: DiagramEntry, sloping: readonly Arrow[], frame: DiagramFrame): boolean {
  if ('arrow' in entry) return true
  const hasNoWords = entry.kind === 'end' && entry.bar.ending.length === 0
  if (hasNoWords) return true

  const lifeline = frame.indexOf('note' in entry ? entry.note.node : entry.bar.node)
  const crossedGaps = sloping
    .filter((arrow) => isOnItsWay(arrow, entry.at))
    .flatMap((arrow) => listCrossedGaps(arrow, frame))
  const freeGaps = [lifeline, lifeline + 1].filter((gap) => !crossedGaps.includes(gap))
  // `clearGaps` has the part of each gap that no bar takes.
  return freeGaps.some((gap) => frame.clearGaps[gap].right - frame.clearGaps[gap].left >= MIN_TEXT_WIDTH)
}

/** Returns whether a message is on its way for long enough that a reader must see it. */
export function hasNotableLatency({ message }: Arrow, entries: readonly Pick<DiagramEntry, 'at'>[]): boolean {
  const instants = entries.map(({ at }) => at)
  const diagramLengthMs = Math.max(...instants, message.endsAt) - Math.min(...instants, message.sentAt)
  const latencyMs = message.endsAt - message.sentAt
  return latencyMs > 1 && latencyMs >= NOTABLE_SHARE * diagramLengthMs
}

/** Returns the gaps that an arrow crosses. Between the lifelines 0 and 2, those are 1 and 2. */
export function listCrossedGaps({ message }: Arrow, { indexOf }: DiagramFrame): number[] {
  const sender = indexOf(message.from)
  const receiver = indexOf(message.to)
  const firstGap = Math.min(sender, receiver) + 1
  return Array.from({ length: Math.abs(receiver - sender) }, (_, offset) => firstGap + offset)
}

/** Returns the room for the label of a sloping arrow, which is the gap next to its receiver. */
export function labelGapOf({ message }: Arrow, { indexOf, clearGaps }: DiagramFrame): XSpan {
  const receiver = indexOf(message.to)
  const isRightward = receiver > indexOf(message.from)
  return clearGaps[isRightward ? receiver : receiver + 1]
}
