// The sentence that tells what ends a wait.

import { expect, test } from 'vitest'
import { waitMomentsOf } from '../../../src/analysis/results/explanations/waitSentence.ts'
import { presetScenario, runOf, withLanes } from '../../support/run.ts'

// biome-ignore format: one line a case
test.each([
  ['a repair without a running timer', 'backoff-growth', 3, 0, 'leader', 'At 12 s, broker 1 starts again. That ends the wait.', []],
  ['a timeout that is detected late', 'dead-leader', 1, 2, 'leader', 'The wait ends after the setup timeout is detected 20 s late, at 30 s.', ['setup']],
  ['the timer of one node', 'follower-fails', 1, 1, 'outage', 'The wait ends after broker 1’s replica lag time is detected 7.4 s late, at 42 s.', ['replica-lag']],
  ['the election that follows a timeout', 'killed-or-frozen', 1, 0, 'outage', 'The wait ends after the broker session timeout expires at 14 s. Then broker 2 becomes the leader of partition 0.', ['broker-session']],
  ['an earlier timeout', 'combined-node-killed', 1, 0, 'outage', 'At 7.3 s, the controller fetch timeout expires. The wait ends only after the broker session timeout expires at 16 s.', ['quorum-fetch', 'broker-session']],
  ['the message of an interval', 'consumer-crash', 2, 1, 'stopped', 'The wait ends after the next heartbeat at 55 s.', ['heartbeat']],
])('the sentence tells %s', (_, preset, revision, variant, measure, text, timers) => {
  const explanation = waitMomentsOf(withLanes(runOf(presetScenario(preset, revision))), variant, measure)
  expect(explanation.text.replace(/\s/g, ' ')).toBe(text)
  expect(explanation.timers).toEqual(timers)
})
