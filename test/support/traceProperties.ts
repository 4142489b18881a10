// Properties that the runs of all labs have.

import { expect } from 'vitest'
import { armedByOf, causeOf, type EventIndex, type Trace, timeOf } from '../../src/base/core/trace/trace.ts'
import { run } from './run.ts'

export const allEvents = (trace: Trace): EventIndex[] => Array.from({ length: trace.eventCount }, (_, event) => event)

/** Runs an input twice. The digests must be equal, and no event may come before its cause or its timer. */
export function expectCausalAndRepeatable(input: object): void {
  const { trace } = run(input)
  const isEarly = (event: EventIndex): boolean =>
    (event > 0 && timeOf(trace, event) < timeOf(trace, event - 1)) ||
    causeOf(trace, event) >= event ||
    armedByOf(trace, event) >= event
  expect(allEvents(trace).filter(isEarly)).toEqual([])
  expect(run(input).trace.digest).toBe(trace.digest)
}
