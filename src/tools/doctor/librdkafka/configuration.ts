// Translates between the names of librdkafka and those of the Java clients, so that one set of checks serves both.
//
// A check names a setting by its id, which is its key in the Java client. So a file's socket.timeout.ms=5000 reaches the
// check as request.timeout.ms=5000, and the check's finding gets the file's name back. The values keep librdkafka's units.
// In such a `Configuration`, `given` has the value for each id, and `librdkafka` has the file's name for each id.

import type { Section } from '../../../analysis/configFiles/types.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { Given, LibrdkafkaVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../base/kafka/librdkafka/versions.ts'
import { fixedSettingsOf } from '../../../base/kafka/librdkafka/wrappers.ts'
import { clusterReleases, listedRelease } from '../../../base/kafka/releases.ts'
import { documentedKeyOf, librdkafkaKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { CheckResult, Configuration, SettingChange } from '../check.ts'
import { inputIdOf, simulatedTextOf } from './inputIds.ts'

/**
 * Returns the configuration that the checks see for a section, which is the part of a file for one client. `repairs`
 * replace the values that librdkafka rejects, so that the client can start. They have the file's names.
 */
export function librdkafkaConfigOf(
  section: Section,
  config: Configuration,
  repairs: readonly SettingChange[],
): Configuration {
  // A wrapper is a library around librdkafka. It fixes some values, whatever the file says.
  const fixedByWrapper = Object.entries(fixedSettingsOf(section.wrapper, section.component)).map(([key, value]) => ({
    key,
    value,
  }))
  const valuesById: Record<string, string> = {}
  const namesById: Record<string, string> = {}
  // A later setting wins over an earlier one, so the file's `entries` override the `defaults` of its framework. A
  // repair without a value removes its setting.
  for (const { key, value } of [...section.defaults, ...section.entries, ...repairs, ...fixedByWrapper]) {
    const id = inputIdOf(key)
    if (!id || isForOtherClient(key, config)) continue
    namesById[id] = key
    if (value === undefined) delete valuesById[id]
    else valuesById[id] = value
  }

  const newestRelease = clusterReleases[clusterReleases.length - 1].id
  // An `unresolved` key has a placeholder as its value, for example. An `unseen` one can be set in a file that was not
  // read.
  const keysWithUnknownValue = [...(section.unresolved ?? []), ...(section.unseen ?? [])]
  return {
    ...config,
    kafka: listedRelease(clusterReleases, config.kafka) ? config.kafka : newestRelease,
    given: valuesById,
    librdkafka: namesById,
    wrapper: section.wrapper,
    defaults: section.defaults.map((setting) => ({ ...setting, key: inputIdOf(setting.key) ?? setting.key })),
    unresolved: keysWithUnknownValue.map(inputIdOf).filter((id) => id !== undefined),
  }
}

/** Returns true for a consumer's setting in a producer, and the other way around. */
function isForOtherClient(key: string, { component }: Configuration): boolean {
  const onlyClient = definitionOf(key)?.client
  return onlyClient !== undefined && onlyClient !== component
}

/** Returns the name of a setting as the file has it, or else as the client's documentation does. */
export function keyInFile({ librdkafka: namesById }: Pick<Configuration, 'librdkafka'>, id: string): string {
  // A Java client has no such table, because its names are the ids.
  if (!namesById) return id
  return namesById[id] ?? documentedKeyOf(librdkafkaKeyOf(id))
}

/** Returns what the newest librdkafka rejects, warns about and adjusts in a configuration. */
export const librdkafkaVerdictOf = memoize((config: Configuration): LibrdkafkaVerdict => {
  const client = config.component === 'consumer' ? 'consumer' : 'producer'
  // A value that is left out of the report is empty, and counts as unknown.
  const given = Object.entries(config.given).map(([id, text]): Given => [keyInFile(config, id), text || undefined])
  return verdictOf({ client, version: newestLibrdkafka, given })
})

/** Returns the values that librdkafka reads or adjusts, by their ids, and in the form that a scenario has. */
export function librdkafkaValuesOf(config: Configuration): Configuration['given'] {
  const idsAndValues: [string, string][] = []
  for (const [name, text] of librdkafkaVerdictOf(config).effective) {
    const id = inputIdOf(name)
    if (id && text !== undefined) idsAndValues.push([id, simulatedTextOf(name, text)])
  }
  return Object.fromEntries(idsAndValues)
}

/** Returns librdkafka's default for a setting, or undefined if it has no such setting or no default. */
export function librdkafkaDefaultOf(config: Configuration, id: string): string | undefined {
  const definition = definitionOf(keyInFile(config, id))
  if (definition?.default === undefined) return undefined
  return simulatedTextOf(definition.name, definition.default)
}

/** Gives the settings of a finding and of its fix the file's names. The finding loses the settings that librdkafka lacks. */
export function withFileKeys<Found extends CheckResult>(finding: Found, config: Configuration): Found {
  const { relatedKeys, fix } = finding
  const fileKeys = toFileKeys(finding.keys, config)
  // The file may use an alias, such as linger.ms for queue.buffering.max.ms. The finding then lists both names.
  const mainNames = fileKeys.map(mainNameOf)
  let renamed: Found = { ...finding, keys: [...new Set([...fileKeys, ...mainNames])] }
  if (relatedKeys) renamed = { ...renamed, relatedKeys: toFileKeys(relatedKeys, config) }
  if (fix) {
    const changes = fix.changes.map((change) => ({ ...change, key: keyInFile(config, change.key) }))
    renamed = { ...renamed, fix: { ...fix, changes } }
  }
  return renamed
}

function toFileKeys(ids: readonly string[], config: Configuration): string[] {
  return ids.map((id) => keyInFile(config, id)).filter((key) => definitionOf(key) !== undefined)
}
