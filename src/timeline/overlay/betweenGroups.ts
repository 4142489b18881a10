// The controls between two groups: the flag at their first difference, with a line through both groups, and the ribbon
// from one result to the other. They are DOM elements so that the keyboard can reach them, and are positioned in each
// frame.

import type { Axis } from '../axis/axis.ts'
import { type Box, HEADER_HEIGHT, type Layout } from '../layout.ts'
import { FLAG_WIDTH, flagLeft, type Ribbon } from '../scene.ts'
import type { Layer, LayerHost } from './layer.ts'
import { placeElement } from './overlay.ts'

/** The ribbon between a group and the next, with accessible descriptions of the ribbon and the flag. */
export type GroupComparison = {
  readonly ribbon: Ribbon | undefined
  readonly ribbonText: string
  readonly flagText: string
}

export type ComparisonActions = { readonly onFlag: (pair: number) => void; readonly onRibbon: (pair: number) => void }

/** The minimum width of a touch target, in pixels. */
const MIN_TOUCH_WIDTH = 24

/** Creates the layer of flags and ribbons. `pairs` is called in each frame. */
export function createComparisonLayer(
  under: LayerHost,
  pairs: () => readonly GroupComparison[],
  acts: ComparisonActions,
): Layer {
  const made: ComparisonControls[] = []
  return {
    grab: () => undefined,
    place: (axis, layout) => {
      const now = pairs()
      while (made.length < now.length) made.push(new ComparisonControls(under.body, made.length, acts))
      for (const [i, pair] of made.entries()) pair.show(now[i], i, axis, layout)
    },
    leave: () => {
      for (const pair of made) pair.destroy()
    },
  }
}

class ComparisonControls {
  private readonly line = document.createElement('div')
  private readonly ribbon: HTMLButtonElement
  private readonly flag: HTMLButtonElement

  constructor(body: HTMLElement, index: number, { onFlag, onRibbon }: ComparisonActions) {
    this.line.className = 'timeline-parting'
    this.ribbon = button('timeline-ribbon', '', () => onRibbon(index))
    this.flag = button('timeline-flag', 'first difference', () => onFlag(index))
    body.append(this.line, this.ribbon, this.flag)
  }

  show(between: GroupComparison | undefined, index: number, axis: Axis, layout: Layout): void {
    const ribbon = between?.ribbon
    const box = layout.ribbons[index]
    placeElement(this.ribbon, ribbon && box && ribbonBox(ribbon, box, axis, layout.left))
    if (between) setTitle(this.ribbon, between.ribbonText)
    const at = ribbon?.firstDifference
    const x = at === undefined ? Number.NaN : axis.x(at)
    const seen = box !== undefined && x >= 0 && x <= axis.width
    const left = flagLeft(x, axis.width)
    placeElement(
      this.flag,
      seen ? { x: layout.left + left, y: box.top, width: FLAG_WIDTH, height: box.height } : undefined,
    )
    this.flag.classList.toggle('left', left < x)
    if (between) setTitle(this.flag, between.flagText)
    placeElement(this.line, seen ? lineBox(layout, index, x) : undefined)
  }

  destroy(): void {
    for (const element of [this.line, this.ribbon, this.flag]) element.remove()
  }
}

function button(className: string, text: string, act: () => void): HTMLButtonElement {
  const element = document.createElement('button')
  element.type = 'button'
  element.className = className
  element.textContent = text
  element.addEventListener('click', act)
  // A press on the button must not reach the timeline behind it.
  element.addEventListener('pointerdown', (event) => event.stopPropagation())
  return element
}

function setTitle(element: HTMLElement, text: string): void {
  if (element.title !== text) element.title = text
}

/** The box from one result to the other, clipped to the view. Undefined if it is out of view. */
function ribbonBox({ from, to }: Ribbon, { top, height }: Box, axis: Axis, edge: number) {
  const [start, end] = [axis.x(from), axis.x(to)]
  if (end < 0 || start > axis.width) return undefined
  const left = Math.max(start, 0)
  const width = Math.max(Math.min(end, axis.width) - left, MIN_TOUCH_WIDTH)
  return { x: edge + Math.min(left, axis.width - width), y: top, width, height }
}

/** The box of the line through both groups. It starts below the header of the upper group. */
function lineBox({ groups, left }: Layout, index: number, x: number) {
  const pair = groups.slice(index, index + 2)
  const top = Math.min(...pair.map((group) => group.top)) + HEADER_HEIGHT
  const bottom = Math.max(...pair.map((group) => group.top + group.height))
  return { x: left + x, y: top, height: bottom - top }
}
