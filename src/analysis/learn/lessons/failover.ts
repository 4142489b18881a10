import type { Lesson, LessonScene } from '../lesson.ts'

const SESSION = 'broker.session.timeout.ms'
const REQUEST = 'request.timeout.ms'

const sceneOf = (until: string, faults: readonly object[], ...variants: readonly object[]): LessonScene => ({
  scenario: { lab: 'failover', until, world: { faults }, variants },
  moments: {
    fault: 'FAULT',
    fenced: 'SESSION, fenced',
    elected: 'ROLE, broker 2',
    resumed: 'CALLBACK, ok, after elected',
    timeout: 'CLOSE, after elected',
  },
})

const fault = (kind: string, node = 0, on = true): object => ({ kind, node, at: '5 s', on })

const healthy = sceneOf('5 s', [], {})
const killed = sceneOf('18 s', [fault('kill')], { name: 'a killed leader' })
const frozen = sceneOf('40 s', [fault('pause')], { name: 'a frozen leader' })
const task = sceneOf('40 s', [fault('pause'), { ...fault('pause', 0, false), at: '6.5 s', until: '8 s' }], {
  name: 'a frozen leader',
})
const follower = sceneOf('18 s', [fault('kill', 2)], {
  name: 'a killed follower',
  config: { 'min.insync.replicas': 2 },
})
const both = sceneOf(
  '18 s',
  [fault('kill'), fault('shut down', 0, false)],
  { name: 'a killed leader' },
  {
    name: 'a controlled shutdown',
    world: {
      faults: [
        [0, false],
        [1, true],
      ],
    },
  },
)

export const failover: Lesson = {
  id: 'failover',
  title: 'A broker fails: how long writes stop',
  settings: [SESSION, REQUEST],
  picture: { measure: 'outage', timers: ['broker-session', 'request'] },
  steps: [
    {
      scene: healthy,
      at: '4 s',
      messages: ['Produce'],
      text: 'Broker 1 is the [leader|leads], so the producer writes to it.',
      shows: ['Broker 1: p0 leader'],
    },
    {
      scene: killed,
      at: 'fault + 100 ms',
      text: 'Broker 1 is [killed|fault]. Its connections are reset, and its heartbeats to the controller stop.',
      prediction: {
        prompt: 'When does another broker take over?',
        timer: 'broker-session',
        showsAt: 'fenced',
        choices: [
          {
            label: 'Within 1 s',
            when: 'fenced - fault < 1 s',
            why: 'The controller does not react to a closed connection. It waits until the broker’s session expires.',
          },
          {
            label: 'After one missed heartbeat',
            when: 'fenced - fault < 4 s',
            why: 'A heartbeat is due every {v1.broker.heartbeat.interval.ms}. A broker can miss several heartbeats before its session expires, so a short pause does not cause an election.',
          },
          {
            label: 'When the session of broker 1 expires',
            when: 'fenced - fault > 4 s',
            why: 'The session expires {v1.broker.session.timeout.ms} after the last heartbeat, and the controller sees that at its next check. That is {fenced - fault} after the kill.',
          },
        ],
      },
    },
    {
      scene: killed,
      at: 'fault + 5 s',
      messages: ['Heartbeat'],
      text: 'The first timer is [`broker.session.timeout.ms`|setting]. Until it expires, broker 1 stays the leader.',
      timers: ['broker-session'],
      lanes: ['broker-session'],
    },
    {
      scene: killed,
      at: 'elected',
      text: 'The controller fences broker 1, which means that it treats the broker as dead. Broker 2 becomes the leader.',
      shows: ['Broker 2: 2 in sync, needs 1; p0 leader'],
    },
    {
      scene: killed,
      at: 'resumed',
      messages: ['Metadata', 'Produce'],
      text: 'Meanwhile, the producer has kept asking for metadata. Now it learns that broker 2 leads, and writes resume after {v1.outage}.',
      expected: ['v1.failed = 0', 'v1.lost = 0'],
    },
    {
      scene: frozen,
      at: 'fault + 2 s',
      messages: ['Produce'],
      text: 'Now the leader [freezes|fault] instead. Its connections stay open.',
      prediction: {
        prompt: 'How long do writes stop?',
        showsAt: 'resumed',
        choices: [
          {
            label: 'About three times as long as after the kill',
            when: 'v1.outage > 15 s',
            why: 'The producer waits for a response from the frozen broker. Writes stop for {v1.outage}.',
          },
          {
            label: 'About as long as after the kill',
            when: 'v1.outage < 15 s',
            why: 'The election is as fast as before, but the producer does not learn that there is a new leader.',
          },
        ],
      },
    },
    {
      scene: frozen,
      at: 'elected + 5 s',
      messages: ['Produce'],
      text: 'Broker 2 already leads. But the producer still waits for responses from broker 1, so it does not ask for new metadata.',
      timers: ['request'],
      lanes: ['broker-session', 'request'],
      shows: ['Broker 2: 2 in sync, needs 1; p0 leader'],
    },
    {
      scene: frozen,
      text: 'The producer finds the new leader only when [`request.timeout.ms`|setting] first expires after the election. Here, that takes another {timeout - elected}.',
      expected: ['v1.outage > v1.request.timeout.ms', 'v1.outage < v1.request.timeout.ms + 5 s'],
    },
    {
      scene: follower,
      at: 'fault + 5 s',
      messages: ['Produce'],
      text: 'A killed follower stops writes too. With `acks=all`, the leader waits for that follower until the controller fences it.',
      timers: ['broker-session'],
      lanes: ['broker-session'],
      expected: ['v1.outage > 5 s'],
    },
    {
      scene: both,
      messages: ['Produce'],
      text: 'In a controlled shutdown, nobody waits for a timeout. Another broker becomes the leader before broker 1 stops, so writes continue.',
      expected: ['v2.outage < 1 s'],
    },
    {
      scene: task,
      text: 'Your turn. The leader freezes. Shorten the outage. If the producer retries before the election, it waits for the frozen broker again.',
      task: {
        inputs: [SESSION, REQUEST],
        checks: [
          ['Writes stop for at most 8 s', 'outage <= 8 s with fault 1'],
          ['No record fails', 'failed = 0'],
          ['A broker that pauses for 1.5 s keeps its session', 'expired = 0 with fault 2'],
        ],
        solution: { [SESSION]: '4 s', [REQUEST]: '5 s' },
      },
    },
    {
      scene: frozen,
      text: '',
      summary: [
        'The session timeout decides when a leader is replaced.',
        'If the leader froze, producers wait until `request.timeout.ms` next expires.',
        'Short timeouts mistake pauses for failures.',
      ],
    },
  ],
}
