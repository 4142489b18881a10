// A requirement limits a measure: `elections = 0`, `leaderless <= 7 s with fault 2`.

import type { Measure, Reading } from '../core/measure.ts'
import { formatList } from '../core/text/grammar.ts'
import { matchWord } from '../core/text/spelling.ts'
import { parseTypedNumber } from '../core/text/typedNumber.ts'
import { labOf } from '../labs/index.ts'
import { formatInputValue } from '../scenario/inputs/input.ts'
import type { Parsed } from '../scenario/parse/fields.ts'
import { excerpt } from '../scenario/parse/reader.ts'
import type { Scenario } from '../scenario/scenario.ts'

export const operators = ['=', '<=', '<', '>=', '>'] as const

export type Requirement = {
  /** The id of the measure. */
  readonly id: string
  readonly measure: Measure
  readonly operator: (typeof operators)[number]
  /** In the measure's unit. */
  readonly limit: number
  /** The indexes of the only faults that are on. Undefined if it applies to all cases. */
  readonly faults: readonly number[] | undefined
}

/** The text of a requirement in its parts, which may be invalid: `leaderless`, `<= 7 s`, `fault 2`. */
export type RequirementParts = { readonly name: string; readonly condition: string; readonly scope: string }

export function splitRequirement(text: string): RequirementParts {
  const [, head, scope = ''] = /^(.*?)(?:\s(?:with|for|when|under)\s(.*))?$/is.exec(text) ?? []
  const [, name, condition] = /^\s*([\w.-]*)(.*)$/s.exec(head) ?? []
  return { name, condition: condition.trim(), scope: scope.trim() }
}

export const joinRequirement = ({ name, condition, scope }: RequirementParts): string =>
  `${name} ${condition}${scope && ` with ${scope}`}`

const spellings: { readonly [written: string]: string } = { '==': '=', '≤': '<=', '=<': '<=', '≥': '>=', '=>': '>=' }

/** Reads a requirement for the scenario's lab. A problem has the given `path`. */
export function parseRequirement(text: string, scenario: Scenario, path: string): Parsed<Requirement> {
  const refuse = (what: string, hint: string) => ({ problem: { path, what, hint } })
  const { name, condition, scope } = splitRequirement(text)
  const { measures } = labOf(scenario)
  const id = matchWord(name, Object.keys(measures))
  if (id === undefined)
    return refuse(
      `'${excerpt(name || text)}' is not a measure of this lab.`,
      `Use ${formatList(Object.keys(measures), 'or')}.`,
    )
  const measure = measures[id]
  const [, written = '', amount = ''] = /^([=<>≤≥!]+)(.*)$/s.exec(condition) ?? []
  const operator = operators.find((each) => each === (spellings[written] ?? written))
  if (!operator)
    return refuse(
      `'${excerpt(text)}' has no comparison.`,
      `Use ${formatList(operators, 'or')} and a limit, such as ${id} ${measure.unit === 'ms' ? '<= 5 s' : '= 0'}.`,
    )
  const limit = parseTypedNumber(amount, { unit: unitOf(measure), name: `The limit of ${id}` }, path)
  if ('problem' in limit) return limit
  if (limit.value < 0) return refuse(`The limit of ${id} cannot be negative.`, 'Use 0 or more.')
  const faults = parseScope(scope, scenario, path)
  return 'problem' in faults ? faults : { value: { id, measure, operator, limit: limit.value, faults: faults.value } }
}

export function parseScope(scope: string, { world }: Scenario, path: string): Parsed<Requirement['faults']> {
  if (/^(all cases)?$/i.test(scope)) return { value: undefined }
  if (/^no faults?$/i.test(scope)) return { value: [] }
  const count = world.faults.length
  const numbers = /^faults?\s*\d(?:[\d\s,+]|and)*$/i.test(scope) ? (scope.match(/\d+/g) ?? []).map(Number) : []
  if (numbers.length > 0 && numbers.every((n) => n >= 1 && n <= count))
    return { value: [...new Set(numbers)].sort((a, b) => a - b).map((n) => n - 1) }
  const examples = ['no faults', 'fault 1', 'faults 1 and 2'].slice(0, count + 1).map((each) => `'with ${each}'`)
  return {
    problem: {
      path,
      what: `'${excerpt(scope)}' does not name faults of this scenario, which has ${count || 'none'}.`,
      hint: `Use ${formatList([...examples, 'nothing for all cases'], 'or')}.`,
    },
  }
}

const unitOf = ({ unit }: Measure): 'ms' | '' => (unit === 'ms' ? unit : '')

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

/** The text that `parseRequirement` reads back. */
export const formatRequirement = (requirement: Requirement): string =>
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
  if (!reading || (reading.atLeast && !operator.startsWith('>'))) return false
  const excess = excessOf(requirement, reading.value)
  return operator.endsWith('=') ? excess <= 0 : excess < 0
}
