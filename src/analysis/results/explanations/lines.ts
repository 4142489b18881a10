// Chooses the lines below the headline. The headline says what happened, and these lines say why:
//
//   Writes stop for 15 s
//   At 14 s, broker 2 becomes the leader of partition 0. The wait ends only after the second request timeout expires at 20 s.
//
// The text comes from the first of three sources that has one:
//
//   1. The answer of the preset, if the run still bears it out (presetAnswer.ts). It is one line for all variants.
//   2. A written explanation, which is an entry of the lab's table that fits the variant's run (table.ts).
//   3. A fallback that is put together from the events of the run, as in the example (fallback.ts).
//
// With the last two, each compared variant has its own line, unless their texts are equal. In the user's own comparison,
// that includes texts which differ only in the value of a compared time.

import { memoize } from '../../../base/core/memoize.ts'
import { type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
import { changesBetween } from '../comparison/changes.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { formatVariantPrefix } from '../headline/comparedNames.ts'
import { headlineVariantsOf, withWorstVariant } from '../headline/worstVariant.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { storyMeasureOf } from '../story/story.ts'
import type { ShownRun } from '../view.ts'
import { fallbackExplanationOf } from './fallback.ts'
import { answerOf, answerWithQuestionOf } from './presetAnswer.ts'
import type { WrittenExplanation } from './table.ts'

export type ExplanationLine = WrittenExplanation & {
  /** The variant that the line is about. Undefined if it is about all compared variants. */
  readonly variant?: ComparedVariant | undefined
  /** No entry of the lab's table fits, so the text only says how the wait ended. */
  readonly isFallback?: boolean
}

/** A note below the lines has Kafka's own reason. */
const REJECTED_SETTINGS: WrittenExplanation = {
  text: 'Kafka rejects these settings, so a real client would fail before anything in the picture could happen.',
}

/** Returns the known explanations of one variant's run, by measure. The lanes, the page and its images all ask for them. */
const getCache = memoize((_: Run['readings'][number]) => new Map<string, WrittenExplanation | undefined>())

/** Returns the lines for the page and its images. There is always at least one. */
export function explanationLinesOf(run: ShownRun, compared: Compared): ExplanationLine[] {
  const answer = answerWithQuestionOf(run, compared)
  if (answer) return [{ text: answer }]

  // The lines explain the measure that the headline starts with.
  const measureId = storyMeasureOf(run, compared)
  const shared = findSharedExplanation(run, compared, measureId)
  if (shared) return [shared]
  const lines = headlineVariantsOf(run, compared).map((variant): ExplanationLine => {
    const written = writtenExplanationOf(run, variant.index, measureId)
    if (written) return { ...written, variant }
    const fallback = fallbackExplanationOf(run, compared, variant.index)
    return { ...fallback, variant, isFallback: true }
  })
  return mergeEqualLines(lines)
}

/**
 * Returns the lines for a report, as plain text. They have no fallback, because a report also has the cause that trials
 * have found. So the list can be empty.
 */
export function writtenTextsOf(run: Run, compared: Compared): string[] {
  const answer = answerOf(run, compared)
  if (answer) return [answer]

  const measureId = storyMeasureOf(run, compared)
  const shared = findSharedExplanation(run, compared, measureId)
  if (shared) return [shared.text]
  const lines = headlineVariantsOf(run, compared).map((variant) => {
    const text = writtenExplanationOf(run, variant.index, measureId)?.text ?? ''
    return { text, variant }
  })
  // Empty lines are dropped last, so that a text about only one of two variants keeps that variant's name.
  const linesWithText = mergeEqualLines(lines).filter(({ text }) => text !== '')
  return linesWithText.map((line) => toPlainText(formatExplanationLine(line)))
}

/** Returns the explanation that both of the user's variants get if the lab leaves out the values of the compared times. */
function findSharedExplanation(run: Run, compared: Compared, measureId: string): WrittenExplanation | undefined {
  const pair = findOwnComparison(run.scenario, withWorstVariant(run, compared))
  if (!pair) return undefined
  const comparedKeys: string[] = []
  for (const change of changesBetween(run.scenario, pair)) {
    if (change.kind !== 'input' || change.input.bounds?.unit !== 'ms') continue
    comparedKeys.push(change.id, change.input.keyIn?.(run.scenario, pair[1]) ?? change.id)
  }
  if (comparedKeys.length === 0) return undefined
  const [first, second] = pair.map((variant) => writtenExplanationOf(run, variant, measureId, comparedKeys))
  return first?.text === second?.text ? first : undefined
}

/** Returns the entry of the lab's table that explains a measure in one variant, or undefined if none fits. */
export function writtenExplanationOf(
  run: Run,
  variant: number,
  measureId: string,
  comparedKeys: readonly string[] = [],
): WrittenExplanation | undefined {
  if (rejectedClientOf(run.scenario, variant)) return REJECTED_SETTINGS
  // A run that has stopped early has no result to explain.
  if (isStopped(run, variant)) return undefined

  const readings = run.readings[variant]
  const cache = getCache(readings)
  const cacheKey = [measureId, ...comparedKeys].join()
  if (cache.has(cacheKey)) return cache.get(cacheKey)
  const scenario = variantAlone(run.scenario, variant)
  const explanation = run.model.explain?.({
    trace: run.traces[variant],
    scenario,
    measure: measureId,
    readings,
    comparedKeys,
  })
  cache.set(cacheKey, explanation)
  return explanation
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
