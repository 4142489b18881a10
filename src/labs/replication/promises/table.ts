// Defines the promise table: configurations by releases, checked in each history class. It contains only inputs. All
// results are computed.

import { formatCount } from '../../../base/core/text/grammar.ts'
import type { ReplicationBehaviorId } from '../../../simulation/replication/input/behavior.ts'
import {
  type HistoryClass,
  historyClasses,
  type PartitionBounds,
  type PartitionConfig,
  type PartitionSpec,
  partitionProblems,
} from '../../../simulation/replication/input/world.ts'

export type PromiseColumn = {
  readonly variant: ReplicationBehaviorId
  readonly name: string
  readonly about: string
  /** The release that represents the era in counterexample scenarios. */
  readonly release: string
}

/** One column per era, with the change that it introduced. */
export const promiseColumns: readonly PromiseColumn[] = [
  { variant: 'kafka-0.8.1', release: '0.8.1', name: '0.8.1', about: 'before the fix of KAFKA-1555' },
  { variant: 'kafka-0.8.2', release: '0.8.2', name: '0.8.2', about: 'min.insync.replicas' },
  { variant: 'kafka-0.9', release: '0.9', name: '0.9 – 0.10', about: 'no replica.lag.max.messages' },
  { variant: 'kafka-kip101', release: '0.11', name: '0.11 – 1.1', about: 'KIP-101 epochs' },
  { variant: 'kafka-2.1', release: '2.1', name: '2.1 – 3.6', about: 'KIP-279, KAFKA-7128' },
  { variant: 'kafka-3.7', release: '3.9', name: '3.7 and later', about: 'includes 4.x without ELR' },
  { variant: 'kafka-4.0-elr', release: '4.1', name: '4.0 with ELR', about: 'KIP-966' },
]

export type PromiseRow = {
  readonly name: string
  /** A short summary of the settings. */
  readonly statement: string
  /** If replica.lag.max.messages is absent, that limit is never reached. */
  readonly config: PartitionConfig
  /** How Kafka's code contradicts or refines the analysis in KAFKA-1555. */
  readonly note?: string
}

const row = (
  name: string,
  acks: number,
  minIsr: number,
  unclean: boolean,
  lagMax?: number,
  note?: string,
): PromiseRow => ({
  name,
  statement: [
    `acks=${acks === -1 ? 'all' : acks}`,
    ...(acks === -1 ? [`min.insync.replicas=${minIsr}`] : []),
    `unclean election ${unclean ? 'on' : 'off'}`,
    ...(lagMax === undefined ? [] : [`replica.lag.max.messages=${lagMax}`]),
  ].join(', '),
  config: {
    acks,
    'min.insync.replicas': minIsr,
    'unclean.leader.election.enable': unclean,
    ...(lagMax !== undefined && { 'replica.lag.max.messages': lagMax }),
  },
  ...(note && { note }),
})

const notes = {
  one: 'Case 1 of KAFKA-1555 is correct, but it describes two different problems. acks=0 and acks=1 lose records. acks=3 blocks writes as soon as the ISR has only two members.',
  two: 'Case 2 of KAFKA-1555 is correct if the follower without the record comes first in the ISR. Kafka 0.8.1 elects the running replica that has been in the ISR longest.',
  lagging:
    'The loss in case 3.1 of KAFKA-1555 does not happen. To join the ISR, a follower needs all committed records, which include all acknowledged ones. The lag limit is not checked at that point. A single crash does not lose a record unless followers lag. A loss needs two failures, slow followers, or a move of the leadership.',
  equal:
    'Case 3.2 of KAFKA-1555 is correct. replica.lag.max.messages=0 does not keep the logs equal. The leader checks the lag periodically, and removes every follower that lags at that moment. Before Kafka 0.8.2, unclean election cannot be disabled, so records are always lost.',
  ignored:
    'KRaft in Kafka 3.0 to 3.8 ignores unclean.leader.election.enable=true. The setting does apply with ZooKeeper, in Kafka 3.9 and later, and in these results.',
} as const

/** The cases of KAFKA-1555, followed by the fixes. */
export const promiseRows: readonly PromiseRow[] = [
  row('Case 1, acks=0', 0, 1, true, undefined, notes.one),
  row('Case 1, acks=1', 1, 1, true, undefined, notes.one),
  row('Case 1, acks=3', 3, 1, true, undefined, notes.one),
  row('Case 2, acks=2', 2, 1, true, undefined, notes.two),
  row('Case 3.1, lag allowed', -1, 1, true, undefined, notes.lagging),
  row('Case 3.2, max lag 0', -1, 1, true, 0, notes.equal),
  row('Max lag 1', -1, 1, true, 1),
  row('Unclean election off', -1, 1, false),
  row('Min ISR 2, unclean election', -1, 2, true, undefined, notes.ignored),
  row('Min ISR 2, clean election', -1, 2, false),
  row('Min ISR 2, max lag 0', -1, 2, false, 0),
  row('Min ISR 3', -1, 3, false),
  row('acks=1, clean election', 1, 1, false),
]

/** The bounds that the user can override in every history class. */
export type BoundOverrides = Pick<PartitionBounds, 'records' | 'slowDrops' | 'preferredMoves' | 'crashMayLoseLog'>

export const defaultOverrides: BoundOverrides = { records: 2, slowDrops: 0, preferredMoves: 0, crashMayLoseLog: false }

export type PromiseCell = {
  readonly row: PromiseRow
  readonly column: PromiseColumn
  /** Why the release does not support these settings, or undefined if it does. */
  readonly impossible?: string
}

/** The cells of a row. */
export const cellsOf = (row: PromiseRow): PromiseCell[] =>
  promiseColumns.map((column) => {
    const question = cellSpec(row, column, defaultHistoryClass, defaultOverrides)
    const [problem] = partitionProblems({ ...question, order: 'any' })
    return { row, column, ...(problem && { impossible: problem.what }) }
  })

/** The spec to check for a cell and a history class. */
export const cellSpec = (
  { config }: Pick<PromiseRow, 'config'>,
  { variant }: Pick<PromiseColumn, 'variant'>,
  { bounds }: Pick<HistoryClass, 'bounds'>,
  extras: BoundOverrides,
): Omit<PartitionSpec, 'order'> => ({ variant, config, bounds: { ...bounds, ...extras } })

const defaultHistoryClass = historyClasses[0]

/**
 * Describes the bounds, such as `1 crash, 1 broker down at a time, no restarts, 2 records`. Every result is shown with its
 * bounds.
 */
export function describeBounds(bounds: PartitionBounds): string {
  return [
    `${bounds.crashes <= 1 ? '' : 'up to '}${formatCount(bounds.crashes, 'crash', 'crashes')}`,
    `${formatCount(bounds.downAtOnce, 'broker')} down at a time`,
    bounds.restarts ? 'restarts' : 'no restarts',
    ...(bounds.repairBeforeNextCrash ? ['full recovery between crashes'] : []),
    ...(bounds.slowDrops > 0 ? [`up to ${formatCount(bounds.slowDrops, 'slow follower')}`] : []),
    ...(bounds.preferredMoves > 0 ? [`up to ${formatCount(bounds.preferredMoves, 'preferred leader election')}`] : []),
    ...(bounds.crashMayLoseLog ? ['a crash can lose the end of the log'] : []),
    formatCount(bounds.records, 'record'),
  ].join(', ')
}
