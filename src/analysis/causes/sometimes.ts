// Finds a problem that depends on the seed or on the time of the fault, so that a lucky run does not give the answer.

import type { Measure, Reading } from '../../base/core/measure.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Sometimes } from '../results/analysis.ts'
import { compareReadings, isFailure, thresholds } from '../results/compare.ts'
import { isBad, isProblem, measureOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { describeShare, hasOdds, type Sample } from './samples.ts'

/** A problem is rare if at most this fraction of the runs has it. */
const RARE = 0.1

/** The first sample is the run that is shown. Undefined if it is as bad as any other, and most are like it. */
export function sometimesOf(run: Run, samples: readonly Sample[]): Sometimes | undefined {
  const { measures } = labOf(run.scenario)
  const [{ readings: own }] = samples
  const hasProblem = Object.values(own).some(isBad)
  const main = measureOf(run)
  const hasFailure = Object.values(own).some(isFailure)
  // An error says best what goes wrong.
  const failing = Object.keys(measures).filter((id) => samples.some(({ readings }) => readings[id]?.fails))
  const ids = [...new Set([...failing, main, ...Object.keys(measures)])].filter(
    (id) => !hasFailure || measures[id].unit === 'count',
  )
  const lacked = ids.flatMap((id) => {
    const runs = samples.filter(({ readings }) => isOtherProblem(measures[id], readings[id], own[id]))
    const failures = runs.filter(
      ({ readings }) => isFailure(readings[id]) || (measures[id].unit === 'count' && measures[id].harm),
    )
    // Next to a problem of the shown run, only a failure, harm or the headline's own measure is worth a sentence.
    const found = failures.length > 0 || (hasProblem && id !== main) ? failures : runs
    return found.length > 0 ? { id, runs: found, isFailure: failures.length > 0 } : []
  })
  const [worst] = lacked.sort((a, b) => Number(b.isFailure) - Number(a.isFailure) || b.runs.length - a.runs.length)
  const { id, runs, others = [] }: Found = worst ?? badLuckOf(run, samples) ?? { id: main, runs: [] }
  const byValue = (a: Sample, b: Sample): number => (a.readings[id]?.value ?? 0) - (b.readings[id]?.value ?? 0)
  const sorted = runs.toSorted(byValue)
  const [typical, most] = [sorted.at(sorted.length >> 1), sorted.at(-1)]
  // A typical loss of 2 records would hide that other runs lose 12,000.
  const isSkewed =
    measures[id].unit === 'count' &&
    Number(most?.readings[id]?.value) > thresholds.otherCause.factor * Number(typical?.readings[id]?.value)
  const example = isSkewed ? most : typical
  const found = example?.readings[id]
  if (!example || !found) return undefined
  const reading = isSkewed ? { ...found, isUpperBound: true } : found
  // "Holds 2 elections" is also true of a run in which they are no problem.
  const isAlike = ({ readings: { [id]: other } }: Sample): boolean =>
    measures[id].unit === 'count' && !own[id]?.value && Boolean(other?.value) && other?.noun === found.noun
  const counted = samples.filter((each) => runs.includes(each) || isAlike(each))
  return {
    ...{ id, reading, example, count: counted.length, runs: samples.length },
    share: describeShare(counted, samples),
    isShown: !worst,
    isRare: hasOdds(counted, samples) && counted.length <= RARE * samples.length,
    usual: others.toSorted(byValue).at(others.length >> 1),
  }
}

/** The id of a measure, the runs in which it is a problem, and those in which it is none. */
type Found = { readonly id: string; readonly runs: readonly Sample[]; readonly others?: readonly Sample[] }

/** A failure of the shown run where most runs have none, or another problem of it that is rare. */
function badLuckOf(run: Run, samples: readonly Sample[]): Found | undefined {
  const { measures } = labOf(run.scenario)
  const [{ readings: own }] = samples
  const main = measureOf(run)
  const failure = [main, ...Object.keys(measures)].find((id) => isFailure(own[id]))
  const succeeding = samples.filter(({ readings }) =>
    Object.values(readings).every((each) => each?.severity !== 'failure'),
  )
  if (failure && 2 * succeeding.length > samples.length)
    return { id: failure, runs: samples.filter(({ readings }) => isFailure(readings[failure])), others: succeeding }
  const runs = samples.filter(({ readings }) => isProblem(measures[main], readings[main]))
  // If the scenario lists its calls, other cases only move the fault away from them.
  const isScripted = run.model.verification?.(withOnlyVariant(run.scenario, 0)).callsEndAt !== undefined
  return !isScripted && isBad(own[main]) && runs.length <= RARE * samples.length
    ? { id: main, runs, others: samples.filter((each) => !runs.includes(each)) }
    : undefined
}

/** Whether another run has a problem that the shown one lacks. More of the same problem is only a range. */
function isOtherProblem(measure: Measure, reading: Reading | undefined, shown: Reading | undefined): boolean {
  if (!reading || measure.better === 'more' || shown?.isCutOff || shown?.atLeast) return false
  if (isFailure(reading)) return !isFailure(shown)
  const [was, is] = [{ value: shown?.value ?? 0 }, { value: reading.value }]
  if (measure.unit === 'count') return isBad(reading) && was.value === 0
  const threshold = isBad(reading) && !isBad(shown) ? thresholds.otherCase : thresholds.otherCause
  return compareReadings(measure, was, is, threshold) === 'worse'
}
