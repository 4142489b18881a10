// What the image and the Markdown card say about a run.

import { letterOf } from '../core/text/letter.ts'
import { toPlainText } from '../core/text/richText.ts'
import { labOf } from '../labs/lab.ts'
import { headlineOf, headlineText } from '../results/answer.ts'
import type { ResultTone } from '../results/result.ts'
import { type Difference, differencesOf } from './differences.ts'
import type { Snapshot } from './snapshot.ts'

/** Plain text, not escaped. The title, the reason and an outcome can be empty. */
export type Summary = {
  readonly title: string
  readonly headline: string
  readonly reason: string
  readonly variants: readonly {
    readonly letter: string
    readonly name: string
    readonly figure: string
    readonly outcome: string
    readonly tone: ResultTone
  }[]
  readonly differences: readonly Difference[]
}

/** The headline is about the compared variants, and each result is that of the variant's band in the timeline. */
export function summaryOf({ scenario, traces, compared }: Pick<Snapshot, 'scenario' | 'traces' | 'compared'>): Summary {
  const headline = headlineOf(scenario, traces, compared)
  const results = labOf(scenario).results.shortResults(scenario, traces)
  return {
    title: scenario.title,
    headline: headlineText(headline),
    reason: toPlainText(headline.reason),
    variants: results.map(({ figure, outcome, tone }, index) => ({
      letter: letterOf(index),
      name: scenario.variants[index].name,
      figure,
      outcome,
      tone,
    })),
    differences: differencesOf(scenario),
  }
}
