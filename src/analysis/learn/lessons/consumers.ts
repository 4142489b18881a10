import type { Lesson, LessonScene } from '../lesson.ts'

const [SESSION, POLL] = ['session.timeout.ms', 'max.poll.interval.ms']
const crashes = { kind: 'crash', node: 1, at: 10_000 }
const batchOf = (length: number): object => ({ kind: 'slow batch', node: 1, at: 10_000, until: 10_000 + length })

const sceneOf = (until: string, faults: readonly object[], releases = ['4.4'], knobs = {}): LessonScene => ({
  scenario: {
    lab: 'groups',
    until,
    world: { nodes: 2, latency: 50, workload: { partitions: 2 }, faults },
    variants: releases.map((kafka) => ({ kafka, knobs })),
  },
  moments: {
    start: 'RUN',
    heartbeat: 'SESSION, consumer 2, #3',
    fault: 'FAULT',
    removed: 'REMOVED',
    stable: 'STATE, Stable, after removed',
    late: 'SESSION, consumer 2, #20',
  },
})

const healthy = sceneOf('8 s', [])
const crash = sceneOf('70 s', [crashes])
const slow = sceneOf('90 s', [batchOf(60_000)])
const stuck = sceneOf('6 min', [batchOf(360_000)])
const both = { ...sceneOf('90 s', [batchOf(60_000)], ['0.10.0', '4.4']), picture: { measure: 'removals' } }
// A session timeout that a broker rejects must not solve it.
const task = sceneOf('70 s', [crashes, { ...batchOf(360_000), on: false }], ['4.4'], { sessionLimits: true })

export const consumers: Lesson = {
  id: 'consumers',
  title: 'Session timeout and poll interval',
  settings: [SESSION, 'heartbeat.interval.ms', POLL],
  picture: { measure: 'unread', timers: ['session', 'poll'] },
  steps: [
    {
      scene: healthy,
      at: 'start',
      text: 'Two consumers form a group with the classic protocol, the default. Each reads one partition. One broker, the coordinator, keeps track of the members.',
      shows: ['p0', 'p1'],
    },
    {
      scene: healthy,
      at: 'heartbeat - 25 ms',
      messages: ['Heartbeat'],
      text: 'A background thread in each consumer sends a heartbeat every {v1.heartbeat.interval.ms}.',
      shows: ['Heartbeat'],
    },
    {
      scene: healthy,
      at: 'heartbeat',
      timers: ['session'],
      messages: ['Heartbeat'],
      text: 'Each heartbeat resets that member’s [session timer|setting] to `session.timeout.ms`, which is {v1.session.timeout.ms}.',
    },
    {
      scene: crash,
      at: 'fault + 25 s',
      lanes: ['session'],
      timers: ['session'],
      messages: ['Heartbeat'],
      text: 'Consumer 2 [crashes|fault]. Its heartbeats stop, and nobody reads its partition.',
    },
    {
      scene: crash,
      at: 'removed',
      text: 'The session of consumer 2 expires. The coordinator removes that consumer from the group, and starts a rebalance.',
      shows: ['Session of consumer 2: expired', 'PreparingRebalance'],
    },
    {
      scene: crash,
      at: 'stable + 1 s',
      messages: ['JoinGroup', 'SyncGroup'],
      text: 'In the classic protocol, a consumer computes the new assignment. Consumer 1 now reads both partitions. One partition went unread for {v1.unread}.',
    },
    {
      scene: slow,
      at: 'fault + 2 s',
      messages: ['Heartbeat'],
      text: 'Now consumer 2 needs {v1.fault.1.length} to process [one batch|fault], and does not call `poll()` meanwhile.',
      prediction: {
        prompt: 'Does it stay in the group?',
        timer: 'poll',
        showsAt: 'late - 25 ms',
        choices: [
          {
            label: 'No, its session expires after {v1.session.timeout.ms}',
            when: 'v1.removals = 1',
            why: 'The heartbeats come from a background thread. They continue while your code is busy, so the session does not expire.',
          },
          {
            label: 'Yes',
            when: 'v1.removals = 0',
            why: 'The background thread keeps sending heartbeats. The session timeout detects a dead process, not a busy one.',
          },
          {
            label: 'No, it misses 3 heartbeats',
            when: 'v1.removals > 0',
            why: 'Heartbeats do not depend on `poll()`. The coordinator does not count missed heartbeats either. It only runs the session timer.',
          },
        ],
      },
    },
    {
      scene: stuck,
      at: 'fault + 200 s',
      lanes: ['poll'],
      timers: ['session', 'poll'],
      text: 'What if your code is stuck? A second timer, [`max.poll.interval.ms`|setting], limits the time between calls of `poll()`.',
      shows: ['Max poll interval'],
    },
    {
      scene: stuck,
      at: 'stable + 1 s',
      messages: ['LeaveGroup'],
      text: 'After {v1.max.poll.interval.ms}, the consumer leaves the group. Another consumer will process the records of the unfinished batch a second time.',
      expected: ['v1.removals = 1'],
    },
    {
      scene: both,
      messages: ['Heartbeat'],
      text: 'Before Kafka 0.10.1, only `poll()` sent heartbeats. So a long batch looked like a crash.',
      expected: ['v1.removals = 1', 'v2.removals = 0'],
    },
    {
      scene: both,
      text: 'KIP-62 separated the two timeouts. With `group.protocol=consumer` (KIP-848), you set the session timeout and heartbeat interval on the brokers, not on the consumer.',
    },
    {
      scene: task,
      text: 'Your turn. This group uses the classic protocol. Allow batches of 6 minutes, but detect crashes quickly.',
      task: {
        inputs: [SESSION, POLL],
        checks: [
          ['After a crash, the partition is read again within 20 s', 'unread <= 20 s with fault 1'],
          ['A consumer that needs 6 min for a batch stays in the group', 'removals = 0 with fault 2', 480_000],
        ],
        solution: { [SESSION]: '10 s', [POLL]: '7 min' },
      },
    },
    {
      scene: task,
      text: 'This chart tries many values of the session timeout. A short one causes false alarms, and a long one delays recovery. Choose a value between.',
      sides: { timeout: SESSION, limit: 20_000, delay: 5000 },
    },
    {
      scene: both,
      text: '',
      summary: [
        '`session.timeout.ms` detects a dead process.',
        '`max.poll.interval.ms` detects a stuck application.',
        'Slow batches need a longer poll interval.',
      ],
    },
  ],
}
