// Reads the settings of one client in a file (a section) as librdkafka does, which can differ from what the author
// meant. For example, the library reads `delivery.timeout.ms=30s` as `message.timeout.ms=30`: the first key is an alias
// of the second, its main name, and the number ends at the first letter. A verdict says what the library does with a
// whole configuration.

import type { Section } from '../../../../../analysis/configFiles/types.ts'
import { definitionOf, mainNameOf } from '../../../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaVerdict } from '../../../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../../../base/kafka/librdkafka/versions.ts'
import { fixedSettingsOf } from '../../../../../base/kafka/librdkafka/wrappers.ts'
import { INSTANCE_KEY } from '../../../../../base/kafka/settings/settings.ts'
import type { Settings } from '../../../../../base/kafka/verdicts/types.ts'

const TRANSACTIONAL_ID_KEY = 'transactional.id'
/** The library derives these from transactional.id, which a scenario does not store. */
const KEYS_SET_BY_TRANSACTIONS = ['enable.idempotence', 'socket.timeout.ms', 'message.timeout.ms']
/** Matches the type of a setting whose text the library parses, such as `integer`. */
const PARSED_TYPE = /integer|float|boolean/

/**
 * A wrapper sets these for every producer with a kafkaJS block. Its partitioner differs from librdkafka's only in the
 * hash function, and its transaction timeout is librdkafka's default.
 */
const HARMLESS_DEFAULTS = ['partitioner', 'transaction.timeout.ms']

/** Returns the section without the defaults that a review would ask about, although they cannot change its result. */
export function withoutHarmlessDefaults(section: Section): Section {
  if (!section.wrapper) return section
  return { ...section, defaults: section.defaults.filter(({ key }) => !HARMLESS_DEFAULTS.includes(key)) }
}

/** Returns the values as the library reads them, by their main names. */
export function librdkafkaSettingsOf(section: Section): Settings {
  const written = collectWrittenSettings(section)
  // `effective` has the values as the library holds them after parsing, also those that it has derived itself.
  const { effective } = judgeSettings(section.component, written)
  const derivedKeys = written[TRANSACTIONAL_ID_KEY] ? KEYS_SET_BY_TRANSACTIONS : []

  const values = new Map<string, string>()
  for (const key of [...derivedKeys, ...Object.keys(written)]) {
    // `acks=all` keeps its word, although that setting is an integer.
    const isParsed = written[key] !== 'all' && PARSED_TYPE.test(definitionOf(key)?.type ?? '')
    const parsedValue = isParsed ? effective.get(key) : undefined
    const value = parsedValue || written[key]
    if (value !== undefined) values.set(key, value)
  }
  // A wrapper is a library on top of librdkafka, and can fix some settings.
  return { ...Object.fromEntries(values), ...fixedSettingsOf(section.wrapper, section.component) }
}

/**
 * Returns the texts of a framework's defaults and of the file's entries, by their main names. Unknown values are left
 * out.
 */
function collectWrittenSettings({ defaults, entries, unresolved = [] }: Section): Settings {
  const texts = new Map<string, string>()
  for (const { key, value, hidden } of [...defaults, ...entries]) {
    if (unresolved.includes(key)) continue
    // The reader hides the text of an ID, because it may be private. Whether there is an ID still matters, so it gets a
    // stand-in.
    const isHiddenId = hidden && (key === INSTANCE_KEY || key === TRANSACTIONAL_ID_KEY)
    texts.set(mainNameOf(key), isHiddenId ? 'id' : value)
  }
  return Object.fromEntries(texts)
}

/**
 * Returns the given keys with which the library does not start: those that it lacks, and one of each group that
 * conflicts. A key whose value is only invalid is not among them.
 */
export function refusedKeysOf(component: string, given: Settings): string[] {
  const refusedKeys: string[] = []
  for (const { reason, keys } of judgeSettings(component, given).rejections) {
    if (reason === 'value') continue
    const givenKey = keys.find((key) => key in given)
    if (givenKey !== undefined) refusedKeys.push(givenKey)
  }
  return refusedKeys
}

/** Returns the key that a section has for a main name, which can be an alias. */
export function writtenKeyOf({ entries }: Section, mainName: string): string {
  const entry = entries.find(({ key }) => mainNameOf(key) === mainName)
  return entry?.key ?? mainName
}

function judgeSettings(component: string, given: Settings): LibrdkafkaVerdict {
  const client = component === 'consumer' ? 'consumer' : 'producer'
  return verdictOf({ client, version: newestLibrdkafka, given: Object.entries(given) })
}
