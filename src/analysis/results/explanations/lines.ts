// The lines below the headline, which say why the run went this way. Each compared variant has one, or both share one.

import { memoize } from '../../../base/core/memoize.ts'
import { type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
import { labelOf } from '../headline/comparedNames.ts'
import { headlineVariantsOf } from '../headline/worstVariant.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { storyMeasureOf } from '../story/story.ts'
import type { ShownRun } from '../view.ts'
import { fallbackExplanationOf } from './fallback.ts'
import { answerOf, withQuestion } from './presetAnswer.ts'
import type { WrittenExplanation } from './table.ts'

export type ExplanationLine = WrittenExplanation & {
  /** Undefined if the line is about all compared variants. */
  readonly variant?: ComparedVariant | undefined
  /** No entry of the lab's table fits, so the text only says how the wait ended. */
  readonly isFallback?: boolean
}

/** Returns the lines for the page and its images. There is always at least one. */
export function explanationLinesOf(run: ShownRun, compared: Compared): ExplanationLine[] {
  const answer = answerOf(run, compared)
  if (answer) return [{ text: withQuestion(answer, run.scenario) }]
  const measure = storyMeasureOf(run, compared)
  const lines = headlineVariantsOf(run, compared).map((variant): ExplanationLine => {
    const written = writtenExplanationOf(run, variant.index, measure)
    if (written) return { ...written, variant }
    return { ...fallbackExplanationOf(run, compared, variant.index), variant, isFallback: true }
  })
  return joinEqualLines(lines)
}

/** Returns the written lines as plain text. It is empty if the lab has none for this run. A report has the tested cause as well, so it needs no fallback. */
export function writtenTextsOf(run: Run, compared: Compared): string[] {
  const answer = answerOf(run, compared)
  if (answer) return [answer]
  const measure = storyMeasureOf(run, compared)
  const lines = headlineVariantsOf(run, compared).map((variant) => {
    const text = writtenExplanationOf(run, variant.index, measure)?.text ?? ''
    return { text, variant }
  })
  return joinEqualLines(lines)
    .filter(({ text }) => text !== '')
    .map((line) => toPlainText(formatExplanationLine(line)))
}

/** Returns a line's text, after the name of its variant in bold. */
export function formatExplanationLine({ text, variant }: ExplanationLine): RichText {
  if (!variant) return [text]
  return [strong(labelOf(variant)), text]
}

/** Returns one line without a name if all variants have the same text. */
function joinEqualLines(lines: readonly ExplanationLine[]): ExplanationLine[] {
  const [first] = lines
  const isShared = lines.every(({ text }) => text === first.text)
  return isShared ? [{ ...first, variant: undefined }] : [...lines]
}

/** A note below the lines has Kafka's own reason. */
const REJECTED: WrittenExplanation = {
  text: 'Kafka rejects these settings, so a real client would fail before anything in the picture could happen.',
}

/** The explanations of a run by measure. The lanes, the page and its images all ask for them. */
const cacheOf = memoize((_: Run['readings'][number]) => new Map<string, WrittenExplanation | undefined>())

/** Returns the entry of the lab's table for one variant. A run that has stopped early has no result to explain. */
export function writtenExplanationOf(run: Run, variant: number, measure: string): WrittenExplanation | undefined {
  if (rejectedClientOf(run.scenario, variant)) return REJECTED
  if (isStopped(run, variant)) return undefined
  const readings = run.readings[variant]
  const cache = cacheOf(readings)
  if (!cache.has(measure)) {
    const scenario = variantAlone(run.scenario, variant)
    cache.set(measure, run.model.explain?.({ trace: run.traces[variant], scenario, measure, readings }))
  }
  return cache.get(measure)
}
