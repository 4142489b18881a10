// The entries of the two clients' tables of explanations that no first edit of an example reaches.

import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { editedPreset } from '../../support/run.ts'

const SETUP = 'socket.connection.setup.timeout.ms'
const REQUEST = 'request.timeout.ms'

// biome-ignore format: a case is one line.
const cases: [preset: string, variant: number, values: object, words: string, measure?: string][] = [
  ['two-dead-of-three', 0, {}, 'gives up after 131 s. The client can then pick the same broker again.'],
  ['two-dead-of-three', 1, { [SETUP]: 3000 }, 'If a broker does not answer within 3 s, the client tries the next one.'],
  ['two-dead-of-three', 1, { tcp_syn_retries: 1 }, 'before the client’s setup timeout of 10 s can expire'],
  ['two-dead-of-three', 1, { firstBroker: 3 }, 'The client tries broker 3 first, which responds.'],
  ['two-dead-of-three', 0, {}, 'send() waits for metadata until max.block.ms=60000 expires', 'blocked'],
  ['two-dead-of-three', 1, { firstBroker: 3, latency: 2000 }, 'It spends the time on round trips of 4 s each.'],
  ['refused-or-silent', 1, { 'fault.2.length': 3600 }, 'The broker is back at 3.6 s, and the kernel’s next retry connects at 4 s.'],
  ['rolling-restart', 0, {}, 'gets through after the fault ends at 15 s'],
  ['rolling-restart', 3, {}, 'Only TCP keepalive finds out', 'leader'],
  ['backoff-growth', 0, {}, 'stays at reconnect.backoff.ms=50', 'attempts'],
  ['tls-stall', 0, {}, 'the TLS or SASL handshake never completes'],
  ['rebootstrap', 0, {}, 'never returns to its bootstrap servers'],
  ['rebootstrap', 3, {}, 'returns to its bootstrap servers (metadata.recovery.rebootstrap.trigger.ms=300000)'],
  ['draft-against-shipped', 0, {}, 'the client gives up on a broker that would answer'],
  ['draft-against-shipped', 1, {}, 'The client doubles that timeout after each failure'],
  ['starved', 0, {}, 'The client picks broker 1 for every attempt'],
  ['fan-out', 0, {}, 'It also connects to other brokers'],
  ['unanswered-request', 1, { latency: 500 }, 'The broker fails before the connection is open, so no request is sent.'],
  ['mute-broker', 1, { [REQUEST]: 5000 }, 'Each of the 2 attempts waits for a response'],
  ['mute-broker', 1, { retries: 0 }, 'The producer has its own limit.'],
  ['retries-add-up', 0, { retries: 2 }, 'Each of the 3 attempts waits for a response'],
  ['duplicates', 0, { [REQUEST]: 60_000 }, 'The response arrives after 39 s, within the 60 s timeout, so the producer does not retry.'],
  ['idle-connection', 0, { [REQUEST]: 60_000 }, 'late, because it checks only when its network poll returns'],
  ['broker-closes-idle', 0, {}, 'The broker closes the idle connection'],
  ['wrong-advertised-address', 0, {}, 'a wrong address (advertised.listeners)'],
  ['tls-mismatch', 0, {}, 'Only one side uses TLS'],
  ['fast-producer', 0, {}, 'Records arrive faster than the broker answers'],
  ['broker-new-address', 0, {}, 'keeps trying the old one'],
  ['broker-new-address', 1, {}, 'The producer looks up its name again'],
  ['late-answer', 2, {}, 'the other requests on that connection fail too'],
  ['leader-moves', 2, {}, 'rejects the record with NOT_LEADER_OR_FOLLOWER. The producer sends the record again'],
  ['until-tcp-gives-up', 0, {}, 'The producer relies on TCP to notice a failure.'],
  ['close-in-flight', 2, {}, 'When the timeout of close() expires', 'blocked'],
  ['no-coordinator', 0, {}, 'The group has no coordinator'],
]

test.each(cases)('%s explains variant %i with %o: %s', (preset, variant, values, words, measure) => {
  const scenario = editedPreset(preset, values)
  const run = runScenario(variantAlone(scenario, variant))
  expect(writtenExplanationOf(run, 0, measure ?? chooseMainMeasure(run))?.text).toContain(words)
})

const runRequests = (world, config) =>
  runScenario(fromValue({ lab: 'requests', seed: 1, until: 60_000, world, variants: [{ config }] }).scenario)

const sendsAt = (...times: number[]) => ({ partitions: 1, calls: times.map((at) => ({ what: 'send', at })) })

test.each([
  [true, [0, 10_000]],
  [false, [10_000]],
])('send() blocks because the producer has forgotten its topic: %s', (hasForgotten, times) => {
  const faults = [{ kind: 'stop', node: 0, at: 3000, until: 30_000 }]
  const run = runRequests({ nodes: 1, jitter: true, faults, workload: sendsAt(...times) }, { 'max.block.ms': 2000 })
  expect(run.readings[0].failed.value).toBe(1)
  for (const measure of ['failed', 'blocked'])
    expect(writtenExplanationOf(run, 0, measure).text.includes('has forgotten the topic')).toBe(hasForgotten)
})

test('a retriable error that uses up the retries is named, even if another error ends most records', () => {
  const faults = [{ kind: 'answer error', error: 'NOT_ENOUGH_REPLICAS', node: 0, at: 1000, until: 21_000 }]
  const workload = { partitions: 1, calls: [{ what: 'send', at: 500, count: 40, every: 200 }] }
  const { text } = writtenExplanationOf(runRequests({ nodes: 1, faults, workload }, { retries: 10 }), 0, 'failed')
  expect(text).toMatch(/8 attempts with NOT_ENOUGH_REPLICAS.*uses up a retry.*OUT_OF_ORDER_SEQUENCE_NUMBER.*retries=10/)
})
