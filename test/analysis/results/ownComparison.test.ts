// What the headline and the lines below it say about a comparison that the user has made.

import { describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { writtenTextsOf } from '../../../src/analysis/results/explanations/lines.ts'
import { changePrefix } from '../../../src/analysis/results/headline/earlierFigure.ts'
import { stateMeasure } from '../../../src/analysis/results/headline/statements.ts'
import { formatMeasureAmount, measuresBySeverity } from '../../../src/analysis/results/measures.ts'
import { COMPARISON, findUrgentNote, textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { setVariantName } from '../../../src/base/scenario/edit/edit.ts'
import { isProposal } from '../../../src/base/scenario/edit/proposal.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { withPageQuestion } from '../../../src/entry/cli/snapshot.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { formatOwnTable, marksOf, ownAnswerOf } from '../../support/ownSituation.ts'
import { CUT_OFF_CONTROLLERS, withProposal, withValues } from '../../support/proposals.ts'
import { headFiguresIn, withTable } from '../../support/results.ts'
import { sampledRuns } from '../../support/sample.ts'

const PAIR = [0, 1] as const

const drawn = (scenario) => withPageQuestion(runScenario(scenario))
const proposedFor = (scenario, values) => drawn(withProposal(scenario, values))
const proposed = (id: string, values) => proposedFor(presetOf(id).scenario, values)
const headline = (run, compared = PAIR): string => normalizeSpaces(headlineText(headlineOf(run, compared)))
const comparisonLine = (run, compared = PAIR): string =>
  normalizeSpaces(textsOf(notesOf(run, compared).filter(({ id }) => id === COMPARISON)).join(' '))
const answerTo = (run) => ownAnswerOf(run, PAIR)
const tableText = (run): string => formatOwnTable(answerTo(run))

test('a renamed proposal stays a proposal, also in its link', () => {
  const proposal = withProposal(presetOf('broker-dies').scenario, { 'request.timeout.ms': 10_000 })
  const renamed = setVariantName(proposal, 1, 'Plan B')
  expect(renamed.variants.map(isProposal)).toEqual([false, true])
  expect(comparisonLine(drawn(renamed))).toContain('“Plan B” uses request.timeout.ms=10000 instead of 30000.')
  expect(decode(encode(renamed)).scenario.variants).toEqual(renamed.variants)
  expect(setVariantName(proposal, 0, 'Plan A').variants[0]).not.toHaveProperty('proposal')
})

test('a proposal that only lets fewer partitions wait has an effect', () => {
  const link =
    'c1.e.two-of-two.1&title=My+cluster&until=auto&partitions=12&replicas=3&rate=5&firstBroker=1&f1=pause,2,10000&v1.name=Today&v2.name=Proposal&v2.acks=1&v2.replica.lag.time.max.ms=10000&preset=new&playhead=15182&selected=1,1655&tab=cluster&range=7742,43237&question=outage,broker-session,request,,replica-lag&v1.min.insync.replicas=.46126685'
  // With several requests in flight, acks=1 would also put records out of order.
  const inOrder = { 'max.in.flight.requests.per.connection': 1 }
  const run = drawn(withValues(withValues(decode(link).scenario, 0, inOrder), 1, inOrder))
  const heads = PAIR.map((variant) => headFiguresIn(run, variant))
  expect(heads[0].join()).not.toContain('partitions affected')
  expect(heads[1]).toContain('4 of 12 partitions affected')
  // The longest wait is about the same, so a table with only that wait would say that nothing differs.
  expect(tableText(withTable(run, PAIR))).toMatch(/12 of 12 partitions wait.*4 of 12 partitions wait/)
})

describe('laws', () => {
  /** Each timer of the scenario is proposed a little shorter, and much shorter. */
  function* proposalsFor(scenario, number: number) {
    const timers = partOf(scenario.lab, 'model').timers?.(scenario, 0) ?? []
    const ids = timers.filter(({ input, absence }) => input && !absence).map(({ input }) => input)
    for (const [position, id] of ids.slice(0, 3).entries()) {
      const value = inputOf(scenario, id)?.get(scenario, 0)
      if (typeof value !== 'number' || value < 100) continue
      const share = (number + position) % 3 === 0 ? 0.5 : 0.96
      const proposal = withProposal(scenario, { [id]: Math.round(share * value) })
      if (configRejectionsOf(proposal).length === 0) yield proposal
    }
  }

  test.each(ordinaryCases(sampledRuns(200)))(
    '%s: "in both variants" is said only of equal results',
    (name, scenario) => {
      for (const proposal of proposalsFor(scenario, Number(name.split(' ')[1]))) {
        const run = runScenario(proposal)
        for (const id of measuresBySeverity(run)) {
          if (!/in both variants/i.test(stateMeasure(run, id, PAIR))) continue
          // Each variant gets the same statement if it is alone.
          const [today, ofProposal] = PAIR.map((variant) => stateMeasure(run, id, [variant]))
          expect(ofProposal, id).toBe(today)
          expect(run.readings[1][id].fails, id).toBe(run.readings[0][id].fails)
        }
      }
    },
  )
})

describe('the headline', () => {
  test('names today and the proposal, and a line says what is proposed', () => {
    const run = proposed('my-crash', { 'session.timeout.ms': 10_000, 'max.poll.records': 100, kafka: '3.9' })
    expect(headline(run)).toMatch(/^Reading stops for \d+ s today, and for \d+ s with the proposal$/)
    expect(comparisonLine(run)).toBe('The proposal uses Kafka 3.9, session.timeout.ms=10000 and max.poll.records=100.')
  })

  test('describes each of two proposals as a change of today', () => {
    const { scenario } = presetOf('my-crash')
    const [today, first] = withProposal(scenario, { 'session.timeout.ms': 10_000 }).variants
    const [, second] = withProposal(scenario, { 'session.timeout.ms': 20_000 }).variants
    const run = drawn({ ...scenario, variants: [today, first, { ...second, name: 'Proposal 2' }] })
    expect(headline(run, [1, 2])).toMatch(/s with the proposal, and for \d+ s with proposal 2$/)
    expect(comparisonLine(run, [1, 2])).toBe(
      'The proposal uses session.timeout.ms=10000 instead of 45000. Proposal 2 uses session.timeout.ms=20000 instead of 45000.',
    )
  })

  test('names both variants if the second proposal changes nothing', () => {
    const { scenario } = presetOf('my-crash')
    const [today, first] = withProposal(scenario, { 'session.timeout.ms': 10_000 }).variants
    const [, second] = withProposal(scenario, { 'max.poll.interval.ms': 600_000 }).variants
    const run = drawn({ ...scenario, variants: [today, first, { ...second, name: 'Proposal 2' }] })
    expect(headline(run, [0, 2])).toMatch(/^Today and with proposal 2, reading stops for \d+ s$/)
  })

  test('has both values of a small difference', () => {
    expect(headline(proposed('my-crash', { 'session.timeout.ms': 44_000 }))).toMatch(/47 s today, and for 45 s with/)
  })

  test('of an old link has the result that differs in its heads, and its explanations become one', () => {
    const run = drawn(decode(CUT_OFF_CONTROLLERS).scenario)
    const heads = PAIR.map((variant) => headFiguresIn(run, variant).join())
    expect(heads).toEqual([expect.stringMatching(/\b4 s/), expect.stringMatching(/\b7 s/)])
    expect(writtenTextsOf(run, PAIR)).toEqual([expect.stringContaining('only after their fetch timeout. ')])
  })

  test('stays with the chosen measure, and the table has the problem that differs', () => {
    const run = drawn({ ...decode(CUT_OFF_CONTROLLERS).scenario, measure: 'elections' })
    expect(headline(run)).toBe('In both variants, the quorum holds 2 elections')
    expect(tableText(run)).toMatch(/4 s \| 7 s/)
  })

  test('is followed by a line if the variants are identical', () => {
    expect(comparisonLine(proposed('far-apart', {}))).toMatch(/^The two variants are identical/)
  })

  test('of writes that did not stop before has no earlier figure', () => {
    const { scenario } = presetOf('broker-dies')
    const run = runScenario(scenario)
    expect(formatMeasureAmount(run, 'outage', 0)).toMatch(/\d\ss$/)
    expect(changePrefix(runScenario(withWorld(scenario, { faults: [] })), run, 0, 'outage')).toBe('')
  })
})

describe('the answer', () => {
  test('marks a difference that matters, and none that is too small', () => {
    const [large, small] = [39_000, 43_000].map((ms) =>
      withTable(proposed('my-crash', { 'session.timeout.ms': ms }), PAIR),
    )
    expect(tableText(large)).toMatch(/Reading stops .*, better/)
    expect(marksOf(answerTo(small))).toEqual({})
  })

  test('gives no all-clear without a fault', () => {
    const run = withTable(proposed('break-group', { 'session.timeout.ms': 10_000 }), PAIR)
    expect(answerTo(run).verdicts).toEqual([{ column: 1, gain: { kind: 'testing' }, cost: { kind: 'testing' } }])
    expect(textsOf([findUrgentNote(notesOf(run, PAIR))])[0]).toMatch(/^Nothing fails yet\./)
  })

  test('gives no all-clear for a setting that the runs do not use', () => {
    const scenario = withProposal(presetOf('far-apart').scenario, {})
    const parked = { controller: { 'controller.quorum.auto.join.enable': true } }
    const run = drawn({ ...scenario, variants: [scenario.variants[0], { ...scenario.variants[1], parked }] })
    expect(answerTo(run).verdicts).toEqual([
      { column: 1, doubt: 'These runs do not use controller.quorum.auto.join.enable' },
    ])
  })

  /** The leader goes offline. In one case, writes never resume, and each variant's run ends soon after its delivery timeout. */
  const OFFLINE_LEADER =
    'c1.e.two-of-two.1&title=My+cluster&until=auto&nodes=6&replicas=3&zones=3&zoneLatency=2&firstBroker=1&f1=black-hole,1,10000&v1.name=Today&v2.name=Proposal&v2.request.timeout.ms=10000&v2.delivery.timeout.ms=30000&v2.broker.session.timeout.ms=2000&preset=new&v1.min.insync.replicas=.8233dd23'

  test('does not favor the variant whose run ends first', () => {
    const today = withValues(decode(OFFLINE_LEADER).scenario, 0, { 'request.timeout.ms': 8000 })
    const run = withTable(proposedFor(today, { 'delivery.timeout.ms': 30_000 }), PAIR)
    expect(textsOf(notesOf(run, PAIR)).join(' ')).toMatch(
      /records today\. The same problem occurs in 1 of 50 runs with the proposal\./,
    )
    // The error comes sooner. That as many records fail today is not known, so their count has no mark.
    expect(marksOf(answerTo(run))).toEqual({ firstError: 'better' })
  })

  test.each([
    [2000, [expect.stringMatching(/^Proposal: .* can fence a healthy broker between two heartbeats\.$/)]],
    [3999, [expect.stringMatching(/^Proposal: .* can fence a broker that misses a single heartbeat\.$/)]],
    [4000, []],
  ])('comes with a warning if a broker session of %i ms does not cover two heartbeats', (session, expected) => {
    const run = proposedFor(decode(OFFLINE_LEADER).scenario, { 'broker.session.timeout.ms': session })
    const warnings = textsOf(notesOf(run, PAIR).filter(({ level }) => level === 'warning'))
    expect(warnings.filter((text) => text.includes('heartbeat'))).toEqual(expected)
  })

  test('has no gain and no cost for an example', () => {
    expect(answerTo(runScenario(presetOf('two-dead-of-three').scenario))).toMatchObject({ kind: 'run', verdicts: [] })
  })
})
