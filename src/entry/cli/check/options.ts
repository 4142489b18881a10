// Turns the options of the command `check` into the input of its search. That command tries every order of writes, fetches
// and crashes on one partition, to see whether a record can be lost.
//
// For example, `check --kafka 3.9 --acks 1 --crashes 2` starts from the defaults of Kafka 3.9, and from the bounds named H1.
// It then replaces `acks` and the number of crashes. Parsing does not stop at a mistake, so that the user sees all
// mistakes at once.
//
// A "history" is one sequence of such steps. The "bounds" limit what it may have, such as the number of crashes. A "history
// class", such as H1, is a named set of bounds with a default requirement. The three replicas are called A, B and C, and
// an "order" such as ABC is their assignment, with the preferred leader first.

import { parseTypedNumber } from '../../../base/core/text/typedNumber.ts'
import { listedRelease, partitionReleases } from '../../../base/kafka/releases.ts'
import { kafkaVersionIn, substituteOf } from '../../../base/kafka/versions.ts'
import type { CheckInput } from '../../../labs/replication/promises/search.ts'
import { partitionSpecOf } from '../../../labs/replication/scenario/compile.ts'
import { type ReplicationBehaviorId, replicationBehaviors } from '../../../simulation/replication/input/behavior.ts'
import {
  assignments,
  historyClasses,
  type PartitionBounds,
  type PartitionConfig,
  type PartitionSpec,
  partitionDefaults,
  partitionProblems,
  unbounded,
} from '../../../simulation/replication/input/world.ts'
import { parseArguments } from '../arguments.ts'
import type { Option, OptionTable } from '../command.ts'

const DEFAULT_MAX_STATES = 10_000_000
/** More states than are expected to fit in memory. */
const STATES_LIMIT = 50_000_000
/** Kafka's number for acks=all. */
const ACKS_ALL = -1

/**
 * For each value of --require, what must never happen. `ackedLoss` is the loss of an acknowledged record, `visibleLoss` is
 * the loss of one that consumers could read, and `blocked` is a partition that does not accept writes.
 */
const requirements = {
  R1: ['ackedLoss', 'blocked'],
  R2: ['ackedLoss'],
  visible: ['visibleLoss'],
} as const satisfies { readonly [name: string]: CheckInput['properties'] }

/** An era is a group of releases that replicate in the same way, such as kafka-4.0-elr. */
const eras = Object.keys(replicationBehaviors) as ReplicationBehaviorId[]

export const checkOptions: OptionTable = Object.fromEntries([
  ...declareOptions('VERSION', ['kafka', 'variant']),
  ...declareOptions('N', ['acks', 'min-isr', 'lag-max', 'records', 'crashes', 'down', 'slow-drops', 'moves', 'states']),
  ...declareOptions('on|off', ['unclean', 'restarts', 'lose-log', 'repair']),
  ...declareOptions('NAME', ['order', 'history', 'require']),
  ...declareOptions('STEPS', ['schedule']),
])

/** Returns the table's entries for options whose value has the same placeholder. */
function declareOptions(placeholder: string, names: readonly string[]): [string, Option][] {
  return names.map((name) => [name, { value: placeholder }])
}

export type CheckCommand = {
  /** The input of the search. It has nothing to do with the option --order. */
  readonly order: CheckInput
  /** If set, only these steps are played, such as "produce a record; crash A", and nothing is searched. */
  schedule?: string
  /** The version that the user gave, if it is not a known one and so another stands in for it. */
  kafka?: string
}

/** Returns the parsed command, or one message for each mistake. */
export function parseCheckCommand(args: readonly string[]): CheckCommand | readonly string[] {
  const { given, positionals } = parseArguments(args, checkOptions)
  if (positionals.length > 0) return [`This command takes only options, not '${positionals[0]}'.`]

  const options = new OptionReader(given)
  const input = readCheckInput(options)
  if (!input) return options.errors
  // `question` is the partition to check: its release, settings, order and bounds. Each can have a value that is out of
  // range.
  for (const { path, what, hint } of partitionProblems(input.question)) options.errors.push(`${path}: ${what} ${hint}`)
  if (options.errors.length > 0) return options.errors

  const command: CheckCommand = { order: input }
  const schedule = options.text('schedule')
  if (schedule !== undefined) command.schedule = schedule
  const version = readVersion(options)
  if (substituteOf(version)) command.kafka = version
  return command
}

/** Returns the input of the search, or undefined if the options name no valid release. */
function readCheckInput(options: OptionReader): CheckInput | undefined {
  const release = readRelease(options)
  const historyNames = historyClasses.map(({ name }) => name)
  const historyName = options.oneOf('history', historyNames) ?? 'H1'
  const history = historyClasses.find(({ name }) => name === historyName)
  const givenRequirement = options.oneOf('require', Object.keys(requirements) as (keyof typeof requirements)[])
  const replicaOrder = options.oneOf('order', [...assignments, 'any' as const]) ?? 'ABC'
  const statesMax = options.integer('states') ?? DEFAULT_MAX_STATES
  if (statesMax < 1 || statesMax > STATES_LIMIT) options.errors.push(`--states must be between 1 and ${STATES_LIMIT}.`)
  const hasRelease = options.text(options.releaseOption) !== undefined
  if (!hasRelease) options.errors.push('--kafka is required. Use a release such as 3.9.')

  // Read these even without a release, so that all errors are reported at once.
  const config = readConfig(options, release?.config ?? partitionDefaults['kafka-4.0-elr'])
  const bounds = readBounds(options, history?.bounds ?? unbounded)
  if (release === undefined || history === undefined) return undefined

  const requirement = givenRequirement ?? history.requirement
  return {
    question: { ...release, config, order: replicaOrder, bounds },
    properties: requirements[requirement],
    // Tracking which records consumers could read needs more states, so it is done only if the requirement is about them.
    tracksSeen: requirement === 'visible',
    // The search stops at the first history that violates the requirement.
    until: 'first break',
    statesMax,
  }
}

/**
 * Returns the behavior and the default settings of the era or release that --kafka names. In the result, `variant` is the
 * era, and `knobs` has the release's own switches, which override those of the era.
 */
function readRelease(options: OptionReader): Pick<PartitionSpec, 'variant' | 'knobs' | 'config'> | undefined {
  // Eras come first, because a name such as kafka-4.0-elr can also be read as a version.
  const era = eras.find((name) => name === options.text(options.releaseOption))
  if (era !== undefined) return { variant: era, config: partitionDefaults[era] }

  const version = readVersion(options)
  const isSupported = listedRelease(partitionReleases, version)
  const allowedNames = [...eras, ...partitionReleases.map(({ id }) => id)]
  // For any other text, `oneOf` adds the error that lists the allowed names.
  const kafka = isSupported ? version : options.oneOf(options.releaseOption, allowedNames)
  if (kafka === undefined) return undefined
  // This compiles a variant that has only a release. The caller replaces the order.
  return partitionSpecOf({ name: kafka, kafka, config: {} }, { order: 'ABC' })
}

/** Returns the version in --kafka, such as 3.9 for v3.9, or an empty string if it has none. */
function readVersion(options: OptionReader): string {
  return kafkaVersionIn(options.text(options.releaseOption) ?? '') ?? ''
}

/** Returns the release's default settings, with the given ones in their place. */
function readConfig(options: OptionReader, defaults: PartitionConfig): PartitionConfig {
  // This one is taken out, because --lag-max none removes it.
  const { 'replica.lag.max.messages': defaultLagMax, ...otherDefaults } = defaults
  let config: PartitionConfig = otherDefaults

  const acks = options.is('acks', 'all') ? ACKS_ALL : options.integer('acks')
  if (acks !== undefined) config = { ...config, acks }
  const minIsr = options.integer('min-isr')
  if (minIsr !== undefined) config = { ...config, 'min.insync.replicas': minIsr }
  const unclean = options.onOff('unclean')
  if (unclean !== undefined) config = { ...config, 'unclean.leader.election.enable': unclean }

  if (options.is('lag-max', 'none')) return config
  const lagMax = options.integer('lag-max') ?? defaultLagMax
  return lagMax === undefined ? config : { ...config, 'replica.lag.max.messages': lagMax }
}

function readBounds(options: OptionReader, defaults: PartitionBounds): PartitionBounds {
  return {
    records: options.integer('records') ?? defaults.records,
    crashes: options.integer('crashes') ?? defaults.crashes,
    downAtOnce: options.integer('down') ?? defaults.downAtOnce,
    restarts: options.onOff('restarts') ?? defaults.restarts,
    slowDrops: options.integer('slow-drops') ?? defaults.slowDrops,
    preferredMoves: options.integer('moves') ?? defaults.preferredMoves,
    crashMayLoseLog: options.onOff('lose-log') ?? defaults.crashMayLoseLog,
    repairBeforeNextCrash: options.onOff('repair') ?? defaults.repairBeforeNextCrash,
  }
}

/** Reads the value of an option as a type. An absent option is undefined. So is an invalid one, which also adds to `errors`. */
class OptionReader {
  readonly errors: string[] = []
  /** Which of the two names for the release's option the user has written. */
  readonly releaseOption: 'kafka' | 'variant'
  private readonly values = new Map<string, string>()

  constructor(given: readonly { readonly name: string; readonly value: string | undefined }[]) {
    for (const { name, value = '' } of given) {
      if (this.values.has(name)) this.errors.push(`--${name} is given twice.`)
      else this.values.set(name, value)
    }
    this.releaseOption = this.values.has('variant') ? 'variant' : 'kafka'
    if (this.values.has('variant') && this.values.has('kafka'))
      this.errors.push('--kafka and --variant mean the same. Remove one of them.')
  }

  text(option: string): string | undefined {
    return this.values.get(option)
  }

  /** Returns whether the option's value is this word, in any letter case. */
  is(option: string, lowerCaseWord: string): boolean {
    return this.text(option)?.toLowerCase() === lowerCaseWord
  }

  oneOf<Word extends string>(option: string, words: readonly Word[]): Word | undefined {
    const value = this.text(option)
    if (value === undefined) return undefined
    const match = words.find((word) => word.toLowerCase() === value.toLowerCase())
    if (match === undefined) this.errors.push(`--${option} must be one of ${words.join(', ')}, not '${value}'.`)
    return match
  }

  integer(option: string): number | undefined {
    const value = this.text(option)
    if (value === undefined) return undefined
    const parsed = parseTypedNumber(value, { name: `--${option}`, unit: '' })
    if ('value' in parsed && Number.isSafeInteger(parsed.value)) return parsed.value

    // The parser's own message helps only if the value looks like a number.
    const hasDigit = /\d/.test(value)
    if ('problem' in parsed && hasDigit) this.errors.push(`${parsed.problem.what} ${parsed.problem.hint}`)
    else this.errors.push(`--${option} must be an integer, not '${value}'.`)
    return undefined
  }

  onOff(option: string): boolean | undefined {
    const value = this.oneOf(option, ['on', 'off'])
    return value === undefined ? undefined : value === 'on'
  }
}
