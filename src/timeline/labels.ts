// Label placement. Each request lists its slots in order of preference and its texts from longest to shortest. Labels
// are never clipped and never overlap. A label that fits nowhere is dropped, since the tooltip has the same
// information.

/**
 * Label priorities, highest first: inside a span, for an instantaneous event, next to a mark, for a background
 * condition.
 */
export const LABEL_RANK = { inside: 0, moment: 1, beside: 2, standing: 3 } as const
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
  /** Slots with a lower rank are assigned first, across the whole lane. */
  readonly rank: LabelRank
  readonly ink: string
  readonly texts: readonly string[]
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
}

export type WidthOf = (text: string, font: string) => number

/** The minimum gap between two labels. */
const GAP = 6
/** A lane with more labels than this is too crowded to read. */
const MAX_REQUESTS = 80

/** Collects the label requests and the obstacles of one lane, and places the labels. */
export class LabelPlacer {
  private readonly requests: LabelRequest[] = []
  private readonly taken: Obstacle[] = []
  private readonly spans: Obstacle[] = []
  private readonly lines: Obstacle[] = []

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

  /** Places the labels by rank, and in request order within a rank. Returns those that fit. */
  placeAll(widthOf: WidthOf): PlacedLabel[] {
    const found: PlacedLabel[] = []
    let waiting: readonly LabelRequest[] = this.requests
    for (const rank of Object.values(LABEL_RANK)) {
      waiting = waiting.filter((wish) => {
        const place = this.placeOf(wish, rank, widthOf)
        if (!place) return true
        found.push(place)
        this.taken.push({ y: place.y, from: place.x, to: place.x + widthOf(place.text, place.font) })
        return false
      })
    }
    return found
  }

  private placeOf({ font, slots }: LabelRequest, rank: LabelRank, widthOf: WidthOf): PlacedLabel | undefined {
    for (const slot of slots) {
      if (slot.rank !== rank) continue
      for (const text of slot.texts) {
        const width = widthOf(text, font)
        const x = startOf(slot, width)
        if (x < slot.from || x + width > slot.to || !this.isFree(slot, x, x + width)) continue
        return {
          text,
          x,
          y: slot.y,
          font,
          ink: slot.ink,
          isOver: slot.over === true && !this.isClear(slot, x, x + width),
        }
      }
    }
    return undefined
  }

  private isFree(slot: LabelSlot, from: number, to: number): boolean {
    const isApart = apartFrom(slot.y, from, to)
    if (!this.taken.every(isApart) || (slot.onGround && !this.spans.every(isApart))) return false
    return slot.over === true || this.isClear(slot, from, to)
  }

  private isClear({ y }: LabelSlot, from: number, to: number): boolean {
    return this.lines.every(apartFrom(y, from, to))
  }
}

const apartFrom =
  (y: number, from: number, to: number) =>
  (other: Obstacle): boolean =>
    other.y !== y || to + GAP <= other.from || other.to + GAP <= from

function startOf({ from, to, align }: LabelSlot, width: number): number {
  if (align === 'start') return from
  return align === 'end' ? to - width : (from + to - width) / 2
}

/** Adds an obstacle, merging it with the previous one if they are adjacent. */
function addObstacle(list: Obstacle[], y: number, from: number, to: number): void {
  const last = list.at(-1)
  if (last && last.y === y && from <= last.to + GAP) {
    list[list.length - 1] = { y, from: Math.min(from, last.from), to: Math.max(to, last.to) }
  } else list.push({ y, from, to })
}

const formsCache = new Map<string, readonly string[]>()
/** A truncated label must keep at least this fraction of its characters. */
const MIN_KEPT_FRACTION = 0.6

/**
 * The forms of a label from longest to shortest: the full text, the prefix before each ` · `, then truncations that
 * keep most of the words.
 */
export function labelFormsOf(text: string): readonly string[] {
  const found = formsCache.get(text)
  if (found) return found
  const parts = text.split(' · ')
  const heads = parts.map((_, i) => parts.slice(0, parts.length - i).join(' · '))
  const words = (parts[0] ?? '').split(' ')
  const cut = words.slice(1).map((_, i) => `${words.slice(0, words.length - 1 - i).join(' ')} …`)
  const long = parts[0]?.length ?? 0
  const all = [...heads, ...cut.filter((form) => form.length >= MIN_KEPT_FRACTION * long && form.length < long - 2)]
  formsCache.set(text, all)
  return all
}
