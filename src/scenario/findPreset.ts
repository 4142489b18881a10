// Finds presets among the labs that are loaded.

import type { Lab } from '../labs/lab.ts'
import { labOf, loadedLabs } from '../labs/lab.ts'
import type { Preset } from './preset.ts'
import type { Scenario } from './scenario.ts'

/** The presets of the labs that are loaded, those of one lab after those of the other. */
export const allPresets = (): readonly Preset[] => loadedLabs().flatMap(({ presets }) => presets)

/** A preset by its id, undefined where no loaded lab has it. */
export const presetOf = (id: string): Preset | undefined => allPresets().find((offered) => offered.id === id)

/** A preset by its name in a link and its revision, undefined where no loaded lab has it. */
export const presetOfLink = (link: string, revision: number): Preset | undefined =>
  loadedLabs()
    .flatMap(allRevisions)
    .find((each) => each.link === link && each.revision === revision)

/** The former revision of a preset that has a scenario's world, undefined where it is none's. */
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
