// Texts that Requests shares with Connections must be about its own calls.

import { expect, test } from 'vitest'
import { transcript } from '../../../../src/analysis/results/transcript.ts'
import { parse } from '../../../../src/entry/library/index.ts'
import { armedTimersInVariant } from '../../../../src/models/client/explain/timers.ts'
import { presetScenario, runOf, tracesOf } from '../../../support/run.ts'

test('the timer of a call with a timeout argument has the name of the call', () => {
  const { world, variants, ...rest } = presetScenario('mute-call')
  const scenario = parse({
    ...rest,
    world: { ...world, workload: { ...world.workload, timeout: 7000 } },
    variants: [variants[3]],
  })
  const timers = armedTimersInVariant(tracesOf(scenario)[0], 100, scenario, 0)
  expect(timers.find(({ deadline }) => deadline === 7000).name).toBe('partitionsFor()')
})

test('a transcript says that a poll waits for linger.ms', () => {
  const scenario = parse({ lab: 'requests', variants: [{ config: { 'linger.ms': 700 } }] })
  expect(transcript(runOf(scenario))).toMatch(/poll waits.*linger/)
})
