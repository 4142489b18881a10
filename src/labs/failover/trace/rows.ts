// Reads the rows of a failover's trace.

import type { Range } from '../../../base/core/range.ts'
import { toSignificant } from '../../../base/core/text/number.ts'
import {
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  rowsOfKind,
  subjectAt,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import {
  HEARTBEAT_EXPIRED,
  HEARTBEAT_WAITS,
  LOCKED,
  PROCESS,
  UNLOCKED,
} from '../../../simulation/cluster/trace/events.ts'
import {
  CLEAN_ELECTION,
  ELR_ELECTION,
  LAST_LEADER_ELECTION,
  SESSION_EXPIRED,
  UNCLEAN_ELECTION,
  ZOOKEEPER_SESSION_EXPIRED,
} from '../../../simulation/cluster/trace/rules.ts'

const elections = [CLEAN_ELECTION, ELR_ELECTION, LAST_LEADER_ELECTION, UNCLEAN_ELECTION]

/** Whether a PARTITION row names a new leader. */
export const isElection = (trace: Trace, row: number): boolean => elections.some((why) => hasRule(trace, row, why))

/** Returns whether a row ends the session of a broker that has been silent for too long. */
export const isSessionExpiry = (trace: Trace, row: number): boolean =>
  hasRule(trace, row, SESSION_EXPIRED) || hasRule(trace, row, ZOOKEEPER_SESSION_EXPIRED)

/** The name of a broker, by its index. */
export const brokerName = ({ subjects }: Trace, broker: number): string =>
  subjects.find(({ kind, host }) => kind === 'broker' && host === broker)?.name ?? ''

/** The batches in a partition's log at the end of a run. */
export const finalLogOf = ({ series }: Trace, partition: number): readonly number[] => series?.[partition] ?? []

/** For a QUORUM row. */
export const lacksMajority = (trace: Trace, row: number): boolean =>
  2 * fieldOf(trace, row, 'running') <= fieldOf(trace, row, 'voters')

/** A number of real records as results show it. That of a reduced run has 2 significant digits. */
export const roundedCount = ({ reduction }: Trace, count: number): number =>
  Math.round(reduction ? toSignificant(count, 2) : count)

/** Whether a SESSION row fences a working broker, because a failed controller has delayed its heartbeat. */
export const isFencedWhileHealthy = (trace: Trace, row: number): boolean =>
  wordAt(trace, row, 'state') === 'fenced' &&
  [HEARTBEAT_WAITS, HEARTBEAT_EXPIRED].some((kind) => hasKind(trace, causeOf(trace, row), kind))

/** Whether a broker blocks a partition at some moment of this time, because its ISR shrink waits for ZooKeeper. */
export function isLockedIn(trace: Trace, broker: number, { from, to }: Range): boolean {
  const changes = rowsOfKind(trace, LOCKED, UNLOCKED, PROCESS).filter((row) => subjectAt(trace, row).host === broker)
  return changes.some((row, n) => {
    const endsAt = n + 1 < changes.length ? timeOfRow(trace, changes[n + 1]) : Infinity
    return hasKind(trace, row, LOCKED) && timeOfRow(trace, row) < to && from < endsAt
  })
}
