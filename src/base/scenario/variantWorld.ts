// Resolves the effective world and seed of a variant.

import { assert } from '../core/assert.ts'
import type { Fault } from './faults.ts'
import type { Lab } from './lab.ts'
import type { Scenario, Variant, World } from './scenario.ts'

/** The shared world with the variant's overrides applied. */
export function worldOf(scenario: Scenario, variant: number): World {
  const { world } = scenario
  const overrides = variantOf(scenario, variant).world
  if (!overrides) return world
  const { kernel, latency, jitter, faults = [] } = overrides
  const own = new Map(faults)
  return {
    ...world,
    kernel: kernel ?? world.kernel,
    latency: latency ?? world.latency,
    jitter: jitter ?? world.jitter,
    faults: own.size === 0 ? world.faults : world.faults.map((fault, i) => ({ ...fault, on: own.get(i) ?? fault.on })),
  }
}

/** Whether a fault is enabled in a variant. */
export const isFaultEnabledIn = ({ world }: Variant, index: number, { on }: Fault): boolean =>
  world?.faults?.find(([fault]) => fault === index)?.[1] ?? on

/** The random seed of a variant. */
export const seedOf = (scenario: Scenario, variant: number): number =>
  variantOf(scenario, variant).world?.seed ?? scenario.seed

export function variantOf(scenario: Scenario, index: number): Variant {
  const variant = scenario.variants[index]
  assert(variant !== undefined, `the scenario has no variant ${index}`)
  return variant
}

/** The fields that a variant can override in a lab, besides settings and behavior. */
export const overridableFieldsOf = ({ world }: Pick<Lab, 'world'>): readonly (keyof NonNullable<Variant['world']>)[] =>
  world === 'none' ? [] : ['latency', 'seed', 'faults', ...(world === 'all' ? (['kernel', 'jitter'] as const) : [])]
