// 552 links of codec c1, each with its version 1 scenario and the digests of its runs. They must open in every release.
// A digest changes only with a corrected simulation rule.

import { afterAll, describe, expect, test, vi } from 'vitest'
import { runToEnd } from '../../src/core/engine/simulation.ts'
import { buildLanes } from '../../src/core/lanes/laneBuilder.ts'
import { labs } from '../../src/labs/index.ts'
import { labOf } from '../../src/labs/lab.ts'
import { runInputsOf } from '../../src/scenario/compile.ts'
import { fromFile } from '../../src/scenario/file.ts'
import { decode, encode, labsInLink } from '../../src/scenario/link/link.ts'
import { corpus } from '../support/corpus.ts'
import { expectedDigests, recordCorrection } from '../support/corrections.ts'
import { expectSameScenario } from '../support/oldScenario.ts'
import { traceOf } from '../support/run.ts'

/** The digests were recorded with this limit on the events of a run. */
const ROW_LIMIT = 20_000

test('the corpus is complete', () => expect(corpus).toHaveLength(552))

test('each link and each file opens to its scenario', () => {
  for (const { link, scenario } of corpus) {
    expectSameScenario(decode(link), scenario, link)
    expectSameScenario(fromFile(JSON.stringify(scenario)), scenario, link)
  }
})

test('each link tells the page which lab to load', () => {
  for (const { link, scenario } of corpus) expect(labsInLink(link), link).toContain(scenario.lab)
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

// Other tests have all labs loaded. A worker has one engine and no lab, and the page may have a single lab.
describe.each(labs)('with nothing but $name loaded', ({ name, folder, presets }) => {
  const entries = [...corpus.entries()].filter(([, { scenario }]) => scenario.lab === name)
  afterAll(() => void vi.resetModules())

  test('the engine gives the recorded digests, and builds lanes', async () => {
    vi.resetModules()
    const engine = await (await import('../../src/labs/loadEngine.ts')).loadEngine(name)
    for (const [index, { link, scenario }] of entries) {
      const digests = runInputsOf(scenario, ROW_LIMIT).map((input) => {
        const { trace } = runToEnd(engine.begin(input))
        if (trace.rows < ROW_LIMIT) buildLanes(engine.lanes(trace, input).builder)
        return trace.digest
      })
      recordCorrection(index, digests)
      expect(digests, link).toEqual(expectedDigests[index])
    }
  }, 300_000)

  test('the lab writes the same links and explains events in the same way', async () => {
    vi.resetModules()
    const { lab } = await import(/* @vite-ignore */ `../../src/labs/${folder}/lab.ts`)
    const { addLab } = await import('../../src/labs/lab.ts')
    const codec = await import('../../src/scenario/link/link.ts')
    addLab(lab)
    for (const { scenario } of lab.presets) {
      expect(codec.encode(scenario)).toBe(encode(scenario))
      const trace = traceOf(scenario)
      const explain = ({ events }: typeof lab) =>
        Array.from({ length: Math.min(trace.rows, 100) }, (_, row) => [
          events.sentence(trace, row),
          events.ruleText(trace, row),
        ])
      expect(explain(lab)).toEqual(explain(labOf(scenario)))
    }
  })

  test('the list of labs names its presets', () => {
    expect(presets.split(' ')).toEqual(labOf({ lab: name }).presets.map(({ link }) => link))
  })
})
