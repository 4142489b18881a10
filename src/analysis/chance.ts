// Says how much a result depends on the seed and on the start of the faults.

import type { Reading, Readings } from '../core/measure.ts'
import { capitalize } from '../core/text/grammar.ts'
import { formatNumber } from '../core/text/number.ts'
import { toPlainText } from '../core/text/richText.ts'
import { labOf } from '../labs/index.ts'
import type { Analysis } from '../results/analysis.ts'
import { withVariant } from '../results/headline.ts'
import { amountOf, figureOf, isBad, measureOf, measuresBySeverity } from '../results/measures.ts'
import type { ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { readingGain } from './gain.ts'
import type { Gap } from './gap.ts'
import type { Sample } from './samples.ts'
import { badRunsOf, isWide, spreadOf, worstOf } from './samples.ts'
import type { Subject } from './subject.ts'

type Sampled = { readonly subject: Subject; readonly samples: readonly Sample[] }

/** The seed decides a result if the largest value is this many times the smallest. */
const DECIDING_RATIO = 2

/** How the seed changes a result. */
export type Variation = {
  /** `6 ms to 20 s (a failure in 12 of 50)`. */
  readonly range: string
  readonly worst: Sample
}

/** That of the main measure, or else of the other problem that a variant's band shows. Undefined if the seed hardly matters. */
export function variationOf(scenario: Scenario, samples: readonly Sample[], main: string): Variation | undefined {
  const { measures } = labOf(scenario)
  const shown = samples[0].readings
  const bad = badRunsOf(samples, main)
  const second = measuresBySeverity({ scenario, readings: [shown] }).find((id) => id !== main)
  const others = second !== undefined && isBad(shown[second]) && measures[second].unit === 'ms' ? [second] : []
  const id = bad ? main : [main, ...others].find((each) => isWide(samples, each))
  const sorted = samples.flatMap(({ readings }) => readings[id ?? ''] ?? []).sort((a, b) => a.value - b.value)
  if (id === undefined || sorted.length === 0) return undefined
  const ends = [sorted[0], sorted[sorted.length - 1]]
  const [least, most] = ends.map((reading) => amountOf({ scenario, readings: [{ [id]: reading }] }, id, 0))
  const isTime = measures[id].unit === 'ms'
  const span = least === most ? most : `${isTime ? least : formatNumber(ends[0].value)} to ${most}`
  const { figure } = ends[1]
  const amount = (!isTime || id !== main) && figure.includes('#') ? figure.replace('#', span) : span
  const worst = worstOf(samples, measures, id)
  const runs = bad?.runs ?? (sorted.every(({ severity }) => severity === 'failure') ? samples : [])
  const share = runs.length === samples.length ? 'all' : `${runs.length} of ${samples.length}`
  const outcome = describeOutcome(scenario, worst.readings, bad?.id ?? id, id)
  return { range: runs.length > 0 ? `${amount} (${outcome} in ${share})` : amount, worst }
}

/** What is bad about a run, in a few words. `bad` is the measure that shows it, and `ranged` the one whose range is stated. */
function describeOutcome(scenario: Scenario, readings: Readings, bad: string, ranged: string): string {
  const results = { scenario, readings: [readings] }
  const { severity, figure } = readings[bad] as Reading
  if (bad !== ranged) return figureOf(results, bad, 0)
  if (severity !== 'failure') return labOf(scenario).measures[bad].unit === 'ms' ? 'delayed' : 'a problem'
  // A bare time does not say what fails.
  const other = measuresBySeverity(results).find((id) => id !== bad && readings[id]?.severity === 'failure')
  return figure === '#' && other !== undefined ? figureOf(results, other, 0) : 'a failure'
}

/** `variants` are the compared ones, and `sides` those of them that were tested. */
export function chanceOf(
  run: Run,
  variants: readonly ComparedVariant[],
  sides: readonly Sampled[],
  gap: Gap | undefined,
): Omit<NonNullable<Analysis['details']>, 'variants'> {
  const { scenario, model } = run
  const { measures } = labOf(scenario)
  const main = measureOf(run)
  const runs = Math.min(...sides.map(({ samples }) => samples.length))
  const varying = sides.flatMap((side) => {
    const variation = variationOf(scenario, side.samples, main)
    return variation ? { ...side, ...variation } : []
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
        ? `${varied} ${isMoved ? 'agree' : 'give the same result'}${isSame ? '' : ' within 10%'}.`
        : ''
    return { chance, chanceDecides, worst: undefined }
  }
  const nameOf = ({ index }: Subject): string =>
    variants.length > 1 ? ` ${withVariant(variants.find((each) => each.index === index)?.name ?? '')}` : ''
  const isShared = varying.length > 1 && varying[0].range === varying[1].range
  const ranges = isShared
    ? [`${varying[0].range} in both variants`]
    : varying.map(({ range, subject }) => range + nameOf(subject))
  const [{ worst }] = varying.toSorted((a, b) =>
    readingGain(measures[main], b.worst.readings[main], a.worst.readings[main]),
  )
  const limits = new Set(
    varying.flatMap(({ subject: { trace, scenario: alone } }) =>
      model
        .statements(trace, alone, main)
        .flatMap(({ about, text }) => (about.includes('seed') ? ` ${capitalize(toPlainText(text))}.` : [])),
    ),
  )
  return {
    chance: `Over ${varied}: ${ranges.join(', and ')}.${limits.size === 1 ? [...limits][0] : ''}`,
    chanceDecides,
    worst: worst.index === 0 ? undefined : worst,
  }
}
