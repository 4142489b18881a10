// What a pointer would take hold of: a lane that can have faults, the faults there, and the part of one that is near enough.

import type { Point } from '../gestures.ts'
import { hitTest } from '../hitTest.ts'
import type { MarkRef } from '../marks/nearMarks.ts'
import type { LayerHost } from '../overlay/layer.ts'
import type { FaultBand } from './band.ts'
import { type BandPart, bandPartAt } from './interval.ts'

/** The lane of one that can have faults, in a group. */
export type FaultLane = { readonly group: number; readonly lane: number; readonly name: string }
export type FaultDragTarget = { readonly band: FaultBand; readonly part: BandPart }

/** So far beyond the picture, in pixels, a lane can still be meant. */
const HIT_MARGIN = 80

/** The bands that are shown, and the one that was chosen. */
type DisplayedBands = { readonly bands: readonly FaultBand[]; readonly chosen: FaultBand | undefined }

export class FaultHitTester {
  constructor(
    private readonly timeline: Pick<LayerHost, 'axis' | 'layout' | 'groups'>,
    /** Who faults are of, as lanes are named: `broker` for `broker 1`. */
    private readonly host: () => string,
    private readonly shown: () => DisplayedBands,
  ) {}

  laneAt({ x, y }: Point): FaultLane | undefined {
    const { timeline } = this
    if (x < -HIT_MARGIN || x > timeline.axis().width + HIT_MARGIN) return undefined
    // Two groups may share their place, each with lanes of its own in it.
    for (const [group, { lanes }] of timeline.layout().groups.entries()) {
      const lane = lanes.findIndex(({ top, height }) => y >= top && y < top + height)
      const name = timeline.groups()[group]?.lanes[lane]?.id
      if (name) return name.startsWith(`${this.host()} `) ? { group, lane, name } : undefined
    }
    return undefined
  }

  /**
   * What would be dragged: of what lies over one another first what is on there. A finger sees no handles but those of the chosen fault: of others it holds an end that the fault has of its
   * own, and nothing else, as it pans with the rest.
   */
  dragTargetAt(point: Point, place: FaultLane, touch: boolean): FaultDragTarget | undefined {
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

  /** The narrowest band at a point, of those that are on there if any is. */
  bandAt({ x }: Point, place: FaultLane): FaultBand | undefined {
    const axis = this.timeline.axis()
    const width = (band: FaultBand) => {
      const extent = band.extent(axis)
      return extent && x >= extent.left && x <= extent.right ? extent.right - extent.left : Number.POSITIVE_INFINITY
    }
    const under = this.bandsIn(place).filter((band) => Number.isFinite(width(band)))
    const [nearest] = under.sort((a, b) => Number(b.on) - Number(a.on) || width(a) - width(b))
    return nearest
  }

  markAt({ x, y }: Point): MarkRef | undefined {
    const { timeline } = this
    return hitTest(timeline.groups(), timeline.layout(), timeline.axis(), x, y)
  }

  isBand({ group, lane, track }: MarkRef): boolean {
    return this.timeline.groups()[group]?.lanes[lane]?.tracks[track]?.mark === 'band'
  }

  /** No mark but faults is there. */
  isBackground(point: Point): boolean {
    const spot = this.markAt(point)
    return !spot || this.isBand(spot)
  }

  private bandsIn({ group, lane }: FaultLane): FaultBand[] {
    return this.shown().bands.filter((band) => band.group === group && band.lane === lane)
  }
}

/** It has an end of its own, and one of its ends is in view: it can be told from the ground that is panned. */
const isVisiblyBounded = ({ of }: FaultBand, { start, end }: { start: boolean; end: boolean }): boolean =>
  of.until !== undefined && of.lasts && (start || end)
