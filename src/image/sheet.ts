// The width, colors and patterns of an image. Any image may be printed, so it has the timeline's print look.

import { assert } from '../core/assert.ts'
import type { Pen } from '../timeline/pen.ts'
import { type Theme, themeFrom } from '../timeline/theme.ts'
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
  return { width, palette, patterns, theme: themeFrom(token, tile, { scale: 1, isPrinting: true }) }
}
