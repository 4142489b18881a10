// How settings appear in the form: units, slider ranges, and the text for a release that lacks a setting.

import { assert } from '../../core/assert.ts'
import { DRAFT_KEY, releasesWith, type SettingRow, settingOf } from './settings.ts'
import type { Component } from './types.ts'

/** How the form shows a setting, in any release. */
export type SettingForm = {
  readonly unit: 'ms' | 'bytes' | 'requests' | 'retries' | 'replicas' | 'messages' | 'records' | 'word'
  /** The slider range. The text field also accepts values outside it. */
  readonly slider: readonly [from: number, to: number]
  /** An advanced setting, collapsed by default. */
  readonly rare?: true
}

const MINUTE = 60_000
const noSlider = [0, 0] as const

const table = {
  'socket.connection.setup.timeout.ms': {
    unit: 'ms',
    slider: [100, 2 * MINUTE],
  },
  'socket.connection.setup.timeout.max.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'connections.setup.timeout.ms': {
    unit: 'ms',
    slider: [100, 2 * MINUTE],
  },
  'reconnect.backoff.ms': {
    unit: 'ms',
    slider: [0, 10_000],
  },
  'reconnect.backoff.max.ms': {
    unit: 'ms',
    slider: [0, MINUTE],
  },
  'request.timeout.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'max.in.flight.requests.per.connection': {
    unit: 'requests',
    slider: [1, 20],
    rare: true,
  },
  'max.block.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'metadata.fetch.timeout.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'timeout.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    rare: true,
  },
  'retry.backoff.ms': {
    unit: 'ms',
    slider: [0, 10_000],
  },
  'retry.backoff.max.ms': {
    unit: 'ms',
    slider: [0, MINUTE],
    rare: true,
  },
  'metadata.max.age.ms': {
    unit: 'ms',
    slider: [1_000, 10 * MINUTE],
  },
  'connections.max.idle.ms': { unit: 'ms', slider: [1_000, 10 * MINUTE], rare: true },
  'metadata.recovery.strategy': {
    unit: 'word',
    slider: noSlider,
    rare: true,
  },
  'metadata.recovery.rebootstrap.trigger.ms': {
    unit: 'ms',
    slider: [0, 10 * MINUTE],
    rare: true,
  },
  'client.dns.lookup': {
    unit: 'word',
    slider: noSlider,
    rare: true,
  },
  'delivery.timeout.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  retries: {
    unit: 'retries',
    slider: [0, 20],
  },
  'linger.ms': {
    unit: 'ms',
    slider: [0, 10_000],
  },
  acks: {
    unit: 'word',
    slider: noSlider,
  },
  'enable.idempotence': {
    unit: 'word',
    slider: noSlider,
  },
  'controller.quorum.fetch.timeout.ms': { unit: 'ms', slider: [0, 10_000] },
  'controller.quorum.election.timeout.ms': { unit: 'ms', slider: [0, 10_000] },
  'controller.quorum.election.backoff.max.ms': { unit: 'ms', slider: [0, 10_000] },
  'controller.quorum.request.timeout.ms': { unit: 'ms', slider: [0, 10_000] },
  'controller.quorum.retry.backoff.ms': { unit: 'ms', slider: [0, 1000], rare: true },
  'controller.quorum.append.linger.ms': { unit: 'ms', slider: [0, 1000], rare: true },
  'request.required.acks': { unit: 'replicas', slider: [-1, 3] },
  'min.insync.replicas': { unit: 'replicas', slider: [1, 4] },
  'unclean.leader.election.enable': { unit: 'word', slider: noSlider },
  'eligible.leader.replicas.version': { unit: 'word', slider: noSlider },
  'replica.lag.max.messages': { unit: 'messages', slider: [0, 6] },
  'replica.lag.time.max.ms': { unit: 'ms', slider: [500, 2 * MINUTE], rare: true },
  'default.api.timeout.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'session.timeout.ms': {
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    rare: true,
  },
  'heartbeat.interval.ms': {
    unit: 'ms',
    slider: [100, MINUTE],
    rare: true,
  },
  'fetch.max.wait.ms': {
    unit: 'ms',
    slider: [0, MINUTE],
    rare: true,
  },
  'buffer.memory': {
    unit: 'bytes',
    slider: [0, 67_108_864],
  },
  'batch.size': {
    unit: 'bytes',
    slider: [0, 1_048_576],
  },
  'block.on.buffer.full': {
    unit: 'word',
    slider: noSlider,
    rare: true,
  },
  'max.poll.interval.ms': { unit: 'ms', slider: [100, 10 * MINUTE] },
  'max.poll.records': { unit: 'records', slider: [1, 1000] },
  'group.protocol': { unit: 'word', slider: noSlider },
  'partition.assignment.strategy': { unit: 'word', slider: noSlider },
  'group.instance.id': { unit: 'word', slider: noSlider },
  'enable.auto.commit': { unit: 'word', slider: noSlider },
  'auto.commit.interval.ms': { unit: 'ms', slider: [100, MINUTE] },
  'group.initial.rebalance.delay.ms': { unit: 'ms', slider: [0, MINUTE] },
  'group.min.session.timeout.ms': { unit: 'ms', slider: [100, MINUTE] },
  'group.max.session.timeout.ms': { unit: 'ms', slider: [1000, 60 * MINUTE] },
  'group.consumer.session.timeout.ms': { unit: 'ms', slider: [100, 5 * MINUTE] },
  'group.consumer.heartbeat.interval.ms': { unit: 'ms', slider: [100, MINUTE] },
} satisfies { readonly [key: string]: SettingForm }

/** The key of a supported setting. */
export type SettingKey = keyof typeof table

const forms: { readonly [key: string]: SettingForm } = table

/** How the form shows a setting. The key must be supported. */
export function settingFormOf(key: string): SettingForm {
  const form = forms[key]
  assert(form !== undefined, `${key} is not a supported setting`)
  return form
}

/** Every key, in the order in which a configuration is written. */
export const settingKeys: readonly string[] = Object.keys(forms)

/**
 * Setting these explicitly has an effect, even with the default value. Other settings follow them (X1), or Kafka
 * rejects what it would otherwise adjust (X2, X6). See validation.ts. The idle timeout is simulated only if it is set.
 */
const keysWithEffectWhenSet = [
  'connections.max.idle.ms',
  'reconnect.backoff.ms',
  'delivery.timeout.ms',
  'enable.idempotence',
  'default.api.timeout.ms',
]

/** Whether an explicit value has an effect even if it equals the default (X1, X2, X6, KIP-19). */
export const hasEffectWhenSet = ({ key, deprecated }: SettingRow): boolean =>
  keysWithEffectWhenSet.includes(key) || deprecated

/** The settings of a component in a release or draft, in form order. Empty if the release is not supported. */
export const settingsOf = (kafka: string, component: Component = 'producer'): readonly SettingRow[] =>
  settingKeys.flatMap((key) => settingOf(kafka, key, component) ?? [])

/**
 * A setting as defined in the newest release that has it, or undefined if no supported release has it for this
 * component.
 */
export function settingInAnyRelease(key: string, component: Component = 'producer'): SettingRow | undefined {
  const newest = releasesWith(component).findLast((release) => settingOf(release.id, key, component))
  return newest && settingOf(newest.id, key, component)
}

/**
 * Explains which releases have a setting, such as `only in the KIP-601 draft`. Empty if no supported release has it.
 */
export function describeAvailability(key: string, component: Component = 'producer'): string {
  if (key === DRAFT_KEY) return 'only in the KIP-601 draft'
  const last = settingInAnyRelease(key, component)?.until
  if (last !== undefined) return `only up to Kafka ${last.split('.').slice(0, 3).join('.')}`
  const first = releasesWith(component).find((release) => !release.draft && settingOf(release.id, key, component))
  return first ? `added in ${first.name}` : ''
}
