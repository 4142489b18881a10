// Malformed cases. Each is reported with the path of the error, and none crashes the replay.

import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { replayRecording } from '../../../src/entry/cli/replay/layers.ts'
import { casesOf } from '../../../src/entry/cli/replay/partition/checkerResults.ts'
import { recordedForm } from '../../../src/entry/cli/replay/partition/layer.ts'
import { readRecordings } from '../../../src/entry/cli/replay/read.ts'
import type { Recording } from '../../../src/entry/cli/replay/recording.ts'
import { Partition } from '../../../src/simulation/replication/partition.ts'
import { playStepTexts } from '../../../src/simulation/replication/play.ts'
import { partitionInput } from '../../support/replication/partition.ts'

function firstOf(file: string, is: (recording: Recording) => boolean = () => true): Recording {
  const recordings = readRecordings(fileURLToPath(new URL(`../../golden/${file}`, import.meta.url)))
  if (typeof recordings === 'string') throw new Error(recordings)
  const found = recordings.find(is)
  if (!found) throw new Error('no recording')
  return found
}

const model = firstOf('replication.random.jsonl.gz')
const real = firstOf('replication.real.jsonl.gz')
const count = firstOf('replication.verdicts.json.gz', ({ layer }) => layer === 'partition-count')
const cell = firstOf('replication.verdicts.json.gz', ({ layer }) => layer === 'partition-cell')
const network = firstOf('client-network.spec.jsonl.gz')
const producer = firstOf('client-producer.spec.jsonl.gz')
const caller = firstOf('client-producer-caller.jsonl.gz')
const quorum = firstOf('quorum.spec.jsonl.gz')

const cases: readonly [layer: string, recording: Recording][] = [
  ['schedule of the model', model],
  ['schedule of real brokers', real],
  ['count', count],
  ['cell', cell],
  ['network client', network],
  ['producer', producer],
  ['call', caller],
  ['quorum', quorum],
]

type Path = readonly (string | number)[]

/** All paths in a value. Visits only the first item of each list. */
function placesIn(value: unknown, path: Path = []): Path[] {
  if (typeof value !== 'object' || value === null) return [path]
  const parts = Array.isArray(value)
    ? value.slice(0, 1).map((each: unknown) => ['0', each] as const)
    : Object.entries(value)
  return [path, ...parts.flatMap(([key, part]) => placesIn(part, [...path, key]))]
}

/** A copy with the value at `path` replaced. Undefined removes it. */
function changed<T>(whole: T, path: Path, to: unknown): T {
  const copy = structuredClone(whole)
  let at = copy as { [key: string]: unknown }
  for (const key of path.slice(0, -1)) at = at[key] as typeof at
  const last = path.at(-1) ?? ''
  if (to === undefined && !Array.isArray(at)) delete at[last]
  else at[last] = to
  return copy
}

const lineOf = (recording: Recording): string => {
  const verdict = replayRecording(recording)
  return verdict.passed ? 'passed' : verdict.line
}

test.each(cases)('a %s with any invalid input field does not crash', (_, recording) => {
  expect(lineOf(recording)).toBe('passed')
  const {
    source: _source,
    note: _note,
    ...told
  } = recording as Recording & { readonly source: unknown; readonly note: unknown }
  const crashes = placesIn(told).flatMap((path) =>
    path.length === 0
      ? []
      : [undefined, null, 'x', []].flatMap((to) => {
          const line = lineOf(changed(recording, path, to))
          return line.includes('crashed') ? [`${path.join('.')} = ${JSON.stringify(to)}: ${line}`] : []
        }),
  )
  expect(crashes).toEqual([])
})

const withInput = (recording: Recording, change: object): Recording => ({
  ...recording,
  input: { ...(recording.input as object), ...change },
})

const layers =
  'client-calls-real, client-network, client-producer, client-producer-caller, config, end-to-end-real, failover-real, group-long-batches, group-real, incident-real, librdkafka, librdkafka-settings, partition, partition-count, partition-cell, quorum'

test.each<[what: string, recording: Recording, says: string]>([
  ['an unknown layer', { ...model, layer: 'partitions' }, `layer: expected one of ${layers}, got "partitions".`],
  ['a layer that is not a string', { ...model, layer: 'constructor' }, `layer: expected one of ${layers}`],
  ['no draws', changed(model, ['draws'], null), 'draws: expected a list, got null.'],
  ['an unknown variant', { ...model, variant: 'kafka-5' }, 'variant: expected one of kafka-0.8.1, kafka-0.8.2,'],
  ['a client of an unknown variant', { ...network, variant: 'x' }, 'variant: expected one of client-0.10.2.2,'],
  ['a producer of an unknown variant', { ...producer, variant: 'x' }, 'variant: expected one of no-request-timeout,'],
  ['a quorum of an unknown variant', { ...quorum, variant: 'x' }, 'variant: expected one of kraft-3.7,'],
  ['no input', changed(model, ['input'], null), 'input: expected an object, got null.'],
  ['no switches', withInput(model, { knobs: undefined }), 'input.knobs: expected an object, got nothing.'],
  ['no bounds', withInput(model, { bounds: undefined }), 'input.bounds: expected an object, got nothing.'],
  ['empty bounds', withInput(model, { bounds: {} }), 'input.bounds.records: expected a whole number of at least 0'],
  ['no steps', withInput(model, { steps: undefined }), 'input.steps: expected a list, got nothing.'],
  [
    'an unknown step',
    withInput(model, { steps: ['x Q'] }),
    'input.steps[0]: x Q, at 0: A step in the short form must begin with one of p, f,',
  ],
  ['an unknown order', withInput(model, { order: 'ABD' }), 'input.order: expected one of ABC, ACB,'],
  ['an empty event', changed(model, ['events', 2], null), 'events[2]: expected a list, got null.'],
  [
    'real brokers without the agrees field',
    changed(real, ['agrees'], undefined),
    'agrees: expected an object, got nothing.',
  ],
  ['real brokers without an end', changed(real, ['end'], undefined), 'end: expected an object, got nothing.'],
  [
    'a count with empty bounds',
    withInput(count, { bounds: {} }),
    'input.bounds.records: expected a whole number of at least 0',
  ],
  [
    'a count of an unknown property',
    changed(count, ['end', 'violating'], { foo: 0 }),
    'end.violating: a field: expected one of ackedLoss,',
  ],
  ['a cell of an unknown row', withInput(cell, { row: 99 }), 'row: expected one of 1, 2, 3,'],
  [
    'a cell without a result',
    changed(cell, ['end', 'verdict'], undefined),
    'end.verdict: expected an object, got nothing.',
  ],
  [
    'an unknown kind of call',
    withInput(network, { calls: [[0, 'sends', 1]] }),
    'input.calls[0][1]: expected one of ready,',
  ],
  ['a call to a missing node', withInput(network, { calls: [[0, 'ready', 77]] }), 'input.calls[0][2]: expected one of'],
  [
    'a host without a mode',
    changed(network, ['input', 'hosts', 0, 'timeline'], []),
    'input.hosts[0].timeline: expected an entry with a mode',
  ],
  [
    'a producer without its brokers',
    withInput(producer, { brokers: undefined }),
    'input.brokers: expected a list, got nothing.',
  ],
])('%s is reported with its path and the allowed values', (_, recording, says) => {
  const verdict = replayRecording(recording)
  expect(verdict).toMatchObject({ passed: false, aside: 'unreadable' })
  expect('line' in verdict && verdict.line).toContain(`${recording.id}: unreadable: ${says}`)
})

test('an empty count or cell in a document still counts as a case', () => {
  const cases = casesOf({ rows: [{ row: 1 }], counts: [null], cells: [7, { row: 1, column: 'H1' }] })
  const lines = (cases as unknown as Recording[]).map(lineOf)
  expect(lines[0]).toContain('counts[0]: unreadable: variant: expected one of kafka-0.8.1')
  expect(lines[1]).toContain('verdict/cells[0]/: unreadable: row: expected one of 1, got nothing.')
  expect(lines[2]).toContain('verdict/1/H1: unreadable: variant: expected one of kafka-0.8.1')
})

/** A recording of a model schedule, with an initial state and some steps. */
function recorded(steps: readonly string[], bounds: object, events: readonly unknown[]): Recording {
  const input = { ...(model.input as object), order: 'ABC', steps, bounds }
  return { ...model, input, events: events as Recording['events'], end: undefined }
}

test('a schedule that exceeds the state limits is reported with the first such event', () => {
  const bounds = { ...(model.input as { readonly bounds: object }).bounds, records: 8 }
  const steps = ['p', 'p', 'p', 'p', 'p', 'p', 'p']
  const knobs = { acks: 1, minIsr: 1, unclean: false, lagMaxMessages: null }
  const partition = new Partition(partitionInput('kafka-2.1', { acks: 1 }), true)
  const { played } = playStepTexts(partition, steps)
  const events = played.map(({ words, state, verdict }, n) => [n, words, recordedForm(state), verdict])
  const whole = { ...recorded(steps, bounds, events), variant: 'kafka-2.1' }
  const asRecorded = { ...whole, input: { ...(whole.input as object), knobs } }
  expect(lineOf(asRecorded)).toContain('not built: more than 6 records, from event 7 on')
  const short = { ...asRecorded, input: { ...asRecorded.input, steps: steps.slice(0, 6) } }
  expect(lineOf(short)).toBe('passed')
  const other = changed(short, ['events', 6, 2, 'next'], 7)
  expect(replayRecording(other)).toMatchObject({ passed: false, aside: undefined })
  expect(lineOf(withInput(count, { bounds: { ...bounds, trackSeen: false } }))).toContain('not built: bounds.records:')
})
