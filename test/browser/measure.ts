// Measurements of the rendered page.

import { expect, type Locator, type Page } from '@playwright/test'

export const boxOf = (element: Locator): Promise<DOMRect> =>
  element.evaluate((each) => each.getBoundingClientRect().toJSON())

export async function expectNoHorizontalScroll(page: Page): Promise<void> {
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(page.viewportSize()?.width)
}

/** Expects all text of the variant bands to be inside its band. */
export async function expectBandsFit(page: Page): Promise<void> {
  const overflowing = await page.locator('.band').evaluateAll((bands) =>
    bands.flatMap((band) => {
      const { top, right, bottom } = band.getBoundingClientRect()
      return [...band.querySelectorAll('.band-text, .band-cells > *')].flatMap((part) => {
        const box = part.getBoundingClientRect()
        const isOutside = box.top < top - 1 || box.right > right + 1 || box.bottom > bottom + 1
        return box.width > 0 && isOutside ? [part.textContent] : []
      })
    }),
  )
  expect(overflowing).toEqual([])
}

/** The pairs of texts in the window that overlap. The unit tests of the timeline check the labels on the canvas. */
export const overlappingTextsOf = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const texts = [...document.querySelectorAll('#root *:not(.unseen, .unseen *, .skip, option, title)')].flatMap(
      (element) => {
        if (!element.checkVisibility({ visibilityProperty: true })) return []
        const clips = []
        for (let outer = element; outer; outer = outer.parentElement)
          if (getComputedStyle(outer).overflowX !== 'visible') clips.push(outer.getBoundingClientRect())
        return [...element.childNodes].flatMap((node) => {
          if (!(node instanceof Text) || !node.data.trim()) return []
          const range = new Range()
          range.selectNodeContents(node)
          return [...range.getClientRects()].map((line) => {
            const boxes = [line, ...clips]
            const side = (pick, name) => pick(...boxes.map((box) => box[name]))
            return {
              node,
              text: node.data,
              left: side(Math.max, 'left'),
              right: side(Math.min, 'right'),
              top: side(Math.max, 'top'),
              bottom: Math.min(side(Math.min, 'bottom'), innerHeight),
            }
          })
        })
      },
    )
    // Lanes scroll behind the opaque bars at the bottom of the window, and steps behind the opaque names of their rows.
    const barOf = ({ node }) => node.parentElement.closest('.timelines-footer, .phone-bar, .steps-names, .steps-name')
    // The box of a line is higher than its letters. A text that ends in an ellipsis has 2 boxes.
    const overlap = (a, b) =>
      a.node !== b.node &&
      barOf(a) === barOf(b) &&
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 5
    return texts.flatMap((a, n) => texts.slice(n + 1).flatMap((b) => (overlap(a, b) ? [`${a.text} | ${b.text}`] : [])))
  })

/** Returns the size of the smallest text in the window. Text on the canvas is left out. */
export const smallestFontOf = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const isInWindow = ({ width, height, top, right, bottom, left }: DOMRect): boolean =>
      Math.min(width, height) > 2 && Math.min(right, bottom) > 0 && top < innerHeight && left < innerWidth
    const isCovered = (element: Element, { x, y, width, height }: DOMRect): boolean => {
      const front = document.elementFromPoint(x + width / 2, Math.min(y + height / 2, innerHeight - 1))
      return front !== null && !front.contains(element) && !element.contains(front)
    }
    const fontSizes = [...document.body.querySelectorAll('*:not(.unseen, .unseen *)')].flatMap((element) => {
      const { visibility, opacity, fontSize } = getComputedStyle(element)
      const scale = element instanceof SVGGraphicsElement ? Math.round(100 * (element.getScreenCTM()?.a ?? 1)) / 100 : 1
      if (visibility === 'hidden' || opacity === '0') return []
      return [...element.childNodes].flatMap((node) => {
        const range = new Range()
        range.selectNodeContents(node)
        const box = range.getBoundingClientRect()
        if (!(node instanceof Text) || !isInWindow(box) || isCovered(element, box)) return []
        return node.data.trim() ? [Number.parseFloat(fontSize) * scale] : []
      })
    })
    return Math.min(...fontSizes)
  })

/** The sum of all layout shifts since the page started to load. */
export const layoutShiftOf = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined)
    observer.observe({ type: 'layout-shift', buffered: true })
    return observer.takeRecords().reduce((sum, entry) => sum + entry.toJSON().value, 0)
  })

/** Returns the values inside `part` that are cut off, and the numbers that are broken over two lines. */
export const cutValuesOf = (part: Locator): Promise<string[]> =>
  part.evaluate((root) => {
    const cut: string[] = []
    for (const element of root.querySelectorAll('*:not(.unseen, .unseen *, option)')) {
      if (!element.checkVisibility()) continue
      const isField = element.matches('input[type=text]')
      const isClipped = isField || getComputedStyle(element).textOverflow === 'ellipsis'
      const text = isField ? (element as HTMLInputElement).value : (element.textContent ?? '')
      const isValue = isField || /\d/.test(text)
      // A text without any width is only for screen readers, like the review's progress on a phone.
      const isPartlyShown = element.clientWidth > 0 && element.scrollWidth > element.clientWidth
      if (isClipped && isValue && isPartlyShown) cut.push(text)
      for (const node of [...element.childNodes].filter((child) => child instanceof Text))
        for (const { 0: digits, index } of node.data.matchAll(/\d[\d.,]*\d/g)) {
          const range = new Range()
          range.setStart(node, index)
          range.setEnd(node, index + digits.length)
          if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) cut.push(digits)
        }
    }
    return cut
  })

/** Returns the texts of the page that the browser ends with an ellipsis. */
export const cutTextsOf = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const isCut = (element: Element): boolean => {
      if (element.clientWidth === 0) return false
      const { textOverflow, webkitLineClamp } = getComputedStyle(element)
      if (textOverflow === 'ellipsis') return element.scrollWidth > element.clientWidth
      return webkitLineClamp !== 'none' && element.scrollHeight > element.clientHeight + 1
    }
    const elements = [...document.querySelectorAll('#root *:not(.unseen, .unseen *)')]
    return elements.filter(isCut).map((element) => element.textContent)
  })
