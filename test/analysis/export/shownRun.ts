import type { Snapshot } from '../../../src/analysis/export/snapshot.ts'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { compilePlan } from '../../../src/base/runs/plan.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { modelOf, presetScenario } from '../../support/run.ts'
import { replyTo } from '../../support/worker.ts'

/** Runs a preset with some fields replaced. */
export function shownRun(preset: string, change?: (scenario: Scenario) => Partial<Scenario>): Snapshot {
  const scenario = { ...presetScenario(preset), ...change?.(presetScenario(preset)) }
  const { outcome, variants } = replyTo({ kind: 'run', id: 1, plan: compilePlan(modelOf(scenario), scenario) })
  const run = { ...outcome, variants, scenario, model: modelOf(scenario) }
  return snapshotOf(run, { url: `https://example.org/#${preset}`, date: '2026-01-02' })
}

/** A run whose title, first variant and brokers have this name. */
export const runNamed = (name: string): Snapshot =>
  shownRun('two-dead-of-three', ({ variants, world }) => ({
    title: name,
    variants: variants.with(0, { ...variants[0], name }),
    world: { ...world, nodes: world.nodes.map((node) => ({ ...node, name })) },
  }))
