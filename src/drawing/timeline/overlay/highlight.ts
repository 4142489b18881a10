// The outlines of the hovered and the selected mark, and the tooltip. The tooltip shows the hovered mark. Otherwise it
// shows the selected mark if it was clicked or the playhead has the focus, until the user presses Escape.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Axis } from '../axis/axis.ts'
import type { PlotPoint } from '../gestures.ts'
import { hitTest, markOfEvent } from '../hitTest.ts'
import { type Layout, RIGHT_MARGIN } from '../layout.ts'
import { centerY } from '../marks/mark.ts'
import type { MarkRef } from '../marks/nearMarks.ts'
import { type Placement, placeElement, placeTooltip, renderTooltip, type TooltipContent } from './overlay.ts'

export type EventSelection = {
  readonly group: number
  readonly event: EventIndex
}

/** The content that can be hovered and selected. */
export type SelectableContent = {
  readonly groups: readonly LaneGroup[]
  readonly layout: Layout
  /** Returns the tooltip of an event. */

  readonly tooltip: (group: number, event: EventIndex) => TooltipContent
  /** Goes from a pinned tooltip to the explanation when that is out of view. It must be the same function each time. */
  readonly onWhy?: (() => void) | undefined
}

type Parts = Readonly<Record<'root' | 'body' | 'slider' | 'selected' | 'hovered' | 'tip', HTMLElement>>
type CachedSelection = {
  readonly selected: EventSelection
  readonly groups: readonly LaneGroup[]
  readonly spot: MarkRef | undefined
}

/** Half the size of the outline around a dot. */
const DOT_OUTLINE_RADIUS = 8

export class MarkHighlighter {
  private readonly parts: Parts
  private pointer: PlotPoint | undefined
  private pinned = false
  private dismissed = false
  /** A click beside the marks has moved the cursor. The event that this selects gets no tooltip. */
  private isSeeking = false
  private found: CachedSelection | undefined

  constructor(parts: Parts) {
    this.parts = parts
    for (const type of ['keydown', 'blur'])
      parts.slider.addEventListener(type, () => {
        this.isSeeking = false
      })
  }

  /** Sets the pointer position in the plot. Undefined means that the pointer has left. */
  hover(point: PlotPoint | undefined): void {
    this.pointer = point
  }

  /**
   * Handles a click and returns the clicked mark. A click on a mark pins its tooltip. A click elsewhere hides the
   * tooltip.
   */
  click(picture: SelectableContent, axis: Axis, point: PlotPoint): MarkRef | undefined {
    const spot = markAt(picture, axis, point)
    // Marks in several lanes can link to the same event, so remember which one was clicked.
    if (spot) this.found = { selected: spot, groups: picture.groups, spot }
    this.parts.slider.focus({ preventScroll: true })
    this.pinned = spot !== undefined
    this.dismissed = spot === undefined
    this.isSeeking = spot === undefined
    return spot
  }

  /** Hides the tooltip. Returns false if it was already hidden. */
  dismiss(): boolean {
    if (this.parts.tip.hidden) return false
    this.pinned = false
    this.dismissed = true
    this.pointer = undefined
    return true
  }

  /** Focuses the playhead without showing the tooltip. */
  focusPlayhead(): void {
    this.pinned = false
    this.dismissed = true
    this.parts.slider.focus({ preventScroll: true })
  }

  /** Positions the outlines and the tooltip for the current axis. */
  show(picture: SelectableContent, axis: Axis, selected: EventSelection | undefined): void {
    const { parts, pointer } = this
    const hovered = pointer && markAt(picture, axis, pointer)
    const chosen = selected && this.selectedMark(picture.groups, selected)
    const hoveredBox = hovered && outlineOf(picture, hovered, axis)
    const chosenBox = chosen && outlineOf(picture, chosen, axis)
    parts.root.classList.toggle('points', hovered !== undefined)
    placeElement(parts.hovered, hoveredBox)
    placeElement(parts.selected, chosenBox)
    if (hovered && hoveredBox && pointer) {
      this.showTooltip(picture, hovered, { ...hoveredBox, x: picture.layout.left + pointer.x + 10 })
    } else if (chosen && chosenBox && this.keepsTooltip()) this.showTooltip(picture, chosen, chosenBox, picture.onWhy)
    else parts.tip.hidden = true
    parts.tip.classList.toggle('pinned', hovered === undefined)
  }

  private keepsTooltip(): boolean {
    return !this.dismissed && (this.pinned || this.parts.slider === document.activeElement)
  }

  /** The selected mark, cached per selection and run. A new selection shows a dismissed tooltip again. */
  private selectedMark(groups: readonly LaneGroup[], selected: EventSelection): MarkRef | undefined {
    const { found } = this
    const isSame = found?.selected.group === selected.group && found.selected.event === selected.event
    if (!found || !isSame || found.groups !== groups) {
      // The clicked mark stays selected if it is still there.
      const clicked = isSame && found?.spot && isStillAt(groups, found.spot) ? found.spot : undefined
      const spot = clicked ?? markOfEvent(groups, selected.group, selected.event)
      this.found = { selected, groups, spot }
      if (found && !isSame && !this.isSeeking) this.dismissed = false
    }
    return this.found?.spot
  }

  private showTooltip(
    { tooltip, groups }: SelectableContent,
    { group, lane, index, event }: MarkRef,
    { x, y, height }: Box,
    onWhy?: () => void,
  ): void {
    const { tip, body } = this.parts
    const { left, top } = body.getBoundingClientRect()
    const { title, lines } = tooltip(group, event)
    const period = groups[group].lanes[lane].timer?.periods[index]
    const own = period ? describePeriod(period) : []
    renderTooltip(tip, { title, lines: [...own, ...lines] }, onWhy)
    const { root } = this.parts
    const kept = root.querySelector('[role=toolbar]:not(.timeline-header *)') ?? root.querySelector('.timeline-axis')
    placeTooltip(tip, { x: left + x, top: top + y, bottom: top + y + height }, kept?.getBoundingClientRect())
  }
}

const isStillAt = (groups: readonly LaneGroup[], { group, lane, track, index, event }: MarkRef): boolean =>
  groups[group]?.lanes[lane]?.tracks[track]?.event[index] === event

function markAt({ groups, layout }: SelectableContent, axis: Axis, { x, y }: PlotPoint): MarkRef | undefined {
  return x < -RIGHT_MARGIN || x > axis.width + RIGHT_MARGIN ? undefined : hitTest(groups, layout, axis, x, y)
}

type Box = Required<Placement>

/** The outline around a dot. */
const pointBox = (x: number, y: number): Box => ({
  x: x - DOT_OUTLINE_RADIUS,
  y: y - DOT_OUTLINE_RADIUS,
  width: 2 * DOT_OUTLINE_RADIUS,
  height: 2 * DOT_OUTLINE_RADIUS,
})

/** The outline of a mark, in pixels relative to the timeline body. Undefined if the mark is out of view. */
export function outlineOf(
  { groups, layout }: Pick<SelectableContent, 'groups' | 'layout'>,
  { group, lane, track, index }: MarkRef,
  axis: Axis,
): Box | undefined {
  const columns = groups[group]?.lanes[lane]?.tracks[track]
  const box = layout.groups[group]?.lanes[lane]?.tracks[track]
  if (!columns || !box) return undefined
  const left = Math.max(axis.x(columns.from[index]), -2)
  const right = Math.min(axis.x(columns.to[index]), axis.width + 2)
  if (left > axis.width + 2 || right < -2) return undefined
  const x = Math.round(layout.left + left)
  // The mark of a counted event has the height of its row.
  if (groups[group].lanes[lane].result?.form === 'count')
    return { x: x - 5, y: box.top - 2, width: 10, height: box.height + 4 }
  if (columns.mark === 'dot') return pointBox(x, centerY(box))
  const width = Math.round(Math.max(right - left, 2))
  return { x: x - 2, y: Math.round(box.top) - 2, width: width + 4, height: box.height + 4 }
}

/** Returns the lines that the tooltip has about a period of a timer. */
function describePeriod({ node, waitsFor, end, deadline, endedAt }: TimerPeriod): string[] {
  const lines = [`Runs on: ${node}`, `Waits for: ${waitsFor}`]
  // Some timers are over only 1 ms after their deadline, because Kafka compares with `>`.
  const isLate = end === 'expired' && endedAt - deadline > 1
  return isLate ? [...lines, `Noticed ${formatDuration(endedAt - deadline)} after its limit`] : lines
}
