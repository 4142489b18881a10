// What an operator can set for a partition with 3 replicas.

import type { Present, Remedy } from '../../analysis/results/remedy.ts'
import { atLeast } from '../../analysis/results/remedy.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

const MIN_ISR = 'min.insync.replicas'

export function remedies(scenario: Scenario, now: Present): Remedy[] {
  const durable = { acks: 'all', 'unclean.leader.election.enable': 'false', ...atLeast(now, MIN_ISR, 2) }
  const upgrades = labOf(scenario).releases.flatMap(({ id, draft }) => (draft ? [] : { kafka: id, ...durable }))
  return [
    { options: [durable, ...upgrades], avoids: ['lost', 'visible'], mayFail: true },
    { options: now(MIN_ISR) > 2 ? [{ [MIN_ISR]: 2 }] : [], avoids: ['blocked', 'rejected'] },
  ]
}
