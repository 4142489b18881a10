// The system of this lab as a sentence.

import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientsOf, counted, partitions, recordRate, release, type SentencePart } from '../../base/scenario/sentence.ts'
import { hasZoneLatency, producerIndexOf } from '../../simulation/network/zones.ts'
import { zoneNetworkOf, zoneOf, zonesOf } from '../shared/zones.ts'

export const brokers = counted('nodes', 'broker')
export const replicas = counted('replicas', 'replica')
export const consumers = counted('consumers', 'consumer')

export function sentenceOf(scenario: Scenario): SentencePart[] {
  const cluster = [release, ' on ', brokers, ' in ', ...zonesOf(scenario), '. ']
  const writes = [clientsOf(scenario, ['producer', 'consumers']), ' clients write ', recordRate]
  const topic = [' to ', partitions, ' with ', replicas, ', for ', consumers]
  return [...cluster, ...writes, ...topic, `.${describeProducerZone(scenario)}`]
}

/** The producer's place matters only if the zones have a latency of their own. */
function describeProducerZone({ world }: Scenario): string {
  const network = zoneNetworkOf(world)
  if (!hasZoneLatency(network)) return ''
  return ` The producer is in zone ${zoneOf(producerIndexOf(network), network.zones)}.`
}
