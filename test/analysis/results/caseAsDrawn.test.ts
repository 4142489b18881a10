// The picture can draw any case of the table. It then has the length and the figures of that case's trial.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { drawChoice } from '../../../src/analysis/answer/drawChoice.ts'
import { sampleRun } from '../../../src/analysis/causes/sampleRun.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { nthScenario } from '../../support/ordinaryScenarios.ts'
import { sampledRuns } from '../../support/sample.ts'

const CASES = [1, 2, 3, 4, 7]
const figuresOf = (readings) => Object.entries(readings).map(([id, reading]) => [id, reading?.value])

function expectCasesAsInTable(scenario) {
  const ownRun = runScenario(scenario)
  const { tableRuns } = perform(sampleRun(ownRun))
  for (const index of CASES) {
    const drawn = drawChoice(ownRun, undefined, { clickedIndex: index })
    for (const [variant, runs] of tableRuns.variants.entries()) {
      const trial = runs.find((each) => each.index === index)
      // The trials of a large system are reduced runs, and those of a race have another delay of select().
      const isSameRun = trial && !trial.isOfRace && !ownRun.model.reductionOf?.(scenario)
      if (!isSameRun) continue
      expect(drawn.until, `case ${index}`).toBe(trial.end.until)
      expect(figuresOf(drawn.readings[variant]), `case ${index}`).toEqual(figuresOf(trial.readings))
    }
  }
}

test('a case has the same length as a drawn run if only one variant recovers', () => {
  const config = { 'message.timeout.ms': 50_000 }
  const variants = [config, { ...config, 'min.insync.replicas': 3 }].map((each) => ({
    client: 'librdkafka',
    config: each,
  }))
  const world = { workload: { rate: 2 }, faults: [{ kind: 'cut replication', node: 1, at: 12_500 }] }
  expectCasesAsInTable(parse({ lab: 'failover', until: 'auto', world, variants }))
})

test.each(['failover', 'groups', 'quorum', 'requests', 'client'])(
  'each case of %s is drawn as its trial ran',
  (lab) => {
    const law = fc.property(fc.nat({ max: 10_000 }), fc.boolean(), (n, isAutomatic) => {
      const scenario = nthScenario(n, lab)
      expectCasesAsInTable(isAutomatic ? { ...scenario, until: 'auto' } : scenario)
    })
    fc.assert(law, { numRuns: sampledRuns(40), endOnFailure: true })
  },
)
