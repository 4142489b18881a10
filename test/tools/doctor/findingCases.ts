// Configurations whose findings have runs, for each check of each lab.

import fc from 'fast-check'
import type { ConfigComponent } from '../../../src/base/kafka/verdicts/types.ts'
import { SEED } from '../../support/propertySeed.ts'

export type FindingCase = readonly [component: ConfigComponent, kafka: string, given: string]

// biome-ignore format: one line a case
export const writtenCases: readonly FindingCase[] = [
  ['producer', '4.4', 'acks=all request.timeout.ms=30000 delivery.timeout.ms=31000 linger.ms=20 max.block.ms=5000'],
  ['producer', '4.4', 'delivery.timeout.ms=30000 max.block.ms=5000 retries=3'],
  ['producer', '2.6', 'retries=0 acks=1 min.insync.replicas=2'],
  ['producer', '3.9', 'delivery.timeout.ms=30000 enable.idempotence=false'],
  ['producer', '4.4', 'acks=1 connections.max.idle.ms=900000 reconnect.backoff.ms=1000 retry.backoff.ms=5000'],
  ['producer', '4.4', 'socket.connection.setup.timeout.ms=200 socket.connection.setup.timeout.max.ms=200'],
  ['producer', '4.4', 'request.timeout.ms=30'],
  ['admin', '4.4', 'default.api.timeout.ms=5000 request.timeout.ms=5000'],
  ['consumer', '4.4', 'session.timeout.ms=10000 heartbeat.interval.ms=8000 max.poll.interval.ms=30000'],
  ['consumer', '4.4', 'session.timeout.ms=120000 heartbeat.interval.ms=45000'],
  ['consumer', '4.4', 'session.timeout.ms=5000 heartbeat.interval.ms=1000'],
  ['consumer', '4.4', 'sesion.timeout.ms=120000'],
  ['consumer', '4.4', 'sesion.timeout.ms=5000'],
  ['broker', '4.4', 'process.roles=broker,controller controller.quorum.fetch.timeout.ms=400'],
  ['broker', '3.9', 'process.roles=broker,controller controller.quorum.fetch.timeout.ms=800'],
  ['broker', '3.9', 'process.roles=broker,controller controller.quorum.fetch.timeout.ms=2000'],
  ['broker', '4.4', 'process.roles=broker,controller controller.quorum.fetch.timeout.ms=60000'],
  ['broker', '4.4', 'broker.session.timeout.ms=60000 replica.lag.time.max.ms=120000'],
  ['broker', '4.4', 'broker.session.timeout.ms=3000'],
  ['topic', '4.4', 'replication.factor=3 min.insync.replicas=1 unclean.leader.election.enable=true'],
  ['topic', '4.4', 'replication.factor=2 min.insync.replicas=2'],
  ['topic', '4.4', 'replication.factor=1'],
]

const times = fc.constantFrom(50, 700, 3000, 8000, 20_000, 45_000, 150_000)
const keysOf = {
  producer: ['max.block.ms', 'request.timeout.ms', 'delivery.timeout.ms', 'socket.connection.setup.timeout.ms'],
  consumer: ['session.timeout.ms', 'heartbeat.interval.ms', 'max.poll.interval.ms', 'default.api.timeout.ms'],
  broker: ['broker.session.timeout.ms', 'broker.heartbeat.interval.ms', 'controller.quorum.fetch.timeout.ms'],
} as const

const anyCase = fc.constantFrom('producer', 'consumer', 'broker').chain((component) =>
  fc.tuple(
    fc.constant(component),
    fc.constantFrom('3.5', '3.9', '4.4'),
    fc.dictionary(fc.constantFrom(...keysOf[component]), times, { minKeys: 1, maxKeys: 3 }).map((given) =>
      Object.entries(given)
        .map((pair) => pair.join('='))
        .join(' '),
    ),
  ),
)

export const generatedCases = (numRuns: number): FindingCase[] => fc.sample(anyCase, { numRuns, seed: SEED })

const librdkafkaValues = {
  producer: {
    'message.timeout.ms': [30, 3000, 8000, 30_000, 90_000],
    'socket.timeout.ms': [3000, 20_000, 120_000],
    'request.timeout.ms': [3000, 45_000],
    'queue.buffering.max.ms': [0, 20],
    acks: [0, 1, 'all'],
    retries: [0, 3],
  },
  consumer: {
    'session.timeout.ms': [45, 3000, 8000, 20_000],
    'heartbeat.interval.ms': [1000, 9000, 50_000],
    'socket.timeout.ms': [30, 20_000],
  },
}

export const anyLibrdkafkaCase = fc.constantFrom('producer', 'producer', 'consumer').chain((component) => {
  const lines = Object.entries(librdkafkaValues[component]).map(([key, values]) =>
    fc.constantFrom(...values.map((value) => `${key}=${value}`)),
  )
  const some = fc.tuple(...lines).chain((all) => fc.subarray(all, { minLength: 1, maxLength: 3 }))
  return some.map((given) => [component, given.join(' ')] as const)
})

export const generatedLibrdkafkaCases = (numRuns: number) => fc.sample(anyLibrdkafkaCase, { numRuns, seed: SEED })
