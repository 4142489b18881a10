// The gestures that zoom to a range: a drag along the axis, and a double click on the bar of a result.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import { joinRanges, lengthOf, type Range, rangeBetween } from '../../../base/core/range.ts'
import type { Axis, AxisView } from '../axis/axis.ts'
import { clampView } from '../axis/view.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import { type LayerHost, placedLanes, type TimelineLayer } from './layer.ts'
import { createElementWithClass, placeElement } from './overlay.ts'

/** A drag that ends fewer pixels from its start does not zoom, so the user can take it back. */
const MIN_DRAG = 4
/** A bar can be as narrow as a line, so a click this many pixels beside it counts. */
const REACH = 6
/** The view has this share of a bar's length on each side, for what leads to it and for the labels. */
const MARGIN = 0.15
/** A press within this many ms of the one before can be the second of a double click. */
const DOUBLE_CLICK_MS = 500

/** The view for the bar of a result at `x`, in plot pixels. Undefined if there is none. */
function viewOfBarAt({ result, tracks }: Lane, axis: Axis, x: number): AxisView | undefined {
  if (!result || result.form === 'count') return undefined
  const parts = Array.from(tracks[0].from, (from, i) => ({ from, to: tracks[0].to[i] }))
  const distanceTo = ({ from, to }: Range): number => Math.max(axis.x(from) - x, x - axis.x(to), 0)
  const bar = joinRanges(parts)
    .filter((each) => distanceTo(each) <= REACH)
    .sort((a, b) => distanceTo(a) - distanceTo(b))
    .at(0)
  if (!bar) return undefined
  const margin = Math.ceil(MARGIN * lengthOf(bar))
  return viewBetween(bar.from - margin, bar.to + margin, axis)
}

const viewBetween = (a: number, b: number, { axisLayout: { until } }: Axis): AxisView =>
  clampView(rangeBetween(a, b, until), until)

export class ZoomLayer implements TimelineLayer {
  private readonly abortController = new AbortController()
  private readonly range = createElementWithClass('div', 'timeline-zoom-range')
  /** The bar under the first press of a double click. That click can itself zoom, and move the bar away. */
  private pressed: { readonly at: number; readonly point: PlotPoint; readonly view: AxisView | undefined } | undefined

  constructor(
    private readonly timeline: LayerHost,
    private readonly onView: (view: AxisView) => void,
  ) {
    const { signal } = this.abortController
    this.range.hidden = true
    timeline.root.append(this.range)
    timeline.root.addEventListener('pointerdown', (event) => this.onPress(event), { signal })
    timeline.root.addEventListener('dblclick', (event) => this.onDoubleClick(event), { signal })
  }

  leave(): void {
    this.abortController.abort()
    this.range.remove()
  }

  /** The range follows the pointer, and not the axis. */
  place(): void {}

  /** With Shift, a drag marks a range instead. */
  grab(start: PlotPoint, { target }: PointerEvent): DragHandler | undefined {
    if (!(target as Element).closest('.timeline-axis')) return undefined
    const { timeline, range } = this
    const inPlot = ({ x }: PlotPoint): number => Math.min(Math.max(x, 0), timeline.axis().width)
    const from = inPlot(start)
    let to = from
    const hide = (): void => placeElement(range, undefined)
    return {
      cursor: 'col-resize',
      move: (point) => {
        to = inPlot(point)
        placeElement(range, { x: timeline.layout().left + Math.min(from, to), width: Math.abs(to - from) })
      },
      end: () => {
        const axis = timeline.axis()
        hide()
        if (Math.abs(to - from) >= MIN_DRAG) this.onView(viewBetween(axis.at(from), axis.at(to), axis))
      },
      cancel: hide,
    }
  }

  private onPress(event: PointerEvent): void {
    const { timeline, pressed } = this
    const point = timeline.point(event)
    const isSecond =
      pressed !== undefined &&
      event.timeStamp - pressed.at < DOUBLE_CLICK_MS &&
      Math.hypot(point.x - pressed.point.x, point.y - pressed.point.y) <= REACH
    if (isSecond) return
    const isOnLane = !(event.target as Element).closest('.timeline-axis, .timeline-header, .timeline-timer')
    const placed = placedLanes(timeline).find(({ box }) => point.y >= box.top && point.y < box.top + box.height)
    const view = isOnLane && placed ? viewOfBarAt(placed.lane, timeline.axis(), point.x) : undefined
    this.pressed = { at: event.timeStamp, point, view }
  }

  private onDoubleClick(event: MouseEvent): void {
    const view = this.pressed?.view
    if (!view || (event.target as Element).closest('.timeline-tip, button')) return
    // A double click elsewhere in a lane adds a fault.
    event.preventDefault()
    // This closes the tooltip of the first click.
    this.timeline.toPlayhead()
    this.onView(view)
  }
}
