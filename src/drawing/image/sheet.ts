// The width, colors and patterns of an image. Any image may be printed, so it has the timeline's print look.

import { assert } from '../../base/core/assert.ts'
import { type Tone, tones } from '../../base/core/lanes/lane.ts'
import { type Palette, palettes } from '../svg/palette.ts'
import { element } from '../svg/xml.ts'
import type { CanvasApi } from '../timeline/canvasApi.ts'
import { type Theme, type ToneStyle, themeFrom } from '../timeline/theme.ts'
import { SvgCanvas } from './svgCanvas.ts'

export type Sheet = {
  /** In pixels. */
  readonly width: number
  readonly palette: Palette
  readonly theme: Theme
  /** The `<pattern>` elements that the theme's fills refer to. */
  readonly patterns: readonly string[]
}

/** In pixels. */
const STRIPE_PERIOD = 6

export function sheetOf(name: keyof typeof palettes, width: number): Sheet {
  const palette = palettes[name]
  const patterns: string[] = []
  const token = (key: string, otherwise?: string): string => {
    const value = palette[key as keyof Palette] ?? otherwise
    assert(value !== undefined, `the palette has no ${key}`)
    return value
  }
  const tile = (size: number, draw: (canvas: CanvasApi) => void): string => {
    const id = `${name}-pattern-${patterns.length}`
    const canvas = new SvgCanvas()
    draw(canvas)
    patterns.push(element('pattern', { id, width: size, height: size, patternUnits: 'userSpaceOnUse' }, canvas.toXml()))
    return `url(#${id})`
  }
  const theme = themeFrom(token, tile, { scale: 1, isPrinting: true })
  // In grayscale, `setting` would look like `healthy`, and `plain` like `failed`.
  const changes: { [tone in Tone]?: Partial<ToneStyle> } = {
    setting: { fill: tile(STRIPE_PERIOD, (canvas) => drawStripe(canvas, palette)) },
    plain: { edge: palette.backoff },
  }
  const looks = tones.map((tone, i) => ({ ...theme.looks[i], ...changes[tone] }))
  return { width, palette, patterns, theme: { ...theme, looks } }
}

/** The stripes are horizontal, because vertical ones would look like many short waits. */
function drawStripe(canvas: CanvasApi, { config, card }: Palette): void {
  canvas.fillStyle = config
  canvas.fillRect(0, 0, STRIPE_PERIOD, STRIPE_PERIOD)
  canvas.fillStyle = card
  canvas.globalAlpha = 0.2
  canvas.fillRect(0, 0, STRIPE_PERIOD, STRIPE_PERIOD / 2)
}
