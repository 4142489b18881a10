// What the chart of a timeout shows, as plain data. It is taken from the answer, and sidesChart.ts draws it. Times are in ms.

import { withPosition } from '../../../analysis/sweep/axis.ts'
import type { Span } from '../../../analysis/sweep/findRanges.ts'
import type { SweepQuestion } from '../../../analysis/sweep/question.ts'
import { formatTestedTime } from '../../../analysis/sweep/rangeWords.ts'
import { describeFailure, describeReading, scenarioOfRun } from '../../../analysis/sweep/runs.ts'
import type { SidesAnswer } from '../../../analysis/sweep/sides/answer/answer.ts'
import { formatLongestWait } from '../../../analysis/sweep/sides/answer/context.ts'
import type { Zone } from '../../../analysis/sweep/sides/answer/zones.ts'
import { DELAY, FAILURE } from '../../../analysis/sweep/sides/sides.ts'
import { describeHarm, describeSurvival, failureClauseOf } from '../../../analysis/sweep/sides/situationWords.ts'
import type { Sides } from '../../../analysis/sweep/sides/tradeOff.ts'
import type { Sweep, TestedValue } from '../../../analysis/sweep/sweep.ts'
import { statusOfTally, type TestedRun } from '../../../analysis/trials/tally.ts'
import { assert } from '../../../base/core/assert.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/** The wait after the failure, with the best and the worst timing. If it is endless, `worst` is only the length of its run. */
export type TestedWait = { readonly best: number; readonly worst: number; readonly isEndless: boolean }

/** What a value does, as a sentence, and the run that shows it. A rejected value has no run. */
export type ValueTarget = { readonly zone: Zone | undefined; describe(): string; run?(): Scenario }

export type ChartedValue = {
  readonly at: number
  /** Undefined if the value is rejected, or if its runs cannot tell. */
  readonly wait: TestedWait | undefined
  /** What the pointer finds there. Undefined for a value that passed by luck in a zone that is not safe. */
  readonly target: ValueTarget | undefined
}

export type SidesChartContent = Pick<SidesAnswer, 'valueTitle' | 'waitTitle' | 'zones' | 'marks'> & {
  readonly axis: Span
  /** In ascending order. */
  readonly values: readonly ChartedValue[]
  readonly limit: number | undefined
  readonly suggested: number | undefined
  /** `figure` is its longest wait, if this value has been tested. */
  readonly own: { readonly at: number; readonly label: string; readonly figure: string | undefined } | undefined
  readonly isComplete: boolean
}

/** The axis starts at 0 if the tested values start within this share of it. */
const NEAR_ZERO = 1 / 4

/** `ownValue` can differ from the value that the sweep was run with, as during a drag. */
export function sidesChartContentOf(sweep: Sweep, answer: SidesAnswer, ownValue = answer.own?.at): SidesChartContent {
  const { question, isComplete } = sweep
  const { sides, axes } = question
  assert(sides !== undefined, 'the sweep is not about both sides of a timeout')
  const [{ from, to }] = axes
  const axis = { from: from <= NEAR_ZERO * to ? 0 : from, to }
  const values = answer.variant.values.map((value, index, all) => ({
    at: value.at,
    wait: waitOf(value),
    target: targetOf(question, sides, answer.zones, value, all[index - 1]),
  }))
  const ownWait = isComplete ? values.find(({ at }) => at === ownValue)?.wait : undefined
  const figure = ownWait && !ownWait.isEndless ? formatLongestWait(ownWait.worst, sides.limit) : undefined
  return {
    valueTitle: answer.valueTitle,
    waitTitle: answer.waitTitle,
    zones: zonesFrom(axis.from, answer),
    marks: answer.marks.filter(({ at }) => axis.from <= at && at <= axis.to),
    axis,
    values,
    // If no value ends the failure, the limit decides no zone.
    limit: answer.variant.sidesFindings?.isFailureEndless ? undefined : sides.limit,
    suggested: answer.suggestion?.at,
    own: ownValue === undefined ? undefined : { at: ownValue, label: labelOwnValue(answer, ownValue), figure },
    isComplete,
  }
}

function labelOwnValue({ defaultValue }: SidesAnswer, at: number): string {
  return at === defaultValue ? `Default: ${formatTestedTime(at)}` : `Your value: ${formatTestedTime(at)}`
}

/** Extends the first zone to the start of the axis if it is rejected or too short, because shorter values are no better. */
function zonesFrom(start: number, { zones, variant }: SidesAnswer): readonly Zone[] {
  const [first, ...others] = zones
  if (!first) return zones
  const lowerBound = variant.spans[DELAY].at(0)?.from ?? Infinity
  const isTooShort = first.kind === 'unsafe' && first.to <= lowerBound
  return isTooShort || first.kind === 'rejected' ? [{ ...first, from: start }, ...others] : zones
}

function waitOf({ tallies }: TestedValue): TestedWait | undefined {
  const tally = tallies.at(FAILURE)
  const reading = tally?.worst.reading
  if (!reading || statusOfTally(tally) === 'not tested') return undefined
  return { best: tally.least, worst: reading.value, isEndless: reading.atLeast === true }
}

function targetOf(
  question: SweepQuestion,
  sides: Sides,
  zones: readonly Zone[],
  value: TestedValue,
  previous: TestedValue | undefined,
): ValueTarget | undefined {
  const { at, rejection, tallies } = value
  const around = zones.filter(({ from, to }) => from <= at && at <= to)
  if (rejection !== undefined)
    return { zone: around.find(({ kind }) => kind === 'rejected'), describe: () => rejection }

  const zone = zoneOfAcceptedValue(zones, at)
  const failing = failingRequirementOf(question, value)
  if (tallies.length === 0 || (failing === undefined && zone?.kind === 'unsafe')) return undefined
  // The lower end of a safe range is where the delay stops doing harm.
  const isLowerEnd = zone?.from === at && around.some(({ kind }) => kind === 'unsafe') && DELAY < tallies.length
  const deciding = failing ?? (isLowerEnd ? DELAY : FAILURE)
  return {
    zone,
    describe: () => describeDecidingRun(question, sides, value, deciding),
    run: () => {
      const closest = isLowerEnd && failing === undefined ? findClosestCall(question, at, previous) : undefined
      return scenarioOfRun(question, deciding, closest ?? tallies[deciding].worst, [at])
    },
  }
}

/** No run of a safe value has any harm, so they all tie. The one that fails with the next shorter value has the least time left. */
function findClosestCall(
  { axes: [axis] }: SweepQuestion,
  at: number,
  previous: TestedValue | undefined,
): TestedRun | undefined {
  const tally = previous?.tallies.at(DELAY)
  if (!tally || statusOfTally(tally) !== 'fails') return undefined
  const moved = withPosition(tally.worst.scenario(), axis, at)
  return 'value' in moved ? { ...tally.worst, scenario: () => moved.value } : undefined
}

/** A value at the edge of two zones belongs to the safe one, or else to the upper one. */
export function zoneOfAcceptedValue(zones: readonly Zone[], at: number): Zone | undefined {
  const around = zones.filter(({ kind, from, to }) => kind !== 'rejected' && from <= at && at <= to)
  return around.find(({ kind }) => kind === 'safe') ?? around.at(-1)
}

/** Returns the index of the requirement that rules a value out. The delay comes first, as it does in the zones. */
function failingRequirementOf({ requirements }: SweepQuestion, { tallies }: TestedValue): number | undefined {
  const fails = (index: number): boolean =>
    index < tallies.length && !requirements[index].isOnlyShown && statusOfTally(tallies[index]) === 'fails'
  return [DELAY, ...requirements.keys()].find(fails)
}

function describeDecidingRun(
  question: SweepQuestion,
  sides: Sides,
  { tallies }: TestedValue,
  requirement: number,
): string {
  if (requirement === DELAY) {
    const isHarmed = statusOfTally(tallies[DELAY]) === 'fails'
    return `${capitalize(isHarmed ? describeHarm(sides) : describeSurvival(sides))}.`
  }
  if (requirement !== FAILURE) return describeFailure(question, requirement, tallies[requirement])

  const { reading } = tallies[FAILURE].worst
  const { words, failure } = sides.tradeOff
  if (!reading || statusOfTally(tallies[FAILURE]) === 'not tested') return 'This value could not be tested.'
  if (reading.atLeast)
    return `If ${failureClauseOf(sides)}, ${describeReading(question, failure.measure, reading, formatResultDuration)}.`
  return `${capitalize(words.waitsUpTo(failureClauseOf(sides), formatLongestWait(reading.value, sides.limit)))}.`
}
