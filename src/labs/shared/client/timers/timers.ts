// Lists the timers of a variant's client and of its kernel, such as the request timeout and the SYN retries.
// declareTimers.ts describes each of them, and periods.ts finds when they run. This file decides their two orders.
//
// The list starts with the timers that explain the most, since a picture has room for only a few. For example, the
// Connections lab starts with the setup timeout. The outline is the order in which a reader sees all of them.

import { memoize } from '../../../../base/core/memoize.ts'
import { type Outline, withOutline } from '../../../../base/core/timerOutline.ts'
import type { Timer } from '../../../../base/core/timers.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import type { Component } from '../../../../base/kafka/settings/types.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { declareClientTimers } from './declareTimers.ts'
import type { ClientTimerId } from './periodList.ts'

/** The ids of the timers, under the heading of who runs them. */
export const clientOutline = {
  Application: ['max-block', 'close'],
  'Kafka client': [
    'api',
    'delivery',
    'linger',
    'request',
    'setup',
    'retry-backoff',
    'reconnect-backoff',
    'api-versions',
    'metadata-age',
    'idle',
    'rebootstrap',
  ],
  'Linux kernel': ['tcp-retries', 'syn-retries', 'retransmission', 'keepalive', 'arp'],
  'Broker and network': ['broker-idle', 'idle-limit'],
} as const satisfies Outline<ClientTimerId>

/** Every client has these, after its main timers. */
const COMMON_TIMER_IDS: readonly ClientTimerId[] = [
  'tcp-retries',
  'idle',
  'idle-limit',
  'broker-idle',
  'metadata-age',
  'reconnect-backoff',
  'retry-backoff',
  'retransmission',
  'rebootstrap',
  'keepalive',
  'arp',
]

/** Returns a scenario's cache, which has the timers of each variant at its index. */
const cacheOfScenario = memoize((_: Scenario): (readonly Timer[])[] => [])

/** Returns the timers of a variant's client, the most telling first. In a failover, that client is the producer. */
export function clientTimers(scenario: Scenario, variant: number): readonly Timer[] {
  const timersByVariant = cacheOfScenario(scenario)
  timersByVariant[variant] ??= listTimers(scenario, variant)
  return timersByVariant[variant]
}

function listTimers(scenario: Scenario, variant: number): Timer[] {
  const { kind } = scenario.world.workload
  const component = kind === 'consumer' || kind === 'admin' ? kind : 'producer'
  const timerById = declareClientTimers(scenario, variant, component)
  const ids = listTimerIds(scenario, component)
  const timers = ids.map((id) => {
    const timer = timerById[id]
    // A timer can run within another one, such as the delivery timeout. That counts only if the other one is listed.
    const within = ids.find((otherId) => otherId === timer.within)
    return { id, ...timer, within }
  })
  // This gives each timer its heading and its position in the outline, and keeps the order of the list.
  return withOutline(timers, clientOutline)
}

/** Returns the ids of a scenario's timers. All variants have the same, so one with librdkafka adds its timers to each. */
function listTimerIds(scenario: Scenario, component: Component): ClientTimerId[] {
  const hasLibrdkafka = scenario.variants.some((variant) => usesLibrdkafka(variant, 'producer'))
  const ids = [...listMainTimerIds(scenario, component, hasLibrdkafka), ...COMMON_TIMER_IDS]
  if (component === 'admin' || hasLibrdkafka) ids.push('api-versions')
  return ids
}

/**
 * Returns the timers that come first. `api` limits a whole call, `max-block` a send(), and `setup` a connection
 * attempt.
 */
function listMainTimerIds(scenario: Scenario, component: Component, hasLibrdkafka: boolean): ClientTimerId[] {
  if (component !== 'producer') return ['request', 'api', 'setup', 'syn-retries']
  const isConnectionsLab = scenario.lab === 'client'
  if (!isConnectionsLab) return ['request', 'delivery', 'max-block', 'setup', 'syn-retries', 'close', 'linger']

  const ids: ClientTimerId[] = ['setup', 'syn-retries', 'max-block', 'request']
  if (hasLibrdkafka) ids.push('delivery')
  return ids
}
