// Defines the promise table: configurations by releases, checked in each history class. It contains only inputs. All
// results are computed.

import type { PartitionReleaseId } from '../../../kafka/releases.ts'
import type { ReplicationBehaviorId } from '../behavior/behavior.ts'
import {
  type HistoryClass,
  historyClasses,
  type PartitionBounds,
  type PartitionConfig,
  type PartitionSpec,
  partitionProblems,
} from '../scenario/world.ts'

export type PromiseColumn = {
  readonly variant: ReplicationBehaviorId
  readonly name: string
  readonly about: string
  /** The release that represents the era in counterexample scenarios. */
  readonly release: PartitionReleaseId
}

/** One column per era, with the change that it introduced. */
export const promiseColumns: readonly PromiseColumn[] = [
  { variant: 'kafka-0.8.1', release: '0.8.1', name: '0.8.1', about: 'as KAFKA-1555 found it' },
  { variant: 'kafka-0.8.2', release: '0.8.2', name: '0.8.2', about: 'min.insync.replicas' },
  { variant: 'kafka-0.9', release: '0.9', name: '0.9 – 0.10', about: 'no lag in messages' },
  { variant: 'kafka-kip101', release: '0.11', name: '0.11 – 1.1', about: 'KIP-101 epochs' },
  { variant: 'kafka-2.1', release: '2.1', name: '2.1 – 3.6', about: 'KIP-279, KAFKA-7128' },
  { variant: 'kafka-3.7', release: '3.9', name: '3.7 on', about: 'and 4.x without ELR' },
  { variant: 'kafka-4.0-elr', release: '4.1', name: '4.0 with ELR', about: 'KIP-966' },
]

export type PromiseRow = {
  readonly name: string
  /** A short summary of the settings. */
  readonly says: string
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
  says: [
    `acks=${acks === -1 ? 'all' : acks}`,
    ...(acks === -1 ? [`min ISR ${minIsr}`] : []),
    `unclean ${unclean ? 'on' : 'off'}`,
    ...(lagMax === undefined ? [] : [`lag.max.messages=${lagMax}`]),
  ].join(' · '),
  config: {
    acks,
    'min.insync.replicas': minIsr,
    'unclean.leader.election.enable': unclean,
    ...(lagMax !== undefined && { 'replica.lag.max.messages': lagMax }),
  },
  ...(note && { note }),
})

const notes = {
  one: 'Case 1 is right, but merges two failures: acks=0 and acks=1 lose, acks=3 blocks as soon as the ISR has two members.',
  two: 'Case 2 is right, with a condition: the follower that has not acknowledged must stand before the other in the ISR, for 0.8.1 picks the senior live member.',
  lagging:
    'Here the code disagrees with the argument. To join the ISR a follower must have reached the leader’s high watermark, and what is acknowledged lies below it; the lag in messages is never asked. So the loss of case 3.1 does not happen, and a single crash with followers that never lag loses nothing. Losses come by other ways: double faults, slow followers, moves.',
  equal:
    'Case 3.2 is right. A limit of 0 does not keep followers equal: it is looked at from time to time, and drops whoever is behind just then. Before 0.8.2 nobody could turn unclean election off, so it always ends in loss.',
  ignored:
    'With KRaft, 3.0 to 3.8 take unclean.leader.election.enable=true for false; ZooKeeper mode and 3.9 on honour it. These cells honour it.',
} as const

/** The cases of KAFKA-1555, followed by the fixes. */
export const promiseRows: readonly PromiseRow[] = [
  row('Case 1, acks=0', 0, 1, true, undefined, notes.one),
  row('Case 1, acks=1', 1, 1, true, undefined, notes.one),
  row('Case 1, acks=3', 3, 1, true, undefined, notes.one),
  row('Case 2, acks=2', 2, 1, true, undefined, notes.two),
  row('Case 3.1, followers may lag', -1, 1, true, undefined, notes.lagging),
  row('Case 3.2, none may lag', -1, 1, true, 0, notes.equal),
  row('One message behind', -1, 1, true, 1),
  row('Unclean election off', -1, 1, false),
  row('Minimum ISR 2 alone', -1, 2, true, undefined, notes.ignored),
  row('The fix: both', -1, 2, false),
  row('The fix, none may lag', -1, 2, false, 0),
  row('Minimum ISR 3', -1, 3, false),
  row('acks=1 without unclean', 1, 1, false),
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

const defaultHistoryClass = historyClasses[0] as HistoryClass

/**
 * Describes the bounds, such as `1 crash, one down at once, no restart, 2 records`. Every result is shown with its
 * bounds.
 */
export function describeBounds(bounds: PartitionBounds): string {
  const many = (count: number, one: string, more = `${one}s`): string => `${count} ${count === 1 ? one : more}`
  return [
    `${bounds.crashes === 1 ? '' : 'up to '}${many(bounds.crashes, 'crash', 'crashes')}`,
    `${bounds.downAtOnce === 1 ? 'one' : bounds.downAtOnce} down at once`,
    bounds.restarts ? 'restarts' : 'no restart',
    ...(bounds.repairBeforeNextCrash ? ['the next crash only after full repair'] : []),
    ...(bounds.slowDrops > 0 ? [`up to ${many(bounds.slowDrops, 'slow follower')} dropped`] : []),
    ...(bounds.preferredMoves > 0 ? [`up to ${many(bounds.preferredMoves, 'move')} to the preferred leader`] : []),
    ...(bounds.crashMayLoseLog ? ['a crash may lose any end of the log'] : []),
    many(bounds.records, 'record'),
  ].join(', ')
}
