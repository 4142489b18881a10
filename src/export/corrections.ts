// The corrected rules that changed results, oldest first. A result check stores the length of this list, so only append.

import type { Scenario, Workload } from '../scenario/scenario.ts'

type Correction = {
  readonly id: string
  /** What the simulation does now, in sentences for users. */
  readonly text: string
  /** The labs whose results can change. */
  readonly labs: readonly string[]
  /** Defaults to all workloads of these labs. */
  readonly workloads?: readonly Workload['kind'][]
}

export const corrections: readonly Correction[] = [
  {
    id: 'close-and-idle-node',
    text: 'A closed connection does not end the next poll. Up to Kafka 2.2, a client chooses the first idle connected broker. In 0.8.2, metadata without brokers fails the update.',
    labs: ['client', 'requests'],
  },
  {
    id: 'new-topic',
    text: 'Before Kafka 2.5, a producer skips the metadata backoff only when it adds a topic.',
    labs: ['requests'],
    workloads: ['produce'],
  },
  {
    id: 'first-update-and-address',
    text: 'From Kafka 0.10.2, send() to a new topic requests metadata immediately. Before 2.1, a client uses only the first address of a host.',
    labs: ['client', 'requests'],
  },
  {
    id: 'calls',
    text: 'An admin client rebootstraps, and a failed call clears the deadline of its broker. A new consumer requests metadata immediately.',
    labs: ['requests'],
    workloads: ['admin', 'consumer'],
  },
  {
    id: 'no-margin-without-leader',
    text: 'A quorum that ends without a working leader has no margin. Its result is the time without a leader.',
    labs: ['quorum'],
  },
  {
    id: 'close-ends-memory-wait',
    text: 'From Kafka 2.4.1, close() ends the wait of send() for buffer memory.',
    labs: ['requests'],
    workloads: ['produce'],
  },
  {
    id: 'end-of-pause',
    text: 'A paused quorum node resumes after the other faults of that millisecond, and after the Fetch waits that end in it.',
    labs: ['quorum'],
  },
  {
    id: 'one-request-at-a-time',
    text: 'A broker serves 1 request per connection at a time. This matters only if its response time is above 0.',
    labs: ['client', 'requests'],
  },
  {
    id: 'default-idle-timeout',
    text: 'From Kafka 0.9, a client closes an idle connection after the default of connections.max.idle.ms. That is 9 min, or 5 min in an admin client.',
    labs: ['client', 'requests'],
  },
  {
    id: 'steps-of-a-rebalance',
    text: 'With the consumer protocol, each step of a reconciliation takes a poll. From Kafka 3.2, a classic consumer with auto-commit joins in the poll after its commit. The handover of an assignment has no random delay.',
    labs: ['groups'],
  },
  {
    id: 'skipped-poll-event',
    text: 'From Kafka 4.2, with the consumer protocol and a backlog, only every second poll restarts the poll timer.',
    labs: ['groups'],
  },
  {
    id: 'reading-without-the-group',
    text: 'Before Kafka 2.5, a consumer reads nothing during a rebalance or without a coordinator. From 2.0, commitSync() throws after default.api.timeout.ms.',
    labs: ['groups'],
  },
  {
    id: 'group-timers',
    text: 'From Kafka 0.11, a heartbeat is late only during a batch. From 2.1.1, a new member waits for at most 5 min. A missing SyncGroup removes a member only from 2.8.1.',
    labs: ['groups'],
  },
  {
    id: 'sticky-assignors',
    text: 'The sticky assignors hand out free partitions in the same order as in Kafka.',
    labs: ['groups'],
  },
  {
    id: 'pre-vote-at-start',
    text: 'From Kafka 4.0, a follower of a stable leader rejects pre-votes from the start of the run, because it has already fetched.',
    labs: ['quorum'],
  },
  {
    id: 'lag-after-backlog',
    text: 'No time is skipped before a group has worked off its last large batches. With a backlog, the growth of the lag is that of the second half of the run.',
    labs: ['groups'],
  },
]

/** The corrections after the first `revision` ones that can change a scenario's results. */
export const correctionsSince = (revision: number, { lab, world }: Scenario): readonly Correction[] =>
  corrections
    .slice(revision)
    .filter(({ labs, workloads }) => labs.includes(lab) && (workloads?.includes(world.workload.kind) ?? true))
