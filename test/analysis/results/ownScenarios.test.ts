// Scenarios that are not presets, and what their result must not leave out.

import { assert, expect, test } from 'vitest'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { testedReportOf } from '../../support/results.ts'

const crash = (at: string) => [{ kind: 'crash', node: 0, at }]

// biome-ignore format: a case is one line.
test.each<[string, object, RegExp]>([
  ['a session timeout that a broker rejects', { lab: 'groups', world: { faults: crash('10s') }, variants: [{ config: { 'session.timeout.ms': '5s' } }] }, /INVALID_SESSION_TIMEOUT/],
  ['a setting without an effect', { lab: 'groups', variants: [{ config: { 'group.consumer.session.timeout.ms': '50s' } }] }, /applies only with group.protocol=consumer/],
  ['a fault of a consumer that has the partition in some runs', { lab: 'groups', world: { workload: { partitions: 1 }, faults: crash('20s') } }, /In 3\d of 100 runs, reading stops for 4\d\ss/],
  ['a fault of a consumer without partitions', { lab: 'groups', view: { drawnRun: 0 }, world: { workload: { partitions: 1 }, faults: crash('20s') } }, /consumer 1 does not stop any reads/],
  ['the lag of skipped time', { lab: 'groups', until: '1h', measure: 'lag', world: { nodes: 1, faults: crash('20s') } }, /a lag of 143,2\d\d records/],
  ['records that are due after the end', { lab: 'requests', until: '10s', world: { faults: [{ kind: 'black hole', node: 0, at: '5s' }], workload: { calls: [{ what: 'send', count: 10, every: '30s' }] } } }, /so its results are not final.* fails to send 3 records/],
  ['failed records that were written', { lab: 'requests', world: { faults: [{ kind: 'cut link', way: 'from broker', node: 0, at: '1.5s' }], workload: { partitions: 1, calls: [{ what: 'send', count: 5, every: '1s' }] } } }, /(\d) records as failed.*\1 failed records are in the log/s],
  ['a leader that restarts', { lab: 'quorum', world: { faults: [{ kind: 'stop', node: 0, at: '5s', until: '6s' }] } }, /cannot keep its role after a restart. It resigns/],
  ['the elections of an isolated voter', { lab: 'quorum', world: { faults: [{ kind: 'cut link', node: 2, at: '2s' }] }, variants: [{ kafka: '3.9' }, {}] }, /elections with Kafka 3.9, but no elections with Kafka 4.4/],
  ['a schedule with commas', { lab: 'replication', until: undefined, world: { workload: { schedule: 'produce a record, crash A, mark A as failed' } }, variants: [{ config: { acks: 1 } }] }, /loses 1 acknowledged record/],
])('%s', (_, input, expected) => {
  const read = fromFile(JSON.stringify({ until: 'auto', ...input }))
  assert('scenario' in read, JSON.stringify(read))
  const { headline, reason, note, caveats = [] } = testedReportOf(read.scenario)
  expect(`${headline}. ${reason} ${note} ${caveats.join(' ')}`).toMatch(expected)
})
