// Turns the release and the settings that a log shows into those of a run that should reproduce one of its messages.
//
// Only the Java client and librdkafka are simulated. For another client, the Java client runs with the nearest settings:
// `sessionTimeout` of KafkaJS becomes `session.timeout.ms`. A log seldom shows all settings, and a default can conflict
// with a value that it does show. For example, a delivery timeout of 10 s does not cover the default request timeout of
// 30 s, so the run gets a request timeout of 5 s.

import { consumerKey } from '../../base/kafka/settings/consumerKeys.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { accountFor, isUsed } from '../../base/scenario/file/accounts.ts'
import type { Variant } from '../../base/scenario/scenario.ts'
import { inputIdOf } from '../doctor/librdkafka/inputIds.ts'
import { clientOf } from './messages.ts'
import type { Stage } from './situations.ts'
import type { MessageFacts } from './types.ts'

/** What a log shows about the process that logged a message: its release, and its settings under its own names. */
export type LoggedConfig = {
  readonly kafka: string | undefined
  readonly config: { readonly [key: string]: string | number }
}

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const SESSION = 'session.timeout.ms'
const POLL = 'max.poll.interval.ms'

/** The Java client that runs in place of another. Since 4.0, it returns to its bootstrap servers in its own way. */
const STAND_IN_RELEASE = '3.9'

export const isSimulatedClient = (client: string): boolean => client === 'java' || client === 'librdkafka'

/** Returns the values of a client that is not simulated, or else its defaults, under the names of the nearest Java settings. */
export function toJavaConfig(message: MessageFacts, logged: LoggedConfig): LoggedConfig {
  const { timers, javaConfig } = clientOf(message.client)
  const javaSettings = []
  for (const [name, timer] of Object.entries(timers)) {
    const [defaultMs, javaKey] = timer ?? []
    if (javaKey) javaSettings.push({ key: javaKey, value: logged.config[name] ?? defaultMs, roles: [] })
  }

  const kafka = message.run?.kafka ?? STAND_IN_RELEASE
  // This keeps only the settings that have an effect in a run of this release.
  const usedSettings = accountFor(javaSettings, { component: 'cluster', kafka, hasConsumers: false }).filter(isUsed)
  const config = { ...javaConfig }
  for (const { key, value } of usedSettings) config[key] = typeof value === 'number' ? value : String(value)
  return { kafka, config }
}

/**
 * The settings of the simulated client in one stage, which is a lab with a workload. The methods take the name of a Java
 * setting, which is also the id of librdkafka's equivalent.
 */
export class RunSettings {
  /** The release of the variant, and its client if that is librdkafka. */
  readonly software: Pick<Variant, 'kafka' | 'clients'>
  /** The values that differ from the defaults, under the keys of a scenario file. */
  readonly config: { [key: string]: string | number } = {}
  /** Whether the request timeout was changed to fit the delivery timeout. */
  readonly hasShortenedRequestTimeout: boolean
  /** The timeouts of the consumer's group that were changed to fit the other one. */
  readonly adjustedGroupKeys: readonly string[]

  constructor(
    private readonly stage: Stage,
    private readonly isLibrdkafka: boolean,
    kafka: string,
    logged: LoggedConfig['config'],
  ) {
    const role = stage.isOfConsumer ? 'consumers' : 'producer'
    this.software = isLibrdkafka ? { kafka, clients: { [role]: 'librdkafka' } } : { kafka }
    for (const [name, value] of Object.entries(logged)) {
      const id = isLibrdkafka ? (inputIdOf(name) ?? '') : name
      if (differsFromDefault(value, this.findDeclaration(id)?.default)) this.config[this.toFileKey(id)] = value
    }
    this.hasShortenedRequestTimeout = this.fitRequestTimeout()
    this.adjustedGroupKeys = this.fitGroupTimeouts()
  }

  /** Returns the value of a setting in the run, or 0 if the stage lacks the setting. */
  getNumber(id: string): number {
    return Number(this.config[this.toFileKey(id)] ?? this.findDeclaration(id)?.default ?? 0)
  }

  /** The Java producer rejects a delivery timeout that does not cover a request. Returns whether it changed the request timeout. */
  private fitRequestTimeout(): boolean {
    if (this.isLibrdkafka || !(DELIVERY in this.config)) return false
    const deliveryMs = this.getNumber(DELIVERY)
    const isTooShort = deliveryMs < this.getNumber(REQUEST) + this.getNumber('linger.ms')
    if (isTooShort) this.config[REQUEST] = Math.floor(deliveryMs / 2)
    return isTooShort
  }

  /** librdkafka rejects a poll interval below the session timeout, so the one that the log lacks follows the other. Returns the changed keys. */
  private fitGroupTimeouts(): string[] {
    if (!this.isLibrdkafka || !this.stage.isOfConsumer) return []
    const isPollTooShort = this.getNumber(POLL) < this.getNumber(SESSION)
    if (!isPollTooShort) return []
    const missingKeys = [SESSION, POLL].filter((key) => !(key in this.config))
    for (const key of missingKeys) this.config[key] = this.getNumber(key === POLL ? SESSION : POLL)
    return missingKeys
  }

  /**
   * Returns the key and the default that a setting has in the simulated client, or undefined if that lacks the setting.
   */
  private findDeclaration(id: string): ReturnType<typeof settingOf> {
    return settingOf(this.software, this.toIdInLab(id), this.stage.component)
  }

  /** Returns the key of a setting in a scenario file. For librdkafka, that is its own name for the setting. */
  private toFileKey(id: string): string {
    const librdkafkaKey = this.isLibrdkafka ? this.findDeclaration(id)?.key : undefined
    return librdkafkaKey || this.toIdInLab(id)
  }

  /**
   * Returns the id of a setting in the stage's lab. A cluster has a producer too, so the settings of its consumers can
   * have other ids.
   */
  private toIdInLab(id: string): string {
    return this.stage.isOfConsumer ? consumerKey(id) : id
  }
}

/** Returns false for a setting that the stage lacks, which has no default. */
function differsFromDefault(value: string | number, defaultValue: Value | undefined): boolean {
  return defaultValue !== undefined && toComparableText(value) !== toComparableText(defaultValue)
}

/** acks=-1 is the same as acks=all. */
const toComparableText = (value: Value): string => (String(value) === '-1' ? 'all' : String(value))
