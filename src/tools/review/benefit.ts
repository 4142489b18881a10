// Says what a proposed change gains in one failure. A benefit compares today with all changes, and has the values of the
// review's table: "Benefit: if a follower stalls, no records fail (today, 21 records fail)".
//
// Some changes gain nothing over today, and only limit the harm of the others. For example, writes go on today if
// a follower stalls. They stop for 66 s with acks=all, and for 15 s with a shorter lag time too. That change gets a reason instead.

import type { FailureRequirement, Probed } from '../../analysis/advice/requirements/probes.ts'
import { describeMove, writeBenefit } from '../../analysis/causes/effects.ts'
import type { Cost } from '../../analysis/results/analysis.ts'
import { stateReading } from '../../analysis/results/headline/readingWords.ts'
import { formatMeasureAmount } from '../../analysis/results/measures.ts'
import { holds } from '../../analysis/trials/requirement.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { ComparedFailure } from './failureComparison.ts'
import type { FailureTest } from './failureTest.ts'
import { compareWorst } from './shownFailures.ts'
import { describeAsCondition, describeRequirement } from './words.ts'

/** Returns the line for a cost, in the style of a benefit. */
export const writeDrawback = ({ text }: Cost): string => `Drawback: ${lowerFirst(text)}`

/** Returns a sentence without its period, or undefined if the need is no better than today. */
export function describeBenefitIn(failure: ComparedFailure, need: FailureRequirement): string | undefined {
  const gain = describeGainInRuns(failure, need) ?? describeRemovedCondition(failure, need)
  return gain && writeBenefit([gain], describeAsCondition(failure.before.failure))
}

/**
 * Returns a benefit that no requirement asks for, such as a broker that is no longer fenced. It is about the most serious
 * outcome that gets better. Undefined if none does.
 */
export function describeSmallerGain(failures: readonly ComparedFailure[]): string | undefined {
  if (failures.length === 0) return undefined
  const { measures, outcomes } = labOf(failures[0].after.scenario)
  for (const { id } of outcomes) {
    for (const { before, after } of failures) {
      const was = before.worst.get(id)?.reading
      const is = after.worst.get(id)?.reading
      if (!was || !is || compareWorst(measures[id], was, is) !== 'better') continue
      return writeBenefit(
        [describeMove(before.scenario, { id, was, is }, 'today')],
        describeAsCondition(before.failure),
      )
    }
  }
  return undefined
}

/** Returns a clause about a requirement that is missed today, if the table has a better value with the changes. */
function describeGainInRuns(
  { before, after }: ComparedFailure,
  { requirement, index }: FailureRequirement,
): string | undefined {
  const { id, measure } = requirement
  const was = before.worst.get(id)?.reading
  const is = after.worst.get(id)?.reading
  if (!was || !is) return undefined
  const isFixed = after.statusAt(index) !== 'fails' && holds(requirement, is)
  // Today's figure says nothing if it is within the limit, as when only a rule about the settings fails the need. Nor does
  // it if records still fail when the run ends, since the count then depends on the run's length.
  const lacksUsefulFigure = holds(requirement, was) || was.countedUntil !== undefined
  if (lacksUsefulFigure)
    return isFixed && before.statusAt(index) === 'fails' ? describeRequirement(requirement) : undefined
  if (!isFixed && compareWorst(measure, was, is) !== 'better') return undefined
  return describeMove(before.scenario, { id, was, is }, 'today')
}

/** Returns a clause about a condition on which today's result depends, if the changes remove it. */
function describeRemovedCondition(
  { before, after }: ComparedFailure,
  { index }: FailureRequirement,
): string | undefined {
  const gainsOfChanging = (test: FailureTest): string[] =>
    (test.tallyOf(index).worst.doubts ?? []).map((doubt) => doubt.gainOfChange).filter((gain) => gain !== undefined)
  if (after.statusAt(index) === 'fails') return undefined
  return gainsOfChanging(before).find((gain) => !gainsOfChanging(after).includes(gain))
}

/**
 * Returns why a change without a benefit is proposed, as sentences without the last period. `withOthers` is the need's
 * worst run with only the other changes, and undefined if there are none.
 */
export function describeReasonIn(
  { after }: ComparedFailure,
  { requirement, index }: FailureRequirement,
  withOthers: Probed | undefined,
): string {
  const condition = describeAsCondition(after.failure)
  const required = describeRequirement(requirement)
  if (after.statusAt(index) === 'fails')
    return `This change is not enough for the requirement “${required}” ${condition}`
  const isMetWithout = !withOthers || (withOthers.isMet && withOthers.keysToChange.length === 0)
  if (isMetWithout) return `This change adds a safety margin ${condition}`

  const { reading } = withOthers
  if (!reading || holds(requirement, reading))
    return `With only the other changes, the review cannot confirm the requirement “${required}” ${condition}`
  const { scenario } = after
  const amount = formatMeasureAmount({ scenario, readings: [{ [requirement.id]: reading }] }, requirement.id, 0)
  const harm = `With only the other changes, ${stateReading(scenario, reading, amount)} ${condition}`
  const remaining = after.worst.get(requirement.id)?.reading
  if (requirement.measure.unit !== 'ms' || !remaining?.value) return `${harm}. This change prevents that`
  const shorter = formatMeasureAmount({ scenario, readings: [{ [requirement.id]: remaining }] }, requirement.id, 0)
  return `${harm}. This change shortens that to ${shorter}`
}
