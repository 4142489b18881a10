// Reads a client of the promise API of Confluent's JavaScript client (`.KafkaJS`): its defaults, and the values that it passes on.
// Source: version 1.11.1, `#finalizedConfig` in _consumer.js, and `kafkaJSToRdKafkaConfig` in _common.js.

import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { isRefusedByWrapper, toPassedValue, type WrapperId, wrappers } from '../../../base/kafka/librdkafka/wrappers.ts'
import type { Source } from '../pair.ts'
import type { Entry, Section } from '../types.ts'

const POLL = 'max.poll.interval.ms'
const WRAPPER: WrapperId = 'promise-api'
const source = wrappers[WRAPPER].name

/** The defaults of a `kafkaJS` block. If the code matches `options`, it replaces the default, and the value counts as unknown. */
const ofBlock: readonly (readonly [key: string, value: string, options: RegExp])[] = [
  ['retries', '5', /\bretry\s*:/],
  ['socket.timeout.ms', '30000', /[rR]equestTimeout|transaction\.?timeout/i],
  ['socket.connection.setup.timeout.ms', '11000', /(connection|authentication)Timeout/],
  ['retry.backoff.ms', '300', /initialRetryTime/],
  ['retry.backoff.max.ms', '30000', /maxRetryTime/],
  ['reconnect.backoff.ms', '300', /initialRetryTime/],
  ['reconnect.backoff.max.ms', '30000', /maxRetryTime/],
  ['session.timeout.ms', '30000', /sessionTimeout|group\.protocol/],
]
const ofAnyConsumer: typeof ofBlock = [[POLL, toPassedValue(WRAPPER, POLL, '300000'), /rebalanceTimeout/]]

/** The same package has a callback API, which changes no setting. Its clients come from constructors such as `new KafkaConsumer(`. */
export function usesPromiseApi(text: string): boolean {
  if (!text.includes('@confluentinc/kafka-javascript') || !/\b[Kk]afkaJS\b/.test(text)) return false
  return /\.(consumer|producer|admin)\(/.test(text) || !/\b(KafkaConsumer|Producer)\(/.test(text)
}

function passedEntryOf(entry: Entry, { note }: Source): Entry {
  const value = toPassedValue(WRAPPER, entry.key, entry.value)
  if (value === entry.value) return entry
  note(entry.line, `${source} doubles ${entry.key}, so librdkafka gets ${value}.`)
  return { ...entry, value, writtenValue: entry.writtenValue ?? entry.value }
}

/** Any other client keeps its section as it is. */
export function throughPromiseApi(section: Section, file: Source): Section {
  const { text } = file
  if (!usesPromiseApi(text)) return section
  const { component, entries, unresolved = [] } = section
  const isUnset = (key: string): boolean => entries.every((entry) => mainNameOf(entry.key) !== mainNameOf(key))
  const presets = [...ofAnyConsumer, ...(/\bkafkaJS\s*:/.test(text) ? ofBlock : [])].filter(
    ([key]) => (definitionOf(key)?.client ?? component) === component && isUnset(key),
  )
  const replaced = presets.filter(([, , options]) => options.test(text))
  // The value of a refused key does not matter.
  const unknown = unresolved.filter((key) => !isRefusedByWrapper(WRAPPER, key))
  const withDefaults: Section = {
    ...section,
    defaults: presets.filter((preset) => !replaced.includes(preset)).map(([key, value]) => ({ key, value, source })),
    unresolved: [...unknown, ...replaced.map(([key]) => key)],
  }
  if (component !== 'consumer') return withDefaults
  return { ...withDefaults, wrapper: WRAPPER, entries: entries.map((entry) => passedEntryOf(entry, file)) }
}
