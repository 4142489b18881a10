// The messages between the producer, the brokers and the controller, for a sequence diagram and the cluster view.

import type { Sequence, SequenceMessage, SequenceNote } from '../../../analysis/results/sequence.ts'
import { FAULT, HEALED, LIMIT } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  fieldOf,
  hasKind,
  kindOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { CLOSE, DROPPED, RECEIVE, SEND } from '../../../simulation/client/trace/events.ts'
import * as kind from '../../../simulation/cluster/trace/events.ts'
import { apiLabel } from '../../shared/client/events/messageType.ts'

const NOTED_KINDS = new Set([
  FAULT,
  HEALED,
  LIMIT,
  kind.PROCESS,
  kind.SESSION,
  kind.PARTITION,
  kind.TRUNCATED,
  kind.LOCKED,
  kind.UNLOCKED,
  kind.QUORUM,
  kind.HEARTBEAT_EXPIRED,
])

export function sequence(trace: Trace): Sequence {
  const subject = (what: string, host?: number): number =>
    trace.subjects.findIndex((each) => each.kind === what && each.host === host)
  const [client, controller] = [subject('client'), subject('controller')]
  const messages: SequenceMessage[] = []
  const notes: SequenceNote[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const what = kindOf(trace, event)
    const broker = (): number => subject('broker', subjectAt(trace, event).host)
    const add = (from: number, to: number, api: string, rest: Partial<SequenceMessage>): number =>
      messages.push({ at: timeOf(trace, event), event, from, to, api, kind: 'request', ...rest })
    if (what === SEND || what === RECEIVE) {
      const api = apiLabel(wordAt(trace, event, 'api'))
      const isRoutine = api === 'Produce'
      if (what === SEND) add(client, broker(), api, { endsAt: fieldOf(trace, event, 'arrivesAt'), isRoutine })
      else add(broker(), client, api, { kind: 'response', isRoutine })
    } else if (what === kind.HEARTBEAT) add(broker(), controller, 'heartbeat', { isRoutine: true })
    else if (what === kind.COPIED)
      add(subject('broker', fieldOf(trace, event, 'leader')), broker(), 'records', { kind: 'notice', isRoutine: true })
    else if (what === kind.ROLE && hasKind(trace, causeOf(trace, event), kind.PARTITION))
      add(controller, broker(), 'new metadata', { kind: 'notice' })
    else if (what === CLOSE || what === DROPPED) notes.push({ event, over: client })
    else if (NOTED_KINDS.has(what)) notes.push({ event, over: subjectOf(trace, event) })
  }
  return {
    messages,
    notes,
    remark:
      'Fetch requests and TCP handshakes are shown only if they time out at a consumer. A response is shown at the time at which it arrives.',
  }
}
