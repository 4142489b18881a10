// Turns the values of a remedy into a change of a scenario, and that into the words of an advice.

import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { releaseInput, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Advice } from '../results/analysis.ts'
import {
  addsRacks,
  appliedOf,
  isKept,
  librdkafkaClientOf,
  ownerOf,
  RACKS_CHANGE,
  settingsOf,
  type ValueChange,
  withSteps,
} from '../results/applied.ts'
import { describeValue } from '../results/headline/variantNames.ts'
import type { LabModel } from '../results/labModel.ts'
import { rejectedClientOf } from '../results/notes/rejectedClient.ts'
import type { Remedy, RemedyValues } from '../results/remedy.ts'
import type { FixGoal, MeasuredCost } from '../trials/fix.ts'
import { keyInForce } from './changes.ts'
import { costOf } from './effects.ts'
import { statedCostsOf } from './statedCosts.ts'
import { canBeWritten, valuesForTarget } from './targets.ts'

export type TriedChange = { readonly scenario: Scenario } & Pick<Advice, 'settings' | 'apply'>

export const isRaised = ({ from, to }: ValueChange): boolean => Number(to) > Number(from)

/** Undefined if it changes nothing, if the user keeps a setting that it needs, if its owner rejects it, or if the lab has a new warning about it. */
export function optionOf(
  scenario: Scenario,
  model: LabModel,
  inputs: readonly Input[],
  values: RemedyValues,
): TriedChange | undefined {
  const isOlder = 'kafka' in values && compareVersions(String(values.kafka), scenario.variants[0].kafka) <= 0
  if (isOlder) return undefined
  // The other values of an upgrade are for the new release, which can have more settings and other defaults.
  const target = 'kafka' in values ? releaseInput.set(scenario, [0], values.kafka) : scenario
  const targetInputs = target === scenario ? inputs : variableInputsOf(target)
  const now = (key: string): number => Number(targetInputs.find(({ id }) => id === key)?.get(target, 0))
  const all = Object.entries(valuesForTarget(target, now, values)).map(([key, to]) => {
    const input = targetInputs.find(({ id }) => id === key)
    const from = input?.get(input === releaseInput ? scenario : target, 0)
    return input && from !== undefined && { input, id: keyInForce(target, input), from, to }
  })
  const settings = all.flatMap((each) => (each && String(each.from) !== String(each.to) ? each : []))
  const isInvalid = settings.some(({ input, to }) => 'problem' in parseInput(input, target, 0, String(to), ''))
  if (settings.some(({ id, input }) => isKept(scenario, id) || scenario.keep?.includes(input.id))) return undefined
  if (!all[0] || settings.length === 0 || isInvalid) return undefined
  const apply = (before: Scenario, variant: number): Scenario => withSteps(before, variant, settings)
  const changed = apply(scenario, 0)
  if (!canBeWritten(changed, settings)) return undefined
  const warnings = (of: Scenario): number =>
    model.settingMarks?.(of, 0).filter(({ isUnused, needsBound }) => !isUnused && !needsBound).length ?? 0
  const starts = !rejectedClientOf(changed, 0) || rejectedClientOf(scenario, 0) !== undefined
  const isAccepted = starts && configRejectionsOf(changed).length === 0 && warnings(changed) <= warnings(scenario)
  return isAccepted ? { scenario: changed, settings, apply } : undefined
}

function labelOfStep(changed: Scenario, step: ValueChange): string {
  if (addsRacks(step)) return RACKS_CHANGE
  if (!librdkafkaClientOf(changed, ownerOf(changed, step.id))) return describeValue(step.input, step.to, [step.to])
  return Object.entries(settingsOf(changed, [step]))
    .flat()
    .join('=')
}

/** The parts of an advice that say what to set, and what that costs. */
export function changeOf({
  scenario,
  settings,
  apply,
  costs,
}: TriedChange & { readonly costs: readonly MeasuredCost[] }): Pick<
  Advice,
  'settings' | 'applied' | 'apply' | 'label' | 'costs'
> {
  const label = formatList(settings.map((step) => labelOfStep(scenario, step)))
  return {
    settings,
    applied: appliedOf(scenario, settings),
    apply,
    label: /^\S+=/.test(label) ? label : capitalize(label),
    costs: [...costs.map(costOf), ...statedCostsOf(scenario, settings).map((text) => ({ text, measures: [] }))],
  }
}

/** What `firstFix` needs to know about a remedy. */
export const goalOf = ({ mayFail, exposes }: Remedy): FixGoal<TriedChange> => ({
  ...(mayFail && { mayFail }),
  exposedBy: ({ settings: [step] }) => exposes?.(Number(step.to)),
})

/** What the user of a change must know besides its costs. */
export const noteOf = ({ givesUp, noteFor }: Remedy, changed: Scenario): string | undefined =>
  givesUp ? `This gives up a guarantee. ${givesUp}` : noteFor?.(changed)
