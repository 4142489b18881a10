// The top of an image, as in the page: the situation, the headline, a note that it must not hide, and the user's changes.

import { headlineOf } from '../../analysis/answer/lead.ts'
import {
  describePicture,
  formatVerdictLabel,
  formatVerdicts,
  listVerdictLines,
  type VerdictLine,
} from '../../analysis/answer/words.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { Summary } from '../../analysis/export/summary.ts'
import { placeExplanations } from '../../analysis/results/explanations/lines.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { isAlarming, isMethod, type Note } from '../../analysis/results/notes/note.ts'
import { delayOfFault } from '../../analysis/results/outcomes/tableRuns.ts'
import type { Headline } from '../../analysis/results/result.ts'
import { milestonesIn } from '../../analysis/results/story/milestones.ts'
import { joinRichText, type RichText, strong } from '../../base/core/text/richText.ts'
import { isLive } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { buildCluster } from '../cluster/build.ts'
import { writeLiveHeadline } from '../cluster/live/headline.ts'
import { TONE_COLORS, TONE_GROUNDS } from '../svg/palette.ts'
import { gap, type ImageBlock, MARGIN, stack } from './block.ts'
import type { Sheet } from './sheet.ts'
import { spansBlock, type TextSpan } from './spans.ts'

type ImageAnswer = Headline & {
  /** The lines Gain and Cost, which take the place of the sentence in a comparison. */
  readonly verdicts?: readonly VerdictLine[]
  /** The lines that are about all variants. */
  readonly details: readonly RichText[]
  /** The sentence in the head of each variant. */
  readonly explanations: readonly string[]
  /** The notes above the picture, and those below it. */
  readonly alarms: RichText
  readonly caveats: RichText
}

const joinNotes = (notes: readonly Note[]): RichText =>
  joinRichText(
    notes.map(({ text }) => text),
    ' ',
  )

/** In Cluster, a system to break tells only what has happened by the cursor. */
export const hidesFuture = ({ scenario }: Snapshot): boolean => isLive(scenario) && scenario.view?.tab === 'cluster'

export function shownAnswerOf(snapshot: Snapshot, { notes }: Summary): ImageAnswer {
  const { scenario, compared, groups, cursor } = snapshot
  if (!hidesFuture(snapshot)) {
    const { claim } = snapshot
    const { shared, byVariant } = placeExplanations(snapshot, compared)
    const shownNotes = notes.filter((note) => !isMethod(note))
    return {
      ...chooseTop(snapshot),
      details: claim ? [[strong(claim.verdict), ` ${claim.reason}`]] : [...describeDrawnRun(snapshot), ...shared],
      explanations: claim ? [] : byVariant,
      alarms: joinNotes(shownNotes.filter(isAlarming)),
      caveats: joinNotes(shownNotes.filter((note) => !isAlarming(note))),
    }
  }
  const variants = compared
    .filter((variant) => variant !== undefined)
    .map((variant) => ({
      name: variantName(scenario, variant),
      activities: buildCluster(snapshot, variant, groups[variant]).activities,
      milestones: milestonesIn(snapshot, variant),
    }))
  const { sentence, details } = writeLiveHeadline(variants, cursor)
  return { sentence, details: [[details]], explanations: [], alarms: [], caveats: [] }
}

function chooseTop(snapshot: Snapshot): Pick<ImageAnswer, 'sentence' | 'verdicts'> {
  if (snapshot.claim) return { sentence: [snapshot.claim.text] }
  const { comparison } = snapshot
  if (!comparison) return headlineOf(snapshot, snapshot.compared)
  return { sentence: [formatVerdicts(comparison)], verdicts: listVerdictLines(comparison) }
}

/** Gain and Cost have the figures of the table, so the picture below them says that it is one run. */
function describeDrawnRun(snapshot: Snapshot): RichText[] {
  const { comparison } = snapshot
  return comparison ? [[describePicture(comparison, snapshot.chosenCase?.situation, delayOfFault(snapshot))]] : []
}

function verdictBlock(line: VerdictLine, sheet: Sheet): ImageBlock {
  const { palette } = sheet
  const isMeasured = line.side?.kind === 'measured'
  const markedTone = line.label === 'Gain' ? 'good' : 'bad'
  const tone = isMeasured ? markedTone : 'plain'
  const spans = [
    {
      text: formatVerdictLabel(line),
      size: 15,
      isBold: true,
      color: palette[TONE_COLORS[tone]],
      ground: palette[TONE_GROUNDS[tone]],
    },
    { text: ` ${line.text} `, size: isMeasured ? 19 : 15, isBold: isMeasured, color: palette.ink },
    { text: line.qualifier, size: 15, color: palette.ink2 },
  ]
  return linesBlock(spans, 30, sheet)
}

export function headlineBlock(
  { scenario, claim }: Snapshot,
  summary: Summary,
  answer: ImageAnswer,
  sheet: Sheet,
): ImageBlock {
  const { palette } = sheet
  const style = { size: 14, color: palette.ink2 }
  const situation = [
    { ...style, text: claim?.source ?? summary.title, isBold: true },
    { ...style, text: `${summary.title && ' · '}${labOf(scenario).title}` },
  ]
  return stack([
    linesBlock(situation, 20, sheet),
    ...(answer.verdicts?.map((line) => verdictBlock(line, sheet)) ?? [sentenceBlock(answer, sheet)]),
    linesBlock(spansOf(answer.alarms, { ...style, color: palette.ink }), 20, sheet),
    ...answer.details.map((line) => linesBlock(spansOf(line, style), 20, sheet)),
    gap(summary.changes.length > 0 ? 6 : 0),
    linesBlock(changeSpans(summary, sheet), 22, sheet),
  ])
}

/** The notes below the picture. */
export const notesBlock = ({ caveats }: ImageAnswer, sheet: Sheet): ImageBlock =>
  linesBlock(spansOf(caveats, { size: 13, color: sheet.palette.ink2 }), 20, sheet)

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
