// Hit testing for faults: finds the lane, the fault and the part of the fault under the pointer.

import type { PlotPoint } from '../gestures.ts'
import { hitTest } from '../hitTest.ts'
import type { MarkRef } from '../marks/nearMarks.ts'
import type { LayerHost } from '../overlay/layer.ts'
import type { FaultBand } from './band.ts'
import { type BandPart, bandPartAt } from './interval.ts'

/** A lane that can have faults, and its group. */
export type FaultLane = { readonly group: number; readonly lane: number; readonly name: string }
export type FaultDragTarget = { readonly band: FaultBand; readonly part: BandPart }

/** How far outside the plot a point still hits a lane, in pixels. */
const HIT_MARGIN = 80

/** The displayed bands and the selected one. */
type DisplayedBands = { readonly bands: readonly FaultBand[]; readonly chosen: FaultBand | undefined }

export class FaultHitTester {
  constructor(
    private readonly timeline: Pick<LayerHost, 'axis' | 'layout' | 'groups'>,
    /** The id prefix of the lanes that can have faults, such as `broker` for `broker 1`. */
    private readonly host: () => string,
    private readonly shown: () => DisplayedBands,
  ) {}

  laneAt({ x, y }: PlotPoint): FaultLane | undefined {
    const { timeline } = this
    if (x < -HIT_MARGIN || x > timeline.axis().width + HIT_MARGIN) return undefined
    // Overlaid groups share the same area, but each has its own lanes in it.
    for (const [group, { lanes }] of timeline.layout().groups.entries()) {
      const lane = lanes.findIndex(({ top, height }) => y >= top && y < top + height)
      const name = timeline.groups()[group]?.lanes[lane]?.id
      if (!name) continue
      const place = { group, lane, name }
      return name.startsWith(`${this.host()} `) || this.bandsIn(place).length > 0 ? place : undefined
    }
    return undefined
  }

  /**
   * The band and the part that a drag from this point would move. Where bands overlap, enabled faults take priority.
   * With touch, only the selected fault shows handles. Any other fault can be dragged only by its edges, and only if it
   * has an end time, because touching elsewhere pans the view.
   */
  dragTargetAt(point: PlotPoint, place: FaultLane, touch: boolean): FaultDragTarget | undefined {
    const axis = this.timeline.axis()
    const { chosen } = this.shown()
    const here = this.bandsIn(place)
    const ground = !touch && this.isBackground(point)
    const on = here.filter((band) => band.on)
    const isChosen = (band: FaultBand) => band === chosen
    for (const bands of [on.filter(isChosen), on, here.filter(isChosen), here]) {
      const seen = bands.flatMap((band) => {
        const extent = band.extent(axis)
        if (!extent || (touch && band !== chosen && !isVisiblyBounded(band, extent))) return []
        return [{ band, ...extent, whole: band === chosen || (ground && isVisiblyBounded(band, extent)) }]
      })
      const found = bandPartAt(seen, point.x)
      const band = found && seen[found.index]?.band
      if (band) return { band, part: found.part === 'start' && !band.of.lasts ? 'whole' : found.part }
    }
    return undefined
  }

  /** The narrowest band at a point. Enabled faults take priority. */
  bandAt({ x }: PlotPoint, place: FaultLane): FaultBand | undefined {
    const axis = this.timeline.axis()
    const width = (band: FaultBand) => {
      const extent = band.extent(axis)
      return extent && x >= extent.left && x <= extent.right ? extent.right - extent.left : Number.POSITIVE_INFINITY
    }
    const under = this.bandsIn(place).filter((band) => Number.isFinite(width(band)))
    const [nearest] = under.sort((a, b) => Number(b.on) - Number(a.on) || width(a) - width(b))
    return nearest
  }

  markAt({ x, y }: PlotPoint): MarkRef | undefined {
    const { timeline } = this
    return hitTest(timeline.groups(), timeline.layout(), timeline.axis(), x, y)
  }

  isBand({ group, lane, track }: MarkRef): boolean {
    return this.timeline.groups()[group]?.lanes[lane]?.tracks[track]?.mark === 'band'
  }

  /** Whether there is no mark at the point other than a fault. */
  isBackground(point: PlotPoint): boolean {
    const spot = this.markAt(point)
    return !spot || this.isBand(spot)
  }

  private bandsIn({ group, lane }: FaultLane): FaultBand[] {
    return this.shown().bands.filter((band) => band.group === group && band.lane === lane)
  }
}

/**
 * Whether the fault has an end time and at least one edge in view. The user can then tell it from the background, where
 * dragging pans.
 */
const isVisiblyBounded = ({ of }: FaultBand, { start, end }: { start: boolean; end: boolean }): boolean =>
  of.until !== undefined && of.lasts && (start || end)
