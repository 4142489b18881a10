// Replays the recorded settings and verdicts of librdkafka.

import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { recordedRows } from '../../src/base/kafka/librdkafka/recorded.ts'
import { replayRecording } from '../../src/entry/cli/replay/layers.ts'
import { readRecordings } from '../../src/entry/cli/replay/read.ts'

const recordings = readRecordings(fileURLToPath(new URL('librdkafka-verdicts.jsonl.gz', import.meta.url)))
if (typeof recordings === 'string') throw new Error(recordings)
const [table, first] = recordings

test('the table has the recorded names and no others', () => {
  const names = new Set(recordedRows.split('\n').map((row) => row.split(' ')[0]))
  expect([...names]).toEqual(Object.keys(table.input as object))
})

test('each definition and each verdict is the recorded one', () => {
  expect(recordings).toHaveLength(151)
  expect(recordings.map(replayRecording).filter(({ passed }) => !passed)).toEqual([])
})

test('a definition that differs fails', () => {
  const input = { 'client.id': [{ versions: ['1.9.2'], for: 'both', type: 'string', default: 'other' }] }
  expect(replayRecording({ ...table, input })).toMatchObject({ passed: false, aside: undefined })
})

test('a verdict that differs fails, and names its version', () => {
  const verdicts = [{ versions: ['2.6.1'], verdict: 'accepted', effective: { 'message.timeout.ms': '5001' } }]
  expect(replayRecording({ ...first, verdicts })).toMatchObject({ line: expect.stringContaining('2.6.1') })
})

test.each([[[]], [[{ versions: [], verdict: 'accepted' }]], [[{ versions: ['2.0.0'], verdict: 'accepted' }]]])(
  'a case without a recorded version is unreadable',
  (verdicts) => expect(replayRecording({ ...first, verdicts })).toMatchObject({ aside: 'unreadable' }),
)
