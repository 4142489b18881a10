// The figures of Learn with the values and the release of a file.
//
// A file gives the defaults of such a figure, so a drag of a timer is an edit as in Learn. For example, a producer with
// request.timeout.ms=7000 and compression.type=lz4 gets the producer's figure with a request timeout of 7 s, and
// compression.type is named as unused. All labs must be loaded.

import { groupBy } from '../../../base/core/groupBy.ts'
import { definitionOf as librdkafkaDefinitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { QUEUE_KBYTES_KEY, toJavaValue } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../../base/kafka/verdicts/types.ts'
import { parseInput } from '../../../base/scenario/inputs/input.ts'
import { inputOf, variableInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { unreadNotes } from '../../doctor/certainty.ts'
import { mayHaveRole, usesZooKeeper } from '../../doctor/cluster.ts'
import { givenConfigOf, subjectOf } from '../../doctor/headline.ts'
import { isChecked } from '../../doctor/input/keys.ts'
import { isForLibrdkafka, releaseOfSection, type Section } from '../../doctor/input/types.ts'
import { inputIdOf, simulatedTextOf } from '../../doctor/librdkafka/inputIds.ts'
import type { Report, SectionReport, SettingLine } from '../../doctor/report.ts'
import { type Figure, type FigureValues, hasSituation, LIBRDKAFKA, scenarioOfFigure } from './figure.ts'
import { figures } from './figures.ts'
import { rejectionOf } from './state.ts'

export type TimerFigure = {
  /** `producer` */
  readonly subject: string
  /** Its only release is that of the file. */
  readonly figure: Figure
  /** The file's settings that are not in the runs. `why` is a clause in lower case. */
  readonly unused: readonly { readonly why: string; readonly keys: readonly string[] }[]
}

type Choice = { readonly id: string; readonly subject: string; readonly given?: FigureValues }
type Use = { readonly values: FigureValues } | { readonly why: string }

const SESSION = 'broker.session.timeout.ms'
/** The input for the session timeout in a broker's own file. `SESSION` is that of the controllers. */
const OWN_SESSION = `broker.${SESSION}`
const NOT_SIMULATED = { why: 'not part of this figure' }

function choicesOf(config: GivenConfig): Choice[] {
  const { component, given } = config
  const subject = subjectOf(config)
  if (component === 'producer') return [{ id: 'producer', subject }]
  // The figure shows a classic group, whose timers the consumer sets itself.
  if (component === 'consumer')
    return /consumer/i.test(given['group.protocol'] ?? '') ? [] : [{ id: 'consumer', subject }]
  if (component !== 'broker') return []
  if (usesZooKeeper(config)) return [{ id: 'brokers', subject, given: { mode: 'ZooKeeper' } }]
  return [
    ...(mayHaveRole(config, 'broker') ? [{ id: 'brokers', subject, given: { mode: 'KRaft' } }] : []),
    ...(mayHaveRole(config, 'controller') ? [{ id: 'controllers', subject: 'controller' }] : []),
  ]
}

function inputIdsOf(key: string, config: GivenConfig): string[] {
  if (config.kafka === LIBRDKAFKA) return [inputIdOf(key) ?? []].flat()
  if (!isChecked(key)) return []
  if (config.component !== 'broker') return [key]
  if (key === SESSION) return mayHaveRole(config, 'controller') ? [SESSION, OWN_SESSION] : [OWN_SESSION]
  // A broker has keys such as request.timeout.ms too. In its figure, these inputs belong to the producer.
  return definitionOf('producer', config.kafka, key) ? [] : [key]
}

function useOf({ key, given, status }: SettingLine, config: GivenConfig, figure: Figure, scenario: Scenario): Use {
  if (status === 'unknown' || status === 'ignored')
    return { why: `not read by ${config.kafka === LIBRDKAFKA ? 'a producer' : 'Kafka'}` }
  const ids = inputIdsOf(key, config)
  const inputs = variableInputsOf(scenario).filter(({ id }) => ids.includes(id))
  if (inputs.length === 0) return NOT_SIMULATED
  if (given === undefined) return { why: 'the file does not show the value' }
  const isFixed = figure.situations.some((situation) => Object.hasOwn(situation.config ?? {}, key))
  const values: { [input: string]: Value | undefined } = {}
  for (const input of inputs) {
    const parsed = parseInput(input, scenario, 0, given, key)
    if ('problem' in parsed) return { why: 'outside of the simulated range' }
    const present = input.get(scenario, 0)
    if (isFixed && parsed.value !== present) return { why: `this figure needs ${present}` }
    values[input.id] = parsed.value
  }
  return { values }
}

function timerFigureOf(choice: Choice, settings: readonly SettingLine[], config: GivenConfig): TimerFigure[] {
  const { kafka } = config
  const usual = figures.find(({ id }) => id === choice.id)
  if (!usual) return []
  // The oldest release of a figure stands for ZooKeeper.
  const lacking = choice.given?.mode === 'ZooKeeper' ? usual.releases[0].kafka : kafka
  const situations = usual.situations.filter(
    (each) => !each.notIn?.includes(lacking) && hasSituation(usual, each, kafka),
  )
  if (situations.length === 0) return []
  const plain = scenarioOfFigure(usual, situations[0], kafka)
  const hasChoice = Object.entries(choice.given ?? {}).every(([id, value]) =>
    inputOf(plain, id)
      ?.choices?.(plain, 0)
      .some(([each]) => each === value),
  )
  if (!hasChoice) return []
  const scenario = scenarioOfFigure(usual, situations[0], kafka, choice.given)
  const uses = settings.map((setting) => ({ key: setting.key, ...useOf(setting, config, usual, scenario) }))
  const given = Object.assign({}, choice.given, ...uses.map((use) => 'values' in use && use.values))
  const figure = { ...usual, situations, releases: [{ kafka, change: '' }], given }
  if (situations.some((situation) => rejectionOf(scenarioOfFigure(figure, situation, kafka)))) return []
  const left = uses.flatMap((use) => ('why' in use ? [use] : []))
  const unused = [...groupBy(left, ({ why }) => why)].map(([why, all]) => ({ why, keys: all.map(({ key }) => key) }))
  return [{ subject: choice.subject, figure, unused }]
}

/** The figure has the values that librdkafka reads, and those that it adjusts. */
function librdkafkaFiguresOf({ component, unseen }: Section, settings: readonly SettingLine[]): TimerFigure[] {
  if (component !== 'producer' || unseen) return []
  const stated = settings.flatMap(({ given, used, ...line }) => {
    // The input for the size of the queue counts bytes.
    if (used && line.key === QUEUE_KBYTES_KEY)
      return { ...line, given: String(toJavaValue('buffer.memory', Number(used))) }
    if (used !== undefined) return { ...line, given: simulatedTextOf(line.key, used) }
    return given !== undefined || librdkafkaDefinitionOf(line.key)?.type === 'integer' ? line : []
  })
  return timerFigureOf({ id: component, subject: component }, stated, { component, kafka: LIBRDKAFKA, given: {} })
}

/** A node with both roles has 2 figures. Empty if Kafka rejects the file, or if no figure has its component or release. */
export function timerFiguresOf({ section, settings, verdict }: SectionReport, report: Report): TimerFigure[] {
  const isRejected = verdict.verdict === 'rejected' || verdict.later !== undefined
  // A figure would show defaults for the settings that were not read.
  if (isRejected || unreadNotes(report).length > 0) return []
  if (isForLibrdkafka(report.context, section)) return librdkafkaFiguresOf(section, settings)
  const config = givenConfigOf(section, releaseOfSection(section, report).value)
  // Names, addresses and credentials are no values of a run.
  const stated = settings.filter(({ key, line, given }) => given !== undefined || (line && isChecked(key)))
  return choicesOf(config).flatMap((choice) => timerFigureOf(choice, stated, config))
}
