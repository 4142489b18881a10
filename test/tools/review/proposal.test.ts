// The user's own proposal in a review. The statuses are model-labelled.

import { sampledRuns } from '../../support/sample.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { command } from '../../support/smallBudgetEntries.ts'
import '../../support/smallReview.ts'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { copyVariant } from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import { fromFile, fromValue, toFile } from '../../../src/base/scenario/file.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { ownProposalOf, shownProposalOf, withProposal } from '../../../src/tools/review/proposal.ts'
import { ReviewWork, reviewOf } from '../../../src/tools/review/review.ts'
import '../../support/propertySeed.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../support/smallSystem.ts'

const fileOf = (failures, cluster, rest = {}) =>
  smallSystem(failures, {
    world: { faults: [], workload: { rate: 1, partitions: 1 } },
    variants: [{ kafka: '3.9', config: { cluster } }],
    ...rest,
  })
const systemOf = (failures, cluster, rest = {}) => fromValue(fileOf(failures, cluster, rest)).scenario
const proposalOf = (values) => Object.entries(values).map(([id, value]) => ({ id, value }))
const reviewed = (system, isQuick = false) => perform(reviewOf({ ...readSmallReview(system), isQuick }))
const CRASH = ['broker-crashes']

/** The proposal has all cases of the changed system's own review, and also today's worst. Only those can add a failure. */
function expectAllCasesOf(own, proposed) {
  expect([proposed.failure.faults, proposed.isFinal]).toEqual([own.failure.faults, true])
  const [addedRuns, addedFailures] = [proposed.runs - own.runs, proposed.failedRuns - own.failedRuns]
  expect(addedFailures).toBeGreaterThanOrEqual(0)
  expect(addedFailures).toBeLessThanOrEqual(addedRuns)
  expect(proposed.status).toBe(addedFailures > 0 ? 'fails' : own.status)
  for (const [id, { reading }] of Object.entries(own.outcomes)) {
    const shared = proposed.sharedRuns.flatMap(({ readings }) => readings[id]?.value ?? [])
    expect(proposed.outcomes[id].reading.value, id).toBe(Math.max(reading.value, ...shared))
  }
}

const anyValues = fc.record(
  {
    'delivery.timeout.ms': fc.constantFrom(6000, 15_000, 70_000),
    'replica.lag.time.max.ms': fc.constantFrom(10_000, 40_000),
    'min.insync.replicas': fc.constantFrom(1, 2, 3),
    acks: fc.constantFrom('1', 'all'),
  },
  { requiredKeys: ['delivery.timeout.ms'] },
)

test('a proposal gets the verdicts of a system that has its values, and no run has the proposal', () => {
  const anyFailure = fc.constantFrom('broker-crashes', 'follower-stalls')
  const law = fc.property(anyFailure, anyValues, anyValues, fc.nat(99), (failureId, today, values, seed) => {
    const withValues = (more) => systemOf([failureId], { ...SHORT_TIMEOUTS, ...today, ...more }, { seed })
    const [{ failures, changes }] = reviewed(withProposal(withValues({}), 0, proposalOf(values))).variants
    // An empty proposal saves the search.
    const [changed] = reviewed(withProposal(withValues(values), 0, [])).variants
    for (const [n, own] of changed.failures.entries()) expectAllCasesOf(own, changes.failures[n])
    expect([changes.isOwn, changes.proposal]).toEqual([true, proposalOf(values)])
    for (const { scenario, outcomes } of [...failures, ...changes.failures])
      for (const each of [scenario, ...Object.values(outcomes).map((outcome) => outcome.scenario)])
        expect(each).not.toHaveProperty('proposals')
  })
  const stall = ['follower-stalls', {}, { 'replica.lag.time.max.ms': 40_000 }, 1]
  fc.assert(law, { numRuns: sampledRuns(1) + sampledRuns(4), examples: [stall], endOnFailure: true })
})

test('a review is the same whatever was proposed or locked before', () => {
  const system = systemOf(CRASH, SHORT_TIMEOUTS)
  const own = withProposal(system, 0, proposalOf({ 'delivery.timeout.ms': 9000 }))
  const locked = { ...system, keep: ['delivery.timeout.ms'] }
  const work = new ReviewWork(readSmallReview(system))
  const plain = ({ variants }) => JSON.parse(JSON.stringify(variants))
  for (const each of [system, own, locked, system]) {
    const review = perform(work.review(readSmallReview(each)))
    expect(plain(review)).toEqual(plain(reviewed(each)))
    expect(review.variants[0].failures[1].scenario.keep).toEqual(each.keep)
  }
})

test('the values of the search hold as a proposal, in the same runs', () => {
  const system = systemOf(CRASH, SHORT_TIMEOUTS)
  const ours = reviewed(system)
  const own = reviewed(withProposal(system, 0, shownProposalOf(system, 0, ours)))
  const [searched, tested] = [ours, own].map(({ variants }) => variants[0].changes)
  expect(tested.system).toEqual(searched.system)
  expect(tested.failures.map(({ status }) => status)).toEqual(['holds', 'holds'])
  expect(tested.advice[0].reason).toBe('The system now meets the requirements if a broker crashes')
  expect([tested.isOwn, own.runs]).toEqual([true, ours.runs])
})

test('a failure counts the runs that fail, and says if only a rule decides its verdict', () => {
  const world = { faults: [{ kind: 'kill', node: 0, at: 10_500 }], workload: { rate: 1, partitions: 1 } }
  const failureOf = (cluster, requirement) =>
    reviewed(systemOf([], cluster, { world, requirements: [requirement], proposals: [{}] }), true).variants[0]
      .failures[1]
  const missed = failureOf({}, 'outage <= 1 s')
  expect([missed.failedRuns, missed.outcomes.outage.failedRuns]).toEqual([missed.runs, missed.runs])
  expect([missed.failsByRule, missed.outcomes.lost.failedRuns]).toEqual([false, 0])
  const ruled = failureOf({ acks: '1' }, 'lost = 0')
  expect(ruled).toMatchObject({ status: 'fails', failedRuns: 0, failsByRule: true })
  expect(ruled.outcomes.lost.failsByRule).toBe(true)
})

test('a proposal survives the link and the file, and follows its variant', () => {
  const two = copyVariant(systemOf(CRASH, {}), 0)
  const anyProposal = fc.option(fc.oneof(anyValues.map(proposalOf), fc.constant([])), { nil: undefined })
  const law = fc.property(anyProposal, anyProposal, (first, second) => {
    const system = withProposal(withProposal(two, 1, second), 0, first)
    for (const read of [decode(encode(system)).scenario, fromFile(toFile(system)).scenario]) {
      expect(read).toEqual(system)
      expect([ownProposalOf(read, 0), ownProposalOf(read, 1)]).toEqual([first, second])
    }
    expect(ownProposalOf(removeVariant(system, 0), 0)).toEqual(second)
    expect(ownProposalOf(copyVariant(system, 0), 2)).toEqual(second)
    expect(withProposal(withProposal(system, 0, undefined), 1, undefined)).toEqual(two)
  })
  fc.assert(law, { numRuns: sampledRuns(30) })
})

test.each([
  ['delivery.timeout.ms', /Write a key and its value/],
  ['delivery=20 s', /"delivery=20 s" of the proposal cannot be used\. The system has no such setting/],
  ['delivery.timeout.ms=soon', /"delivery.timeout.ms=soon"/],
  ['delivery.timeout.ms=1 s', /With the proposal, the producer does not start.*request\.timeout\.ms/],
  ['nodes=1', /proposal/],
])('the proposal %s gets a sentence and no verdict', (entry, sentence) => {
  const system = systemOf(['follower-stalls'], SHORT_TIMEOUTS, { proposals: [{ set: [entry] }] })
  const [{ failures, changes }] = reviewed(system, true).variants
  expect(changes.rejection).toMatch(sentence)
  expect([changes.advice, changes.failures.map(({ status }) => status)]).toEqual([[], [undefined, undefined]])
  expect(failures[1].status).toBe('fails')
})

test.each([
  [SHORT_TIMEOUTS, '60 s', 1, true],
  [{ 'request.timeout.ms': 5000 }, '6 s', 0, false],
  [{}, 'soon', 0, false],
])('the command tests the proposal, and its exit code is about today: %j, %s', async (cluster, value, code, holds) => {
  const file = fileOf(CRASH, cluster, { proposals: [{ set: [`delivery.timeout.ms=${value}`] }] })
  const result = await command(['review', '-', '--format', 'json'], JSON.stringify(file))
  expect([result.code, JSON.parse(result.stdout).variants[0].holdsWithChanges]).toEqual([code, holds])
})
