import { lowerFirst } from '../../../src/base/core/text/grammar.ts'
import { bandOf, drawnCaseOf } from '../../../src/tools/review/failurePicture.ts'
import {
  bandHeadOf,
  commonCaveatsOf,
  describeDrawnCase,
  failureNotesOf,
} from '../../../src/tools/review/failureTexts.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import '../../support/labs.ts'
import '../../support/propertySeed.ts'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatMeasureAmount } from '../../../src/analysis/results/measures.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { loadAll } from '../../../src/base/scenario/labs.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { failureLanesOf } from '../../../src/tools/review/failureLanes.ts'
import { withProposal } from '../../../src/tools/review/proposal.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { runBand } from '../../../src/tools/review/runBand.ts'
import { buildReviewCell } from '../../../src/tools/review/words.ts'
import { sampledRuns } from '../../support/sample.ts'
import { smallSystem } from '../../support/smallSystem.ts'

await loadAll('review')

const named = (failures) => failures.map((failure, n) => ({ name: n > 0 ? 'Proposed' : 'Today', failure }))

function bandsOf(review, failures, measure) {
  const { where } = drawnCaseOf(review, named(failures), measure)
  return named(failures).map(({ name, failure }) => runBand(bandOf(name, failure, where)))
}

function reviewed(id, set, proposal, rest = {}) {
  const { scenario } = withOptions(fromFile(JSON.stringify(smallSystem([id], rest))).scenario, { set })
  const review = perform(
    reviewOf({ ...readSmallReview(withProposal(scenario, 0, proposal)), isQuick: true }, () => undefined),
  )
  const [variant] = review.variants
  const failuresOf = (failure) =>
    [variant.failures, variant.changes.failures].map((failures) =>
      failures.find((result) => result.failure.id === failure),
    )
  return { review, variant, failuresOf }
}

const SHORT = ['request.timeout.ms=5000', 'delivery.timeout.ms=8000']
const delivery = (value) => [{ id: 'delivery.timeout.ms', value }]

const systems = fc.record({
  id: fc.constantFrom('broker-crashes', 'broker-pauses', 'broker-drops-packets', 'follower-stalls'),
  rate: fc.constantFrom('2/s', '5/s', '3000/s'),
  consumers: fc.constantFrom(0, 1),
  acks: fc.constantFrom('all', '1'),
  proposed: fc.constantFrom(12_000, 60_000),
})

test('the picture of a side’s worst case has the figure that the list gives for that side', () => {
  fc.assert(
    fc.property(systems, ({ id, rate, consumers, acks, proposed }) => {
      const set = [...SHORT, `rate=${rate}`, `consumers=${consumers}`, `acks=${acks}`]
      const { review, failuresOf } = reviewed(id, set, delivery(proposed))
      for (const failures of [id, 'no-failure'].map(failuresOf))
        for (const measure of review.columns.filter((each) => failures[0].outcomes[each]).slice(0, 4)) {
          const bands = named(failures).map(({ name, failure }) =>
            runBand(bandOf(name, failure, failure.outcomes[measure].where)),
          )
          const { groups, declared, measures } = failureLanesOf(failures[0].failure, bands, measure)
          expect(groups[1].lanes.map((lane) => lane.id)).toEqual(groups[0].lanes.map((lane) => lane.id))
          for (const [n, band] of bands.entries()) {
            const { reading } = failures[n].outcomes[measure]
            const what = `${band.name}, ${failures[n].failure.id}, ${measure}`
            expect(band.run.readings[0][measure].value, what).toBe(reading.value)
            const amount = formatMeasureAmount(band.run, measure, 0)
            if (reading.value > 0 && !reading.atLeast) {
              expect(groups[n].lanes[measures.indexOf(measure)].captions.map(lowerFirst).join(), what).toContain(amount)
              expect(amount, what).toContain(buildReviewCell(review, failures[n], measure).text)
            }
            expect(band.scenario.world.faults.map(({ at }) => at - band.delay)).toEqual(
              declared.world.faults.map(({ at }) => at),
            )
          }
        }
    }),
    { numRuns: sampledRuns(6), endOnFailure: true },
  )
})

const stall = reviewed('follower-stalls', SHORT, [...delivery(60_000), { id: 'request.timeout.ms', value: 6000 }])
const stallFailures = stall.failuresOf('follower-stalls')
const lanesOf = (measure, kept, required) =>
  failureLanesOf(stallFailures[0].failure, bandsOf(stall.review, stallFailures, measure), measure, { kept, required })

test('both bands have the timer that decides, the one that changes and the limit, from the start of the fault', () => {
  const { groups, timers, faults, until } = lanesOf('outage')
  expect(timers).toEqual(['request', 'replica-lag', 'delivery'])
  for (const { lanes } of groups) {
    expect(Math.abs(lanes[1].tracks[0].from[0] - faults.bars[0].from)).toBeLessThan(1000)
    const [limit] = lanes.at(-1).timer.periods
    expect(Math.abs(limit.armedAt - faults.bars[0].from)).toBeLessThan(1000)
    expect(limit.deadline).toBeLessThan(until)
  }
})

test('a count has its wait beside it, which is the longest one if no run has that count', () => {
  const { groups } = lanesOf('failed')
  expect(groups[1].lanes.slice(0, 2).map(({ name }) => name)).toEqual(['Failed', 'Writes stop'])
  expect(groups[1].lanes[0].captions[0]).toBe('No records failed in this run')
  expect(groups[1].lanes[1].captions[0]).toContain(buildReviewCell(stall.review, stallFailures[1], 'outage').text)
})

test('records that fail have a lane in place of a count of 0, and a required limit is a line', () => {
  const { groups, measures } = lanesOf('lost', undefined, [{ id: 'outage', operator: '<=', limit: 20_000 }])
  const [, { result, tracks }] = groups[0].lanes
  expect([measures, result.limit.at - tracks[0].from[0]]).toEqual([['failed', 'outage'], 20_000])
})

test('a drag changes neither the lanes nor the axis, and an edit keeps an axis that fits', () => {
  const kept = { timers: ['broker-session'], measures: ['outage'], until: 200_000 }
  expect(lanesOf('outage', { ...kept, isHeld: true })).toMatchObject(kept)
  expect(lanesOf('outage', kept).until).toBe(200_000)
})

test('the recipient of a link has the lanes of its sender, whatever the sender edited before', () => {
  const measures = ['outage', 'failed', 'lost']
  const bandsBy = Object.fromEntries(measures.map((id) => [id, bandsOf(stall.review, stallFailures, id)]))
  const [{ run }] = bandsBy.outage
  const all = run.model.timers(run.scenario, 0)
  const earlier = fc.record({
    timers: fc.subarray(all.map(({ id }) => id)),
    measures: fc.constantFrom(['failed'], ['outage']),
    until: fc.constantFrom(40_000, 200_000),
  })
  const inputs = fc.subarray([...new Set(all.flatMap(({ input }) => input ?? []))], { maxLength: 2 })
  fc.assert(
    fc.property(fc.constantFrom(...measures), earlier, inputs, (measure, kept, ids) => {
      const proposal = ids.map((id) => ({ id, value: inputOf(run.scenario, id)?.get(run.scenario, 0) }))
      const [sender, recipient] = [kept, undefined].map((before) =>
        failureLanesOf(stallFailures[0].failure, bandsBy[measure], measure, { kept: before, proposal }),
      )
      const idsIn = ({ groups }) => groups.map(({ lanes }) => lanes.map(({ id }) => id))
      expect(idsIn(sender)).toEqual(idsIn(recipient))
      // A grip that returns to today's value keeps its lane, and so the focus.
      const shown = all.filter(({ id }) => recipient.timers.includes(id))
      expect(shown.map(({ input }) => input)).toEqual(expect.arrayContaining(ids))
    }),
    { numRuns: sampledRuns(30) },
  )
})

test('a failure that misses a requirement by the rule about acks says so once', () => {
  const world = { faults: [{ kind: 'kill', node: 0, at: 10_100 }] }
  const { variant, failuresOf } = reviewed('own-1', ['acks=1', 'rate=1/s'], delivery(60_000), { world })
  const texts = [
    ...failureNotesOf(variant, failuresOf('own-1')[0].failure).map(({ text }) => text),
    ...commonCaveatsOf(variant),
  ]
  expect(texts.filter((text) => text.includes('no follower has fetched yet'))).toHaveLength(1)
})

test('a band of a quick review says so, and gives no all-clear', () => {
  const heads = bandsOf(stall.review, stallFailures, 'outage').map((band, n) =>
    bandHeadOf(stall.review, stallFailures[n], band, ['outage']),
  )
  expect(heads[0].release).toBe('fails')
  expect(heads[0].figures[0].words.join('')).toMatch(/^Failed: \d+\srecords$/)
  expect(heads[1]).toMatchObject({ release: 'no problem', remark: '' })
  expect(failureNotesOf(stall.variant, stallFailures[0].failure)).toContainEqual(
    expect.objectContaining({ band: 'Proposed', kind: 'problem', text: expect.stringContaining('quick review') }),
  )
})

test.each([
  [{ name: 'Today', failure: { runs: 62 } }, 1, 'This is the worst of 62 runs for “Failed”.'],
  [
    { name: 'Proposed', failure: { runs: 41 } },
    2,
    'This is the worst run for “Failed” with the proposal, and the same run today. Other values of its row can come from other runs.',
  ],
  [undefined, 2, 'Both runs start the failure at the same moment.'],
])('the title of %j says which case is drawn', (worstOf, bands, text) => {
  expect(describeDrawnCase({ worstOf, rankedBy: 'Failed' }, bands)).toBe(text)
})
