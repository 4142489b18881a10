// Finds presets among the labs that are loaded.

import type { Lab } from '../labs/lab.ts'
import { labOf, loadedLabs } from '../labs/lab.ts'
import type { Preset } from './preset.ts'
import type { Scenario } from './scenario.ts'

/** The presets of all loaded labs, grouped by lab. */
export const allPresets = (): readonly Preset[] => loadedLabs().flatMap(({ presets }) => presets)

/** The preset with this id, or undefined if no loaded lab has it. */
export const presetOf = (id: string): Preset | undefined => allPresets().find((offered) => offered.id === id)

/** The preset with this link name and revision, or undefined if no loaded lab has it. */
export const presetOfLink = (link: string, revision: number): Preset | undefined =>
  loadedLabs()
    .flatMap(allRevisions)
    .find((each) => each.link === link && each.revision === revision)

/** The earlier preset revision with the same world as the scenario, or undefined if there is none. */
export function formerPresetOf(scenario: Scenario): Preset | undefined {
  return labOf(scenario).formerPresets?.find(
    (former) => JSON.stringify(former.scenario.world) === JSON.stringify(scenario.world),
  )
}

const allRevisions = ({ presets, formerPresets = [] }: Lab): readonly Preset[] => [...presets, ...formerPresets]

/** The presets that a scenario may derive from: those of its lab, and of the sibling lab if that is loaded. */
export const relatedPresets = ({ lab }: Scenario): readonly Preset[] =>
  loadedLabs()
    .filter(({ name, sibling }) => name === lab || sibling?.name === lab)
    .flatMap(allRevisions)

/**
 * The preset that a scenario is based on. Matches by title, or else by world. The releases decide between presets with
 * the same world.
 */
export function basePresetOf(scenario: Scenario): Preset | undefined {
  const presets = relatedPresets(scenario)
  const titled = presets.find(({ title }) => title === scenario.title)
  if (titled) return titled
  const alike = presets.filter((preset) => sameWorld(preset.scenario, scenario))
  return alike.find((preset) => releasesOf(preset.scenario) === releasesOf(scenario)) ?? alike[0]
}

const releasesOf = ({ variants }: Scenario): string => variants.map(({ kafka }) => kafka).join()

/** A preset's question still applies after a setting changes, but not after the world changes. */
export const sameWorld = (a: Scenario, b: Scenario): boolean =>
  a.world === b.world || JSON.stringify(a.world) === JSON.stringify(b.world)

/** Whether the world or the variants differ from the preset's. Variant names are ignored. */
export function differsFromPreset(preset: Scenario, scenario: Scenario): boolean {
  const unnamed = ({ variants }: Scenario) => JSON.stringify(variants.map(({ name: _, ...variant }) => variant))
  return !sameWorld(preset, scenario) || unnamed(preset) !== unnamed(scenario)
}
