// Draws piles (timeline/marks/pixelColumns.ts) as shapes: one path per color, in which adjacent columns are merged.

import type { CanvasApi } from '../timeline/canvasApi.ts'
import type { Box } from '../timeline/layout.ts'
import type { Piles } from '../timeline/marks/pixelColumns.ts'

export class SvgPixelColumns implements Piles {
  private colors: (string | undefined)[] = []

  begin(width: number): void {
    this.colors = Array.from({ length: width })
  }

  add(x: number, color: string): void {
    if (x in this.colors) this.colors[x] = color
  }

  draw(canvas: CanvasApi, { top, height }: Box): void {
    const { colors } = this
    for (const color of new Set(colors)) {
      if (!color) continue
      canvas.beginPath()
      for (let x = colors.indexOf(color); x >= 0; x = colors.indexOf(color, x)) {
        const start = x
        while (colors[x] === color) x++
        canvas.rect(start, top, x - start, height)
      }
      canvas.fillStyle = color
      canvas.fill()
    }
  }
}
