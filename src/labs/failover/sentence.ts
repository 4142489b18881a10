// The system of this lab as a sentence.

import { formatCount } from '../../base/core/text/grammar.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import {
  clientsOf,
  counted,
  partitions,
  recordRate,
  release,
  type SentencePart,
  withSetting,
} from '../../base/scenario/sentence.ts'
import { hasZoneLatency, producerIndexOf } from '../../simulation/network/zones.ts'
import { zoneNetworkOf, zoneOf, zonesOf } from '../shared/zones.ts'
import { modeOf } from './behavior/releases.ts'
import { failoverOf, hasConsumers } from './scenario/types.ts'
import { listControllersIn } from './scenario/zones.ts'

export const brokers = counted('nodes', 'broker')
export const replicas = counted('replicas', 'replica')
export const consumers = counted('consumers', 'consumer')

const tiebreakers = counted('tiebreakers', 'tiebreaker')
const recordSize = counted('recordSize', 'byte')

export function sentenceOf(scenario: Scenario): SentencePart[] {
  const cluster = [release, ' on ', brokers, ' in ', ...zonesOf(scenario), '. ']
  const writes = [
    clientsOf(scenario, hasConsumers(scenario) ? ['producer', 'consumers'] : ['producer']),
    ' clients write ',
    recordRate,
  ]
  // A size of 0 means that the size is not simulated.
  const size = failoverOf(scenario).recordSize ? [' of ', recordSize] : []
  const topic = [withSetting('acks'), ' to ', partitions, ' with ', replicas, ', for ', consumers]
  const protocol = hasConsumers(scenario) ? [withSetting('group.protocol')] : []
  return [
    ...cluster,
    ...writes,
    ...size,
    ...topic,
    ...protocol,
    `.${describeProducerZone(scenario)}`,
    ...listControllerParts(scenario),
  ]
}

/** With two zones, the place of the controllers decides whether the cluster survives the loss of one. */
function listControllerParts(scenario: Scenario): SentencePart[] {
  const workload = failoverOf(scenario)
  if (workload.zones !== 2 || scenario.variants.every((variant) => modeOf(variant) !== 'KRaft')) return []
  const [inA, inB] = (['A', 'B'] as const).map((zone) => listControllersIn(zone, workload).length)
  return [` Zone A has ${formatCount(inA, 'controller')}, zone B has ${inB}, and a third site has `, tiebreakers, '.']
}

/** The producer's place matters only if the zones have a latency of their own. */
function describeProducerZone({ world }: Scenario): string {
  const network = zoneNetworkOf(world)
  if (!hasZoneLatency(network)) return ''
  return ` The producer is in zone ${zoneOf(producerIndexOf(network), network.zones)}.`
}
