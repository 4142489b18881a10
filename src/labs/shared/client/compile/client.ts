// Turns a variant into the world in which a client's connections are simulated. The producer's part is in producer.ts.
//
// The simulation knows no releases, setting names or faults. So the settings become plain durations and flags, the
// faults become the conditions of each host over time, and the kernel becomes a schedule of SYN retries. For example, if
// broker 1 is stopped from 5 s to 20 s, its host accepts connections, then refuses them, and then accepts them again.
//
// The kind of workload says what the client does:
// - `send`: it calls send() at time 0, and waits for metadata from its bootstrap servers.
// - `refresh`: the same, but it asks brokers that it already knows.
// - `busy`: like `send`, but it is already connecting to one bootstrap server.
// - `leader`: it has fresh metadata, and needs a connection to one broker.
// - `produce`, `consumer` and `admin` are the request workloads, whose calls are compiled elsewhere.

import { FOREVER, instant, type Ms, ms, START } from '../../../../base/core/time.ts'
import { compileKernel } from '../../../../base/kafka/kernel/timers.ts'
import { type EffectiveSettings, settingDuration } from '../../../../base/kafka/settings/effective.ts'
import type { Component } from '../../../../base/kafka/settings/types.ts'
import type { memberships } from '../../../../base/scenario/declared/nodes.ts'
import { componentOf } from '../../../../base/scenario/labs.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { endOf, type Scenario, type Workload, type World } from '../../../../base/scenario/scenario.ts'
import { dnsTtlOf, variantOf, worldOf } from '../../../../base/scenario/variantWorld.ts'
import type { ClientBehavior, LegacyBehavior } from '../../../../simulation/client/input/behavior.ts'
import type { Call, ClientConfig, ClientWorld, Host } from '../../../../simulation/client/input/world.ts'
import { clientBehaviorOf } from '../behavior/resolveConnections.ts'
import { producerBehaviorOf } from '../behavior/resolveProducer.ts'
import { firstBrokersOf, knowsBrokers } from '../scenario/firstBroker.ts'
import { isIdempotent } from '../scenario/settings.ts'
import { isRequestWorkload } from '../scenario/types.ts'
import {
  compileHostFaults,
  faultsOfNode,
  healthyCondition,
  listBrokerIdleLimits,
  listFaultsForTrace,
} from './hostConditions.ts'

/**
 * Returns a variant's world without the producer's part. The scenario must have passed `parse`. `readSetting` returns
 * the value of a setting after Kafka's post-processing, or undefined if the release does not have that setting.
 * `latencyTo` returns the one-way latency to a node, if that is not the world's.
 */
export function compileClient(
  scenario: Scenario,
  variantIndex: number,
  readSetting: EffectiveSettings,
  eventLimit: number = limits.events,
  latencyTo?: (nodeIndex: number) => number,
): ClientWorld {
  const variant = variantOf(scenario, variantIndex)
  const world = worldOf(scenario, variantIndex)
  const { workload } = world
  const until = endOf(scenario)
  const behavior = clientBehaviorOf(variant)
  const hosts = compileHosts(disableImpossibleFaults(behavior, world), until, latencyTo)
  const dnsTtl = findDnsCacheTime(behavior, world)
  const needsProducerId = workload.kind === 'send' && Boolean(workload.newProducer) && isIdempotent(readSetting)
  const caller = compileCaller(workload, behavior, readSetting)
  return {
    until: instant(until),
    behavior,
    config: clientConfig(readSetting, componentOf(workload)),
    // This is how much later than its timeout a select returns.
    selectOvershoot: ms(world.selectOvershootMs),
    asksApiVersions: behavior.procedure === 'poll since 0.10.2',
    hosts,
    kernel: compileKernel(world.kernel),
    ...(dnsTtl !== undefined && { dnsTtl }),
    faults: listFaultsForTrace(world.faults, world.nodes.length, until),
    metadata: compileMetadata(world, hosts, needsProducerId),
    caller: needsProducerId ? { ...caller, newProducer: producerBehaviorOf(variant) } : caller,
    calls: listInitialCalls(workload, hosts, behavior),
    // The most events that the trace may have.
    eventLimit,
  }
}

type AnyBehavior = ClientBehavior | LegacyBehavior

/** Only librdkafka has this switch. */
const isLibrdkafka = (behavior: AnyBehavior): boolean => 'sparseConnections' in behavior

/** Returns whether the workload is a single send() at time 0 that waits for its topic's metadata. */
const startsWithSend = (workload: Workload): boolean => workload.kind !== 'leader' && !isRequestWorkload(workload)

/** Returns the id that a node has in metadata. */
const toBrokerId = (nodeIndex: number): number => nodeIndex + 1

/** Returns how long the client keeps the address of a host name, or undefined if it has no cache. Only a JVM has one. */
function findDnsCacheTime(behavior: AnyBehavior, world: World): Ms | undefined {
  if (isLibrdkafka(behavior)) return undefined
  const ttlSeconds = dnsTtlOf(world)
  if (ttlSeconds === 0) return undefined
  return ttlSeconds < 0 ? FOREVER : ms(1000 * ttlSeconds)
}

/** Returns what the client knows about the brokers at the start, and what a metadata response tells it. */
function compileMetadata(world: World, hosts: readonly Host[], needsProducerId: boolean): ClientWorld['metadata'] {
  const firstNodes = listFirstNodeIds(world, hosts)
  return {
    known: knowsBrokers(world.workload) ? 'brokers' : 'bootstrap',
    // The client has not yet heard of a broker that has joined, and no response lists one that has left.
    knownBrokers: listBrokerIdsExcept(world, 'joined'),
    start: chooseMetadataStart(world.workload, needsProducerId),
    // Without a given order, the client shuffles its list of nodes.
    order: undefined,
    ...(firstNodes.length > 0 && { firstNodes }),
    // This is the content of every metadata response, from the start on.
    answers: [{ at: START, brokers: listBrokerIdsExcept(world, 'left'), rebootstrapRequired: false }],
    // The jitter of a retry backoff is drawn again each time that the backoff is computed, as in Kafka.
    draws: 'each',
  }
}

/** Returns whether the metadata is up to date at the start, lacks a topic that send() has just added, or is just due. */
function chooseMetadataStart(workload: Workload, needsProducerId: boolean): ClientWorld['metadata']['start'] {
  if (workload.kind === 'leader') return 'fresh'
  // `topicKnown` of a producer, and `known` of a consumer or an admin client, mean that it has metadata already.
  if (workload.kind === 'produce' && workload.topicKnown) return 'fresh'
  if ('known' in workload && workload.known) return 'fresh'
  // A producer that needs its ID adds the topic itself.
  return startsWithSend(workload) && !needsProducerId ? 'new topic' : 'due'
}

/** Returns the ids of the nodes that the scenario wants the client to try first, as brokers or as bootstrap servers. */
function listFirstNodeIds(world: World, hosts: readonly Host[]): number[] {
  const firstHosts = firstBrokersOf(world).map((index) => hosts[index])
  const usesBrokerIds = knowsBrokers(world.workload)
  // A host has two node ids: `broker` in metadata, and `boot` if it is a bootstrap server.
  return firstHosts.map((host) => (usesBrokerIds ? host.broker : host.boot)).filter((id) => id !== undefined)
}

function listBrokerIdsExcept({ nodes }: World, membership: (typeof memberships)[number]): number[] {
  return [...nodes.keys()].filter((index) => nodes[index].membership !== membership).map(toBrokerId)
}

/** Returns what the application waits for, and for how long. `boundBy` names the limit, unless that is max.block.ms. */
function compileCaller(
  workload: Workload,
  behavior: AnyBehavior,
  readSetting: EffectiveSettings,
): ClientWorld['caller'] {
  const caller = {
    pollTimeout: FOREVER,
    leader: workload.kind === 'leader' ? toBrokerId(workload.node) : undefined,
    maxBlock: startsWithSend(workload) ? findSendLimit(behavior, readSetting) : undefined,
  }
  if (readSetting('max.block.ms') !== undefined) return caller
  return { ...caller, boundBy: isLibrdkafka(behavior) ? 'delivery.timeout.ms' : 'metadata.fetch.timeout.ms' }
}

/** In librdkafka, the call does not block. Only the record waits for metadata, until its delivery timeout. */
function findSendLimit(behavior: AnyBehavior, readSetting: EffectiveSettings): Ms {
  return isLibrdkafka(behavior) ? settingDuration(readSetting('delivery.timeout.ms')) : maxBlock(readSetting)
}

/** Returns how long send() waits for metadata. */
export const maxBlock = (readSetting: EffectiveSettings): Ms =>
  settingDuration(readSetting('max.block.ms') ?? readSetting('metadata.fetch.timeout.ms'))

/** Returns the calls that are made at time 0. */
function listInitialCalls(workload: Workload, hosts: readonly Host[], { procedure }: AnyBehavior): Call[] {
  const calls: Call[] = []
  // `ready` is NetworkClient.ready, which starts to connect to a node. `update` requests new metadata.
  const bootstrapId = workload.kind === 'busy' ? hosts[workload.node]?.boot : undefined
  if (bootstrapId !== undefined) calls.push({ at: START, what: 'ready', node: bootstrapId })
  // A producer before 0.10.2 treats its bootstrap servers as fresh metadata, so send() must request an update
  // (KafkaProducer.waitOnMetadata). In later producers, the new topic makes an update due.
  if (procedure === 'poll before 0.10.2' && startsWithSend(workload)) calls.push({ at: START, what: 'update' })
  return calls
}

/** The in-flight limits that consumers and admin clients pass to NetworkClient. They are not configurable. */
const fixedMaxInFlight: { readonly [component in Component]?: number } = { consumer: 100, admin: 1 }
const ADMIN_REQUEST_TIMEOUT = ms(3_600_000)

/**
 * Returns the settings of a client's connections. A base above its maximum and a setup timeout of 0 or less are passed
 * on unchanged. The state machines handle them.
 */
export function clientConfig(readSetting: EffectiveSettings, component: Component): ClientConfig {
  const config = readJavaConfig(readSetting, component)
  const apiVersionsTimeout = readSetting('api.version.request.timeout.ms')
  if (apiVersionsTimeout === undefined) return config
  // Only librdkafka has that setting. It tries all addresses of a name, and its setup timeout has no maximum.
  return {
    ...config,
    apiVersionsTimeout: settingDuration(apiVersionsTimeout),
    keepalive: String(readSetting('socket.keepalive.enable')).trim().toLowerCase() === 'true',
    setupTimeoutMax: config.setupTimeout,
    firstAddressOnly: false,
  }
}

function readJavaConfig(readSetting: EffectiveSettings, component: Component): ClientConfig {
  const readDuration = (key: string): Ms => settingDuration(readSetting(key))
  // A draft of the setup timeout had this single setting, which stands for both the base and the maximum.
  const draftSetupTimeout = readSetting('connections.setup.timeout.ms')
  const retryBackoff = readSetting('retry.backoff.ms')
  // A negative idle timeout is off (Selector.NO_IDLE_TIMEOUT_MS). 0.8.2 has none.
  const maxIdle = readSetting('connections.max.idle.ms')
  const closesIdleConnections = Number(maxIdle) >= 0
  // Releases without the setting use only the first address (NetworkClient.initiateConnect before KIP-302).
  const dnsLookup = readSetting('client.dns.lookup') ?? 'default'
  return {
    reconnectBackoff: readDuration('reconnect.backoff.ms'),
    reconnectBackoffMax: readDuration('reconnect.backoff.max.ms'),
    setupTimeout: settingDuration(draftSetupTimeout ?? readSetting('socket.connection.setup.timeout.ms')),
    setupTimeoutMax: settingDuration(draftSetupTimeout ?? readSetting('socket.connection.setup.timeout.max.ms')),
    requestTimeout: component === 'admin' ? ADMIN_REQUEST_TIMEOUT : readDuration('request.timeout.ms'),
    retryBackoff: settingDuration(retryBackoff),
    retryBackoffMax: settingDuration(readSetting('retry.backoff.max.ms') ?? retryBackoff),
    metadataMaxAge: readDuration('metadata.max.age.ms'),
    ...(closesIdleConnections && { maxIdle: settingDuration(maxIdle) }),
    rebootstraps: String(readSetting('metadata.recovery.strategy')).trim().toLowerCase() === 'rebootstrap',
    rebootstrapTrigger: readDuration('metadata.recovery.rebootstrap.trigger.ms'),
    maxInFlight: fixedMaxInFlight[component] ?? Number(readSetting('max.in.flight.requests.per.connection')),
    firstAddressOnly: dnsLookup === 'default',
  }
}

/** Disables stall faults for a client without TLS and SASL (0.8.2), because it has no handshake that could stall. */
function disableImpossibleFaults(behavior: AnyBehavior, world: World): World {
  // `awaitsChannel` means that an old client waits for TLS and SASL before it uses a connection.
  const hasHandshake = behavior.procedure === 'poll since 0.10.2' || behavior.awaitsChannel
  if (hasHandshake) return world
  return { ...world, faults: world.faults.map((fault) => (fault.kind === 'stall' ? { ...fault, on: false } : fault)) }
}

/**
 * Returns one host for each node. The node at index i is broker i + 1 in metadata. The k-th bootstrap server also has the
 * node id -k. Both ids refer to the same host.
 */
function compileHosts(world: World, until: number, latencyTo?: (nodeIndex: number) => number): Host[] {
  const brokerIdleLimits = listBrokerIdleLimits(world.faults, until)
  let bootstrapServers = 0
  return world.nodes.map(({ name, bootstrap, addresses }, nodeIndex) => {
    if (bootstrap) bootstrapServers += 1
    const healthy = healthyCondition(ms(latencyTo?.(nodeIndex) ?? world.latency), ms(world.service))
    const host: Host = {
      name,
      boot: bootstrap ? -bootstrapServers : undefined,
      broker: toBrokerId(nodeIndex),
      addresses,
      ...compileHostFaults(faultsOfNode(world.faults, nodeIndex, until), addresses, until, healthy),
    }
    return brokerIdleLimits.length > 0 ? { ...host, ownIdleLimits: brokerIdleLimits } : host
  })
}
