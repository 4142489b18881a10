// What becomes of a given setting whose client is librdkafka in the variant, and what the user is told about it.

import type { Problem } from '../../core/problem.ts'
import { type ClientRole, type Clients, usesLibrdkafka } from '../../kafka/clients.ts'
import { keysWithOtherMeaning } from '../../kafka/librdkafka/javaEquivalents.ts'
import { consumerKey, withoutPrefix } from '../../kafka/settings/consumerKeys.ts'
import { settingInAnyRelease } from '../../kafka/settings/form.ts'
import { ACK_TIMEOUT_KEY, settingIdOf, storedKeyOf, toNativeValue } from '../../kafka/settings/nativeKeys.ts'
import { nativeSettingIn, roleOfSetting } from '../../kafka/settings/settings.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { parseSettingNumber } from '../parse/settingValues.ts'

export type GivenSetting = {
  readonly key: string
  readonly value: unknown
  /** Whose configuration has it, such as `broker` and `controller`. Without a role, the key is that of a scenario. */
  readonly roles: readonly string[]
  /** True if it is from a configuration of librdkafka, and false if from one of a Java client. */
  readonly isNative?: boolean
}

export type ClientTarget = {
  readonly component: Component
  /** The clients of the variant. A librdkafka client gets its settings under its own keys. */
  readonly clients?: Clients | undefined
  /** The roles that have librdkafka only through `targets`. A Java key then stays, and `parse` converts or parks it. */
  readonly javaRoles?: readonly ClientRole[]
}

type Warning = Omit<Problem, 'path'>

export type NativeAccount = {
  readonly fate: 'applied' | 'equivalent' | 'no effect'
  readonly key: string
  readonly value: unknown
  /** A value that the run cannot take is open, and refuses no file (optionalSettings.ts). */
  readonly isOptional?: boolean
  /** It replaces the usual warning of its fate. */
  readonly warning?: Warning
}

const onlyOfJava: Warning = { what: 'Only the Java client uses this setting, so it has no effect.', hint: 'Remove it.' }

const cacheLifetime: Warning = {
  what: 'In librdkafka, this setting is the lifetime of cached metadata, which is not simulated.',
  hint: 'For the time between metadata requests, use topic.metadata.refresh.interval.ms.',
}

const readAsJava = (key: string): Warning => ({
  what: `This is read as the setting of the Java client, so it sets ${withoutPrefix(key)} of librdkafka.`,
  hint:
    key === 'socket.timeout.ms'
      ? `For librdkafka’s own request.timeout.ms, write ${ACK_TIMEOUT_KEY}, or give the variant its "clients".`
      : 'Use that name.',
})

/** Undefined unless the setting belongs to a client of the variant that is librdkafka, and some client simulates it. */
export function nativeAccountOf(given: GivenSetting, target: ClientTarget): NativeAccount | undefined {
  const { component, javaRoles = [] } = target
  const { roles, value } = given
  if (!target.clients || roles.some((role) => role !== 'producer' && role !== 'consumer')) return undefined
  const isOfConsumer = component === 'cluster' && (roles.includes('consumer') || given.key.startsWith('consumer.'))
  const name = isOfConsumer ? withoutPrefix(given.key) : given.key
  const [written, stored] = isOfConsumer
    ? [consumerKey(name), consumerKey(storedKeyOf(name))]
    : [name, storedKeyOf(name)]
  const isJavaKey = settingInAnyRelease(written, component) !== undefined
  const role = roleOfSetting(settingIdOf(isJavaKey ? written : stored), component)
  if (!role || !usesLibrdkafka(target, role)) return undefined
  if (role === 'producer' ? isOfConsumer : roles.includes('producer')) return undefined
  const isInherited = javaRoles.includes(role)
  const hasJavaMeaning = isJavaKey && (isInherited || given.isNative === false)
  const key = nativeSettingIn(hasJavaMeaning ? written : stored, component)?.key
  // A broker rejects a number of replicas, which librdkafka accepts.
  const isOptional = (isInherited && !isJavaKey) || (key === 'acks' && Number(value) > 1)
  if (!hasJavaMeaning && name === 'metadata.max.age.ms')
    return { fate: 'no effect', key: written, value, warning: cacheLifetime }
  if (!key || (!hasJavaMeaning && keysWithOtherMeaning.includes(name) && key !== ACK_TIMEOUT_KEY))
    return isJavaKey
      ? { fate: isInherited ? 'applied' : 'no effect', key: written, value, warning: onlyOfJava }
      : undefined
  if (key === stored && (key === written || !isInherited || !isJavaKey))
    return { fate: 'applied', key, value, isOptional }
  const warning = key === stored ? {} : { warning: readAsJava(key) }
  if (isInherited) return { fate: 'applied', key: written, value, ...warning }
  const number = parseSettingNumber(String(value), written, written, '')
  return {
    fate: 'equivalent',
    key,
    value: 'value' in number ? toNativeValue(written, number.value) : value,
    ...warning,
  }
}
