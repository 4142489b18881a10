// Lists the values that an audience needs to answer the opening question of a presentation.
//
// They are the timers that the result depends on, the main inputs, the user's changes, and the faults. For 2 offline servers,
// both variants have `max.block.ms 60 s` and `SYN retries 127 s`, and only Kafka 4.4 has a setup timeout, of 10 s to 30 s.
// The timers are in their declared order, so that their order does not give the answer away.

import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { extraTimerOf, questionOf } from '../../analysis/results/picture/pictureQuestion.ts'
import type { Compared } from '../../analysis/results/result.ts'
import type { ShownRun } from '../../analysis/results/view.ts'
import { measuredPartsOf } from '../../analysis/results/waits/measuredParts.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { type Timer, termOf } from '../../base/core/timers.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { describeFaults } from '../../base/scenario/faultTexts.ts'
import { changedValuesOf } from '../../base/scenario/inputs/changedValues.ts'
import { clientInput } from '../../base/scenario/inputs/clients.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { inputOf, releaseInput } from '../../base/scenario/inputs/inputs.ts'
import { mainInputsOf } from '../../base/scenario/inputs/mainInputs.ts'
import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { kernelLengthsOf } from '../picture/kernelTimers.ts'

type GivenValue = { readonly label: string; readonly text: string; readonly isEdited: boolean }

/** The values that these variants have in common. */
type GivenGroup = { readonly name: string; readonly variants: readonly number[]; readonly values: GivenValue[] }

/** What to list for each variant. */
type WantedIds = {
  readonly timerIds: ReadonlySet<string>
  readonly inputIds: ReadonlySet<string>
  /** The inputs that the user has changed. */
  readonly editedIds: readonly string[]
}

/** Returns the values of the compared variants. `was` is the scenario before the user's edits. */
export function givenValuesIn(run: ShownRun, compared: Compared, was: Scenario | undefined): GivenGroup[] {
  // The draft, which `was` belongs to, can be ahead of the run.
  const earlier = was?.variants.length === run.scenario.variants.length ? was : undefined
  const variants = compared.filter((variant) => variant !== undefined)
  return listGivenValues(run, variants, earlier)
}

/** Returns the values that the variants share, and then those of each variant. Empty groups are left out. */
export function listGivenValues(run: ShownRun, variants: readonly number[], baselineScenario?: Scenario): GivenGroup[] {
  const { scenario } = run
  const editedIds = baselineScenario ? changedValuesOf(scenario, baselineScenario).map(({ id }) => id) : []
  const inputIds = new Set([...mainInputsOf(scenario), ...editedIds, ...findDifferingSettings(scenario, variants)])
  const wanted: WantedIds = { timerIds: findNeededTimers(run, variants), inputIds, editedIds }
  const valuesByVariant = variants.map((variant) => listValuesOfVariant(run, variant, wanted))

  const isShared = ({ label, text }: GivenValue): boolean =>
    valuesByVariant.every((values) => values.some((other) => other.label === label && other.text === text))
  const sharedGroup: GivenGroup = {
    name: variants.length > 1 ? 'Both' : 'Given',
    variants,
    values: valuesByVariant[0].filter(isShared),
  }
  const variantGroups = variants.map((variant, index) => ({
    name: asHeading(variantName(scenario, variant)),
    variants: [variant],
    values: valuesByVariant[index].filter((value) => !isShared(value)),
  }))
  return [sharedGroup, ...variantGroups].filter(({ values }) => values.length > 0)
}

/** Returns a variant's timers, then the inputs that are not the length of such a timer, and then its faults. */
function listValuesOfVariant(run: ShownRun, variant: number, wanted: WantedIds): GivenValue[] {
  const { scenario } = run
  const values: GivenValue[] = []
  const addValue = (label: string, text: string | undefined, inputId: string | undefined): void => {
    if (text) values.push({ label, text, isEdited: inputId !== undefined && wanted.editedIds.includes(inputId) })
  }

  const allTimers = run.model.timers?.(scenario, variant) ?? []
  const timers = allTimers.filter((timer) => isWantedTimer(timer, wanted))
  for (const timer of timers) addValue(labelTimer(timer, allTimers), describeLimit(run, variant, timer), timer.input)

  const otherInputIds = [...wanted.inputIds].filter((id) => !timers.some((timer) => timer.input === id))
  for (const input of findInputs(scenario, otherInputIds)) {
    addValue(input.label, formatValue(scenario, variant, input), input.id)
  }

  const events = describeEvents(run, variant)
  addValue(events.label, events.text, 'faults')
  return values
}

/** `absence` says why a variant lacks the timer. Such a timer is listed only if the result depends on it. */
function isWantedTimer({ id, input, absence }: Timer, wanted: WantedIds): boolean {
  if (wanted.timerIds.has(id)) return true
  return !absence && input !== undefined && wanted.inputIds.has(input)
}

/** Returns the inputs with these ids, which can also be those of the release and of the choices of a client. */
function findInputs(scenario: Scenario, ids: readonly string[]): Input[] {
  const releaseAndClients = [releaseInput, ...clientRolesOf(scenario).map(clientInput)]
  const inputs: Input[] = []
  for (const id of ids) {
    const input = releaseAndClients.find((choice) => choice.id === id) ?? inputOf(scenario, id)
    if (!input) continue
    // A setting can be in the list twice, by its old and its new key.
    const isListed = inputs.some(({ label }) => label === input.label)
    if (!isListed) inputs.push(input)
  }
  return inputs
}

/** Says what happens to the system: the steps of its schedule, or its faults with their times. */
function describeEvents(run: ShownRun, variant: number): Pick<GivenValue, 'label' | 'text'> {
  const { scenario, model } = run
  const steps = model.steps?.headingsOf(run).map(({ text }) => text)
  if (steps) return { label: 'Steps', text: steps.join(' → ') }
  const { faults } = scenario.world
  const enabledIndexes = [...faults.keys()].filter((index) =>
    isFaultEnabledIn(scenario.variants[variant], index, faults[index]),
  )
  return { label: enabledIndexes.length > 1 ? 'Faults' : 'Fault', text: describeFaults(scenario, enabledIndexes) }
}

/**
 * Returns the ids of the timers that the result depends on. Those are the timers that the picture draws, the `extraId`
 * of one that it lacks although it decides something, those that end a part of the measured wait, and those that delay
 * a response.
 */
function findNeededTimers(run: ShownRun, variants: readonly number[]): Set<string> {
  const laneGroups = run.variants.map(({ group }) => group)
  const { measure, timers: drawnIds } = questionOf(run, laneGroups)
  const waitParts = variants.flatMap((variant) => measuredPartsOf(run, variant, measure))
  const delayingIds = variants.flatMap((variant) => findDelayingTimers(run, variant, drawnIds))
  const extraId = extraTimerOf(run, laneGroups, variants)
  const ids = [...drawnIds, extraId, ...waitParts.map(({ timerId }) => timerId), ...delayingIds]
  return new Set(ids.filter((id) => id !== undefined))
}

/**
 * Returns the ids of the timers without a setting that delay a response which a drawn timer waits for. For example, the
 * fetch timeout waits for a Fetch response, and the leader's long poll holds that back for 500 ms.
 */
function findDelayingTimers(run: ShownRun, variant: number, drawnIds: readonly string[]): string[] {
  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const { periods = [] } = run.variants[variant].group
  // A timer has `racesWith` if a response resets it. In its periods, `peer` is the node from which that response comes.
  const waitingIds = timers.filter(({ id, racesWith }) => racesWith && drawnIds.includes(id)).map(({ id }) => id)
  const respondingNode = periods.find(({ timer, peer }) => peer && waitingIds.includes(timer))?.peer
  const periodsOfResponder = periods.filter(({ node }) => node === respondingNode)
  // `otherKeys` would be further settings that belong to the timer.
  const idsWithoutSetting = timers.filter(({ input, otherKeys }) => !input && !otherKeys).map(({ id }) => id)
  return idsWithoutSetting.filter((id) => periodsOfResponder.some(({ timer }) => timer === id))
}

/** Returns the ids of the settings that the variants set to different values. */
function findDifferingSettings(scenario: Scenario, variants: readonly number[]): string[] {
  const component = componentOf(scenario.world.workload)
  const configs = variants.map((variant) => scenario.variants[variant].config[component] ?? {})
  const keys = configs.flatMap(Object.keys)
  const differingKeys = keys.filter((key) => configs.some((config) => config[key] !== configs[0][key]))
  return differingKeys.map(settingIdOf)
}

/** Returns a timer's name. The producer and a consumer both have a request timeout, which their terms tell apart. */
function labelTimer(timer: Timer, allTimers: readonly Timer[]): string {
  const isAmbiguous = allTimers.some((other) => other !== timer && other.name === timer.name)
  return isAmbiguous ? capitalize(termOf(timer)) : timer.name
}

/** Returns a timer's length, as `30 s`, `10 s to 30 s ± 20%` or `1.5 × 2 s`, or why the variant lacks the timer. */
function describeLimit(run: ShownRun, variant: number, timer: Timer): string | undefined {
  // `formula` says how the length follows from the input, if the two differ. `maximum` is the setting up to which the
  // length grows, and `jitter` is the fraction by which it varies.
  const { absence, formula, maximum, jitter, input: inputId } = timer
  if (absence) return absence
  if (!inputId) return formula ?? describeFixedLimit(run, variant, timer)

  const { scenario } = run
  const input = inputOf(scenario, inputId)
  const value = Number(input?.get(scenario, variant))
  // The value of a kernel's input is a number of retries.
  const kernelLimitMs = kernelLengthsOf(scenario, variant, inputId)?.[value]
  if (kernelLimitMs !== undefined) return formatResultDuration(kernelLimitMs)

  let text = formula ?? formatValue(scenario, variant, input)
  if (!text) return undefined
  const maximumInput = maximum && inputOf(scenario, maximum.key)
  const canGrow = maximumInput && Number(maximumInput.get(scenario, variant)) > value
  if (canGrow) text += ` to ${formatValue(scenario, variant, maximumInput)}`
  if (jitter) text += ` ± ${Math.round(100 * jitter)}%`
  return text
}

/** No input has the length of this timer, so this returns the length of its first period. */
function describeFixedLimit({ variants }: ShownRun, variant: number, { id }: Timer): string {
  const firstPeriod = variants[variant].group.periods?.find(({ timer }) => timer === id)
  if (!firstPeriod) return 'not running'
  const limitMs = firstPeriod.deadline - firstPeriod.armedAt
  return limitMs < Infinity ? formatResultDuration(limitMs) : 'no limit'
}

/** Returns an input's value with its unit, or the label of the chosen option. Undefined if the variant has no value. */
function formatValue(scenario: Scenario, variant: number, input: Input | undefined): string | undefined {
  const value = input?.get(scenario, variant)
  if (!input || value === undefined) return undefined
  const choices = input.choices?.(scenario, variant) ?? []
  const [, choiceLabel] = choices.find(([choiceValue]) => choiceValue === value) ?? []
  return choiceLabel ?? readableValue(input, value)
}
