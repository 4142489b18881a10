// Turns the values of a remedy into a change of a scenario.
//
// Not each option of a remedy fits each scenario: the release can lack the setting, the user can want to keep it, or
// Kafka can refuse to start with the new value. All scenarios in this file have one variant.

import { compareVersions } from '../../../base/kafka/versions.ts'
import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import { type Input, parseInput } from '../../../base/scenario/inputs/input.ts'
import { releaseInput, variableInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keyInForce } from '../../causes/changes.ts'
import { applyValueChanges, isChangeRuledOut, type ValueChange } from '../../results/applied.ts'
import type { LabModel } from '../../results/labModel.ts'
import { rejectedClientOf } from '../../results/notes/rejectedClient.ts'
import type { Remedy, RemedyValues } from '../../results/remedy.ts'
import { canBeWritten, valuesForTarget } from './targets.ts'

/** A change that can be run: the changed scenario, and each setting with its old and new value. */
export type TriedChange = { readonly scenario: Scenario; readonly settings: readonly ValueChange[] }

/** Returns the change that sets these values, or undefined if it does not fit the scenario. `inputs` are those that can vary. */
export function toTriedChange(
  scenario: Scenario,
  model: LabModel,
  inputs: readonly Input[],
  values: RemedyValues,
): TriedChange | undefined {
  const settings = listValidSettings(scenario, inputs, values)
  if (settings.length === 0) return undefined
  const changesKeptSetting = settings.some(
    ({ id, input }) => isChangeRuledOut(scenario, id) || scenario.keep?.includes(input.id),
  )
  if (changesKeptSetting) return undefined

  const changed = applyValueChanges(scenario, 0, settings)
  if (!canBeWritten(changed, settings) || !isAccepted(model, scenario, changed)) return undefined
  return { scenario: changed, settings }
}

/** Returns the settings whose value changes. The list is empty if the values cannot be set. */
function listValidSettings(scenario: Scenario, inputs: readonly Input[], values: RemedyValues): ValueChange[] {
  const isUpgrade = 'kafka' in values
  if (isUpgrade && compareVersions(String(values.kafka), scenario.variants[0].kafka) <= 0) return []
  // The other values of an upgrade are for the new release, which can have more settings and other defaults.
  const target = isUpgrade ? releaseInput.set(scenario, [0], values.kafka) : scenario
  const targetInputs = target === scenario ? inputs : variableInputsOf(target)
  const findInput = (id: string): Input | undefined => targetInputs.find((input) => input.id === id)
  const readPresentValue = (id: string): number => Number(findInput(id)?.get(target, 0))

  const settings: ValueChange[] = []
  // `valuesForTarget` adds or translates the values that a consumer of librdkafka needs.
  const entries = Object.entries(valuesForTarget(target, readPresentValue, values))
  for (const [index, [inputId, to]] of entries.entries()) {
    const input = findInput(inputId)
    const from = input?.get(input === releaseInput ? scenario : target, 0)
    if (!input || from === undefined) {
      // The first value is the point of the change. The others are left out if the release lacks them.
      if (index === 0) return []
      continue
    }
    if (String(from) === String(to)) continue
    if ('problem' in parseInput(input, target, 0, String(to), '')) return []
    settings.push({ input, id: keyInForce(target, input), from, to })
  }
  return settings
}

/** Returns whether Kafka starts with a change, and the lab has no more warnings about the settings than before. */
function isAccepted(model: LabModel, before: Scenario, changed: Scenario): boolean {
  const breaksClient = rejectedClientOf(changed, 0) && rejectedClientOf(before, 0) === undefined
  if (breaksClient || configRejectionsOf(changed).length > 0) return false
  return countWarnings(model, changed) <= countWarnings(model, before)
}

function countWarnings(model: LabModel, scenario: Scenario): number {
  const marks = model.settingMarks?.(scenario, 0) ?? []
  return marks.filter(({ isUnused, needsBound }) => !isUnused && !needsBound).length
}

export const isRaised = ({ from, to }: ValueChange): boolean => Number(to) > Number(from)

/** Returns what the user of a change must know besides its costs, if there is anything. */
export function writeRemedyNote({ givesUp, noteFor }: Remedy, changed: Scenario): string | undefined {
  if (givesUp) return `This gives up a guarantee. ${givesUp}`
  return noteFor?.(changed)
}
