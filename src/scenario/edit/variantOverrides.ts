// What a variant has of its own in its world.

import { changedSysctls } from '../../kafka/kernel/edit.ts'
import type { Kernel } from '../../kafka/kernel/types.ts'
import type { Scenario, Variant } from '../scenario.ts'
import { type Change, setVariantFault, setVariantWorld } from './edit.ts'

type WorldOverrides = NonNullable<Variant['world']>

/** Parts of a variant's world that are one value; its switched faults are set one by one. */
export type OverrideField = Exclude<keyof WorldOverrides, 'faults'>

/** Sets parts of a variant's own world. What is as in the common world is not named, so that it goes on to follow that. */
export function setWorldOverrides(
  scenario: Scenario,
  variant: number,
  change: Change<Pick<WorldOverrides, OverrideField>>,
): Scenario {
  const { seed, world } = scenario
  const common = { ...world, seed }
  const { kernel } = change
  const named = Object.entries(change).filter(([part, value]) => value !== common[part as OverrideField])
  const own = {
    ...Object.fromEntries(Object.keys(change).map((part) => [part, undefined])),
    ...Object.fromEntries(named),
  }
  return setVariantWorld(scenario, variant, {
    ...own,
    ...(kernel && sameKernel(kernel, world.kernel) && { kernel: undefined }),
  })
}

/** Whether two kernels come to the same, however they are written. */
function sameKernel(a: Kernel, b: Kernel): boolean {
  if (!('release' in a) || !('release' in b))
    return !('release' in a) && !('release' in b) && a.giveUpAfter === b.giveUpAfter
  const late = a.wheel?.hz !== b.wheel?.hz || a.wheel?.phase !== b.wheel?.phase
  return a.release === b.release && !late && changedSysctls(a, b).length === 0
}

/** Switches a fault in one variant; as in the common world it is not named. */
export const setFaultOverride = (scenario: Scenario, variant: number, fault: number, on: boolean): Scenario =>
  setVariantFault(scenario, variant, fault, on === scenario.world.faults[fault]?.on ? undefined : on)

/** Lets a variant see the common world again. */
export const resetWorldOverrides = (scenario: Scenario, variant: number): Scenario =>
  setVariantWorld(scenario, variant, {
    kernel: undefined,
    latency: undefined,
    jitter: undefined,
    seed: undefined,
    faults: undefined,
  })
