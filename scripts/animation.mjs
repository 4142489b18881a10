// Records the README's animation, in which a timer of the first screen is dragged.

import UPNG from 'upng-js'

const DRAG_PX = 60
const STEPS = 10
const STEP_MS = 120
const PAUSE_MS = 1800
const COLORS = 64

/** Returns a still PNG with as few colors as the animation. The package contains the pictures, so their size counts. */
export function reduceColors(png) {
  const image = UPNG.decode(png)
  return Buffer.from(UPNG.encode(UPNG.toRGBA8(image), image.width, image.height, COLORS))
}

/** A screenshot has no pointer, so the page gets a dot that follows it. */
function showPointer() {
  const dot = document.body.appendChild(document.createElement('div'))
  dot.style.cssText =
    'position:fixed;z-index:99;pointer-events:none;padding:16px;margin:-16px;border-radius:50%;background:#0004'
  addEventListener('pointermove', ({ x, y }) => Object.assign(dot.style, { left: `${x}px`, top: `${y}px` }), true)
}

/**
 * @param {import('@playwright/test').Page} page shows the first screen
 * @returns {Promise<Buffer>} an animated PNG, whose first frame is the unchanged screen
 */
export async function recordDrags(page) {
  const [frames, delays] = [[], []]
  const record = async (ms) => {
    await page.waitForFunction(() => document.documentElement.dataset.asked === document.documentElement.dataset.drawn)
    await page.waitForTimeout(ms)
    frames.push(UPNG.toRGBA8(UPNG.decode(await page.screenshot()))[0])
    delays.push(ms)
  }
  await record(PAUSE_MS)
  await page.evaluate(showPointer)
  const grip = page.getByRole('slider', { name: 'socket.connection.setup.timeout.ms timer' })
  const box = await grip.boundingBox()
  await grip.hover()
  await page.mouse.down()
  for (let step = 1; step <= STEPS; step++) {
    await page.mouse.move(box.x + box.width / 2 + (DRAG_PX * step) / STEPS, box.y + box.height / 2)
    await record(STEP_MS)
  }
  await page.mouse.up()
  await record(PAUSE_MS)
  const { width, height } = page.viewportSize()
  return Buffer.from(UPNG.encode(frames, width, height, COLORS, delays))
}
