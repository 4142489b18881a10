// Compiles a variant that has consumers.

import { arrayOf } from '../../../base/core/arrays.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { ms } from '../../../base/core/time.ts'
import { prefixedKeys } from '../../../base/kafka/settings/consumerKeys.ts'
import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { groupSettingsIn } from '../../../base/kafka/settings/form.ts'
import type { Configured } from '../../../base/kafka/settings/types.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import { coordinatorNode } from '../../../simulation/cluster/consumers/requests.ts'
import type { FailoverInput, GroupedInput, GroupInput } from '../../../simulation/cluster/input/world.ts'
import type { GroupFault } from '../../../simulation/group/input/world.ts'
import { latencyBetween, longestLatencyOf } from '../../../simulation/network/zones.ts'
import { clientBehaviorOf } from '../../shared/client/behavior/resolveConnections.ts'
import { clientConfig } from '../../shared/client/compile/client.ts'
import { compileHostFaults, faultsOfNode, healthyCondition } from '../../shared/client/compile/hostConditions.ts'
import { groupFaults } from '../../shared/group/faults.ts'
import { compileGroupFault, compileMembers, countJoinedPolls } from '../../shared/group/scenario/compile.ts'
import { groupKinds, namedConsumersOf } from '../consumerFaults.ts'
import { compoundFaults } from '../faults.ts'
import { compile } from '../scenario/compile.ts'
import { lacksOffsetsTopic, offsetsReplicasIn } from '../scenario/offsetsTopic.ts'
import { membersOf } from '../scenario/zones.ts'

export function compileWithGroup(scenario: Scenario, variant: number, eventLimit?: number): GroupedInput {
  const input = compile(scenario, variant, eventLimit)
  const { workload, scale, seed, network } = input
  const { partitions, recordEvery, timePerRecord, consumers } = workload
  const spec = variantOf(scenario, variant)
  const all = worldOf(scenario, variant).faults
  const ofRealGroup = groupFaultsOf(all, input)
  const faults = ofRealGroup
    .map((fault) => ({ ...fault, consumer: scale.consumers.indexOf(fault.consumer) }))
    .filter(({ consumer }) => consumer >= 0)
  const final = ofRealGroup.filter(
    ({ kind, at, until }) => at < input.world.until && until === Infinity && kind !== 'start' && kind !== 'slow link',
  )
  const ofGroup = groupSpecOf(spec)
  const { until } = input.world
  const setting = effectiveSettings(spec, 'cluster')
  const config = clientConfig(effectiveSettings(ofGroup, 'consumer'), 'consumer')
  const behavior = clientBehaviorOf(spec, 'consumers')
  const members = compileMembers(ofGroup, consumers)
  const speed = scale.consumerSpeed
  // The consumers of a zone see the same hosts, unless their own link has a fault.
  const hostsByZone = arrayOf(network.zones, (zone) => hostsSeenWith(input, zone, []))
  const group: GroupInput = {
    world: {
      seed,
      until,
      eventLimit: input.world.eventLimit,
      // The group takes only its limits from this. Each message has the latency of its host.
      latency: longestLatencyOf(network),
      partitions,
      recordEvery,
      timePerRecord: timePerRecord / speed,
      backlog: 0,
      hasListener: true,
      lacksOffsetsTopic: lacksOffsetsTopic(scenario, variant),
      faults,
      ...members,
      config: {
        ...members.config,
        maxPollRecords: Math.round(
          members.config.maxPollRecords * countJoinedPolls(members.behavior, timePerRecord) * speed,
        ),
      },
      ...(scale.isReduced && {
        reduction: {
          pollsPerTurn: Math.max(1, Math.round(Math.max(...scale.partitions) / speed)),
        },
      }),
    },
    clients: arrayOf(consumers, (index) => {
      const ofLink = faults.filter(({ consumer, kind }) => consumer === index && /link$/.test(kind))
      const zone = scale.consumers[index] % network.zones
      return {
        ...input.world,
        skippedDraws: 'passed',
        behavior,
        config,
        faults: [],
        hosts: ofLink.length > 0 ? hostsSeenWith(input, zone, ofLink) : hostsByZone[zone],
      }
    }),
    offsetsReplicas: offsetsReplicasIn(scenario, variant),
    named: namedConsumersOf(all).filter((index) => index < scale.realConsumers),
    isRolling: all.some(({ on, kind }) => on && kind === 'restart consumers'),
    goneConsumers: new Set(final.map(({ consumer }) => consumer)).size,
    fetchMaxWait: Number(setting('fetch.max.wait.ms')),
    writeTimeout: Number(setting('offsets.commit.timeout.ms')),
  }
  const nodes = ['coordinator', ...scale.consumers.map((index) => `consumer ${index + 1}`)]
  return { group, ...input, world: { ...input.world, cluster: { lab: scenario.lab, nodes } } }
}

export const groupSpecOf = memoize(({ kafka, config, clients }: Variant): Configured => {
  const group = groupSettingsIn(config)

  const consumer = Object.fromEntries(Object.entries(group).filter(([key]) => prefixedKeys.includes(key)))
  return { kafka, config: { group, consumer }, ...(clients && { clients }) }
})

/** Their consumers are those of the real group. */
function groupFaultsOf(faults: readonly Fault[], { scale, workload: { zones } }: FailoverInput): GroupFault[] {
  const { realConsumers: consumers } = scale
  const partsOf = ({ consumer = 1, ...fault }: Fault): readonly Fault[] => {
    const ofZone = compoundFaults.get(fault.kind)?.ofConsumer
    const kind = groupKinds.get(fault.kind)
    if (ofZone) return membersOf(fault, consumers, zones).map((node) => ({ ...fault, kind: ofZone, node }))
    if (!kind || consumer > consumers) return []
    return groupFaults[kind].parts?.(fault, consumers) ?? [{ ...fault, kind, node: consumer - 1 }]
  }
  return faults
    .flatMap((fault, index) => (fault.on ? partsOf(fault).map((part) => compileGroupFault(part, index)) : []))
    .sort((a, b) => a.at - b.at)
}

/**
 * Returns the brokers as a consumer in the zone with this index sees them. It sees the faults of the cluster and those of
 * its own link, but not those of the producer's links.
 */
function hostsSeenWith(
  { world, faults, network }: FailoverInput,
  zone: number,
  ofLink: readonly GroupFault[],
): ClientWorld['hosts'] {
  return world.hosts.map(({ name, boot, broker, conditions }, host) => {
    const seen = [...faults.filter((fault) => fault.broker === host), ...ofLink].map(
      ({ kind, at, until, slower = 0 }): Fault => ({
        kind,
        at,
        ...(until < Infinity && { until }),
        slower,
        node: 0,
        on: true,
      }),
    )
    const well = healthyCondition(ms(latencyBetween(network, zone, host)), conditions[0][0].service)
    return {
      name,
      boot,
      broker,
      coordinator: coordinatorNode(host),
      addresses: 1,
      ...compileHostFaults(faultsOfNode(seen, 0, world.until), 1, world.until, well),
    }
  })
}
