// Behavior switches. Each is one aspect of a release's behavior that a variant can override.

import type { ClientChoice } from '../kafka/clients.ts'
import { setSwitchOverrides } from './edit/edit.ts'
import type { BehaviorSwitch, Lab } from './lab.ts'
import { labOf, loadedLabs } from './labs.ts'
import type { Patch, Scenario, SwitchName, Variant } from './scenario.ts'
import { isSwitchOfOtherClient } from './variantClients.ts'

/** A lab that has these switches. Labs that share switches agree on their values and their order. */
const labWith = (...names: SwitchName[]): Lab =>
  loadedLabs().find(({ switches }) => names.every((name) => Object.hasOwn(switches, name))) ?? loadedLabs()[0]

/** The label and allowed values of a switch. */
export const switchNamed = (name: SwitchName): BehaviorSwitch => labWith(name).switches[name]

/** The switches that a release or a variant has in a lab, in a fixed order. */
export function switchesOf(inLab: { readonly lab: string }, of: string | ClientChoice): SwitchName[] {
  const variant = typeof of === 'string' ? { kafka: of } : of
  const names = Object.keys(labOf(inLab).behaviorOf(variant.kafka)) as SwitchName[]
  return names.filter((name) => !isSwitchOfOtherClient(inLab, variant, name))
}

/** The value of a switch in a release. */
export const releaseSwitchValue = (kafka: string, name: SwitchName): string | boolean | undefined =>
  labWith(name).behaviorOf(kafka)[name]

type VariantSwitches = Pick<Variant, 'kafka' | 'knobs'>

/** The effective value of a switch in a variant. */
export const switchValue = ({ kafka, knobs }: VariantSwitches, name: SwitchName): string | boolean | undefined =>
  knobs?.[name] ?? releaseSwitchValue(kafka, name)

/** The switches in which a variant differs from its release, in the order of the form. */
export function changedSwitches({ kafka, knobs = {} }: VariantSwitches): SwitchName[] {
  const set = (Object.keys(knobs) as SwitchName[]).filter(
    (name) => knobs[name] !== undefined && knobs[name] !== releaseSwitchValue(kafka, name),
  )
  const place = (name: SwitchName): number => Object.keys(labWith(...set).switches).indexOf(name)
  return set.sort((a, b) => place(a) - place(b))
}

/** Sets a switch in a variant. Undefined or the release's own value removes the override. */
export function setSwitch(
  scenario: Scenario,
  variant: number,
  name: SwitchName,
  value: string | boolean | undefined,
): Scenario {
  const of = scenario.variants[variant]
  if (of === undefined || isSwitchOfOtherClient(scenario, of, name)) return scenario
  const change = { [name]: value === releaseSwitchValue(of.kafka, name) ? undefined : value }
  return setSwitchOverrides(scenario, variant, change as Patch<NonNullable<Variant['knobs']>>)
}

/** Removes all switch overrides of a variant. */
export const resetSwitches = (scenario: Scenario, variant: number): Scenario =>
  setSwitchOverrides(
    scenario,
    variant,
    Object.fromEntries(Object.keys(scenario.variants[variant]?.knobs ?? {}).map((name) => [name, undefined])),
  )
