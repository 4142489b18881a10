// The laws of the layout, for random faults and instants. LAWS_SEED gives other faults.

import { expect, test } from 'vitest'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { createClusterStateReader } from '../../../src/drawing/cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../src/drawing/cluster/stillCursor.ts'
import { caseOf } from '../../support/cardLaws.ts'
import { cardsIn, flawsOfCards, picturesOf } from '../../support/cardPictures.ts'
import { latestScenario } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const sized = (id, count) => setNodeCount(latestScenario(id), count)

function withObservers(scenario, count) {
  const { nodes } = scenario.world
  const observers = arrayOf(count, (n) => ({ ...nodes[0], name: `n${nodes.length + n + 1}`, observer: true }))
  return { ...scenario, world: { ...scenario.world, nodes: [...nodes, ...observers] } }
}

test.each([
  ['a client that connects', latestScenario('two-dead-of-three'), 60_000],
  ['a producer and 3 brokers', sized('break-producer', 3), 60_000],
  ['a producer and 30 brokers', sized('break-producer', 30), 60_000],
  ['a failover of 3 brokers', sized('break-cluster', 3), 60_000],
  ['a failover of 30 brokers', sized('break-cluster', 30), 40_000],
  ['3 voters', sized('break-quorum', 3), 12_000],
  ['9 voters', sized('break-quorum', 9), 8000],
  ['9 voters and 6 observers', withObservers(sized('break-quorum', 9), 6), 8000],
  ['3 consumers', sized('break-group', 3), 120_000],
  ['20 consumers', sized('break-group', 20), 120_000],
])('with %s, no card moves, no text overlaps or is cut, and no line crosses a card', (name, base, until) => {
  const flaws = arrayOf(sampledRuns(4), (n) => {
    const { cluster, instants } = caseOf(base, name, n, { until })
    const stateAt = createClusterStateReader(cluster)
    // Every other case has the room of 1 of 2 variants.
    const frames = instants
      .filter((_, nth) => nth % 8 === 0)
      .map((at) => picturesOf(Array(1 + (n % 2)).fill(stateAt(at + STILL_CURSOR_OFFSET_MS, {}))))
    const places = frames.map((pictures) =>
      pictures
        .flatMap(cardsIn)
        .map(({ attributes: { x, y, width, height } }) => [x, y, width, height])
        .join(),
    )
    expect(new Set(places).size).toBe(1)
    return frames.flat().flatMap(flawsOfCards)
  })
  expect([...new Set(flaws.flat())]).toEqual([])
})
