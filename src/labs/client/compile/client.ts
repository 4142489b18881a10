// A variant of a scenario as the world that a client's run takes: settings after Kafka's own post-processing, faults as conditions of
// hosts, the kernel as a schedule of SYNs. What a producer adds to it stands in producerWorld.ts, so that the first picture needs none of it.

import { FOREVER, instant, type Ms, ms, START } from '../../../core/time.ts'
import { compileKernel } from '../../../kafka/kernel/timers.ts'
import { type EffectiveSettings, settingDuration } from '../../../kafka/settings/effective.ts'
import type { Component } from '../../../kafka/settings/types.ts'
import { limits, type memberships, type Scenario, type Workload, type World } from '../../../scenario/scenario.ts'
import { variantOf, worldOf } from '../../../scenario/variantWorld.ts'
import { componentOf } from '../../lab.ts'
import type { ClientBehavior, LegacyBehavior } from '../behavior/connections.ts'
import { clientBehaviorOf } from '../behavior/resolveConnections.ts'
import { isRequestWorkload } from '../scenario/types.ts'
import { compileHostFaults, faultRowsOf, faultsOfNode, healthyCondition } from './hostConditions.ts'
import type { Call, ClientConfig, ClientWorld, Host } from './world.ts'

/** A variant's world by its settings, without what a producer adds to it. The scenario has passed `parse`. */
export function compileClient(
  scenario: Scenario,
  variant: number,
  value: EffectiveSettings,
  rowLimit: number = limits.rows,
): ClientWorld {
  const asked = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const { workload } = world
  const produces = workload.kind === 'produce'
  const leads = workload.kind === 'leader'
  const knowsTopic = leads || (produces && workload.topicKnown)
  const knowsBrokers = knowsTopic || workload.kind === 'refresh' || ('known' in workload && workload.known)
  const behaviour = clientBehaviorOf(asked)
  const hosts = hostsOf(withApplicableFaults(behaviour, world), scenario.until)
  return {
    until: instant(scenario.until),
    behaviour,
    config: clientConfig(value, componentOf(workload)),
    selectOvershoot: ms(world.selectOvershootMs),
    asksApiVersions: behaviour.procedure === 'poll since 0.10.2',
    hosts,
    kernel: compileKernel(world.kernel),
    scripted: false,
    faults: faultRowsOf(world.faults, world.nodes.length, scenario.until),
    metadata: {
      known: knowsBrokers ? 'brokers' : 'bootstrap',
      knownBrokers: brokerIdsExcept(world, 'joined'),
      start: knowsTopic || ('known' in workload && workload.known) ? 'fresh' : 'due',
      order: undefined,
      answers: [{ at: START, brokers: brokerIdsExcept(world, 'left'), rebootstrapRequired: false }],
      draws: 'each',
    },
    caller: {
      pollTimeout: FOREVER,
      leader: leads ? brokerId(workload.node) : undefined,
      maxBlock: leads || isRequestWorkload(workload) ? undefined : maxBlock(value),
      ...(value('max.block.ms') === undefined && { boundBy: 'metadata.fetch.timeout.ms' }),
    },
    calls: initialCalls(workload, hosts, behaviour),
    rowLimit,
  }
}

/** How long send() waits for metadata. */
export const maxBlock = (value: EffectiveSettings): Ms =>
  settingDuration(value('max.block.ms') ?? value('metadata.fetch.timeout.ms'))

/** A node's id in metadata. */
const brokerId = (node: number): number => node + 1

/** The brokers but for those that have left, or that the client does not know yet. */
const brokerIdsExcept = ({ nodes }: World, membership: (typeof memberships)[number]): number[] =>
  nodes.flatMap((node, i) => (node.membership === membership ? [] : [brokerId(i)]))

/**
 * What is asked of the client at 0. An early producer knows its bootstrap servers as if by an answer, so that send() must ask for an
 * update (KafkaProducer.waitOnMetadata); later ones begin with one that is due.
 */
function initialCalls(
  workload: Workload,
  hosts: readonly Host[],
  { procedure }: ClientBehavior | LegacyBehavior,
): Call[] {
  const calls: Call[] = []
  const boot = workload.kind === 'busy' ? hosts[workload.node]?.boot : undefined
  if (boot !== undefined) calls.push({ at: START, what: 'ready', node: boot })
  const asksByItself = workload.kind !== 'leader' && !isRequestWorkload(workload)
  if (procedure === 'poll before 0.10.2' && asksByItself) calls.push({ at: START, what: 'update' })
  return calls
}

/** What consumers and admin clients hand to their NetworkClient: nobody can set it. */
const fixedMaxInFlight: { readonly [component in Component]?: number } = { consumer: 100, admin: 1 }
const ADMIN_REQUEST_TIMEOUT = ms(3_600_000)

// A base beyond its maximum (X7), and a setup timeout of 0 or less (X8), go through as they are: what they come to is the machines' to say.
function clientConfig(value: EffectiveSettings, component: Component): ClientConfig {
  const retryBackoff = settingDuration(value('retry.backoff.ms'))
  const draftSetup = value('connections.setup.timeout.ms')
  return {
    reconnectBackoff: settingDuration(value('reconnect.backoff.ms')),
    reconnectBackoffMax: settingDuration(value('reconnect.backoff.max.ms')),
    setupTimeout: settingDuration(draftSetup ?? value('socket.connection.setup.timeout.ms')),
    setupTimeoutMax: settingDuration(draftSetup ?? value('socket.connection.setup.timeout.max.ms')),
    requestTimeout: component === 'admin' ? ADMIN_REQUEST_TIMEOUT : settingDuration(value('request.timeout.ms')),
    retryBackoff,
    retryBackoffMax:
      value('retry.backoff.max.ms') === undefined ? retryBackoff : settingDuration(value('retry.backoff.max.ms')),
    metadataMaxAge: settingDuration(value('metadata.max.age.ms')),
    rebootstraps: String(value('metadata.recovery.strategy')).trim().toLowerCase() === 'rebootstrap',
    rebootstrapTrigger: settingDuration(value('metadata.recovery.rebootstrap.trigger.ms')),
    maxInFlight: fixedMaxInFlight[component] ?? Number(value('max.in.flight.requests.per.connection')),
    firstAddressOnly: value('client.dns.lookup') === 'default',
  }
}

/** The world as a client can feel it: one that knows neither TLS nor SASL (0.8.2) has no handshake that could stall. */
function withApplicableFaults(behaviour: ClientBehavior | LegacyBehavior, world: World): World {
  if (behaviour.procedure === 'poll since 0.10.2' || behaviour.awaitsChannel) return world
  return { ...world, faults: world.faults.map((fault) => (fault.kind === 'stall' ? { ...fault, on: false } : fault)) }
}

/** Node i is broker i + 1 in metadata; the k-th bootstrap server is the client's node -k. Both are the same machine. */
function hostsOf(world: World, until: number): Host[] {
  const well = healthyCondition(ms(world.latency), ms(world.service))
  let bootstrapServers = 0
  return world.nodes.map(({ name, bootstrap, addresses }, node) => {
    if (bootstrap) bootstrapServers += 1
    return {
      name,
      boot: bootstrap ? -bootstrapServers : undefined,
      broker: brokerId(node),
      addresses,
      ...compileHostFaults(faultsOfNode(world.faults, node, until), addresses, until, well),
    }
  })
}
