// Replays the calls of real consumers and admin clients, and checks that the tolerances do not hide a difference.

import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayRecording } from '../../src/entry/cli/replay/layers.ts'
import { readRecordings } from '../../src/entry/cli/replay/read.ts'
import type { Event } from '../../src/entry/cli/replay/recording.ts'

const recordings = readRecordings(fileURLToPath(new URL('client-calls.real.jsonl.gz', import.meta.url)))
if (typeof recordings === 'string') throw new Error(recordings)

test('every call matches', () => {
  expect(recordings.map(replayRecording).filter(({ passed }) => !passed)).toEqual([])
})

const recording = recordings.find(({ id }) => id === 'client-calls/2.8.2/partitionsFor-mute-1000')
if (!recording) throw new Error('no recording')
const seen = recording.seen as { readonly broker: readonly Event[] }

const delayedFrom = (first: number, delayMs: number): Event[] =>
  seen.broker.map(([at, kind], n) => [n < first ? at : at + delayMs, kind])

test.each<[string, object]>([
  ['a first request that is over 350 ms late', { broker: delayedFrom(2, 300) }],
  ['a later attempt that is 40 ms late', { broker: delayedFrom(5, 40) }],
  ['a missing attempt', { broker: seen.broker.slice(0, 10) }],
  ['another duration', { ms: 3_540 }],
  ['another exception', { end: 'KafkaException' }],
])('a call with %s fails', (_, change) => {
  expect(replayRecording({ ...recording, seen: { ...seen, ...change } })).toMatchObject({
    passed: false,
    aside: undefined,
  })
})

test('a call with an unknown event is unreadable', () => {
  expect(replayRecording({ ...recording, seen: { ...seen, broker: [[0, 'FETCH']] } })).toMatchObject({
    aside: 'unreadable',
    line: expect.stringContaining('seen.broker[0][1]: expected one of connect,'),
  })
})
