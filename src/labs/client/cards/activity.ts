// What a client does for its application, and what that waits for. Times are in ms.

import { memoize } from '../../../base/core/memoize.ts'
import { errorPhrase, isError } from '../../../base/kafka/vocabulary.ts'
import type { Activity, ActivityState } from '../../../drawing/cluster/cluster.ts'
import { ascending } from '../../../drawing/cluster/history.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import { QUEUED_RECORD } from '../../shared/client/results/blockedCall.ts'
import { type Client, type ClientWait, RETRY_WITHIN_MS } from './client.ts'
import { nameWaitTarget } from './clientCard.ts'

export const activityOf = (client: Client): Activity => ({
  name: client.world.producer ? 'Writes' : 'Calls',
  changes: () => changesOf(client),
  stateAt: (at) => stateAt(client, at),
})

function stateAt(client: Client, at: number): ActivityState {
  const wait = client.waitAt(at)
  const { call, queues, connection, timers } = wait
  const waiting = (says: string, since: number): ActivityState => {
    // The end of a backoff only starts another attempt, and a broker's kernel that gives up tells nobody.
    const { network, remote } = timers
    const timer = firstToExpire([
      timers.call,
      timers.records,
      timers.kernel,
      network?.id.endsWith('backoff') ? undefined : network,
      remote?.isInterval && remote,
    ])
    const reason = `The ${client.role} ${reasonOf(client, wait, at)}.`
    return { label: 'waits', tone: timer?.owner ?? 'pending', says, wait: { since, reason, timer } }
  }
  if (queues.length > 0) return waiting('The oldest record has waited', queues[0].since)
  if (call) return waiting(`${call.name} has waited`, call.since)
  if (connection && !client.world.producer && client.calls.at(at).ended?.outcome !== 'metadata')
    return waiting(
      'The client has waited',
      client.calls.at(at).ended ? 0 : (connection.unusableSince ?? Math.min(connection.since, connection.heardAt)),
    )
  return outcomeAt(client, at)
}

function reasonOf(client: Client, { call, queues, connection }: ClientWait, at: number): string {
  const queue = queues.at(0)
  if (queue && (queue.obstacle || (queue.host >= 0 && queue.host !== connection?.host)))
    return `waits for ${nameWaitTarget(client, queue)}`
  if (!connection) return `waits for ${call?.waitsFor ?? 'its next attempt'}`
  if (client.isFailing(connection, at)) return `cannot connect to ${connection.broker}`
  return `waits for ${connection.phase === 'open' ? 'a response from' : 'a connection to'} ${connection.broker}`
}

function outcomeAt({ calls, queues, role }: Client, at: number): ActivityState {
  const { ended, isClosed } = calls.at(at)
  const exception = queues.map((each) => each.at(at).exception).find(Boolean)
  if (isClosed) return { label: 'closed', tone: 'plain', says: 'The producer is closed' }
  if (exception) return { label: 'records fail', tone: 'failed', says: `Records fail with ${errorPhrase(exception)}` }
  if (queues.length > 0) return { label: 'working', tone: 'healthy', says: 'No record is delayed' }
  if (ended && isError(ended.outcome))
    return { label: 'failed', tone: 'failed', says: `${ended.name} has failed with ${errorPhrase(ended.outcome)}` }
  const says = ended && ended.name !== QUEUED_RECORD ? `${ended.name} has returned` : `The ${role} does not wait`
  return { label: 'working', tone: 'healthy', says }
}

/** Each instant at which something that `waitAt` reads can change. */
function* candidatesOf({
  calls,
  queues,
  connections,
  shownAfter,
  overdueAfter,
  source,
  world,
}: Client): Generator<number> {
  for (const { times } of [calls, ...queues, ...connections]) yield* times
  for (const { blocked } of calls.states) if (blocked) yield blocked.since + shownAfter.record
  for (const { states } of queues) for (const { since } of states) yield since + shownAfter.record
  for (const { states } of connections)
    for (const { since, backoffEndsAt } of states) yield* [since + overdueAfter, backoffEndsAt + RETRY_WITHIN_MS]
  for (const { at, until } of world.faults) yield* [at, until]
  for (const { periods } of source.timers)
    for (const { armedAt, deadline, endedAt, knownDeadlines = [] } of periods)
      yield* [
        armedAt,
        endedAt,
        ...[armedAt + overdueAfter, deadline, ...knownDeadlines.flatMap((each) => [each.at, each.deadline])].filter(
          (at) => at < endedAt,
        ),
      ]
}

const changesOf = memoize((client: Client): number[] => {
  let last = ''
  return ascending(candidatesOf(client)).filter((at) => {
    if (at > client.source.trace.until) return false
    const { label, wait } = stateAt(client, at)
    const before = last
    last = `${label} ${wait?.since} ${wait?.timer?.id} ${wait?.timer?.deadline}`
    return last !== before
  })
})
