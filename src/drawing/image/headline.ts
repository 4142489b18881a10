// The top of an image, as in the page: the situation, the headline, its sentence and caveats, and the user's changes.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { Summary } from '../../analysis/export/summary.ts'
import { explanationLinesOf, formatExplanationLine } from '../../analysis/results/explanations/lines.ts'
import { headlineOf } from '../../analysis/results/headline/headline.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { isMethod } from '../../analysis/results/notes/note.ts'
import type { Headline } from '../../analysis/results/result.ts'
import { milestonesIn } from '../../analysis/results/story/milestones.ts'
import { joinRichText, type RichText } from '../../base/core/text/richText.ts'
import { isLive } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { buildCluster } from '../cluster/build.ts'
import { writeLiveHeadline } from '../cluster/live/headline.ts'
import { TONE_COLORS, TONE_GROUNDS } from '../svg/palette.ts'
import { gap, type ImageBlock, MARGIN, stack } from './block.ts'
import type { Sheet } from './sheet.ts'
import { spansBlock, type TextSpan } from './spans.ts'

/** The headline, the lines below it, and the caveats. */
type Answer = Headline & { readonly details: readonly RichText[]; readonly caveats: RichText }

/** In Cluster, a system to break tells only what has happened by the cursor. */
export const hidesFuture = ({ scenario }: Snapshot): boolean => isLive(scenario) && scenario.view?.tab === 'cluster'

export function shownAnswerOf(snapshot: Snapshot, { notes }: Summary): Answer {
  const { scenario, compared, groups, cursor } = snapshot
  if (!hidesFuture(snapshot)) {
    const caveats = joinRichText(
      notes.filter((note) => !isMethod(note)).map(({ text }) => text),
      ' ',
    )
    const details = explanationLinesOf(snapshot, compared).map(formatExplanationLine)
    return { ...headlineOf(snapshot, compared), details, caveats }
  }
  const variants = compared
    .filter((variant) => variant !== undefined)
    .map((variant) => ({
      name: variantName(scenario, variant),
      activities: buildCluster(snapshot, variant, groups[variant]).activities,
      milestones: milestonesIn(snapshot, variant),
    }))
  const { sentence, details } = writeLiveHeadline(variants, cursor)
  return { sentence, details: [[details]], caveats: [] }
}

export function headlineBlock({ scenario }: Snapshot, summary: Summary, answer: Answer, sheet: Sheet): ImageBlock {
  const { palette } = sheet
  const style = { size: 14, color: palette.ink2 }
  const situation = [
    { ...style, text: summary.title, isBold: true },
    { ...style, text: `${summary.title && ' · '}${labOf(scenario).title}` },
  ]
  return stack([
    linesBlock(situation, 20, sheet),
    sentenceBlock(answer, sheet),
    ...answer.details.map((line) => linesBlock(spansOf(line, { ...style, size: 15 }), 22, sheet)),
    linesBlock(spansOf(answer.caveats, style), 20, sheet),
    gap(summary.changes.length > 0 ? 6 : 0),
    linesBlock(changeSpans(summary, sheet), 22, sheet),
  ])
}

export function sentenceBlock(
  { sentence }: Pick<Headline, 'sentence'>,
  sheet: Sheet,
  { size, lineHeight } = { size: 23, lineHeight: 34 },
): ImageBlock {
  const { palette } = sheet
  const style = { size, isBold: true, color: palette.ink }
  const spans = sentence.map((part) =>
    typeof part === 'string'
      ? { ...style, text: part }
      : { ...style, text: part.text, color: palette[TONE_COLORS[part.tone]], ground: palette[TONE_GROUNDS[part.tone]] },
  )
  return linesBlock(spans, lineHeight, sheet)
}

const linesBlock = (spans: readonly TextSpan[], lineHeight: number, { width }: Sheet): ImageBlock =>
  spansBlock(spans, { x: MARGIN, width: width - 2 * MARGIN, lineHeight })

const spansOf = (text: RichText, style: Omit<TextSpan, 'text'>): TextSpan[] =>
  text.map((piece) =>
    typeof piece === 'string'
      ? { ...style, text: piece }
      : { ...style, text: piece.text, isBold: piece.as === 'strong', isCode: piece.as === 'code' },
  )

/** `Changed: Request timeout 30 s → 5 s`, in the place of the sliders. */
function changeSpans({ changes }: Summary, { palette }: Sheet): TextSpan[] {
  const [quiet, plain] = [palette.ink2, palette.ink].map((color) => ({ size: 14, color }))
  return changes.flatMap(({ label, was, is }, n) => [
    { ...quiet, text: n === 0 ? 'Changed: ' : ' · ' },
    { ...plain, text: label },
    { ...quiet, text: ` ${was} → ` },
    { ...plain, text: is, isBold: true },
  ])
}
