// Says what a failure of a review misses although it holds.
//
// Some failures test only a few measures, which `failure.measures` names. For example, writes must stop while 2 of 3 replicas
// are down, so "Two brokers fail in turn" tests only that no records are lost. If 300 records fail there, the failure holds
// even with the requirement `failed = 0`. A reader would take that for an all-clear, so each output says what was missed
// and why it does not count.

import type { Requirement } from '../../analysis/results/requirementTypes.ts'
import { formatAmount, holds } from '../../analysis/trials/requirement.ts'
import type { Measure, Reading } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { isAbout } from './question.ts'
import type { FailureResult, Uncounted } from './types.ts'
import { describeRequirement } from './words.ts'

/** Returns the harm that a failure does not count. Returns undefined if there is none, or if the failure misses a requirement anyway. */
export function uncountedIn(requirements: readonly Requirement[], result: FailureResult): Uncounted | undefined {
  const { failure, outcomes, status } = result
  if (!failure.measures || status === 'fails') return undefined

  const missedMeasureIds: string[] = []
  const harms = new Set<string>()
  for (const requirement of requirements) {
    // The failure skips a requirement that is not about it. If the requirement has `faults`, as in `with fault 2`, the user has
    // limited it to another failure on purpose, so it needs no remark.
    const isSkippedByFailure = !requirement.faults && !isAbout(requirement, failure)
    const reading = outcomes[requirement.id]?.reading
    if (!isSkippedByFailure || !reading || holds(requirement, reading)) continue
    missedMeasureIds.push(requirement.id)
    harms.add(describeHarm(requirement.measure, reading))
  }
  if (missedMeasureIds.length === 0) return undefined

  const tested = describeWhatIsTested(requirements, result, failure.measures)
  return {
    measures: missedMeasureIds,
    harm: formatList([...harms]),
    reason: `That does not count, because in this failure the review only tests that ${formatList(tested)}.`,
  }
}

/** Returns a clause such as `records fail` or `writes stop for 50 s`. */
function describeHarm(measure: Measure, reading: Reading): string {
  if (measure.isLoss && measure.harm) return measure.harm
  const name = measure.column.toLowerCase()
  // The column is either a clause (`writes stop` for 50 s) or a noun (the age is 50 s). `atLeast` means that the run ended
  // first.
  const connectingWord = measure.isClause ? 'for' : 'is'
  const amount = measure.unit === 'ms' ? formatResultDuration(reading.value) : formatAmount(measure, reading.value)
  return reading.atLeast ? `${name} ${connectingWord} over ${amount}` : `${name} ${connectingWord} ${amount}`
}

/** Returns clauses such as `no records are lost`. If the user requires nothing of a failure, its own measures must be 0. */
function describeWhatIsTested(
  requirements: readonly Requirement[],
  result: FailureResult,
  testedMeasureIds: readonly string[],
): string[] {
  const failureRequirements = requirements.filter((requirement) => isAbout(requirement, result.failure))
  if (failureRequirements.length > 0) return failureRequirements.map(describeRequirement)
  const { measures } = labOf(result.scenario)
  return testedMeasureIds.map((id) => measures[id].absence ?? measures[id].column)
}

/** Returns a text such as `Records fail (not counted)`, for a cell of a list. */
export const remarkAbout = ({ harm }: Uncounted): string => `${capitalize(harm)} (not counted)`

/** Returns the harm and the reason as two sentences. */
export const describeUncounted = ({ harm, reason }: Uncounted): string => `${capitalize(harm)}. ${reason}`
