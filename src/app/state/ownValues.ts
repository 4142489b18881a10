// Carries the user's system over to another preset.
//
// The user's own values are those that differ from the preset that they started from: the release, the cluster, the
// workload and the settings. The new preset brings its faults, its calls and what its variants compare. For example,
// the user has set 8 consumers and Kafka 3.9 in "A zone fails", and opens "My consumer crashes". That scenario then has
// 8 consumers and Kafka 3.9. It does not get the 3 zones, because its lab has no brokers.
//
// There are two kinds of presets. A question, such as "My consumer crashes", has placeholder values that the user is
// meant to replace. A case shows one particular behavior, and may show it only with its own release or settings, so
// those are not replaced.

import type { LabModel } from '../../analysis/results/labModel.ts'
import { idleFaultsOf } from '../../analysis/results/notes/untested.ts'
import { memoize } from '../../base/core/memoize.ts'
import { formatCount, lowerFirst } from '../../base/core/text/grammar.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { consumerKey } from '../../base/kafka/settings/consumerKeys.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { DEFAULT_FILE_RELEASE } from '../../base/scenario/file/defaults.ts'
import { basePresetOf } from '../../base/scenario/findPreset.ts'
import { clientInputIds } from '../../base/scenario/inputs/clients.ts'
import { formatInputValue, type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { setInput, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { applyChange } from './edits.ts'
import type { Carried, RunObstacle } from './state.ts'

type OwnValue = {
  /**
   * The name of the input across labs, such as `brokers`. Its id does not suit, because `nodes` can also be consumers.
   */
  readonly name: string
  readonly value: Value
  /** How the page lists it, such as `8 consumers`. */
  readonly text: string
}

/** The new scenario, with the texts of the values that it has `kept`, and of those that were `left` behind. */
export type CarriedValues = Pick<Carried, 'kept' | 'left'> & { readonly scenario: Scenario }

/** Matches the ids of the inputs that belong to a situation, and not to a system, such as `seed` and those of faults. */
const SITUATION_INPUT = /^(fault\.|call\.|(seed|until|firstBroker|inOrder|start|order|recordEvery)$)/

/** The release and the clients. They are set first, because they decide which settings exist. */
const RELEASE_AND_CLIENT_IDS: readonly string[] = ['kafka', ...Object.values(clientInputIds)]

const CLUSTER_SIZE_NAMES = ['brokers', 'zones']

/** Matches a single word in the plural, such as `brokers`. */
const PLURAL_NOUN = /^\w+s$/

/** Returns the preset's scenario with as many of the own values of `from` as it can take. `model` is that of its lab. */
export function withOwnValues(preset: Preset, from: Scenario, model: LabModel): CarriedValues {
  const ownValues = findOwnValues(from)
  const obstacles = new Map<OwnValue, RunObstacle>()
  let { scenario } = preset

  // A value can need a later one, as a short delivery.timeout.ms needs a short request.timeout.ms. So those that are
  // left over are tried again, until a round sets none of them.
  let waitingValues = ownValues
  let hasSetAny = true
  while (hasSetAny) {
    obstacles.clear()
    for (const ownValue of waitingValues) {
      const result = trySetValue(scenario, ownValue, preset, model)
      if (typeof result === 'string') obstacles.set(ownValue, result)
      else scenario = result
    }
    hasSetAny = obstacles.size < waitingValues.length
    waitingValues = [...obstacles.keys()]
  }

  return {
    scenario: applyChange(preset.scenario, () => scenario),
    kept: ownValues.filter((ownValue) => !obstacles.has(ownValue)).map(({ text }) => text),
    left: [...obstacles].map(([{ text }, obstacle]) => ({ text, obstacle })),
  }
}

/** Returns the values of the system that differ from the scenario's preset, or else from its lab's blank scenario. */
function findOwnValues(scenario: Scenario): OwnValue[] {
  const { blank } = labOf(scenario)
  const preset = basePresetOf(scenario)
  const original = preset?.scenario ?? blank
  const inputs = listSystemInputs(scenario)
  const editedVariants = inputs.map(({ id }) => findEditedVariant(scenario, original, id))
  const isFilledInQuestion = preset && isQuestion(preset) && editedVariants.some((variant) => variant !== undefined)

  const ownValues: OwnValue[] = []
  for (const [index, input] of inputs.entries()) {
    const name = nameAcrossLabs(input, scenario)
    // This is the variant from which the value is taken. It is undefined if the value is not the user's own.
    let variant = editedVariants[index]
    // A user who has edited any value of a question has also seen its numbers of brokers and zones, and accepted them.
    // So these count as their own without an edit, unless they are just those of the lab's blank scenario.
    if (isFilledInQuestion && CLUSTER_SIZE_NAMES.includes(name))
      variant ??= findEditedVariant(scenario, blank, input.id)
    if (variant === undefined) continue
    const value = input.get(scenario, variant)
    if (value === undefined) continue

    // Some inputs appear with an edit, such as the coordinator with the first consumer. Such an input differs from the
    // original only because the original lacks it. So it is the user's own only if it is not at its default.
    const isNewInput = !settingKeys.includes(input.id) && !inputsById(original).has(input.id)
    if (isNewInput && isDefaultValue(input, scenario, value)) continue
    ownValues.push({ name, value, text: describeValue(input, value, scenario, variant) })
  }
  return ownValues
}

/** Returns the inputs that describe the system, with the release and the clients first. */
function listSystemInputs(scenario: Scenario): Input[] {
  const inputs = variableInputsOf(scenario).filter(({ id, isImplied }) => {
    if (SITUATION_INPUT.test(id)) return false
    // An implied input follows from another one, so it need not be carried over. The exception is `rate`: it follows
    // from `recordEvery`, which is left out above.
    return !isImplied || id === 'rate'
  })
  const isSetFirst = (input: Input): boolean => RELEASE_AND_CLIENT_IDS.includes(input.id)
  return [...inputs.filter(isSetFirst), ...inputs.filter((input) => !isSetFirst(input))]
}

/** Returns the name under which other labs know an input. For example, `nodes` is `brokers` if the nodes are brokers. */
function nameAcrossLabs({ id }: Input, scenario: Scenario): string {
  // `host` is what the lab calls its nodes: `broker`, `consumer`, or just `node` in a quorum.
  const { host } = labOf(scenario)
  if (id === 'nodes') return `${host}s`
  if (id === 'latency' && host === 'node') return 'latency between nodes'
  const component = componentOf(scenario.world.workload)
  const isConsumer = component === 'consumer' || component === 'group'
  // A lab with both clients puts a prefix before the keys that a consumer shares with a producer. The same is done
  // here.
  return isConsumer ? consumerKey(id) : id
}

/** Returns the first variant in which the user has changed an input, or undefined if they have not changed it. */
function findEditedVariant(scenario: Scenario, original: Scenario, id: string): number | undefined {
  const values = listStatedValues(scenario, id)
  const originalValues = listStatedValues(original, id)
  // A variant that the user has added is only there for comparison, and the indexes may no longer match. So only the
  // first variant counts then. It is edited if no original variant has its value.
  if (values.length !== originalValues.length) return originalValues.includes(values[0]) ? undefined : 0
  const editedVariant = values.findIndex((value, variant) => value !== originalValues[variant])
  return editedVariant < 0 ? undefined : editedVariant
}

function listStatedValues(scenario: Scenario, id: string): (Value | undefined)[] {
  return scenario.variants.map((_, variant) => readStatedValue(scenario, id, variant))
}

/**
 * Returns an input's value as the scenario states it. For a setting that is left at its default, it returns undefined.
 * Otherwise a change of the release, which can change the default, would look like an edit of the setting.
 */
function readStatedValue(scenario: Scenario, id: string, variantIndex: number): Value | undefined {
  if (!settingKeys.includes(id)) return inputsById(scenario).get(id)?.get(scenario, variantIndex)
  const variant = scenario.variants[variantIndex]
  const component = componentOf(scenario.world.workload)
  // A variant has one configuration for each component, such as `producer`. The workload decides which of them applies.
  const config = variant.config[component]
  if (!config) return undefined
  const storedKey = settingOf(variant, id, component)?.key ?? id
  return config[storedKey]
}

const inputsById = memoize(
  (scenario: Scenario) => new Map(variableInputsOf(scenario).map((input) => [input.id, input])),
)

/** Returns whether an input has this value if the scenario leaves it out. */
function isDefaultValue(input: Input, scenario: Scenario, value: Value): boolean {
  const withoutValue = input.set(scenario, [0], undefined)
  return input.get(withoutValue, 0) === value
}

/** Returns a short text for a value, such as `Kafka 3.9`, `linger.ms=20` or `8 consumers`. */
function describeValue(input: Input, value: Value, scenario: Scenario, variant: number): string {
  if (input.id === 'kafka') return releaseName(String(value))

  // A setting of librdkafka has a key of its own, and can have another unit.
  const setting = settingOf(scenario.variants[variant], input.id, componentOf(scenario.world.workload))
  if (setting?.client) {
    const writtenValue = input.writtenIn?.(scenario, variant, value) ?? value
    return `${documentedKeyOf(setting.key)}=${writtenValue}`
  }
  // An input with `keyIn` is a setting of Kafka or Linux, and is written as in a properties file.
  if (input.keyIn) return `${input.id}=${value}`

  const label = lowerFirst(input.label)
  const unit = input.bounds?.unit
  if (unit === '/s') return `${formatDecimal(Number(value))} ${label}`
  const isCount = unit === '' && PLURAL_NOUN.test(label)
  if (isCount) return formatCount(Number(value), label.slice(0, -1))
  return `${label} ${formatInputValue(input, value)}`
}

/**
 * Returns the scenario with the value in all variants that have its input. Otherwise it returns the obstacle: the
 * scenario `lacks` the input, the preset `sets` a value that it needs, or the value `conflicts` with others.
 */
function trySetValue(
  scenario: Scenario,
  { name, value }: OwnValue,
  preset: Preset,
  model: LabModel,
): Scenario | RunObstacle {
  const input = listSystemInputs(scenario).find((candidate) => nameAcrossLabs(candidate, scenario) === name)
  if (!input) return 'lacks'
  const variants = [...scenario.variants.keys()].filter((variant) => input.get(scenario, variant) !== undefined)
  const isAlreadySet = variants.length > 0 && variants.every((variant) => input.get(scenario, variant) === value)
  if (isAlreadySet) return scenario
  if (needsItsValue(preset, input.id)) return 'sets'

  // The value must pass three checks: its field accepts it, the whole scenario can run, and the preset's faults still
  // happen. The last argument is the path for an error message, which is not shown here.
  const isRefused = variants.some((variant) => 'problem' in parseInput(input, scenario, variant, String(value), ''))
  if (isRefused) return 'conflicts'
  const changed = setInput(scenario, input, variants, value)
  const canRun = 'scenario' in parse(changed) && configRejectionsOf(changed).length === 0
  if (!canRun) return 'conflicts'
  const disablesFault = countIdleFaults(model, changed) > countIdleFaults(model, scenario)
  return disablesFault ? 'conflicts' : changed
}

/**
 * Returns whether a preset must keep its own value of an input. That is so if its variants compare values of the input.
 * It is also so if the preset is a case that has chosen this release or setting on purpose, which shows in a value
 * other than the default.
 */
function needsItsValue(preset: Preset, id: string): boolean {
  const values = new Set(listStatedValues(preset.scenario, id))
  if (values.size > 1) return true
  if (isQuestion(preset)) return false
  const isRelease = id === 'kafka'
  if (!isRelease && !settingKeys.includes(id)) return false
  if (isRelease && values.has(DEFAULT_FILE_RELEASE)) return false
  const blankValue = readStatedValue(labOf(preset.scenario).blank, id, 0)
  return !values.has(blankValue)
}

/** Only a question has a place in the list of questions. */
const isQuestion = (preset: Preset): boolean => preset.place !== undefined

/** Counts the faults that cannot happen, such as the loss of a zone that does not exist. */
function countIdleFaults(model: LabModel, scenario: Scenario): number {
  const idleFaults = scenario.variants.flatMap((_, variant) => idleFaultsOf(model, withOnlyVariant(scenario, variant)))
  return idleFaults.length
}
