// Drops the settings of a user's file that the check must not judge.
//
// For example, if a file sets `acks=1` in line 3 and `acks=all` in line 9, Kafka gets only the second. The first is
// dropped, and the user gets a note about line 3. A default that a log merely lists is dropped too, and so is a setting
// whose validity depends on a value that is not in the file.

import { definitionOf, hasComponent } from '../../base/kafka/verdicts/definitions.ts'
import type { ConfigComponent, GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../base/kafka/verdicts/verdict.ts'
import type { AddNote, Pair } from './pair.ts'
import type { Entry } from './types.ts'

/** Matches the end of a list's item, as in `bootstrap-servers[1]`. */
const LIST_INDEX = /\[\d+\]$/
/** These values are tried for a time that is not known. */
const SHORT_TIME_MS = '1'
const LONG_TIME_MS = '1000000000'

/** Returns one pair for each key, in the order of the file. The highest priority wins, and then the later pair. */
export function dropOverriddenPairs(pairs: readonly Pair[], note: AddNote): Pair[] {
  const winners = new Map<string, Pair>()
  for (const pair of pairs) {
    const earlier = winners.get(pair.key)
    const wins = !earlier || (pair.priority ?? 0) >= (earlier.priority ?? 0)
    if (wins) winners.set(pair.key, pair)
    if (earlier && isPlainRepeat(pair, earlier)) {
      const says = `${pair.key} is set again in line ${pair.line}. The last value counts.`
      note(earlier.line, says, undefined, 'set again')
    }
  }
  return [...winners.values()].sort((a, b) => a.line - b.line)
}

/** Returns whether a pair repeats a key in the same place, and is not an intended override or a list's next item. */
function isPlainRepeat(pair: Pair, earlier: Pair): boolean {
  const isSamePlace =
    earlier.scope === pair.scope && earlier.priority === pair.priority && earlier.format === pair.format
  return isSamePlace && !LIST_INDEX.test(pair.written)
}

/** Drops the defaults that a log lists. Kafka validates some values only if they are set, so these must not count as set. */
export function dropLoggedDefaults(pairs: readonly Pair[], component: ConfigComponent, kafka: string): Pair[] {
  function isLoggedDefault({ key, value, mayBeDefault }: Pair): boolean {
    // `mayBeDefault` marks a pair from a list of all settings, whether or not someone has set them.
    if (!mayBeDefault) return false
    // A producer logs acks=all as -1.
    const normalizedValue = key === 'acks' && value === '-1' ? 'all' : value
    return normalizedValue === definitionOf(component, kafka, key)?.default
  }

  // If reconnect.backoff.ms is set without its maximum, Kafka uses it as the maximum too. So the logged maximum must
  // stay even if it is the default, or the check would apply that rule by mistake.
  const setsBackoff = pairs.some((pair) => pair.key === 'reconnect.backoff.ms' && !isLoggedDefault(pair))
  return pairs.filter((pair) => {
    if (setsBackoff && pair.key === 'reconnect.backoff.max.ms') return true
    return !isLoggedDefault(pair)
  })
}

/**
 * Drops the entries that may or may not be valid, depending on the `unknownKeys`, whose values are not in the file.
 *
 * For example, `delivery.timeout.ms=10000` conflicts with the default request timeout of 30 s. Next to
 * `request.timeout.ms=${TIMEOUT}`, that is no mistake of the file, because a short timeout resolves the conflict.
 */
export function dropUndecidedEntries(
  entries: readonly Entry[],
  unknownKeys: readonly string[],
  config: GivenConfig,
  note: AddNote,
): readonly Entry[] {
  if (unknownKeys.length === 0 || !hasComponent(config)) return entries
  // Kafka's validation runs three times: with the unknown keys at their defaults, very short, and very long. An entry
  // is dropped if it conflicts with the defaults, but one of the extremes would resolve that. If it conflicts with both
  // extremes, it is a real mistake, and stays.
  const unknownTimes = unknownKeys.filter((key) => key.endsWith('.ms'))
  const conflictsWithDefaults = findConflictingKeys(config, unknownKeys)
  const conflictsWithShortTimes = findConflictingKeys(setAll(config, unknownTimes, SHORT_TIME_MS), unknownTimes)
  const conflictsWithLongTimes = findConflictingKeys(setAll(config, unknownTimes, LONG_TIME_MS), unknownTimes)

  const decidedEntries: Entry[] = []
  for (const entry of entries) {
    const { key, line } = entry
    const alwaysConflicts = conflictsWithShortTimes.includes(key) && conflictsWithLongTimes.includes(key)
    if (alwaysConflicts || !conflictsWithDefaults.includes(key)) {
      decidedEntries.push(entry)
      continue
    }
    const says = `Whether ${key} is valid depends on a value that is not in this file. The check uses the default.`
    note(line, says, undefined, 'validity unknown')
  }
  return decidedEntries
}

/** Returns all keys of the rejections in which one of `keys` takes part. */
function findConflictingKeys(config: GivenConfig, keys: readonly string[]): string[] {
  const conflicts = rejectionsOf(config).filter(({ involved }) => keys.some((key) => involved.includes(key)))
  return conflicts.flatMap(({ involved }) => involved)
}

function setAll(config: GivenConfig, keys: readonly string[], value: string): GivenConfig {
  const given = { ...config.given }
  for (const key of keys) given[key] = value
  return { ...config, given }
}
