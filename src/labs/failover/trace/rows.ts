// Reads the rows of a failover's trace.

import { toSignificant } from '../../../base/core/text/number.ts'
import { causeOf, fieldOf, hasKind, hasRule, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { HEARTBEAT_EXPIRED, HEARTBEAT_WAITS } from '../../../simulation/cluster/trace/events.ts'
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
