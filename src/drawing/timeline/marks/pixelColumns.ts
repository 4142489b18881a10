// Draws piles. A pile is a set of marks that begin in the same pixel column, and it is drawn in one color. The columns
// are written to an image 1 pixel high, which is stretched over the row. This takes one canvas call per track, however
// many marks it has.

import type { CanvasApi } from '../canvasApi.ts'
import type { Box } from '../layout.ts'

/** A row of pixel columns. Each kind of canvas has its own implementation. */
export type Piles = {
  begin(width: number): void
  add(x: number, color: string): void
  draw(canvas: CanvasApi, box: Box): void
}

export class PixelColumns implements Piles {
  private readonly rowCanvas = document.createElement('canvas')
  private readonly context = this.rowCanvas.getContext('2d', { willReadFrequently: true }) ?? undefined
  private readonly colors = new Map<string, number>()
  private image: ImageData | undefined
  private pixels = new Uint32Array(0)
  private used = false

  /** Fills the pixel column [x, x + 1) of the current row. */
  add(x: number, color: string): void {
    this.pixels[x] = this.colors.get(color) ?? this.parseColor(color)
    this.used = true
  }

  /** Starts an empty row of `width` columns. */
  begin(width: number): void {
    if (!this.context) return
    if (this.image?.width !== width) {
      this.rowCanvas.width = width
      this.rowCanvas.height = 1
      this.image = this.context.createImageData(width, 1)
      this.pixels = new Uint32Array(this.image.data.buffer)
    } else if (this.used) this.pixels.fill(0)
    this.used = false
  }

  /** Draws the row over a box of the plot. */
  draw(canvas: CanvasRenderingContext2D, { top, height }: Box): void {
    if (!this.used || !this.context || !this.image) return
    this.context.putImageData(this.image, 0, 0)
    canvas.imageSmoothingEnabled = false
    canvas.drawImage(this.rowCanvas, 0, 0, this.image.width, 1, 0, top, this.image.width, height)
  }

  /** Converts a CSS color to an ImageData pixel value and caches it. */
  private parseColor(color: string): number {
    const probe = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })
    if (!probe) return 0
    probe.fillStyle = color
    probe.fillRect(0, 0, 1, 1)
    const value = new Uint32Array(probe.getImageData(0, 0, 1, 1).data.buffer)[0] ?? 0
    this.colors.set(color, value)
    return value
  }
}
