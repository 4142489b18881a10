// How a result is described in detail. A lab overrides the parts that differ (`LabResults.card`).

import { formatDuration } from '../core/text/duration.ts'
import type { RichTextParts } from '../core/text/richText.ts'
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
  paragraphs(result: VariantResult): readonly Toned<RichTextParts>[]
  /** How the result varies with the random seed, or undefined if that adds nothing. */
  seeds(range: SeedRange, result: VariantResult): string | undefined
}

export const defaultCard: ResultCard = {
  paragraphs: ({ sentence, caller, tone }) => [{ text: sentence }, { text: caller, tone }],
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
