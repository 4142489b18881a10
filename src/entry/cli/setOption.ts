// Applies the option --set to a scenario.

import { matchWord, similarWord } from '../../base/core/text/spelling.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { declaredSetting, settingInAnyRelease, settingKeys, settingKeysIn } from '../../base/kafka/settings/form.ts'
import { keyUnderProtocol, PROTOCOL_KEY } from '../../base/kafka/settings/groupProtocol.ts'
import {
  ACK_TIMEOUT_KEY,
  documentedKeyOf,
  librdkafkaKeyOf,
  settingIdOf,
  storedKeyOf,
} from '../../base/kafka/settings/librdkafkaKeys.ts'
import { librdkafkaSettingIn, settingOf } from '../../base/kafka/settings/settings.ts'
import { clientInputIds } from '../../base/scenario/inputs/clients.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { settingInput } from '../../base/scenario/inputs/settings.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Reader } from '../../base/scenario/parse/reader.ts'
import { notInRelease } from '../../base/scenario/parse/settingValues.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import type { Terminal } from './command.ts'

const OPTION = '--set'

type Assignment = readonly [id: string, text: string]

/** These decide which other inputs exist, so they come first. */
const FIRST = ['kafka', ...Object.values(clientInputIds), PROTOCOL_KEY, 'nodes', 'kernel']

/** Returns the place of an assignment in the order in which they are applied. */
function rankAssignment([id]: Assignment): number {
  if (matchWord(id, FIRST)) return 0
  // A fault's end is checked against its start, so an id that ends in `.end` comes last.
  return /\.end$/i.test(id) ? 2 : 1
}

/** Applies each `id=value`. */
export function withInputs(
  scenario: Scenario,
  texts: readonly string[],
  reader: Reader,
  warn: Terminal['warn'],
): Scenario {
  return texts
    .flatMap((text): Assignment[] => {
      const [id, ...rest] = text.split('=').map((part) => part.trim())
      if (rest.length === 0) reader.add(OPTION, `'${id}' has no value.`, 'Use ID=VALUE, such as request.timeout.ms=5s.')
      return rest.length > 0 ? [[id, rest.join('=')]] : []
    })
    .sort((a, b) => rankAssignment(a) - rankAssignment(b))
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
  const groups = settingKeys.includes(settingIdOf(input.id)) ? having.map((variant) => [variant]) : [having]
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
  const javaKeys = settingKeys.filter((key) => settingInAnyRelease(key, component))
  const librdkafkaKeys =
    clientRolesOf(scenario).length > 0
      ? settingKeys.map(librdkafkaKeyOf).filter((key) => librdkafkaSettingIn(key, component))
      : []
  const keys = [...new Set([...javaKeys, ...librdkafkaKeys])]
  const key =
    matchWord(written, keys) ??
    matchWord(storedKeyOf(written), librdkafkaKeys) ??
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
  const component = componentOf(scenario.world.workload)
  for (const variant of new Map(lacking.map((each) => [JSON.stringify([each.kafka, each.clients]), each])).values()) {
    const problem =
      declaredSetting(key).isOfGroup && settingOf(variant, key, component)
        ? {
            path: OPTION,
            what: `${key} needs consumers, and this scenario has none.`,
            hint: 'Put --set consumers=3 before it.',
          }
        : notInRelease(variant, key, OPTION, component)
    if (lacking.length < scenario.variants.length)
      warn(`${OPTION}: ${problem.what} It applies only to the other variants.`)
    // Up to 1.4, the Java client ran in place of the librdkafka of `targets`, and took its settings.
    else if (
      scenario.targets &&
      variant.clients &&
      settingOf(variant.kafka, key, component) &&
      !settingOf(variant, key, component)
    )
      warn(`${OPTION}: ${problem.what} It has no effect.`)
    else reader.problems.push(problem)
  }
  if (
    key === documentedKeyOf(ACK_TIMEOUT_KEY) &&
    scenario.variants.some((each) => settingOf(each, key, component)?.client)
  )
    warn(
      `${OPTION}: For librdkafka, ${key} sets socket.timeout.ms. To set librdkafka's own ${key}, use ${ACK_TIMEOUT_KEY}.`,
    )
  if (!settingKeysIn(scenario).includes(settingIdOf(key)))
    warn(`${OPTION}: The ${scenario.lab} lab does not simulate ${key}.`)
  for (const used of new Set(
    scenario.variants.map(({ config }) => keyUnderProtocol(key, config.group ?? config.cluster)),
  ))
    if (used !== key) warn(`${OPTION}: In variants with group.protocol=consumer, ${key} sets the broker's ${used}.`)
  return input
}
