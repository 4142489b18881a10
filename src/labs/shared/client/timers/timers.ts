// The timers of a client and of its kernel. periods.ts lists their periods in a run.

import { memoize } from '../../../../base/core/memoize.ts'
import { capitalize, formatCount } from '../../../../base/core/text/grammar.ts'
import { type DeclaredTimer, type Outline, withOutline } from '../../../../base/core/timerOutline.ts'
import type { Timer } from '../../../../base/core/timers.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { sysctlNames } from '../../../../base/kafka/kernel/sysctls.ts'
import { effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import { API_VERSION_TIMEOUT_KEY } from '../../../../base/kafka/settings/librdkafkaKeys.ts'
import { DRAFT_KEY } from '../../../../base/kafka/settings/settings.ts'
import type { Component } from '../../../../base/kafka/settings/types.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../../base/scenario/variantWorld.ts'
import { clientBehaviorOf } from '../behavior/resolveConnections.ts'
import { maximumKeyOf } from '../explain/settingValue.ts'
import { batchExpirySetting } from '../results/batchExpiry.ts'
import { type ClientTimerId, JITTER } from './periodList.ts'

type Declared = Omit<DeclaredTimer, 'id'>

/** With these faults, the network still delivers each packet. */
const LOSSLESS_FAULTS: ReadonlySet<string> = new Set([
  'pause',
  'mute',
  'stall',
  'slow link',
  'refuse',
  'stop',
  'kill',
  'shut down',
  'restart',
  'take over',
  'no leader',
  'answer error',
  'no topic',
  'no coordinator',
])

const NOT_IN_RELEASE = 'not in this release'
const NOT_IN_CLIENT = 'not in this client'
const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const RECONNECT = 'reconnect.backoff.ms'
const SETUP = 'socket.connection.setup.timeout.ms'

/** The default of `retries` since 2.1 is the largest int. */
const UNLIMITED_RETRIES = 2_147_483_647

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

const timersByVariant = memoize((_: Scenario): (readonly Timer[])[] => [])

/** The timers of a variant's client, the most telling first. In a failover, that is the producer. */
export function clientTimers(scenario: Scenario, variant: number): readonly Timer[] {
  const known = timersByVariant(scenario)
  known[variant] ??= timersOf(scenario, variant)
  return known[variant]
}

function timersOf(scenario: Scenario, variant: number): Timer[] {
  const { kind } = scenario.world.workload
  const component = kind === 'consumer' || kind === 'admin' ? kind : 'producer'
  const declared = declaredTimers(scenario, variant, component)
  const hasLibrdkafka = scenario.variants.some((each) => usesLibrdkafka(each, 'producer'))
  const first: ClientTimerId[] =
    component !== 'producer'
      ? ['request', 'api', 'setup', 'syn-retries']
      : scenario.lab === 'client'
        ? ['setup', 'syn-retries', 'max-block', 'request', ...(hasLibrdkafka ? (['delivery'] as const) : [])]
        : ['request', 'delivery', 'max-block', 'setup', 'syn-retries', 'close', 'linger']
  const last: ClientTimerId[] = component === 'admin' || hasLibrdkafka ? ['api-versions'] : []
  const ids = [...first, ...otherIds, ...last]
  const timers = ids.map((id) => ({ id, ...declared[id], within: ids.find((other) => other === declared[id].within) }))
  return withOutline(timers, clientOutline)
}

const otherIds: readonly ClientTimerId[] = [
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

function declaredTimers(scenario: Scenario, variant: number, component: Component): Record<ClientTimerId, Declared> {
  const spec = variantOf(scenario, variant)
  const { kernel, jitter, faults, workload } = worldOf(scenario, variant)
  const value = effectiveSettings(spec, component)
  const behavior = clientBehaviorOf(spec)
  const isLibrdkafka = usesLibrdkafka(spec, 'producer')
  const { requestTimeout, deliveryTimeout } = termsOf(spec)
  const runBy = scenario.lab === 'client' ? 'Kafka client' : component === 'admin' ? 'admin client' : component
  const has = (key: string): boolean => value(key) !== undefined
  const setting = (name: string, input: string, exists = has(input)): Declared => ({
    name,
    runBy,
    owner: 'setting',
    input,
    ...(!exists && { absence: isLibrdkafka ? NOT_IN_CLIENT : NOT_IN_RELEASE }),
  })
  const growing = (name: string, input: string, exists?: boolean): Declared => ({
    ...setting(name, input, exists),
    otherKeys: [maximumKeyOf(input)],
    ...(jitter &&
      !(isLibrdkafka && input === RECONNECT) &&
      Number(value(maximumKeyOf(input))) > Number(value(input)) && { jitter: JITTER }),
  })
  const ofKernel = (name: string, key: string, isInput = 'release' in kernel): Declared => ({
    name,
    term: 'kernel timeout',
    runBy: 'Linux kernel',
    owner: 'kernel',
    ...(isInput ? { input: key } : { otherKeys: [key] }),
  })
  const ofFault = (name: string, by: string, kind: string): Declared => {
    const index = faults.findIndex((fault) => fault.on && fault.kind === kind)
    const source: Partial<Declared> =
      index < 0 ? { absence: 'not in this variant' } : { input: `fault.${index + 1}.idleFor` }
    return { name, runBy: by, owner: 'setting', ...source }
  }
  const calls: readonly { what: string; timeout?: number }[] = ('calls' in workload && workload.calls) || []
  const close = calls.findIndex(({ what, timeout }) => what === 'close' && timeout !== undefined)
  const expiry = batchExpirySetting(scenario, variant)
  const block = has('max.block.ms') ? 'max.block.ms' : 'metadata.fetch.timeout.ms'
  const setup = has(DRAFT_KEY) ? DRAFT_KEY : SETUP
  const hasSetup = has(setup) && 'setupTimeout' in behavior && behavior.setupTimeout !== 'none'
  const hasRequest = has(REQUEST) && !('requestExpiry' in behavior && behavior.requestExpiry === 'none')
  const api = has('default.api.timeout.ms') ? 'default.api.timeout.ms' : REQUEST
  const maximumOf = (input: string): Pick<Declared, 'maximum'> => {
    const maximum = { key: maximumKeyOf(input), length: Number(value(maximumKeyOf(input))) }
    return maximum.length > Number(value(input)) ? { maximum } : {}
  }
  const hasOwnTimeout =
    'known' in workload && workload.timeout !== undefined && (component === 'admin' || api !== REQUEST)
  // Before 2.1, a batch expires only in the accumulator, and neither while it lingers nor during a request (KIP-91).
  const whole = component === 'producer' ? expiry === DELIVERY && 'delivery' : api !== REQUEST && 'api'
  const bounded = whole ? { within: whole } : {}
  const retries = component === 'producer' ? Number(value('retries')) : Number.NaN
  const canLosePackets = faults.some(({ on, kind }) => on && !LOSSLESS_FAULTS.has(kind))
  const retriesText = retries >= UNLIMITED_RETRIES ? 'unlimited retries' : formatCount(retries, 'retry', 'retries')
  return {
    setup: {
      ...bounded,
      ...growing('Setup timeout', setup, hasSetup),
      ...maximumOf(setup),
      otherKeys: [SETUP, maximumKeyOf(SETUP), DRAFT_KEY],
    },
    'syn-retries': {
      ...ofKernel('SYN retries', sysctlNames.synRetries),
      withoutPeriod: 'the client does not open a new connection',
    },
    'tcp-retries': {
      ...ofKernel('TCP retries', sysctlNames.dataRetries),
      withoutPeriod: canLosePackets ? 'the kernel does not have to send any data again' : 'no packet is lost',
    },
    retransmission: {
      ...ofKernel('Retransmission', sysctlNames.linearTimeouts, false),
      term: 'retransmission timeout',
      rules: ['syn', 'syn-doubled', 'data-retransmitted'],
      isInterval: true,
    },
    keepalive: ofKernel('TCP keepalive', sysctlNames.keepaliveIdle, false),
    arp: ofKernel('ARP timeout', 'mcast_solicit', false),
    request: { ...setting(capitalize(requestTimeout), REQUEST, hasRequest), ...bounded },
    delivery: {
      ...setting(expiry === REQUEST ? 'Batch expiry' : capitalize(deliveryTimeout), expiry ?? DELIVERY, !!expiry),
      rules: ['batch-expired-unsent'],
      // In Connections, only a record of librdkafka waits under it.
      ...(scenario.lab === 'client' && !isLibrdkafka && { absence: 'not before send() returns' }),
      ...(scenario.lab === 'client' && !inputOf(scenario, DELIVERY) && { input: undefined, otherKeys: [DELIVERY] }),
    },
    'max-block': isLibrdkafka
      ? { name: 'Call of produce()', runBy: 'application', owner: 'setting', absence: 'never blocks' }
      : {
          ...setting(block === 'max.block.ms' ? block : 'Metadata timeout', block),
          runBy: 'application',
          title: 'Call of send()',
          withoutWait: 'send() returns at once',
        },
    api: {
      ...setting('API timeout', hasOwnTimeout ? 'call.timeout' : api, true),
      term: 'API timeout',
      rules: ['api-blocks-request', 'api-timed-out-request', 'api-blocks-given', 'api-timed-out-given'],
    },
    'api-versions': {
      name: 'ApiVersions timeout',
      term: 'ApiVersions timeout',
      runBy,
      owner: 'setting',
      ...(isLibrdkafka
        ? { input: API_VERSION_TIMEOUT_KEY, ...bounded }
        : component !== 'admin' && { absence: NOT_IN_CLIENT }),
    },
    close: {
      name: 'Close timeout',
      runBy: 'application',
      owner: 'setting',
      ...(close < 0 ? { absence: 'not set' } : { input: `call.${close + 1}.timeout` }),
    },
    idle: {
      ...setting('Idle timeout', 'connections.max.idle.ms'),
      ...(Number(value('connections.max.idle.ms')) < 0 && { absence: 'turned off' }),
    },
    'idle-limit': ofFault('Idle limit', 'load balancer', 'drop idle'),
    'broker-idle': { ...ofFault('Idle timeout', 'broker', 'close idle'), isPerNode: true },
    rebootstrap: { ...setting('Rebootstrap', 'metadata.recovery.rebootstrap.trigger.ms'), term: 'rebootstrap timeout' },
    'metadata-age': { ...setting('Metadata age', 'metadata.max.age.ms'), term: 'metadata interval', isInterval: true },
    'reconnect-backoff': {
      ...growing('Reconnect backoff', RECONNECT),
      isInterval: true,
      ...maximumOf(RECONNECT),
    },
    'retry-backoff': {
      ...growing('Retry backoff', 'retry.backoff.ms'),
      ...bounded,
      isInterval: true,
      ...(retries >= 0 && { title: 'Retries', count: { key: 'retries', text: retriesText } }),
    },
    linger: {
      ...setting('Linger', 'linger.ms'),
      ...bounded,
      isInterval: true,
      title: 'Wait for more records',
      withoutWait: 'the producer does not wait',
    },
  }
}
