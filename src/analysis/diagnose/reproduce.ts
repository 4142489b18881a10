// Finds a run that has a cause, the user's numbers, and the event behind a message. Times are in ms.

import { formatList } from '../../base/core/text/grammar.ts'
import { declarationOf, fieldAt, restFieldsOf, ruleOf, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import { words } from '../../base/core/trace/words.ts'
import { listedRelease } from '../../base/kafka/releases.ts'
import { consumerKey } from '../../base/kafka/settings/consumerKeys.ts'
import { releasesWith, settingOf } from '../../base/kafka/settings/settings.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { accountFor, isUsed } from '../../base/scenario/file/accounts.ts'
import { fromValue } from '../../base/scenario/file.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { inputIdOf } from '../doctor/librdkafka/inputIds.ts'
import type { Run } from '../results/run.ts'
import { Cases } from '../trials/cases.ts'
import type { CauseSetup, Times, UsualCause } from './causes/parts.ts'
import { BROKER_IDLE } from './events/connections.ts'
import type { Occurrence } from './log/log.ts'
import { clientOf } from './messages.ts'
import { forLibrdkafka, type Stage, situations } from './situations.ts'
import type { Symptom } from './types.ts'

export type CauseRunner = (scenario: Scenario) => Promise<Run>

/** The scenario opens with the event selected. */
export type Reproduction = {
  readonly scenario: Scenario
  readonly at: number
  readonly sentence: string
  /** The Java client runs in place of another. */
  readonly isStandIn: boolean
}

/** `differs`: the cause was simulated, but no run has the event. */
export type ReproductionAttempt = Reproduction | 'not simulated' | 'differs'

/** What is known about the process that logged a message. */
export type Known = { readonly kafka: string | undefined; readonly config: { readonly [key: string]: string | number } }

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const SESSION = 'session.timeout.ms'
const POLL = 'max.poll.interval.ms'
/** The length of a fault if the message has no timer. */
const USUAL_TIMEOUT = 20_000
/** The run goes on for this long after the last timer or fault. */
const AFTERWARDS = 10_000
/** The seeds and fault times that are tried before a setup is said not to give a message. */
const CASES = 4

const isSimulated = (client: string): boolean => client === 'java' || client === 'librdkafka'

export async function reproduce(
  occurrence: Occurrence,
  cause: UsualCause,
  known: Known,
  run: CauseRunner,
): Promise<ReproductionAttempt> {
  let attempt: ReproductionAttempt = 'not simulated'
  const { endsIn = [] } = occurrence.message.run ?? {}
  const isStandIn = !isSimulated(occurrence.message.client)
  if (occurrence.message.client !== 'java' && occurrence.alternatives.length > 0) return attempt
  for (const given of scenariosOf(occurrence, cause, isStandIn ? asJava(occurrence, known) : known)) {
    // That the Java client lacks the error says nothing about another.
    if (!isStandIn) attempt = 'differs'
    const first = await run(given)
    const cases = new Cases(first.model, given)
    for (const [n, each] of cases.first(CASES).entries()) {
      const { scenario, traces, model } = n === 0 ? first : await run(cases.shown(each))
      const row = firstRowWith(traces[0], endsIn)
      if (row < 0) continue
      const at = timeOfRow(traces[0], row)
      const view = { playhead: at, selected: [0, row] as const }
      return { scenario: { ...scenario, view }, at, isStandIn, sentence: model.events.sentence(traces[0], row) }
    }
  }
  return attempt
}

/** The values of a client that is not simulated, or else its defaults, under the names of the nearest Java settings. */
function asJava({ message }: Occurrence, { config }: Known): Known {
  const { timers, javaConfig } = clientOf(message.client)
  const values = Object.entries(timers).flatMap(([name, timer]) =>
    timer?.[1] ? { key: timer[1], value: config[name] ?? timer[0], roles: [] } : [],
  )
  // Since 4.0, the Java client returns to its bootstrap servers in its own way.
  const kafka = message.run?.kafka ?? '3.9'
  const used = accountFor(values, { component: 'cluster', kafka, hasConsumers: false }).filter(isUsed)
  return {
    kafka,
    config: {
      ...javaConfig,
      ...Object.fromEntries(used.map(({ key, value }) => [key, typeof value === 'number' ? value : String(value)])),
    },
  }
}

/** What the run has that the log does not. `settings` are the keys that the cause or the situation needs. */
function assumptionsOf(
  { message }: Occurrence,
  { faults }: CauseSetup,
  known: Known,
  settings: readonly string[],
): string {
  const assumed = [
    ...(faults ? ['the fault and its length'] : []),
    'the cluster',
    'the workload',
    ...(known.kafka ? [] : [message.client === 'librdkafka' ? 'the release of the brokers' : 'the release']),
    ...settings,
  ]
  const standIn = isSimulated(message.client)
    ? ''
    : `This is the Java client with the timeouts of ${clientOf(message.client).name}, which has its own settings and can act differently. `
  return `${standIn}Assumed, not from the log: ${formatList(assumed)}. Settings that the log lacks have their defaults.`
}

/** It stands next to the release of the run, and says which of the two the text does not have. */
function variantNameOf({ kafka, config }: Known): string {
  if (Object.keys(config).length === 0) return kafka ? 'assumed settings' : 'assumed settings and release'
  return kafka ? 'your settings' : 'your settings, assumed release'
}

const librdkafkaNameOf = ({ config }: Known): string =>
  Object.keys(config).length === 0 ? 'assumed settings' : 'your settings'

/** A message of the network layer is shown with the kind of client that logged it. */
function stagesOf({ message: { run, process: own }, process }: Occurrence): readonly Stage[] {
  if (run?.isOfAnyProcess) return situations[run.situation]
  if (!run || (!own && process === 'server')) return []
  if (own || process === 'producer') return situations[run.situation]
  if (process === 'admin') return situations.admin
  return run.situation === 'records' ? situations.poll : situations.partitionsFor
}

/** A message of the network layer is shown with a producer. */
const librdkafkaStagesOf = ({ message: { run } }: Occurrence): readonly Stage[] =>
  (run ? situations[run.situation] : []).map(forLibrdkafka)

function* scenariosOf(occurrence: Occurrence, cause: UsualCause, known: Known): Iterable<Scenario> {
  const { client, run } = occurrence.message
  const settings = occurrence.message.settings
    .filter((key) => key !== BROKER_IDLE)
    .map((key) => clientOf(client).timers[key]?.[1] ?? key)
  const isLibrdkafka = client === 'librdkafka'
  for (const stage of isLibrdkafka ? librdkafkaStagesOf(occurrence) : stagesOf(occurrence)) {
    const { lab, component, runningAt, inFlightAfter = 0 } = stage
    const kafka = releaseFor(stage, known.kafka ?? run?.kafka)
    if (!kafka) continue
    const reader: Pick<Variant, 'kafka' | 'clients'> = {
      kafka,
      ...(isLibrdkafka && { clients: { [stage.isOfConsumer ? 'consumers' : 'producer']: client } }),
    }
    const idOf = (key: string): string => (stage.isOfConsumer ? consumerKey(key) : key)
    const rowOf = (key: string) => settingOf(reader, idOf(key), component)
    const keyOf = (key: string): string => (isLibrdkafka && rowOf(key)?.key) || idOf(key)
    const defaultOf = (key: string): Value | undefined => rowOf(key)?.default
    const given = Object.entries(known.config)
      .map(([key, value]) => [isLibrdkafka ? (inputIdOf(key) ?? '') : key, value] as const)
      .filter(([key, value]) => differs(value, defaultOf(key)))
    const config = Object.fromEntries(given.map(([key, value]) => [keyOf(key), value]))
    const numberOf = (key: string): number => Number(config[keyOf(key)] ?? defaultOf(key) ?? 0)
    // The Java producer rejects a delivery timeout that does not cover a request.
    const isTooLong =
      !isLibrdkafka && DELIVERY in config && numberOf(DELIVERY) < numberOf(REQUEST) + numberOf('linger.ms')
    if (isTooLong) config[REQUEST] = Math.floor(numberOf(DELIVERY) / 2)
    // librdkafka rejects a poll interval below the session timeout, so the one that the log lacks follows the other.
    const isPollShort = isLibrdkafka && stage.isOfConsumer && numberOf(POLL) < numberOf(SESSION)
    const adjusted = isPollShort ? [SESSION, POLL].filter((key) => !(key in config)) : []
    for (const key of adjusted) config[key] = numberOf(key === POLL ? SESSION : POLL)

    const timeout = settings.map(numberOf).find((value) => value > 0) ?? USUAL_TIMEOUT
    const at = runningAt && runningAt + numberOf('linger.ms') + inFlightAfter
    // The longest timers expire at 1.5 times their setting.
    const after = (key?: string): number => runningAt + Math.ceil(1.5 * (key ? numberOf(key) : timeout)) + 2000
    const times: Times = { at, after, timeout }
    const isOtherRole = isLibrdkafka && !stage.isOfConsumer && occurrence.process !== 'producer'
    const otherRole = isOtherRole ? ['that the client is a producer'] : []
    const setups = cause.setups?.(times) ?? {}
    for (const setup of stage.setupsIn?.(setups) ?? setups[stage.isOfConsumer ? 'consumers' : lab] ?? []) {
      if (setup.needsAcksAll && run?.situation !== 'records with acks=all') continue
      const needed = { ...stage.config, ...setup.config }
      const name =
        client === 'java'
          ? variantNameOf(known)
          : isLibrdkafka
            ? librdkafkaNameOf(known)
            : `Java in place of ${clientOf(client).name}`
      const variant = { name, ...reader, knobs: setup.knobs, config: { ...config, ...needed } }
      const note = assumptionsOf(occurrence, setup, known, [
        ...otherRole,
        ...adjusted,
        ...Object.keys(needed),
        ...(isTooLong ? [REQUEST] : []),
      ])
      const read = fromValue({ title: cause.text, note, variants: [variant], ...fileOf(stage, setup, times, numberOf) })
      if ('scenario' in read && configRejectionsOf(read.scenario).length === 0) yield read.scenario
    }
  }
}

/** False for a setting that the stage lacks. */
const differs = (value: string | number, usual: Value | undefined): boolean =>
  usual !== undefined && String(value).replace(/^-1$/, 'all') !== String(usual).replace(/^-1$/, 'all')

/** The newest release if none is known. A client must have its own release, and a server gets the next listed one. */
function releaseFor({ component }: Stage, kafka: string | undefined): string | undefined {
  const releases = releasesWith(component)
  if (kafka === undefined) return releases.findLast(({ id }) => /^\d/.test(id))?.id
  if (listedRelease(releases, kafka)) return kafka
  return component === 'controller' ? releases.find(({ id }) => compareVersions(id, kafka) > 0)?.id : undefined
}

function fileOf(stage: Stage, setup: CauseSetup, { after }: Times, numberOf: (key: string) => number): object {
  const { faults = [], sendAt = stage.runningAt, burst } = setup
  const ends = [after() + sendAt - stage.runningAt, ...faults.map(({ until = 0 }) => until)]
  const until = Math.min(Math.max(...ends) + AFTERWARDS, limits.untilMs)
  const { workload, ...world } = stage.world({ sendAt, until, numberOf, ...(burst && { burst }) })
  return {
    lab: stage.lab,
    until,
    world: { ...world, ...setup.world, faults, workload: { ...workload, ...setup.workload } },
  }
}

/** -1 if the trace has none of the events. */
function firstRowWith(trace: Trace, symptoms: readonly Symptom[]): number {
  for (let row = 0; row < trace.rows; row++) if (symptoms.some((symptom) => isSymptom(trace, row, symptom))) return row
  return -1
}

function isSymptom(trace: Trace, row: number, { kind, rule, word }: Symptom): boolean {
  const { name, fields, rest } = declarationOf(trace, row)
  if ((kind && name !== kind) || (rule && ruleOf(trace, row).id !== rule)) return false
  if (!word) return true
  // A state that is left is no symptom.
  const named = fields.flatMap(([field, type], n) =>
    type === 'word' && field !== 'from' ? fieldAt(trace, row, n) : [],
  )
  return [...named, ...(rest === 'word' ? restFieldsOf(trace, row) : [])].some((each) => words[each] === word)
}
