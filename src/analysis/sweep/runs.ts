// Describes a tested run, and turns it into a scenario that can be opened.

import type { Reading } from '../../base/core/measure.ts'
import { formatMillis } from '../../base/core/text/duration.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withRunHeld } from '../results/analysis.ts'
import { stateReading } from '../results/headline/readingWords.ts'
import { formatRequirement, requirableMeasuresOf } from '../trials/requirement.ts'
import { statusOfTally, type Tally, type TestedRun } from '../trials/tally.ts'
import { formatPosition, withPosition } from './axis.ts'
import type { PointFinding } from './points.ts'
import type { SweepQuestion } from './question.ts'

type RunLink = { readonly label: string; readonly scenario: Scenario }

/** Sentences, and the runs that show them. */
export type Remark = { readonly text: string; readonly links?: readonly RunLink[] }

/** `the quorum has no leader for 3208 ms`. */
export function describeReading(
  { scenario }: Pick<SweepQuestion, 'scenario'>,
  id: string,
  reading: Reading,
  formatTime: (ms: number) => string = formatMillis,
): string {
  const { value, atLeast, noun = '' } = reading
  const amount = requirableMeasuresOf(scenario)[id].unit === 'ms' ? formatTime(value) : formatCount(value, noun).trim()
  const clause = stateReading(scenario, reading, atLeast ? `at least ${amount}` : amount)
  const isGrowingTime = reading.isEndless && !reading.endlessWording && reading.noun === undefined
  return isGrowingTime ? `${clause}, and that time keeps growing` : clause
}

/** A requirement on the wrong measure passes next to a failure. */
export const describeUnrequired = (scenario: Scenario, id: string, reading: Reading): string =>
  `Your requirements do not check the measure “${id}”, but ${describeReading({ scenario }, id, reading)}.`

/** `elections = 0 fails for 2 of 580 start times of the faults. In the worst run, the quorum holds 1 election.` */
export function describeFailure(question: SweepQuestion, requirement: number, tally: Tally): string {
  const { runs, starts, failedStarts, worst } = tally
  const failed = tally.failed - tally.untested
  const { id } = question.requirements[requirement]
  const isAboutStarts = starts > 1 && failedStarts > 0 && failedStarts < starts && tally.hasOneArrangement
  const share = isAboutStarts
    ? ` for ${formatNumber(failedStarts)} of ${formatNumber(starts)} start times of the faults`
    : ` in ${failed === runs ? 'all' : `${formatNumber(failed)} of`} ${formatNumber(runs)} runs`
  const outcome = worst.reading ? describeReading(question, id, worst.reading) : `${id} has no value`
  const text = formatRequirement(question.requirements[requirement])
  const exceeded = worst.doubts?.find(({ effect }) => effect === 'fails')
  if (exceeded) return `${text} fails${share}. ${exceeded.text}`
  if (runs === 1) return `${text} fails: ${outcome}.`
  return `${text} fails${share}. In the worst run${worst.condition ? `, ${worst.condition.label}` : ''}, ${outcome}.`
}

/** Why a requirement was not tested at a point, and what to change. Empty if it was. */
export function reasonsUntested(
  question: SweepQuestion,
  { tallies, idleFaults = [] }: PointFinding,
  requirement: number,
): readonly string[] {
  const { worst } = tallies[requirement]
  if (statusOfTally(tallies[requirement]) !== 'not tested') return []
  if (idleFaults.length > 0) return idleFaults
  if (worst.doubts?.length) return worst.doubts.map(({ text }) => text)
  if (worst.outlook) return [worst.outlook]
  if (!worst.reachesLimit && !worst.reading)
    return [`The measure ${question.requirements[requirement].id} does not apply to this scenario. Choose another.`]
  return [
    `A run would need too many events to reach its outcome. Use fewer records or nodes, or start the faults earlier.`,
  ]
}

/** The reasons of all requirements. */
export const allReasonsUntested = (question: SweepQuestion, finding: PointFinding): string[] => [
  ...new Set(finding.tallies.flatMap((_, n) => reasonsUntested(question, finding, n))),
]

/** The index of the requirement that fails most often, or else of the first. */
export function worstRequirementOf({ tallies }: PointFinding): number {
  const shares = tallies.map(({ failed, untested, runs }) => (failed - untested) / runs)
  return shares.indexOf(Math.max(...shares))
}

/** `fetch timeout 1380 ms`: the values of the axes that have a position. */
export const describePositions = ({ axes }: SweepQuestion, positions: readonly (number | undefined)[]): string =>
  axes
    .flatMap((axis, n) =>
      positions[n] === undefined ? [] : `${axis.input.label} ${formatPosition(axis, positions[n])}`,
    )
    .join(', ')

/** The run as a scenario of its own. Running it gives the same readings. */
export function scenarioOfRun(
  question: SweepQuestion,
  requirement: number,
  run: TestedRun,
  positions: readonly (number | undefined)[],
): Scenario {
  const scenario = run.scenario()
  const { id } = question.requirements[requirement]
  const where = [describePositions(question, positions), run.condition?.label].filter(Boolean).join(', ')
  return {
    ...withRunHeld(scenario),
    title: `Worst run${where && `: ${where}`}`.slice(0, limits.titleLength),
    // The variant's name may state a value or a fault that this run does not have.
    variants: scenario.variants.map((variant) => ({ ...variant, name: releaseName(variant.kafka) })),
    ...(id in labOf(scenario).measures && { measure: id }),
  }
}

/** A failing run next to the same run with another value. Undefined if variants cannot differ in the input. */
export function comparisonOf(
  { axes: [axis] }: SweepQuestion,
  failing: Scenario,
  bad: number,
  good: number,
): Scenario | undefined {
  const other = withPosition(failing, axis, good)
  if ('problem' in other || JSON.stringify(other.value.world) !== JSON.stringify(failing.world)) return undefined
  if (other.value.seed !== failing.seed || other.value.until !== failing.until) return undefined
  const title = `${axis.input.label} ${formatPosition(axis, bad)} and ${formatPosition(axis, good)}`
  return {
    ...failing,
    title,
    until: labOf(failing).steps ? failing.until : 'auto',
    variants: [...failing.variants, ...other.value.variants],
  }
}
