import type { Lesson, LessonScene } from '../lesson.ts'

const MIN_ISR = 'min.insync.replicas'

const sceneOf = (schedule: string, ...variants: readonly object[]): LessonScene => ({
  scenario: { lab: 'replication', world: { workload: { schedule } }, variants },
  moments: {
    start: 'RUN',
    appended: 'RECORD_APPENDED',
    copied: 'REPLICA_FETCH, C',
    acknowledged: 'ACKNOWLEDGED',
    alone: 'TOO_SLOW, C',
    crash: 'CRASHED',
    elected: 'ELECTED',
    lost: 'ACKED_LOST',
  },
})

const BEHIND = 'p; s B; s C; c A[k=0]; d A; r A'
const healthy = sceneOf('p; f B; f C; f B; f C', { kafka: '4.4' })
const leaderOnly = sceneOf('p; c A; d A', { kafka: '4.4', name: 'Kafka 4.4, acks=1', config: { acks: '1' } })
const behind = sceneOf(BEHIND, { kafka: '4.4', name: 'Kafka 4.4, acks=all' })
const both = sceneOf(
  BEHIND,
  { kafka: '4.4', name: 'Kafka 4.4, min ISR 2', config: { [MIN_ISR]: 2 } },
  { kafka: '4.4', name: 'Kafka 4.4, min ISR 1' },
)
// All replicas have the first record, so a leader with an empty log loses one that was acknowledged.
const eligible = sceneOf(
  `p; f B; f C; f B; f C; ${BEHIND}`,
  ...['4.4', '3.9'].map((kafka) => ({ kafka, name: `Kafka ${kafka}, min ISR 2`, config: { [MIN_ISR]: 2 } })),
)
// A record counts as lost once a leader lacks it. A returns, so that the run ends with a leader for all values.
const task = sceneOf('c B; d B; p; s C; c A[k=0]; d A; r A', { kafka: '4.4', config: { acks: '1' } })

export const acknowledgment: Lesson = {
  id: 'acknowledgment',
  title: 'What an acknowledgment promises',
  settings: ['acks', MIN_ISR, 'replica.lag.time.max.ms'],
  picture: { measure: 'lost', timers: [] },
  steps: [
    {
      scene: healthy,
      at: 'start',
      text: 'This partition has three copies, called replicas. A is the [leader|leads]. B and C are [followers|healthy].',
    },
    {
      scene: healthy,
      at: 'appended',
      messages: ['Produce'],
      text: 'The producer sends the record m0. The leader appends it to its log.',
      shows: ['m0'],
    },
    {
      scene: healthy,
      at: 'copied',
      messages: ['Fetch'],
      text: 'The followers fetch m0. Replicas that keep up are the in-sync replicas, or ISR.',
    },
    {
      scene: healthy,
      at: 'acknowledged',
      messages: ['Produce'],
      text: 'With `acks=all`, the default, the leader acknowledges m0 once it knows that all in-sync replicas have it. Only then can consumers read m0.',
      expected: ['v1.acked = 1'],
    },
    {
      scene: leaderOnly,
      at: 'acknowledged',
      messages: ['Produce'],
      text: 'With `acks=1`, the leader acknowledges at once. The followers do not have m0 yet.',
    },
    {
      scene: leaderOnly,
      at: 'lost',
      text: 'If A [crashes|fault] now, the controller makes B the leader. The acknowledged record is lost.',
      expected: ['v1.lost = 1'],
    },
    {
      scene: behind,
      at: 'appended',
      messages: ['Produce'],
      text: 'Back to `acks=all`. Both followers are stuck, and never fetch m0.',
      prediction: {
        prompt: 'Will m0 be acknowledged?',
        showsAt: 'acknowledged',
        choices: [
          {
            label: 'No, all three replicas must have it',
            when: 'v1.acked = 0',
            why: '“All” means all in-sync replicas. The leader removes followers that fall behind from the ISR, so the leader can be the only replica that is left.',
          },
          {
            label: 'Yes, with only one copy',
            when: 'v1.acked = 1',
            why: 'The leader removes both followers from the ISR. Then the leader is the only in-sync replica, and it has the record.',
          },
          {
            label: 'No, a majority must have it',
            when: 'v1.acked = 0',
            why: 'The leader does not wait for a majority. It waits for the ISR, which can shrink to the leader alone.',
          },
        ],
      },
    },
    {
      scene: behind,
      at: 'crash',
      text: 'A loses power. Kafka acknowledges a record before it is on disk, so m0 is gone.',
    },
    {
      scene: behind,
      at: 'lost',
      text: 'A returns with an empty log. An acknowledged record is lost, despite `acks=all`.',
      expected: ['v1.lost = 1'],
    },
    {
      scene: both,
      at: 'alone',
      messages: ['Produce'],
      text: 'KAFKA-1555 added `min.insync.replicas` (default 1). If it is 2, the leader alone cannot acknowledge m0. So the producer never believes that m0 is safe.',
      expected: ['v1.lost = 0', 'v1.acked = 0', 'v2.lost = 1'],
    },
    {
      scene: eligible,
      text: 'In Kafka 3.9, A returns empty, leads again, and loses acknowledged records. With KIP-966 (“eligible leader replicas”, in new clusters since 4.1), C leads instead.',
      shows: ['empty log'],
      expected: ['v1.acked = 1', 'v1.lost = 0', 'v2.lost = 1'],
    },
    {
      scene: task,
      text: 'Your turn. B stays down, and C falls behind. Then A loses power and returns. Choose settings that pass both checks.',
      task: {
        inputs: ['acks', MIN_ISR],
        checks: [
          ['No acknowledged record is lost', 'lost = 0'],
          ['Writes can resume while B is down', 'blocked = 0'],
        ],
        solution: { acks: 'all', [MIN_ISR]: '2' },
      },
    },
    {
      scene: both,
      text: '',
      summary: [
        '`acks=all` waits only for the ISR.',
        'The ISR can shrink to the leader alone.',
        'With three replicas, use `min.insync.replicas=2` and eligible leader replicas.',
      ],
    },
  ],
}
