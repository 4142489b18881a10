// This lesson builds the producer's figure (figures/figures.ts) in the order in which Kafka got its timeouts. Each step
// adds one lane. The runs have the figure's situations, and a fixed length, so that the axis stays from step to step.

import { assert } from '../../../base/core/assert.ts'
import { figures } from '../figures/figures.ts'
import { type Lesson, type LessonScene, type LessonStep, TAUGHT_KERNEL } from '../lesson.ts'

const sending = (...times: number[]): object => ({
  kind: 'produce',
  partitions: 1,
  topicKnown: false,
  calls: times.map((at) => ({ what: 'send', at })),
})
const cluster = { nodes: 1, latency: 50, kernel: TAUGHT_KERNEL }
const mute = { kind: 'mute', node: 0, at: 1000, answers: 'all but PRODUCE' }
const failing = { ...cluster, workload: sending(0, 2000), faults: [mute] }
const current = { kafka: '4.4' }

function sceneOf(situation: string, until: string, ...releases: readonly string[]): LessonScene {
  const world = figures.find(({ id }) => id === 'producer')?.situations.find(({ id }) => id === situation)?.world
  assert(world !== undefined, `the producer's figure has no situation ${situation}`)
  return {
    scenario: { lab: 'requests', until, world, variants: releases.map((kafka) => ({ kafka })) },
    moments: { called: 'ASKED, #2' },
  }
}

const healthy: LessonScene = {
  scenario: { lab: 'requests', until: 800, world: { ...cluster, workload: sending(0) }, variants: [current] },
  moments: { acknowledged: 'RECEIVE, PRODUCE' },
}
const onlyKernel = sceneOf('offline', '1000 s', '0.8.2')
const [withRequest, withRetries, withSetup, newest] = ['0.9', '2.1', '2.7', '4.4'].map((kafka) =>
  sceneOf('offline', '150 s', kafka),
)
const noMetadata = sceneOf('offline-at-start', '150 s', '4.4')
const both = { ...sceneOf('offline', '1000 s', '0.8.2', '4.4'), picture: { timers: ['delivery', 'tcp-retries'] } }
const task: LessonScene = {
  scenario: {
    lab: 'requests',
    until: '65 s',
    world: {
      ...failing,
      jitter: true,
      faults: [
        { ...mute, until: 26_000 },
        { ...mute, on: false },
      ],
    },
    variants: [current],
  },
}

/** The ids of the figure's timers, in the order in which they are added. */
const ORDER = ['tcp-retries', 'request', 'retry-backoff', 'syn-retries', 'setup', 'delivery', 'linger', 'max-block']

const upTo = (timer: string): string[] => ORDER.slice(0, ORDER.indexOf(timer) + 1)
const adding = (timer: string): Pick<LessonStep, 'figure'> => ({ figure: { timers: upTo(timer), selected: timer } })

export const record: Lesson = {
  id: 'record',
  title: 'The life of a record',
  settings: ['max.block.ms', 'linger.ms', 'request.timeout.ms', 'delivery.timeout.ms'],
  picture: { measure: 'slowest', timers: ['request', 'delivery'] },
  steps: [
    {
      scene: healthy,
      at: 'acknowledged',
      messages: ['Metadata', 'Produce'],
      text: '`send()` queues a record, and returns. Your callback runs when the broker acknowledges it.',
      expected: ['v1.failed = 0'],
    },
    {
      scene: onlyKernel,
      ...adding('tcp-retries'),
      text: 'The broker [goes offline|fault]. The Java producer of Kafka 0.8.2 has no request timeout. The kernel resends, and gives up after {v1.slowest} ([`tcp_retries2`|kernel]).',
      expected: ['v1.failed = 1', 'v1.slowest > 900 s'],
    },
    {
      scene: withRequest,
      ...adding('request'),
      text: 'Kafka 0.9 added [`request.timeout.ms`|setting] (KIP-19). After {v1.request.timeout.ms} without a response, the producer gives up on the request and closes the connection.',
      expected: ['v1.slowest ~ v1.request.timeout.ms'],
    },
    {
      scene: withRetries,
      at: 'called + v1.request.timeout.ms + 5 s',
      ...adding('retry-backoff'),
      text: 'Since Kafka 2.1, `retries` is practically unlimited by default. The producer waits for [`retry.backoff.ms`|setting] before each retry. Each retry has its own request timeout.',
      expected: ['v1.retries > 1000000'],
    },
    {
      scene: withRetries,
      at: 'called + 95 s',
      ...adding('syn-retries'),
      text: 'This retry first needs a new connection. The request timeout does not cover connecting, so the producer waits until the kernel gives up ([`tcp_syn_retries`|kernel]).',
    },
    {
      scene: withSetup,
      at: 'called + 95 s',
      ...adding('setup'),
      text: 'Kafka 2.7 added the [setup timeout|setting] (KIP-601), which limits each attempt to connect. It is {v1.socket.connection.setup.timeout.ms} at first, and grows after failed attempts.',
    },
    {
      scene: newest,
      at: 'called + 25 s',
      figure: { timers: upTo('setup') },
      text: 'Now the producer is Kafka 4.4 with default settings. The broker stays [offline|fault].',
      prediction: {
        prompt: 'When does the next record fail?',
        timer: 'delivery',
        showsAt: 'called + v1.slowest + 1 s',
        choices: [
          {
            label: 'After {v1.request.timeout.ms}, the request timeout',
            when: 'v1.slowest ~ v1.request.timeout.ms',
            why: 'The request timeout limits only one attempt to send the record. The producer then tries again, and your application sees no error.',
          },
          {
            label: 'After {v1.max.block.ms}, max.block.ms',
            when: 'v1.slowest ~ v1.max.block.ms',
            why: '`max.block.ms` limits only the call of `send()`. That call has already returned.',
          },
          {
            label: 'After {v1.slowest}, the record’s own time limit',
            when: 'v1.slowest ~ v1.delivery.timeout.ms',
            why: 'Each record has a total time limit, which does not depend on the number of attempts.',
          },
          {
            label: 'Never, because retries are unlimited',
            when: 'v1.failed = 0',
            why: 'The number of retries is practically unlimited by default, but their total time is limited.',
          },
        ],
      },
    },
    {
      scene: newest,
      ...adding('delivery'),
      text: '[`delivery.timeout.ms`|setting] (Kafka 2.1, KIP-91) limits the total time of all attempts, connections and backoffs. A retry does not restart it.',
      expected: ['v1.failed = 1', 'v1.slowest ~ v1.delivery.timeout.ms'],
    },
    {
      scene: newest,
      ...adding('linger'),
      text: 'The delivery timeout also covers [`linger.ms`|setting], the wait for more records. So the timeout must be at least `linger.ms` plus `request.timeout.ms`.',
    },
    {
      scene: newest,
      ...adding('max-block'),
      text: '[`max.block.ms`|setting] limits how long `send()` waits for metadata or memory. The delivery timeout starts only after that wait.',
    },
    {
      scene: noMetadata,
      ...adding('max-block'),
      text: 'Here the broker is [offline from the start|fault]. After {v1.slowest}, `send()` returns without throwing. Only its future and its callback get the error.',
      expected: ['v1.failed = 1', 'v1.slowest = v1.max.block.ms'],
    },
    {
      scene: both,
      text: 'In Kafka 0.8.2, the record fails after {v1.slowest}, when the [kernel|kernel] gives up. Today, a [setting|setting] limits the wait to {v2.slowest}.',
      expected: ['v1.failed = 1', 'v2.slowest ~ v2.delivery.timeout.ms'],
    },
    {
      scene: task,
      text: 'Your turn. Records must survive a short outage. In a long outage, the application must get an error within a minute.',
      task: {
        inputs: ['delivery.timeout.ms', 'request.timeout.ms'],
        checks: [
          ['If the broker never recovers, the record fails within about 60 s', 'slowest <= 61 s with fault 2', 140_000],
          ['In an outage of 25 s, no record fails', 'failed = 0 with fault 1', 140_000],
        ],
        solution: { 'delivery.timeout.ms': '45 s' },
      },
    },
    {
      scene: newest,
      figure: { timers: ORDER },
      text: '',
      summary: [
        '`max.block.ms` limits the call of `send()`.',
        '`request.timeout.ms` limits one attempt.',
        '`delivery.timeout.ms` limits all attempts together.',
      ],
    },
  ],
}
