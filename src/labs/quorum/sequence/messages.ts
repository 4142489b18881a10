// Reads the messages between the nodes of a quorum from a trace. Times are in ms.
//
// A message starts with what its sender knows, such as `BeginQuorumEpoch, epoch 3`. Later events can change that. If its
// receiver already follows that leader, it becomes `BeginQuorumEpoch, no effect`.

import type { SequenceMessage } from '../../../analysis/results/sequence.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isResponse, isVoteResponse, type QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { nodeOf } from '../trace/queries.ts'

type Message = SequenceMessage & { detail: string | undefined; isLost: boolean }

const MESSAGES_WITH_EPOCH = ['Vote', 'PreVote', 'BeginQuorumEpoch', 'EndQuorumEpoch']

/** Returns the messages of a run, in series. */
export function listMessages(trace: Trace, world: QuorumWorld): SequenceMessage[] {
  const messages: Message[] = []
  const messagesByKey = new Map<string, Message>()
  /** Each BeginQuorumEpoch, by the event at which its receiver gets it. */
  const announcements = new Map<EventIndex, Message>()

  // `nth` counts the messages of one type from one node to another.
  const keyOf = (event: EventIndex, from: number, to: number): string =>
    `${from} ${to} ${fieldOf(trace, event, 'message')} ${fieldOf(trace, event, 'nth')}`
  const keyAtSender = (event: EventIndex): string => keyOf(event, nodeOf(trace, event), fieldOf(trace, event, 'to'))
  const keyAtReceiver = (event: EventIndex): string => keyOf(event, fieldOf(trace, event, 'from'), nodeOf(trace, event))

  for (let event = 0; event < trace.eventCount; event++) {
    switch (kindOf(trace, event)) {
      case kind.SENT: {
        const message = readSentMessage(trace, world, event)
        if (!message) break
        messages.push(message)
        messagesByKey.set(keyAtSender(event), message)
        break
      }
      case kind.MISSED: {
        const message = messagesByKey.get(keyAtSender(event))
        if (message) Object.assign(message, { isLost: true, detail: undefined })
        break
      }
      case kind.IGNORED: {
        const message = messagesByKey.get(keyAtReceiver(event))
        if (message) message.detail = 'ignored'
        break
      }
      case kind.ARRIVED:
      case kind.HANDLED: {
        if (wordAt(trace, event, 'message') !== 'BeginQuorumEpoch') break
        const message = messagesByKey.get(keyAtReceiver(event))
        if (!message) break
        message.detail = 'no effect'
        announcements.set(event, message)
        break
      }
      case kind.ROLE: {
        // This announcement does have an effect.
        const message = announcements.get(causeOf(trace, event))
        if (message) message.detail = describeContent(trace, message.event)
      }
    }
  }
  return arrangeInSeries(trace, messages)
}

/**
 * Returns the messages by sender, and those of one sender in a series for each receiver and category. Among messages of the
 * same instant, this order decides which ones a crowded diagram or a link of the cluster shows.
 */
function arrangeInSeries(trace: Trace, messages: readonly Message[]): Message[] {
  function categorize({ api, event }: Message): string {
    if (!Number.isFinite(fieldOf(trace, event, 'arrivesAt'))) return 'lost on the way'
    return api === 'Fetch' || api === 'UpdateRaftVoter' ? api : 'other'
  }
  const bySender = messages.toSorted((a, b) => a.from - b.from)
  const series = groupBy(bySender, (message) => `${message.from} ${message.to} ${categorize(message)}`)
  return [...series.values()].flat()
}

/** Returns the message of a SENT event, or undefined if its receiver is not in the run. */
function readSentMessage(trace: Trace, world: QuorumWorld, event: EventIndex): Message | undefined {
  const receiver = fieldOf(trace, event, 'to')
  const to = trace.subjects.findIndex(({ node }) => node === receiver)
  if (to < 0) return undefined
  const at = timeOf(trace, event)
  const type = wordAt(trace, event, 'message')
  const error = wordAt(trace, event, 'error')
  const arrivesAt = fieldOf(trace, event, 'arrivesAt')
  const isLost = !Number.isFinite(arrivesAt)
  // The type of a response has a second word, as in `Fetch answer`.
  const [api] = type.split(' ')
  return {
    at,
    endsAt: isLost ? at + findLatencyMs(world, nodeOf(trace, event), receiver, at) : arrivesAt,
    event,
    from: subjectOf(trace, event),
    to,
    api,
    kind: isResponse(type) ? 'response' : 'request',
    error: error === 'NONE' ? undefined : error,
    detail: isLost ? undefined : describeContent(trace, event),
    isLost,
  }
}

/** Returns the result of a response, or the epoch of a request if that matters. `event` is the SENT event. */
function describeContent(trace: Trace, event: EventIndex): string | undefined {
  const error = wordAt(trace, event, 'error')
  if (error !== 'NONE') return error
  const type = wordAt(trace, event, 'message')
  // This is the number of records in a Fetch response, and 1 for a granted vote.
  const [, result] = restFieldsOf(trace, event)
  if (type === 'Fetch answer') return result > 0 ? formatCount(result, 'record') : undefined
  if (isVoteResponse(type)) return result === 1 ? 'granted' : 'rejected'
  const epoch = fieldOf(trace, event, 'epoch')
  return epoch !== NONE && MESSAGES_WITH_EPOCH.includes(type) ? `epoch ${epoch}` : undefined
}

/** Returns the one-way latency of a link at an instant. */
function findLatencyMs(world: QuorumWorld, from: number, to: number, at: number): number {
  const lastChange = world.latencies.findLast((link) => link.from === from && link.to === to && link.at <= at)
  return (lastChange ?? world).latency
}
