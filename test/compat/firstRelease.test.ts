// 552 links of codec c1, each with its version 1 scenario and the digests of its runs. They must open in every release.
// A digest changes only with a corrected simulation rule.

import { expect, test } from 'vitest'
import { runToEnd } from '../../src/base/core/engine/simulation.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { fromFile } from '../../src/base/scenario/file.ts'
import { labOf, partOf } from '../../src/base/scenario/labs.ts'
import { decode } from '../../src/base/scenario/link/link.ts'
import { endOf } from '../../src/base/scenario/scenario.ts'
import { corpus, firstRelease } from '../support/corpus.ts'
import { labs } from '../support/labs.ts'
import { expectSameScenario } from '../support/oldScenario.ts'
import { runInputsOf } from '../support/run.ts'
import { expectPinnedResults } from './pinnedResults.ts'

/** The digests were recorded with this limit on the events of a run. */
const ROW_LIMIT = 20_000

test('each link and each file opens to its scenario', () => {
  for (const { link, scenario } of corpus) {
    expectSameScenario(decode(link), scenario, link)
    expectSameScenario(fromFile(JSON.stringify(scenario)), scenario, link)
  }
})

test.each(['c1.e.two-dead.1&lab=x&workload=y.00000000', 'c1.e.enough.1&lab=&workload=.00000000'])(
  '%s names no lab and gets a message',
  (link) => {
    expect(decode(link)).toHaveProperty('problem')
  },
)

test.each(labs)('a file of $name with an unknown kind of workload is refused', ({ name }) => {
  const { scenario } = labOf({ lab: name }).presets[0]
  const world = { ...scenario.world, workload: { ...scenario.world.workload, kind: 'x' } }
  expect(fromFile(JSON.stringify({ ...scenario, world }))).toMatchObject({
    problems: [{ path: 'world.workload.kind' }],
  })
})

test('each link gives the recorded digests, and has lanes', async () => {
  const now = corpus.map(({ scenario }) => ({
    digests: runInputsOf(scenario, ROW_LIMIT).map((input) => {
      const engine = partOf(scenario.lab, 'engine')
      const { trace } = runToEnd(engine.begin(input, endOf(scenario)))
      if (trace.eventCount < ROW_LIMIT) buildLanes(engine.lanes(trace, input).builder)
      return trace.digest
    }),
  }))
  await expectPinnedResults(
    firstRelease,
    corpus.map(({ rows }) => ({ digests: rows })),
    now,
  )
})
