// Prints slides, one on each page. They stand outside of the app, because a browser leaves the full screen to print, and
// that ends the presentation.

import type { SvgImage } from '../../drawing/image/svg.ts'

const CLASS_NAME = 'printed-slides'

/** Opens the browser's dialog for printing. Rejects if the browser cannot draw a slide. */
export async function printSlides(slides: readonly SvgImage[]): Promise<void> {
  document.querySelector(`.${CLASS_NAME}`)?.remove()
  const images = slides.map(imageOf)
  const pages = Object.assign(document.createElement('div'), { className: CLASS_NAME })
  const remove = (): void => {
    pages.remove()
    for (const image of images) URL.revokeObjectURL(image.src)
  }
  try {
    await Promise.all(images.map((image) => image.decode()))
  } catch (error) {
    remove()
    throw error
  }
  pages.append(...images)
  document.body.append(pages)
  addEventListener('afterprint', remove, { once: true })
  print()
}

function imageOf({ text, headline }: SvgImage): HTMLImageElement {
  const src = URL.createObjectURL(new Blob([text], { type: 'image/svg+xml' }))
  return Object.assign(new Image(), { src, alt: headline })
}
