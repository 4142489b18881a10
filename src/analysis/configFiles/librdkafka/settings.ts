// Picks the settings for librdkafka from the keys and values of a file (its pairs), and sorts them into scopes, each with
// the settings of one client.
//
// A file has many other keys too. For example, `kafka.linger.ms` is a setting under the prefix `kafka.`. The key
// `kafka.lingre.ms` counts too, so that the typo is reported, but `kafka.topic` is the application's own.
//
// A binding is the library for the application's language, and takes some keys for itself.

import { groupBy } from '../../../base/core/groupBy.ts'
import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import {
  intendedLibrdkafkaKey,
  isJavaClientKey,
  isLibrdkafkaOnly,
  looksLikeSetting,
  MAX_KEY_LENGTH,
  startsLikeClientKey,
} from '../keys.ts'
import type { AddNote, Pair, Source } from '../pair.ts'
import { MAX_UNKNOWN } from '../settings.ts'
import { isAddress } from './clients.ts'
import { isTakenByBinding, readPassedValue, splitName } from './names.ts'

/** A pair whose key has lost its `prefix`. `written` still has the whole name, as the file spells it. */
type PrefixedPair = Pair & { readonly prefix: string }

const MAX_PAIRS = 20_000
const MAX_SCOPES = 100

/** Captures a setting that code takes out of the map: `conf.pop('name')`, `del conf['name']` or `delete(conf, "name")`. */
const REMOVAL = /\b(?:pop|del|delete|[rR]emove)\b[ (][\w.*]{0,60}(?:\[|, )?["']([\w.]{1,200})["']/g

/** Returns the settings of each map or prefix that configures a client. */
export function findClientScopes(pairs: readonly Pair[], source: Source): PrefixedPair[][] {
  const { options, note } = source
  if (pairs.length > MAX_PAIRS) note(pairs[MAX_PAIRS].line, `Only the first ${MAX_PAIRS} settings are read.`, 'unread')
  const scopes = splitIntoScopes(findSettings(pairs.slice(0, MAX_PAIRS), source), note)
  // If the user has chosen both the library and the client, a single scope counts whatever it looks like.
  const isConfirmedByUser = scopes.length === 1 && options.library && options.component
  return isConfirmedByUser ? scopes : scopes.filter(looksLikeClient)
}

/**
 * Returns the pairs that are settings, or were meant to be. Their keys are safe to show. There are three cases: a
 * setting of librdkafka, a setting that only the Java clients have, and an unknown name that may be a typo.
 */
function findSettings(pairs: readonly Pair[], { text, note }: Source): PrefixedPair[] {
  const removedKeys = new Set(Array.from(text.matchAll(REMOVAL), ([, key]) => key))
  const knownNames = pairs.map(splitName)
  const allPrefixes = knownNames.map((name) => name?.prefix ?? '').filter((prefix) => prefix !== '')
  const knownPrefixes = [...new Set(allPrefixes)].slice(0, MAX_SCOPES)

  const settings: PrefixedPair[] = []
  let unknownCount = 0
  for (const [index, pair] of pairs.entries()) {
    const knownName = knownNames[index]
    const { prefix, key } = knownName ?? splitUnknownName(pair.key, knownPrefixes)
    // If the code takes a key out of the map again, the client may never get the written value.
    const value = removedKeys.has(key) ? undefined : readPassedValue(pair, key)
    const setting = { ...pair, prefix, key, value, writtenValue: pair.writtenValue ?? pair.value }
    if (isTakenByBinding(setting) || pair.component === 'topic') continue

    const isSettingOfLibrdkafka = definitionOf(key) !== undefined
    if (isSettingOfLibrdkafka) {
      // Most names without a period, such as `debug`, are common words.
      if (key.includes('.') || key === 'acks' || key === 'retries') settings.push(setting)
      continue
    }
    // From here on, librdkafka does not know the key. That is no mistake if the code removes it first.
    if (removedKeys.has(key)) continue
    const isSettingOfJava = knownName !== undefined
    if (isSettingOfJava) {
      // It counts if the client gets it, or if it has Java's exact spelling. A variable such as `KAFKA_MAX_BLOCK_MS`
      // may be the application's own.
      if (goesStraightToClient(setting) || pair.written.includes(key)) settings.push(setting)
      continue
    }
    if (!key.includes('.') || key.length > MAX_KEY_LENGTH) continue

    // Looking for a typo is slow, so there is a limit.
    unknownCount++
    if (unknownCount === MAX_UNKNOWN) note(pair.line, 'There are too many unknown names to examine them all.', 'unread')
    if (unknownCount >= MAX_UNKNOWN || !pair.written.includes(key)) continue
    if (wasMeantAsSetting(setting)) settings.push(setting)
    else if (goesStraightToClient(setting))
      note(pair.line, 'This is not a setting of librdkafka. Your application must not pass it to librdkafka.')
  }
  return settings
}

/** Removes a prefix from a name that no library has, if a known setting of the file has that prefix too. */
function splitUnknownName(name: string, knownPrefixes: readonly string[]): { prefix: string; key: string } {
  const prefix = knownPrefixes.findLast((knownPrefix) => name.startsWith(knownPrefix)) ?? ''
  return { prefix, key: name.slice(prefix.length) }
}

/**
 * Returns whether the client gets the pair as it is, which holds for a key without a prefix in code or in properties.
 * Anywhere else, the application has settings of its own next to the client's.
 */
function goesStraightToClient({ prefix, format }: PrefixedPair): boolean {
  return prefix === '' && (format === 'code' || format === 'properties')
}

/** Returns whether an unknown name is a typo of a setting, or was made up in code to look like one. */
function wasMeantAsSetting({ key, prefix, format }: PrefixedPair): boolean {
  const isMadeUp = prefix === '' && format === 'code' && startsLikeClientKey(key) && looksLikeSetting(key)
  return isMadeUp || intendedLibrdkafkaKey(key) !== undefined
}

/** Returns the settings of each map and prefix. `kafka.producer.` inherits those of `kafka.`, which then is no scope itself. */
function splitIntoScopes(settings: readonly PrefixedPair[], note: AddNote): PrefixedPair[][] {
  const withComponentInPrefix = settings.map((setting) =>
    setting.component ? { ...setting, prefix: `${setting.prefix}${setting.component}.` } : setting,
  )
  const allScopes = [...groupBy(withComponentInPrefix, ({ scope, prefix }) => `${scope} ${prefix}`).values()]
  if (allScopes.length > MAX_SCOPES)
    note(allScopes[MAX_SCOPES][0].line, `Only the first ${MAX_SCOPES} configurations are checked.`, 'unread')
  const scopes = allScopes.slice(0, MAX_SCOPES)

  const scopesWithoutHeirs = scopes.filter((base) => !scopes.some((heir) => inheritsFrom(heir, base)))
  return scopesWithoutHeirs.map((scope) => {
    const inheritedSettings = scopes.filter((base) => inheritsFrom(scope, base)).flat()
    return [...inheritedSettings, ...scope]
  })
}

/**
 * Returns whether the scope `heir` also gets the settings of `base`. The first setting of each stands for it. Within
 * one map (the field `scope`), the longer prefix inherits from the shorter one. A map that overrides another one, as a
 * profile does, names it in `inherits`, and gets its settings without a prefix.
 */
function inheritsFrom([heir]: readonly PrefixedPair[], [base]: readonly PrefixedPair[]): boolean {
  if (heir === base) return false
  if (heir.scope === base.scope) return heir.prefix.startsWith(base.prefix)
  return heir.inherits === base.scope && base.prefix === ''
}

/**
 * Returns whether a scope configures a Kafka client. It needs the brokers' address, or else at least half of its keys
 * must be a client's. A map for a new topic, for the schema registry or for other software has some such keys too, so
 * the most common ones do not count.
 */
function looksLikeClient(settings: readonly PrefixedPair[]): boolean {
  if (settings.some(isAddress)) return true
  const distinctiveSettings = settings.filter(({ key }) => !/^(ssl\.|retries$|compression\.type$)/.test(key))
  const knownSettings = distinctiveSettings.filter(({ key }) => definitionOf(key) || isJavaClientKey(key))
  const areHalfKnown = knownSettings.length >= distinctiveSettings.length / 2
  return areHalfKnown && knownSettings.some(showsKafka)
}

/**
 * Returns whether a known key is Kafka's where it stands: in code, at the top level, below a name such as `kafka`, or
 * anywhere if only librdkafka has it.
 */
function showsKafka({ key, format, scope, prefix }: PrefixedPair): boolean {
  if (format === 'code' || isLibrdkafkaOnly(key)) return true
  const namesAround = scope + prefix
  const isTopLevel = !/[a-z]/i.test(namesAround)
  return isTopLevel || /kafka|producer|consumer/i.test(namesAround)
}
