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
import { headlineOf } from '../../../src/tools/review/headline/headline.ts'
import { unlimitedStopOf } from '../../../src/tools/review/headline/unlimitedStop.ts'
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
  failureWith('fails', {
    outcomes: Object.fromEntries(ids.map((id) => [id, { status: 'fails', failsByRule, reading: { value: 1 } }])),
  })

function variantWith(failures, changedResults?, fields = {}) {
  const changes = changedResults && {
    isOwn: true,
    proposal: [{}, {}],
    advice: [{}],
    unmet: [],
    failures: changedResults,
  }
  return {
    name: 'Old',
    system,
    failures,
    findings: [],
    changes,
    isTesting: { today: false, changes: false },
    ...fields,
  }
}

const textOf = (...variants) => withPlainSpaces(toPlainText(headlineOf({ variants, system })))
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
  expect(textOf(variantWith([failure]))).toBe(`${harm} if a broker crashes`)
})

// biome-ignore format: one line a case
test.each([
  ['does not count the failures that are not tested', variantWith([failing, failureWith('not tested')]), ' if a broker crashes'],
  ['gives an example of several failures', variantWith([failing, failing, holding]), ', for example if a broker crashes'],
  ['says that the changes do not help', variantWith([failing], [failing]), ' if a broker crashes. Your changes do not fix that'],
  ['says that all fixes are partial', variantWith([failing], [holdingInPart]), ' if a broker crashes. Your changes fix that only in part'],
  ['says that the changes are still being tested', variantWith([failing], [holding], { isTesting: { changes: true } }), ' if a broker crashes. Your changes fix that (still being tested)'],
  ['blames the changes for a new problem', variantWith([failing, holding], [holding, failing]), ' if a broker crashes. Your changes fix that. With the changes, there is a new problem if a broker crashes'],
  ['does not blame them for a failure with a warning', variantWith([failing, failureWith('holds', { warning: 'Rare.' })], [holding, failing]), ' if a broker crashes. Your changes fix that. An extra run finds another problem if a broker crashes'],
])('the headline %s', (_, variant, text) => {
  expect(textOf(variant)).toBe(`Records fail${text}`)
})

const quick = failureWith('not tested', { passesQuickTest: true })
const depending = (condition?, open = []) => failureWith('not tested', { dependence: { condition }, open })
const ours = (variant, ...actions) => ({
  ...variant,
  changes: {
    ...variant.changes,
    isOwn: false,
    unmet: [],
    proposal: actions,
    advice: actions.map((action) => ({ applied: [{ actions: [action] }] })),
  },
})

// biome-ignore format: one line a case
test.each([
  [variantWith([holding, holding]), 'In the tested failures, no record fails or is lost, and writes resume'],
  [variantWith([holding, holding], [holding, holding]), 'In the tested failures, no record fails or is lost, and writes resume. Your changes cause no new problem'],
  [variantWith([holding, holding], [holding, depending()]), 'In the tested failures, no record fails or is lost, and writes resume. With the changes, the result is no longer certain if a broker crashes'],
  [variantWith([quick, quick]), 'No problem found in a quick test'],
  [variantWith([holding, failureWith('not tested')]), 'No problem found, but the review did not test what happens if a broker crashes'],
  [variantWith([quick, depending(undefined, ['client.rack'])]), 'The result depends on client.rack'],
  [ours(variantWith([quick, depending('Records fail if it rains')], [quick, quick]), 'set a=1'), 'Records fail if it rains. To fix that, set a=1'],
  [ours(variantWith([failing, failing], [holding, failing]), 'set a=1', 'set b=2'), 'Records fail, for example if a broker crashes. To fix that in part, set a=1 and set b=2'],
  [ours(variantWith([failing], [holding]), 'set a=1', 'set b=2', 'set c=3'), 'Records fail if a broker crashes. To fix that, make the 3 proposed changes'],
  [ours(variantWith([failing], [depending()]), 'set a=1'), 'Records fail if a broker crashes. Set a=1, which may fix that'],
  [ours(variantWith([failing], [failing])), 'Records fail if a broker crashes. The review found no setting that fixes that'],
])('the headline says what can go wrong and what to do (%#)', (variant, text) => {
  expect(textOf(variant)).toBe(text)
})

test('the headline names a design if no setting helps', () => {
  const variant = ours(variantWith([failing], [failing]))
  variant.changes.unmet = [{ design: { applied: [{ steps: 'brokers 1 → 3' }, { steps: 'replicas 1 → 3' }] } }]
  expect(textOf(variant)).toMatch(/No setting fixes that, so change the design: brokers 1 → 3, replicas 1 → 3$/)
})

test('the headline names each of several variants', () => {
  const testing = variantWith([holding], undefined, { name: 'New', isTesting: { today: true } })
  expect(textOf(variantWith([failing]), testing)).toBe(
    'Old: records fail if a broker crashes. New: reviewing the system',
  )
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
  [
    { name: 'Today' },
    2,
    'This is the worst run for “Failed” today, and the same run with the proposal. Other values of its row can come from other runs.',
  ],
])('the worst case of %o in %i bands is described as: %s', (worstOf, bands, text) => {
  expect(describeDrawnCase({ worstOf, rankedBy: 'Failed' }, bands)).toBe(text)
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

test('an all-clear claims only what was required', () => {
  const variants = [variantWith([holding, holding])]
  const headline = headlineOf({ variants, system: { ...system, requirements: ['lost = 0'] } })
  expect(withPlainSpaces(toPlainText(headline))).toBe('The system meets your requirements')
})
