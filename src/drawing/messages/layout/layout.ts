// Gives each entry of a diagram its y, from top to bottom. Sizes are in pixels.
//
// No text can overlap anything, for two reasons. Sideways, a text only gets the room between the bars and the sloping
// arrows that pass through its row. Downwards, each entry starts below all that is already in its part of the width.

import { assert } from '../../../base/core/assert.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Point } from '../../svg/shapes.ts'
import type { Arrow, LifelineBar, Phrase } from '../parts/parts.ts'
import { type DiagramEntry, hasNotableLatency, labelGapOf, listCrossedGaps, startsWith } from './entries.ts'
import type { BarColumn, DiagramFrame, LifelineSide, XSpan } from './frame.ts'
import { cheapest, optionsAbove, optionsFrom, overlaps, TEXT_DISTANCE, type TextOption } from './room.ts'
import { Skyline } from './skyline.ts'
import { labelAbove, type Slope, slopeOf } from './slope.ts'
import { LINE_HEIGHT, type PlacedText } from './textBlock.ts'

/** An entry with its place. `time` is absent if it is that of the row above. */
export type DiagramRow = {
  readonly entry: DiagramEntry
  readonly y: number
  readonly time: string | undefined
  readonly text: PlacedText | undefined
  /** The ends of an arrow. A sloping one has them in the row of its arrival. */
  readonly line?: readonly [from: Point, to: Point]
}

export type RowLayout = { readonly rows: readonly DiagramRow[]; readonly height: number }

export type RowOptions = {
  /** Returns the time in ms as it is printed. */
  timeOf(at: number): string
  /** The room that is added above each new moment. */
  readonly spacing: number
  /** Whether a level arrow says when it arrives, if its latency matters. */
  readonly tellsArrivals: boolean
}

const TOP = 8
/** The free room above and below a text, an arrow or the end of a bar. */
const CLEARANCE = 4
/** The least distance from one row to the next, unless they belong together. */
const ROW_STEP = LINE_HEIGHT + 2
/** The least distance from the end of a bar to the start of the next one in its column. */
const BAR_STEP = 10
const MIN_BAR_HEIGHT = 14
const CENTERED_RISE = LINE_HEIGHT / 2
/** A text is best beside its own bar, and centered on its row. These are the costs of other places. */
const COSTS = { otherSide: 48, beyondHold: 1000, offCenter: 5, leftward: 2 }

/** A sloping arrow that is sent, and has not arrived yet. */
type Flight = XSpan & { readonly from: Point; readonly toX: number; readonly slope: Slope }
type Placed = Pick<DiagramRow, 'y' | 'text' | 'line'>

export function layOut(entries: readonly DiagramEntry[], frame: DiagramFrame, options: RowOptions): RowLayout {
  return new RowPlacer(entries, frame, options).placeAll()
}

/**
 * Returns the least distance from one row to the next. A bar starts level with what comes before it. The other entries of
 * one instant share a row too, unless that would hide which of two texts comes first.
 */
function stepBetween(previous: DiagramEntry, entry: DiagramEntry, isNewTime: boolean): number {
  if (isNewTime) return ROW_STEP
  if (entry.kind === 'start') return 0
  if (previous.at !== entry.at) return ROW_STEP
  const hasOwnRow = (each: DiagramEntry): boolean =>
    each.kind === 'level' || each.kind === 'note' || (each.kind === 'end' && each.bar.ending.length > 0)
  const areParallel = previous.kind === 'level' && entry.kind === 'level'
  return hasOwnRow(previous) && hasOwnRow(entry) && !areParallel ? ROW_STEP : 0
}

/** Returns the room that is added above a row. The rows of one instant stay closer together. */
function spacingBetween(previous: DiagramEntry, entry: DiagramEntry, isNewTime: boolean, spacing: number): number {
  if (stepBetween(previous, entry, isNewTime) === 0) return 0
  if (previous.at === entry.at) return spacing / 3
  return spacing * stretchOf(entry.at - previous.at)
}

/**
 * Returns how many times the usual room a wait gets. Rows are not to scale, but a wait of 927 s must still look longer
 * than one of 30 s beside it. Up to 1 s, the factor is 1. It is about 2 for 30 s, and 5 for 927 s.
 */
function stretchOf(waitMs: number): number {
  const decades = Math.log10(Math.max(waitMs / 1000, 1))
  return 1 + (decades * decades) / 2
}

class RowPlacer {
  private readonly skyline: Skyline
  private readonly flights = new Map<Arrow, Flight>()
  /** The bars that run, each with the least y of its end. */
  private readonly running = new Map<LifelineBar, number>()
  /** The y of the last row of the previous moment. */
  private momentTop = 0
  private notesBottom = 0
  /** The y at which the last bar has ended, by the left edge of its column. */
  private readonly barEnds = new Map<number, number>()

  constructor(
    private readonly entries: readonly DiagramEntry[],
    private readonly frame: DiagramFrame,
    private readonly options: RowOptions,
  ) {
    this.skyline = new Skyline(frame.width)
  }

  placeAll(): RowLayout {
    const { timeOf, spacing } = this.options
    const rows: DiagramRow[] = []
    this.skyline.reserve(this.frame.plot, TOP)
    for (const entry of this.entries) {
      const previous = rows.at(-1)
      const isNewMoment = previous !== undefined && previous.entry.at !== entry.at
      const isNewTime = !previous || timeOf(previous.entry.at) !== timeOf(entry.at)
      if (isNewMoment) this.momentTop = previous.y
      const least = previous ? previous.y + stepBetween(previous.entry, entry, isNewTime) : TOP + LINE_HEIGHT / 2
      // A note must not reach into the row of a later time.
      const belowNotes = isNewTime ? this.notesBottom + CENTERED_RISE : 0
      const placed = this.place(
        entry,
        Math.max(least, belowNotes),
        previous ? spacingBetween(previous.entry, entry, isNewTime, spacing) : 0,
      )
      rows.push({ entry, time: isNewTime ? timeOf(entry.at) : undefined, ...placed })
    }
    const lowest = Math.max(this.skyline.freeFrom(this.frame.plot), (rows.at(-1)?.y ?? 0) + LINE_HEIGHT / 2)
    return { rows, height: Math.ceil(lowest + CLEARANCE) }
  }

  /** Places an entry at `least` or below. `spacing` is added to the y that it needs. */
  private place(entry: DiagramEntry, least: number, spacing: number): Placed {
    switch (entry.kind) {
      case 'level':
        return this.placeLevel(entry.arrow, least, spacing)
      case 'send':
        return this.placeSend(entry.arrow, least + spacing)
      case 'arrival':
        return this.placeArrival(entry.arrow, least, spacing)
      case 'start':
        return this.placeStart(entry.bar, least + spacing)
      case 'end':
        return this.placeEnd(entry.bar, least, spacing)
      case 'note':
        return this.placeNote(entry.note.node, entry.note.phrases, entry.at, least, spacing)
    }
  }

  private placeLevel(arrow: Arrow, least: number, spacing: number): Placed {
    const { span, fromX, toX } = this.courseOf(arrow)
    let phrases = labelOf(arrow)
    const { endsAt, isLost } = arrow.message
    if (this.options.tellsArrivals && !isLost && hasNotableLatency(arrow, this.entries))
      phrases = [...phrases, { text: `arrives at ${this.options.timeOf(endsAt)}`, color: 'ink3' }]
    const gaps = listCrossedGaps(arrow, this.frame)
    const label = cheapest(optionsAbove(toX > fromX ? gaps : gaps.toReversed(), phrases, this.obstacles(), this.frame))
    const labelTop = Math.max(this.skyline.freeFrom(span), this.skyline.freeFrom(padded(label)))
    // The bars that start with the message must be able to start level with it.
    const barTops = [...this.frame.columns.keys()]
      .filter((bar) => startsWith(bar, arrow))
      .map((bar) => this.leastTopOf(bar))
    const y = Math.max(least, labelTop + label.height + CLEARANCE, ...barTops) + spacing
    for (const each of [span, padded(label)]) this.skyline.reserve(each, y + CLEARANCE + 1)
    const text = { ...label, x: label.left, y: y - CLEARANCE - label.height, align: 'middle' } as const
    return {
      y,
      text,
      line: [
        { x: fromX, y },
        { x: toX, y },
      ],
    }
  }

  private placeSend(arrow: Arrow, least: number): Placed {
    const { span, fromX, toX } = this.courseOf(arrow)
    const gap = labelGapOf(arrow, this.frame)
    // The label keeps its own distance from the row, so an arrow can leave where another one arrives.
    const y = Math.max(least, this.skyline.freeFrom(span) - CLEARANCE)
    this.flights.set(arrow, { ...span, from: { x: fromX, y }, toX, slope: slopeOf(labelOf(arrow), fromX, toX, gap) })
    return { y, text: undefined }
  }

  private placeArrival(arrow: Arrow, least: number, spacing: number): Placed {
    const together = [...this.flights].filter(([{ message }]) => message.endsAt === arrow.message.endsAt)
    const y = Math.max(least, ...together.map(([, { from, slope }]) => from.y + slope.drop)) + spacing
    const [[, flight]] = together.filter(([each]) => each === arrow)
    this.flights.delete(arrow)
    this.skyline.reserve(flight, y + CLEARANCE)
    const to = { x: flight.toX, y }
    return { y, text: labelAbove(flight.slope, flight.from, to), line: [flight.from, to] }
  }

  private placeStart(bar: LifelineBar, least: number): Placed {
    const column = this.columnOf(bar)
    const y = Math.max(least, this.leastTopOf(bar))
    this.running.set(bar, y)
    // Beyond a held request, a timer's name would seem to belong to that.
    const isHeld = [...this.running.keys()].some((other) => other !== bar && other.node === bar.node && !other.timer)
    const otherSideCost = isHeld ? COSTS.beyondHold : COSTS.otherSide
    const options = this.optionsBeside(bar.node, bar.name).map((option) => {
      const top = Math.max(y - 2, this.skyline.freeFrom(padded(option)))
      return { ...option, top, cost: option.cost + (top - y) + (option.side === column.side ? 0 : otherSideCost) }
    })
    const name = cheapest(options)
    this.running.set(bar, Math.max(y + MIN_BAR_HEIGHT, name.top + name.height))
    return { y, text: this.write(name, name.top) }
  }

  /** Returns the least y at which a bar can start. It may touch an arrow, and must only stay clear of texts and bars. */
  private leastTopOf(bar: LifelineBar): number {
    const column = this.columnOf(bar)
    const previousEnd = this.barEnds.get(column.left) ?? -Infinity
    return Math.max(this.skyline.freeFrom(column) - CLEARANCE - 1, previousEnd + BAR_STEP)
  }

  private placeEnd(bar: LifelineBar, least: number, spacing: number): Placed {
    const column = this.columnOf(bar)
    const x = this.frame.lifelines[this.frame.indexOf(bar.node)]
    const mark = { left: Math.min(column.left - 3, x), right: Math.max(column.right + 3, x) }
    const lowest = Math.max(least, this.running.get(bar) ?? 0, this.skyline.freeFrom(mark) - CLEARANCE)
    const placed =
      bar.ending.length > 0
        ? this.placeNote(bar.node, bar.ending, bar.to, lowest, spacing)
        : { y: lowest + spacing, text: undefined }
    this.running.delete(bar)
    this.barEnds.set(column.left, placed.y)
    this.skyline.reserve(mark, placed.y + CLEARANCE)
    return placed
  }

  /** A note is centered on its row. If a sloping arrow meets that row, the note can also stand above or below it. */
  private placeNote(node: string, phrases: readonly Phrase[], at: number, least: number, spacing: number): Placed {
    const slopes = this.entries.filter((each) => each.at === at && (each.kind === 'send' || each.kind === 'arrival'))
    const leaving = slopes.flatMap((each) => (each.kind === 'send' ? [this.courseOf(each.arrow).span] : []))
    const options = this.optionsBeside(node, phrases).flatMap((option) => {
      const freeFrom = Math.max(this.skyline.freeFrom(padded(option)), this.momentTop)
      const isInTheWay = leaving.some((span) => overlaps(span, option))
      // The rise is the distance from the top of the text down to the row.
      const rises = slopes.length > 0 ? [CENTERED_RISE, -CLEARANCE, option.height + CLEARANCE] : [CENTERED_RISE]
      return rises.map((rise) => {
        const y = Math.max(least, freeFrom + rise)
        const overhang = option.height - rise + CLEARANCE
        const heightCost = y - least + overhang + (y - least) / 2
        const delayCost = isInTheWay ? 2 * overhang : 0
        const placeCost = rise === CENTERED_RISE ? 0 : COSTS.offCenter
        return { ...option, y, rise, cost: option.cost + heightCost + delayCost + placeCost }
      })
    })
    const best = cheapest(options)
    const y = best.y + spacing
    this.notesBottom = Math.max(this.notesBottom, y - best.rise + best.height)
    return { y, text: this.write(best, y - best.rise) }
  }

  /** Returns the ways to write a text on either side of a lifeline, outside the bars that run there. */
  private optionsBeside(node: string, phrases: readonly Phrase[]): (TextOption & { readonly side: LifelineSide })[] {
    const x = this.frame.lifelines[this.frame.indexOf(node)]
    const own = [...this.running.keys()].filter((bar) => bar.node === node).map((bar) => this.columnOf(bar))
    const starts = [
      { side: 1, x: Math.max(x, ...own.map(({ right }) => right)) + TEXT_DISTANCE, cost: 0 },
      { side: -1, x: Math.min(x, ...own.map(({ left }) => left)) - TEXT_DISTANCE, cost: COSTS.leftward },
    ] as const
    return starts.flatMap(({ side, x: start, cost }) =>
      optionsFrom(start, side, phrases, this.obstacles(), this.frame).map((option) => ({
        ...option,
        side,
        cost: option.cost + cost,
      })),
    )
  }

  /** Reserves the room of a text, and returns it with its place. */
  private write(option: TextOption & { readonly side: LifelineSide }, top: number): PlacedText {
    this.skyline.reserve(padded(option), top + option.height + CLEARANCE + 1)
    return { ...option, x: option.left, y: top, align: option.side > 0 ? 'start' : 'end' }
  }

  private obstacles(): XSpan[] {
    return [...this.flights.values(), ...[...this.running.keys()].map((bar) => this.columnOf(bar))]
  }

  private columnOf(bar: LifelineBar): BarColumn {
    const column = this.frame.columns.get(bar)
    assert(column !== undefined, 'only a bar with a column has entries')
    return column
  }

  private courseOf({ message }: Arrow): { span: XSpan; fromX: number; toX: number } {
    const [fromX, toX] = [message.from, message.to].map((node) => this.frame.lifelines[this.frame.indexOf(node)])
    return { span: { left: Math.min(fromX, toX) + 1, right: Math.max(fromX, toX) - 1 }, fromX, toX }
  }
}

const padded = ({ left, right }: XSpan): XSpan => ({ left: left - CLEARANCE, right: right + CLEARANCE })

const labelOf = memoize(({ label, isFailure, isExtra }: Arrow): readonly Phrase[] => {
  if (isFailure) return [{ text: label, color: 'fail' }]
  return [{ text: label, color: isExtra ? 'ink3' : 'ink' }]
})
