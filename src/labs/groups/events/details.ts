// Classifies events for the event list and the fault tool.

import type { LabEvents } from '../../../analysis/results/labModel.ts'
import { type EventIndex, kindOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import { nameAt } from '../../shared/group/events/queries.ts'

const kindsByTopic = {
  membership: [kind.ADDED, kind.REMOVED, kind.POLL_TIMEOUT, kind.SESSION_LOST, kind.CLOSED, kind.STATE, kind.TARGET],
  partitions: [kind.READING, kind.ASSIGNED, kind.REVOKED, kind.LOST],
  processing: [
    kind.ACTIVITY,
    kind.BATCH,
    kind.LONG_BATCH,
    kind.BATCH_DONE,
    kind.COMMIT_FAILED,
    kind.REPEATED,
    kind.RECORD_SKIPPED,
  ],
  messages: [kind.REQUEST, kind.RESPONSE, kind.FETCHES_AGAIN],
  heartbeats: [kind.SESSION, kind.SKIPPED],
}

const topicByKind = new Map(
  Object.entries(kindsByTopic).flatMap(([topic, kinds]) => kinds.map((each) => [each, topic] as const)),
)

const snapLabels = new Map([
  [kind.ASSIGNED, 'assigned'],
  [kind.REMOVED, 'removed'],
  [kind.POLL_TIMEOUT, 'poll timeout'],
  [kind.LONG_BATCH, 'batch starts'],
  [kind.BATCH_DONE, 'batch ends'],
  [kind.TARGET, 'target assignment'],
])

function snapText(trace: Trace, event: EventIndex): string | undefined {
  const what = kindOf(trace, event)
  const field = what === kind.STATE ? 'state' : what === kind.REQUEST && 'api'
  const label = field ? wordAt(trace, event, field) : snapLabels.get(what)
  return label && `${nameAt(trace, event)}: ${label}`
}

export const eventDetails: Pick<LabEvents, 'topics' | 'topicOf' | 'snapText'> = {
  topics: ['events', 'faults', ...Object.keys(kindsByTopic), 'everything'],
  topicOf: (what) => topicByKind.get(what) ?? 'faults',
  snapText,
}
