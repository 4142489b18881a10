// Explains what happens at single values of a sweep, so that a user sees why a safe range ends where it does. If the range
// starts at 1381 ms, a remark says "At 1380 ms, elections = 0 fails at 2 of 580 start times", and links to the worst run.
//
// A position (`at`) is a value on the sweep's axis, or its index if the axis is a list of words. A finding is what the runs
// of one value have shown, with a tally for each requirement. A variant's "own" value is the one in the user's scenario.

import { formatNumber } from '../../base/core/text/number.ts'
import { premiseLinksOf } from '../results/notes/premiseLink.ts'
import { statusOfTally } from '../trials/tally.ts'
import { formatPosition, nameOfAxis, type SweepAxis } from './axis.ts'
import type { Span } from './findRanges.ts'
import { type PointFinding, pointVerdictOf } from './points.ts'
import type { SweepQuestion } from './question.ts'
import { formatSpans } from './rangeWords.ts'
import {
  allReasonsUntested,
  comparisonOf,
  describeFailure,
  describeReading,
  type Remark,
  scenarioOfRun,
} from './runs.ts'
import { rareFailuresOf, type TestedValue, type VariantSweep } from './sweep.ts'

/** A tested value next to a safe range, and the safe position to compare it with. */
type Neighbor = { readonly value: TestedValue; readonly safeAt: number }

/** Returns the remarks about the values around `safeRanges`, about the own value, and about values without a result. */
export function describeTestedValues(
  question: SweepQuestion,
  variant: VariantSweep,
  safeRanges: readonly Span[],
): Remark[] {
  const [axis] = question.axes
  const neighbors = findNeighbors(axis, variant.values, safeRanges)
  const remarks = neighbors.flatMap((neighbor) => describeNeighbor(question, neighbor))
  if (!axis.list) remarks.push(...describeRareFailures(axis, variant))
  if (neighbors.some(({ value }) => failsOnlyWithOtherSeeds(value)))
    remarks.push({
      text: 'Where the range ends depends on chance. More runs could make the range narrower, so leave a margin.',
    })

  const { own: ownFinding, ownPosition } = variant
  const isOwnValueDescribed = neighbors.some(({ value }) => value.at === ownPosition)
  if (ownFinding && !isOwnValueDescribed) remarks.push(...describeFailures(question, ownFinding, ownPosition))
  remarks.push(...describeUntestedValues(question, variant))
  remarks.push(...describeRemainingFailure(question, variant))
  return remarks
}

/** Returns the tested values just below and just above each safe range. */
function findNeighbors(axis: SweepAxis, values: readonly TestedValue[], safeRanges: readonly Span[]): Neighbor[] {
  if (safeRanges.length === 0) return []
  // Only a setting has `keyIn`. Its few words, such as `1` and `all`, have no order, so each one is explained.
  const isListOfSetting = axis.list && axis.input.keyIn
  if (isListOfSetting) return values.map((value) => ({ value, safeAt: safeRanges[0].from }))

  const neighbors: Neighbor[] = []
  for (const { from, to } of safeRanges) {
    const below = values.findLast(({ at }) => at < from)
    // A single value between two ranges is explained once.
    if (below && below !== neighbors.at(-1)?.value) neighbors.push({ value: below, safeAt: from })
    const above = values.find(({ at }) => at > to)
    if (above) neighbors.push({ value: above, safeAt: to })
  }
  return neighbors
}

/** Returns what fails at a neighbor. Each remark also links to its worst run beside the same run with the safe value. */
function describeNeighbor(question: SweepQuestion, { value, safeAt }: Neighbor): Remark[] {
  return describeFailures(question, value, value.at).map(({ text, links = [] }) => {
    const worstRun = links.at(0)?.scenario
    const comparison = worstRun && comparisonOf(question, worstRun, value.at, safeAt)
    if (!comparison) return { text, links }
    const label = `Compare with ${formatPosition(question.axes[0], safeAt)}`
    return { text, links: [...links, { label, scenario: comparison }] }
  })
}

/** Returns what fails at a value, with a link to each worst run. `at` is undefined for an own value without a position. */
function describeFailures(question: SweepQuestion, finding: PointFinding, at: number | undefined): Remark[] {
  const start = at === undefined ? 'With your settings, ' : startSentenceAt(question.axes[0], at)
  if (finding.rejection !== undefined) return [{ text: `${start}the value is rejected. ${finding.rejection}` }]
  if (pointVerdictOf(finding) === 'not tested')
    return [{ text: `${start}the requirements were not tested. ${allReasonsUntested(question, finding).join(' ')}` }]

  const remarks: Remark[] = []
  for (const [requirement, tally] of finding.tallies.entries()) {
    if (statusOfTally(tally) !== 'fails') continue
    const link = { label: 'Open the worst run', scenario: scenarioOfRun(question, requirement, tally.worst, [at]) }
    remarks.push({ text: start + describeFailure(question, requirement, tally), links: [link] })
  }
  return remarks
}

/** Returns `At 1380 ms, ` or `With acks=1, `. */
function startSentenceAt(axis: SweepAxis, at: number): string {
  const value = formatPosition(axis, at)
  return axis.list ? `With ${nameOfAxis(axis)}=${value}, ` : `At ${value}, `
}

/**
 * Returns whether a requirement fails, but never with the scenario's own seed. `failedStarts` counts only the runs with
 * that seed.
 */
function failsOnlyWithOtherSeeds({ tallies }: TestedValue): boolean {
  return tallies.some(({ failed, failedStarts }) => failed > 0 && failedStarts === 0)
}

function describeRareFailures(axis: SweepAxis, variant: VariantSweep): Remark[] {
  return rareFailuresOf(variant).map((span) => {
    const range = formatSpans(axis, [span], { isClosed: true })
    return { text: `Values ${range} fail rarely: in ${formatNumber(span.failed)} of ${formatNumber(span.runs)} runs.` }
  })
}

/** Returns one remark for all values that were not tested, with the reason of the first. */
function describeUntestedValues(question: SweepQuestion, { values }: VariantSweep): Remark[] {
  const untested = values.filter((value) => pointVerdictOf(value) === 'not tested')
  if (untested.length === 0) return []
  const [axis] = question.axes
  const first = untested[0]
  const from = formatPosition(axis, first.at)
  const to = formatPosition(axis, untested[untested.length - 1].at)
  const subject = untested.length > 1 ? `${untested.length} values from ${from} to ${to} were` : `The value ${from} was`
  const text = `${subject} not tested. ${allReasonsUntested(question, first)[0]}`
  // If the scenario lacks something that its lab takes for granted, these links lead to the lab that simulates that.
  const links = premiseLinksOf(question.model, first.tallies[0].worst.scenario())
  return [links.length > 0 ? { text, links } : { text }]
}

/**
 * A run can meet a limit on its time by failing early, so this says what still fails at a safe value. That value is the
 * user's own if it holds, and else the middle one of those that hold.
 */
function describeRemainingFailure(question: SweepQuestion, variant: VariantSweep): Remark[] {
  if (!variant.hasInput) return []
  const holding = variant.values.filter((value) => pointVerdictOf(value) === 'holds')
  if (holding.length === 0) return []
  const value = holding.find(({ at }) => at === variant.ownPosition) ?? holding[Math.floor(holding.length / 2)]

  // `readings` has those of the first run, once for each set of faults.
  for (const [id, reading] of value.readings.flatMap((readings) => Object.entries(readings))) {
    if (reading?.severity !== 'failure') continue
    const start = startSentenceAt(question.axes[0], value.at)
    const failure = describeReading(question, id, reading)
    return [{ text: `${start}a run that meets the requirements still has a failure: ${failure}.` }]
  }
  return []
}
