import { expect, test, vi } from 'vitest'
import { createFaultActions } from '../../../src/app/picture/faults.ts'
import { firstRevision } from '../../support/firstPreset.ts'

const { scenario } = firstRevision
const withFaults = (...faults: object[]) => ({ ...scenario, world: { ...scenario.world, faults } })
const fault = { at: 1000, until: 3000, kind: 'black hole', node: 0, on: true }
const run = { scenario: withFaults(fault), until: 9000, traces: [] }
const actionsWith = (edits: object | undefined) => createFaultActions(() => ({ edits, run }), vi.fn())

const bar = { at: 1000, until: 3000, lasts: true }
const moved = { scenario: () => withFaults({ ...fault, at: 2000 }) }
const added = { scenario: () => withFaults(fault, fault) }
const replaced = { scenario: () => undefined }

test.each([
  ['without edits, a bar has the times of the run', undefined, 0, bar],
  ['a bar follows an edit that is ahead of the run', moved, 0, { ...bar, at: 2000 }],
  ['a resizable fault has a fixed start', { resizable: [0] }, 0, { ...bar, hasFixedStart: true }],
  ['a fault that is not resizable has no grip', { resizable: [] }, 0, { ...bar, lasts: false, hasFixedStart: true }],
  ['a fault that does not exist has no bar', undefined, 1, undefined],
  ['no bar can be edited until an added fault is drawn', added, 0, undefined],
  ['no bar can be edited while the run is of another scenario', replaced, 0, undefined],
])('%s', (_, edits, index, expected) => {
  expect(actionsWith(edits).faultOf([index])).toEqual(expected)
})

test.each([
  ['an edge snaps to the present times of another fault', moved, [0, 9000, 2000, 3000]],
  ['an edge snaps to the faults of the run while that is of another scenario', replaced, [0, 9000, 1000, 3000]],
])('%s', (_, edits, expected) => {
  const findTargets = actionsWith(edits).snaps([])
  expect(findTargets(0, 9000).map(({ at }) => at)).toEqual(expected)
})

test.each([
  ['by default, the whole run is shown and the count of faults is their numbering', added, [Infinity, '2']],
  ['the owner can give both the shown time and the numbering', { shownUntil: () => 0, numbering: () => 'a' }, [0, 'a']],
])('%s', (_, edits, expected) => {
  const actions = actionsWith(edits)
  expect([actions.shownUntil(0), actions.numbering()]).toEqual(expected)
})
