// Decides which keys of a user's file are Kafka settings, and limits how much of a huge file is examined.
//
// A file can have any text in the place of a key. `linger.ms` is a setting, and `lingre.ms` was meant to be one, so a
// report may name both. A stray host name or a line of a password also parses as a key, and must never be shown.

import { isChecked, isKafkaKey, isPartitionCount, looksLikeSetting, MAX_KEY_LENGTH } from './keys.ts'
import type { FileKey, Source } from './pair.ts'

/** Looking for a typo is slow, so only this many unknown names are examined. */
export const MAX_UNKNOWN = 200
/** At most this many keys are examined beside those whose values the check reads. */
const MAX_UNCHECKED = 2000

/** At most this many configurations of one file are checked. */
export const MAX_GROUPS = 100
export const TOO_MANY = `At most ${MAX_GROUPS} configurations are checked. Check the rest of the file separately, starting at this line.`

/** Matches `KAFKA_LINGER_MS`. */
const VARIABLE_NAME = /^[A-Z][A-Z\d]*_[A-Z\d_]+$/
/** Matches `retries`, `request.timeout.ms` or `batch.size`. */
const COMMON_NAME =
  /^(retries|((request|session|socket)\.)?timeout\.ms|(heartbeat\.interval|retry\.backoff)\.ms|(batch|max\.request)\.size|compression\.type|replication\.factor|(group|node|client)\.id)$/
/** Matches `spring.application.name`, or `%prod.quarkus.http.port` with a profile of Quarkus. */
const APPLICATION_KEY = /^(%[\w,-]+\.)?(spring|quarkus|micronaut|mp\.messaging)(\.|$)/

/** A file that is being read, with a test of its keys that remembers its answers. */
export type FileReading = Source & {
  /** Returns whether a key is a setting, or was meant to be. Only such a key is safe to show. */
  isSetting(key: string): boolean
}

/** Starts to read a file. Once the limits above are reached, further unknown keys do not count as settings. */
export function readingOf(source: Source): FileReading {
  const answerByKey = new Map<string, boolean>()
  let unknownCount = 0

  function isSetting(key: string): boolean {
    if (isChecked(key) || isPartitionCount(key)) return true
    const earlierAnswer = answerByKey.get(key)
    if (earlierAnswer !== undefined) return earlierAnswer
    if (key.length > MAX_KEY_LENGTH || answerByKey.size >= MAX_UNCHECKED) return false

    const isUnknown = !isKafkaKey(key)
    if (isUnknown) unknownCount++
    const isBeyondLimit = isUnknown && unknownCount > MAX_UNKNOWN
    const answer = !isBeyondLimit && looksLikeSetting(key)
    answerByKey.set(key, answer)
    return answer
  }

  return { ...source, isSetting }
}

/** Returns whether a name is spelled like an environment variable. */
export const isVariable = (name: string): boolean => VARIABLE_NAME.test(name)

/** Returns whether other software has a setting with this name too. */
export const isCommonName = (key: string): boolean => COMMON_NAME.test(key)

/** Returns whether a file configures an application of a framework. Keys inside a value or a command do not count. */
export function hasApplicationKey(keys: readonly FileKey[]): boolean {
  return keys.some(({ name, isInner }) => !isInner && APPLICATION_KEY.test(name))
}
