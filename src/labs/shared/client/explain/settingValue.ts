// Looks up the value of a setting or sysctl in a variant.

import type { SettingWithOrigin } from '../../../../analysis/results/result.ts'
import { settingValue } from '../../../../analysis/results/settingValue.ts'
import { code, type TextPiece } from '../../../../base/core/text/richText.ts'
import { DEFAULT_DNS_TTL, DNS_TTL_KEY } from '../../../../base/kafka/dnsCache.ts'
import { withoutPrefix } from '../../../../base/kafka/settings/consumerKeys.ts'
import { effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import { QUEUE_RECORDS_KEY } from '../../../../base/kafka/settings/librdkafkaKeys.ts'
import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { componentOf } from '../../../../base/scenario/labs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { dnsTtlOf, worldOf } from '../../../../base/scenario/variantWorld.ts'
import { isSysctl, sysctlInForce } from './sysctlValue.ts'

/** The value and origin of a setting or sysctl in a variant. Undefined if the variant has no such key. */
export const settingInForce = (scenario: Scenario, variant: number, key: string): SettingWithOrigin | undefined =>
  key === DNS_TTL_KEY
    ? dnsTtlInForce(scenario, variant)
    : (isSysctl(key) ? sysctlInForce : settingValue)(scenario, variant, key)

function dnsTtlInForce(scenario: Scenario, variant: number): SettingWithOrigin {
  const value = dnsTtlOf(worldOf(scenario, variant))
  const origin = value === DEFAULT_DNS_TTL ? 'the default of the JVM' : `changed from ${DEFAULT_DNS_TTL}`
  return { key: DNS_TTL_KEY, value: String(value), origin }
}

/** The setting that limits the growth of a backoff or timeout. Not every setting has one. */
export const maximumKeyOf = (key: string): string => key.replace(/\.ms$/, '.max.ms')

/** A setting, followed by its maximum if it grows with each failure. */
export const withMaximumKey = (key: string): string[] =>
  /(backoff|setup\.timeout)\.ms$/.test(key) ? [key, maximumKeyOf(key)] : [key]

/** Jitter shortens a backoff to this share of its length at most. */
const MIN_JITTER_FACTOR = 0.8

/** The setting to change for a wait of this length: `key`, or its maximum once a backoff has grown that far. */
export function limitingKeyOf(
  key: string,
  lengthMs: number,
  find: (key: string) => SettingWithOrigin | undefined,
): string {
  if (!key.endsWith('.backoff.ms')) return key
  const [base, max] = [key, maximumKeyOf(key)].map((each) => Number(find(each)?.value))
  return max > base && lengthMs >= max * MIN_JITTER_FACTOR ? maximumKeyOf(key) : key
}

/** The id of the limit that a full queue of librdkafka has reached: that of its records, or that of its bytes. */
export function fullQueueKeyOf(scenario: Scenario, variant: number): string {
  const { workload } = scenario.world
  const value = effectiveSettings(scenario.variants[variant], componentOf(workload))
  const [records, size] = [Number(value(QUEUE_RECORDS_KEY)), ('recordSize' in workload && workload.recordSize) || 1]
  return records > 0 && records * size <= Number(value('buffer.memory')) ? QUEUE_RECORDS_KEY : 'buffer.memory'
}

/** `retries=0`, or only the key if the variant has no value for it. */
export function settingCode(scenario: Scenario, variant: number, key: string): TextPiece {
  const setting = settingInForce(scenario, variant, key)
  return code(setting ? `${withoutPrefix(setting.key)}=${setting.value}` : keyFor(scenario.variants[variant], key))
}
