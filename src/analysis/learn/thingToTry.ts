// A thing to try is an edit of a preset that a click applies, and what the changed run shows. The builders below count
// variants and faults from 1, as the expressions of values.ts do.

import { assert } from '../../base/core/assert.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { addFault, setKafkaRelease, setSeed, setUntil, updateFault } from '../../base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../base/scenario/edit/variantNames.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { differsFromPreset } from '../../base/scenario/findPreset.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Patch, Scenario, SwitchName } from '../../base/scenario/scenario.ts'
import { setSwitch } from '../../base/scenario/switches.ts'
import type { Moments } from '../results/values.ts'

export type ThingToTry = {
  /** What to do, as the label of its button: `Set the setup timeout to 3 s`. */
  readonly action: string
  /** The edit of the preset's latest revision. */
  apply(scenario: Scenario): Scenario
  /** What the changed run shows. Results are {expressions} of values.ts, never typed numbers. */
  readonly outcome: string
  readonly moments?: Moments
  /** Comparisons (values.ts isTrue) that are true in the changed run and that carry the claim of `outcome`. At least 1. */
  readonly expected: readonly string[]
}

export type ThingsToTry = { readonly [presetId: string]: readonly ThingToTry[] }

/** The preset's scenario after the edit. It names the preset, which the edit may make unrecognizable. */
export function scenarioToTry({ scenario: { view: _, ...original }, link }: Preset, thing: ThingToTry): Scenario {
  return { ...renameOutdatedVariants(original, thing.apply(original)), preset: link }
}

/** Whether 2 scenarios have the same run and the same sweep. */
export const runsAlike = (a: Scenario, b: Scenario): boolean =>
  !differsFromPreset(a, b) &&
  (['lab', 'seed', 'until', 'vary', 'requirements'] as const).every((field) => isEqual(a[field], b[field]))

export type SuggestedEdit = ThingToTry['apply']

/** Sets an input in these variants, or in all. Undefined empties it. */
export const set =
  (id: string, value: Value | undefined, variants?: readonly number[]): SuggestedEdit =>
  (scenario) => {
    const input = inputOf(scenario, id)
    assert(input !== undefined, `there is no input ${id}`)
    return input.set(scenario, variants?.map((number) => number - 1) ?? [...scenario.variants.keys()], value)
  }

/** Sets the shared seed. A variant with its own seed keeps it. */
export const seed =
  (value: number): SuggestedEdit =>
  (scenario) =>
    setSeed(scenario, value)

export const release =
  (kafka: string, variant: number): SuggestedEdit =>
  (scenario) =>
    setKafkaRelease(scenario, variant - 1, kafka)

export const behavior =
  (name: SwitchName, value: string, variant: number): SuggestedEdit =>
  (scenario) =>
    setSwitch(scenario, variant - 1, name, value)

/** Adds a fault of the first node, from 10 s on. */
export const breakFirst =
  (kind: string, until?: number): SuggestedEdit =>
  (scenario) =>
    addFault(scenario, { kind, node: 0, at: 10_000, ...(until && { until }), on: true })

export const changeFault =
  (fault: number, change: Patch<Fault>): SuggestedEdit =>
  (scenario) =>
    updateFault(scenario, fault - 1, change)

/** For an edit whose run is not over at the preset's length. The page would otherwise change the length itself. */
export const untilKnown: SuggestedEdit = (scenario) => setUntil(scenario, 'auto')

export const all =
  (...edits: readonly SuggestedEdit[]): SuggestedEdit =>
  (scenario) =>
    edits.reduce((edited, edit) => edit(edited), scenario)

declare module '../../base/scenario/labs.ts' {
  interface LabParts {
    readonly thingsToTry: ThingsToTry
  }
}
