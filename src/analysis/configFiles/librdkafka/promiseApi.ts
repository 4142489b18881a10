// Gives a client of the promise API of Confluent's JavaScript client (`.KafkaJS`) the values that it passes on to librdkafka.
// Source: version 1.11.1, `#finalizedConfig` in _consumer.js.

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { isRefusedByWrapper, toPassedValue, type WrapperId, wrappers } from '../../../base/kafka/librdkafka/wrappers.ts'
import type { Pair, Source } from '../pair.ts'
import { toLibrdkafkaEntry } from '../redact.ts'
import type { Default, Entry, Section } from '../types.ts'

const POLL = 'max.poll.interval.ms'
const WRAPPER: WrapperId = 'promise-api'
const source = wrappers[WRAPPER].name

const DEFAULT_POLL_INTERVAL = { key: POLL, value: toPassedValue(WRAPPER, POLL, '300000') }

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

/** Returns the section for these pairs. Any other client keeps its section as it is. */
export function throughPromiseApi(section: Section, [{ promiseClient }]: readonly Pair[], file: Source): Section {
  if (!promiseClient) return section
  const { component, entries, unresolved = [] } = section
  const defaults: Default[] = []
  for (const { key, value = '' } of [...promiseClient.defaults, DEFAULT_POLL_INTERVAL]) {
    const isOfComponent = (definitionOf(key)?.client ?? component) === component
    if (isOfComponent && entries.every((entry) => entry.key !== key)) defaults.push({ key, value, source })
  }
  return {
    ...section,
    wrapper: WRAPPER,
    ...(promiseClient.neighbor && { neighbor: toLibrdkafkaEntry(promiseClient.neighbor) }),
    entries: component === 'consumer' ? entries.map((entry) => passedEntryOf(entry, file)) : entries,
    defaults,
    // The value of a refused key does not matter.
    unresolved: unresolved.filter((key) => !isRefusedByWrapper(WRAPPER, component, key)),
  }
}
