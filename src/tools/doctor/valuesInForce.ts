// The values that a configuration has in force, whether Kafka's own code or librdkafka reads it.

import { toJavaValue } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { numberIn, valueIn, verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration } from './check.ts'
import { librdkafkaDefaultOf, librdkafkaValuesOf, librdkafkaVerdictOf } from './librdkafka/configuration.ts'

export const isOfLibrdkafka = (config: GivenConfig | Configuration): config is Configuration & { librdkafka: object } =>
  'librdkafka' in config && config.librdkafka !== undefined

/** The adjusted, given or default value. Undefined if the client lacks the setting. */
export const valueInForce = (config: GivenConfig, id: string): string | undefined =>
  isOfLibrdkafka(config) ? (librdkafkaValuesOf(config)[id] ?? librdkafkaDefaultOf(config, id)) : valueIn(config, id)

/** In the unit of the Java setting, where "no limit" is the largest integer. NaN if the value is not a number. */
export const numberInForce = (config: GivenConfig, id: string): number =>
  isOfLibrdkafka(config) ? Number(toJavaValue(id, Number(valueInForce(config, id)))) : numberIn(config, id)

export const isRejected = (config: GivenConfig): boolean =>
  isOfLibrdkafka(config) ? librdkafkaVerdictOf(config).rejections.length > 0 : verdictOf(config).verdict === 'rejected'
