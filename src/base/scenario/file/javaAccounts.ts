// Decides what becomes of one setting from a file, if the run has a Java client or a server for it. For example:
//
//   written                          in the file of         fate
//   request.timeout.ms=5000          a Java producer        applied
//   message.timeout.ms=5000          librdkafka             equivalent, as delivery.timeout.ms
//   broker.session.timeout.ms=3000   a broker               misplaced, because only the controller's value counts
//   client.id=orders                 a Java producer        no effect
//
// The `roles` of a setting say whose configuration has it. `component` is the group of settings that the lab simulates, such
// as `producer` or `cluster`. accounts.ts then settles conflicts between several settings.

import { consumerKey, prefixedIds } from '../../kafka/settings/consumerKeys.ts'
import {
  ageLimitOf,
  effectOfSetting,
  LONG_AGE_MS,
  PROTOCOL_VERSION_KEY,
  suggestsSmallQuorum,
} from '../../kafka/settings/effects.ts'
import { settingInAnyRelease, settingKeys } from '../../kafka/settings/form.ts'
import { javaEquivalents, keysWithOtherMeaning, toJavaValue } from '../../kafka/settings/librdkafkaKeys.ts'
import { type Component, components } from '../../kafka/settings/types.ts'
import { upperLimitOf } from '../../kafka/settings/upperLimits.ts'
import { definitionOf } from '../../kafka/verdicts/definitions.ts'
import { configComponents } from '../../kafka/verdicts/types.ts'
import { compareVersions, lastPatchOf, minorOf } from '../../kafka/versions.ts'
import { isBound } from '../openRules.ts'
import { parseSettingNumber } from '../parse/settingValues.ts'
import { couldChangeOutcome } from '../unsimulated.ts'
import type { GivenSetting } from './librdkafkaAccounts.ts'
import { ownersOf } from './settingSections.ts'

/** What has become of a setting. */
export type Fate =
  /** The run has it. */
  | 'applied'
  /** The run has the nearest setting of its own client. */
  | 'equivalent'
  /** The value of another process counts. */
  | 'overridden'
  /** The process whose configuration has it ignores it. */
  | 'misplaced'
  /** It cannot change the results. */
  | 'no effect'
  /** It can change the results, but is not simulated. */
  | 'open'
  /** It is simulated, but the run cannot take this value. */
  | 'unusable'

/** A setting under the key and in the unit of a scenario. */
type Setting = { readonly key: string; readonly value: unknown }

/** Returns the key and value of a setting in the scenario, and its fate. `kafka` is the release of the variant. */
export function findJavaAccount(
  given: GivenSetting,
  component: Component,
  kafka: string,
): Setting & { readonly fate: Fate } {
  const { key, value, isTranslated } = translate(given, component)
  // librdkafka's request.timeout.ms and metadata.max.age.ms mean something else than Java's, so they must not set those.
  if (given.isLibrdkafka && keysWithOtherMeaning.includes(given.key)) return { fate: 'no effect', key, value }

  const isSimulated = settingKeys.includes(key) && !isIgnoredIn(component, key)
  if (isSimulated && isInRightFile(given, key, component)) {
    return { fate: isTranslated ? 'equivalent' : 'applied', key, value }
  }
  // From here on, the run does not take the setting. That does no harm if it has the value that the run assumes anyway,
  // so this comes first: a default in the wrong file is not reported as misplaced.
  if (isAsAssumed(given, key, kafka)) return { fate: 'no effect', key, value }
  if (isSimulated) return { fate: 'misplaced', key, value }

  // A bound is a limit that the simulation does not enforce, such as a retention time. The scenario keeps its number, so that
  // we can tell afterwards whether the run has reached it (openRules.ts).
  if (isBound(key)) {
    const limit = readSettingNumber({ key, value })
    return { fate: isNeverReached(key, limit) ? 'no effect' : 'open', key, value: limit }
  }
  // A list of fewer than 3 controllers or ZooKeeper servers matters too, because one failure may stop such a quorum.
  const canMatter = couldChangeOutcome(key) || suggestsSmallQuorum(key, value)
  return { fate: canMatter ? 'open' : 'no effect', key, value }
}

/** Returns a setting as a scenario has it. `isTranslated` says that a name of librdkafka was replaced by that of Java. */
function translate(given: GivenSetting, component: Component): Setting & { readonly isTranslated: boolean } {
  // The producer of Kafka 0.8.1 shares some names with librdkafka. In a file for Java, they keep that meaning.
  const mayBeLibrdkafkaName = given.isLibrdkafka || !settingInAnyRelease(given.key, component)
  const javaName = mayBeLibrdkafkaName ? javaEquivalents.get(given.key) : undefined
  const isTranslated = javaName !== undefined
  const name = javaName ?? given.key
  const value = given.isLibrdkafka || isTranslated ? convertToJavaValue(name, given.value) : given.value

  // The component `cluster` has a producer and consumers. `prefixedIds` lists the settings that both have. A consumer's
  // value gets a prefix, as in `consumer.request.timeout.ms`.
  const needsPrefix = component === 'cluster' && given.roles.includes('consumer') && prefixedIds.includes(name)
  return { key: needsPrefix ? consumerKey(name) : name, value, isTranslated }
}

/** Converts an integer of librdkafka, such as one in kilobytes. A value that needs no change stays as it was written. */
function convertToJavaValue(javaName: string, value: unknown): unknown {
  const isInteger = /^-?\d+$/.test(String(value).trim())
  if (!isInteger) return value
  const javaValue = toJavaValue(javaName, Number(value))
  return javaValue === Number(value) ? value : javaValue
}

/**
 * Returns whether the lab leaves a setting out, although another lab simulates it. A real consumer has settings of both the
 * group and the network client, and a lab simulates only one of them. The settings that only a whole cluster has are
 * ignored everywhere else.
 */
function isIgnoredIn(component: Component, key: string): boolean {
  // These are the components whose settings count as simulated here: for `group` only itself, for `cluster` all but
  // `group`, and for any other component all but `group` and `cluster`.
  const relatedComponents = components.filter((other) => {
    if (component === 'group' || other === 'group') return other === component
    return other !== 'cluster' || component === 'cluster'
  })
  return !relatedComponents.some((other) => settingInAnyRelease(key, other))
}

/** Returns whether a setting is in the configuration of a process that uses it. It is true if we cannot tell. */
function isInRightFile({ roles }: GivenSetting, key: string, component: Component): boolean {
  // The owners are the roles in whose configuration the setting has an effect, such as `controller`.
  const owners = ownersOf(component, key)
  if (roles.length === 0 || owners.length === 0) return true
  return roles.some((role) => owners.includes(role))
}

/** Returns whether a value is the one that the simulation assumes anyway: Kafka's default, or the protocol of the release. */
function isAsAssumed({ value, roles }: GivenSetting, key: string, kafka: string): boolean {
  // A controller has the same configuration class as a broker.
  const classNames = roles.map((role) => (role === 'controller' ? 'broker' : role))
  const configClasses = configComponents.filter((name) => roles.length === 0 || classNames.includes(name))

  // A broker that compresses changes nothing in the producer.
  if (key === 'compression.type' && !configClasses.includes('producer')) return true
  // The simulation assumes that the brokers speak the protocol version of their own release.
  if (key === PROTOCOL_VERSION_KEY) {
    // For example, `3.9-IV0` has the version 3.9.
    const version = /^\d+\.\d+/.exec(String(value))?.[0]
    if (version) return compareVersions(version, minorOf(lastPatchOf(kafka))) === 0
  }
  const definitions = configClasses.map((name) => definitionOf(name, kafka, key))
  const defaultText = definitions.find(Boolean)?.default ?? ''
  return String(value).trim().toLowerCase() === defaultText.toLowerCase()
}

/** Returns whether a limit is so high, or turned off, that it has no effect in any system. */
function isNeverReached(key: string, limit: number): boolean {
  const limitsAge = effectOfSetting(key)?.on === 'age'
  // A negative retention means "forever". And we assume that each failure is repaired within `LONG_AGE_MS`, an hour.
  if (limitsAge) return limit < 0 || ageLimitOf(key, limit) >= LONG_AGE_MS
  // Any other limit is harmless if it is at least its usual value. If there usually is none, 0 or less turns it off.
  const usualLimit = upperLimitOf(key)?.usual
  if (usualLimit === undefined) return false
  return usualLimit === Infinity ? limit <= 0 : limit >= usualLimit
}

/** Returns a value in the unit of its setting, such as 5000 for `5 s`. It is NaN if the value cannot be read. */
export function readSettingNumber({ key, value }: Setting): number {
  const parsed = parseSettingNumber(String(value), key, key, '')
  return 'value' in parsed ? Number(parsed.value) : Number.NaN
}
