// Converts the page's CSS color tokens for the canvas, once per theme change. Patterns show what decides a wait without
// relying on color: dots for the kernel, hatching for backoff and faults, and cross-hatching for side effects of
// another timeout.

import { type Tone, tones } from '../core/lanes/lane.ts'

export type FillStyle = string | CanvasPattern

/**
 * The style of a tone: its fill, its text color (`ink`), a border for light fills (`edge`) and a strong color for thin
 * strokes.
 */
export type ToneStyle = {
  readonly fill: FillStyle
  readonly ink: string
  readonly edge: string | undefined
  readonly strong: string
  /** A dotted line pattern in the strong color. */
  readonly dotted: FillStyle
  /** The color of a pixel column that contains several marks. */
  readonly pile: string
}

export type Theme = {
  /** Indexed like `tones`. */
  readonly looks: readonly ToneStyle[]
  readonly fault: FillStyle
  readonly paper: string
  readonly card: string
  readonly ink: string
  readonly ink2: string
  readonly ink3: string
  readonly line: string
  readonly line2: string
  readonly act: string
  readonly actSoft: string
  readonly fail: string
  readonly failSoft: string
  readonly good: string
  readonly warn: string
  readonly leads: string
  readonly strongFont: string
  readonly quietFont: string
  readonly axisFont: string
}

/** The period of each pattern in pixels, and their common period. */
const DOTS = 7
const HATCH = 8
const DASH = 4
export const PATTERN_PERIOD = DOTS * HATCH

/**
 * Reads the CSS tokens that apply to an element. `density` is device pixels per CSS pixel and keeps the patterns sharp.
 */
export function themeOf(element: Element, canvas: CanvasRenderingContext2D, density: number): Theme {
  const style = getComputedStyle(element)
  const token = (name: string, otherwise = '#888') => style.getPropertyValue(`--${name}`).trim() || otherwise
  const tile = tileMaker(canvas, density)
  const sans = token('sans', 'sans-serif')
  const fail = token('fail')
  return {
    looks: tones.map((tone) => toneStyleOf(tone, token, tile)),
    fault: tile(HATCH, (pen) => hatch(pen, fail, 1.25)),
    paper: token('paper'),
    card: token('card'),
    ink: token('ink'),
    ink2: token('ink2'),
    ink3: token('ink3'),
    line: token('line'),
    line2: token('line2'),
    act: token('act'),
    actSoft: token('act-soft'),
    fail,
    failSoft: token('fail-soft'),
    good: token('good'),
    warn: token('warn'),
    leads: token('leads-line'),
    strongFont: `600 11px ${sans}`,
    quietFont: `11px ${sans}`,
    axisFont: `10.5px ${token('mono', 'monospace')}`,
  }
}

type Token = (name: string) => string
type Context2D = CanvasRenderingContext2D
type Tile = (size: number, draw: (pen: Context2D) => void) => FillStyle

function toneStyleOf(tone: Tone, token: Token, tile: Tile): ToneStyle {
  const plain = (fill: string, ink: string, strong = fill, pile = strong): ToneStyle => {
    const dotted = tile(DASH, (pen) => dash(pen, token(strong)))
    return { fill: token(fill), ink: token(ink), edge: undefined, strong: token(strong), dotted, pile: token(pile) }
  }
  switch (tone) {
    case 'plain':
      return { ...plain('line2', 'ink2', 'ink3', 'line'), edge: token('edge') }
    case 'kernel': {
      const fill = tile(DOTS, (pen) => dots(pen, token('kernel'), token('kernel-ink')))
      return { ...plain('kernel', 'kernel-ink'), fill }
    }
    case 'setting':
      return plain('config', 'config-ink')
    case 'backoff': {
      const fill = tile(HATCH, (pen) => {
        pen.fillStyle = token('card')
        pen.fillRect(0, 0, HATCH, HATCH)
        hatch(pen, token('backoff'), 2.6)
      })
      return { ...plain('backoff', 'ink'), fill, edge: token('edge') }
    }
    case 'healthy':
      return plain('ready', 'ready-ink')
    case 'leads':
      return plain('leads', 'leads-ink')
    case 'seeks':
      return plain('kernel', 'kernel-ink')
    case 'collateral': {
      const fill = tile(HATCH, (pen) => crossHatch(pen, token('fail-soft'), token('fail')))
      return { ...plain('fail-soft', 'fail', 'fail'), fill, edge: token('fail') }
    }
    case 'failed':
    case 'fault':
      return { ...plain('fail-soft', 'fail', 'fail'), edge: token('fail') }
  }
}

/** Returns a function that creates repeating patterns at the screen's pixel density. */
function tileMaker(canvas: CanvasRenderingContext2D, density: number): Tile {
  return (size, draw) => {
    const sheet = document.createElement('canvas')
    sheet.width = sheet.height = Math.round(size * density)
    const pen = sheet.getContext('2d')
    if (!pen) return 'transparent'
    pen.scale(sheet.width / size, sheet.height / size)
    draw(pen)
    const pattern = canvas.createPattern(sheet, 'repeat')
    pattern?.setTransform(new DOMMatrix().scale(size / sheet.width, size / sheet.height))
    return pattern ?? 'transparent'
  }
}

function dots(pen: Context2D, surface: string, ink: string): void {
  pen.fillStyle = surface
  pen.fillRect(0, 0, DOTS, DOTS)
  pen.fillStyle = ink
  pen.globalAlpha = 0.3
  pen.beginPath()
  pen.arc(2, 2, 0.9, 0, 2 * Math.PI)
  pen.fill()
}

function dash(pen: Context2D, ink: string): void {
  pen.fillStyle = ink
  pen.fillRect(0, 0, DASH / 2, DASH)
}

/** Draws two crossing sets of thin lines, the pattern of the `collateral` tone. */
function crossHatch(pen: Context2D, surface: string, ink: string): void {
  pen.fillStyle = surface
  pen.fillRect(0, 0, HATCH, HATCH)
  pen.globalAlpha = 0.45
  hatch(pen, ink, 0.8)
  pen.scale(-1, 1)
  pen.translate(-HATCH, 0)
  hatch(pen, ink, 0.8)
}

/** Draws diagonal lines that rise to the right. They extend past the corners so that neighboring tiles join. */
function hatch(pen: Context2D, ink: string, thickness: number): void {
  pen.strokeStyle = ink
  pen.lineWidth = thickness
  pen.beginPath()
  for (const shift of [-HATCH, 0, HATCH]) {
    pen.moveTo(shift - 1, HATCH + 1)
    pen.lineTo(shift + HATCH + 1, -1)
  }
  pen.stroke()
}
