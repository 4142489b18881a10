import { expect, test } from 'vitest'
import { askForFault, useFaultMenu } from '../../../src/app/state/faultMenu.ts'
import { seek } from '../../../src/app/state/view/view.ts'
import { openExample } from './session.ts'

function suggestedStart(): number {
  askForFault()
  return useFaultMenu.getState().request.at
}

test.each([
  ['with the first fault', 'killed-or-frozen', 5000],
  ['before the fault of the only broker', 'unanswered-request', 500],
  ['early in a run without a fault', 'short-fetch-timeout', 1000],
])('a new fault starts %s', async (_, id, at) => {
  await openExample(id)
  expect(suggestedStart()).toBe(at)
})

test('a new fault starts at the playhead once the user has moved it', async () => {
  await openExample('unanswered-request')
  seek(12_345)
  expect(suggestedStart()).toBe(12_345)
})
