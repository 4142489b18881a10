import { expect, test } from 'vitest'
import { tooltipOf } from '../../../src/app/picture/tooltip.ts'
import { FAULT } from '../../../src/base/core/trace/eventKinds.ts'
import { eventsOfKind } from '../../../src/base/core/trace/trace.ts'
import { setUntil, setWorld } from '../../../src/base/scenario/edit/edit.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { openLab, shown } from '../../support/page.ts'

test('a tooltip counts from the last fault, also late in a long run', () => {
  const faults = [1000, 900_000].map((at) => ({ at, until: at + 100, kind: 'cut link', node: 0, on: true }))
  openLab(setUntil(setWorld(labOf({ lab: 'quorum' }).blank, { faults }), 910_000))
  const [, late] = eventsOfKind(shown().traces[0], FAULT)
  expect(late).toBeGreaterThan(20_000)
  expect(tooltipOf(shown(), 0, late + 1).lines).toContainEqual(expect.stringMatching(/^\d+ ms after the fault$/))
})
