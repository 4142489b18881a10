// The cases in which advice for a quorum is verified.

import type { Scenario } from '../../../scenario/scenario.ts'
import type { Verification } from '../../model.ts'
import { MAX_FETCH_WAIT } from './compile.ts'
import { quorumOf, setQuorum } from './edit.ts'

export function verification(scenario: Scenario): Verification {
  const { nodes, latency } = scenario.world
  const links = quorumOf(scenario)?.links ?? []
  const [leader, ...followers] = nodes.flatMap(({ observer }, node) => (observer ? [] : node))
  const period = MAX_FETCH_WAIT + 2 * Math.max(latency, ...links.map((link) => link.latency))
  return {
    period,
    // The first voter always leads, so it takes the links of another one. The faults stay with their roles.
    arrangements: (links.length > 0 ? followers : []).map((follower) => {
      const swap = (node: number): number => (node === leader ? follower : node === follower ? leader : node)
      return {
        label: `with ${nodes[follower].name} as the leader`,
        apply: (before) =>
          setQuorum(before, { links: links.map((link) => ({ ...link, from: swap(link.from), to: swap(link.to) })) }),
      }
    }),
    usualFaults: [
      {
        label: 'if the leader stops',
        fault: { kind: 'stop', node: leader, at: 2 * period, on: true },
        measures: ['leaderless'],
      },
    ],
  }
}
