// Says how much a result depends on the seed and on the start of the faults.
//
// A variant is repeated with other seeds and fault times. Each of these runs is a sample, and the first sample is the run on
// the screen. The sentences here give the range of the headline's measure, and shares such as "a failure in 12 of 50 runs".
// If chance hardly matters, they say that instead: "50 random seeds give the same result for the …".

import type { Reading } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { seedOf } from '../../base/scenario/variantWorld.ts'
import type { Analysis } from '../results/analysis.ts'
import { formatVariantPrefix } from '../results/headline/variantNames.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { columnNameOf, findShownPrecisionMs } from '../results/measures.ts'
import { rowNameOf } from '../results/outcomes/rowNames.ts'
import { describeShare } from '../results/outcomes/tableRuns.ts'
import type { ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { formatRange } from '../results/table.ts'
import type { VariantGap } from './gap.ts'
import { badRunsOf, type Sample, spreadOf, spreadsOf } from './samples.ts'
import type { CauseSubject } from './subject.ts'

/** A variant with its samples. `subject.index` is the position of the variant in the scenario. */
type SampledVariant = { readonly subject: CauseSubject; readonly samples: readonly Sample[] }

/** A variant whose result depends on chance. `range` is the text for the values of the headline's measure. */
type VaryingVariant = SampledVariant & { readonly range: string }

/** The seed decides a result if the largest value is more than this many times the smallest. */
const DECIDING_RATIO = 2

/**
 * Returns what other seeds show about the compared variants. `sampledVariants` are those of them that were tested, and `gap`
 * is the difference between them, if they have one.
 */
export function describeRoleOfChance(
  run: Run,
  comparedVariants: readonly ComparedVariant[],
  sampledVariants: readonly SampledVariant[],
  gap: VariantGap | undefined,
): NonNullable<Analysis['tested']> {
  const measureId = chooseMainMeasure(run)
  const measure = labOf(run.scenario).measures[measureId]
  const varyingVariants = sampledVariants
    .map((variant) => findVariation(run, variant))
    .filter((variant) => variant !== undefined)
  const isGapUnsteady = gap !== undefined && gap.holds !== 'always'
  const chanceDecides = isGapUnsteady || varyingVariants.some(({ samples }) => decidesResult(samples, measureId, gap))

  if (varyingVariants.length === 0) {
    // The seeds may agree on this measure, and still decide the difference in another.
    const chance = chanceDecides ? '' : describeAgreement(run, sampledVariants)
    return { chance, chanceDecides }
  }

  // Samples can turn on Kafka's random jitter although the scenario has it off. The sentence must then say so.
  const addsJitter = varyingVariants.some(({ samples }) => samples.some((sample) => sample.addsJitter))
  const sentenceStart = `“${measure.column}” in ${describeSamples(sampledVariants)}${addsJitter ? ', with jitter on' : ''}`
  return { chance: describeRanges(sentenceStart, varyingVariants, comparedVariants), chanceDecides }
}

/** Returns the range of the headline's measure in a variant. Returns undefined if chance hardly matters. */
function findVariation(run: Run, variant: SampledVariant): VaryingVariant | undefined {
  const { subject, samples } = variant
  const measureId = chooseMainMeasure(run)
  const spread = spreadsOf(samples)[measureId]
  if (!spread) return undefined
  const badOutcome = describeBadOutcome(run, samples)
  if (!spread.isWide && !badOutcome) return undefined

  const { measures } = labOf(run.scenario)
  const range = formatRange(measures[measureId], spread)
  return { subject, samples, range: badOutcome ? `${range} (${badOutcome})` : range }
}

/** Returns whether chance decides how a variant ends. Without a gap to another variant, a wide range is enough. */
function decidesResult(samples: readonly Sample[], measureId: string, gap: VariantGap | undefined): boolean {
  // `badRunsOf` finds something only if the samples end in different ways, such as some with a failure and some
  // without.
  if (badRunsOf(samples, measureId)) return true
  if (gap) return false
  const spread = spreadOf(samples, measureId)
  return spread !== undefined && spread.max > DECIDING_RATIO * spread.min
}

/** Returns `50 runs with different random seeds`. */
function describeSamples(variants: readonly SampledVariant[]): string {
  const runCount = countRuns(variants)
  if (variesFaultTimes(variants)) return `${runCount} runs with different random seeds and fault times`
  return `${runCount} runs with different random seeds`
}

function countRuns(variants: readonly SampledVariant[]): number {
  return Math.min(...variants.map(({ samples }) => samples.length))
}

function variesFaultTimes(variants: readonly SampledVariant[]): boolean {
  return variants.some(({ samples }) => samples.some(({ delay }) => delay > 0))
}

/** Returns the sentence that says that all samples agree, or an empty string if there is only one run. */
function describeAgreement(run: Run, variants: readonly SampledVariant[]): string {
  if (variants.length === 0 || countRuns(variants) <= 1) return ''
  const measureId = chooseMainMeasure(run)
  const areIdentical = variants.every(({ samples }) => {
    const shownValue = samples[0].readings[measureId]?.value
    return samples.every(({ readings }) => readings[measureId]?.value === shownValue)
  })
  const tolerance = areIdentical ? '' : ', within 10%'
  const column = columnNameOf(run, measureId)
  return `“${column}” is the same in ${describeSamples(variants)}${tolerance}.`
}

/** Completes `sentenceStart`, which names the measure and the samples, with the range of each variant. */
function describeRanges(
  sentenceStart: string,
  varying: readonly VaryingVariant[],
  compared: readonly ComparedVariant[],
): string {
  const [first, second] = varying
  if (first.range === second?.range) return `${sentenceStart}: ${first.range} in both variants.`
  if (compared.length <= 1) return `${sentenceStart}: ${first.range}.`
  const sentences = varying.map((variant) => {
    const name = compared.find(({ index }) => index === variant.subject.index)?.name ?? ''
    return `${formatVariantPrefix({ name })}${variant.range}.`
  })
  return `${sentenceStart}. ${sentences.join(' ')}`
}

/** Returns the worst kind of outcome with its share: `a failure in 12 of 50 runs`. Undefined if all samples end alike. */
function describeBadOutcome(run: Run, samples: readonly Sample[]): string | undefined {
  const worstRuns = badRunsOf(samples, chooseMainMeasure(run))
  if (!worstRuns) return undefined
  const { id } = worstRuns

  function countOutcome(words: string, occursIn: (reading: Reading) => boolean | undefined): string | undefined {
    const runs = samples.filter(({ readings }) => {
      const reading = readings[id]
      return reading && occursIn(reading)
    })
    return runs.length === samples.length ? undefined : `${words} in ${describeShare(runs, samples)}`
  }

  const { unit, column } = labOf(run.scenario).measures[id]
  if (unit === 'count') return countOutcome(lowerFirst(column), ({ value }) => value > 0)
  const example = worstRuns.runs[0].readings[id]
  if (example?.fails) return countOutcome('a failure', ({ fails }) => fails)
  // `atLeast` marks a wait that was still going on at the end of its run.
  if (example?.atLeast) return countOutcome('unfinished', ({ atLeast }) => atLeast)

  // The limit from which a wait is a problem can cut through a group of similar runs. So the share counts all runs whose
  // wait reads as long, and says from which time it counts.
  const shortestBadWaitMs = spreadOf(worstRuns.runs, id)?.min ?? 0
  const limitMs = shortestBadWaitMs - (shortestBadWaitMs % findShownPrecisionMs(shortestBadWaitMs))
  return countOutcome(`a wait of ${formatResultDuration(limitMs)} or more`, ({ value }) => value >= limitMs)
}

/** Returns a sentence about the part of chance in a gap between two variants. Undefined if the same one nearly always does better. */
export function describeChanceIn(run: Run, variants: readonly number[], gap: VariantGap): string | undefined {
  const { measure, holds, tally, differences } = gap
  const haveOwnSeeds = new Set(variants.map((variant) => seedOf(run.scenario, variant))).size > 1
  if (differences.at(0)?.id === 'seed' || (haveOwnSeeds && holds === 'chance'))
    return 'The difference is due to chance, because the variants have different random seeds.'
  if (holds === 'always') return undefined
  // The table can mark another row, so the sentence names its own.
  if (holds === 'chance') return `The difference in “${rowNameOf(run, measure)}” is due to chance.`
  // Without `hasOdds`, the count depends on which timings happened to be sampled, so stating it would mislead.
  if (!tally.hasOdds) return 'The variants differ only in some runs.'
  const differingRuns = tally.wins[0] + tally.wins[1]
  return `The variants differ in ${differingRuns} of ${tally.runs} runs.`
}
