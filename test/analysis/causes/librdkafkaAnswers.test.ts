// What `run` says about scenario files with a librdkafka client.

import { expect, test } from 'vitest'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'
import { runOf } from '../../support/run.ts'

const client = 'librdkafka'

const answerTo = async (file: object): Promise<string> => (await command('run -', JSON.stringify(file))).stdout

test.each([
  [{ client, config: { 'socket.nagle.disable': true } }, 'not simulated'],
  [{ client, config: { consumer: { 'queued.min.messages': 10 } } }, 'not simulated'],
  [{ client, config: { 'socket.keepalive.enabel': true } }, 'not known'],
  [{ config: { 'socket.nagle.disable': true } }, 'not known'],
  [{ clients: { producer: client }, config: { consumer: { 'socket.nagle.disable': true } } }, 'not known'],
])('the setting of %j is %s', (variant, words) => {
  const warnings = []
  const file = { lab: 'failover', world: { workload: { consumers: 1 } }, variants: [variant] }
  parse(file, { onWarning: (warning) => warnings.push(warning.what) })
  expect(warnings).toEqual([`This setting is ${words} and is ignored.`])
})

test('reads wait as long for a leader, whenever the consumer ends its session meanwhile', () => {
  const faults = [0, 1, 2].map((node) => ({ kind: 'kill', node, at: '10 s', until: '80 s' }))
  const workload = { partitions: 2, replicas: 3, consumers: 1, rate: '2/s' }
  const variants = [{}, { client }, { client, config: { consumer: { 'session.timeout.ms': 10_000 } } }]
  const run = runOf(parse({ lab: 'failover', until: '180 s', world: { workload, faults }, variants }))
  const [ofJava, ...others] = variants.map((_, variant) =>
    waitsIn(run, variant)
      .find(({ measure }) => measure === 'readGap')
      .parts.filter(({ rule }) => rule.id === 'no leader')
      .map(({ from, to }) => to - from),
  )
  expect(ofJava[0]).toBeGreaterThan(60_000)
  expect(others).toEqual([ofJava, ofJava])
})

test('a producer without retries gets a longer message timeout', async () => {
  const answer = await answerTo({
    lab: 'failover',
    until: '60 s',
    world: { workload: { partitions: 3, rate: '5/s' }, faults: [{ kind: 'kill', node: 0, at: '5 s', until: '30 s' }] },
    variants: [{ client, config: { acks: 1, retries: 0, 'message.timeout.ms': 5000 } }],
  })
  expect(answer).toMatch(/What to set.*message\.timeout\.ms=\d+.*Verified/s)
})

test('a backoff that only fills the time until records expire is no cause', async () => {
  const answer = await answerTo({
    lab: 'requests',
    until: '1 min',
    world: {
      faults: [{ kind: 'stop', node: 0, at: '500 ms', until: '20.5 s' }],
      workload: { partitions: 1, calls: [{ what: 'send', count: 10, every: '1 s' }] },
    },
    variants: [{ client, config: { 'message.timeout.ms': 5000, 'linger.ms': 20 } }],
  })
  expect(answer).toContain('Broker 1 is down, so its host refuses each connection.')
  expect(answer).toContain('Cause (setting): message.timeout.ms\n')
})
