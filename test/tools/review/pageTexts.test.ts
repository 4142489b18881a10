// The headline of a review in the page and the words around a failure, for results that are written by hand.

import '../../support/smallReview.ts'
import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { failoverMeasures } from '../../../src/labs/failover/measures.ts'
import {
  bandHeadOf,
  commonCaveatsOf,
  describeDrawnCase,
  failureNotesOf,
} from '../../../src/tools/review/failureTexts.ts'
import { shortHeadlineOf, unlimitedStopOf } from '../../../src/tools/review/pageHeadline.ts'
import { uncountedIn } from '../../../src/tools/review/uncounted.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const system = fromValue(smallSystem(['broker-crashes'])).scenario
const failure = { id: 'broker-crashes', title: 'A broker crashes', detail: 'kill -9', faults: [{}] }
const withPlainSpaces = (text: string): string => text.replace(/\s/g, ' ')

function failureWith(status, fields = {}) {
  const texts = { problems: [], caveats: [], hasCaveats: true }
  return { failure, status, isFinal: true, outcomes: {}, scenario: system, ...texts, ...fields }
}

const missing = (ids, failsByRule = false) =>
  failureWith('fails', { outcomes: Object.fromEntries(ids.map((id) => [id, { status: 'fails', failsByRule }])) })

function variantWith(failures, changedResults?, fields = {}) {
  const changes = changedResults && { isOwn: true, proposal: [{}, {}], advice: [{}], failures: changedResults }
  return { name: 'Old', system, failures, changes, isTesting: { today: false, changes: false }, ...fields }
}

const headlineOf = (...variants) => withPlainSpaces(toPlainText(shortHeadlineOf({ variants })))
const failing = missing(['failed'])
const holding = failureWith('holds')
const holdingInPart = failureWith('holds', { uncounted: {} })

// biome-ignore format: one line a case
test.each([
  ['a rule only says that a loss is possible', missing(['lost'], true), 'Records can be lost'],
  ['a rule only says that a limit can be missed', missing(['outage'], true), 'The requirement on “Writes stop” is at risk'],
  ['a wait is too long', missing(['outage']), 'Writes stop for too long'],
  ['a measure without words for its harm is quoted', missing(['leaderless']), 'The requirement on “No leader” is not met'],
  ['a requirement can be missed without a measure', missing([]), 'A requirement is not met'],
  ['losses come first and share their subject', missing(['outage', 'failed', 'lost']), 'Records are lost or fail, or writes stop for too long,'],
  ['of four harms, two are named', missing(['readGap', 'outage', 'failed', 'lost']), 'Records are lost or fail, or other requirements are not met,'],
])('%s', (_, failure, harm) => {
  expect(headlineOf(variantWith([failure]))).toBe(`${harm} if a broker crashes`)
})

// biome-ignore format: one line a case
test.each([
  ['counts the failures that are not tested', variantWith([failing, failureWith('not tested')]), 'if a broker crashes (1 failure was not tested)'],
  ['names no failure while it is testing', variantWith([failing, holding], undefined, { isTesting: { today: true } }), 'in 1 of 2 failures so far'],
  ['says that the changes do not help', variantWith([failing], [failing]), 'if a broker crashes. Your changes do not fix that'],
  ['says that all fixes are partial', variantWith([failing, failing], [holdingInPart, holdingInPart]), 'in 2 of 2 failures. Your changes fix 2 of them only in part'],
  ['says that the changes are still being tested', variantWith([failing], [holding], { isTesting: { changes: true } }), 'if a broker crashes. Your changes fix that so far'],
  ['blames the changes for a new problem', variantWith([failing, holding], [holding, failing]), 'if a broker crashes. Your changes fix that. They cause a new problem if a broker crashes'],
  ['does not blame them for a failure with a warning', variantWith([failing, failureWith('holds', { warning: 'Rare.' })], [holding, failing]), 'if a broker crashes. Your changes fix that. An extra run also finds a problem if a broker crashes'],
])('the headline %s', (_, variant, text) => {
  expect(headlineOf(variant)).toBe(`Records fail ${text}`)
})

test('the headline names each of several variants', () => {
  const testing = variantWith([holding], undefined, { name: 'New', isTesting: { today: true } })
  expect(headlineOf(variantWith([failing]), testing)).toBe('Old: records fail if a broker crashes. Reviewing New')
})

const stopping = (reading, fields = {}) => failureWith('holds', { outcomes: { outage: { reading } }, ...fields })
const onlyTesting = (...measures) => ({ failure: { ...failure, measures } })

// biome-ignore format: one line a case
test.each([
  ['an endless stop has no length', variantWith([stopping({ value: 60_000, atLeast: true, isEndless: true })]), 'Writes stop forever if a broker crashes.'],
  ['an unfinished stop outweighs a longer one', variantWith([stopping({ value: 90_000 }), stopping({ value: 60_000, atLeast: true })]), 'Writes stop for over 60 s if a broker crashes.'],
  ['a stop of a rejected system is that with the changes', variantWith([holding], [stopping({ value: 60_000 })], { rejection: 'Invalid.' }), 'Writes stop for up to 60 s with the changes if a broker crashes.'],
  ['a stop does not count in a failure that only tests for a loss', variantWith([stopping({ value: 60_000 }, onlyTesting('lost'))]), undefined],
])('%s', (_, variant, text) => {
  const stop = unlimitedStopOf({ system, requirements: [] }, variant)
  expect(stop && withPlainSpaces(stop.text)).toBe(text)
})

// biome-ignore format: one line a case
test.each([
  ['outage', { value: 60_000, atLeast: true }, 'lost', 'writes stop for over 60 s', 'no records are lost'],
  ['age', { value: 60_000 }, 'leaderless', 'end-to-end latency is 60 s', 'No leader'],
])('a failure says that it does not count %s', (id, reading, testedId, harm, tested) => {
  const requirement = { id, measure: failoverMeasures[id], operator: '<=', limit: 1000 }
  const uncounted = uncountedIn([requirement], failureWith('holds', { outcomes: { [id]: { reading } }, ...onlyTesting(testedId) }))
  expect(withPlainSpaces(uncounted.harm)).toBe(harm)
  expect(uncounted.reason).toBe(`That does not count, because in this failure the review only tests that ${tested}.`)
})

function headOf(failure, readings = {}) {
  const band = { name: 'Today', run: { scenario: system, readings: [readings] } }
  return bandHeadOf({ system, requirements: [], columns: ['lost', 'failed'] }, failure, band, [])
}

test('the head of a failure that holds says what does not happen', () => {
  const none = { status: 'holds', reading: { value: 0 } }
  expect(headOf(failureWith('holds', { outcomes: { lost: none, failed: none } }))).toEqual({
    name: 'Today',
    release: 'holds',
    figures: [],
    remark: 'No records are lost and no records fail',
  })
})

test('the head says that a rule decides the verdict', () => {
  expect(headOf(failureWith('fails', { failsByRule: true })).release).toBe('fails: the settings are a risk')
})

test('the head marks a figure that does not count', () => {
  const { figures } = headOf(failureWith('holds', { uncounted: { measures: ['failed'] } }), { failed: { value: 3 } })
  expect(figures).toMatchObject([
    { id: 'failed', words: [expect.any(String), '3', ' (not counted)'], isFailure: false },
  ])
})

test.each([
  [undefined, 1, 'This is one run.'],
  [{ name: 'Today' }, 2, 'The failure starts at the moment that is worst for today’s settings.'],
])('the worst case of %o in %i bands is described as: %s', (worstOf, bands, text) => {
  expect(describeDrawnCase({ worstOf }, bands)).toBe(text)
})

test('a caveat is common if each failure with known caveats has it', () => {
  const failures = [{ caveats: ['A.', 'B.'] }, { caveats: ['B.'] }, { hasCaveats: false }]
  expect(commonCaveatsOf(variantWith(failures.map((fields) => failureWith('holds', fields))))).toEqual(['B.'])
})

test('the notes say that the changes give another failure, and then name a near miss', () => {
  const today = failureWith('holds', { nearMiss: { text: 'It is close.' } })
  const proposed = failureWith('holds', { failure: { ...failure, detail: 'for 20 s' } })
  expect(failureNotesOf(variantWith([today], [proposed]), failure)).toEqual([
    {
      kind: 'problem',
      band: 'Proposed',
      text: 'The picture shows today’s failure. With the proposed settings, the review tests a different one (for 20 s).',
    },
    { kind: 'caveat', band: 'Today', text: 'It is close.' },
  ])
})
