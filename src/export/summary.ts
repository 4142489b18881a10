// What the image and the Markdown card say about a run.

import { toPlainText } from '../core/text/richText.ts'
import { headlineOf, headlineText } from '../results/headline.ts'
import { shortResultsOf } from '../results/measures.ts'
import { reasonOf } from '../results/reason.ts'
import type { ResultTone } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { runLengthNote } from '../results/runLength.ts'
import { describeScenario } from '../results/transcript.ts'
import { variantName } from '../results/variantNames.ts'
import { describeFault } from '../scenario/faultTexts.ts'
import { shownTitle } from '../scenario/findPreset.ts'
import { isFaultEnabledIn } from '../scenario/variantWorld.ts'
import { type Difference, differencesOf, sharedValuesOf } from './differences.ts'
import type { Snapshot } from './snapshot.ts'

/** Plain text, not escaped. The title, the chance, the note and an outcome can be empty. */
export type Summary = {
  readonly title: string
  readonly headline: string
  readonly reason: string
  /** What other seeds show. */
  readonly chance: string
  /** What a longer run shows. */
  readonly note: string
  /** The cluster, the workload, the faults and the changed values that all variants share. */
  readonly setup: readonly string[]
  readonly variants: readonly {
    readonly name: string
    readonly figure: string
    readonly outcome: string
    /** The range over seeds, if the seed matters. */
    readonly range: string
    readonly tone: ResultTone
  }[]
  readonly differences: readonly Difference[]
}

/** The headline is about the compared variants, and each result is that of the variant's band in the timeline. */
export function summaryOf(snapshot: Snapshot): Summary {
  const { scenario, compared } = snapshot
  const headline = headlineOf(snapshot, compared)
  const results = shortResultsOf(snapshot)
  return {
    title: shownTitle(scenario),
    note: runLengthNote(snapshot, compared) ?? '',
    setup: setupOf(snapshot),
    headline: headlineText(headline),
    reason: toPlainText(reasonOf(snapshot, compared)),
    chance: snapshot.analysis?.details?.chance ?? '',
    variants: results.map(({ figure, outcome, tone }, index) => ({
      name: variantName(scenario, index),
      figure,
      outcome,
      range: snapshot.analysis?.details?.variants[index].range ?? '',
      tone,
    })),
    differences: differencesOf(snapshot),
  }
}

function setupOf(run: Run): string[] {
  const { scenario } = run
  const { variants, world, lab } = scenario
  const faults = world.faults
    .filter((fault, index) => variants.every((variant) => isFaultEnabledIn(variant, index, fault)))
    .map((fault) => describeFault(fault, world.nodes, lab))
  const values = sharedValuesOf(scenario)
  return [
    ...describeScenario(run),
    ...(faults.length > 0 ? [`${faults.length > 1 ? 'Faults' : 'Fault'}: ${faults.join('; ')}.`] : []),
    ...(values.length > 0 ? [`Not at the default: ${values.join(', ')}.`] : []),
  ]
}
