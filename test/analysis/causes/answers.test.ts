// Each problem of an answer has its own cause, and the answer has nothing that misleads.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { tableOf } from '../../../src/analysis/results/table.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { testedReportOf, withTable } from '../../support/results.ts'
import { latestScenario } from '../../support/run.ts'

const lengthWarningOf = (run, compared) =>
  notesOf(run, compared).find(({ id, level }) => id === 'length' && level === 'warning')

const runOf = (name) =>
  runScenario(parse(readFileSync(new URL(`answers/${name}.json`, import.meta.url)), { onWarning() {} }))

test.each([
  ['short-delivery-timeout', { failed: 'delivery.timeout.ms', outage: 'broker.session.timeout.ms' }],
  ['single-replica-restart', { failed: 'delivery.timeout.ms', outage: 'fault.1.length' }],
  ['no-retries', { failed: 'retries', outage: 'request.timeout.ms' }],
  ['short-max-block', { blocked: 'max.block.ms', metadata: 'fault.1.length' }],
  ['majority-pauses', { leaderless: 'fault.' }],
  ['fault-after-the-end', { unread: 'fault.1.length' }],
  ['close-timeout', { failed: 'call.2.timeout' }],
  ['long-batches', { lagGrowth: 'max.poll.', lag: 'max.poll.' }],
  ['big-group', { removals: 'max.poll.interval.ms' }],
])('the causes of %s are %j', (name, causes) => {
  const { variants, reason } = reportOf(withTable(runOf(name)))
  for (const [id, input] of Object.entries(causes)) {
    const { cause, range, value } = variants[0].measures[id]
    expect(cause.inputs[0]).toContain(input)
    expect(range.min <= value && value <= range.max).toBe(true)
    if (cause.kind === 'setting') expect(reason).toContain(input)
  }
})

test.each([
  ['idle-consumers', /3 of the 6 consumers have no partition/],
  ['healthy-quorum', /^The quorum is stable, and its fetch timeout has a margin of 1400 ms \|/],
  ['zookeeper-and-kraft', /16 s.*9.6 s.*zookeeper.session.timeout.ms=18000.*broker.session.timeout.ms=9000/],
])('the answer for %s matches %s', (name, facts) => {
  const { headline, reason } = reportOf(withTable(runOf(name)))
  expect(`${headline} | ${reason}`).toMatch(facts)
})

test('a batch that can exceed its limit later is a caveat', () =>
  expect(reportOf(runOf('big-group-few-records')).caveats[0]).toMatch(/390 s.*max.poll.interval.ms.*300 s/))

test('the record that the end of a run cuts off is no failure', () => {
  const run = runOf('stream')
  expect(run.readings[0].pending.value).toBe(1)
  expect(reportOf(run).headline).toBe('The slowest record is delivered after 76 s')
  expect(tableOf(run).columns.map(({ id }) => id)).toEqual(['slowest', 'failed', 'unwritten', 'duplicated', 'blocked'])
  expect(lengthWarningOf(run, [0])).toBeUndefined()
})

test.each([
  ['mute-broker', true],
  ['three-addresses', true],
  ['endless-rebalances', true],
  ['tls-stall', false],
])('%s says "never" in place of a warning: %s', (id, isEndless) => {
  const run = runScenario(latestScenario(id))
  expect(/never|forever/.test(reportOf(run).headline)).toBe(isEndless)
  expect(lengthWarningOf(run, comparedOf(run)) === undefined).toBe(isEndless)
})

test('the answer for regions has the election of other runs', () => {
  const { headline, caveats = [] } = testedReportOf(runOf('regions').scenario)
  expect([headline, ...caveats].join('. ')).toMatch(/the quorum holds 1 (unnecessary )?election/i)
})

test('a group that repeats its batches does not seem to almost keep up', () => {
  const { headline, caveats } = reportOf(runOf('long-batches'))
  expect(headline).toMatch(/^The group rebalances again and again/)
  expect(caveats).toContainEqual(expect.stringMatching(/^Commits keep failing/))
})
