// What a wrapper of librdkafka does with a consumer's settings before the library gets them.
//
// For example, the promise API of Confluent's JavaScript client (`.KafkaJS`) doubles the poll interval. A file with
// max.poll.interval.ms=60000 thus runs with 120000, and a tested value of 45000 must be written as 22500. Scenarios and
// findings have the values that librdkafka gets. Whatever reads a file or writes a line translates them here.

import { OFFSET_STORE_KEY } from '../settings/librdkafkaKeys.ts'

/** Links store these names. */
export const wrapperIds = ['promise-api'] as const

export type WrapperId = (typeof wrapperIds)[number]

type Wrapper = {
  /** The subject of a sentence. */
  readonly name: string
  /** librdkafka gets twice the written value of these keys. */
  readonly doubledKeys: readonly string[]
  /** The wrapper sets these itself. The consumer does not start if its configuration has such a key, whatever the value is. */
  readonly fixedSettings: { readonly [key: string]: string }
  /** The sentence that says where a further setting goes. */
  readonly place: string
}

export const wrappers: { readonly [id in WrapperId]: Wrapper } = {
  // Source: version 1.11.1, `#finalizedConfig` and `#messageProcessor` in _consumer.js.
  'promise-api': {
    name: 'The JavaScript client',
    doubledKeys: ['max.poll.interval.ms'],
    fixedSettings: { [OFFSET_STORE_KEY]: 'false' },
    place: 'In the options of consumer(), outside any kafkaJS block.',
  },
}

const isDoubled = (wrapper: WrapperId | undefined, key: string, value: string): boolean =>
  wrapper !== undefined && wrappers[wrapper].doubledKeys.includes(key) && /^\d+(\.\d+)?$/.test(value)

/** Returns the value that librdkafka gets for a written one. */
export const toPassedValue = (wrapper: WrapperId | undefined, key: string, written: string): string =>
  isDoubled(wrapper, key, written) ? String(Number(written) * 2) : written

/** Returns the value to write so that librdkafka gets `passed`. An odd number gives a fraction, which JavaScript doubles exactly. */
export const toWrittenValue = (wrapper: WrapperId | undefined, key: string, passed: string): string =>
  isDoubled(wrapper, key, passed) ? String(Number(passed) / 2) : passed

export const fixedSettingsOf = (wrapper: WrapperId | undefined): Wrapper['fixedSettings'] =>
  wrapper ? wrappers[wrapper].fixedSettings : {}

export const isRefusedByWrapper = (wrapper: WrapperId | undefined, key: string): boolean =>
  Object.hasOwn(fixedSettingsOf(wrapper), key)
