// Makes the part of a timeline pale that playback has not reached yet.
//
// Drawing the marks again in each frame would be slow. So a translucent veil lies over them, and only moves. The veil
// would cut a label in two, so the labels have a canvas of their own above it, which is drawn when one of them comes true.

import type { Axis } from '../axis/axis.ts'
import { CanvasSurface } from '../canvas.ts'
import type { Layout } from '../layout.ts'
import { createElementWithClass, placeElement } from '../overlay/overlay.ts'
import { type DrawnLabel, drawLabel } from '../scene.ts'
import { timeOfLabel } from './labelTimes.ts'

/** The same as `--pale` in the page's styles. */
const PALE_OPACITY = 0.35
/** The veil begins this many pixels after the playhead, so that the tick of an expiry at the playhead is whole. */
const TICK_WIDTH = 2

/**
 * The browser blends the whole area of a layer again when that moves. So most of the veil moves only in steps of this many
 * pixels, and a narrow strip covers the rest up to the playhead.
 */
const VEIL_STEP = 64

/** What the timeline has drawn. `marks` is its canvas, which has left out the labels. */
type Picture = {
  readonly axis: Axis
  readonly layout: Layout
  readonly labels: readonly DrawnLabel[]
  readonly marks: CanvasSurface
}

export class PaleFuture {
  private readonly veil = createElementWithClass('div', 'timeline-veil')
  private readonly strip = createElementWithClass('div', 'timeline-veil')
  private readonly canvas = createElementWithClass('canvas', 'timeline-labels')
  private surface: CanvasSurface | undefined
  /** The labels that were drawn last, the time of each in ms, and how many of them were pale. */
  private labels: readonly DrawnLabel[] = []
  private times: readonly number[] = []
  private paleCount: number | undefined

  constructor(private readonly marksElement: HTMLElement) {
    this.canvas.ariaHidden = 'true'
    this.strip.style.width = `${VEIL_STEP}px`
    this.strip.style.transformOrigin = 'left'
  }

  /** Makes the picture pale after a time in ms. With Infinity, nothing is pale. */
  show(paleAfter: number, picture: Picture): void {
    if (paleAfter === Infinity) return this.remove()
    if (!this.veil.isConnected) this.marksElement.after(this.veil, this.strip, this.canvas)
    const { axis, layout } = picture
    const x = Math.min(Math.max(Math.round(axis.x(paleAfter)), -layout.left), picture.marks.width)
    const left = Math.round(layout.left) + x + TICK_WIDTH
    const nextStep = VEIL_STEP * Math.ceil(left / VEIL_STEP)
    placeElement(this.veil, { x: nextStep })
    this.strip.style.transform = `translateX(${left}px) scaleX(${(nextStep - left) / VEIL_STEP})`
    this.drawLabels(paleAfter, picture)
  }

  remove(): void {
    this.veil.remove()
    this.strip.remove()
    this.canvas.remove()
  }

  private drawLabels(paleAfter: number, { axis, layout, labels, marks }: Picture): void {
    const hasNewLabels = labels !== this.labels
    if (hasNewLabels) this.times = labels.map((label) => timeOfLabel(label, axis))
    const paleCount = this.times.filter((at) => at > paleAfter).length
    if (!hasNewLabels && paleCount === this.paleCount) return
    this.labels = labels
    this.paleCount = paleCount
    const { width, height, theme } = marks
    if (!theme) return
    this.surface ??= new CanvasSurface(this.canvas)
    this.surface.resize(width, height, layout.scale)
    this.surface.draw({ top: 0, bottom: height, left: layout.left, clip: 0 }, ({ canvas }) => {
      for (const [n, label] of labels.entries())
        drawLabel({ canvas, theme }, label, layout.scale, this.times[n] > paleAfter ? PALE_OPACITY : 1)
    })
  }
}
