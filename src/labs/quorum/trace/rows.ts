// Basic queries about the events of a quorum run.

import { formatList } from '../../../core/text/grammar.ts'
import { rules } from '../../../core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../core/trace/trace.ts'
import { subjectAt } from '../../../results/names.ts'
import { messageLabel } from '../../../scenario/faults.ts'
import * as kind from './events.ts'
import * as rule from './rules.ts'

/** The id of the node that an event belongs to. */
export const nodeOf = (trace: Trace, row: number): number => subjectAt(trace, row).node as number

export const isReceivedMessage = (trace: Trace, row: number): boolean =>
  row >= 0 && (kindOf(trace, row) === kind.ARRIVED || kindOf(trace, row) === kind.HANDLED)

/** A timer whose expiry causes a state transition. */
export type StateTimer = 'fetch timer' | 'election timer' | 'backoff' | 'check-quorum'

const timerByKind = new Map<number, StateTimer>([
  [kind.FETCH_TIMER, 'fetch timer'],
  [kind.ELECTION_TIMER, 'election timer'],
  [kind.BACKOFF, 'backoff'],
  [kind.QUORUM_TIMER, 'check-quorum'],
])

const timerByRule: readonly (readonly [rule: number, timer: StateTimer])[] = [
  [rule.FETCH_TIMED_OUT, 'fetch timer'],
  [rule.ELECTION_TIMED_OUT, 'election timer'],
  [rule.RESIGNED_TIMED_OUT, 'election timer'],
  [rule.BACKED_OFF, 'backoff'],
  [rule.CHECK_QUORUM_EXPIRED, 'check-quorum'],
]

/**
 * The timer that caused a transition, if any. A timer that expires in the step that sets it has no row, so the rule
 * identifies it.
 */
export function expiredTimerOf(trace: Trace, role: number): StateTimer | undefined {
  const armedBy = armedByOf(trace, role)
  const armer = armedBy < 0 ? undefined : timerByKind.get(kindOf(trace, armedBy))
  return armer ?? timerByRule.find(([number]) => rules[number] === ruleOf(trace, role))?.[1]
}

const isEndQuorumEpoch = (trace: Trace, row: number): boolean =>
  isReceivedMessage(trace, row) && wordAt(trace, row, 'message') === 'EndQuorumEpoch'

/** Whether EndQuorumEpoch set this fetch timer. */
export const isShortened = (trace: Trace, timer: number): boolean => isEndQuorumEpoch(trace, causeOf(trace, timer))

/**
 * The row of the EndQuorumEpoch that set the expired fetch timer, or -1. A timer that expires in the step that sets it
 * has no row, so `armedBy` points to the message.
 */
export function shortenedBy(trace: Trace, fired: number): number {
  const timer = armedByOf(trace, fired)
  if (isEndQuorumEpoch(trace, timer)) return timer
  if (timer < 0 || kindOf(trace, timer) !== kind.FETCH_TIMER) return -1
  if (isShortened(trace, timer)) return causeOf(trace, timer)
  if (fieldOf(trace, timer, 'deadline') <= timeOfRow(trace, fired)) return -1
  for (let row = fired - 1; row > timer; row--)
    if (isEndQuorumEpoch(trace, row) && subjectOf(trace, row) === subjectOf(trace, fired)) return row
  return -1
}

export const isLostOnCutLink = (trace: Trace, missed: number): boolean =>
  ruleOf(trace, missed) === rules[rule.LOST_BY_CUT]

/** The name of a node by its id. It never changes, so no events need to be read. */
export const raftNodeName = ({ subjects }: Trace, node: number): string =>
  subjects.find((subject) => subject.node === node)?.name ?? `node ${node}`

export const nodeNames = (trace: Trace, nodes: readonly number[]): string =>
  formatList(nodes.map((node) => raftNodeName(trace, node)))

/** The type of an event's message: `Fetch`, `Vote response`. */
export const messageName = (trace: Trace, row: number): string => messageLabel(wordAt(trace, row, 'message'))

/** The type and the sequence number on its link: `Fetch response 3`. */
export const numberedMessage = (trace: Trace, row: number): string =>
  `${messageName(trace, row)} ${fieldOf(trace, row, 'nth')}`

/** The text of an event. A chain of causes shows `brief`. The event list adds `more`. `details` is shown on demand. */
export type EventText = readonly [brief: string, more?: string, details?: string]
