// The page brings the Latin subset of the font Inter, so that it looks the same on each machine.

import address from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url'
import { savedApplication } from '../state/savedPage.ts'

/**
 * Resolves when the font is ready, or cannot be loaded. The canvas measures text, so the page waits for it. An HTML file
 * holds only text, and uses the system's font.
 */
export async function loadFont(): Promise<void> {
  if (savedApplication()) return
  const font = new FontFace('Inter Variable', `url("${address}")`, { weight: '100 900' })
  const [loaded] = await Promise.allSettled([font.load()])
  if (loaded.status === 'fulfilled') document.fonts.add(font)
}
