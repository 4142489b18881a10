import { expect, test } from 'vitest'
import { fieldOf, kindOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { word } from '../../../src/base/core/trace/words.ts'
import {
  type BenchWorkload,
  countWorkloadEvents,
  firstVoter,
  worldOf,
} from '../../../src/labs/quorum/bench/workload.ts'
import { simulateQuorum } from '../../../src/simulation/quorum/quorum.ts'
import { MISSED, REQUEST_TIMEOUT, ROLE } from '../../../src/simulation/quorum/trace/events.ts'

/** One workload with 1% message loss, and a short one with Kafka's default timeouts and no loss. */
const lossy: BenchWorkload = {
  nodes: 5,
  F: 3000,
  W: 500,
  Q: 600,
  until: 35_000_000,
  loss: 0.01,
  seed: 20_261_129,
  up: [1, 5, 20, 40],
  down: [1, 7, 20, 35],
}
const defaults: BenchWorkload = {
  ...lossy,
  F: 2000,
  Q: 2000,
  until: 70_000,
  loss: 0,
  up: [2, 2, 2, 2],
  down: [2, 2, 2, 2],
}

function traceOf(workload: BenchWorkload): Trace {
  const simulation = simulateQuorum(worldOf(workload), firstVoter)
  while (!simulation.advance(1_000_000));
  return simulation.finish().trace
}

test('the engine does the work that a workload counts', () => {
  expect(countWorkloadEvents(traceOf(defaults))).toBe(2_282)
})

test('a workload with losses has the expected lost messages and retries, and no election', () => {
  const trace = traceOf(lossy)
  const events = Array.from({ length: trace.eventCount }, (_, event) => event)
  const ofKind = (kind: number) => events.filter((event) => kindOf(trace, event) === kind)
  const retries = ofKind(REQUEST_TIMEOUT).filter((event) => fieldOf(trace, event, 'message') === word('Fetch'))
  expect([countWorkloadEvents(trace), ofKind(MISSED).length, retries.length]).toEqual([991_371, 6_937, 5_165])
  expect(ofKind(ROLE)).toHaveLength(lossy.nodes)
})
