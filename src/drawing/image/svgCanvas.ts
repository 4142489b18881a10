// Turns the drawing calls of a canvas into SVG elements. It uses only presentation attributes, because documents and
// code hosts remove or ignore style sheets.

import { assert } from '../../base/core/assert.ts'
import { widthInImage } from '../svg/interWidths.ts'
import { fontOf, textElement } from '../svg/text.ts'
import { type Attributes, element, rounded } from '../svg/xml.ts'
import type { CanvasApi } from '../timeline/canvasApi.ts'
import { SvgPath } from './svgPath.ts'

/** Unlike a canvas, it applies the transform when a path is painted, and always centers text vertically. */
export class SvgCanvas extends SvgPath implements CanvasApi {
  fillStyle = '#000'
  strokeStyle = '#000'
  font = '10px sans-serif'
  globalAlpha = 1
  lineJoin: CanvasLineJoin = 'miter'
  lineWidth = 1
  textBaseline: CanvasTextBaseline = 'middle'
  private dashes: readonly number[] = []
  private matrix = { x: 0, y: 0, scaleX: 1, scaleY: 1 }
  /** The number of open groups, one for each clipping path. */
  private clips = 0
  private readonly saved: SvgCanvas[] = []
  private readonly clipIds = new Set<string>()
  private readonly elements: string[] = []

  /** Everything that has been drawn. */
  toXml(): string {
    return this.elements.join('\n') + '</g>'.repeat(this.clips)
  }

  save(): void {
    this.saved.push(Object.assign(new SvgCanvas(), this))
  }

  restore(): void {
    const state = this.saved.pop()
    assert(state !== undefined, 'restore needs an earlier save')
    this.elements.push('</g>'.repeat(this.clips - state.clips))
    Object.assign(this, state, { data: this.data })
  }

  translate(right: number, down: number): void {
    const { x, y, scaleX, scaleY } = this.matrix
    this.matrix = { x: x + right * scaleX, y: y + down * scaleY, scaleX, scaleY }
  }

  scale(x: number, y: number): void {
    this.matrix = { ...this.matrix, scaleX: this.matrix.scaleX * x, scaleY: this.matrix.scaleY * y }
  }

  setLineDash(lengths: number[]): void {
    this.dashes = lengths
  }

  beginPath(): void {
    this.data = ''
  }

  clip(): void {
    const { transform } = this.placement()
    // The id follows from the shape, so that several images can be inlined in one page.
    const id = `clip-${this.data}${transform ?? ''}`.replace(/[^\w.-]/g, '_')
    if (!this.clipIds.has(id))
      this.elements.push(element('clipPath', { id }, element('path', { d: this.data, transform })))
    this.clipIds.add(id)
    this.elements.push(`<g clip-path="url(#${id})">`)
    this.clips++
  }

  fill(): void {
    this.paint(this, { fill: this.fillStyle })
  }

  stroke(): void {
    this.paint(this, {
      fill: 'none',
      stroke: this.strokeStyle,
      'stroke-width': this.lineWidth,
      'stroke-linejoin': this.lineJoin === 'miter' ? undefined : this.lineJoin,
      'stroke-dasharray': this.dashes.join(' ') || undefined,
    })
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.elements.push(element('rect', { x, y, width, height, fill: this.fillStyle, ...this.placement() }))
  }

  fillText(text: string, x: number, y: number): void {
    this.elements.push(textElement(text, x, y, { ...fontOf(this.font), color: this.fillStyle }, this.placement()))
  }

  /** Draws a halo as a box. A stroked copy would double the text, and not all programs support `paint-order`. */
  strokeText(text: string, x: number, y: number): void {
    const font = fontOf(this.font)
    const box = new SvgPath()
    box.rect(x - this.lineWidth / 2, y - font.size / 2, widthInImage(text, font), font.size)
    this.paint(box, { fill: this.strokeStyle, 'fill-opacity': 0.8 })
  }

  private paint({ data }: SvgPath, attributes: Attributes): void {
    if (data) this.elements.push(element('path', { d: data, ...attributes, ...this.placement() }))
  }

  private placement(): Attributes {
    const { x, y, scaleX, scaleY } = this.matrix
    const matrix = [scaleX, 0, 0, scaleY, x, y].map(rounded).join(' ')
    return {
      transform: matrix === '1 0 0 1 0 0' ? undefined : `matrix(${matrix})`,
      opacity: this.globalAlpha < 1 ? this.globalAlpha : undefined,
    }
  }
}
