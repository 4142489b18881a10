// What the user has changed, and from what. `earlier` is the scenario before the edits, which has the same variants.

import { groupBy } from '../../core/groupBy.ts'
import { isEqual } from '../../core/isEqual.ts'
import { PROTOCOL_KEY } from '../../kafka/settings/groupProtocol.ts'
import { setClient } from '../edit/clients.ts'
import { setSetting, setVariantWorld, setWorld } from '../edit/edit.ts'
import { describeFaults } from '../faultTexts.ts'
import { basePresetOf, resizedPreset } from '../findPreset.ts'
import { componentOf, labOf } from '../labs.ts'
import { type Scenario, withWorld } from '../scenario.ts'
import { clientRolesOf } from '../variantClients.ts'
import { clientInput, isClientInput } from './clients.ts'
import { type Input, labelFor } from './input.ts'
import { inputOf, inputsOf, releaseInput, setInput } from './inputs.ts'
import { mainInputsOf } from './mainInputs.ts'
import { readableValue } from './readableValue.ts'

/** `was` and `is` are values with their units. */
export type ChangedValue = {
  readonly id: string
  readonly label: string
  readonly was: string
  readonly is: string
  readonly reset: (scenario: Scenario) => Scenario
}

/** The earlier scenario with the releases of the edited one. So another release's default is no change. */
function withReleasesOf(scenario: Scenario, earlier: Scenario): Scenario {
  if (scenario.variants.every(({ kafka }, n) => kafka === earlier.variants[n].kafka)) return earlier
  return { ...earlier, variants: scenario.variants.map(({ kafka }, n) => ({ ...earlier.variants[n], kafka })) }
}

/** The earlier scenario with the clients of the edited one. So another client's default is no change. */
const withClientsOf = (scenario: Scenario, earlier: Scenario): Scenario =>
  scenario.variants.reduce(
    (before, { clients }, n) =>
      clientRolesOf(scenario).reduce((after, role) => setClient(after, n, role, clients?.[role] ?? 'java'), before),
    earlier,
  )

/** The earlier scenario with the group protocols of the edited one. So the brokers' heartbeat interval is no change. */
function withProtocolsOf(scenario: Scenario, earlier: Scenario): Scenario {
  const component = componentOf(scenario.world.workload)
  return scenario.variants.reduce((after, { config }, n) => {
    const protocol = config[component]?.[PROTOCOL_KEY]
    const isSame = protocol === earlier.variants[n].config[component]?.[PROTOCOL_KEY]
    return isSame ? after : setSetting(after, n, PROTOCOL_KEY, protocol)
  }, earlier)
}

function textOf(input: Input, scenario: Scenario, variants: readonly number[]): string {
  const texts = variants.map((variant) => {
    const value = input.get(scenario, variant)
    const choice = input.choices?.(scenario, variant).find(([each]) => each === value)
    return choice?.[1] ?? (value === undefined ? (input.whenEmpty ?? 'none') : readableValue(input, value))
  })
  return [...new Set(texts)].join(' / ')
}

/** Undefined if the input has its original value in these variants, or if the original does not have it. */
export function changeOf(
  input: Input,
  scenario: Scenario,
  variants: readonly number[],
  earlier: Scenario,
): ChangedValue | undefined {
  const isChoice = input === releaseInput || isClientInput(input)
  const released = isChoice ? earlier : withClientsOf(scenario, withReleasesOf(scenario, earlier))
  const original = input.id === PROTOCOL_KEY ? released : withProtocolsOf(scenario, released)
  const hasOriginalValue = isChoice || input.keyIn || input.startsEmpty || inputOf(original, input.id)
  if (!hasOriginalValue) return undefined
  const changed = variants.filter((variant) => {
    const [was, is] = [original, scenario].map((each) => input.get(each, variant))
    return was !== is && (input.whenEmpty !== undefined || (was !== undefined && is !== undefined))
  })
  if (changed.length === 0) return undefined
  const reset = (before: Scenario): Scenario =>
    [...groupBy(changed, (variant) => input.get(original, variant))].reduce(
      (edited, [value, same]) => setInput(edited, input, same, value),
      before,
    )
  return {
    id: input.id,
    label: labelFor(input, scenario, changed),
    was: textOf(input, original, changed),
    is: textOf(input, scenario, changed),
    reset,
  }
}

/** A slider such as the number of offline servers also changes the faults. That is no change of its own. */
function inSizeOf(scenario: Scenario, earlier: Scenario): Scenario {
  const preset = basePresetOf(scenario)
  return preset ? resizedPreset({ ...preset, scenario: earlier }, scenario) : earlier
}

function changeOfSteps(scenario: Scenario, earlier: Scenario): ChangedValue | undefined {
  const { steps } = labOf(scenario)
  if (!steps) return undefined
  const reset = (before: Scenario): Scenario =>
    withWorld(
      { ...before, until: earlier.until },
      { workload: steps.withStepsOf(before.world.workload, earlier.world.workload) },
    )
  if (isEqual(reset(scenario).world, scenario.world)) return undefined
  const [was, is] = [earlier, scenario].map(({ world }) => String(steps.numberOf(steps.untilOf(world.workload) - 1)))
  return { id: 'steps', label: 'Steps', was, is: is === was ? `${is}, edited` : is, reset }
}

function changeOfFaults(scenario: Scenario, earlier: Scenario): ChangedValue | undefined {
  const original = inSizeOf(scenario, earlier)
  if ([earlier, original].some(({ world }) => isEqual(world.faults, scenario.world.faults))) return undefined
  const onlyIn = (own: Scenario, other: Scenario): string =>
    describeFaults(
      own,
      own.world.faults.flatMap((fault, n) => (other.world.faults.some((each) => isEqual(each, fault)) ? [] : n)),
    )
  const reset = (before: Scenario): Scenario =>
    earlier.variants.reduce(
      (edited, { world }, n) => setVariantWorld(edited, n, { faults: world?.faults }),
      setWorld(before, { faults: original.world.faults }),
    )
  return {
    id: 'faults',
    label: 'Faults',
    was: onlyIn(original, scenario) || 'added',
    is: onlyIn(scenario, original) || 'removed',
    reset,
  }
}

type ChangedInput = { readonly input: Input; readonly change: ChangedValue }

/**
 * Keeps either an input or its parts. If both directions of a link went from 1 ms to 40 ms, the link stands for them.
 * Otherwise only the directions can say what has changed.
 */
function withoutRepeatedParts<Changed extends ChangedInput>(all: readonly Changed[]): Changed[] {
  const repeatedIds = all.flatMap(({ input: { id, parts = [] }, change }) => {
    const changedAlike = all.filter((other) => other.change.was === change.was && other.change.is === change.is)
    const standsForParts = parts.every((part) => changedAlike.some(({ input }) => input.id === part))
    return standsForParts ? parts : [id]
  })
  return all.filter(({ input }) => !repeatedIds.includes(input.id))
}

/** All changes of a scenario. Its faults count as one, and so do its steps. */
export function changedValuesOf(scenario: Scenario, earlier: Scenario): ChangedValue[] {
  const main = mainInputsOf(scenario)
  // The rate and the time between records are the same value.
  const repeated = main.includes('rate') ? 'recordEvery' : 'rate'
  const inputs = inputsOf(scenario).filter(
    ({ id, isSize }) => !id.startsWith('fault.') && id !== repeated && (!isSize || main.includes(id)),
  )
  const variants = [...scenario.variants.keys()]
  const all = [releaseInput, ...clientRolesOf(scenario).map(clientInput), ...inputs].flatMap((input) => {
    const change = changeOf(input, scenario, variants, earlier)
    return change ? { input, change, undone: change.reset(scenario) } : []
  })
  // A value that returns with the reset of another only follows from it, as the time per batch does from its records.
  // Of 2 values that follow from each other, the one with a slider stays.
  const own = new Set(withoutRepeatedParts(all))
  for (const each of all.toSorted((a, b) => main.indexOf(a.input.id) - main.indexOf(b.input.id))) {
    const { input } = each
    const hasReturned = (undone: Scenario): boolean =>
      inputOf(undone, input.id) !== undefined && variants.every((n) => input.get(undone, n) === input.get(earlier, n))
    if ([...own].some((other) => other !== each && hasReturned(other.undone))) own.delete(each)
  }
  return [
    ...[...own].map(({ change }) => change),
    changeOfFaults(scenario, earlier),
    changeOfSteps(scenario, earlier),
  ].filter((change) => change !== undefined)
}
