// Shows the timers of a user's configuration file. This file chooses the figure that fits, and gives it the values and
// the release of the user's file.
//
// Those values become the figure's defaults, so a drag of a timer is an edit as in Learn. For example, a producer with
// request.timeout.ms=7000 and compression.type=lz4 gets the producer's figure with a request timeout of 7 s, and
// compression.type is named as unused. All labs must be loaded.
//
// The scenario of a figure has one variant, so the index of a variant is always 0.

import { isChecked } from '../../analysis/configFiles/keys.ts'
import { mayHaveRole } from '../../analysis/configFiles/serverRoles.ts'
import { isForLibrdkafka, releaseOfSection, type Section } from '../../analysis/configFiles/types.ts'
import {
  type Figure,
  type FigureValues,
  hasSituation,
  LIBRDKAFKA,
  scenarioOfFigure,
} from '../../analysis/learn/figures/figure.ts'
import { figures } from '../../analysis/learn/figures/figures.ts'
import { rejectionOf } from '../../analysis/learn/figures/state.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { definitionOf as librdkafkaDefinitionOf } from '../../base/kafka/librdkafka/definitions.ts'
import { QUEUE_KBYTES_KEY, toJavaValue } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { definitionOf } from '../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { inputOf, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { unreadNotes } from './certainty.ts'
import { usesZooKeeper } from './cluster.ts'
import { givenConfigOf, subjectOf } from './headline.ts'
import { inputIdOf, simulatedTextOf } from './librdkafka/inputIds.ts'
import type { Report, SectionReport, SettingLine } from './report.ts'

export type TimerFigure = {
  /** Whose settings it shows: `producer`. */
  readonly subject: string
  /** Its only release is that of the file. */
  readonly figure: Figure
  /** The file's settings that are not in the runs. `why` is a clause in lower case. */
  readonly unused: readonly { readonly why: string; readonly keys: readonly string[] }[]
}

/** A figure that suits a file. `impliedValues` are those that follow from the kind of file, such as the mode of its cluster. */
type FigureChoice = { readonly figureId: string; readonly subject: string; readonly impliedValues?: FigureValues }

/** What becomes of one setting: the values that it gives the figure, or why it is not used. */
type SettingUse = { readonly values: FigureValues } | { readonly why: string }

/** The input for the session timeout of the controllers, which has Kafka's key as its id. */
const SESSION_KEY = 'broker.session.timeout.ms'
/** The input for the same key in a broker's own file. */
const BROKER_SESSION_INPUT = `broker.${SESSION_KEY}`

/**
 * Returns the figures for a section of a file, which has the settings of one component. A node that is both a broker and
 * a controller has two. There is none if Kafka rejects the file, or if no figure has its component or release.
 */
export function timerFiguresOf({ section, settings, verdict }: SectionReport, report: Report): TimerFigure[] {
  // `later` is an error that Kafka throws only when a timer first uses the value.
  const isRejected = verdict.verdict === 'rejected' || verdict.later !== undefined
  // A figure would show defaults for the settings that were not read.
  if (isRejected || unreadNotes(report).length > 0) return []
  if (isForLibrdkafka(report.context, section)) return createLibrdkafkaFigures(section, settings)

  const config = givenConfigOf(section, releaseOfSection(section, report).value)
  // A setting without a `given` value is hidden, or is not in the file. Of those, only the ones that are in the file
  // and that our checks read are kept. Names, addresses and credentials are no values of a run.
  const fileSettings = settings.filter(({ key, line, given }) => given !== undefined || (line && isChecked(key)))
  const timerFigures = chooseFigures(config).map((choice) => createFigure(choice, fileSettings, config))
  return timerFigures.filter((timerFigure) => timerFigure !== undefined)
}

/** Returns the producer's figure with the values that librdkafka reads, and those that it adjusts. */
function createLibrdkafkaFigures({ component, unseen }: Section, settings: readonly SettingLine[]): TimerFigure[] {
  // `unseen` says that another file, which was not read, can set further keys.
  if (component !== 'producer' || unseen) return []
  const usedSettings = settings.map(toLibrdkafkaSetting).filter((setting) => setting !== undefined)
  const config = { component, kafka: LIBRDKAFKA, given: {} }
  const timerFigure = createFigure({ figureId: 'producer', subject: 'producer' }, usedSettings, config)
  return timerFigure ? [timerFigure] : []
}

/** Returns a setting with the value that librdkafka uses in place of the given one. Undefined if it is no value of a run. */
function toLibrdkafkaSetting({ given, used, ...setting }: SettingLine): SettingLine | undefined {
  // The input for the size of the queue counts bytes.
  if (used && setting.key === QUEUE_KBYTES_KEY)
    return { ...setting, given: String(toJavaValue('buffer.memory', Number(used))) }
  if (used !== undefined) return { ...setting, given: simulatedTextOf(setting.key, used) }
  // Without a value, it stays only to be listed as unused.
  const isWorthListing = given !== undefined || librdkafkaDefinitionOf(setting.key)?.type === 'integer'
  return isWorthListing ? setting : undefined
}

/** Returns the figures that suit the component. An admin client and a topic have none. */
function chooseFigures(config: GivenConfig): FigureChoice[] {
  const { component, given } = config
  const subject = subjectOf(config)
  if (component === 'producer') return [{ figureId: 'producer', subject }]
  if (component === 'consumer') {
    // The figure shows a classic group, whose timers the consumer sets itself.
    const usesNewProtocol = /consumer/i.test(given['group.protocol'] ?? '')
    return usesNewProtocol ? [] : [{ figureId: 'consumer', subject }]
  }
  if (component !== 'broker') return []

  if (usesZooKeeper(config)) return [{ figureId: 'brokers', subject, impliedValues: { mode: 'ZooKeeper' } }]
  const choices: FigureChoice[] = []
  if (mayHaveRole(config, 'broker')) choices.push({ figureId: 'brokers', subject, impliedValues: { mode: 'KRaft' } })
  if (mayHaveRole(config, 'controller')) choices.push({ figureId: 'controllers', subject: 'controller' })
  return choices
}

/** Returns a figure with the file's values. Returns undefined if it cannot run with them, or not in the file's release. */
function createFigure(
  choice: FigureChoice,
  settings: readonly SettingLine[],
  config: GivenConfig,
): TimerFigure | undefined {
  const { figureId, subject, impliedValues = {} } = choice
  const { kafka } = config
  const original = figures.find(({ id }) => id === figureId)
  if (!original) return undefined

  // A situation lists in `notIn` the figure's releases that lack it. A cluster with ZooKeeper counts as the oldest of
  // the figure's releases, whatever its own release is.
  const listedRelease = impliedValues.mode === 'ZooKeeper' ? original.releases[0].kafka : kafka
  const situations = original.situations.filter(
    (situation) => !situation.notIn?.includes(listedRelease) && hasSituation(original, situation, kafka),
  )
  if (situations.length === 0) return undefined
  if (!offersValues(scenarioOfFigure(original, situations[0], kafka), impliedValues)) return undefined

  const scenario = scenarioOfFigure(original, situations[0], kafka, impliedValues)
  const given = { ...impliedValues }
  const unusedSettings: { key: string; why: string }[] = []
  for (const setting of settings) {
    const use = decideUse(setting, config, original, scenario)
    if ('values' in use) Object.assign(given, use.values)
    else unusedSettings.push({ key: setting.key, why: use.why })
  }

  const figure = { ...original, situations, releases: [{ kafka, change: '' }], given }
  if (situations.some((situation) => rejectionOf(scenarioOfFigure(figure, situation, kafka)))) return undefined
  const settingsByReason = groupBy(unusedSettings, ({ why }) => why)
  const unused = [...settingsByReason].map(([why, group]) => ({ why, keys: group.map(({ key }) => key) }))
  return { subject, figure, unused }
}

/** Returns whether each value is among the choices of its input. For example, not every release has KRaft. */
function offersValues(scenario: Scenario, values: FigureValues): boolean {
  return Object.entries(values).every(([id, value]) => {
    const choices = inputOf(scenario, id)?.choices?.(scenario, 0) ?? []
    return choices.some(([offeredValue]) => offeredValue === value)
  })
}

/** Returns the values that a setting of the file gives the figure's inputs, or the reason why it gives none. */
function decideUse(
  { key, given, status }: SettingLine,
  config: GivenConfig,
  figure: Figure,
  scenario: Scenario,
): SettingUse {
  if (status === 'unknown' || status === 'ignored') {
    return { why: config.kafka === LIBRDKAFKA ? 'not read by a producer' : 'not read by Kafka' }
  }
  const inputIds = findInputIds(key, config)
  const inputs = variableInputsOf(scenario).filter(({ id }) => inputIds.includes(id))
  if (inputs.length === 0) return { why: 'not part of this figure' }
  if (given === undefined) return { why: 'the file does not show the value' }

  // A situation can set a key itself, because it does not arise with another value.
  const isSetBySituation = figure.situations.some((situation) => Object.hasOwn(situation.config ?? {}, key))
  const values: { [input: string]: Value | undefined } = {}
  for (const input of inputs) {
    const parsed = parseInput(input, scenario, 0, given, key)
    if ('problem' in parsed) return { why: 'outside of the simulated range' }
    const figureValue = input.get(scenario, 0)
    if (isSetBySituation && parsed.value !== figureValue) return { why: `this figure needs ${figureValue}` }
    values[input.id] = parsed.value
  }
  return { values }
}

/** Returns the ids of the scenario's inputs that a key of the file sets. */
function findInputIds(key: string, config: GivenConfig): string[] {
  if (config.kafka === LIBRDKAFKA) {
    const inputId = inputIdOf(key)
    return inputId === undefined ? [] : [inputId]
  }
  if (!isChecked(key)) return []
  if (config.component !== 'broker') return [key]
  // A node that may also be a controller gives its value to the input of the controllers too.
  if (key === SESSION_KEY)
    return mayHaveRole(config, 'controller') ? [SESSION_KEY, BROKER_SESSION_INPUT] : [BROKER_SESSION_INPUT]
  // A broker has keys such as request.timeout.ms too. In its figure, these inputs belong to the producer.
  return definitionOf('producer', config.kafka, key) ? [] : [key]
}
