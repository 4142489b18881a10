// The first advice gains most, and a wait lasts until the thing works.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { writtenTextsOf } from '../../../src/analysis/results/explanations/lines.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { columnIdsOf } from '../../../src/analysis/results/table.ts'
import { namedPartsOf } from '../../../src/analysis/results/waits/measuredParts.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { withSourcePreset } from '../../../src/base/scenario/findPreset.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { ownGainOf } from '../../support/advice.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { analyzed } from '../../support/results.ts'
import { presetScenario } from '../../support/run.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

const read = (name: string) => parse(readFileSync(new URL(`advice/${name}.json`, import.meta.url), 'utf8'))
const adviceIn = (name: string) => analyzed(runScenario(read(name))).advice[0]
const FETCH = 'controller.quorum.fetch.timeout.ms'

test.each([
  ['new-address', ['networkaddress.cache.ttl'], /^Connected after: [6-9]\d s → 3\d s/],
  ['nat-gateway', ['connections.max.idle.ms'], /30 s → 1\d\d ms/],
  ['advice-doubles-wait', ['kafka'], /^Writes stop for 3\d s → 1\d s/],
  ['slow-quorum', [FETCH, 'controller.quorum.request.timeout.ms'], /→ (0|none)/],
])('the first change for %s sets %j', (name, ids, gain) => {
  const [first] = adviceIn(name)
  expect([first.settings.map(({ id }) => id), ownGainOf(first)]).toEqual([ids, expect.stringMatching(gain)])
})

test('a change that adds a setting for the same result is left out', () =>
  expect(adviceIn('useless-second-change').map(({ settings }) => settings.length)).toEqual([1]))

wholeRunTest('a review names the bug that its changes work around, and the upgrade', () => {
  const { advice } = perform(reviewOf(readReview(read('old-release')))).variants[0].changes
  const needed = advice.filter(({ note = '' }) => !/KAFKA-13091.*upgrade to Kafka 3\.1/.test(note))
  expect(needed.map(({ settings }) => settings[0].id)).toEqual(['replica.lag.time.max.ms'])
})

test('the wait for a leader goes on after a failed attempt, and an automatic run lasts until the client has connected', () => {
  const run = runScenario(read('new-address'))
  expect([run.until, run.readings[0].leader.value, columnIdsOf(run)]).toEqual([70_000, 10_001, ['connected']])
  expect(run.readings[0].connected.value).toBeCloseTo(60_000, -3)
})

test.each([25_000, 90_000])('the parts of that wait add up in a run of %i ms', (until) => {
  const run = runScenario({ ...read('new-address'), until })
  const total = namedPartsOf(run, 0, 'connected').reduce((sum, { ms }) => sum + ms, 0)
  expect(total).toBe(run.readings[0].connected.value)
})

test('for a leader that stays down, the result is the detection', () =>
  expect(chooseMainMeasure(runScenario(presetScenario('dead-leader')))).toBe('leader'))

test('without records, the result is the time of the call', () =>
  expect(chooseMainMeasure(runScenario(read('only-partitions-for')))).toBe('blocked'))

test.each([
  ['leader-crash', 'min.insync.replicas', 3, /acks=all: .*fewer than min.insync.replicas=3/],
  ['half-the-fetch-timeout', FETCH, 1450, /has not fetched for half the fetch timeout \(725 ms\)/],
])('the answer of %s holds with %s=%i', (id, key, value, sentence) => {
  const edited = withSourcePreset(presetScenario(id), setSetting(presetScenario(id), 1, key, value))
  expect(writtenTextsOf(runScenario(withIdleLog(edited)), [0, 1]).join(' ')).toMatch(sentence)
})
