// The words of the answer about both sides of a timeout, and the line after an edit.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { sweepToText } from '../../../src/analysis/sweep/card.ts'
import { sweepToMarkdown } from '../../../src/analysis/sweep/markdown.ts'
import { readSweepQuestion, readVerifyQuestion } from '../../../src/analysis/sweep/question.ts'
import { verifyReportOf } from '../../../src/analysis/sweep/report.ts'
import { sidesAnswersOf } from '../../../src/analysis/sweep/sides/answer/answer.ts'
import { formatLongestWait } from '../../../src/analysis/sweep/sides/answer/context.ts'
import { writeGoodToKnow } from '../../../src/analysis/sweep/sides/answer/goodToKnow.ts'
import { stateNeeds } from '../../../src/analysis/sweep/sides/answer/prompt.ts'
import { readSides } from '../../../src/analysis/sweep/sides/sides.ts'
import { mainRangeOf } from '../../../src/analysis/sweep/sides/suggestion.ts'
import { sweepOf } from '../../../src/analysis/sweep/sweep.ts'
import { fromFile, fromValue } from '../../../src/base/scenario/file.ts'
import { readableDuration } from '../../../src/base/scenario/inputs/readableValue.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { sampledRuns } from '../../support/sample.ts'
import { SMALL_BUDGET } from '../../support/smallBudget.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import '../../support/labParts.ts'
import { sweptSides } from './scenarios.ts'

const SESSION = 'session.timeout.ms'
const SETUP = 'socket.connection.setup.timeout.ms'
const OPTIONS = { date: '2026-01-01', urlOf: () => undefined }
const edited = (link, ...set) => withOptions(decode(`c1.${link}`).scenario, { set }).scenario
const modelOf = ({ lab }) => partOf(lab, 'model')
/** The words of an answer depend on no rare timing. */
const swept = (scenario, key) => sweptSides(scenario, key, SMALL_BUDGET)

const questions = fc.record({
  example: fc.constantFrom(['my-crash.2', SESSION], ['offline.1', SETUP], ['twice.3', 'request.timeout.ms']),
  delay: fc.integer({ min: 1, max: 40 }).map((halves) => 500 * halves),
  limit: fc.option(
    fc.integer({ min: 3, max: 70 }).map((seconds) => 1000 * seconds),
    { nil: undefined },
  ),
})

test('the zones, the headline and the ticket agree with the safe ranges', () => {
  const agrees = ({ example: [link, timeout], delay, limit }) => {
    const sweep = swept(edited(link), { timeout, delay, limit, faultsAre: 'unused' })
    const [axis] = sweep.question.axes
    const answers = sidesAnswersOf(sweep)
    for (const { zones, variant, headline } of answers) {
      expect([...zones.map(({ from }) => from), axis.to]).toEqual([axis.from, ...zones.map(({ to }) => to)])
      expect(zones.filter(({ kind }) => kind === 'safe')).toMatchObject(variant.safe)
      for (const zone of zones.filter(({ kind }) => kind !== 'safe')) expect(zone.reason).toMatch(/^\S.*\.$/)
      const range = mainRangeOf(variant)
      expect(headlineText(headline)).toContain(range ? readableDuration(range.from) : 'No value')
    }
    const markdown = sweepToMarkdown(sweep, OPTIONS)
    for (const { suggestion } of answers) if (suggestion) expect(markdown).toContain(`${timeout}=${suggestion.at}\n`)
    expect(markdown + sweepToText(sweep, OPTIONS)).not.toMatch(/Infinity|NaN|undefined|up to up to|\.\./)
  }
  fc.assert(fc.property(questions, agrees), { numRuns: sampledRuns(30) })
})

test('a wait is never stated as shorter than it is, or as longer than a limit that it meets', () => {
  const msOf = (text) => Number.parseFloat(text.replace(',', '')) * (text.endsWith('ms') ? 1 : 1000)
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 900_000 }), fc.nat(5000), (wait, margin) => {
      const stated = Math.round(msOf(formatLongestWait(wait, wait + margin)))
      return wait <= stated && stated <= wait + margin
    }),
  )
})

test('the headline names the range with the user’s value, or else the widest', () => {
  const safe = [
    { from: 5000, to: 6000 },
    { from: 9000, to: 14_000 },
  ]
  expect(mainRangeOf({ safe, ownPosition: 5500 })).toBe(safe[0])
  expect(mainRangeOf({ safe, ownPosition: 7000 })).toBe(safe[1])
})

test('the end of the search is not stated as the end of the range', () => {
  const bothSides = { timeout: SESSION, delay: 8000, limit: 30_000 }
  const scenario = { ...edited('my-crash.2'), bothSides, vary: [`${SESSION}=6000..20000`] }
  const sweep = perform(sweepOf({ ...readSweepQuestion(modelOf(scenario), scenario), budget: SMALL_BUDGET }))
  expect(normalizeSpaces(headlineText(sidesAnswersOf(sweep)[0].headline))).toBe(
    'For these limits, set the session timeout to at least 11 s (tested up to 20 s)',
  )
})

test('the Markdown starts with the line to paste, and goes on with the range, the reasons and the system', () => {
  const sweep = swept(edited('my-crash.2'), { timeout: SESSION, delay: 8000, limit: 30_000 })
  const markdown = normalizeSpaces(sweepToMarkdown(sweep, OPTIONS))
  expect(markdown).toMatch(/^```properties\nsession\.timeout\.ms=20000\n```/)
  expect(markdown).toMatch(/between 11 s and 27 s.*A freeze of 8 s gets.*more than 30 s to resume.*Tested with/s)
})

test('if no value is safe, the answer names the best one', () => {
  const [{ summary }] = sidesAnswersOf(swept(edited('my-crash.2'), { timeout: SESSION, limit: 12_000 }))
  expect(normalizeSpaces(summary)).toBe(
    'If a consumer can freeze for 10 s, the timeout must be at least 13 s. With that value, if consumer 1 is killed, reading resumes within 16 s.',
  )
})

test('a slow batch of the user’s is called a batch', () => {
  const faults = [{ kind: 'slow batch', node: 0, at: '5 s', until: '95 s' }]
  const { scenario } = fromFile(JSON.stringify({ lab: 'groups', world: { faults } }))
  const sides = readSides(scenario, { timeout: 'max.poll.interval.ms', faultsAre: 'delay' })
  expect(normalizeSpaces(stateNeeds(sides)[0])).toBe('A healthy consumer can take 90 s to process one batch.')
})

const answerOf = (scenario, key) => sidesAnswersOf(swept(scenario, key)).at(-1)

test('a value that is safe with a margin is suggested as it is', () => {
  expect(answerOf(edited('my-crash.2'), { timeout: SESSION, limit: 90_000 }).suggestion.at).toBe(45_000)
})

test('a value below the broker’s bound comes with the line for that bound, and one sentence about it', () => {
  const timeout = 'group.consumer.session.timeout.ms'
  const { suggestion, context } = answerOf(edited('my-crash.2', 'group.protocol=consumer'), {
    timeout,
    limit: 30_000,
  })
  expect(suggestion.applied.lines).toEqual([`${timeout}=20000`, 'group.consumer.min.session.timeout.ms=20000'])
  expect(
    writeGoodToKnow(context).filter(({ text }) => text.includes('group.consumer.min.session.timeout.ms')),
  ).toHaveLength(1)
})

test('a request timeout that decides when a record fails has an upper end, even with one broker', () => {
  const { variant } = answerOf(edited('unanswered.1'), { timeout: 'request.timeout.ms', limit: 45_000, variant: 1 })
  expect(variant.sidesFindings.isFailureEndless).toBe(false)
  expect(variant.safe[0].to).toBeLessThanOrEqual(45_000)
})

wholeRunTest(
  'if max.block.ms would expire first, the answer raises it too, and both lines together pass verify',
  () => {
    const { scenario } = fromFile(JSON.stringify({ lab: 'failover', world: { faults: [] } }))
    const key = { timeout: 'delivery.timeout.ms', delay: 70_000, limit: 100_000 }
    const { summary, suggestion } = answerOf(scenario, key)
    expect(summary).toContain('This range also needs max.block.ms=85000.')
    expect(suggestion.applied.lines).toEqual(['delivery.timeout.ms=90000', 'max.block.ms=85000'])
    const statusWith = (set) => {
      const changed = { ...withOptions(scenario, { set }).scenario, bothSides: key }
      return verifyReportOf(perform(sweepOf(readVerifyQuestion(modelOf(changed), changed)))).status
    }
    expect([suggestion.applied.lines.slice(0, 1), suggestion.applied.lines].map(statusWith)).toEqual(['fails', 'holds'])
  },
)

wholeRunTest.each([
  [1, 0, /up to 1 records\/s\. A busier producer .* also held with 10 records\/s\./],
  [60, 1000, /up to 60 records\/s\. With 600 records\/s, records fail even with the suggested value/],
])(
  'the range of the delivery timeout says up to which rate it holds, with %d records/s of %d bytes',
  (rate, recordSize, text) => {
    const { scenario } = fromValue({ lab: 'failover', world: { latency: 100, workload: { rate, recordSize } } })
    const sweep = swept(scenario, { timeout: 'delivery.timeout.ms', delay: 40_000, limit: 90_000 })
    expect(normalizeSpaces(sweepToText(sweep, OPTIONS)).replace(/\s+/g, ' ')).toMatch(text)
  },
)
