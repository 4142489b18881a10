// The title above the headline. An example's title describes its faults or its steps, so an edit of those makes it false.

import { groupBy } from '../core/groupBy.ts'
import { isEqual } from '../core/isEqual.ts'
import { capitalize } from '../core/text/grammar.ts'
import { faultKindOf, nameFaultSubject } from './faultFields.ts'
import type { Fault } from './faults.ts'
import { equalFaultsKeyOf, isNamedAfterHost, nameEqualFaults, nameFault } from './faultTexts.ts'
import { differsFromPreset, enabledFaultsOf, relatedPresets, replacesFaults, resizedPreset } from './findPreset.ts'
import { labOf } from './labs.ts'
import type { Preset } from './preset.ts'
import type { Scenario, Variant } from './scenario.ts'
import { isFaultEnabledIn } from './variantWorld.ts'

/**
 * Returns the title to show. The user's own title stays. That of an example gives way to the names of the faults once the
 * user has changed what fails, or for how long. Any other edit only marks it as edited, unless `marksEdits` is false.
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
  if (enabledFaultsOf(scenario).length === 0) return enabledFaultsOf(preset.scenario).length > 0
  const kindsAndLengthsIn = (of: Scenario): string[] =>
    enabledFaultsOf(of)
      .map(({ kind, at, until = Infinity }) => `${kind} ${until - at}`)
      .sort()
  return !isEqual(kindsAndLengthsIn(resizedPreset(preset, scenario)), kindsAndLengthsIn(scenario))
}

function hasOtherSteps({ scenario: original }: Preset, scenario: Scenario): boolean {
  const scheduleOf = ({ world: { workload } }: Scenario): unknown => ('schedule' in workload ? workload.schedule : '')
  return labOf(scenario).steps !== undefined && scheduleOf(original) !== scheduleOf(scenario)
}

const MAX_NAMED_GROUPS = 3

/** Returns a title such as `Brokers 1 and 2 are killed`, or `Broker 1 either is killed or freezes` if the variants differ. */
function titleOfFaults(scenario: Scenario): string {
  const enabled = enabledFaultsOf(scenario)
  if (enabled.length === 0) return 'The system runs without a fault'
  const isShared = (fault: Fault): boolean => countVariantsWith(scenario, fault) === scenario.variants.length
  const sharedNames = nameGroups(scenario, enabled.filter(isShared))
  const differing = enabled.filter((fault) => !isShared(fault))
  if (differing.length === 0 && haveOneHost(scenario, enabled))
    return capitalize(nameOnOneHost(scenario, enabled, 'and'))

  const names = differing.length > 0 ? [nameAlternatives(scenario, differing), ...sharedNames] : sharedNames
  if (names.length === 1) return capitalize(names[0])
  const last = names.length > MAX_NAMED_GROUPS ? 'more' : names[names.length - 1]
  const others = names.slice(0, Math.min(names.length, MAX_NAMED_GROUPS) - 1)
  return capitalize(`${others.join(', ')}, and ${last}`)
}

/** Returns how many variants have this fault, or one with the same name. */
function countVariantsWith({ world, variants, lab }: Scenario, fault: Fault): number {
  const name = nameFault(fault, world.nodes, lab)
  const hasFault = (variant: Variant): boolean =>
    world.faults.some(
      (each, index) => isFaultEnabledIn(variant, index, each) && nameFault(each, world.nodes, lab) === name,
    )
  return variants.filter(hasFault).length
}

/** Returns a name for each set of faults that differ only in their hosts. */
function nameGroups({ world, lab }: Scenario, faults: readonly Fault[]): string[] {
  const byHost = faults.toSorted((a, b) => a.node - b.node)
  const groups = groupBy(byHost, (fault) => equalFaultsKeyOf(fault, world.nodes, lab))
  return [...groups.values()].map((group) => nameEqualFaults(group, world.nodes, lab))
}

/** Returns the name of the faults that only some variants have. */
function nameAlternatives(scenario: Scenario, faults: readonly Fault[]): string {
  const names = nameGroups(scenario, faults)
  if (names.length > MAX_NAMED_GROUPS) return 'each variant has its own faults'
  if (names.length > 1)
    return haveOneHost(scenario, faults) ? nameOnOneHost(scenario, faults, 'or') : names.join(', or ')
  const isInOneVariant = faults.length === 1 && countVariantsWith(scenario, faults[0]) === 1
  return isInOneVariant ? `${names[0]} in one variant` : `${names[0]} in some variants`
}

/** Whether these are several kinds of fault, and the name of each starts with the same host. */
function haveOneHost({ world, lab }: Scenario, faults: readonly Fault[]): boolean {
  const host = nameFaultSubject(faults[0], world.nodes, lab)
  const startsWithHost = (fault: Fault): boolean =>
    nameFaultSubject(fault, world.nodes, lab) === host && isNamedAfterHost(fault, lab)
  const kinds = new Set(faults.map(({ kind }) => kind))
  return kinds.size > 1 && faults.every(startsWithHost)
}

/** Returns a name such as `broker 1 either is killed or freezes`. */
function nameOnOneHost(scenario: Scenario, faults: readonly Fault[], conjunction: 'and' | 'or'): string {
  const labels = new Set(faults.map(({ kind }) => faultKindOf(scenario, kind).label))
  const host = nameFaultSubject(faults[0], scenario.world.nodes, scenario.lab)
  if (conjunction === 'and') return `${host} ${[...labels].join(' and ')}`
  return `${host} either ${[...labels].join(' or ')}`
}
