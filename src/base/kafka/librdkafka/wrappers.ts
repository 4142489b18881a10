// What a wrapper of librdkafka does with a client's settings before the library gets them.
//
// For example, the promise API of Confluent's JavaScript client (`.KafkaJS`) doubles the poll interval. A file with
// max.poll.interval.ms=60000 thus runs with 120000, and a tested value of 45000 must be written as 22500. Scenarios and
// findings have the values that librdkafka gets. Whatever reads a file or writes a line translates them here.
//
// A hang is noticed after the doubled interval. But the timer runs from the last fetch, and a record from the client's
// cache can start as late as the written interval after that (`#cacheExpirationLoop`). So a record has only 60 s.

import { OFFSET_STORE_KEY } from '../settings/librdkafkaKeys.ts'
import type { LibrdkafkaVersion } from './versions.ts'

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
  /** The wrapper brings its own librdkafka. This is the oldest recorded version that is like one of those. */
  readonly oldestLibrdkafka: LibrdkafkaVersion
}

export const wrappers: { readonly [id in WrapperId]: Wrapper } = {
  // Source: version 1.11.1, `#finalizedConfig` and `#messageProcessor` in _consumer.js.
  'promise-api': {
    name: 'The JavaScript client',
    doubledKeys: ['max.poll.interval.ms'],
    fixedSettings: { [OFFSET_STORE_KEY]: 'false' },
    // Version 0.2.0 has librdkafka 2.5.3.
    oldestLibrdkafka: '2.6.1',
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

export const fixedSettingsOf = (wrapper: WrapperId | undefined, component: string): Wrapper['fixedSettings'] =>
  wrapper && component === 'consumer' ? wrappers[wrapper].fixedSettings : {}

export const isRefusedByWrapper = (wrapper: WrapperId | undefined, component: string, key: string): boolean =>
  Object.hasOwn(fixedSettingsOf(wrapper, component), key)

/** Returns the sentence that says where a further setting goes. There it overrides the options of a kafkaJS block. */
export const describePlaceInWrapper = (component: string): string =>
  `In the options of ${component}(), outside any kafkaJS block.`
