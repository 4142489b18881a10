// Finds a problem that depends on the seed or on the time of the fault, so that a lucky run does not give the answer.
//
// A variant is repeated with other seeds and fault times. Each of these runs is a sample, and the first sample is the run on
// the screen. That run can mislead in two ways. It can be lucky: it loses nothing, but 12 of 50 runs lose records. Or it can
// be unlucky: it fails, but most runs succeed.

import type { Measure, Reading } from '../../base/core/measure.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Sometimes } from '../results/analysis.ts'
import { compareReadings, isFailure, thresholds } from '../results/compare.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { isBad, isProblem } from '../results/measures.ts'
import { describeShare } from '../results/outcomes/tableRuns.ts'
import type { Run } from '../results/run.ts'
import type { Sample } from './samples.ts'

/** A problem that only some samples have. */
type PartialProblem = {
  /** The id of its measure. */
  readonly id: string
  readonly runsWith: readonly Sample[]
  /** If the shown run has the problem: the runs to compare it with. Otherwise it is empty. */
  readonly runsWithout: readonly Sample[]
}

/** A problem is rare if at most this fraction of the runs has it. */
const RARE_FRACTION = 0.1

/** Returns the problem that only some samples have. Returns undefined if the shown run is as bad as any other, and most are like it. */
export function findOccasionalProblem(run: Run, samples: readonly Sample[]): Sometimes | undefined {
  const hiddenProblem = findHiddenProblem(run, samples)
  const problem = hiddenProblem ?? findBadLuck(run, samples)
  if (!problem) return undefined
  const { id, runsWith, runsWithout } = problem
  const isCount = labOf(run.scenario).measures[id].unit === 'count'

  const sortedRuns = sortByValue(runsWith, id)
  const typicalRun = findMiddle(sortedRuns)
  const worstRun = sortedRuns.at(-1)
  // A typical loss of 2 records would hide that other runs lose 12,000. The example is then the worst run.
  const isSkewed = isCount && isFarLarger(worstRun?.readings[id], typicalRun?.readings[id])
  const example = isSkewed ? worstRun : typicalRun
  const reading = example?.readings[id]
  if (!example || !reading) return undefined

  // The sentence can be "holds 2 elections in 12 of 50 runs". That is also true of a run whose elections are no
  // problem. So if the shown run counts none at all, the share includes each run that counts the same thing.
  const isCountAbsentFromShownRun = isCount && !samples[0].readings[id]?.value
  const countedRuns = samples.filter((sample) => {
    if (runsWith.includes(sample)) return true
    return isCountAbsentFromShownRun && countsSameThing(sample.readings[id], reading)
  })
  return {
    id,
    reading: isSkewed ? { ...reading, isUpperBound: true } : reading,
    example,
    count: countedRuns.length,
    runs: samples.length,
    share: describeShare(countedRuns, samples),
    isShown: !hiddenProblem,
    usual: findMiddle(sortByValue(runsWithout, id)),
  }
}

/** Returns the worst problem that other runs have and the shown one lacks. A failure comes first, and then the most frequent one. */
function findHiddenProblem(run: Run, samples: readonly Sample[]): PartialProblem | undefined {
  const { measures } = labOf(run.scenario)
  const shownReadings = samples[0].readings
  const hasShownProblem = Object.values(shownReadings).some(isBad)
  const mainId = chooseMainMeasure(run)

  const failures: PartialProblem[] = []
  const otherProblems: PartialProblem[] = []
  for (const id of listMeasuresToCheck(run, samples)) {
    const measure = measures[id]
    const runs = samples.filter(({ readings }) => isOtherProblem(measure, readings[id], shownReadings[id]))
    // A measure with `harm` counts something such as lost records, so each run with this problem counts as failing.
    const countsHarm = measure.unit === 'count' && measure.harm
    const failingRuns = countsHarm ? runs : runs.filter(({ readings }) => isFailure(readings[id]))
    // Next to a problem of the shown run, only a failure, harm or the headline's own measure is worth a sentence.
    const isWorthSentence = !hasShownProblem || id === mainId
    if (failingRuns.length > 0) failures.push({ id, runsWith: failingRuns, runsWithout: [] })
    else if (runs.length > 0 && isWorthSentence) otherProblems.push({ id, runsWith: runs, runsWithout: [] })
  }
  const problems = failures.length > 0 ? failures : otherProblems
  return problems.toSorted((a, b) => b.runsWith.length - a.runsWith.length).at(0)
}

/** Returns the ids of the measures in the order of preference. If the shown run has a failure itself, only counts are left. */
function listMeasuresToCheck(run: Run, samples: readonly Sample[]): string[] {
  const { measures } = labOf(run.scenario)
  const allIds = Object.keys(measures)
  // An error says best what goes wrong.
  const failingIds = allIds.filter((id) => samples.some(({ readings }) => readings[id]?.fails))
  const ids = [...new Set([...failingIds, chooseMainMeasure(run), ...allIds])]
  const hasShownFailure = Object.values(samples[0].readings).some(isFailure)
  return hasShownFailure ? ids.filter((id) => measures[id].unit === 'count') : ids
}

/** Returns whether another run has a problem that the shown one lacks. More of the same problem is only a range. */
function isOtherProblem(measure: Measure, reading: Reading | undefined, shown: Reading | undefined): boolean {
  if (!reading || measure.better === 'more') return false
  // If the shown wait was still going on when its run ended, nobody knows whether it would have had the problem too.
  const isShownUnfinished = shown?.isCutOff || shown?.atLeast
  if (isShownUnfinished) return false
  if (isFailure(reading)) return !isFailure(shown)

  const shownValue = shown?.value ?? 0
  if (measure.unit === 'count') return isBad(reading) && shownValue === 0
  // A wait that turns into a problem must be longer than seeds usually make it (1.5 times). Any other wait must be so
  // much longer that it has another cause (10 times).
  const becomesProblem = isBad(reading) && !isBad(shown)
  const threshold = becomesProblem ? thresholds.otherCase : thresholds.otherCause
  return compareReadings(measure, { value: shownValue }, { value: reading.value }, threshold) === 'worse'
}

/** Returns a failure of the shown run if most runs have none, or else its problem in the headline's measure if that is rare. */
function findBadLuck(run: Run, samples: readonly Sample[]): PartialProblem | undefined {
  const { measures } = labOf(run.scenario)
  const shownReadings = samples[0].readings
  const mainId = chooseMainMeasure(run)

  const failureId = [mainId, ...Object.keys(measures)].find((id) => isFailure(shownReadings[id]))
  const succeedingRuns = samples.filter(({ readings }) =>
    Object.values(readings).every((reading) => reading?.severity !== 'failure'),
  )
  // In a race, nobody knows which outcome is the usual one.
  const succeedsInRace = succeedingRuns.some(({ isOfRace }) => isOfRace)
  if (failureId && (succeedsInRace || succeedingRuns.length > samples.length / 2)) {
    const failingRuns = samples.filter(({ readings }) => isFailure(readings[failureId]))
    return { id: failureId, runsWith: failingRuns, runsWithout: succeedingRuns }
  }

  // If the scenario lists its calls one by one, other samples only move the fault away from those calls. Their success
  // does not make the shown run unlucky.
  const isScripted = run.model.verification?.(withOnlyVariant(run.scenario, 0)).callsEndAt !== undefined
  if (isScripted || !isBad(shownReadings[mainId])) return undefined
  const runsWith = samples.filter(({ readings }) => isProblem(measures[mainId], readings[mainId]))
  if (!isRare(runsWith, samples)) return undefined
  return { id: mainId, runsWith, runsWithout: samples.filter((sample) => !runsWith.includes(sample)) }
}

function isRare(runs: readonly Sample[], samples: readonly Sample[]): boolean {
  return runs.length <= RARE_FRACTION * samples.length
}

function sortByValue(runs: readonly Sample[], id: string): Sample[] {
  return runs.toSorted((a, b) => (a.readings[id]?.value ?? 0) - (b.readings[id]?.value ?? 0))
}

function findMiddle(runs: readonly Sample[]): Sample | undefined {
  return runs.at(Math.floor(runs.length / 2))
}

function isFarLarger(reading: Reading | undefined, other: Reading | undefined): boolean {
  if (!reading || !other) return false
  return reading.value > thresholds.otherCause.factor * other.value
}

/** Returns whether a count is above 0, and has the same noun as the example, such as `election`. */
function countsSameThing(reading: Reading | undefined, example: Reading): boolean {
  if (!reading?.value) return false
  return reading.noun === example.noun
}
