// One sentence for each event of a run with consumers.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../../base/core/text/grammar.ts'
import { fieldOf, hasRule, kindOf, subjectAt, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import * as own from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { OLD_MEMBER } from '../../../../simulation/cluster/trace/consumerRules.ts'
import { commitCallOf } from '../../../shared/group/events/consumerSentences.ts'
import { type EventDescriber, subjectDoes } from '../../../shared/group/events/rows.ts'
import { eventText } from '../../../shared/group/events/sentences.ts'
import { sentence, writeStateText } from '../../events/sentences.ts'
import { brokerName } from '../../trace/rows.ts'
import { consumerName } from '../results/parts.ts'

const brokerAt = (trace: Trace, row: number): string => brokerName(trace, fieldOf(trace, row, 'broker'))

const lossReasons: { readonly [error: string]: string } = {
  session: 'Its heartbeats have not been answered for a whole session timeout.',
  disconnected: 'The connection is closed.',
  NOT_COORDINATOR: 'That broker no longer manages the group.',
  COORDINATOR_NOT_AVAILABLE: 'The broker cannot replicate a write to the offsets partition.',
}

const describeReads: EventDescriber = (trace, row) => {
  const [who, broker, state] = [
    consumerName(trace, fieldOf(trace, row, 'consumer')),
    brokerAt(trace, row),
    wordAt(trace, row, 'state'),
  ]
  const texts: { readonly [state: string]: string | undefined } = {
    reading: `can be read by ${who}`,
    session: hasRule(trace, row, OLD_MEMBER)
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
  return [`Partition ${fieldOf(trace, row, 'partition')} ${texts[state] ?? writeStateText(trace, row)}.`]
}

const describeExpiry: EventDescriber = (trace, row) => {
  const [api, waited] = [wordAt(trace, row, 'api'), formatDuration(fieldOf(trace, row, 'waited'))]
  const action =
    api === 'setup'
      ? `stops connecting to ${brokerAt(trace, row)} after ${waited}`
      : `disconnects from ${brokerAt(trace, row)} after ${waited} without a response to its ${api}`
  return [subjectDoes(trace, row, action)]
}

const describers = new Map<number, EventDescriber>([
  [
    own.DELIVERED,
    (trace, row) => [
      subjectDoes(
        trace,
        row,
        `gets ${formatCount(fieldOf(trace, row, 'to') - fieldOf(trace, row, 'from'), 'record')} of partition ${fieldOf(trace, row, 'partition')}`,
      ),
    ],
  ],
  [own.WAIT_EXPIRED, describeExpiry],
  [
    own.LEADER_FOUND,
    (trace, row) => [
      subjectDoes(
        trace,
        row,
        `learns that ${brokerAt(trace, row)} leads partition ${fieldOf(trace, row, 'partition')}`,
      ),
    ],
  ],
  [
    own.COORDINATOR_FOUND,
    (trace, row) => [subjectDoes(trace, row, `is told that ${brokerAt(trace, row)} is its coordinator`)],
  ],
  [
    own.COORDINATOR_LOST,
    (trace, row) => [
      subjectDoes(trace, row, `stops using ${brokerAt(trace, row)} as its coordinator`),
      lossReasons[wordAt(trace, row, 'error')],
    ],
  ],
  [
    own.COORDINATOR_MOVED,
    (trace, row) => [
      `${capitalize(brokerAt(trace, row))} becomes the coordinator.`,
      'When it has loaded the group, it restarts the session timeout of every consumer.',
    ],
  ],
  [
    own.REMOVED_BY_REPLACED,
    (trace, row) => [
      subjectDoes(trace, row, `is removed by its former coordinator, ${brokerAt(trace, row)}`),
      'The broker does not know yet that it was replaced.',
    ],
  ],
  [own.READS, describeReads],
])

export const isGroupEvent = (trace: Trace, row: number): boolean => subjectAt(trace, row).kind === 'node'

export const textOfEvent: EventDescriber = (trace, row) =>
  isGroupEvent(trace, row) ? (describers.get(kindOf(trace, row)) ?? eventText)(trace, row) : [sentence(trace, row)]
