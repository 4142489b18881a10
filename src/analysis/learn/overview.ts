// The picture that opens the course: where each timeout applies.

import type { Component } from '../../base/kafka/settings/types.ts'

export type Timeout = {
  readonly key: string
  readonly component: Component
  /** What it limits. */
  readonly limits: string
}

export type Area = { readonly id: string; readonly title: string; readonly timeouts: readonly Timeout[] }

const of = (component: Component, rows: readonly (readonly [key: string, limits: string])[]): Timeout[] =>
  rows.map(([key, limits]) => ({ key, component, limits }))

/** The 4 parts of a cluster, and the paths to the brokers. */
export const areas: readonly Area[] = [
  {
    id: 'producer',
    title: 'Producer',
    timeouts: of('producer', [
      ['max.block.ms', 'a call of send()'],
      ['linger.ms', 'the wait for more records'],
      ['delivery.timeout.ms', 'all attempts for a record'],
    ]),
  },
  {
    id: 'produce',
    title: 'Producer to broker',
    timeouts: of('producer', [
      ['socket.connection.setup.timeout.ms', 'opening a connection'],
      ['request.timeout.ms', 'the wait for a response'],
    ]),
  },
  {
    id: 'brokers',
    title: 'Brokers',
    timeouts: [
      ...of('topic', [['replica.lag.time.max.ms', 'how long a follower may lag in the ISR']]),
      ...of('cluster', [['broker.session.timeout.ms', 'the time without a heartbeat to the controller']]),
    ],
  },
  {
    id: 'heartbeat',
    title: 'Consumer to coordinator',
    timeouts: of('group', [
      ['heartbeat.interval.ms', 'the time between heartbeats'],
      ['session.timeout.ms', 'the time without a heartbeat'],
    ]),
  },
  {
    id: 'consumer',
    title: 'Consumer',
    timeouts: of('group', [['max.poll.interval.ms', 'the time between calls of poll()']]),
  },
  {
    id: 'controllers',
    title: 'Controllers (KRaft)',
    timeouts: of('controller', [
      ['controller.quorum.fetch.timeout.ms', 'the time without a Fetch response'],
      ['controller.quorum.election.timeout.ms', 'one attempt at an election'],
      ['controller.quorum.request.timeout.ms', 'the wait for a response'],
    ]),
  },
]
