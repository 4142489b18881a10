// Texts that Requests shares with Connections must be about its own calls.

import { expect, test } from 'vitest'
import { parse } from '../../../../src/entry/library/index.ts'
import { runningTimers } from '../../../support/client/lanes.ts'
import { presetScenario, runOf } from '../../../support/run.ts'
import { transcript } from '../../../support/transcript.ts'

test('the timer of a call with a timeout argument has that length', () => {
  const { world, variants, ...rest } = presetScenario('mute-call')
  const scenario = parse({
    ...rest,
    world: { ...world, workload: { ...world.workload, timeout: 7000 } },
    variants: [variants[3]],
  })
  expect(runningTimers(scenario, 100)).toContain('api: 6900')
})

test('a transcript says that a poll waits for linger.ms', () => {
  const scenario = parse({ lab: 'requests', variants: [{ config: { 'linger.ms': 700 } }] })
  expect(transcript(runOf(scenario))).toMatch(/poll waits.*linger/)
})
