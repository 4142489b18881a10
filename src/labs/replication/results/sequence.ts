// The Produce and Fetch traffic of a partition, for a sequence diagram.

import type { Sequence, SequenceMessage, SequenceNote } from '../../../analysis/results/sequence.ts'
import { RUN } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { recordLabel } from '../../../simulation/replication/trace/names.ts'

const WITHOUT_NOTE = new Set([
  RUN,
  kind.STEP,
  kind.RECORD_APPENDED,
  kind.REPLICA_FETCH,
  kind.FOLLOWER_MARK,
  kind.POSITIONS_FORGOTTEN,
])

export function sequence(trace: Trace): Sequence {
  const messages: SequenceMessage[] = []
  const notes: SequenceNote[] = []
  let leader = trace.subjects.findIndex(({ host }) => host === 0)
  for (let event = 0; event < trace.eventCount; event++) {
    if (kindOf(trace, event) === kind.ELECTED) leader = subjectOf(trace, event)
    messages.push(...messagesAt(trace, event, leader))
    if (!WITHOUT_NOTE.has(kindOf(trace, event))) notes.push({ event, over: subjectOf(trace, event) })
  }
  return { messages, notes, remark: 'Only Produce and Fetch are drawn as messages.' }
}

function messagesAt(trace: Trace, event: EventIndex, leader: number): SequenceMessage[] {
  const what = kindOf(trace, event)
  const sender =
    what === kind.REPLICA_FETCH
      ? subjectOf(trace, event)
      : trace.subjects.findIndex((subject) => subject.kind === 'producer')
  const api = what === kind.REPLICA_FETCH ? 'Fetch' : 'Produce'
  const request = { at: timeOf(trace, event), event, from: sender, to: leader, api, kind: 'request' } as const
  const response = { ...request, from: leader, to: sender, kind: 'response' } as const
  const records = recordLabel(restFieldsOf(trace, event))
  switch (what) {
    case kind.RECORD_APPENDED:
      return [{ ...request, detail: `m${fieldOf(trace, event, 'record')}` }]
    case kind.ACKNOWLEDGED:
      // With acks=0, the leader does not respond.
      return ruleOf(trace, event).id === 'sent-blindly' ? [] : [{ ...response, detail: records }]
    case kind.FAILED_AFTER_APPEND:
      return [{ ...response, error: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND' }]
    case kind.WRITE_REFUSED:
      return [request, { ...response, error: 'NOT_ENOUGH_REPLICAS' }]
    case kind.REPLICA_FETCH:
      return [
        { ...request, detail: `offset ${fieldOf(trace, event, 'offset')}` },
        { ...response, detail: records, isLost: fieldOf(trace, event, 'lost') === 1 },
      ]
    default:
      return []
  }
}
