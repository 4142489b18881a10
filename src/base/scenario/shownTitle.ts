// The title above the headline. An example's title describes its faults or its steps, so an edit of those makes it false.

import { groupBy } from '../core/groupBy.ts'
import { isEqual } from '../core/isEqual.ts'
import { capitalize } from '../core/text/grammar.ts'
import { faultSubject } from './faultFields.ts'
import type { Fault } from './faults.ts'
import { equalFaultsKeyOf, nameEqualFaults } from './faultTexts.ts'
import { differsFromPreset, enabledFaultsOf, relatedPresets, replacesFaults, resizedPreset } from './findPreset.ts'
import { labOf } from './labs.ts'
import type { Preset } from './preset.ts'
import type { Scenario } from './scenario.ts'
import { isFaultEnabledIn } from './variantWorld.ts'

/**
 * Returns the title to show. The user's own title stays. That of an example gives way to the names of the faults once the
 * user has changed what fails. Any other edit only marks it as edited, unless `marksEdits` is false.
 */
export function shownTitle(scenario: Scenario, { marksEdits = true } = {}): string {
  const presets = relatedPresets(scenario).filter(({ title }) => title === scenario.title)
  if (presets.length === 0 || presets.some((preset) => isUnedited(preset, scenario))) return scenario.title
  if (presets.every((preset) => hasOtherFaults(preset, scenario))) return titleOfFaults(scenario)
  if (presets.every((preset) => hasOtherSteps(preset, scenario))) return `Your own steps, based on “${scenario.title}”`
  const title = presets[0].sizedTitle?.replace('#', String(scenario.world.nodes.length)) ?? scenario.title
  return marksEdits ? `${title} (edited)` : title
}

/** A question such as "My consumer is slow" is there to be edited, so only a change of its faults counts as an edit. */
function isUnedited({ scenario: original, place }: Preset, scenario: Scenario): boolean {
  if (!place)
    return (
      !differsFromPreset(original, scenario) && original.seed === scenario.seed && original.until === scenario.until
    )
  const faults = enabledFaultsOf(scenario)
  if (faults.length === 0) return enabledFaultsOf(original).length === 0
  const hasKnownKind = ({ kind }: Fault): boolean => original.world.faults.some((fault) => fault.kind === kind)
  return enabledFaultsOf(original).length > 0 && faults.every(hasKnownKind)
}

function hasOtherFaults(preset: Preset, scenario: Scenario): boolean {
  // The title of a question or of a system to break stays true when faults are added.
  if (preset.place || preset.invitation) return replacesFaults(preset.scenario, scenario)
  const kindsIn = (of: Scenario): string[] =>
    enabledFaultsOf(of)
      .map(({ kind }) => kind)
      .sort()
  return !isEqual(kindsIn(resizedPreset(preset, scenario)), kindsIn(scenario))
}

function hasOtherSteps({ scenario: original }: Preset, scenario: Scenario): boolean {
  const scheduleOf = ({ world: { workload } }: Scenario): unknown => ('schedule' in workload ? workload.schedule : '')
  return labOf(scenario).steps !== undefined && scheduleOf(original) !== scheduleOf(scenario)
}

const MAX_NAMED_GROUPS = 3

/** Returns a title such as `Brokers 1 and 2 are killed`, or `Broker 1 is killed or freezes` if the variants differ. */
function titleOfFaults(scenario: Scenario): string {
  const { world, variants } = scenario
  const enabled = enabledFaultsOf(scenario)
  if (enabled.length === 0) return 'The system runs without a fault'
  const isInAllVariants = (fault: Fault): boolean =>
    variants.every((variant) => isFaultEnabledIn(variant, world.faults.indexOf(fault), fault))
  const sharedNames = nameGroups(scenario, enabled.filter(isInAllVariants))
  const differing = enabled.filter((fault) => !isInAllVariants(fault))
  const names = differing.length > 0 ? [nameAlternatives(scenario, differing), ...sharedNames] : sharedNames
  if (names.length > MAX_NAMED_GROUPS) return capitalize(`${names[0]}, ${names[1]}, and more`)
  return capitalize(names.join(', and '))
}

/** Returns a name for each set of faults that differ only in their hosts. */
function nameGroups({ world, lab }: Scenario, faults: readonly Fault[]): string[] {
  const groups = groupBy(faults, (fault) => equalFaultsKeyOf(fault, world.nodes, lab))
  return [...groups.values()].map((group) => nameEqualFaults(group, world.nodes, lab))
}

/** Returns the name of the faults that only some variants have. */
function nameAlternatives(scenario: Scenario, faults: readonly Fault[]): string {
  const { world, lab } = scenario
  const names = nameGroups(scenario, faults)
  if (names.length === 1) return `${names[0]} in some variants`
  if (names.length > MAX_NAMED_GROUPS) return 'each variant has its own faults'
  const subjects = new Set(faults.map((fault) => faultSubject(fault, world.nodes, lab)))
  const hasPlainLabels = faults.every((fault) => labOf(scenario).faults[fault.kind].plural !== undefined)
  if (subjects.size > 1 || !hasPlainLabels) return names.join(', or ')
  const labels = new Set(faults.map(({ kind }) => labOf(scenario).faults[kind].label))
  return `${[...subjects][0]} ${[...labels].join(' or ')}`
}
