// Lists the remedies to try for a variant: those of its lab, and a change of each setting that the tests name as a cause.
// A remedy has options, which are sets of values such as `{ 'request.timeout.ms': 10000 }`. All scenarios here have one variant.
//
// A lab lists the changes that operators usually make, with values that are known to be safe. It cannot foresee every
// cause. For example, a client whose known brokers are all replaced waits 300 s, because of
// metadata.recovery.rebootstrap.trigger.ms. So the named setting is tried too: at its default, and at a clearly
// shorter value. A direction that the lab has a remedy for is left to that remedy. So is a shorter limit, such as
// a session timeout, because the lab knows which pause it must still survive.

import { groupBy } from '../../../base/core/groupBy.ts'
import { declaredSetting, settingKeys } from '../../../base/kafka/settings/form.ts'
import { settingOf, successorKeys } from '../../../base/kafka/settings/settings.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { variableInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { idInForce, keyInForce, listOtherDefault } from '../../causes/changes.ts'
import type { VariantAnswer } from '../../results/analysis.ts'
import { librdkafkaClientOf, ownerOf, realKeyOf } from '../../results/applied.ts'
import type { LabModel } from '../../results/labModel.ts'
import type { Present, Remedy, RemedyValues } from '../../results/remedy.ts'
import { limitKeys } from '../../trials/nearMiss.ts'

/** The tested cause of one measure. */
type TestedCause = {
  readonly measure: string
  /** The setting that is the cause, or else the limit at which the wait fails. */
  readonly input: Input | undefined
  /** The keys of all inputs that take part in the cause. */
  readonly keys: readonly string[]
}

/** A long timeout is tried at the first of these that is at most half of it. Shorter ones need the care of a lab. */
const SHORTER_TIMEOUTS_MS = [30_000, 10_000]

/** Returns the remedies in the order to try. `explanations` are the tested causes by measure, the main one first. */
export function remediesFor(
  model: LabModel,
  scenario: Scenario,
  explanations: VariantAnswer['explanations'],
): Remedy[] {
  const causes = listTestedCauses(scenario, explanations)
  const labRemedies = listLabRemedies(model, scenario, causes)
  const causeRemedies = listRemediesForCauses(scenario, causes, labRemedies)
  // A remedy with `mayFail` adds a guarantee: it fails a write that would otherwise be lost. So it comes first.
  const againstLoss = labRemedies.filter((remedy) => remedy.mayFail)
  const otherLabRemedies = labRemedies.filter((remedy) => !remedy.mayFail)
  return [...againstLoss, ...causeRemedies, ...otherLabRemedies]
}

/** Returns a function that gives the present value of an input as a number, or NaN if the variant lacks it. */
export function createPresentValueReader(scenario: Scenario): Present {
  const inputs = variableInputsOf(scenario)
  return (id) => Number(inputs.find((input) => input.id === id)?.get(scenario, 0))
}

function listTestedCauses(scenario: Scenario, explanations: VariantAnswer['explanations']): TestedCause[] {
  const inputs = variableInputsOf(scenario)
  return Object.entries(explanations).map(([measure, { cause, limit }]) => {
    // A cause has the key of the variant's release or client, which can differ from the id of the input.
    const key = cause.kind === 'setting' ? cause.inputs[0] : limit?.key
    const input = inputs.find((candidate) => keyInForce(scenario, candidate) === key)
    return { measure, input, keys: cause.inputs }
  })
}

/** Returns the lab's remedies that have values to try. One that changes the main cause is no longer a last resort. */
function listLabRemedies(model: LabModel, scenario: Scenario, causes: readonly TestedCause[]): Remedy[] {
  const remedies: Remedy[] = []
  for (const remedy of model.remedies(scenario, createPresentValueReader(scenario))) {
    if (remedy.options.length === 0) continue
    const inputId = findMainInputId(remedy.options[0])
    if (inputId === undefined) continue
    // Some remedies are only tried if their input takes part in a tested cause.
    if (remedy.onlyIfCause && !causes.some(({ keys }) => keys.includes(idInForce(scenario, inputId)))) continue
    const changesMainCause = inputId === causes[0]?.input?.id
    remedies.push(changesMainCause ? { ...remedy, isLastResort: false } : remedy)
  }
  return remedies
}

/**
 * Returns the id of the input that an option is about. That is its first one, and the others only have to go with it.
 */
const findMainInputId = (option: RemedyValues): string | undefined => Object.keys(option).at(0)

/** Returns a remedy for each numeric setting that is a cause, without the directions that the lab's remedies cover. */
function listRemediesForCauses(
  scenario: Scenario,
  causes: readonly TestedCause[],
  labRemedies: readonly Remedy[],
): Remedy[] {
  const readPresentValue = createPresentValueReader(scenario)
  function isCoveredByLab(inputId: string, value: number): boolean {
    const isRaise = (newValue: number): boolean => newValue > readPresentValue(inputId)
    const labOptions = labRemedies
      .map(({ options }) => options[0])
      .filter((option) => findMainInputId(option) === inputId)
    return labOptions.some((option) => isRaise(Number(option[inputId])) === isRaise(value))
  }

  const remedies: Remedy[] = []
  for (const [input, causesOfInput] of groupBy(causes, (cause) => cause.input)) {
    // Only a numeric input has `bounds`.
    if (!input?.bounds || !settingKeys.includes(input.id)) continue
    const values = listValuesToTry(scenario, input).filter((value) => !isCoveredByLab(input.id, value))
    remedies.push({
      options: values.map((value) => ({ [input.id]: value })),
      // The change may remove the problem of any measure. Just making one smaller only counts where this input is the
      // cause.
      avoids: causes.map(({ measure }) => measure),
      reduces: causesOfInput.map(({ measure }) => measure),
    })
  }
  return remedies
}

/** Returns the default of a setting and a clearly shorter value, as far as they are safe and differ from the present one. */
function listValuesToTry(scenario: Scenario, input: Input): number[] {
  const isLibrdkafka = isOfLibrdkafka(scenario, input.id)
  const key = isLibrdkafka ? input.id : keyInForce(scenario, input)
  const presentValue = Number(input.get(scenario, 0))
  const defaultValue = isLibrdkafka ? listOtherDefault(scenario, input)[0] : findKafkaDefault(scenario, key)
  const values = new Set([Number(defaultValue)])

  // `limitKeys` are the limits that must not simply be shortened, such as the session timeout. They are listed by their
  // current Kafka names, so an old or prefixed key is translated first.
  const canBeShorter = input.bounds?.unit === 'ms' && !limitKeys.includes(successorKeys[key] ?? realKeyOf(key))
  const shorterMs = SHORTER_TIMEOUTS_MS.find((ms) => 2 * ms <= presentValue)
  if (canBeShorter && shorterMs) values.add(shorterMs)

  const weakensGuarantee = (value: number): boolean =>
    declaredSetting(key).weakens?.(String(presentValue), String(value)) ?? false
  return [...values].filter((value) => value > 0 && value !== presentValue && !weakensGuarantee(value))
}

/** Returns the remedies for a search of values: those of the lab, and the default for each number that the user has set. */
export function allRemediesOf(model: LabModel, scenario: Scenario): Remedy[] {
  const labRemedies = model.remedies(scenario, createPresentValueReader(scenario))
  // The `range` of a remedy has all its safe values, and not only the usual ones.
  const labOptions = labRemedies.flatMap(({ range = [] }) => range)
  const usersConfig = scenario.variants[0].config[componentOf(scenario.world.workload)] ?? {}
  const remedies = [...labRemedies]
  for (const storedKey of Object.keys(usersConfig)) {
    const { inputId, value } = findDefault(scenario, storedKey)
    const isListed = labOptions.some((option) => findMainInputId(option) === inputId && option[inputId] === value)
    if (Number.isNaN(value) || isListed || declaredSetting(inputId).weakens) continue
    const note = isOfLibrdkafka(scenario, storedKey) ? 'This is librdkafka’s default.' : 'This is Kafka’s default.'
    remedies.push({
      options: [{ [inputId]: value }],
      reduces: Object.keys(labOf(scenario).measures),
      isLastResort: true,
      noteFor: () => note,
    })
  }
  return remedies
}

/** Returns the input for a key of the user's configuration, and its default. That is NaN if it is no number. */
function findDefault(scenario: Scenario, storedKey: string): { inputId: string; value: number } {
  if (isOfLibrdkafka(scenario, storedKey)) {
    const input = variableInputsOf(scenario).find((candidate) => keyInForce(scenario, candidate) === storedKey)
    if (input) return { inputId: input.id, value: Number(listOtherDefault(scenario, input)[0]) }
  }
  return { inputId: storedKey, value: Number(findKafkaDefault(scenario, storedKey)) }
}

function findKafkaDefault({ variants, world }: Scenario, key: string): Value | undefined {
  return settingOf(variants[0], key, componentOf(world.workload))?.default
}

function isOfLibrdkafka(scenario: Scenario, key: string): boolean {
  return librdkafkaClientOf(scenario, ownerOf(scenario, key)) !== undefined
}
