// The declared settings, and which releases have them.

import { assert } from '../../core/assert.ts'
import { type ClientChoice, usesLibrdkafka } from '../clients.ts'
import { withoutPrefix } from './consumerKeys.ts'
import { brokerSettings } from './declared/broker.ts'
import { callSettings } from './declared/call.ts'
import { clientSettings } from './declared/client.ts'
import { clusterSettings } from './declared/cluster.ts'
import { consumerSettings } from './declared/consumer.ts'
import { controllerSettings } from './declared/controller.ts'
import { groupSettings } from './declared/group.ts'
import { librdkafkaSettings } from './declared/librdkafka.ts'
import type { DeclaredSettings, Setting } from './declared/setting.ts'
import { throughputSettings } from './declared/throughput.ts'
import { topicSettings } from './declared/topic.ts'
import { settingIdOf } from './librdkafkaKeys.ts'
import { DRAFT_KEY, librdkafkaSettingIn, releasesWith, type SettingRow, settingOf } from './settings.ts'
import type { Component, Config, Value } from './types.ts'

const declared: DeclaredSettings = {
  ...clientSettings,
  ...controllerSettings,
  ...topicSettings,
  ...callSettings,
  ...groupSettings,
  ...brokerSettings,
  ...consumerSettings,
  ...clusterSettings,
  ...librdkafkaSettings,
  ...throughputSettings,
}

/** The id of every setting, in the order in which a configuration is written. */
export const settingKeys: readonly string[] = Object.keys(declared)

/** The ids without those that only librdkafka has. */
export const javaSettingKeys: readonly string[] = settingKeys.filter((key) => !Object.hasOwn(librdkafkaSettings, key))

/** Takes an id or a key of librdkafka. Throws if no lab simulates the key. */
export function declaredSetting(key: string): Setting {
  assert(Object.hasOwn(declared, settingIdOf(key)), `${key} is not a supported setting`)
  return declared[settingIdOf(key)]
}

/** The settings of a cluster that apply to its consumers and their coordinator, by their names in Kafka. */
export const groupSettingsIn = ({ cluster = {} }: Config): { [key: string]: Value } =>
  Object.fromEntries(
    Object.entries(cluster).flatMap(([key, value]) =>
      declared[settingIdOf(key)]?.isOfGroup ? [[withoutPrefix(key), value]] : [],
    ),
  )

/** The ids of the settings that a lab simulates, for the clients of these variants. */
export function settingKeysIn({
  lab,
  variants = [],
}: {
  readonly lab: string
  readonly variants?: readonly ClientChoice[]
}): readonly string[] {
  const hasLibrdkafka = variants.some((each) => usesLibrdkafka(each, 'producer'))
  return settingKeys.filter(
    (key) => lab in declared[key].labs || (hasLibrdkafka && declared[key].librdkafkaLabs?.includes(lab)),
  )
}

/**
 * Setting these explicitly has an effect, even with the default value. Other settings follow them (X1), or Kafka
 * rejects what it would otherwise adjust (X2, X6). See crossValidation.ts.
 */
const keysWithEffectWhenSet = [
  'reconnect.backoff.ms',
  'delivery.timeout.ms',
  'enable.idempotence',
  'default.api.timeout.ms',
]

/** librdkafka adjusts these only if they are not set (librdkafkaValidation.ts). */
const librdkafkaKeysWithEffectWhenSet = ['linger.ms', 'max.in.flight.requests.per.connection']

/** Whether an explicit value has an effect even if it equals the default (X1, X2, X6, KIP-19). */
export const hasEffectWhenSet = ({ key, deprecated, client }: SettingRow): boolean =>
  (client ? librdkafkaKeysWithEffectWhenSet : keysWithEffectWhenSet).includes(withoutPrefix(key)) || deprecated

/**
 * A setting as defined in the newest release that has it, or undefined if no supported release has it for this
 * component.
 */
export function settingInAnyRelease(key: string, component: Component = 'producer'): SettingRow | undefined {
  const newest = releasesWith(component).findLast((release) => settingOf(release.id, key, component))
  return newest && settingOf(newest.id, key, component)
}

/** Whether a key is one of librdkafka that no Java client has. */
export const isOnlyOfLibrdkafka = (key: string, component: Component): boolean =>
  librdkafkaSettingIn(key, component)?.key === key && !settingInAnyRelease(key, component)

/**
 * Explains which releases have a setting, such as `only in the KIP-601 draft`. Empty if no supported release has it.
 */
export function describeAvailability(key: string, component: Component = 'producer'): string {
  if (key === DRAFT_KEY) return 'only in the KIP-601 draft'
  if (isOnlyOfLibrdkafka(key, component)) return 'only in librdkafka'
  const last = settingInAnyRelease(key, component)?.until
  if (last !== undefined) return `only up to Kafka ${last.split('.').slice(0, 3).join('.')}`
  if (key === 'group.protocol') return 'added in Kafka 4.0, and its preview in 3.7 to 3.9 is not simulated'
  const first = releasesWith(component).find((release) => !release.draft && settingOf(release.id, key, component))
  return first ? `added in ${first.name}` : ''
}
