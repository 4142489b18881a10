import type { Lesson, LessonScene } from '../lesson.ts'

const SESSION = 'session.timeout.ms'
const REQUEST = 'request.timeout.ms'
const CONSUMER_REQUEST = 'consumer.request.timeout.ms'

const sceneOf = (until: string, faults: readonly object[], ...variants: readonly object[]): LessonScene => ({
  scenario: {
    lab: 'failover',
    until,
    world: { faults, workload: { recordEvery: 500, zones: 3, activeController: 2, consumers: 2, coordinator: 2 } },
    variants,
  },
  moments: {
    fault: 'FAULT',
    elected: 'ROLE, broker 2',
    found: 'LEADER_FOUND',
    read: 'DELIVERED, after elected',
    removed: 'REMOVED',
  },
})
const fault = (kind: string): object => ({ kind, node: 0, at: '5 s' })

const healthy = sceneOf('5 s', [], {})
const killed = sceneOf('22 s', [fault('kill')], { name: 'a killed leader' })
const quickProducer = { name: 'a default consumer', config: { [REQUEST]: '15 s' } }
const frozen = sceneOf('42 s', [fault('pause')], quickProducer)
const both = sceneOf('42 s', [fault('pause')], quickProducer, {
  name: 'a 15 s consumer timeout',
  config: { [REQUEST]: '15 s', [CONSUMER_REQUEST]: '15 s' },
})
const picture = { timers: ['session', 'consumer-request'] }
const zone = { ...sceneOf('60 s', [fault('stop zone')], { name: 'a failed zone' }), picture }
const task = {
  ...sceneOf('60 s', [fault('stop zone'), { ...fault('pause consumer'), until: '15 s', on: false }], {}),
  picture,
}

export const endToEnd: Lesson = {
  id: 'end-to-end',
  title: 'From producer to consumer',
  settings: [REQUEST, SESSION],
  picture: { measure: 'readGap', timers: ['request', 'consumer-request'] },
  steps: [
    {
      scene: healthy,
      at: '4 s',
      text: 'Broker 1 is the [leader|leads]. Consumers can read a record as soon as all in-sync replicas have it.',
      shows: ['Reads p0'],
    },
    {
      scene: killed,
      at: 'read',
      text: 'Broker 1 is [killed|fault]. The consumer asks for metadata, and reads again after {v1.readGap}.',
      expected: ['v1.rebalances = 0', 'v1.readGap < 13 s'],
    },
    {
      scene: frozen,
      at: 'fault + 2 s',
      text: 'Now the leader [freezes|fault]. The producer times out after {v1.request.timeout.ms}.',
      prediction: {
        prompt: 'When does the consumer get records again?',
        showsAt: 'read',
        choices: [
          {
            label: 'As soon as writes resume',
            when: 'v1.unread < 2 s',
            why: 'The producer has found the new leader, but the consumer has to find that leader by itself.',
          },
          {
            label: 'After its own timeout',
            when: 'v1.unread > 2 s',
            why: 'The consumer still waits for the frozen broker to answer its Fetch request. Reads stop for {v1.readGap}, and writes only for {v1.outage}.',
          },
        ],
      },
    },
    {
      scene: frozen,
      at: 'found - 5 s',
      text: 'Broker 2 has the new records. The consumer keeps waiting for broker 1 until its own [`request.timeout.ms`|setting] expires.',
      timers: ['consumer-request'],
      shows: ['Reads p0 (old leader)'],
    },
    {
      scene: both,
      text: 'If the consumer has the same short request timeout as the producer, reads stop for only {v2.readGap}.',
      expected: ['v2.readGap < v1.readGap - 10 s'],
    },
    {
      scene: zone,
      at: 'removed - 10 s',
      text: 'A whole zone [fails|fault], with a consumer in it. That consumer keeps its partition until [`session.timeout.ms`|setting] expires.',
      timers: ['session'],
      expected: ['v1.readGap > v1.outage + 20 s'],
    },
    {
      scene: task,
      text: 'Your turn. The zone fails. Let the other consumer take over sooner.',
      task: {
        inputs: [SESSION],
        checks: [
          ['Reads stop for at most 30 s', 'readGap <= 30 s with fault 1'],
          ['A consumer that pauses for 10 s stays a member', 'rebalances = 0 with fault 2'],
        ],
        solution: { [SESSION]: '20 s' },
      },
    },
    {
      scene: zone,
      text: '',
      summary: [
        'Each client finds the new leader itself.',
        'Clients wait for a frozen broker until `request.timeout.ms` expires.',
        'A failed consumer’s partitions wait for `session.timeout.ms`.',
      ],
    },
  ],
}
