// Properties that the runs of all labs have.

import { expect } from 'vitest'
import { armedByOf, causeOf, type Trace, timeOfRow } from '../../src/base/core/trace/trace.ts'
import { run } from './run.ts'

export const allRows = (trace: Trace): number[] => Array.from({ length: trace.rows }, (_, row) => row)

/** Runs an input twice. The digests must be equal, and no event may come before its cause or its timer. */
export function expectCausalAndRepeatable(input: object): void {
  const { trace } = run(input)
  const isEarly = (row: number): boolean =>
    (row > 0 && timeOfRow(trace, row) < timeOfRow(trace, row - 1)) ||
    causeOf(trace, row) >= row ||
    armedByOf(trace, row) >= row
  expect(allRows(trace).filter(isEarly)).toEqual([])
  expect(run(input).trace.digest).toBe(trace.digest)
}
