// The system of this lab as a sentence.

import type { Scenario } from '../../base/scenario/scenario.ts'
import {
  clientsOf,
  counted,
  partitions,
  recordRate,
  release,
  type SentencePart,
  zonesOf,
} from '../../base/scenario/sentence.ts'

export const brokers = counted('nodes', 'broker')
export const replicas = counted('replicas', 'replica')
export const consumers = counted('consumers', 'consumer')

export function sentenceOf(scenario: Scenario): SentencePart[] {
  const cluster = [release, ' on ', brokers, ' in ', ...zonesOf(scenario), '. ']
  const writes = [clientsOf(scenario, ['producer', 'consumers']), ' clients write ', recordRate]
  return [...cluster, ...writes, ' to ', partitions, ' with ', replicas, ', for ', consumers, '.']
}
