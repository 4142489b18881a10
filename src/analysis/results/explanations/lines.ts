// Chooses the lines that explain a result. The headline says what happened, and these lines say why:
//
//   Writes stop for 15 s
//   A frozen broker keeps its connections open, so the producer does not see an error.
//
// The text comes from the first of two sources that has one:
//
//   1. The answer of the preset, if the run still bears it out (presetAnswer.ts). It is one line for all variants.
//   2. A written explanation, in which the lab's table describes most of the variant's result (reasons.ts).
//
// With the second, each compared variant has its own line, unless their texts are equal. In the user's own comparison, that
// includes texts which differ only in the value of a compared time. A variant for which no entry fits has no line.

import { type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import { changesBetween } from '../comparison/changes.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { nameVariants } from '../headline/statements.ts'
import { formatVariantPrefix } from '../headline/variantNames.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { measuresBySeverity } from '../measures.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import type { Run } from '../run.ts'
import { answerOf, answerWithQuestionOf } from './presetAnswer.ts'
import type { ResultExplanation } from './reasons.ts'
import type { WrittenExplanation } from './table.ts'
import { writtenExplanationOf } from './written.ts'

export type ExplanationLine = WrittenExplanation & {
  /** The variant that the line is about. Undefined if it is about all compared variants. */
  readonly variant?: ComparedVariant | undefined
}

/** Returns the lines for the page and its images. The list can be empty. */
export function explanationLinesOf(run: Run, compared: Compared): ExplanationLine[] {
  const answer = answerWithQuestionOf(run, compared)
  return answer ? [{ text: answer }] : listWrittenLines(run, compared)
}

/** Where the lines stand in a picture. */
export type PlacedExplanations = {
  /** The text in the head of each variant, by its index. Empty if it has none. */
  readonly byVariant: readonly string[]
  /** The lines above all variants: what they have in common, or what is about one that is not drawn. */
  readonly shared: readonly RichText[]
}

export function placeExplanations(run: Run, compared: Compared): PlacedExplanations {
  const byVariant = run.scenario.variants.map(() => '')
  const shared: RichText[] = []
  const onlyVariant = run.scenario.variants.length === 1 ? 0 : undefined
  for (const line of explanationLinesOf(run, compared)) {
    const variant = line.variant?.index ?? onlyVariant
    if (variant !== undefined && compared.includes(variant)) byVariant[variant] = line.text
    else shared.push(formatExplanationLine(line))
  }
  return { byVariant, shared }
}

/** Returns the lines for a report, as plain text. The list can be empty. */
export function writtenTextsOf(run: Run, compared: Compared): string[] {
  const answer = answerOf(run, compared)
  return answer ? [answer] : listWrittenLines(run, compared).map((line) => toPlainText(formatExplanationLine(line)))
}

function listWrittenLines(run: Run, compared: Compared): ExplanationLine[] {
  const shared = findSharedExplanation(run, compared)
  if (shared) return [shared]
  const lines = nameVariants(run.scenario, compared).map((variant) => ({
    text: '',
    ...explainHeadlineIn(run, variant.index),
    variant,
  }))
  // Empty lines are dropped last, so that a text about only one of two variants keeps that variant's name.
  return mergeEqualLines(lines).filter(({ text }) => text !== '')
}

/** Returns the lab's explanations that those lines consist of, so that the rest of a report need not repeat them. */
export function listToldExplanations(run: Run, compared: Compared): string[] {
  if (answerOf(run, compared)) return []
  const texts = nameVariants(run.scenario, compared).map(({ index }) => explainHeadlineIn(run, index)?.text)
  return texts.filter((text) => text !== undefined)
}

/** Returns the explanation that both of the user's variants get if the lab leaves out the values of the compared times. */
function findSharedExplanation(run: Run, compared: Compared): WrittenExplanation | undefined {
  const pair = findOwnComparison(run.scenario, compared)
  if (!pair) return undefined
  const comparedKeys: string[] = []
  for (const change of changesBetween(run.scenario, pair)) {
    if (change.kind !== 'input' || change.input.bounds?.unit !== 'ms') continue
    comparedKeys.push(change.id, change.input.keyIn?.(run.scenario, pair[1]) ?? change.id)
  }
  if (comparedKeys.length === 0) return undefined
  const [first, second] = pair.map((variant) => explainHeadlineIn(run, variant, comparedKeys))
  return first?.text === second?.text ? first : undefined
}

/** Returns the explanation of the headline's measure in one variant, or undefined if the lab's table has none. */
function explainHeadlineIn(
  run: Run,
  variant: number,
  comparedKeys: readonly string[] = [],
): ResultExplanation | undefined {
  return writtenExplanationOf(run, variant, chooseExplainedMeasure(run, variant), comparedKeys)
}

/** Returns the headline's measure. A variant to which that does not apply has its most serious one. */
export function chooseExplainedMeasure(run: Run, variant: number): string {
  const mainId = chooseMainMeasure(run)
  return run.readings[variant][mainId] ? mainId : (measuresBySeverity(run, [variant]).at(0) ?? mainId)
}

/** Returns a line's text, after the name of its variant in bold. */
export function formatExplanationLine({ text, variant }: ExplanationLine): RichText {
  if (!variant) return [text]
  return [strong(formatVariantPrefix(variant)), text]
}

/** Returns one line without a name if all variants have the same text, and otherwise the lines as they are. */
function mergeEqualLines(lines: ExplanationLine[]): ExplanationLine[] {
  const [firstLine] = lines
  const areEqual = lines.every(({ text }) => text === firstLine.text)
  return areEqual ? [{ ...firstLine, variant: undefined }] : lines
}
