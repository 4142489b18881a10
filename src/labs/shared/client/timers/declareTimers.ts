// Describes each timer of a variant's client and of its kernel: its name, who runs it, and the `input` that decides its
// length. For example, the timer `request` is named "Request timeout", and its input is request.timeout.ms.
//
// Every variant gets every timer, so that variants can be compared. If one lacks a timer, `absence` says why, such as
// "not in this release" for the setup timeout of Kafka 2.6.

import { capitalize, formatCount } from '../../../../base/core/text/grammar.ts'
import type { DeclaredTimer } from '../../../../base/core/timerOutline.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { sysctlNames } from '../../../../base/kafka/kernel/sysctls.ts'
import { type EffectiveSettings, effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import { API_VERSION_TIMEOUT_KEY, KEEPALIVE_KEY } from '../../../../base/kafka/settings/librdkafkaKeys.ts'
import { DRAFT_KEY } from '../../../../base/kafka/settings/settings.ts'
import type { Component } from '../../../../base/kafka/settings/types.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario, Workload, World } from '../../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../../base/scenario/variantWorld.ts'
import { clientBehaviorOf } from '../behavior/resolveConnections.ts'
import { maximumKeyOf } from '../events/settingValue.ts'
import { batchExpirySetting } from '../results/batchExpiry.ts'
import { type ClientTimerId, JITTER } from './periodList.ts'

/** A timer that is still being described. */
type TimerDraft = { -readonly [field in keyof Omit<DeclaredTimer, 'id'>]: DeclaredTimer[field] }

/** The client whose timers are described. */
type Client = {
  readonly scenario: Scenario
  readonly variant: number
  readonly world: World
  readonly component: Component
  readonly setting: EffectiveSettings
  readonly isLibrdkafka: boolean
}

const REQUEST_KEY = 'request.timeout.ms'
const DELIVERY_KEY = 'delivery.timeout.ms'
const API_KEY = 'default.api.timeout.ms'
const MAX_BLOCK_KEY = 'max.block.ms'
const RECONNECT_KEY = 'reconnect.backoff.ms'
const SETUP_KEY = 'socket.connection.setup.timeout.ms'
const IDLE_KEY = 'connections.max.idle.ms'

const CONNECTIONS_LAB = 'client'

/** The default of `retries` since 2.1 is the largest int. */
const UNLIMITED_RETRIES = 2_147_483_647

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

/** Returns the description of each timer, by its id. */
export function declareClientTimers(
  scenario: Scenario,
  variant: number,
  component: Component,
): Record<ClientTimerId, TimerDraft> {
  const spec = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const setting = effectiveSettings(spec, component)
  const client = { scenario, variant, world, component, setting, isLibrdkafka: usesLibrdkafka(spec, 'producer') }

  const behavior = clientBehaviorOf(spec)
  // A release can have a setting without enforcing it, so its behavior switches are checked too.
  const checksSetup = 'setupTimeout' in behavior && behavior.setupTimeout !== 'none'
  const neverExpiresRequests = 'requestExpiry' in behavior && behavior.requestExpiry === 'none'
  const hasRequestTimeout = hasSetting(client, REQUEST_KEY) && !neverExpiresRequests
  // The Java client and librdkafka have different names for the same timeouts.
  const terms = termsOf(spec)
  const enclosingTimer = findEnclosingTimer(client)
  const withinCall = enclosingTimer ? { within: enclosingTimer } : {}

  return {
    'max-block': declareMaxBlock(client),
    close: declareCloseTimeout(world.workload),
    api: declareApiTimeout(client),
    delivery: declareDeliveryTimeout(client, terms.deliveryTimeout),
    linger: {
      ...declareBySetting(client, 'Linger', 'linger.ms'),
      ...withinCall,
      isInterval: true,
      title: 'Wait for more records',
      barName: 'Linger timer',
      withoutWait: 'the producer does not wait',
    },
    request: {
      ...declareBySetting(client, capitalize(terms.requestTimeout), REQUEST_KEY, hasRequestTimeout),
      ...withinCall,
    },
    setup: { ...withinCall, ...declareSetupTimeout(client, checksSetup) },
    'retry-backoff': {
      ...declareGrowing(client, 'Retry backoff', 'retry.backoff.ms'),
      ...withinCall,
      isInterval: true,
      ...describeRetries(client),
    },
    'reconnect-backoff': {
      ...declareGrowing(client, 'Reconnect backoff', RECONNECT_KEY),
      isInterval: true,
      ...describeMaximum(client, RECONNECT_KEY),
    },
    'api-versions': declareApiVersionsTimeout(client, withinCall),
    'metadata-age': {
      ...declareBySetting(client, 'Metadata age', 'metadata.max.age.ms'),
      term: 'metadata interval',
      isInterval: true,
    },
    idle: declareIdleTimeout(client),
    rebootstrap: {
      ...declareBySetting(client, 'Rebootstrap', 'metadata.recovery.rebootstrap.trigger.ms'),
      term: 'rebootstrap timeout',
    },
    ...declareKernelTimers(client, world),
    'broker-idle': { ...declareByFault(world, 'Idle timeout', 'broker', 'close idle'), isPerNode: true },
    'idle-limit': declareByFault(world, 'Idle limit', 'load balancer', 'drop idle'),
  }
}

/** Returns the timer that limits a whole call or record, including its retries, if the release has one. */
function findEnclosingTimer(client: Client): ClientTimerId | undefined {
  if (client.component !== 'producer') return hasSetting(client, API_KEY) ? 'api' : undefined
  // Before 2.1, a batch expires only in the accumulator, and neither while it lingers nor during a request (KIP-91).
  return batchExpirySetting(client.scenario, client.variant) === DELIVERY_KEY ? 'delivery' : undefined
}

// The timers that need decisions of their own.

function declareMaxBlock(client: Client): TimerDraft {
  if (client.isLibrdkafka) {
    return { name: 'Call of produce()', runBy: 'application', owner: 'setting', absence: 'never blocks' }
  }
  const timer = hasSetting(client, MAX_BLOCK_KEY)
    ? declareBySetting(client, MAX_BLOCK_KEY, MAX_BLOCK_KEY)
    : declareBySetting(client, 'Metadata timeout', 'metadata.fetch.timeout.ms')
  return { ...timer, runBy: 'application', title: 'Call of send()', withoutWait: 'send() returns at once' }
}

/** Describes the timeout that the application passes to close(). The ids of inputs count the calls from 1. */
function declareCloseTimeout(workload: Workload): TimerDraft {
  const calls: readonly { what: string; timeout?: number }[] = 'calls' in workload ? (workload.calls ?? []) : []
  const callIndex = calls.findIndex(({ what, timeout }) => what === 'close' && timeout !== undefined)
  const timer: TimerDraft = { name: 'Close timeout', runBy: 'application', owner: 'setting' }
  if (callIndex < 0) return { ...timer, absence: 'not set' }
  return { ...timer, input: `call.${callIndex + 1}.timeout` }
}

/**
 * Describes the limit of a whole call of a consumer or an admin client. That is the timeout argument of the call if it
 * has one, or else default.api.timeout.ms, or request.timeout.ms in a release without that setting.
 */
function declareApiTimeout(client: Client): TimerDraft {
  const { workload } = client.world
  const hasApiSetting = hasSetting(client, API_KEY)
  // Only the workloads of a consumer and an admin client have the field `known`.
  const passesTimeout = 'known' in workload && workload.timeout !== undefined
  const acceptsTimeout = client.component === 'admin' || hasApiSetting
  const settingKey = hasApiSetting ? API_KEY : REQUEST_KEY
  const input = passesTimeout && acceptsTimeout ? 'call.timeout' : settingKey
  return {
    ...declareBySetting(client, 'API timeout', input, true),
    term: 'API timeout',
    rules: ['api-blocks-request', 'api-timed-out-request', 'api-blocks-given', 'api-timed-out-given'],
  }
}

/**
 * Describes the timer after which a record fails. Up to Kafka 2.0, that was request.timeout.ms, if anything. `term` is
 * what this client calls its delivery timeout.
 */
function declareDeliveryTimeout(client: Client, term: string): TimerDraft {
  const { scenario, variant, isLibrdkafka } = client
  const expiryKey = batchExpirySetting(scenario, variant)
  const name = expiryKey === REQUEST_KEY ? 'Batch expiry' : capitalize(term)
  const timer = declareBySetting(client, name, expiryKey ?? DELIVERY_KEY, expiryKey !== undefined)
  timer.rules = ['batch-expired-unsent']
  if (scenario.lab !== CONNECTIONS_LAB) return timer

  // The Connections lab covers only the wait for metadata. A Java producer spends that inside send(), before the
  // delivery timeout starts. In librdkafka, the record already waits under this timer.
  if (!isLibrdkafka) timer.absence = 'not before send() returns'
  // If the user cannot edit the setting here, the timer only keeps its key.
  if (!inputOf(scenario, DELIVERY_KEY)) {
    timer.input = undefined
    timer.otherKeys = [DELIVERY_KEY]
  }
  return timer
}

function declareSetupTimeout(client: Client, isChecked: boolean): TimerDraft {
  const key = hasSetting(client, DRAFT_KEY) ? DRAFT_KEY : SETUP_KEY
  return {
    ...declareGrowing(client, 'Setup timeout', key, hasSetting(client, key) && isChecked),
    ...describeMaximum(client, key),
    otherKeys: [SETUP_KEY, maximumKeyOf(SETUP_KEY), DRAFT_KEY],
  }
}

function declareApiVersionsTimeout(client: Client, withinCall: Pick<TimerDraft, 'within'>): TimerDraft {
  const name = 'ApiVersions timeout'
  const timer: TimerDraft = { name, term: name, runBy: nameClient(client), owner: 'setting' }
  if (client.isLibrdkafka) return { ...timer, input: API_VERSION_TIMEOUT_KEY, ...withinCall }
  if (client.component === 'admin') return timer
  return { ...timer, absence: 'not in this client' }
}

function declareIdleTimeout(client: Client): TimerDraft {
  const timer = declareBySetting(client, 'Idle timeout', IDLE_KEY)
  if (Number(client.setting(IDLE_KEY)) < 0) timer.absence = 'turned off'
  return timer
}

type KernelTimerId = 'syn-retries' | 'tcp-retries' | 'retransmission' | 'keepalive' | 'arp'

function declareKernelTimers(client: Client, { kernel, faults }: World): Record<KernelTimerId, TimerDraft> {
  const declare = (name: string): TimerDraft => ({
    name,
    term: 'kernel timeout',
    runBy: 'Linux kernel',
    owner: 'kernel',
  })
  // The sysctls for retries are inputs only if the scenario names a release of Linux.
  const bySysctl = (key: string): Partial<TimerDraft> => ('release' in kernel ? { input: key } : { otherKeys: [key] })
  const canLosePackets = faults.some(({ on, kind }) => on && !LOSSLESS_FAULTS.has(kind))
  const keepalive: TimerDraft = { ...declare('TCP keepalive'), otherKeys: [sysctlNames.keepaliveIdle] }
  if (String(client.setting(KEEPALIVE_KEY)) === 'false') keepalive.absence = 'turned off'
  return {
    'syn-retries': {
      ...declare('SYN retries'),
      ...bySysctl(sysctlNames.synRetries),
      withoutPeriod: 'the client does not open a new connection',
    },
    'tcp-retries': {
      ...declare('TCP retries'),
      ...bySysctl(sysctlNames.dataRetries),
      withoutPeriod: canLosePackets ? 'the kernel does not have to send any data again' : 'no packet is lost',
    },
    retransmission: {
      ...declare('Retransmission'),
      otherKeys: [sysctlNames.linearTimeouts],
      term: 'retransmission timeout',
      barName: 'Retransmission timer',
      rules: ['syn', 'syn-doubled', 'data-retransmitted'],
      isInterval: true,
    },
    keepalive,
    arp: { ...declare('ARP timeout'), otherKeys: ['mcast_solicit'] },
  }
}

// The parts that several timers share.

/** Describes a timer that the client runs. Unless `exists` is given, the client has it if it has the setting. */
function declareBySetting(client: Client, name: string, key: string, exists = hasSetting(client, key)): TimerDraft {
  const timer: TimerDraft = { name, runBy: nameClient(client), owner: 'setting', input: key }
  if (!exists) timer.absence = client.isLibrdkafka ? 'not in this client' : 'not in this release'
  return timer
}

/** Describes a timeout or backoff that grows with each failure, up to a maximum that has its own setting. */
function declareGrowing(client: Client, name: string, key: string, exists?: boolean): TimerDraft {
  const timer = declareBySetting(client, name, key, exists)
  timer.otherKeys = [maximumKeyOf(key)]
  const isLibrdkafkaReconnect = client.isLibrdkafka && key === RECONNECT_KEY
  if (client.world.jitter && !isLibrdkafkaReconnect && canGrow(client, key)) timer.jitter = JITTER
  return timer
}

/** Describes an idle limit of a broker or a load balancer. It exists only if the scenario has such a fault. */
function declareByFault({ faults }: World, name: string, runBy: string, faultKind: Fault['kind']): TimerDraft {
  const faultIndex = faults.findIndex((fault) => fault.on && fault.kind === faultKind)
  if (faultIndex < 0) return { name, runBy, owner: 'setting', absence: 'not in this variant' }
  return { name, runBy, owner: 'setting', input: `fault.${faultIndex + 1}.idleFor` }
}

/**
 * Returns the setting at which a growing timer stops growing, and its value in ms. Returns no field if it cannot grow.
 */
function describeMaximum(client: Client, key: string): Pick<TimerDraft, 'maximum'> {
  if (!canGrow(client, key)) return {}
  const maximumKey = maximumKeyOf(key)
  return { maximum: { key: maximumKey, length: Number(client.setting(maximumKey)) } }
}

function describeRetries({ component, setting }: Client): Pick<TimerDraft, 'title' | 'count'> {
  if (component !== 'producer') return {}
  const retries = Number(setting('retries'))
  if (Number.isNaN(retries) || retries < 0) return {}
  const text = retries >= UNLIMITED_RETRIES ? 'unlimited retries' : formatCount(retries, 'retry', 'retries')
  return { title: 'Retries', count: { key: 'retries', text } }
}

function nameClient({ scenario, component }: Client): string {
  if (scenario.lab === CONNECTIONS_LAB) return 'Kafka client'
  return component === 'admin' ? 'admin client' : component
}

const hasSetting = ({ setting }: Client, key: string): boolean => setting(key) !== undefined

const canGrow = ({ setting }: Client, key: string): boolean => Number(setting(maximumKeyOf(key))) > Number(setting(key))
