// The colors of a shape that is filled in a tone.

import type { Tone } from '../../base/core/lanes/lane.ts'
import type { Palette } from './palette.ts'

type Colors = readonly [fill: keyof Palette, ink: keyof Palette, line: keyof Palette]

const toneColors: { readonly [tone in Tone]: Colors } = {
  plain: ['card', 'ink', 'edge'],
  pending: ['backoff', 'ink', 'edge'],
  backoff: ['backoff', 'ink', 'edge'],
  changing: ['changing', 'ink', 'changing'],
  kernel: ['kernel', 'kernel-ink', 'kernel'],
  setting: ['config', 'config-ink', 'config'],
  healthy: ['ready', 'ready-ink', 'ready'],
  leads: ['leads', 'leads-ink', 'leads'],
  failed: ['fail', 'on-fail', 'fail'],
  fault: ['fail', 'on-fail', 'fail'],
  collateral: ['fail-soft', 'fail', 'fail'],
}

export function colorsOf(tone: Tone, palette: Palette): { fill: string; ink: string; stroke: string } {
  const [fill, ink, stroke] = toneColors[tone].map((name) => palette[name])
  return { fill, ink, stroke }
}
