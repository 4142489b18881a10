// A requirement says what the user needs of a run, as a limit on one measure. For example, `elections = 0` allows no
// election, and `leaderless <= 7 s with fault 2` allows 7 s without a leader when only the second fault is on.
//
// This file checks a reading against a requirement, builds the usual requirements, and writes them as text.

import type { Measure, Measures, Reading } from '../../base/core/measure.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { formatInputValue } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import { roundUp } from './round.ts'

/** The text of a requirement in its parts, which may be invalid: `leaderless`, `<= 7 s`, `fault 2`. */
export type RequirementParts = { readonly name: string; readonly condition: string; readonly scope: string }

/** A suggested limit is at least this many times the measured value. */
const ROOM_ABOVE_VALUE = 1.2

/** The limit in `outage < forever`. */
export const FOREVER = 'forever'

/**
 * Returns whether a requirement only asks that a wait ends. That hardly depends on the timing, so the runs that have the
 * measure anyway decide it, and no run is made for its sake.
 */
export const asksForEnd = ({ operator, limit }: Requirement): boolean => operator === '<' && limit === Infinity

/** Returns the ids of the measures that each run must have. */
export const measuresNeededBy = (requirements: readonly Requirement[]): string[] =>
  requirements.filter((requirement) => !asksForEnd(requirement)).map(({ id }) => id)

/** Returns whether a reading meets a requirement. A measure without a value meets only one that asks for an end. */
export function holds(requirement: Requirement, reading: Reading | undefined): boolean {
  if (!reading) return asksForEnd(requirement)
  // `fails` means that the wait ends in an error. Unless the requirement forbids that, only its length counts.
  if (reading.fails && requirement.mustSucceed) return false

  // If the run ends during a wait (`atLeast`), its value is only a lower bound. That cannot show that it stays below a
  // limit. What never stops growing exceeds any limit.
  const asksForMinimum = requirement.operator.startsWith('>')
  if ((reading.atLeast || reading.isEndless) && !asksForMinimum) return false

  const excess = excessOf(requirement, reading.value)
  const allowsLimitItself = requirement.operator.endsWith('=')
  return allowsLimitItself ? excess <= 0 : excess < 0
}

/** Returns whether a reading misses a requirement however its run goes on. */
export function isBroken(requirement: Requirement, reading: Reading | undefined): boolean {
  const canReachLimit = requirement.operator.startsWith('>') && requirement.measure.unit === 'count'
  if (!reading || canReachLimit) return false
  return !holds(requirement, { ...reading, atLeast: false })
}

/** Returns how far a value is on the wrong side of the limit: 2000 for 9 s and `<= 7 s`, and -2000 for 5 s. */
export function excessOf({ operator, limit }: Requirement, value: number): number {
  if (operator === '=') return Math.abs(value - limit)
  return operator.startsWith('<') ? value - limit : limit - value
}

/** Returns the requirement that a measure stays within a round limit with some room above `value`, or stays 0 if that is 0. */
export function usualRequirementOf(scenario: Scenario, measureId: string, value: number): Requirement {
  const measure = requirableMeasuresOf(scenario)[measureId]
  const limit = value > 0 ? roundUp(ROOM_ABOVE_VALUE * value) : 0
  const operator = limit > 0 ? '<=' : '='
  return { id: measureId, measure, operator, limit, faults: undefined }
}

/** Returns the requirement that a count is 0, or that a wait ends without an error, however long it takes. */
export function requireAbsence(scenario: Scenario, measureId: string): Requirement {
  const mustBeZero = usualRequirementOf(scenario, measureId, 0)
  if (mustBeZero.measure.unit === 'count') return mustBeZero
  return { ...mustBeZero, operator: '<=', limit: Infinity, mustSucceed: true }
}

/**
 * Returns all measures that a requirement can name. Those include the lab's extra measures, which a trial reads only on
 * request.
 */
export function requirableMeasuresOf(scenario: Pick<Scenario, 'lab'>): Measures {
  const { measures, extraMeasures } = labOf(scenario)
  return { ...measures, ...extraMeasures }
}

/** Returns the text that `parseRequirement` reads back. A requirement that we have made ourselves can have a label instead. */
export function formatRequirement(requirement: Requirement): string {
  if (requirement.label !== undefined) return requirement.label
  const condition = formatCondition(requirement)
  const scope = formatScope(requirement.faults)
  return joinRequirement({ name: requirement.id, condition, scope })
}

export function joinRequirement({ name, condition, scope }: RequirementParts): string {
  return scope ? `${name} ${condition} with ${scope}` : `${name} ${condition}`
}

/** Returns the operator and the limit, such as `<= 7 s`. */
export function formatCondition(requirement: Requirement): string {
  const { measure, operator, limit } = requirement
  return `${operator} ${asksForEnd(requirement) ? FOREVER : formatAmount(measure, limit)}`
}

/** Returns `fault 2`, `faults 1 and 2` or `no faults`. It is empty if the requirement applies whichever faults are on. */
export function formatScope(faultIndexes: Requirement['faults']): string {
  if (faultIndexes === undefined) return ''
  if (faultIndexes.length === 0) return 'no faults'
  const noun = faultIndexes.length > 1 ? 'faults' : 'fault'
  const faultNumbers = faultIndexes.map((index) => String(index + 1))
  return `${noun} ${formatList(faultNumbers)}`
}

/** Formats an amount of a measure without rounding, like the value of an input: `7 s`, `1381 ms` or `2`. */
export function formatAmount(measure: Measure, value: number): string {
  const bounds = { name: '', min: 0, max: value, unit: unitOf(measure) }
  return formatInputValue({ bounds }, value)
}

/** Returns the unit of a measure as an input has it. A count has none. */
export const unitOf = ({ unit }: Measure): 'ms' | '' => (unit === 'ms' ? 'ms' : '')
