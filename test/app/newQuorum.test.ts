// Real followers time out a few ms apart, so the first of them wins without a split vote.

import { expect, test } from 'vitest'
import { createNewScenario } from '../../src/app/state/switchLab.ts'
import { addFault } from '../../src/base/scenario/edit/edit.ts'
import { runOf } from '../support/run.ts'

test('a new quorum replaces a killed leader with one election', () => {
  const scenario = addFault(createNewScenario('quorum'), { kind: 'stop', node: 0, at: 2250, on: true })
  expect(scenario.world.workload.followerOffset).toBe(8)
  expect(runOf(scenario).readings[0].elections.value).toBe(1)
})
