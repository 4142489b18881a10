// Says how much a result depends on the seed and on the start of the faults.
//
// A variant is repeated with other seeds and fault times. Each of these runs is a sample, and the first sample is the run on
// the screen. The sentences here give the range of the headline's measure, and shares such as "a failure in 12 of 50 runs".
// If chance hardly matters, they say that instead: "50 random seeds give the same result for the …".

import type { Reading } from '../../base/core/measure.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Analysis, Sometimes } from '../results/analysis.ts'
import { formatVariantPrefix } from '../results/headline/comparedNames.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { columnNameOf } from '../results/measures.ts'
import type { ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { formatRange } from '../results/table.ts'
import { readingGain } from './gain.ts'
import type { VariantGap } from './gap.ts'
import { badRunsOf, describeShare, type Sample, spreadOf, spreadsOf, worstOf } from './samples.ts'
import { findOccasionalProblem } from './sometimes.ts'
import type { CauseSubject } from './subject.ts'

/** A variant with its samples. `subject.index` is the position of the variant in the scenario. */
type SampledVariant = { readonly subject: CauseSubject; readonly samples: readonly Sample[] }

/** A variant whose result depends on chance. `range` is the text for the values of the headline's measure. */
type VaryingVariant = SampledVariant & { readonly range: string; readonly worst: Sample }

/** A problem of one variant that only some runs have. It gets a note of its own, which states its share. */
type NotedProblem = Sometimes & ComparedVariant

/** The worst kind of outcome among the samples. */
type BadOutcome = {
  /** The id of the measure that shows it. */
  readonly id: string
  /** All samples of which its words are true. */
  readonly runs: readonly Sample[]
  /** For example, `12 of 50 runs`. */
  readonly share: string
  /** For example, `a failure in 12 of 50 runs`. */
  readonly text: string
  /** The same as a sentence. */
  readonly sentence: string
}

/** The seed decides a result if the largest value is more than this many times the smallest. */
const DECIDING_RATIO = 2
/** A bad run is typical if this fraction of the runs is like it. */
const TYPICAL_FRACTION = 0.8

/**
 * Returns what other seeds show about the compared variants. `sampledVariants` are those of them that were tested, and `gap`
 * is the difference between them, if they have one.
 */
export function describeRoleOfChance(
  run: Run,
  comparedVariants: readonly ComparedVariant[],
  sampledVariants: readonly SampledVariant[],
  gap: VariantGap | undefined,
  notedProblem: NotedProblem | undefined,
): NonNullable<Analysis['tested']> {
  const measureId = chooseMainMeasure(run)
  const measure = labOf(run.scenario).measures[measureId]
  const varyingVariants = sampledVariants
    .map((variant) => findVariation(run, variant, notedProblem))
    .filter((variant) => variant !== undefined)
  const isGapUnsteady = gap !== undefined && gap.holds !== 'always'
  const chanceDecides = isGapUnsteady || varyingVariants.some(({ samples }) => decidesResult(samples, measureId, gap))

  if (varyingVariants.length === 0) {
    // The seeds may agree on this measure, and still decide the difference in another.
    const chance = chanceDecides ? '' : describeAgreement(run, sampledVariants)
    return { chance, chanceDecides, worst: undefined }
  }

  // Samples can turn on Kafka's random jitter although the scenario has it off. The sentence must then say so.
  const addsJitter = varyingVariants.some(({ samples }) => samples.some((sample) => sample.addsJitter))
  const sentenceStart = `“${measure.column}” in ${describeSamples(sampledVariants)}${addsJitter ? ', with jitter on' : ''}`
  // This finds the worst sample of all variants. `readingGain` is negative if its second reading is the worse one.
  const [{ worst }] = varyingVariants.toSorted((a, b) =>
    readingGain(measure, b.worst.readings[measureId], a.worst.readings[measureId]),
  )
  const isWorstShown = worst.index === 0
  return {
    chance: describeRanges(sentenceStart, varyingVariants, comparedVariants),
    chanceDecides,
    worst: isWorstShown ? undefined : worst,
  }
}

/** Returns the range of the headline's measure in a variant, and its worst run. Returns undefined if chance hardly matters. */
function findVariation(
  run: Run,
  variant: SampledVariant,
  notedProblem: NotedProblem | undefined,
): VaryingVariant | undefined {
  const { subject, samples } = variant
  const measureId = chooseMainMeasure(run)
  const spread = spreadsOf(samples)[measureId]
  if (!spread) return undefined
  const badOutcome = badOutcomeOf(run, samples)
  if (!spread.isWide && !badOutcome) return undefined

  const { measures } = labOf(run.scenario)
  let range = formatRange(measures[measureId], spread)
  if (badOutcome) {
    // The share is not repeated if the note about an occasional problem is about this variant, or states the same
    // share.
    const isShareNoted = subject.index === notedProblem?.index || badOutcome.share === notedProblem?.share
    if (!isShareNoted) range += ` (${badOutcome.text})`
  }
  return { subject, samples, range, worst: worstOf(samples, measures, measureId) }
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

/** Returns the worst kind of outcome among the samples, or undefined if all of them end alike. */
export function badOutcomeOf(run: Run, samples: readonly Sample[]): BadOutcome | undefined {
  const worstRuns = badRunsOf(samples, chooseMainMeasure(run))
  if (!worstRuns) return undefined
  const { id } = worstRuns

  /**
   * Returns the samples in which an outcome occurs, with their share. Undefined if all samples have it. `words` name the
   * outcome briefly, and `noun` names it in a sentence.
   */
  function countOutcome(
    words: string,
    noun: string,
    occursIn: (reading: Reading) => boolean | undefined,
  ): BadOutcome | undefined {
    const runs = samples.filter(({ readings }) => {
      const reading = readings[id]
      return reading && occursIn(reading)
    })
    if (runs.length === samples.length) return undefined
    const share = describeShare(runs, samples)
    const sentence = `The simulation finds ${noun} in ${share} with different random timing.`
    return { id, runs, share, text: `${words} in ${share}`, sentence }
  }

  const { unit, column, label } = labOf(run.scenario).measures[id]
  if (unit === 'count') return countOutcome(lowerFirst(column), lowerFirst(label), ({ value }) => value > 0)
  const example = worstRuns.runs[0].readings[id]
  if (example?.fails) return countOutcome('a failure', 'a failure', ({ fails }) => fails)
  // `atLeast` marks a wait that was still going on at the end of its run.
  if (example?.atLeast) return countOutcome('unfinished', 'an unfinished wait', ({ atLeast }) => atLeast)
  const shortestBadWaitMs = spreadOf(worstRuns.runs, id)?.min ?? 0
  return countOutcome('a long wait', 'a long wait', ({ value }) => value >= shortestBadWaitMs)
}

/** Returns a sentence that says how many runs end badly if the run on the screen could mislead, and otherwise undefined. */
export function badShareOf(run: Run, samples: readonly Sample[]): string | undefined {
  const badOutcome = badOutcomeOf(run, samples)
  if (!badOutcome) return undefined
  const { id, runs, sentence } = badOutcome
  const isShownRunBad = runs.includes(samples[0])
  if (isShownRunBad) {
    const isTypical = runs.length >= TYPICAL_FRACTION * samples.length
    return isTypical ? undefined : sentence
  }
  if (labOf(run.scenario).measures[id].unit === 'count') return sentence
  // Other runs can have a wait that is only a little longer, and already counts as long. That needs no warning.
  return findOccasionalProblem(run, samples) ? sentence : undefined
}

/** Returns a sentence about the part of chance in a gap between two variants. Undefined if the same one nearly always does better. */
export function describeChanceIn({ holds, tally, differences }: VariantGap): string | undefined {
  if (differences.at(0)?.id === 'seed')
    return 'The difference is due to chance, because the variants have different random seeds.'
  if (holds === 'always') return undefined
  if (holds === 'chance') return 'The difference between the variants is due to chance.'
  // Without `hasOdds`, the count depends on which timings happened to be sampled, so stating it would mislead.
  if (!tally.hasOdds) return 'The variants differ only in some runs.'
  const differingRuns = tally.wins[0] + tally.wins[1]
  return `The variants differ in ${differingRuns} of ${tally.runs} runs.`
}
