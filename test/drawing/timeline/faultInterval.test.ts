// Moving and resizing a fault, and which part of it is under the pointer.

import { expect, test } from 'vitest'
import { type BarPart, edgeOf, moveBarPart } from '../../../src/drawing/timeline/faults/interval.ts'

const END = 10_000
const shape = (at: number, until?: number) => ({ at, until })

test.each<readonly [name: string, of: [number, number?], part: BarPart, to: number, becomes: [number, number?]]>([
  ['a fault that is moved keeps its length', [1000, 3000], 'whole', 4000, [4000, 6000]],
  ['a fault may be moved so that it ends after the run', [1000, 3000], 'whole', 9000, [9000, 11_000]],
  ['nothing begins before the run', [1000, 3000], 'whole', -500, [0, 2000]],
  ['nothing begins at the end of the run', [1000, 3000], 'whole', 10_000, [9999, 11_999]],
  ['an endless fault that is moved stays endless', [1000], 'whole', 4000, [4000]],
  ['dragging the start keeps the end', [1000, 3000], 'start', 2000, [2000, 3000]],
  ['a start cannot pass its end', [1000, 3000], 'start', 5000, [2999, 3000]],
  ['a start stays in the run, however late the end is', [1000, 20_000], 'start', 15_000, [9999, 20_000]],
  ['the start of an endless fault can be dragged', [1000], 'start', 2000, [2000]],
  ['dragging the end keeps the start', [1000, 3000], 'end', 5000, [1000, 5000]],
  ['an end cannot pass its start', [1000, 3000], 'end', 200, [1000, 1001]],
  ['dragging the end to the end of the run makes a fault endless', [1000, 3000], 'end', 10_000, [1000]],
  ['dragging the right edge of an endless fault gives it an end', [1000], 'end', 8000, [1000, 8000]],
])('%s', (_, [at, until], part, to, [newAt, newUntil]) => {
  expect(moveBarPart(shape(at, until), part, to, END)).toEqual(shape(newAt, newUntil))
})

test.each<readonly [of: [number, number?], part: BarPart, edge: number]>([
  [[1000, 3000], 'whole', 1000],
  [[1000, 3000], 'start', 1000],
  [[1000, 3000], 'end', 3000],
  [[1000], 'end', END],
  [[1000, 20_000], 'end', END],
])('%j is held by its %s at %i', ([at, until], part, edge) => {
  expect(edgeOf(shape(at, until), part, END)).toBe(edge)
})
