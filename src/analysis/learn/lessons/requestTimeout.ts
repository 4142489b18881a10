// The lesson on KIP-19. Its broker goes offline as in the example of that KIP.

import { type Lesson, type LessonScene, TAUGHT_KERNEL } from '../lesson.ts'

const REQUEST = 'request.timeout.ms'

const cluster = { nodes: 1, latency: 1, kernel: TAUGHT_KERNEL }
const offline = { kind: 'black hole', node: 0, at: 1000 }
const send = (at: number): object => ({ what: 'send', at })
const calling = (...calls: readonly object[]): object => ({ kind: 'produce', partitions: 1, calls })

function outageOf(variants: readonly object[], ...laterCalls: readonly object[]): LessonScene {
  const world = { ...cluster, workload: calling(send(0), send(2000), ...laterCalls), faults: [offline] }
  return { scenario: { lab: 'requests', until: '1000 s', world, variants }, moments: { called: 'ASKED, #2' } }
}

const healthy: LessonScene = {
  scenario: {
    lab: 'requests',
    until: 800,
    world: { ...cluster, latency: 50, workload: calling(send(0)) },
    variants: [{ kafka: '4.4' }],
  },
  moments: { acknowledged: 'RECEIVE, PRODUCE' },
}
const before = outageOf([{ kafka: '0.8.2' }])
const both = outageOf([{ kafka: '0.8.2' }, { kafka: '0.9' }])

const blocked = { picture: { measure: 'blocked' } }
const close = { what: 'close', at: 2000 }
const closing = { ...outageOf([{ kafka: '0.8.2' }, { kafka: '0.9' }], close), ...blocked }
const closingToday = {
  ...outageOf([{ kafka: '0.9' }, { kafka: '4.4' }], close),
  picture: { measure: 'blocked', timers: ['request', 'delivery'] },
}

const task: LessonScene = {
  scenario: {
    lab: 'requests',
    until: '40 s',
    world: {
      ...cluster,
      workload: calling(send(0), send(2000)),
      faults: [offline, { kind: 'pause', node: 0, at: 1000, until: 7000, on: false }],
    },
    variants: [{ kafka: '0.9' }],
  },
}

export const requestTimeout: Lesson = {
  id: 'request-timeout',
  title: 'A request without a response',
  settings: [REQUEST],
  picture: { measure: 'slowest', timers: ['request', 'tcp-retries'] },
  steps: [
    {
      scene: healthy,
      at: 'acknowledged',
      messages: ['Produce'],
      text: 'A producer sends a record to a broker in a request. The broker’s response says that the record is stored.',
      expected: ['v1.failed = 0'],
    },
    {
      scene: before,
      at: 'called + 5 s',
      messages: ['Produce'],
      text: 'The broker [goes offline|fault], and sends no error. Kafka 0.8.2 keeps waiting for its response.',
      prediction: {
        prompt: 'When does the record fail?',
        timer: 'tcp-retries',
        showsAt: 'called + v1.slowest',
        choices: [
          {
            label: 'After about 30 s',
            when: 'v1.slowest < 60 s',
            why: 'That needs a limit on the wait for a response, and the Java producer of Kafka 0.8.2 has none. Only the older Scala producer had one.',
          },
          {
            label: 'After about 15 minutes',
            when: 'v1.slowest > 900 s',
            why: 'Only the [kernel|kernel] of the operating system ends this wait. It keeps resending the request, and gives up after {v1.slowest}.',
          },
          {
            label: 'Never',
            when: 'v1.failed = 0',
            why: 'The producer itself would wait forever. But the kernel gives up at last, and closes the connection.',
          },
        ],
      },
    },
    {
      scene: both,
      text: 'KIP-19 added the [request timeout|setting] in Kafka 0.9. The producer now gives up by itself after {v2.slowest}, long before the [kernel’s TCP retries|kernel] end.',
      expected: ['v1.slowest > 900 s', 'v2.slowest ~ v2.request.timeout.ms'],
    },
    {
      scene: closing,
      text: '`close()` waits for all records. Without a request timeout, that takes {v1.blocked}. Kafka 0.9 does not retry by default, and needs {v2.blocked}.',
      expected: ['v1.blocked > 900 s', 'v2.blocked < 31 s'],
    },
    {
      scene: closingToday,
      text: 'Since Kafka 2.1, the producer retries after a request timeout. So `close()` and `flush()` wait until the delivery timeout, here for {v2.blocked}.',
      expected: ['v1.blocked < 31 s', 'v2.blocked ~ v2.delivery.timeout.ms'],
    },
    {
      scene: task,
      text: 'Your turn. Make Kafka 0.9 notice an offline broker sooner. It must still wait for a broker that only pauses.',
      task: {
        inputs: [REQUEST],
        checks: [
          ['If the broker is offline, the record fails within 15 s', 'slowest <= 15 s with fault 1'],
          ['If the broker pauses for 6 s, no record fails', 'failed = 0 with fault 2'],
        ],
        solution: { [REQUEST]: '10 s' },
      },
    },
    {
      scene: both,
      text: '',
      summary: [
        'Without timeouts, only the kernel ends a wait.',
        '`request.timeout.ms` limits the wait for one response.',
        '`delivery.timeout.ms` limits `flush()` and `close()`. `close(Duration)` has its own limit.',
      ],
    },
  ],
}
