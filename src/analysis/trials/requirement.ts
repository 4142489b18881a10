// A requirement limits a measure: `elections = 0`, `leaderless <= 7 s with fault 2`.

import type { Measure, Measures, Reading } from '../../base/core/measure.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { formatInputValue } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import { roundUp } from './round.ts'

/** The text of a requirement in its parts, which may be invalid: `leaderless`, `<= 7 s`, `fault 2`. */
export type RequirementParts = { readonly name: string; readonly condition: string; readonly scope: string }

export const joinRequirement = ({ name, condition, scope }: RequirementParts): string =>
  `${name} ${condition}${scope && ` with ${scope}`}`

export const unitOf = ({ unit }: Measure): 'ms' | '' => (unit === 'ms' ? unit : '')

/** An exact amount of a measure: `7 s`, `1381 ms`, `2`. */
export const formatAmount = (measure: Measure, value: number): string =>
  formatInputValue({ bounds: { name: '', min: 0, max: value, unit: unitOf(measure) } }, value)

/** `fault 2`, `faults 1 and 2`, `no faults`. Empty for all cases. */
export function formatScope(faults: Requirement['faults']): string {
  if (faults === undefined) return ''
  if (faults.length === 0) return 'no faults'
  return `${faults.length > 1 ? 'faults' : 'fault'} ${formatList(faults.map((index) => `${index + 1}`))}`
}

/** `<= 7 s`. */
export const formatCondition = ({ measure, operator, limit }: Requirement): string =>
  `${operator} ${formatAmount(measure, limit)}`

/** The text that `parseRequirement` reads back, or the label of one that we have made. */
export const formatRequirement = (requirement: Requirement): string =>
  requirement.label ??
  joinRequirement({
    name: requirement.id,
    condition: formatCondition(requirement),
    scope: formatScope(requirement.faults),
  })

/** How far a value is on the wrong side of the limit. The worst run has the largest excess. */
export function excessOf({ operator, limit }: Requirement, value: number): number {
  if (operator === '=') return Math.abs(value - limit)
  return operator.startsWith('<') ? value - limit : limit - value
}

/** A wait that the run did not see end cannot be shown to stay below a limit. Nor can a measure without a value. */
export function holds(requirement: Requirement, reading: Reading | undefined): boolean {
  const { operator } = requirement
  if (!reading || (reading.fails && requirement.mustSucceed) || (reading.atLeast && !operator.startsWith('>')))
    return false
  const excess = excessOf(requirement, reading.value)
  return operator.endsWith('=') ? excess <= 0 : excess < 0
}

/** That a measure is 0, or else stays below a round limit with some room above `value`. */
export function usualRequirementOf(scenario: Scenario, id: string, value: number): Requirement {
  const limit = value > 0 ? roundUp(1.2 * value) : 0
  return { id, measure: requirableMeasuresOf(scenario)[id], operator: limit > 0 ? '<=' : '=', limit, faults: undefined }
}

/** That a count is 0, or that a wait ends without an error. */
export function absenceOf(scenario: Scenario, id: string): Requirement {
  const none = usualRequirementOf(scenario, id, 0)
  return none.measure.unit === 'ms' ? { ...none, operator: '<=', limit: Infinity, mustSucceed: true } : none
}

/** All measures that a requirement can name. */
export const requirableMeasuresOf = (scenario: Pick<Scenario, 'lab'>): Measures => ({
  ...labOf(scenario).measures,
  ...labOf(scenario).extraMeasures,
})
