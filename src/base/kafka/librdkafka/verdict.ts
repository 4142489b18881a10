// Models      what librdkafka does with a configuration: rejections, warnings and adjusted values.
// librdkafka  rd_kafka_conf_set, rd_kafka_new, rd_kafka_conf_warn.
// Leaves out  the warnings about SASL and addresses. Settings of plugins.

import { definitionOf, mainNameOf } from './definitions.ts'
import { checkRules } from './rules.ts'
import { ClientState } from './state.ts'
import type { Given, LibrdkafkaConfig, LibrdkafkaRejection, LibrdkafkaVerdict, LibrdkafkaWarning } from './types.ts'
import { describeAllowed, parseValue } from './values.ts'
import { isAddedAfter } from './versions.ts'
import { isRefusedByWrapper, wrappers } from './wrappers.ts'

/** The library knows these names only to reject them. */
const JAVA_ONLY = new Map([
  ['sasl.jaas.config', 'sasl.username and sasl.password'],
  ['ssl.truststore.location', 'ssl.ca.location'],
])

function rejectionOf(
  [name, text]: Given,
  { client, version, actual = version, wrapper }: LibrdkafkaConfig,
): LibrdkafkaRejection | undefined {
  if (wrapper && isRefusedByWrapper(wrapper, client, name)) {
    const says = `${wrappers[wrapper].name} sets ${name} itself, and does not allow it in the configuration.`
    return { reason: 'wrapper', keys: [name], says }
  }
  const definition = definitionOf(name, version)
  const instead = JAVA_ONLY.get(name)
  if (instead)
    return {
      reason: 'value',
      keys: [name],
      says: `${name} is a setting of the Java client. In librdkafka, use ${instead}.`,
    }
  if (!definition || isAddedAfter(name, actual))
    return { reason: 'unknown', keys: [name], says: `There is no setting ${name}.` }
  if (text === undefined || parseValue(definition, text) !== undefined) return undefined
  return { reason: 'value', keys: [definition.name], says: `${name} takes ${describeAllowed(definition)}.` }
}

function warningsOf(state: ClientState): LibrdkafkaWarning[] {
  const { client, version, given } = state.config
  const warnings: LibrdkafkaWarning[] = []
  const warn = (kind: LibrdkafkaWarning['kind'], keys: string[], says: string) => warnings.push({ kind, keys, says })
  for (const [key, name] of new Map(given.map(([name]) => [mainNameOf(name), name]))) {
    const { deprecated, client: owner = client } = definitionOf(key, version) ?? {}
    if (deprecated) warn('deprecated', [key], `${key} is deprecated.`)
    if (key === 'enable.gapless.guarantee') warn('experimental', [key], `${key} is experimental.`)
    if (owner !== client) warn('other-client', [key], `${name} is a ${owner} setting, so this client ignores it.`)
  }
  const maxBackoff = 'retry.backoff.max.ms'
  const refresh = 'topic.metadata.refresh.fast.interval.ms'
  for (const backoff of ['retry.backoff.ms', ...(state.isSet(refresh) ? [refresh] : [])])
    if (state.number(backoff) > state.number(maxBackoff))
      warn(
        'conflict',
        [backoff, maxBackoff],
        `${backoff} is above ${maxBackoff}, so each backoff is ${state.text(maxBackoff)} ms.`,
      )
  const [wait, timeout] = ['fetch.wait.max.ms', 'socket.timeout.ms']
  if (client === 'consumer' && state.number(wait) + 1000 > state.number(timeout))
    warn(
      'conflict',
      [wait, timeout],
      `${timeout} is not at least 1000 ms above ${wait}, so requests can time out while they wait behind a Fetch request.`,
    )
  return warnings
}

/** Never throws. The library stops at its first error. This continues, and takes an invalid value as not known. */
export function verdictOf(config: LibrdkafkaConfig): LibrdkafkaVerdict {
  const parsed = new Map<string, string | undefined>()
  for (const [name, text] of config.given) {
    const definition = definitionOf(name, config.version)
    if (definition) parsed.set(definition.name, text === undefined ? undefined : parseValue(definition, text))
  }
  const state = new ClientState(config, parsed)
  checkRules(state)
  return {
    rejections: [...config.given.flatMap((given) => rejectionOf(given, config) ?? []), ...state.rejections],
    warnings: warningsOf(state),
    effective: state.effective,
  }
}

/** The value in force: given, adjusted or the default. Undefined if it is not known. `key` is a main name. */
export const valueIn = (
  { version }: LibrdkafkaConfig,
  { effective }: LibrdkafkaVerdict,
  key: string,
): string | undefined => (effective.has(key) ? effective.get(key) : definitionOf(key, version)?.default)
