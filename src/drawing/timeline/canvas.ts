// Wraps a canvas and manages its size in device pixels, its theme and a cache of text widths.

import type { DrawContext } from './marks/mark.ts'
import { PixelColumns } from './marks/pixelColumns.ts'
import type { Placement } from './overlay/overlay.ts'
import { type Theme, themeOf } from './theme.ts'

/** Browsers fail to render larger canvases. */
const MAX_PIXELS = 16_000_000
const PRINT_DENSITY = 2
/** The cache of text widths is cleared when it reaches this size. */
const MAX_CACHED_WIDTHS = 5000
/** The assumed width of a character when there is no canvas to measure it. */
const FALLBACK_CHAR_WIDTH = 6.5

/** The wanted device pixels per CSS pixel, or fewer if a canvas of this size in CSS pixels would be too large. */
export const densityWithinLimit = (wanted: number, width: number, height: number): number =>
  Math.min(wanted, Math.sqrt(MAX_PIXELS / Math.max(width * height, 1)))

export class CanvasSurface {
  width = 0
  height = 0
  private density = 1
  private scale = 1
  private isPrinting = false
  private readonly canvas: HTMLCanvasElement
  private readonly context: CanvasRenderingContext2D | undefined
  private readonly piles = new PixelColumns()
  private readonly widths = new Map<string, number>()
  private cachedTheme: Theme | undefined

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas
    this.context = canvas.getContext('2d') ?? undefined
  }

  /** False if the browser has no 2D context. Nothing is drawn in that case. */
  get isAvailable(): boolean {
    return this.context !== undefined
  }

  /** Sets the size in CSS pixels, and the font size relative to the default. */
  resize(width: number, height: number, scale = 1): void {
    const density = densityWithinLimit(this.isPrinting ? PRINT_DENSITY : window.devicePixelRatio || 1, width, height)
    if (this.density !== density || this.scale !== scale) this.invalidateTheme()
    else if (this.width === width && this.height === height) return
    this.scale = scale
    this.width = width
    this.height = height
    this.density = density
    // Styles are read before the canvas changes, while they are still up to date.
    this.cachedTheme = this.theme
    this.canvas.width = Math.round(width * density)
    this.canvas.height = Math.round(height * density)
    this.canvas.style.width = `${width}px`
    this.canvas.style.height = `${height}px`
  }

  setPrinting(isPrinting: boolean): void {
    this.isPrinting = isPrinting
    this.invalidateTheme()
  }

  /** Call this when colors or fonts have changed. */
  invalidateTheme(): void {
    this.cachedTheme = undefined
    this.widths.clear()
  }

  get theme(): Theme | undefined {
    const { context, density, scale, isPrinting } = this
    if (context) this.cachedTheme ??= themeOf(this.canvas, context, { density, scale, isPrinting })
    return this.cachedTheme
  }

  /**
   * Clears the area from `top` to `bottom` and calls `draw` with the origin moved right by `left`. Nothing is drawn to
   * the left of `clip`.
   */
  draw(
    area: { top: number; bottom: number; left: number; clip: number },
    draw: (paint: Omit<DrawContext, 'axis'>) => void,
  ): void {
    const { context, theme, density } = this
    if (!context || !theme) return
    const { top, bottom, left, clip } = area
    context.setTransform(density, 0, 0, density, 0, 0)
    context.clearRect(0, top, this.width, bottom - top)
    context.save()
    context.beginPath()
    context.rect(clip, top, this.width - clip, bottom - top)
    context.clip()
    context.translate(left, 0)
    draw({ canvas: context, theme, piles: this.piles, density })
    context.restore()
  }

  /** Makes the canvas opaque in some boxes, without covering what is drawn there. */
  fillBehind(boxes: readonly Required<Placement>[]): void {
    const { context, theme } = this
    if (!context || !theme) return
    context.globalCompositeOperation = 'destination-over'
    context.fillStyle = theme.card
    for (const { x, y, width, height } of boxes) context.fillRect(x, y, width, height)
    context.globalCompositeOperation = 'source-over'
  }

  /** The width of a text in CSS pixels. */
  widthOf(text: string, font: string): number {
    if (!this.context) return text.length * FALLBACK_CHAR_WIDTH
    const key = `${font}\n${text}`
    const known = this.widths.get(key)
    if (known !== undefined) return known
    if (this.widths.size >= MAX_CACHED_WIDTHS) this.widths.clear()
    this.context.font = font
    const { width } = this.context.measureText(text)
    this.widths.set(key, width)
    return width
  }
}
