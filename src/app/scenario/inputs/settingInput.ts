// Inputs for Kafka settings.

import { type SettingKey, settingFormOf } from '../../../kafka/settings/form.ts'
import { keyUnderProtocol } from '../../../kafka/settings/groupProtocol.ts'
import { DRAFT_KEY, formerNames, type SettingRow, settingOf, settingPath } from '../../../kafka/settings/settings.ts'
import type { Value } from '../../../kafka/settings/types.ts'
import { effectiveValueOf } from '../../../kafka/settings/validation.ts'
import { componentOf, labOf } from '../../../labs/lab.ts'
import { setSetting } from '../../../scenario/edit/edit.ts'
import { parseSetting } from '../../../scenario/parse/fields.ts'
import type { Scenario, Variant } from '../../../scenario/scenario.ts'
import { optionsFor, unlessDefault } from '../settingValues.ts'
import type { Input, InputValue, Option } from './input.ts'

const labels: { readonly [key: string]: string } = {
  'socket.connection.setup.timeout.ms': 'Setup timeout',
  'socket.connection.setup.timeout.max.ms': 'Max setup timeout',
  'connections.setup.timeout.ms': 'Draft setup timeout',
  'reconnect.backoff.ms': 'Reconnect backoff',
  'reconnect.backoff.max.ms': 'Max reconnect backoff',
  'request.timeout.ms': 'Request timeout',
  'max.in.flight.requests.per.connection': 'Max in-flight requests',
  'max.block.ms': 'Max block time',
  'metadata.fetch.timeout.ms': 'Metadata timeout',
  'timeout.ms': 'Replication timeout',
  'retry.backoff.ms': 'Retry backoff',
  'retry.backoff.max.ms': 'Max retry backoff',
  'metadata.max.age.ms': 'Max metadata age',
  'connections.max.idle.ms': 'Idle timeout',
  'metadata.recovery.strategy': 'Recovery strategy',
  'metadata.recovery.rebootstrap.trigger.ms': 'Rebootstrap after',
  'client.dns.lookup': 'DNS lookup',
  'delivery.timeout.ms': 'Delivery timeout',
  retries: 'Retries',
  'linger.ms': 'Linger time',
  acks: 'acks',
  'enable.idempotence': 'Idempotence',
  'controller.quorum.fetch.timeout.ms': 'Fetch timeout',
  'controller.quorum.election.timeout.ms': 'Election timeout',
  'controller.quorum.election.backoff.max.ms': 'Max election backoff',
  'controller.quorum.request.timeout.ms': 'Request timeout',
  'controller.quorum.retry.backoff.ms': 'Retry backoff',
  'controller.quorum.append.linger.ms': 'Append linger time',
  'request.required.acks': 'acks',
  'min.insync.replicas': 'min.insync.replicas',
  'unclean.leader.election.enable': 'Unclean election',
  'eligible.leader.replicas.version': 'ELR version',
  'replica.lag.max.messages': 'Max lag in records',
  'replica.lag.time.max.ms': 'Max lag time',
  'default.api.timeout.ms': 'API timeout',
  'session.timeout.ms': 'Session timeout',
  'heartbeat.interval.ms': 'Heartbeat interval',
  'fetch.max.wait.ms': 'Max fetch wait',
  'buffer.memory': 'Buffer memory',
  'batch.size': 'Batch size',
  'block.on.buffer.full': 'Block on full buffer',
  'max.poll.interval.ms': 'Max poll interval',
  'max.poll.records': 'Max poll records',
  'group.protocol': 'Group protocol',
  'partition.assignment.strategy': 'Assignor',
  'group.instance.id': 'Instance ID',
  'enable.auto.commit': 'Auto-commit',
  'auto.commit.interval.ms': 'Auto-commit interval',
  'group.initial.rebalance.delay.ms': 'Initial rebalance delay',
  'group.min.session.timeout.ms': 'Min session timeout',
  'group.max.session.timeout.ms': 'Max session timeout',
  'group.consumer.session.timeout.ms': 'Session timeout (broker)',
  'group.consumer.heartbeat.interval.ms': 'Heartbeat interval (broker)',
} satisfies { readonly [key in SettingKey]: string }

/** The setting that does the same job in a release that lacks the key. */
const counterparts: { readonly [key: string]: string | undefined } = {
  ...formerNames,
  [formerNames.acks]: 'acks',
  'max.block.ms': 'metadata.fetch.timeout.ms',
  'socket.connection.setup.timeout.ms': DRAFT_KEY,
}

/** The input for a setting of the scenario's lab. It also edits the counterpart, unless that is among `listed`. */
export function settingInput(scenario: Scenario, key: string, listed: readonly string[]): Input | undefined {
  if (!labOf(scenario).form.settings.includes(key)) return undefined
  const component = componentOf(scenario.world.workload)
  const other = counterparts[key]
  const rows = scenario.variants.map(
    ({ kafka, config }) =>
      settingOf(kafka, keyUnderProtocol(key, config.group), component) ??
      (other && !listed.includes(other) ? settingOf(kafka, other, component) : undefined),
  )
  const { unit } = settingFormOf(key)
  return {
    label: labels[key],
    ...(unit === 'bytes' && { note: unit }),
    isDuration: unit === 'ms',
    values: rows.map((row, index) => row && valueIn(scenario.variants[index], index, row)),
    change: (variants, value) => (before) =>
      variants.reduce((after, index) => {
        const row = rows[index]
        return row ? setSetting(after, index, row.key, unlessDefault(row, toStored(row, value))) : after
      }, before),
  }
}

function valueIn(variant: Variant, index: number, row: SettingRow): InputValue {
  const { key, component } = row
  const stored = variant.config[component]?.[key] ?? row.default
  const used = effectiveValueOf(variant, key, component)
  const common = {
    key,
    path: settingPath(index, key, component),
    ...(used?.rule && used.value !== stored && { effective: used.value }),
  }
  const words = key === formerNames.acks ? ['-1', '0', '1', '2', '3', stored] : row.words && optionsFor(row, stored)
  if (!words)
    return { ...common, value: stored, parse: (text, path) => parseSetting(variant, key, text, path, component) }
  const options = [...new Set([...words, stored].map(toShown))].map((word): Option => [word, word])
  return { ...common, value: toShown(stored), options }
}

/** acks=-1 and acks=all are the same, and Kafka 0.8.1 accepts only the number. */
const toShown = (word: Value): string => (String(word) === '-1' ? 'all' : String(word))
const toStored = ({ key }: SettingRow, value: Value): Value =>
  key === formerNames.acks ? Number(value === 'all' ? -1 : value) : value
