// After an edit, the names, notes, bar, timers and story of an example agree with each other.

import { expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { explanationLinesOf } from '../../../src/analysis/results/explanations/lines.ts'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { measuredPartsOf, namedPartsOf } from '../../../src/analysis/results/waits/measuredParts.ts'
import { sum } from '../../../src/base/core/sum.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { expectPictureLaws, pictureIn } from '../../support/pictureLaws.ts'
import { otherResultsOf } from '../../support/results.ts'
import { editedPreset, latestScenario } from '../../support/run.ts'

/** The picture keeps the question of the example, as in the page. */
const edited = (id, values) => pictureIn(editedPreset(id, values), { question: pictureIn(latestScenario(id)).question })
const laneIn = ({ groups }, id) => groups[0].lanes.find((lane) => lane.id === id)
const notesIn = ({ run, variants }) =>
  notesOf(run, variants)
    .map(({ text }) => toPlainText(text))
    .join(' ')

const longBackoff = { 'reconnect.backoff.ms': 2000, 'reconnect.backoff.max.ms': 8000 }

test('the bar of a reconnection starts at the lost connection, and its backoff has a lane', () => {
  const picture = edited('rolling-restart', longBackoff)
  const { run } = picture
  const { tracks, captions } = laneIn(picture, 'result')
  expect(tracks[0].from[0]).toBeCloseTo(5000, -1)
  expect(captions[0]).toMatch(/^At 19\ss, after a wait of 14\ss.*backoff/)
  expect(laneIn(picture, 'timer reconnect-backoff')).toBeDefined()
  expect(sum(namedPartsOf(run, 0, 'leader').map(({ ms }) => ms))).toBe(run.readings[0].leader.value)
  expectPictureLaws(run.scenario)
  expectPictureLaws({ ...run.scenario, until: 12_000 })
})

test('faults that an example shows to go unnoticed get a warning only once they are edited', () => {
  expect(notesIn(edited('rolling-restart', longBackoff))).not.toContain('has no effect')
  expect(notesIn(edited('rolling-restart', { 'fault.4.length': 3000 }))).toContain('has no effect')
})

test.each([
  ['retries', 0],
  ['acks', '1'],
])('%s=%s disables idempotence in the names, and a note says so', (key, value) => {
  const picture = edited('duplicates', { [key]: value })
  const { scenario } = picture.run
  const variants = scenario.variants.map((variant) => ({ ...variant, name: 'idempotence off' }))
  expect(variantNamesOf({ ...scenario, variants }).join()).not.toContain('=true')
  expect(notesIn(picture)).toContain(`disables idempotence because of ${key}=${value}.`)
})

test.each([
  [{ retries: 0 }, 1],
  [{ 'delivery.timeout.ms': 12_000 }, 2],
])('with %o, the lane and the story have only the %i timeouts before the record fails', (values, count) => {
  const picture = edited('duplicates', { 'request.timeout.ms': 5000, ...values })
  const told = storyOf(picture.run, 0, 'duplicated').steps.flatMap(({ alike }) => alike)
  expect(told.filter(({ timed }) => timed?.timer.id === 'request')).toHaveLength(count)
  expect(laneIn(picture, 'timer request').timer.periods).toHaveLength(count)
})

test('a setup timer that does not cover the handshake says what stops it', () =>
  expect(laneIn(edited('tls-stall', {}), 'timer setup').captions[0]).toContain('stopped when TCP connected'))

test('a count of 0 does not hide a failure', () => {
  const { run, variants } = edited('min-isr-rejects', { acks: '1' })
  expect(headlineText(headlineOf(run, variants))).toBe('In both variants, no writes are rejected')
  expect(otherResultsOf(run, variants)).toEqual(['In both variants, the partition blocks further writes.'])
})

test.each([7000, 10_000])('the bar and a lag timer of %i ms have the same late check', (lag) => {
  const picture = edited('follower-fails', { 'broker.session.timeout.ms': 60_000, 'replica.lag.time.max.ms': lag })
  const [{ deadline, endedAt }] = laneIn(picture, 'timer replica-lag').timer.periods
  expect(measuredPartsOf(picture.run, 0, 'outage').find(({ isLate }) => isLate)).toMatchObject({
    from: deadline,
    to: endedAt,
  })
})

test('a run without a problem has a written explanation too', () => {
  const { run, variants } = edited('one-slow-follower', { 'controller.quorum.fetch.timeout.ms': 2000, latency: 200 })
  expect(explanationLinesOf(run, variants)).not.toEqual([])
})

test.each([4571, 8000, 20_000])('with a second outage at %i ms, each label says that its figure is a sum', (at) => {
  const scenario = editedPreset('far-apart', { 'controller.quorum.fetch.timeout.ms': 10_000 })
  const question = { ...pictureIn(latestScenario('far-apart')).question, measure: 'leaderless' }
  const picture = pictureIn(addFault(scenario, { kind: 'stop', node: 0, at, on: true }), { question })
  expect(laneIn(picture, 'result').captions).toEqual([
    expect.stringMatching(/ in 2 gaps$/),
    expect.stringMatching(/ total$/),
  ])
})

test('the note gives each value that disables idempotence', () =>
  expect(notesIn(edited('duplicates', { retries: 0, acks: '1' }))).toContain('because of retries=0 and acks=1.'))
