// Records the events of a consumer's process in the trace, and sends its requests to the coordinator.
//
// Each event has a cause, and a rule that explains why it happens at this time. For example, a consumer learns of a
// rebalance at 10 s, but is processing a batch until 25 s. Its JoinGroup at 25 s then gets the rule PROCESSING, and not
// that of a join, because the batch decided its time.

import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import type { GroupApi, GroupRequest, GroupResponse } from '../messages.ts'
import { union } from '../partitions.ts'
import { ACTIVITY, type ConsumerActivity, FIRST_CONSUMER_SUBJECT, READING, REQUEST, RESPONSE } from '../trace/events.ts'
import { HEARTBEAT_INTERVAL, PROCESSING } from '../trace/rules.ts'
import { type ConsumerTask, NO_PARTITIONS, type Process, readable } from './process.ts'

/** Records an event of this consumer, and returns its index. */
export function write(
  self: Process,
  kind: number,
  rule: number,
  cause: EventIndex,
  fields?: readonly number[],
): EventIndex {
  return self.context.write(FIRST_CONSUMER_SUBJECT + self.host.index, kind, rule, cause, fields)
}

/**
 * Records a step of a task, and returns the task for the next step. If the step is later than it was due, the event
 * says why: its cause is the end of a pause or cut link if that came after the task, and its rule is PROCESSING if a
 * batch was in the way.
 */
export function writeStep(
  self: Process,
  kind: number,
  rule: number,
  task: ConsumerTask,
  fields?: readonly number[],
): ConsumerTask {
  const { now } = self.context
  const isLate = task.at < now
  // Of two events, the later one has the higher index.
  const cause = isLate ? Math.max(task.event, self.host.healedEvent) : task.event
  const waitedForBatch = isLate && self.batchEndsAt > task.at
  const event = write(self, kind, waitedForBatch ? PROCESSING : rule, cause, fields)
  return { event, at: now }
}

/** Records that the consumer handles a response. Returns the task for what follows from it. */
export function writeResponse(self: Process, response: GroupResponse, rule: number): ConsumerTask {
  const { request, error } = response
  // The cause is the latest of three events: what the coordinator reports, the request, and the end of a pause or cut
  // link, for which older news had to wait.
  const cause = Math.max(response.cause, request.event, self.host.healedEvent)
  // The news has waited for a batch if the response lay in the inbox during one (`inboxWaited`). Without a heartbeat
  // thread, it also has if it is older than the end of the last long batch, because the consumer could not ask.
  const wasMissedInBatch = !self.context.world.behavior.heartbeatThread && cause < self.batchDoneEvent
  const waitedForBatch = self.inboxWaited || wasMissedInBatch
  const event = write(self, RESPONSE, waitedForBatch ? PROCESSING : rule, cause, [word(request.api), word(error)])
  // The timeline merges routine heartbeat intervals, but keeps the one that has brought this news.
  if (rule === HEARTBEAT_INTERVAL) self.stopwatches?.heartbeat.keepLast(event)
  return { event, at: self.context.now }
}

/** Records what the consumer does, and which partitions it reads, if either has changed. */
export function reportActivity(self: Process, rule: number, cause: EventIndex): void {
  const activity = findActivity(self)
  if (activity !== self.activity) write(self, ACTIVITY, rule, cause, [word(activity)])
  self.activity = activity

  // It does not count as reading while it is unsure whether its session has expired.
  const isReading = activity === 'polling' && !self.unconfirmedExpiry
  const partitions = isReading ? readable(self) : NO_PARTITIONS
  if (!areSamePartitions(partitions, self.reading)) {
    write(self, READING, rule, cause, partitions)
    self.context.progress?.noteReading(self.reading, partitions)
  }
  self.reading = partitions
}

function findActivity(self: Process): ConsumerActivity {
  if (!self.running) return 'down'
  if (self.host.paused) return 'paused'
  // `stalledBy` is the fault that makes commitSync() take long.
  if (self.stalledBy) return 'committing'
  if (self.longBatchEvent !== NO_EVENT) return 'processing'
  // Otherwise it is joining, waiting or polling.
  return self.standing
}

function areSamePartitions(first: readonly number[], second: readonly number[]): boolean {
  return first.length === second.length && first.every((partition, index) => partition === second[index])
}

/** Sends a request as a step of a task, and returns its event. */
export function sendRequest(self: Process, api: GroupApi, rule: number, task: ConsumerTask): EventIndex {
  const requestEvent = writeStep(self, REQUEST, rule, task, [word(api)]).event
  self.context.send(requestOf(self, api, requestEvent))
  return requestEvent
}

/** Creates a request with the current membership. A routine one, such as a periodic heartbeat, has no event. */
export function requestOf(
  self: Process,
  api: GroupApi,
  event: EventIndex = NO_EVENT,
  offsets?: GroupRequest['offsets'],
): GroupRequest {
  const { host, member, generation } = self
  const owned = api === 'ConsumerGroupHeartbeat' ? listHeldPartitions(self) : self.owned
  // `incarnation` changes with each restart or lost membership, so that responses to older requests can be ignored.
  return { api, consumer: host.index, incarnation: host.incarnation, member, generation, owned, event, offsets }
}

/**
 * Returns the partitions that the coordinator must not pass on to another member. Those are the ones that this member
 * has not acknowledged as revoked, and the ones that it can still take over.
 */
function listHeldPartitions({ owned, assignment, reconciliation }: Process): readonly number[] {
  // A reconciliation is the move from the `former` assignment to a new one. `assignment` is one that has not been
  // started.
  const held = reconciliation ? union(reconciliation.former, reconciliation.partitions) : owned
  return assignment ? union(held, assignment.partitions) : held
}
