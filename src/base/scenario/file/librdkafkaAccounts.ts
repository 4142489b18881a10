// Decides how a setting from a file applies to a librdkafka client, and which warning the user gets. The answer is an
// "account" of the setting: the key and value that the scenario stores, and its "fate", which says whether the run uses it.
//
// A name can belong to librdkafka, to the Java client or to both. For example, for a librdkafka producer:
//
//   written                 stored as                      fate
//   message.timeout.ms      message.timeout.ms             applied
//   queue.buffering.max.ms  linger.ms                      applied, because it is an alias
//   buffer.memory           queue.buffering.max.kbytes     equivalent, with the value converted
//   max.block.ms            nothing                        no effect, because only Java has it
//   request.timeout.ms      topic.request.timeout.ms       applied
//   request.timeout.ms      socket.timeout.ms              equivalent, if the file is for a Java client
//
// A client is "inherited" if the variant does not name it, and only the scenario's field `targets` makes it librdkafka.
// A Java key then keeps its name and its Java meaning here, and `parse` converts it later (parse/clients.ts).

import type { Problem } from '../../core/problem.ts'
import { type ClientRole, type Clients, usesLibrdkafka } from '../../kafka/clients.ts'
import { consumerKey, withoutPrefix } from '../../kafka/settings/consumerKeys.ts'
import { settingInAnyRelease } from '../../kafka/settings/form.ts'
import {
  ACK_TIMEOUT_KEY,
  keysWithOtherMeaning,
  settingIdOf,
  storedKeyOf,
  toLibrdkafkaValue,
} from '../../kafka/settings/librdkafkaKeys.ts'
import { librdkafkaSettingIn, roleOfSetting } from '../../kafka/settings/settings.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { parseSettingNumber } from '../parse/settingValues.ts'

/** A setting as the file has it. */
export type GivenSetting = {
  readonly key: string
  readonly value: unknown
  /** Whose configuration has it, such as `broker` and `controller`. Without a role, the key is that of a scenario. */
  readonly roles: readonly string[]
  /** True if it is from a configuration of librdkafka, and false if from one of a Java client. */
  readonly isLibrdkafka?: boolean
}

/** The variant that gets the setting. */
export type ClientTarget = {
  readonly component: Component
  /** The clients of the variant. A librdkafka client gets its settings under its own keys. */
  readonly clients?: Clients | undefined
  /** The roles for which the variant names no client itself. If one has librdkafka, that client is inherited. */
  readonly javaRoles?: readonly ClientRole[]
  /** The file has a format version, so it was saved and not typed. Its Java keys need no warning. */
  readonly isStored?: boolean
}

type Warning = Omit<Problem, 'path'>

export type LibrdkafkaAccount = {
  readonly fate: 'applied' | 'equivalent' | 'no effect'
  readonly key: string
  readonly value: unknown
  /** If the run cannot use the value, the file opens without this setting (optionalSettings.ts). */
  readonly isOptional?: boolean
  /** It replaces the usual warning of its fate. */
  readonly warning?: Warning
}

/** The names of a setting that is given to a librdkafka client. */
type ClientSetting = {
  /** The name in the file, without the prefix `consumer.`. */
  readonly name: string
  /** That name as a key of the scenario. It has the prefix if the producer and the consumers both have the setting. */
  readonly writtenKey: string
  /** The key under which the scenario stores librdkafka's setting of that name: `linger.ms` for `queue.buffering.max.ms`. */
  readonly storedKey: string
  /** Whether some release of the Java client has a setting of that name. */
  readonly isJavaKey: boolean
  readonly isInherited: boolean
}

const JAVA_ONLY_WARNING: Warning = {
  what: 'Only the Java client uses this setting, so it has no effect.',
  hint: 'Remove it.',
}

const CACHE_LIFETIME_WARNING: Warning = {
  what: 'In librdkafka, this setting is the lifetime of cached metadata, which is not simulated.',
  hint: 'For the time between metadata requests, use topic.metadata.refresh.interval.ms.',
}

/** Returns the account of a setting. Returns undefined if it is not for a librdkafka client, or if no client simulates it. */
export function accountForLibrdkafkaSetting(given: GivenSetting, target: ClientTarget): LibrdkafkaAccount | undefined {
  const setting = identifyClientSetting(given, target)
  if (!setting) return undefined
  const { name, writtenKey, storedKey, isJavaKey, isInherited } = setting
  const { value } = given

  // A name that Java has is read as Java's setting if the client is inherited, or if the file is known to be for Java.
  const hasJavaMeaning = isJavaKey && (isInherited || given.isLibrdkafka === false)
  if (!hasJavaMeaning && name === 'metadata.max.age.ms')
    return { fate: 'no effect', key: writtenKey, value, warning: CACHE_LIFETIME_WARNING }

  // `simulatedKey` is the setting of librdkafka that the simulation has for this name, if there is one. For a Java key,
  // the lookup finds the nearest setting: `buffer.memory` gives `queue.buffering.max.kbytes`.
  const simulatedKey = librdkafkaSettingIn(hasJavaMeaning ? writtenKey : storedKey, target.component)?.key
  // Both clients have request.timeout.ms and metadata.max.age.ms, with different meanings (`keysWithOtherMeaning`). In
  // librdkafka's meaning, we simulate only the producer's request.timeout.ms, which is stored as `ACK_TIMEOUT_KEY`.
  // Any other match is the counterpart of Java's setting, and must not be used.
  const isOnlySameName = !hasJavaMeaning && keysWithOtherMeaning.includes(name) && simulatedKey !== ACK_TIMEOUT_KEY
  if (!simulatedKey || isOnlySameName) {
    // We simulate no such setting in librdkafka. If Java lacks it too, the caller judges it like any unsimulated setting.
    // An inherited client still passes a Java setting on, because `parse` keeps it in case the user changes to Java.
    if (!isJavaKey) return undefined
    return { fate: isInherited ? 'applied' : 'no effect', key: writtenKey, value, warning: JAVA_ONLY_WARNING }
  }

  // The keys are equal if the user wrote one of librdkafka's own names, and differ if the lookup has translated a Java name.
  if (simulatedKey === storedKey) return accountForLibrdkafkaName(setting, value)
  return accountForJavaName(setting, simulatedKey, value, target)
}

/** Returns the names of a setting, or undefined if it is not given to a client of the variant that is librdkafka. */
function identifyClientSetting({ key, roles }: GivenSetting, target: ClientTarget): ClientSetting | undefined {
  const { component, javaRoles = [] } = target
  const isOnlyForClients = roles.every((role) => role === 'producer' || role === 'consumer')
  if (!target.clients || !isOnlyForClients) return undefined

  // Only the component `cluster` has both a producer and consumers.
  const isGivenToConsumer = component === 'cluster' && (roles.includes('consumer') || key.startsWith('consumer.'))
  const name = isGivenToConsumer ? withoutPrefix(key) : key
  const writtenKey = isGivenToConsumer ? consumerKey(name) : name
  const storedKey = isGivenToConsumer ? consumerKey(storedKeyOf(name)) : storedKeyOf(name)
  const isJavaKey = settingInAnyRelease(writtenKey, component) !== undefined

  // `role` is the client that has this setting: `producer` or `consumers`. Settings are listed under one id for all clients.
  const role = roleOfSetting(settingIdOf(isJavaKey ? writtenKey : storedKey), component)
  if (!role || !usesLibrdkafka(target, role)) return undefined
  const isGivenToOtherRole = role === 'producer' ? isGivenToConsumer : roles.includes('producer')
  if (isGivenToOtherRole) return undefined
  return { name, writtenKey, storedKey, isJavaKey, isInherited: javaRoles.includes(role) }
}

/** Returns the account of a name that librdkafka itself has for the setting, such as `queue.buffering.max.ms`. */
function accountForLibrdkafkaName(setting: ClientSetting, value: unknown): LibrdkafkaAccount {
  const { writtenKey, storedKey, isJavaKey, isInherited } = setting
  // An inherited client keeps a key that Java has too, even if librdkafka stores it under another. `parse` renames it.
  const isConvertedByParse = isInherited && isJavaKey && storedKey !== writtenKey
  if (isConvertedByParse) return { fate: 'applied', key: writtenKey, value }

  // The file must still open without this setting if the run cannot take its value. That holds for an inherited client's
  // key that Java lacks, and for acks=2, which librdkafka accepts but a broker rejects.
  const isRejectedByBroker = storedKey === 'acks' && Number(value) > 1
  const isOptional = (isInherited && !isJavaKey) || isRejectedByBroker
  return { fate: 'applied', key: storedKey, value, isOptional }
}

/** Returns the account of a Java setting, such as `buffer.memory`, whose job librdkafka does with `librdkafkaKey`. */
function accountForJavaName(
  { writtenKey, isInherited }: ClientSetting,
  librdkafkaKey: string,
  value: unknown,
  target: ClientTarget,
): LibrdkafkaAccount {
  // An inherited client keeps the Java key for `parse` to convert. Only a file that a person typed gets a warning about it.
  if (isInherited && target.isStored) return { fate: 'applied', key: writtenKey, value }
  const warning = warnAboutJavaMeaning(librdkafkaKey)
  if (isInherited) return { fate: 'applied', key: writtenKey, value, warning }

  const parsed = parseSettingNumber(String(value), writtenKey, writtenKey, '')
  const convertedValue = 'value' in parsed ? toLibrdkafkaValue(writtenKey, parsed.value) : value
  return { fate: 'equivalent', key: librdkafkaKey, value: convertedValue, warning }
}

function warnAboutJavaMeaning(librdkafkaKey: string): Warning {
  const what = `This is read as the setting of the Java client, so it sets ${withoutPrefix(librdkafkaKey)} of librdkafka.`
  // Java's request.timeout.ms becomes socket.timeout.ms. librdkafka has the first name too, so the user may have meant that.
  if (librdkafkaKey !== 'socket.timeout.ms') return { what, hint: 'Use that name.' }
  const hint = `For librdkafka’s own request.timeout.ms, write ${ACK_TIMEOUT_KEY}, or give the variant its "clients".`
  return { what, hint }
}
