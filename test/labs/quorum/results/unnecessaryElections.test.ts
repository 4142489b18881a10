// Which elections in the presets were unnecessary, and which recovered from an unnecessary one.

import { expect, it } from 'vitest'
import type { World } from '../../../../src/base/scenario/scenario.ts'
import { electionsOf, failedPreVotes } from '../../../../src/labs/quorum/results/elections.ts'
import { endsWithoutLeader, unavailableLeaders } from '../../../../src/labs/quorum/results/workingLeader.ts'
import { raftNodeName } from '../../../../src/labs/quorum/trace/queries.ts'
import { runPreset, type VariantRun, variantRun } from '../../../support/quorum/run.ts'

const needs = ({ trace, world }: VariantRun): string[] =>
  electionsOf(trace, world).map(({ need, isHeard }) => (isHeard ? need : `${need}, unheard`))

function lastWinner({ trace, world }: VariantRun): string {
  const won = electionsOf(trace, world).findLast((each) => each.won)?.won
  return won ? raftNodeName(trace, won.node) : 'none'
}

it.each<[string, string, 'A' | 'B' | 'D', string[], string]>([
  [
    'who stands again after the leader was deposed repairs it',
    'first',
    'A',
    ['unnecessary', 'stepped down', 'stepped down', 'stepped down', 'stepped down'],
    'controller 1',
  ],
  [
    'so does the old leader that stands itself',
    'kip1236',
    'D',
    ['unnecessary', 'stepped down', 'stepped down', 'stepped down', 'stepped down'],
    'controller 1',
  ],
  [
    'a leader that its check-quorum made resign has to be replaced, though its links were open',
    'edge',
    'D',
    ['check-quorum', 'check-quorum'],
    'controller 1',
  ],
  [
    'one that is cut off is to be replaced, and what it stands for alone is needless and unheard',
    'cutoff',
    'A',
    ['cut off', 'check-quorum', 'unnecessary, unheard'],
    'controller 2',
  ],
  [
    'two that are cut off stand in vain, one after the other',
    'five',
    'B',
    ['unnecessary, unheard', 'unnecessary, unheard', 'unnecessary, unheard', 'unnecessary, unheard'],
    'none',
  ],
])('%s (%s %s)', (_, link, letter, expected, winner) => {
  const ran = variantRun(runPreset(link), letter)
  expect(needs(ran)).toEqual(expected)
  expect(lastWinner(ran)).toBe(winner)
})

it('only the first of several elections in a row is unnecessary, because the leader has stepped down since', () => {
  const { trace, world } = variantRun(runPreset('first'), 'A')
  const [first, ...later] = electionsOf(trace, world)
  expect([first.need, first.trigger.at]).toEqual(['unnecessary', 1519])
  expect(later.map(({ need, old }) => [need, old.to])).toEqual(Array(4).fill(['stepped down', 1529]))
})

/** The preset `enough` with one variant and a custom release, fetch timeout, links and faults. */
const own = (change: Partial<World>, kafka: string, controller: Readonly<Record<string, number>>) =>
  variantRun(
    runPreset('enough', (scenario) => ({
      ...scenario,
      world: { ...scenario.world, faults: [], ...change },
      variants: [{ name: 'own', kafka, config: { controller } }],
    })),
    'A',
  )

it('does not count a paused leader as a second leader', () => {
  const faults: World['faults'] = [{ at: 1000, until: 4000, kind: 'pause', node: 0, on: true }]
  const { trace, world } = own({ latency: 40, faults }, '3.9.1', { 'controller.quorum.fetch.timeout.ms': 900 })
  const [{ why, to }] = unavailableLeaders(trace, world)
  const { won } = electionsOf(trace, world).find((each) => each.won)
  expect([why, to - won.at]).toEqual(['paused', 1335])
})

it('finds that a run ends without a leader or an election', () => {
  const { trace, world } = variantRun(runPreset('five'), 'C')
  expect([electionsOf(trace, world), failedPreVotes(trace).length, endsWithoutLeader(trace, world)]).toEqual([
    [],
    10,
    true,
  ])
})
