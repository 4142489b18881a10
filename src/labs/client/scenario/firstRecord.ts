// Turns a scenario of the client lab into the first record of a new producer. The Sender requests the producer ID, so
// the result belongs to the requests lab.

import { setView, setWorld } from '../../../scenario/edit/edit.ts'
import { limits, type Scenario } from '../../../scenario/scenario.ts'
import type { ProduceWorkload } from './types.ts'

/**
 * Keeps brokers, faults and variants. The record goes to a leader without faults if there is one, so that it waits only
 * for the start of the producer. The requests lab must be loaded.
 */
export function toFirstRecord(scenario: Scenario): Scenario {
  const { nodes, faults } = scenario.world
  const healthy = nodes
    .slice(0, limits.partitions)
    .findIndex(({ membership }, i) => membership !== 'left' && !faults.some(({ node }) => node === i))
  const partition = Math.max(healthy, 0)
  const workload: ProduceWorkload = {
    kind: 'produce',
    partitions: partition + 1,
    topicKnown: false,
    newProducer: true,
    calls: [{ at: 0, what: 'send', partition }],
  }
  return setView(setWorld({ ...scenario, lab: 'requests' }, { workload }), undefined)
}
