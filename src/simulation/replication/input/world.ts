// The input of the replication model: one partition on brokers A, B and C, its settings, and the bounds on failures.

import type { Problem } from '../../../base/core/problem.ts'
import type { Instant } from '../../../base/core/time.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { type ReplicationBehavior, type ReplicationBehaviorId, replicationBehaviors } from './behavior.ts'
import type { Step } from './schedule.ts'

/** The assignment orders of three replicas. The first replica is the preferred leader. */
export const assignments = ['ABC', 'ACB', 'BAC', 'BCA', 'CAB', 'CBA'] as const
export type Assignment = (typeof assignments)[number]

/** The settings that affect the model, by their Kafka names. */
export type PartitionConfig = {
  /** -1 means `all`. In 0.8 this is the producer's request.required.acks. */
  readonly acks: number
  /** 1 if the release has no such setting. */
  readonly 'min.insync.replicas': number
  /** True if the release has no such setting. */
  readonly 'unclean.leader.election.enable': boolean
  /** If absent, no follower is removed from the ISR for its lag in messages. */
  readonly 'replica.lag.max.messages'?: number
}

/** Limits on what can happen in a history (a sequence of steps). Counts apply to the whole history. */
export type PartitionBounds = {
  readonly records: number
  readonly crashes: number
  readonly downAtOnce: number
  readonly restarts: boolean
  /** How many times a live follower may be removed from the ISR for being slow. */
  readonly slowDrops: number
  readonly preferredMoves: number
  /** Whether a crash may lose any suffix of the log, as when the page cache or the disk is lost. */
  readonly crashMayLoseLog: boolean
  /** Whether the partition must recover fully before the next crash. */
  readonly repairBeforeNextCrash: boolean
}

const defaults = (acks: number, unclean: boolean, lagMax?: number): PartitionConfig => ({
  acks,
  'min.insync.replicas': 1,
  'unclean.leader.election.enable': unclean,
  ...(lagMax !== undefined && { 'replica.lag.max.messages': lagMax }),
})

/** The default settings of each era. acks is the default of that era's producer. */
export const partitionDefaults: { readonly [id in ReplicationBehaviorId]: PartitionConfig } = {
  'kafka-0.8.1': defaults(0, true, 4000),
  'kafka-0.8.2': defaults(1, true, 4000),
  'kafka-0.9': defaults(1, true),
  'kafka-kip101': defaults(1, false),
  'kafka-2.1': defaults(1, false),
  'kafka-3.7': defaults(-1, false),
  'kafka-4.0-elr': defaults(-1, false),
}

export type PartitionSpec = {
  readonly variant: ReplicationBehaviorId
  /** Overrides of the era's behavior switches. */
  readonly knobs?: Partial<ReplicationBehavior>
  readonly config: PartitionConfig
  /**
   * With `any`, an election may pick any candidate and a preferred leader election any live in-sync replica. A property
   * that holds then holds for every order.
   */
  readonly order: Assignment | 'any'
  readonly bounds: PartitionBounds
}

/** The distance between two steps on the time axis. Step n is placed at n * STEP_MS, although the model has no time. */
export const STEP_MS = 1000

/** The last step at or before an instant. */
export const stepOfInstant = (at: number): number => Math.floor(at / STEP_MS)

/** The run input of one variant. The run uses no random numbers. */
export type PartitionInput = { readonly partition: PartitionWorld }

/** A partition and the schedule to play on it. */
export type PartitionWorld = {
  readonly question: PartitionSpec
  readonly steps: readonly Step[]
  readonly until: Instant
  readonly eventLimit: number
}

/** The behavior of the spec's era, with the spec's overrides. */
export const effectiveBehavior = ({ variant, knobs }: PartitionSpec): ReplicationBehavior => ({
  ...replicationBehaviors[variant],
  ...knobs,
})

/**
 * The limits of the packed state (replication/state.ts). `each` limits the numbers of crashes, slow drops and preferred
 * moves, and applies only to searches.
 */
export const partitionLimits = { records: 6, epochs: 15, each: 15, acks: 32_767 } as const

/** Larger than the number of steps in any schedule. */
const UNLIMITED = 1_000_000

/**
 * The bounds for handwritten and recorded schedules. They allow everything that the state can represent, with no limit
 * on crashes, slow drops or preferred moves.
 */
export const unbounded: PartitionBounds = {
  records: partitionLimits.records,
  crashes: UNLIMITED,
  downAtOnce: 3,
  restarts: true,
  slowDrops: UNLIMITED,
  preferredMoves: UNLIMITED,
  crashMayLoseLog: true,
  repairBeforeNextCrash: false,
}

export type PromiseRequirement = 'R1' | 'R2'

/** R1 forbids both the loss of acknowledged records and blocked writes. R2 forbids only the loss. */
export const forbiddenBy = (requirement: PromiseRequirement): readonly ('ackedLoss' | 'blocked')[] =>
  requirement === 'R1' ? ['ackedLoss', 'blocked'] : ['ackedLoss']

/**
 * A named set of bounds and its requirement. R1: no acknowledged record is lost and writes continue. R2: no
 * acknowledged record is lost.
 */
export type HistoryClass = {
  readonly name: string
  readonly requirement: PromiseRequirement
  readonly bounds: PartitionBounds
}

const baseBounds: PartitionBounds = {
  records: 2,
  crashes: 1,
  downAtOnce: 1,
  restarts: false,
  slowDrops: 0,
  preferredMoves: 0,
  crashMayLoseLog: false,
  repairBeforeNextCrash: false,
}

const history = (name: string, requirement: PromiseRequirement, bounds: Partial<PartitionBounds>): HistoryClass => ({
  name,
  requirement,
  bounds: { ...baseBounds, ...bounds },
})

/** The history classes used to analyze KAFKA-1555, each with 2 records. */
export const historyClasses: readonly HistoryClass[] = [
  history('H1', 'R1', {}),
  history('H1R', 'R1', { restarts: true }),
  history('H1s', 'R1', { crashes: 3, restarts: true, repairBeforeNextCrash: true }),
  history('H1a', 'R1', { crashes: 3, restarts: true }),
  history('H2', 'R2', { crashes: 2, downAtOnce: 2 }),
  history('H2R', 'R2', { crashes: 2, downAtOnce: 2, restarts: true }),
  history('H2a', 'R2', { crashes: 3, downAtOnce: 2, restarts: true }),
]

/** All problems of a spec, with their paths. Empty if it is valid. */
export function partitionProblems(spec: PartitionSpec): Problem[] {
  return [...configProblems(spec), ...boundsProblems(spec.bounds)]
}

function configProblems(spec: PartitionSpec): Problem[] {
  const { config } = spec
  const knobs = effectiveBehavior(spec)
  const { acks, 'min.insync.replicas': minIsr, 'replica.lag.max.messages': lagMax } = config
  const problems: Problem[] = []
  const problem = (key: keyof PartitionConfig, what: string, hint: string, kafka?: 'accepts' | 'refuses') =>
    problems.push({ path: `config.${key}`, what, hint, ...(kafka && { kafka }) })
  if (!isIntegerBetween(acks, -1, partitionLimits.acks))
    problem('acks', 'acks must be -1 (all), 0, 1 or a number of replicas.', 'Use -1, 0 or 1.')
  else if (acks > 1 && !knobs.anyAcks) {
    problem(
      'acks',
      `Since Kafka 0.9, a broker rejects acks=${acks} with INVALID_REQUIRED_ACKS (21).`,
      'Use -1, 0 or 1.',
      'refuses',
    )
  }
  if (!isIntegerBetween(minIsr, 1, INT_MAX))
    problem('min.insync.replicas', 'min.insync.replicas must be an integer of at least 1.', 'Use 1, 2 or 3.')
  else if (minIsr > 1 && !knobs.minInsyncReplicas) {
    problem('min.insync.replicas', 'min.insync.replicas was added in Kafka 0.8.2.', 'Use 1.')
  }
  if (!config['unclean.leader.election.enable'] && !knobs.uncleanSetting) {
    problem('unclean.leader.election.enable', 'Unclean election cannot be disabled before Kafka 0.8.2.', 'Use true.')
  }
  if (lagMax !== undefined && !knobs.lagMaxMessages) {
    problem('replica.lag.max.messages', 'replica.lag.max.messages was removed in Kafka 0.9.', 'Leave it out.')
  } else if (lagMax !== undefined && !isIntegerBetween(lagMax, 0, Number.MAX_SAFE_INTEGER)) {
    problem(
      'replica.lag.max.messages',
      'replica.lag.max.messages must be an integer of at least 0.',
      'Use 0, 1 or leave it out.',
    )
  }
  return problems
}

function boundsProblems(bounds: PartitionBounds): Problem[] {
  const { records, epochs, each } = partitionLimits
  const problems: Problem[] = []
  const within = (key: keyof PartitionBounds, least: number, most: number) => {
    const value = Number(bounds[key])
    if (!isIntegerBetween(value, least, most)) {
      problems.push({ path: `bounds.${key}`, what: `${value} is out of range.`, hint: `Use ${least} to ${most}.` })
    }
  }
  within('records', 1, records)
  within('crashes', 0, each)
  within('downAtOnce', 1, 3)
  within('slowDrops', 0, each)
  within('preferredMoves', 0, each)
  if (problems.length === 0 && bounds.crashes + bounds.preferredMoves > epochs) {
    problems.push({
      path: 'bounds.crashes',
      what: `Each crash and each preferred leader election can start an epoch. The limit is ${epochs} epochs.`,
      hint: 'Allow fewer crashes or elections.',
    })
  }
  return problems
}

const isIntegerBetween = (value: number, least: number, most: number): boolean =>
  Number.isInteger(value) && value >= least && value <= most
