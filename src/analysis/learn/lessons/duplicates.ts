import { type Lesson, type LessonScene, TAUGHT_KERNEL } from '../lesson.ts'

const workload = { kind: 'produce', partitions: 1, topicKnown: true, calls: [{ what: 'send', at: 0 }] }
const world = { nodes: 1, latency: 50, kernel: TAUGHT_KERNEL, workload }
const moments = {
  sent: 'SEND, PRODUCE',
  reached: 'REACHED, PRODUCE',
  timedOut: 'CLOSE',
  retry: 'SEND, PRODUCE, #2',
}

/** It starts after the handshake, so the response that is lost is that of the record. */
const lostResponse = { kind: 'cut link', way: 'from broker', node: 0, at: 230, until: 30_100 }

const sceneOf = (...variants: readonly object[]): LessonScene => ({
  scenario: { lab: 'requests', until: '40 s', world: { ...world, faults: [lostResponse] }, variants },
  moments,
})

/** A lane that counts duplicates would answer both questions. */
const delivery = { measure: 'slowest' }

const healthy: LessonScene = {
  scenario: { lab: 'requests', until: 400, world, variants: [{ kafka: '4.4' }] },
  moments,
  picture: delivery,
}
const noRetries = {
  ...sceneOf({ kafka: '4.4', name: 'Kafka 4.4, retries=0', config: { retries: 0 } }),
  picture: delivery,
}
const off = { kafka: '4.4', name: 'idempotence off', config: { 'enable.idempotence': 'false' } }
const plainRetry = { ...sceneOf(off), picture: delivery }
const on = { kafka: '4.4', name: 'idempotence on' }
const idempotent = { ...sceneOf(on), picture: delivery }
const both = sceneOf(off, on)
const task = sceneOf({ kafka: '4.4', config: { 'enable.idempotence': 'false', retries: 0 } })

export const duplicates: Lesson = {
  id: 'duplicates',
  title: 'Timeouts, retries and the log',
  settings: ['retries', 'enable.idempotence'],
  picture: { measure: 'duplicated', timers: ['request'] },
  steps: [
    {
      scene: healthy,
      at: 'sent + 25 ms',
      messages: ['Produce'],
      text: 'A producer sends one record to a broker in a Produce request.',
      shows: ['Produce'],
    },
    {
      scene: healthy,
      at: 'reached',
      messages: ['Produce'],
      text: 'The broker appends the record to its log. The record is now [written|healthy].',
      shows: ['1 written'],
    },
    {
      scene: healthy,
      at: 'reached + 25 ms',
      messages: ['Produce'],
      text: 'Then the broker responds. Only this response tells the producer that the record is written.',
      shows: ['response'],
    },
    {
      scene: noRetries,
      at: 'sent + 25 ms',
      messages: ['Produce'],
      text: 'Now the [link fails|fault] for 30 s, just after the request is sent. This producer does not retry.',
    },
    {
      scene: noRetries,
      at: 'sent + 25 ms',
      messages: ['Produce'],
      text: 'The application will get an error after {v1.slowest}.',
      prediction: {
        prompt: 'Will the record be in the log?',
        showsAt: 'timedOut',
        choices: [
          {
            label: 'Yes, that is possible',
            when: 'reached < timedOut',
            why: 'Here the record is in the log, because only the response was lost. A lost request would look the same to the producer.',
          },
          {
            label: 'No, the record has failed',
            when: 'v1.failed = 0',
            why: 'The error says only that no response arrived. Here the request did arrive, and the broker wrote the record. Its response was lost.',
          },
          {
            label: 'No, the broker undoes the write',
            when: 'v1.failed = 0',
            why: 'The broker does not learn that its response was lost. It never removes a record because a producer timed out.',
          },
        ],
      },
    },
    {
      scene: noRetries,
      at: 'timedOut',
      messages: ['Produce'],
      text: 'So after a timeout, the producer does not know whether the record was written. To avoid losing the record, it has to retry.',
      expected: ['v1.failed = 1'],
    },
    {
      scene: plainRetry,
      at: 'retry + 25 ms',
      messages: ['Produce'],
      text: 'This producer has `enable.idempotence=false`, and sends the record again.',
      shows: ['Produce'],
      prediction: {
        prompt: 'What happens?',
        showsAt: 'retry + 5 s',
        choices: [
          {
            label: 'The broker recognizes the record',
            when: 'v1.duplicated = 0',
            why: 'The broker does not compare contents or keys. To the broker, a retry looks like a new record.',
          },
          {
            label: 'The log has the record twice',
            when: 'v1.duplicated = 1',
            why: '[Both attempts|failed] are written, and the application sees one success. Consumers will read the record twice.',
          },
          {
            label: 'The producer reports a duplicate',
            when: 'v1.failed = 1',
            why: 'The producer never learned about the first copy. It reports a normal success.',
          },
        ],
      },
    },
    {
      scene: idempotent,
      at: 'sent + 25 ms',
      messages: ['Produce'],
      text: 'An idempotent producer gives each batch a sequence number, here seq 0. Idempotence is the default since Kafka 3.0.1, 3.1.1 and 3.2.0.',
      shows: ['Produce, seq 0'],
    },
    {
      scene: idempotent,
      at: 'retry + 25 ms',
      messages: ['Produce'],
      text: 'The response is lost again. The retry has the same sequence number.',
      shows: ['Produce, seq 0'],
    },
    {
      scene: both,
      messages: ['Produce'],
      text: 'The broker has already seen that sequence number, so it acknowledges the retry without writing it. Without idempotence, the log has a [duplicate|failed].',
      shows: ['1 retry ignored', '1 duplicate', 'seq 0'],
      expected: ['v1.duplicated = 1', 'v2.duplicated = 0', 'v2.failed = 0'],
    },
    {
      scene: both,
      text: 'Idempotence covers only the producer’s own retries. If your application calls `send()` again, that is a new record.',
    },
    {
      scene: task,
      text: 'Your turn. Someone turned off retries to avoid duplicates. Find better settings.',
      task: {
        inputs: ['retries', 'enable.idempotence'],
        checks: [
          ['After a lost response, no record fails', 'failed = 0'],
          ['No record is in the log twice', 'duplicated = 0'],
        ],
        solution: { retries: '10', 'enable.idempotence': 'true' },
      },
    },
    {
      scene: both,
      text: '',
      summary: [
        'After a timeout, the record may still be in the log.',
        'Without idempotence, a retry can duplicate it.',
        'Idempotence makes the producer’s retries safe.',
      ],
    },
  ],
}
