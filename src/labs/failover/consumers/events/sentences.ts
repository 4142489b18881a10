// One sentence for each event of a run with consumers.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../../base/core/text/grammar.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  subjectAt,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as own from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { OLD_MEMBER } from '../../../../simulation/cluster/trace/consumerRules.ts'
import { commitCallOf } from '../../../shared/group/events/consumerSentences.ts'
import { type EventDescriber, subjectDoes } from '../../../shared/group/events/queries.ts'
import { eventText } from '../../../shared/group/events/sentences.ts'
import { sentence, writeStateText } from '../../events/sentences.ts'
import { brokerName } from '../../trace/queries.ts'
import { consumerName } from '../results/parts.ts'

const brokerAt = (trace: Trace, event: EventIndex): string => brokerName(trace, fieldOf(trace, event, 'broker'))

const lossReasons: { readonly [error: string]: string } = {
  session: 'Its heartbeats have not been answered for a whole session timeout.',
  disconnected: 'The connection is closed.',
  NOT_COORDINATOR: 'That broker no longer manages the group.',
  COORDINATOR_NOT_AVAILABLE: 'The broker cannot replicate a write to the offsets partition.',
}

const describeReads: EventDescriber = (trace, event) => {
  const [who, broker, state] = [
    consumerName(trace, fieldOf(trace, event, 'consumer')),
    brokerAt(trace, event),
    wordAt(trace, event, 'state'),
  ]
  const texts: { readonly [state: string]: string | undefined } = {
    reading: `can be read by ${who}`,
    session: hasRule(trace, event, OLD_MEMBER)
      ? `is not read while the coordinator still lists the old membership of ${who}`
      : `is not read while the failed ${who} is still a member`,
    rebalance: 'is not read until the rebalance ends',
    'no consumer': 'is not read, because none of the consumers is working',
    'no coordinator': 'needs a new owner, but the group has no working coordinator',
    processing: `is not read while ${who} processes a batch`,
    committing: `is not read while ${who} waits in ${commitCallOf(trace)}`,
    response: `has a leader, but ${who} waits for a response from ${broker}`,
    setup: `has a leader, but ${who} waits for a connection to ${broker}`,
    metadata: `has a leader that ${who} does not know yet`,
  } satisfies Record<own.ConsumerState, string>
  return [`Partition ${fieldOf(trace, event, 'partition')} ${texts[state] ?? writeStateText(trace, event)}.`]
}

const describeExpiry: EventDescriber = (trace, event) => {
  const [api, waited] = [wordAt(trace, event, 'api'), formatDuration(fieldOf(trace, event, 'waited'))]
  const action =
    api === 'setup'
      ? `stops connecting to ${brokerAt(trace, event)} after ${waited}`
      : `disconnects from ${brokerAt(trace, event)} after ${waited} without a response to its ${api}`
  return [subjectDoes(trace, event, action)]
}

const describers = new Map<number, EventDescriber>([
  [
    own.DELIVERED,
    (trace, event) => [
      subjectDoes(
        trace,
        event,
        `gets ${formatCount(fieldOf(trace, event, 'to') - fieldOf(trace, event, 'from'), 'record')} of partition ${fieldOf(trace, event, 'partition')}`,
      ),
    ],
  ],
  [own.WAIT_EXPIRED, describeExpiry],
  [
    own.LEADER_FOUND,
    (trace, event) => [
      subjectDoes(
        trace,
        event,
        `learns that ${brokerAt(trace, event)} leads partition ${fieldOf(trace, event, 'partition')}`,
      ),
    ],
  ],
  [
    own.COORDINATOR_FOUND,
    (trace, event) => [subjectDoes(trace, event, `is told that ${brokerAt(trace, event)} is its coordinator`)],
  ],
  [
    own.COORDINATOR_LOST,
    (trace, event) => [
      subjectDoes(trace, event, `stops using ${brokerAt(trace, event)} as its coordinator`),
      lossReasons[wordAt(trace, event, 'error')],
    ],
  ],
  [
    own.COORDINATOR_MOVED,
    (trace, event) => [
      `${capitalize(brokerAt(trace, event))} becomes the coordinator.`,
      'When it has loaded the group, it restarts the session timeout of every consumer.',
    ],
  ],
  [
    own.REMOVED_BY_REPLACED,
    (trace, event) => [
      subjectDoes(trace, event, `is removed by its former coordinator, ${brokerAt(trace, event)}`),
      'The broker does not know yet that it was replaced.',
    ],
  ],
  [own.READS, describeReads],
])

const isGroupEvent = (trace: Trace, event: EventIndex): boolean => subjectAt(trace, event).kind === 'node'

export const textOfEvent: EventDescriber = (trace, event) =>
  isGroupEvent(trace, event)
    ? (describers.get(kindOf(trace, event)) ?? eventText)(trace, event)
    : [sentence(trace, event)]
