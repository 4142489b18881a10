// The messages between consumers and their coordinator.

import type { EventIndex } from '../../base/core/trace/trace.ts'

export type GroupApi =
  | 'JoinGroup'
  | 'SyncGroup'
  | 'Heartbeat'
  | 'LeaveGroup'
  | 'OffsetCommit'
  | 'ConsumerGroupHeartbeat'

export type GroupError =
  | 'NONE'
  | 'REBALANCE_IN_PROGRESS'
  | 'UNKNOWN_MEMBER_ID'
  | 'ILLEGAL_GENERATION'
  | 'MEMBER_ID_REQUIRED'
  | 'NOT_COORDINATOR'
  | 'COORDINATOR_NOT_AVAILABLE'
  | 'COORDINATOR_LOAD_IN_PROGRESS'
  | 'disconnected'
  | 'INVALID_SESSION_TIMEOUT'

/** Whether the request has not reached a working coordinator, so that the consumer can send it again. */
export const isRetriable = (error: GroupError): boolean =>
  error === 'NOT_COORDINATOR' ||
  error === 'COORDINATOR_NOT_AVAILABLE' ||
  error === 'COORDINATOR_LOAD_IN_PROGRESS' ||
  error === 'disconnected'

/** The coordinator numbers members from 1. A restarted consumer and its former member can be in the group together. */
export const NO_MEMBER = 0

/** The special member epochs of a ConsumerGroupHeartbeat. */
export const JOIN_EPOCH = 0
export const LEAVE_EPOCH = -1
export const STATIC_LEAVE_EPOCH = -2

export type GroupRequest = {
  readonly api: GroupApi
  readonly consumer: number
  /** Changes when the consumer restarts or drops its membership. It ignores responses to earlier incarnations. */
  readonly incarnation: number
  readonly member: number
  /** The member epoch in the consumer protocol, where only the special values are checked. */
  readonly generation: number
  /** The partitions that the consumer holds or commits, in ascending order. The array is never changed. */
  readonly owned: readonly number[]
  /** OffsetCommit: the next offset to read, for each of `owned` or for all of them. */
  readonly offsets?: readonly number[] | number | undefined
  /** A ConsumerGroupHeartbeat after a failed one. Its response has the assignment in any case. */
  readonly isFull?: true
  /** Its REQUEST event, or -1. */
  readonly event: EventIndex
}

/** The offset that an OffsetCommit has for the nth of its partitions. */
export const committedOffsetOf = ({ offsets = [] }: GroupRequest, nth: number): number =>
  typeof offsets === 'number' ? offsets : offsets[nth]

/** A request to leave gets no response. The coordinator runs the assignor when the leader's SyncGroup arrives. */
export type GroupResponse = {
  readonly request: GroupRequest
  readonly error: GroupError
  readonly member: number
  readonly generation: number
  /** All partitions that the member may hold. In a SyncGroup, and in a ConsumerGroupHeartbeat on a join or a change. */
  readonly assignment?: readonly number[]
  /** The event that it reports: STATE, TARGET, ADDED, REMOVED, or the REQUEST that freed a partition. Otherwise -1. */
  readonly cause: EventIndex
}
