// Converts an SVG image to PNG in the browser.

import type { SvgImage } from '../../drawing/image/svg.ts'
import { densityWithinLimit } from '../../drawing/timeline/canvas.ts'

const DENSITY = 2

/** The image at twice its size, or as large as a canvas can be. Rejects if the browser cannot draw it. */
export async function toPng({ text, width, height }: SvgImage): Promise<Blob> {
  const density = densityWithinLimit(DENSITY, width, height)
  const canvas = document.createElement('canvas')
  canvas.width = Math.floor(width * density)
  canvas.height = Math.floor(height * density)
  const context = canvas.getContext('2d')
  const image = new Image()
  image.src = URL.createObjectURL(new Blob([text], { type: 'image/svg+xml' }))
  try {
    await image.decode()
    context?.drawImage(image, 0, 0, canvas.width, canvas.height)
  } finally {
    URL.revokeObjectURL(image.src)
  }
  const png = context && (await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png')))
  if (!png) throw new Error('The browser cannot create the PNG. Download the SVG instead.')
  return png
}
