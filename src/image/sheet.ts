// The width, colors and patterns of an image. Any image may be printed, so it has the timeline's print look.

import { assert } from '../core/assert.ts'
import { type Tone, tones } from '../core/lanes/lane.ts'
import type { Pen } from '../timeline/pen.ts'
import { type Theme, type ToneStyle, themeFrom } from '../timeline/theme.ts'
import { type Palette, palettes } from './palette.ts'
import { SvgPen } from './svgPen.ts'
import { element } from './xml.ts'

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
  const tile = (size: number, draw: (pen: Pen) => void): string => {
    const id = `${name}-pattern-${patterns.length}`
    const pen = new SvgPen()
    draw(pen)
    patterns.push(element('pattern', { id, width: size, height: size, patternUnits: 'userSpaceOnUse' }, pen.toXml()))
    return `url(#${id})`
  }
  const theme = themeFrom(token, tile, { scale: 1, isPrinting: true })
  // In grayscale, `setting` would look like `healthy`, and `plain` like `failed`.
  const changes: { [tone in Tone]?: Partial<ToneStyle> } = {
    setting: { fill: tile(STRIPE_PERIOD, (pen) => drawStripe(pen, palette)) },
    plain: { edge: palette.backoff },
  }
  const looks = tones.map((tone, i) => ({ ...theme.looks[i], ...changes[tone] }))
  return { width, palette, patterns, theme: { ...theme, looks } }
}

/** The stripes are horizontal, because vertical ones would look like many short waits. */
function drawStripe(pen: Pen, { config, card }: Palette): void {
  pen.fillStyle = config
  pen.fillRect(0, 0, STRIPE_PERIOD, STRIPE_PERIOD)
  pen.fillStyle = card
  pen.globalAlpha = 0.2
  pen.fillRect(0, 0, STRIPE_PERIOD, STRIPE_PERIOD / 2)
}
