// What an operator can set for a partition with 3 replicas.

import type { Present, Remedy } from '../../analysis/results/remedy.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

const MIN_ISR = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'

export function remedies(scenario: Scenario, now: Present): Remedy[] {
  // Kafka 0.8.1 does not have the minimum yet.
  const withMinimum = { acks: 'all', [MIN_ISR]: Math.max(now(MIN_ISR) || 1, 2) }
  const durable = { acks: 'all', [UNCLEAN]: 'false', [MIN_ISR]: withMinimum[MIN_ISR] }
  const upgrades = labOf(scenario)
    .releases.filter(({ draft }) => !draft)
    .flatMap(({ id }) => [withMinimum, durable].map((values) => ({ kafka: id, ...values })))
  return [
    { options: [durable, ...upgrades], avoids: ['lost', 'visible'], mayFail: true, noteFor },
    {
      options: now(MIN_ISR) > 2 ? [{ [MIN_ISR]: 2 }] : [],
      avoids: ['blocked', 'rejected'],
      givesUp: 'An acknowledged record can then have fewer copies.',
    },
  ]
}

/** Returns a sentence about the way in which records can still be lost, if there is one. */
function noteFor(changed: Scenario): string | undefined {
  // Without a minimum, acks=all waits only for the leader once the followers have left the ISR.
  if (!(Number(inputOf(changed, MIN_ISR)?.get(changed, 0)) >= 2))
    return `Records can still be lost if the ISR shrinks to the leader, as in case 3.2 of KAFKA-1555. From Kafka 0.8.2, ${MIN_ISR}=2 without unclean elections prevents that.`
  if (inputOf(changed, UNCLEAN)?.get(changed, 0) === 'true')
    return `Records can still be lost if all in-sync replicas fail. ${UNCLEAN}=false prevents that.`
  return undefined
}
