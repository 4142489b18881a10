// Lets the checks of the labs examine a client of librdkafka.
//
// A check names a setting by its id, which is its key in the Java client. So socket.timeout.ms=5000 reaches it as
// request.timeout.ms=5000, and its finding gets the file's name back. The values keep librdkafka's units.

import { memoize } from '../../../base/core/memoize.ts'
import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../base/kafka/librdkafka/versions.ts'
import { fixedSettingsOf } from '../../../base/kafka/librdkafka/wrappers.ts'
import { clusterReleases, listedRelease } from '../../../base/kafka/releases.ts'
import { documentedKeyOf, librdkafkaKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { CheckResult, Configuration, SettingChange } from '../check.ts'
import type { Section } from '../input/types.ts'
import { inputIdOf, simulatedTextOf } from './inputIds.ts'

/** `repairs` replace the values that librdkafka rejects, so that the client can start. They have the file's names. */
export function librdkafkaConfigOf(
  section: Section,
  config: Configuration,
  repairs: readonly SettingChange[],
): Configuration {
  const [given, names]: Record<string, string>[] = [{}, {}]
  const fixed = Object.entries(fixedSettingsOf(section.wrapper)).map(([key, value]) => ({ key, value }))
  for (const { key, value } of [...section.defaults, ...section.entries, ...repairs, ...fixed]) {
    const id = inputIdOf(key)
    if (!id || (definitionOf(key)?.client ?? config.component) !== config.component) continue
    names[id] = key
    if (value === undefined) delete given[id]
    else given[id] = value
  }
  return {
    ...config,
    kafka: listedRelease(clusterReleases, config.kafka) ? config.kafka : clusterReleases[clusterReleases.length - 1].id,
    given,
    librdkafka: names,
    defaults: section.defaults.map((each) => ({ ...each, key: inputIdOf(each.key) ?? each.key })),
    unresolved: [...(section.unresolved ?? []), ...(section.unseen ?? [])].flatMap((key) => inputIdOf(key) ?? []),
  }
}

/** The name of a setting as the file has it, or else as the client's documentation does. */
export const keyInFile = ({ librdkafka }: Pick<Configuration, 'librdkafka'>, id: string): string =>
  librdkafka ? (librdkafka[id] ?? documentedKeyOf(librdkafkaKeyOf(id))) : id

export const librdkafkaVerdictOf = memoize(
  (config: Configuration): LibrdkafkaVerdict =>
    verdictOf({
      client: config.component === 'consumer' ? 'consumer' : 'producer',
      version: newestLibrdkafka,
      // A value that is left out of the report is empty.
      given: Object.entries(config.given).map(([id, text]) => [keyInFile(config, id), text || undefined]),
    }),
)

/** The values that librdkafka reads or adjusts, by their ids, as a scenario has them. */
export const librdkafkaValuesOf = (config: Configuration): Configuration['given'] =>
  Object.fromEntries(
    [...librdkafkaVerdictOf(config).effective].flatMap(([name, text]) => {
      const id = inputIdOf(name)
      return id && text !== undefined ? [[id, simulatedTextOf(name, text)]] : []
    }),
  )

/** Undefined if librdkafka has no such setting. */
export function librdkafkaDefaultOf(config: Configuration, id: string): string | undefined {
  const definition = definitionOf(keyInFile(config, id))
  return definition?.default === undefined ? undefined : simulatedTextOf(definition.name, definition.default)
}

/** Gives the settings of a finding and of its fix the file's names, and leaves out those that librdkafka lacks. */
export function withFileKeys<Found extends CheckResult>(found: Found, config: Configuration): Found {
  const { keys, relatedKeys, fix } = found
  const named = (ids: readonly string[]): string[] =>
    ids.map((id) => keyInFile(config, id)).filter((key) => definitionOf(key))
  return {
    ...found,
    keys: [...new Set([...named(keys), ...named(keys).map(mainNameOf)])],
    ...(relatedKeys && { relatedKeys: named(relatedKeys) }),
    ...(fix && {
      fix: { ...fix, changes: fix.changes.map((each) => ({ ...each, key: keyInFile(config, each.key) })) },
    }),
  }
}
