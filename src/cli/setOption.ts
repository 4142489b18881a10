// Applies the option --set to a scenario.

import { formatList } from '../core/text/grammar.ts'
import { matchWord, similarWord } from '../core/text/spelling.ts'
import { parseTypedNumber, unitOfSetting } from '../core/text/typedNumber.ts'
import { settingInAnyRelease, settingKeys, settingKeysIn } from '../kafka/settings/form.ts'
import { keyUnderProtocol, PROTOCOL_KEY } from '../kafka/settings/groupProtocol.ts'
import { formerNames, type SettingRow, settingOf } from '../kafka/settings/settings.ts'
import type { Value } from '../kafka/settings/types.ts'
import { componentOf } from '../labs/lab.ts'
import { setSetting } from '../scenario/edit/edit.ts'
import { asSimulatedChoice } from '../scenario/file/groupSettings.ts'
import { notInRelease, type Parsed, settingProblem } from '../scenario/parse/fields.ts'
import type { Reader } from '../scenario/parse/reader.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Terminal } from './command.ts'

const OPTION = '--set'

type Assignment = readonly [key: string, text: string]

/** Applies each `key=value`. The group protocol comes first, because it decides which setting holds a timeout. */
export function withSettings(
  scenario: Scenario,
  texts: readonly string[],
  reader: Reader,
  warn: Terminal['warn'],
): Scenario {
  return texts
    .map((text) => reader.take(parseAssignment(text, scenario)))
    .filter((assignment) => assignment !== undefined)
    .sort(([a], [b]) => Number(b === PROTOCOL_KEY) - Number(a === PROTOCOL_KEY))
    .reduce((after, assignment) => withSetting(after, assignment, reader, warn), scenario)
}

/** Changes each variant whose release has the setting. It is a problem if none has it. */
function withSetting(scenario: Scenario, [key, text]: Assignment, reader: Reader, warn: Terminal['warn']): Scenario {
  const component = componentOf(scenario.world.workload)
  const rows = scenario.variants.map(
    ({ kafka, config }) =>
      settingOf(kafka, keyUnderProtocol(key, config.group), component) ??
      settingOf(kafka, formerNames[key] ?? key, component),
  )
  for (const kafka of new Set(scenario.variants.flatMap(({ kafka }, index) => (rows[index] ? [] : kafka)))) {
    const problem = notInRelease(kafka, key, OPTION, component)
    if (rows.some(Boolean)) warn(`${OPTION}: ${problem.what} It applies only to the other variants.`)
    else reader.problems.push(problem)
  }
  if (!settingKeysIn(scenario).includes(key)) warn(`${OPTION}: The ${scenario.lab} lab does not simulate ${key}.`)
  for (const used of new Set(scenario.variants.map(({ config }) => keyUnderProtocol(key, config.group))))
    if (used !== key) warn(`${OPTION}: In variants with group.protocol=consumer, ${key} sets the broker's ${used}.`)
  return rows.reduce((after, row, index) => {
    const value =
      row && reader.take(parseValue(row, row.key === formerNames.acks ? text.replace(/^all$/i, '-1') : text))
    return row && value !== undefined ? setSetting(after, index, row.key, value) : after
  }, scenario)
}

function parseAssignment(assignment: string, scenario: Scenario): Parsed<Assignment> {
  const refuse = (what: string, hint: string) => ({ problem: { path: OPTION, what, hint } })
  const [written, ...rest] = assignment.split('=').map((part) => part.trim())
  if (rest.length === 0) return refuse(`'${written}' has no value.`, 'Use KEY=VALUE, such as request.timeout.ms=5s.')
  const component = componentOf(scenario.world.workload)
  const known = settingKeys.filter((key) => settingInAnyRelease(key, component))
  const key = matchWord(written, known)
  if (key !== undefined) return { value: [key, asSimulatedChoice(key, rest.join('='))] }
  const similar = similarWord(written, known)
  const simulated = settingKeysIn(scenario).filter((each) => known.includes(each))
  const hint = similar ? `Did you mean ${similar}?` : `Use ${formatList(simulated, 'or')}.`
  return refuse(`'${written}' is not a supported ${component} setting.`, hint)
}

/** Unlike `parseSetting`, this ignores the other settings, which a later option may still change. */
function parseValue(row: SettingRow, text: string): Parsed<Value> {
  const path = `${OPTION} ${row.key}`
  const parsed = row.words
    ? { value: row.words.find((word) => word.toLowerCase() === text.toLowerCase()) ?? text }
    : parseTypedNumber(text, { name: 'The value', unit: unitOfSetting(row.key) }, path)
  const problem = 'value' in parsed && settingProblem(row, parsed.value, path)
  return problem ? { problem } : parsed
}
