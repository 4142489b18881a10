// The headline of a section in the page and the line below it, for reports that are written by hand.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { describeChecked, writeSectionAnswer } from '../../../src/tools/doctor/answer.ts'

const input = readInput('acks=all\nlinger.ms=5', { name: 'producer.properties', kafka: '3.9' })
const [section] = input.sections
const report = { context: input.context, kafka: '3.9', complete: true, failures: [], notes: [] }
const sectionReport = {
  section,
  headline: 'As in the command',
  verdict: { verdict: 'accepted' },
  settings: [],
  findings: [],
  upgrade: [],
}

const found = (severity) => ({ severity })
const simulated = (severity) => ({ severity, scenario: {} })
const bad = (text) => ({ text, tone: 'bad' })
const ACCEPTS = 'Kafka 3.9 accepts this producer'
const AS_IN_COMMAND = ['As in the command']
const rejected = { verdict: 'rejected' }
const failingReview = { review: { worst: { harm: 'records fail', when: ' if a broker crashes' } } }

// biome-ignore format: one line a case
test.each([
  ['a computed value keeps the headline of the command', { section: { ...section, hasComputed: true }, findings: [found('risky')] }, {}, AS_IN_COMMAND],
  ['a server that does not start keeps it', { section: { ...section, lacksControllerListener: true }, findings: [found('risky')] }, {}, AS_IN_COMMAND],
  ['a later failure keeps it', { verdict: { verdict: 'accepted', later: {} }, findings: [found('risky')] }, {}, AS_IN_COMMAND],
  ['an uncertain rejection keeps it', { verdict: rejected, findings: [found('risky')] }, {}, AS_IN_COMMAND],
  ['a broken upgrade keeps it', { upgrade: [found('broken')], findings: [found('risky')] }, {}, AS_IN_COMMAND],
  ['an incomplete report keeps it', { findings: [found('risky')] }, { complete: false }, AS_IN_COMMAND],
  ['findings that are all fine keep it', { findings: [simulated('fine')] }, {}, AS_IN_COMMAND],
  ['a certain rejection is marked', { verdict: rejected, findings: [found('broken')] }, {}, ['Kafka 3.9 ', bad('rejects'), ' this producer']],
  ['each run with a problem is a situation', { findings: [simulated('risky'), simulated('notable'), found('notable'), simulated('fine')] }, {}, [`${ACCEPTS}, but it has problems in `, bad('2 situations')]],
  ['a risk without a run makes it count findings', { findings: [simulated('risky'), found('risky')] }, failingReview, [`${ACCEPTS}, with `, bad('2 risky findings')]],
  ['a failing review outweighs a notable finding', { findings: [found('notable')] }, failingReview, [`${ACCEPTS}, but `, bad('records fail'), ' if a broker crashes']],
  ['a notable finding is not marked as bad', { findings: [simulated('notable')] }, {}, [`${ACCEPTS}, with `, { text: '1 notable finding', tone: 'setting' }]],
])('%s', (_, ofSection, ofReport, sentence) => {
  expect(writeSectionAnswer({ ...sectionReport, ...ofSection }, { ...report, ...ofReport })).toEqual({ sentence })
})

const settingsWith = (...statuses) =>
  statuses.map((status, index) => ({ key: `key.${index}`, status, line: index + 1 }))
const withRun = { findings: [simulated('fine')] }
const oldLibrdkafka = { context: { ...input.context, library: { value: 'librdkafka' } }, librdkafka: '1.9' }

// biome-ignore format: one line a case
test.each([
  ['counts the checked settings', { settings: settingsWith('accepted', 'adjusted', 'rejected') }, '3 settings were checked.'],
  ['leaves out a setting without a line', { settings: [{ status: 'adjusted' }] }, 'The text does not give a value for any setting that we check.'],
  ['says that runs have the defaults', withRun, 'The text does not give a value for any setting that we check, so the simulations use the defaults.'],
  ['counts the other settings, and names a single one', { settings: settingsWith('accepted', 'not checked', 'unknown', 'unknown') }, '1 setting was checked. Of the others, 2 are unknown and key.1 is not checked.'],
  ['counts equal configurations', { settings: settingsWith('accepted'), section: { ...section, copies: [[], []] } }, '1 setting was checked. The text has 3 configurations with the same result.'],
  ['says what the runs of a rejected file assume', { ...withRun, settings: settingsWith('rejected'), verdict: rejected }, '1 setting was checked, and a few failures were simulated. The simulations assume that you have fixed the rejected settings.'],
])('the line below the headline %s', (_, ofSection, text) => {
  expect(describeChecked({ ...sectionReport, ...ofSection }, report).replace(/\s/g, ' ')).toBe(text)
})

test('the line names the version of librdkafka only if there are runs', () => {
  const oldReport = { ...report, ...oldLibrdkafka }
  expect(describeChecked({ ...sectionReport, ...withRun }, oldReport)).toMatch(
    / The simulations use the behavior of librdkafka [\d.]+$/,
  )
  expect(describeChecked(sectionReport, oldReport)).toBe(
    'The text does not give a value for any setting that we check.',
  )
})
