// What is pointed at and what is selected: their outlines, and the one tooltip. It shows what is hovered, else what is selected while
// the playhead has the focus or since its mark was clicked, until Escape.

import type { LaneGroup } from '../../core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { Point } from '../gestures.ts'
import { hitTest, markOfRow } from '../hitTest.ts'
import { type GroupBox, type Layout, RIGHT_MARGIN } from '../layout.ts'
import { arrowPathOf } from '../marks/arrowPath.ts'
import type { MarkRef } from '../marks/nearMarks.ts'
import { type Placement, placeElement, placeTooltip, renderTooltip, type TooltipContent } from './overlay.ts'

export type SelectedRow = { readonly group: number; readonly row: number }

/** What there is to point at. */
export type SelectableContent = {
  readonly groups: readonly LaneGroup[]
  readonly layout: Layout
  /** Find marks that few runs have, once they are here. */

  readonly tooltip: (group: number, row: number) => TooltipContent
  /** Leads from a kept tooltip to the reasons, where they are out of sight; the same function each time. */
  readonly onWhy?: (() => void) | undefined
}

type Parts = Readonly<Record<'root' | 'body' | 'slider' | 'selected' | 'hovered' | 'tip', HTMLElement>>
type CachedSelection = {
  readonly selected: SelectedRow
  readonly groups: readonly LaneGroup[]
  readonly spot: MarkRef | undefined
}

/** Half of the outline around a dot. */
const DOT_OUTLINE_RADIUS = 8
/** The least outline around a message, which slants. */
const MIN_MESSAGE_WIDTH = 9
/** From an arrow between lanes to its outline. */
const ARROW_PADDING = 4

export class MarkHighlighter {
  private readonly parts: Parts
  private pointer: Point | undefined
  private pinned = false
  private dismissed = false
  private found: CachedSelection | undefined

  constructor(parts: Parts) {
    this.parts = parts
  }

  /** The pointer is over a point of the plot, or has left. */
  hover(point: Point | undefined): void {
    this.pointer = point
  }

  /** The mark at a point; a click on one keeps its tooltip, a click on none takes the tooltip away. */
  click(picture: SelectableContent, axis: Axis, point: Point): MarkRef | undefined {
    const spot = markAt(picture, axis, point)
    // Several lanes may lead to one row: the mark that was pressed is the one that is meant.
    if (spot) this.found = { selected: spot, groups: picture.groups, spot }
    this.parts.slider.focus({ preventScroll: true })
    this.pinned = spot !== undefined
    this.dismissed = spot === undefined
    return spot
  }

  /** Takes the tooltip away; false where there was none. */
  dismiss(): boolean {
    if (this.parts.tip.hidden) return false
    this.pinned = false
    this.dismissed = true
    this.pointer = undefined
    return true
  }

  /** Gives the focus to the playhead without its tooltip. */
  focusPlayhead(): void {
    this.pinned = false
    this.dismissed = true
    this.parts.slider.focus({ preventScroll: true })
  }

  /** Puts outlines and tooltip where the axis has them now. */
  show(picture: SelectableContent, axis: Axis, selected: SelectedRow | undefined): void {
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

  /** Looked up once a selection and run. A new selection brings the tooltip back. */
  private selectedMark(groups: readonly LaneGroup[], selected: SelectedRow): MarkRef | undefined {
    const { found } = this
    const isSame = found?.selected.group === selected.group && found.selected.row === selected.row
    if (!found || !isSame || found.groups !== groups) {
      this.found = { selected, groups, spot: markOfRow(groups, selected.group, selected.row) }
      if (found && !isSame) this.dismissed = false
    }
    return this.found?.spot
  }

  private showTooltip(
    { tooltip }: SelectableContent,
    { group, row }: MarkRef,
    { x, y, height }: Box,
    onWhy?: () => void,
  ): void {
    const { tip, body } = this.parts
    const { left, top } = body.getBoundingClientRect()
    renderTooltip(tip, tooltip(group, row), onWhy)
    const tools = this.parts.root.querySelector('[role=toolbar]')?.getBoundingClientRect()
    placeTooltip(tip, { x: left + x, top: top + y, bottom: top + y + height }, tools)
  }
}

function markAt({ groups, layout }: SelectableContent, axis: Axis, { x, y }: Point): MarkRef | undefined {
  return x < -RIGHT_MARGIN || x > axis.width + RIGHT_MARGIN ? undefined : hitTest(groups, layout, axis, x, y)
}

type Box = Required<Placement>

/** Around the head of an arrow. */
const headBox = (x: number, y: number): Box => ({
  x: x - DOT_OUTLINE_RADIUS,
  y: y - DOT_OUTLINE_RADIUS,
  width: 2 * DOT_OUTLINE_RADIUS,
  height: 2 * DOT_OUTLINE_RADIUS,
})

/** The outline of a mark in pixels of the body, undefined where the view does not show it. */
function outlineOf(
  { groups, layout }: SelectableContent,
  { group, lane, track, index, head }: MarkRef,
  axis: Axis,
): Box | undefined {
  const columns = groups[group]?.lanes[lane]?.tracks[track]
  const box = layout.groups[group]?.lanes[lane]?.tracks[track]
  if (!columns || !box) return undefined
  const left = Math.max(axis.x(columns.from[index] as number), -2)
  const right = Math.min(axis.x(columns.to[index] as number), axis.width + 2)
  if (left > axis.width + 2 || right < -2) return undefined
  const x = Math.round(layout.left + left)
  if (columns.mark === 'dot')
    return {
      x: x - DOT_OUTLINE_RADIUS,
      y: box.top + box.height / 2 - DOT_OUTLINE_RADIUS,
      width: 2 * DOT_OUTLINE_RADIUS,
      height: 2 * DOT_OUTLINE_RADIUS,
    }
  const width = Math.round(Math.max(right - left, columns.mark === 'message' ? MIN_MESSAGE_WIDTH : 2))
  const course = columns.mark === 'arrow' && arrowPathOf(layout.groups[group] as GroupBox, lane, columns.other ?? lane)
  if (course && head) return headBox(layout.left + axis.x(columns.to[index] as number), course.endY)
  if (course) {
    const top = Math.min(course.startY, course.endY)
    return {
      x: x - ARROW_PADDING,
      y: top,
      width: width + 2 * ARROW_PADDING,
      height: Math.max(Math.abs(course.endY - course.startY), ARROW_PADDING),
    }
  }
  return { x: x - 2, y: Math.round(box.top) - 2, width: width + 4, height: box.height + 4 }
}
