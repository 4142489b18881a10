// What the card of a variant says about its result. A lab overrides the parts that differ (`LabResults.card`).

import { formatDuration } from '../core/text/duration.ts'
import type { RichTextParts } from '../core/text/richText.ts'
import { toPlainText } from '../core/text/richText.ts'
import type { VariantResult } from './result.ts'

type Toned<Text> = { readonly text: Text; readonly tone?: VariantResult['tone'] }

/** The smallest and largest headline over random seeds, in ms. `never`: how many seeds had none before `until`. */
export type SeedRange = {
  readonly least: number
  readonly most: number
  readonly never: number
  readonly seeds: number
  readonly until: number
}

export type ResultCard = {
  /** The figure is followed by words, and needs a line of its own. */
  readonly longFigure: boolean
  paragraphs(result: VariantResult): readonly Toned<RichTextParts>[]
  /** The outcome in a few words, for narrow screens. */
  outcome(result: VariantResult): Toned<string>
  /** How the result varies with the random seed, or undefined if that adds nothing. */
  seeds(range: SeedRange, result: VariantResult): string | undefined
}

export const firstClause = (text: RichTextParts): string => toPlainText(text).split(/[:;]/)[0] ?? ''

export const defaultCard: ResultCard = {
  longFigure: false,
  paragraphs: ({ sentence, caller, tone }) => [{ text: sentence }, { text: caller, tone }],
  outcome: ({ caller, tone }) => ({ text: firstClause(caller), tone }),
  seeds({ least, most, never, seeds, until }, { of }) {
    if (least === most && never === 0) return `No variation over ${seeds} random seeds`
    const longest = of === undefined ? `more than ${formatDuration(until)}` : 'never'
    return `${seeds} random seeds: ${formatDuration(least)} to ${never > 0 ? longest : formatDuration(most)}`
  },
}

/** For results about records: the tone belongs to what happened to them, not to what the caller saw. */
export const recordParagraphs: ResultCard['paragraphs'] = ({ sentence, caller, tone, callerTone }) => [
  { text: sentence, tone },
  { text: caller, tone: callerTone },
]
