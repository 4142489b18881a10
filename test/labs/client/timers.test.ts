// The timers, their periods and the lane of state in Connections and Requests.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { lanesOf } from '../../support/client/lanes.ts'
import { writeLabel } from '../../support/lanes.ts'
import { editedPreset, modelOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

test.each([...timerCases('client'), ...timerCases('requests')])('the laws of timers hold for %s', (_, scenario) => {
  expectTimerLaws(scenario)
})

test('with any faults and switches, each period has its timer, and the state covers the run', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      const { periods, state, trace } = lanesOf(scenario, 0, 5000)
      const ids = modelOf(scenario)
        .timers(scenario, 0)
        .flatMap(({ id, absence }) => (absence ? [] : id))
      expect(periods.filter(({ timer }) => !ids.includes(timer))).toEqual([])
      expect([...state.tracks[0].from, trace.until]).toEqual([0, ...state.tracks[0].to])
    }),
    { numRuns: sampledRuns(100) },
  )
})

const example = (link: string, revision = 1) => presetOfLink(link, revision).scenario

test.each([
  ['offline', 'syn-retries'],
  ['unanswered', 'tcp-retries'],
])('in %s, %s has the same deadline and losses if a setting ends the wait first', (link, id) => {
  const [expired, stopped] = [0, 1].map((variant) =>
    lanesOf(example(link), variant).periods.find(({ timer }) => timer === id),
  )
  expect(expired).toMatchObject({ end: 'expired', endedAt: expired.deadline })
  expect(stopped).toMatchObject({ end: 'stopped', deadline: expired.deadline })
  expect(stopped.losses).toEqual(expired.losses.filter((at) => at <= stopped.endedAt))
  expect(stopped.losses.length).toBeGreaterThan(3)
})

test.each([
  [
    'offline servers',
    example('offline'),
    ['pending Connecting to broker 1', 'pending Connecting to broker 2', 'healthy Connected to broker 3'],
  ],
  [
    'a stall that ends',
    editedPreset('unanswered-request', { 'fault.1.end': 220_000 }),
    ['pending Open, but broker 1 does not respond', 'healthy Connected to broker 1'],
  ],
  [
    'a record that fails without retries',
    { ...editedPreset('retries-add-up', { 'fault.1.end': 70_000, 'request.timeout.ms': 10_000 }), until: 80_000 },
    ['pending Open, but broker 1 does not respond', 'plain Open, with nothing to send'],
  ],
  [
    'a dropped connection',
    example('idle', 3),
    [
      'plain Open, with nothing to send',
      'failed Dropped, but the producer does not know it',
      'pending Open, but broker 1 does not respond',
    ],
  ],
])('the first long states with %s', (_, scenario, expected) => {
  const { labels, tracks } = lanesOf(scenario).state
  const [{ from, to, tone, label }] = tracks
  const long = [...from.keys()].filter((i) => to[i] - from[i] > 5000)
  expect(long.slice(0, expected.length).map((i) => `${tones[tone[i]]} ${writeLabel(labels[label[i]])}`)).toEqual(
    expected,
  )
})

test('the periods of 1200 healthy records are a few entries', () => {
  expect(lanesOf(example('break-send'), 1).periods.length).toBeLessThan(100)
})
