import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { parse, run } from '../../../src/entry/library/index.ts'
import { apiCallResult } from '../../../src/labs/client/requests/results/apiCall.ts'

const caveatsOf = (world, variant, lab = 'requests') =>
  run({ lab, until: '90 s', world, variants: [variant] }).caveats?.join() ?? ''
const consumer = (...calls) => ({ kind: 'consumer', calls })

test.each([
  ['2.0', '3 s', true],
  ['2.4.0', '3 s', true],
  ['2.4.1', '3 s', false],
  ['2.0', '9 s', false],
])('endOffsets() of %s with a new leader at %s names the retry loop: %s', (kafka, at, isNoted) => {
  const workload = consumer({ what: 'endOffsets' }, { what: 'endOffsets', at: '6 s' })
  const faults = [{ kind: 'take over', node: 2, at }]
  expect(caveatsOf({ workload, faults }, { kafka }).includes('retries as Kafka 4.3 does')).toBe(isNoted)
})

test.each([
  ['poll endOffsets', 20_000, true],
  ['poll endOffsets', 500, false],
  ['endOffsets poll', 20_000, false],
  ['poll commitSync', 20_000, false],
  ['poll', 40_000, true],
])('"%s" with fetch.max.wait.ms=%i names a quiet topic: %s', (calls, wait, isNoted) => {
  const workload = consumer(...calls.split(' ').map((what) => ({ what })))
  expect(caveatsOf({ workload }, { config: { 'fetch.max.wait.ms': wait } }).includes('quiet topic')).toBe(isNoted)
})

test.each([
  ['requests', { length: '7 s' }, true],
  ['client', { length: '7 s' }, true],
  ['requests', {}, false],
  ['requests', { at: '20 s', length: '7 s' }, false],
])('in %s, a stall with %o says that it outlasts its fault: %s', (lab, times, isNoted) => {
  const world = { nodes: 1, faults: [{ kind: 'stall', node: 0, ...times }] }
  expect(caveatsOf(world, { kafka: '2.8' }, lab).includes('stays stalled')).toBe(isNoted)
})

test('an admin call that gets no metadata states its attempts once', () => {
  const world = { nodes: 1, workload: { kind: 'admin' }, faults: [{ kind: 'black hole', node: 0 }] }
  const [trace] = runScenario(parse({ lab: 'requests', until: '90 s', world })).traces
  expect(toPlainText(apiCallResult(trace).facts[1])).toMatch(
    /^The client makes \d+ attempts to fetch metadata. The request of the call is never sent$/i,
  )
})
