// Applies the option --set to a scenario.

import { matchWord, similarWord } from '../../base/core/text/spelling.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { declaredSetting, settingInAnyRelease, settingKeys, settingKeysIn } from '../../base/kafka/settings/form.ts'
import { keyUnderProtocol, PROTOCOL_KEY } from '../../base/kafka/settings/groupProtocol.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { settingInput } from '../../base/scenario/inputs/settings.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Reader } from '../../base/scenario/parse/reader.ts'
import { notInRelease } from '../../base/scenario/parse/settingValues.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Terminal } from './command.ts'

const OPTION = '--set'

type Assignment = readonly [id: string, text: string]

/** These decide which other inputs exist, so they come first. */
const FIRST = ['kafka', PROTOCOL_KEY, 'nodes', 'kernel']

/** Applies each `id=value`. */
export function withInputs(
  scenario: Scenario,
  texts: readonly string[],
  reader: Reader,
  warn: Terminal['warn'],
): Scenario {
  // A fault's end is checked against its start.
  const rankOf = ([id]: Assignment): number => (matchWord(id, FIRST) ? 0 : /\.end$/i.test(id) ? 2 : 1)
  return texts
    .flatMap((text): Assignment[] => {
      const [id, ...rest] = text.split('=').map((part) => part.trim())
      if (rest.length === 0) reader.add(OPTION, `'${id}' has no value.`, 'Use ID=VALUE, such as request.timeout.ms=5s.')
      return rest.length > 0 ? [[id, rest.join('=')]] : []
    })
    .sort((a, b) => rankOf(a) - rankOf(b))
    .reduce((before, [id, text]) => {
      const input = findInput(before, id, reader, warn)
      return input ? withValue(before, input, text, reader) : before
    }, scenario)
}

/** Changes each variant that has the input. */
function withValue(scenario: Scenario, input: Input, text: string, reader: Reader): Scenario {
  const having = [...scenario.variants.keys()].filter(
    (variant) => input.isShared || input.get(scenario, variant) !== undefined,
  )
  // Each release has its own values for a setting, but the other inputs have one value for all variants.
  const groups = settingKeys.includes(input.id) ? having.map((variant) => [variant]) : [having]
  return groups.reduce((before, variants) => {
    const parsed = parseInput(
      input,
      before,
      variants[0],
      text,
      `${OPTION} ${input.keyIn?.(before, variants[0]) ?? input.id}`,
    )
    if ('value' in parsed) return input.set(before, variants, parsed.value)
    const hint = /\w\.\.\d/.test(text) && `For a range, use: timeout-lab sweep SCENARIO --vary ${input.id}=${text}`
    reader.problems.push({ ...parsed.problem, ...(hint && { hint }) })
    return before
  }, scenario)
}

function findInput(scenario: Scenario, written: string, reader: Reader, warn: Terminal['warn']): Input | undefined {
  const component = componentOf(scenario.world.workload)
  const keys = settingKeys.filter((key) => settingInAnyRelease(key, component))
  const key =
    matchWord(written, keys) ??
    matchWord(
      withoutPrefix(written),
      keys.filter((each) => declaredSetting(each).isOfGroup),
    )
  if (key !== undefined) return findSetting(scenario, key, reader, warn)
  const inputs = variableInputsOf(scenario)
  const ids = inputs.map(({ id }) => id)
  const found = inputs.find(({ id }) => id === matchWord(written, ids))
  const similar = found ? undefined : similarWord(written, [...ids, ...keys])
  const hint = `${similar ? `Did you mean ${similar}? ` : ''}'timeout-lab inputs SCENARIO' lists the inputs.`
  if (!found) reader.add(OPTION, `'${written}' is not an input of this scenario.`, hint)
  return found
}

/** It is a problem if no variant's release has the setting. */
function findSetting(scenario: Scenario, key: string, reader: Reader, warn: Terminal['warn']): Input {
  const input = settingInput(scenario, key, { isLiteral: true })
  const lacking = scenario.variants.filter((_, variant) => input.get(scenario, variant) === undefined)
  for (const kafka of new Set(lacking.map((variant) => variant.kafka))) {
    const component = componentOf(scenario.world.workload)
    const problem =
      declaredSetting(key).isOfGroup && settingOf(kafka, key, component)
        ? {
            path: OPTION,
            what: `${key} needs consumers, and this scenario has none.`,
            hint: 'Put --set consumers=3 before it.',
          }
        : notInRelease(kafka, key, OPTION, component)
    if (lacking.length < scenario.variants.length)
      warn(`${OPTION}: ${problem.what} It applies only to the other variants.`)
    else reader.problems.push(problem)
  }
  if (!settingKeysIn(scenario).includes(key)) warn(`${OPTION}: The ${scenario.lab} lab does not simulate ${key}.`)
  for (const used of new Set(
    scenario.variants.map(({ config }) => keyUnderProtocol(key, config.group ?? config.cluster)),
  ))
    if (used !== key) warn(`${OPTION}: In variants with group.protocol=consumer, ${key} sets the broker's ${used}.`)
  return input
}
