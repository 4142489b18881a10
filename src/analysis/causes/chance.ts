// Says how much a result depends on the seed and on the start of the faults.

import type { Reading } from '../../base/core/measure.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Analysis, Sometimes } from '../results/analysis.ts'
import { labelOf } from '../results/headline/comparedNames.ts'
import { measureOf } from '../results/measures.ts'
import type { ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { formatRange } from '../results/table.ts'
import { readingGain } from './gain.ts'
import type { VariantGap } from './gap.ts'
import { badRunsOf, describeShare, type Sample, spreadOf, spreadsOf, worstOf } from './samples.ts'
import { sometimesOf } from './sometimes.ts'
import type { CauseSubject } from './subject.ts'

type Sampled = { readonly subject: CauseSubject; readonly samples: readonly Sample[] }

/** The seed decides a result if the largest value is this many times the smallest. */
const DECIDING_RATIO = 2
/** A bad run is typical if this fraction of the runs is like it. */
const TYPICAL = 0.8

/** The range of the headline's measure, and the worst run. Undefined if chance hardly matters. */
function variationOf(
  run: Run,
  samples: readonly Sample[],
  main: string,
  isStated: (share: string) => boolean,
): { range: string; worst: Sample } | undefined {
  const spread = spreadsOf(samples)[main]
  const bad = badOutcomeOf(run, samples)
  if (!spread || !(spread.isWide || bad)) return undefined
  const { measures } = labOf(run.scenario)
  const range = formatRange(measures[main], spread)
  return {
    range: bad && !isStated(bad.share) ? `${range} (${bad.text})` : range,
    worst: worstOf(samples, measures, main),
  }
}

/** `text` is `a failure in 12 of 50 runs`, and `runs` are those 12. `id` is that of the measure. */
type BadOutcome = {
  readonly id: string
  readonly runs: readonly Sample[]
  readonly share: string
  readonly text: string
}

/** The worst kind of outcome. Its share counts each run of which its words are true. Undefined if all runs have it. */
export function badOutcomeOf(run: Run, samples: readonly Sample[]): BadOutcome | undefined {
  const bad = badRunsOf(samples, measureOf(run))
  if (!bad) return undefined
  const { id } = bad
  const { unit, column } = labOf(run.scenario).measures[id]
  function outcome(what: string, occursIn: (reading: Reading) => boolean | undefined): BadOutcome | undefined {
    const runs = samples.filter(({ readings: { [id]: reading } }) => reading && occursIn(reading))
    const share = describeShare(runs, samples)
    return runs.length < samples.length ? { id, runs, share, text: `${what} in ${share}` } : undefined
  }
  if (unit === 'count') return outcome(lowerFirst(column), ({ value }) => value > 0)
  const first = bad.runs[0].readings[id]
  if (first?.fails) return outcome('a failure', ({ fails }) => fails)
  if (first?.atLeast) return outcome('unfinished', ({ atLeast }) => atLeast)
  const { min = 0 } = spreadOf(bad.runs, id) ?? {}
  return outcome('a long wait', ({ value }) => value >= min)
}

/** `a failure in 12 of 50 runs`, if the run that is shown could mislead. */
export function badShareOf(run: Run, samples: readonly Sample[]): string | undefined {
  const { runs = [], id = measureOf(run), text } = badOutcomeOf(run, samples) ?? {}
  const isCount = labOf(run.scenario).measures[id].unit === 'count'
  const isTypical = runs.length >= TYPICAL * samples.length
  // Other runs can have a wait that is only a little longer, and already counts as long.
  const matters = runs.includes(samples[0]) ? !isTypical : isCount || sometimesOf(run, samples) !== undefined
  return matters ? text : undefined
}

/** A sentence, unless the same variant does better in nearly all runs. */
export function describeChanceIn({
  holds,
  tally: { wins, runs, hasOdds },
  differences,
}: VariantGap): string | undefined {
  if (differences.at(0)?.id === 'seed')
    return 'Chance decides the difference, because the variants have different seeds.'
  if (holds === 'always') return undefined
  if (holds === 'chance') return 'Chance decides the difference.'
  return hasOdds
    ? `The variants differ in ${wins[0] + wins[1]} of ${runs} runs.`
    : 'The variants differ only in some runs.'
}

/** `variants` are the compared ones, and `sides` those of them that were tested. `odds` has its own note, so its share is left out. */
export function chanceOf(
  run: Run,
  variants: readonly ComparedVariant[],
  sides: readonly Sampled[],
  gap: VariantGap | undefined,
  odds: (Sometimes & ComparedVariant) | undefined,
): NonNullable<Analysis['tested']> {
  const { scenario } = run
  const { measures } = labOf(scenario)
  const main = measureOf(run)
  const runs = Math.min(...sides.map(({ samples }) => samples.length))
  const varying = sides.flatMap((side) => {
    const variation = variationOf(
      run,
      side.samples,
      main,
      (share) => side.subject.index === odds?.index || share === odds?.share,
    )
    return variation ? { subject: side.subject, samples: side.samples, ...variation } : []
  })
  const chanceDecides =
    (gap !== undefined && gap.holds !== 'always') ||
    varying.some(({ samples }) => {
      const { min = 0, max = 0 } = spreadOf(samples, main) ?? {}
      return badRunsOf(samples, main) !== undefined || (!gap && max > DECIDING_RATIO * min)
    })
  const isMoved = sides.some(({ samples }) => samples.some(({ delay }) => delay > 0))
  const varied = `${runs} ${isMoved ? 'seeds and fault times' : 'random seeds'}`
  if (varying.length === 0) {
    const isSame = sides.every(({ samples }) =>
      samples.every(({ readings }) => readings[main]?.value === samples[0].readings[main]?.value),
    )
    // The seeds may agree on this measure, and still decide the difference in another.
    const chance =
      sides.length > 0 && runs > 1 && !chanceDecides
        ? `${varied} ${isMoved ? 'agree' : 'give the same result'}${isSame ? '' : ' within 10%'} for the ${lowerFirst(measures[main].label)}.`
        : ''
    return { chance, chanceDecides, worst: undefined }
  }
  const jitter = varying.some(({ samples }) => samples.some(({ addsJitter }) => addsJitter)) ? ' with jitter on' : ''
  const isShared = varying.length > 1 && varying[0].range === varying[1].range
  const listed = varying.map(({ range, subject }) => {
    const name = variants.find(({ index }) => index === subject.index)?.name ?? ''
    return ` ${labelOf({ name })}${range}.`
  })
  const ranges =
    variants.length > 1 && !isShared
      ? `.${listed.join('')}`
      : `: ${varying[0].range}${isShared ? ' in both variants' : ''}.`
  const [{ worst }] = varying.toSorted((a, b) =>
    readingGain(measures[main], b.worst.readings[main], a.worst.readings[main]),
  )
  return {
    chance: `${measures[main].column}, over ${varied}${jitter}${ranges}`,
    chanceDecides,
    worst: worst.index === 0 ? undefined : worst,
  }
}
