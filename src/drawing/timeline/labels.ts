// Label placement. Each request lists its slots in order of preference and its texts from longest to shortest. Labels
// are never clipped and never overlap. A label that fits nowhere is dropped, since the tooltip has the same
// information. Outside of spans, a lane shows each text once.

import { type Label, labelText } from '../../base/core/lanes/label.ts'
import { memoize } from '../../base/core/memoize.ts'

/**
 * Label priorities, highest first: a chip, inside a span, next to a mark.
 */
export const LABEL_RANK = { chip: 0, inside: 1, beside: 2 } as const
export type LabelRank = (typeof LABEL_RANK)[keyof typeof LABEL_RANK]

/** A candidate position for a label: a horizontal range at one y position, with an alignment. */
export type LabelSlot = {
  readonly y: number
  readonly from: number
  readonly to: number
  readonly align: 'start' | 'middle' | 'end'
  /** The label must not overlap a span. */
  readonly onGround?: boolean
  /** The label may overlap a line that crosses the lane. It is then drawn with a halo. */
  readonly over?: boolean
  /** The label may move along its range to avoid an obstacle. */
  readonly slides?: boolean
  /** Slots with a lower rank are assigned first, across the whole lane. */
  readonly rank: LabelRank
  readonly ink: string
  readonly texts: readonly string[]
  /** Of the labels with one key, only the first is shown. By default, it is the shortest text. */
  readonly key?: string | undefined
  /** The label covers what is behind it with a small box. By default, only those of the rank `chip` do. */
  readonly isChip?: boolean
  /** Replaces the font of the request. */
  readonly font?: string
}

export type LabelRequest = { readonly font: string; readonly slots: readonly LabelSlot[] }

/** An occupied pixel range at one y position. */
export type Obstacle = { readonly y: number; readonly from: number; readonly to: number }

export type PlacedLabel = {
  readonly text: string
  readonly x: number
  readonly y: number
  readonly font: string
  readonly ink: string
  /** Whether the label overlaps a line. */
  readonly isOver: boolean
  readonly isChip: boolean
}

export type WidthOf = (text: string, font: string) => number

/** The minimum gap between two labels. */
const GAP = 6
/** Labels outside of spans keep this much further apart, so that they do not read as one. */
const OUTSIDE_MARGIN = 12
/** The height of a label at the default font size. */
export const LINE_HEIGHT = 13
/** A label does not look for a gap between more obstacles than this. */
const MAX_SLIDES = 24
/** A lane with more labels than this is too crowded to read. */
const MAX_REQUESTS = 80

/** Collects the label requests and the obstacles of one lane, and places the labels. */
export class LabelPlacer {
  private readonly requests: LabelRequest[] = []
  private readonly taken: Obstacle[] = []
  private readonly spans: Obstacle[] = []
  private readonly lines: Obstacle[] = []

  /** @param lineHeight labels that are closer than this vertically are in each other's way */
  constructor(private readonly lineHeight = LINE_HEIGHT) {}

  request(font: string, slots: readonly LabelSlot[]): void {
    if (this.requests.length < MAX_REQUESTS) this.requests.push({ font, slots })
  }

  /** Reserves a range that no label may overlap. */
  keepClear(y: number, from: number, to: number): void {
    addObstacle(this.taken, y, from, to)
  }

  /** Records a crossing line. Only slots with `over` may overlap it. */
  addLine(y: number, from: number, to: number): void {
    addObstacle(this.lines, y, from, to)
  }

  /** Records a span. Slots with `onGround` must not overlap it. */
  addSpan(y: number, from: number, to: number): void {
    addObstacle(this.spans, y, from, to)
  }

  /** Returns whether a request has a free slot of this rank between the obstacles that are known so far. */
  fits(request: LabelRequest, rank: LabelRank, widthOf: WidthOf): boolean {
    return this.placeOf(request, rank, widthOf) !== undefined
  }

  /**
   * Places the labels by rank, and in request order within a rank. Returns those that fit.
   */
  placeAll(widthOf: WidthOf): PlacedLabel[] {
    const found: PlacedLabel[] = []
    const shown = new Set<string>()
    let waiting: readonly LabelRequest[] = this.requests
    for (const rank of Object.values(LABEL_RANK)) {
      waiting = waiting.filter((request) => {
        const shortest = request.slots[0]?.key ?? request.slots[0]?.texts.at(-1) ?? ''
        if (!shortest || (rank > LABEL_RANK.inside && shown.has(shortest))) return false
        const place = this.placeOf(request, rank, widthOf)
        if (!place) return true
        found.push(place)
        shown.add(shortest)
        const margin = rank > LABEL_RANK.inside ? OUTSIDE_MARGIN : 0
        this.taken.push({ y: place.y, from: place.x - margin, to: place.x + widthOf(place.text, place.font) + margin })
        return false
      })
    }
    return found
  }

  private placeOf(request: LabelRequest, rank: LabelRank, widthOf: WidthOf): PlacedLabel | undefined {
    for (const slot of request.slots) {
      if (slot.rank !== rank) continue
      const { y, ink, font = request.font, isChip = rank === LABEL_RANK.chip } = slot
      for (const text of slot.texts) {
        const width = widthOf(text, font)
        const x = this.freeStartIn(slot, width)
        if (x === undefined) continue
        return { text, x, y, font, ink, isChip, isOver: this.obstacleIn(this.lines, y, x, width) !== undefined }
      }
    }
    return undefined
  }

  private freeStartIn(slot: LabelSlot, width: number): number | undefined {
    let x = startOf(slot, width)
    for (let slides = 0; slides <= (slot.slides ? MAX_SLIDES : 0); slides++) {
      if (x < slot.from || x > slot.to - width) break
      const obstacle =
        this.obstacleIn(this.taken, slot.y, x, width) ||
        (slot.onGround && this.obstacleIn(this.spans, slot.y, x, width)) ||
        (!slot.over && this.obstacleIn(this.lines, slot.y, x, width))
      if (!obstacle) return x
      x = slot.align === 'end' ? Math.floor(obstacle.from - GAP - width) : Math.ceil(obstacle.to + GAP)
    }
    return undefined
  }

  private obstacleIn(list: readonly Obstacle[], y: number, x: number, width: number): Obstacle | undefined {
    return list.find(
      (other) => Math.abs(other.y - y) < this.lineHeight && x + width + GAP > other.from && other.to + GAP > x,
    )
  }
}

function startOf({ from, to, align }: LabelSlot, width: number): number {
  if (align === 'start') return from
  return align === 'end' ? to - width : (from + to - width) / 2
}

/** Adds an obstacle, merging it with the previous one if they are adjacent. */
function addObstacle(list: Obstacle[], y: number, from: number, to: number): void {
  const last = list.at(-1)
  if (last && last.y === y && from <= last.to + GAP && to >= last.from - GAP) {
    list[list.length - 1] = { y, from: Math.min(from, last.from), to: Math.max(to, last.to) }
  } else list.push({ y, from, to })
}

/** A word that can stand for its label: `follower of broker 1`, `waits for metadata`, `m0 lost`, `consumer 2`. */
const KEY_WORD =
  /^follower(?= of )|(?<= to )address \d+|^nobody(?= reads)|(?<=^assigned to )consumer \d+|(?<=\(\) )blocks|^waits(?= for )|(?<=^m\d+ )lost$|(?<=^(?:consumer|controller) )\d+$|^\d+(?=\. )/

/** Returns the forms of a label from longest to shortest: with all its details, with fewer, and then its key word. */
export const labelFormsOf = memoize((label: Label): readonly string[] => {
  const { name, details, short } = label
  const forms = details.map((_, omitted) => [name, ...details.slice(0, details.length - omitted)].join(', '))
  const word = short ?? KEY_WORD.exec(labelText(label))?.[0]
  // A short name can leave room for the details.
  if (short && details.length > 0) forms.push([short, ...details].join(', '))
  const keyOfShort = short && KEY_WORD.exec(short)?.[0]
  return [...forms, name, ...(word ? [word] : []), ...(keyOfShort ? [keyOfShort] : [])]
})
