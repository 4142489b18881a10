// The slide with the verdicts of a document's claims. Sizes are in pixels.

import type { ListedVerdict, VerdictSlide } from '../../../analysis/documents/verdictSlide.ts'
import { TONE_COLORS, TONE_GROUNDS } from '../../svg/palette.ts'
import { gap, type ImageBlock, MARGIN, stack } from '../block.ts'
import type { Sheet } from '../sheet.ts'
import { spansBlock } from '../spans.ts'
import type { SvgImage, SvgOptions } from '../svg.ts'
import { slideOf } from './slide.ts'

/** The claims start to the right of the longest label. */
const CLAIM_X = 200
/** The spaces above each claim, from roomy to tight. */
const SPACES = [28, 20, 14, 8, 2]

export function toVerdictSlide(
  { caption, text, verdicts }: VerdictSlide,
  options: Pick<SvgOptions, 'theme'>,
): SvgImage {
  const versions = SPACES.map((space) => ({
    draw: (sheet: Sheet) => stack(verdicts.flatMap((verdict) => [gap(space), verdictBlock(verdict, sheet)])),
  }))
  return slideOf({ caption, sentence: [text] }, { versions }, options)
}

function verdictBlock({ label, tone, title, condition = '' }: ListedVerdict, { width, palette }: Sheet): ImageBlock {
  const look = { size: 16, isBold: true, color: palette[TONE_COLORS[tone]], ground: palette[TONE_GROUNDS[tone]] }
  const verdict = spansBlock([{ ...look, text: label }], { x: MARGIN, width: CLAIM_X, lineHeight: 24 })
  const column = { x: CLAIM_X, width: width - CLAIM_X - MARGIN }
  const claim = stack([
    spansBlock([{ text: title, size: 18, color: palette.ink }], { ...column, lineHeight: 24 }),
    spansBlock([{ text: condition, size: 14, color: palette.ink2 }], { ...column, lineHeight: 19 }),
  ])
  return { xml: verdict.xml + claim.xml, height: claim.height }
}
