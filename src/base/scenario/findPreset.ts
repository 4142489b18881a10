// Finds presets, and the preset that a scenario comes from.

import { isEqual } from '../core/isEqual.ts'
import { memoize } from '../core/memoize.ts'
import { setNodeCount } from './edit/edit.ts'
import type { Fault } from './faults.ts'
import type { Lab } from './lab.ts'
import { allOf, labOf, labSummaries, loadedLabs, partOf, relatedLabNames } from './labs.ts'
import { type Preset, type PresetText, type PresetTexts, QUESTIONS, TO_BREAK, WHICH_VALUE } from './preset.ts'
import type { Scenario } from './scenario.ts'
import { isFaultEnabledIn } from './variantWorld.ts'

export type PresetGroup = { readonly heading: string; readonly presets: readonly Preset[] }

/** The latest revisions under their headings, in the order of all lists. A preset can be in 2 groups. */
export const presetGroupsOf = memoize(({ presets, presetGroups: { common, proposal, old } }: Lab): PresetGroup[] => {
  const latest = presets.filter(
    ({ id, revision }) => !presets.some((other) => other.id === id && other.revision > revision),
  )
  const named = (ids: readonly string[]): Preset[] => ids.flatMap((id) => latest.filter((each) => each.id === id))
  const listed = [...common, ...(proposal?.ids ?? []), ...old]
  return [
    { heading: 'Common cases', presets: named(common) },
    { heading: TO_BREAK, presets: latest.filter(({ invitation }) => invitation) },
    {
      heading: 'More cases',
      presets: latest.filter(
        ({ id, place, invitation, scenario }) => !listed.includes(id) && !place && !invitation && !scenario.vary,
      ),
    },
    { heading: QUESTIONS, presets: latest.filter(({ place }) => place) },
    { heading: WHICH_VALUE, presets: latest.filter(({ scenario }) => scenario.vary) },
    ...(proposal ? [{ heading: proposal.name, presets: named(proposal.ids) }] : []),
    { heading: 'Old releases and single bugs', presets: named(old) },
  ].filter((group) => group.presets.length > 0)
})

const latestOf = memoize((lab: Lab): readonly Preset[] => [
  ...new Set(presetGroupsOf(lab).flatMap(({ presets }) => presets)),
])

/** The presets of a lab that ask a question about the user's own values, in the order of their places. */
export const questionsOf = (lab: Lab): Preset[] =>
  latestOf(lab)
    .filter(({ place }) => place)
    .sort((a, b) => Number(a.place) - Number(b.place))

/** The preset that a lab opens with. */
export const firstPresetOf = (lab: string): Preset => latestOf(labOf({ lab }))[0]

/** The latest revision of each preset, grouped by lab. */
export const allPresets = (): Preset[] => allOf('lab').flatMap(latestOf)

/** The latest revision. It finds only the presets of loaded labs. */
export const presetOf = (id: string): Preset | undefined =>
  loadedLabs()
    .flatMap(latestOf)
    .find((offered) => offered.id === id)

/** The name of the lab that has a preset with this link name. */
export const labWithLink = (link: string): string | undefined =>
  labSummaries().find(({ links }) => links.includes(link))?.name

/** The preset with this link name and revision. */
export function presetOfLink(link: string, revision: number): Preset | undefined {
  const lab = labWithLink(link)
  return lab ? labOf({ lab }).presets.find((each) => each.link === link && each.revision === revision) : undefined
}

/** The presets that a scenario may derive from, in all revisions. */
export const relatedPresets = (scenario: Scenario): readonly Preset[] =>
  relatedLabNames(scenario.lab).flatMap((lab) => labOf({ lab }).presets)

/** A scenario from New has this in place of the name of a preset. */
export const FROM_NEW = 'new'

/** Returns whether the user has built a scenario from a healthy system. Before version 1.8, only its title said so. */
export function isOwnSystem(scenario: Scenario): boolean {
  const { ownSystem, blank } = labOf(scenario)
  if (!ownSystem) return false
  return scenario.preset === undefined ? scenario.title === blank.title : scenario.preset === FROM_NEW
}

/** The preset that a scenario names, or else the one with its world and its releases. The title plays no part. */
export const sourcePresetOf = memoize((scenario: Scenario): Preset | undefined => {
  if (scenario.preset === FROM_NEW) return undefined
  const { presets } = labOf(scenario)
  const named = presets.filter(({ link }) => link === scenario.preset)
  if (named.length > 0) return likelyRevision(named, scenario)
  const alike = presets.filter((preset) => sameWorld(preset.scenario, scenario))
  return (
    alike.find((preset) => !differsFromPreset(preset.scenario, scenario)) ??
    likelyRevision(
      alike.filter((preset) => releasesOf(preset.scenario) === releasesOf(scenario)),
      scenario,
    )
  )
})

/** An edited scenario does not store its revision. This is the first preset's latest one with the most in common. */
function likelyRevision(presets: readonly Preset[], edited: Scenario): Preset | undefined {
  const traitsOf = (of: Scenario): unknown[] => [of.until, of.title, releasesOf(of), of.world.faults.length]
  const traits = traitsOf(edited)
  const scoreOf = ({ scenario }: Preset): number => traitsOf(scenario).filter((each, n) => each === traits[n]).length
  return presets.filter(({ id }) => id === presets[0].id).sort((a, b) => scoreOf(b) - scoreOf(a))[0]
}

/** Like `sourcePresetOf`, but an old link that names no preset also matches by its title. Never use it for a result. */
export const basePresetOf = (scenario: Scenario): Preset | undefined =>
  sourcePresetOf(scenario) ?? relatedPresets(scenario).find(({ title }) => title === scenario.title)

/** The edited scenario, which names the preset of the original if the edit would hide that. */
export function withSourcePreset(before: Scenario, after: Scenario): Scenario {
  const source = after.preset === undefined && before.lab === after.lab ? sourcePresetOf(before) : undefined
  return source && sourcePresetOf(after) !== source ? { ...after, preset: source.link } : after
}

/** Whether a scenario is one of the running systems for the user to break. */
export const isLive = (scenario: Scenario): boolean => sourcePresetOf(scenario)?.invitation !== undefined

/** The headline of such a system, if no fault has begun by `at` ms. */
export const invitationAt = (scenario: Scenario, at: number): string | undefined =>
  scenario.world.faults.every((fault) => fault.at > at) ? sourcePresetOf(scenario)?.invitation : undefined

export function isUnchangedPreset(scenario: Scenario): boolean {
  const preset = sourcePresetOf(scenario)
  return preset !== undefined && !differsFromPreset(preset.scenario, scenario)
}

const releasesOf = ({ variants }: Scenario): string => variants.map(({ kafka }) => kafka).join()

export const sameWorld = (a: Scenario, b: Scenario): boolean => a.world === b.world || isEqual(a.world, b.world)

/** Whether the world or the variants differ from the preset's. Variant names are ignored. */
export function differsFromPreset(preset: Scenario, scenario: Scenario): boolean {
  const unnamed = ({ variants }: Scenario) => variants.map(({ name: _, ...variant }) => variant)
  return !sameWorld(preset, scenario) || !isEqual(unnamed(preset), unnamed(scenario))
}

/**
 * The preset's scenario in the size of an edited one. A preset can have a slider that stands for the faults of several
 * nodes, such as the number of offline servers. It is then about any value of that slider, in a cluster of any size.
 */
export function resizedPreset({ scenario: original, inputs }: Preset, scenario: Scenario): Scenario {
  const slider = labOf(scenario)
    .inputs(scenario)
    .find(({ id, isSize }) => isSize && inputs.includes(id))
  // Without any faulty node, it is another situation.
  if (!slider || slider.get(scenario, 0) === 0) return original
  return slider.set(setNodeCount(original, scenario.world.nodes.length), [0], slider.get(scenario, 0))
}

/**
 * Whether a scenario still is the situation that a preset describes: the same nodes, kind of workload and faults, at any
 * times. Without faults, the situation is the workload and the latency. A question is about any values,
 * until another fault replaces its own.
 */
export function keepsPremise(preset: Preset, scenario: Scenario): boolean {
  if (preset.invitation) return true
  if (preset.place) return !replacesFaults(preset.scenario, scenario)
  const premiseOf = (of: Scenario): unknown => {
    const { nodes, workload, latency } = of.world
    const used = enabledFaultsOf(of)
    const what = used.map(({ kind, node, until }) => [kind, node, until === undefined])
    return [nodes.length, what, used.length > 0 ? workload.kind : [workload, latency]]
  }
  return isEqual(premiseOf(resizedPreset(preset, scenario)), premiseOf(scenario))
}

/** Returns the faults that are on in at least one variant. */
export const enabledFaultsOf = ({ world, variants }: Scenario): Fault[] =>
  world.faults.filter((fault, index) => variants.some((variant) => isFaultEnabledIn(variant, index, fault)))

/** Whether a kind of fault of the original is gone, and another has come. */
function replacesFaults(original: Scenario, scenario: Scenario): boolean {
  const kinds = enabledFaultsOf(scenario).map(({ kind }) => kind)
  const hasNewKind = kinds.some((kind) => original.world.faults.every((fault) => fault.kind !== kind))
  const lacksOldKind = enabledFaultsOf(original).some(({ kind }) => !kinds.includes(kind))
  return hasNewKind && lacksOldKind
}

/** The part `presetTexts` of its lab must be loaded. */
export const presetTextOf = ({ id, scenario }: Pick<Preset, 'id' | 'scenario'>): PresetText =>
  partOf(scenario.lab, 'presetTexts')[id]

declare module './labs.ts' {
  interface LabParts {
    readonly presetTexts: PresetTexts
  }
}

/** Returns the id of the measure that a scenario is about: its own, or else that of its example. */
export const askedMeasureOf = (scenario: Scenario): string | undefined =>
  scenario.measure ?? sourcePresetOf(scenario)?.measure
