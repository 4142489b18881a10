import { expect, test } from 'vitest'
import { readSchedule } from '../../../src/labs/replication/scenario/scheduleText.ts'
import type { PartitionSpec } from '../../../src/simulation/replication/input/world.ts'
import { snapshotsOf } from '../../../src/simulation/replication/snapshots.ts'
import { partitionInput, playSchedule } from '../../support/replication/partition.ts'

const min2 = { 'min.insync.replicas': 2 }
const recent = partitionInput('kafka-2.1', min2)

type Row = [why: string, question: PartitionSpec, schedule: string, refused: string]

test.each<Row>([
  [
    'all records are sent',
    partitionInput('kafka-2.1', {}, { records: 1 }),
    'p; p',
    'The limit of 1 record is reached.',
  ],
  [
    'a write finds no leader before the crash is detected',
    recent,
    'c A; p',
    'The leader is down, and the controller has not detected a crash yet.',
  ],
  [
    'a write finds no leader in an offline partition',
    partitionInput('kafka-2.1'),
    'p; s B; s C; c A; d A; p',
    'The partition has no leader.',
  ],
  [
    'acks=all needs min.insync.replicas',
    recent,
    'p; s B; s C; p',
    'The ISR is [A], which is too small for min.insync.replicas=2.',
  ],
  ['a leader does not fetch', recent, 'f A', 'A is the leader.'],
  ['a stopped broker does not fetch', recent, 'c B; f B', 'B is down.'],
  ['a fetch that would cut cannot be lost', recent, 'p; c A; d A; p; r A; fl A', 'A must truncate its log first'],
  ['only a member can leave the ISR', recent, 'p; s B; s B', 'B is not in the ISR [A, C].'],
  [
    'no lag in messages since 0.9',
    recent,
    'p; m B',
    'This variant does not have replica.lag.max.messages. Use the step "remove slow follower".',
  ],
  [
    'not more than M behind',
    partitionInput('kafka-0.8.1', { 'replica.lag.max.messages': 1 }),
    'p; m B',
    'does not exceed replica.lag.max.messages=1',
  ],
  [
    'the position is unknown after an election',
    partitionInput('kafka-0.8.1', { 'replica.lag.max.messages': 0 }),
    'c A; d A; p; m C',
    'C has not fetched yet',
  ],
  [
    'M goes before slowness',
    partitionInput('kafka-0.8.1', { 'replica.lag.max.messages': 0 }),
    'p; s B',
    'removed as too far behind instead.',
  ],
  ['an equal follower is never dropped since 2.1', recent, 's B', 'B has the leader’s entire log'],
  [
    'slow drops are counted',
    partitionInput('kafka-2.1', {}, { slowDrops: 1 }),
    'p; s B; s C',
    'allow 1 slow follower.',
  ],
  [
    'moves are counted',
    partitionInput('kafka-2.1', {}, { preferredMoves: 0 }, 'BCA'),
    'pl B',
    'allow no preferred leader elections',
  ],
  ['only the first of the assignment is preferred', recent, 'pl B', 'The preferred leader is A'],
  [
    'the preferred leader must be in sync',
    partitionInput('kafka-2.1', {}, {}, 'BCA'),
    'p; s B; pl B',
    'B is not in the ISR',
  ],
  [
    'the preferred leader must be live',
    partitionInput('kafka-2.1', {}, {}, 'BCA'),
    'p; s C; s B; c B; d B; pl B',
    'B is not in the ISR',
  ],
  ['crashes are counted', partitionInput('kafka-2.1', {}, { crashes: 1 }), 'c A; c B', 'The bounds allow 1 crash.'],
  [
    'down at once is counted',
    partitionInput('kafka-2.1', {}, { downAtOnce: 1 }),
    'c A; c B',
    'At most 1 broker can be down at a time.',
  ],
  [
    'the next crash waits for repair',
    partitionInput('kafka-2.1', {}, { repairBeforeNextCrash: true }),
    'c A; d A; c B',
    'fully caught up before the next crash',
  ],
  [
    'a crash keeps its log',
    partitionInput('kafka-2.1', {}, { crashMayLoseLog: false }),
    'p; c A[k=0]',
    'do not allow a crash to lose records',
  ],
  ['a crash cannot extend a log', recent, 'p; c A[k=2]', 'A can keep at most log end offset 1'],
  [
    'no watermark above what is kept',
    recent,
    'p; f B; f B; f C; f C; c A[h=1,k=0]',
    'cannot exceed the log end offset',
  ],
  ['a running broker is not marked as failed', recent, 'd A', 'A is up.'],
  ['a crash is detected once', recent, 'c B; d B; d B', 'The controller has already marked B as failed.'],
  ['a running broker does not restart', recent, 'r A', 'A is up.'],
  ['a restart waits for the session', recent, 'c A; r A', 'must mark A as failed before'],
  [
    'restarts may be forbidden',
    partitionInput('kafka-2.1', {}, { restarts: false }),
    'c B; d B; r B',
    'The bounds do not allow a restart.',
  ],
])('%s', (_, spec, schedule, refused) => {
  const result = playSchedule(spec, schedule)
  expect(result.played).toHaveLength(schedule.split('; ').length)
  expect(result.refused).toContain(refused)
})

test('step by step, each choice is possible or says why not', () => {
  const schedule = readSchedule('p; f B; f B; f C; f C')
  if ('what' in schedule) throw new Error(schedule.what)
  const choices = snapshotsOf(recent, schedule.steps).at(-1)!.choices
  const possible = choices.filter(({ refusal }) => refusal === undefined).map(({ words }) => words)
  expect(possible.sort()).toEqual(playSchedule(recent, 'p; f B; f B; f C; f C').played.at(-1)?.enabled)
  expect(choices.find(({ words }) => words === 'r A')?.refusal).toBe('A is up.')
})

test('a fetch that changes nothing is not enabled, and does no harm in a schedule', () => {
  const choices = snapshotsOf(recent, [])[0].choices
  expect(choices.find(({ words }) => words === 'f B')?.refusal).toBe('A fetch by B would change nothing.')
  const { played: steps, refused } = playSchedule(recent, 'f B')
  expect(refused).toBeUndefined()
  expect(steps[1]?.state).toEqual(steps[0]?.state)
})

test('a behavior switch overrides the release', () => {
  const w5 = 'p; f B; f B; c C; d C; pl B; r C; fl C; c B; d B'
  const asIs = playSchedule(partitionInput('kafka-2.1', min2, {}, 'BCA'), w5)
  const turned = { ...partitionInput('kafka-2.1', min2, {}, 'BCA'), knobs: { join: 'high watermark' } as const }
  expect(asIs.played.at(-1)?.verdict.ackedLoss).toBe(false)
  expect(playSchedule(turned, w5).played.at(-1)?.verdict.ackedLoss).toBe(true)
})
