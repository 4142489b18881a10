// A trial that ends early or continues a shorter run has the result of a plain, complete run.

import { describe, expect, test } from 'vitest'
import { uniform } from '../../../src/base/core/random.ts'
import { finish, Runner, reachesLimit } from '../../../src/base/runs/outcome.ts'
import { compilePlan } from '../../../src/base/runs/plan.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { parse, ScenarioError } from '../../../src/entry/library/index.ts'
import { labs } from '../../support/labs.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'

const CASES = Number(process.env.SHORTCUT_CASES ?? sampledRuns(100))
/** The least share of the cases that end early, so that the test cannot pass without any. */
const earlyShare = { client: 0.05, failover: 0.15, groups: 0.15 }

/** A variant of a preset with other values and faults, and 3 lengths. Undefined if that is no valid scenario. */
function randomCase(lab, seed) {
  let draws = 0
  const below = (bound) => Math.floor(uniform(SEED + seed, 'test', lab, draws++) * bound)
  const pick = (values) => values[below(values.length)]
  const presets = allPresets()
    .map(({ scenario }) => scenario)
    .filter((each) => each.lab === lab)
  const preset = pick(presets)
  let scenario = { ...variantAlone(preset, below(preset.variants.length)), seed }
  const added = Array.from({ length: below(3) }, () => {
    const { until, ...fault } = pick(presets.flatMap(({ world }) => world.faults))
    const at = below(30_000)
    const node = fault.node > 0 || below(2) ? below(scenario.world.nodes.length) : 0
    return { ...fault, on: true, at, node, ...(until && below(4) > 0 && { until: at + 1 + below(25_000) }) }
  })
  scenario = withWorld(scenario, { faults: [...scenario.world.faults.slice(below(2)), ...added] })
  for (let left = below(7); left > 0; left--) {
    const { get, set, bounds } = pick(inputsOf(scenario).filter((input) => typeof input.get(scenario, 0) === 'number'))
    const value = Math.ceil((get(scenario, 0) || 10) * pick([0.02, 0.1, 0.3, 2, 3, 10]))
    scenario = set(scenario, [0], Math.min(Math.max(value, bounds.min), bounds.max))
  }
  try {
    const plan = compilePlan(partOf(lab, 'model'), parse(scenario, { onWarning() {} }), { eventLimit: 60_000 })
    // A group has long timeouts, and skips time in a long run.
    const scale = lab === 'groups' ? pick([1, 1, 8, 30]) : 1
    return { plan, lengths: [1 + below(20_000), 20_001 + below(50_000), 70_001 + below(scale * 100_000)] }
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
  }
}

describe.each(labs.filter(({ steps }) => !steps))('$name', ({ name, measures }) => {
  const resultOf = ({ readings: [readings], progress }, endsEarly) => ({
    progress,
    readings: Object.entries(readings).filter(([id]) => !(endsEarly && measures[id].needsWholeRun)),
  })

  test('a continued run has the same events, and one that ends early the same measures', () => {
    const counts = { early: 0, continued: 0 }
    const leastEarly = (earlyShare[name] ?? 0) * CASES
    // A seed with few early ends gets further cases.
    for (let seed = 1; seed <= (counts.early < leastEarly ? CASES + 400 : CASES); seed++) {
      const { plan, lengths } = randomCase(name, seed) ?? {}
      if (!plan) continue
      const engine = partOf(name, 'engine')
      let starts = 0
      const counting = { ...engine, begin: (...request) => ++starts && engine.begin(...request) }
      const runners = [
        new Runner(counting, plan, plan.inputs),
        new Runner(engine, plan, plan.inputs, { endsEarly: true }),
      ]
      for (const until of lengths) {
        const plain = finish(new Runner(engine, plan, plan.inputs).runFor(until))
        if (reachesLimit(plain)) break
        const [continued, early] = runners.map((runner) => finish(runner.runFor(until)))
        const where = `seed ${seed}, until ${until}`
        expect.soft(continued.traces[0].digest, where).toBe(plain.traces[0].digest)
        expect.soft(resultOf(continued), where).toEqual(resultOf(plain))
        expect.soft(resultOf(early, true), where).toEqual(resultOf(plain, true))
        if (until < lengths.at(-1)) continue
        counts.early += early.traces[0].eventCount < plain.traces[0].eventCount
        counts.continued += starts === 1
      }
    }
    expect(counts.continued).toBeGreaterThan(CASES / 3)
    expect(counts.early).toBeGreaterThanOrEqual(leastEarly)
  })
})
