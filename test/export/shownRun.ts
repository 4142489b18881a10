import { buildLanes } from '../../src/core/lanes/laneBuilder.ts'
import type { Snapshot } from '../../src/export/snapshot.ts'
import { snapshotOf } from '../../src/export/snapshotOf.ts'
import { runInputsOf } from '../../src/scenario/compile.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { engineFor, presetScenario, run } from '../support/run.ts'

/** Runs a preset with some fields replaced. */
export function shownRun(preset: string, change?: (scenario: Scenario) => Partial<Scenario>): Snapshot {
  const scenario = { ...presetScenario(preset), ...change?.(presetScenario(preset)) }
  const answers = runInputsOf(scenario).map((input) => {
    const { trace } = run(input)
    const { builder, ...view } = engineFor(input).lanes(trace, input)
    return { trace, group: buildLanes(builder), ...view }
  })
  return snapshotOf(scenario, answers, { url: `https://example.org/#${preset}`, date: '2026-01-02' })
}

/** A run whose title, first variant and brokers have this name. */
export const runNamed = (name: string): Snapshot =>
  shownRun('two-dead-of-three', ({ variants, world }) => ({
    title: name,
    variants: variants.with(0, { ...variants[0], name }),
    world: { ...world, nodes: world.nodes.map((node) => ({ ...node, name })) },
  }))
