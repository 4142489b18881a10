import { expect, test } from 'vitest'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { FULL_BUDGET } from '../../../src/analysis/trials/budget.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { failureScenarioOf } from '../../../src/tools/review/failureCases.ts'

import { reasonsOf } from '../../../src/tools/review/formats/reasons.ts'
import { headlineOf } from '../../../src/tools/review/headline/headline.ts'
import { failureIds } from '../../../src/tools/review/labs/failover/failures.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { statusOfReview, verdictOf } from '../../../src/tools/review/words.ts'
import { SMALL_BUDGET } from '../../support/smallBudget.ts'
import { verify } from '../../support/smallBudgetEntries.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

function reviewWith({ failures, config = {}, workload = {}, budget = SMALL_BUDGET, ...rest }, onProgress) {
  const system = parse({
    lab: 'failover',
    title: 'Orders',
    world: { nodes: 3, workload: { partitions: 1, recordEvery: 500, ...workload } },
    variants: [{ kafka: '3.9', config }],
    review: { without: failureIds.filter((id) => !failures.includes(id)) },
    ...rest,
  })
  return perform(reviewOf({ ...readReview(system), budget }, onProgress))
}
const linesOf = ({ advice, system }) =>
  appliedOf(
    system,
    advice.flatMap(({ settings }) => settings),
  ).flatMap(({ lines }) => lines)
const verdictsOf = (failures) => Object.fromEntries(failures.map((result) => [result.failure.id, verdictOf(result)]))

test('the changes hold together, also in a failure that only the first of them breaks', () => {
  const steps = []
  const review = reviewWith(
    {
      failures: ['broker-pauses', 'follower-stalls'],
      config: { acks: 1, 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 30_000 },
    },
    (step) => steps.push(step),
  )
  const [{ failures, changes, system }] = review.variants
  expect(verdictsOf(failures)).toEqual({ 'no-failure': 'holds', 'broker-pauses': 'fails', 'follower-stalls': 'holds' })
  expect(linesOf(changes)).toContain('acks=all')
  expect(changes.advice.map(({ reason }) => reason)).toEqual([
    expect.stringMatching(/^This change is needed for the requirement “no .*lost” if a broker freezes$/),
    expect.stringMatching(/^With only the other changes, .* “no records fail” if a follower stalls$/),
  ])
  expect(toPlainText(headlineOf(review))).toMatch(/^Records (are|can be) lost if a broker freezes. To fix that, /)

  const requirements = ['lost = 0', 'failed = 0']
  const changed = changes.advice.reduce((before, { apply }) => apply(before, 0), system)
  for (const result of changes.failures) {
    expect(verdictOf(result)).toBe('holds')
    expect(verify(failureScenarioOf(changed, result.failure), { requirements }).holds).toBe(true)
  }
  expect(verify(failures[1].scenario).holds).toBe(false)
  expect(toPlainText(failures[1].decidedBy)).toBe('acks=1')

  const progress = steps.map((step) => step.progress)
  expect(progress).toEqual(progress.toSorted((a, b) => a - b))
  const early = steps.filter(({ activity }) => activity === steps[0].activity)
  expect(early.flatMap((step) => step.variants[0].failures.map(verdictOf))).not.toContain('holds')
})

wholeRunTest('what no setting meets gets a change of the design, and no advice', () => {
  const review = reviewWith({ failures: ['broker-crashes'], workload: { replicas: 1 }, budget: FULL_BUDGET })
  const { advice, unmet } = review.variants[0].changes
  expect([statusOfReview(review), advice]).toEqual(['fails', []])
  const design = { settings: [{ id: 'replicas', to: 3 }] }
  expect(unmet).toMatchObject([
    { failure: 'broker-crashes', design },
    { failure: 'broker-crashes', design },
  ])
  expect(review.variants[0].changes.recommended.join()).not.toContain('3 replicas')
  const text = JSON.stringify(reasonsOf(review.variants[0], []))
  expect(text).toMatch(/“no records fail” and “writes resume”\. A different design would be enough/)
})

test('a requirement that cannot be measured is no all-clear', () => {
  const review = reviewWith({ failures: ['broker-crashes'], requirements: ['readGap <= 30 s'] })
  expect(statusOfReview(review)).toBe('not tested')
  expect(review.variants[0].failures[1].problems.join()).toContain('does not apply')
})

test('a consumer that cannot join its group misses a requirement in each failure', () => {
  const review = reviewWith({
    failures: ['broker-crashes'],
    workload: { consumers: 1 },
    config: { 'session.timeout.ms': 4000 },
  })
  expect([statusOfReview(review), review.runs]).toEqual(['fails', 0])
})

test('a failure that depends on a setting that is not simulated is not tested', () => {
  const review = reviewWith({ failures: ['brokers-restart'], unsimulated: ['controlled.shutdown.enable'] })
  expect(verdictsOf(review.variants[0].failures)).toEqual({ 'no-failure': 'holds', 'brokers-restart': 'not tested' })
})

test('a failure that no requirement is about is no all-clear', () => {
  const review = reviewWith({ failures: ['broker-crashes'], requirements: ['failed = 0 with no faults'] })
  expect(verdictsOf(review.variants[0].failures)).toEqual({ 'no-failure': 'holds', 'broker-crashes': 'not tested' })
})

wholeRunTest('a limit that the tried settings miss gets their best result, and one of them', () => {
  const review = reviewWith({
    failures: ['consumer-hangs'],
    workload: { partitions: 2, consumers: 2 },
    requirements: ['readGap <= 10 s'],
    budget: FULL_BUDGET,
  })
  expect(JSON.stringify(review.variants[0].changes.unmet)).toMatch(/^(?=.*\b2\d.s\b).*max.poll/i)
})

const slowGroup = { partitions: 6, recordEvery: 1200, consumers: 2, timePerRecord: 100 }
const failureIn = (review, id) => review.variants[0].failures.find(({ failure }) => failure.id === id)

wholeRunTest('a backlog that can overrun the poll interval gets smaller batches as a tested change', () => {
  const config = { 'max.poll.interval.ms': 10_000, 'enable.auto.commit': false }
  const review = reviewWith({
    failures: ['consumer-crashes'],
    workload: slowGroup,
    config,
    requirements: ['readGap <= 90 s'],
    budget: FULL_BUDGET,
  })
  const [{ changes }] = review.variants
  expect(failureIn(review, 'consumer-crashes').status).toBe('fails')
  expect(linesOf(changes).join()).toContain('max.poll.records=')
  expect(changes.advice[0].reason).toMatch(/is needed for the requirement “reads stop for at most 90\ss” if /)
  expect(JSON.stringify(reasonsOf(review.variants[0], []))).toContain('One poll can return a backlog')
  expect(changes.failures.map(({ status }) => status)).toEqual(['holds', 'holds'])
})

test('a coordinator that cannot move is decided by the replicas of the offsets topic', () => {
  const review = reviewWith({
    failures: ['broker-crashes'],
    workload: { consumers: 1 },
    config: { 'offsets.topic.replication.factor': 1, 'enable.auto.commit': false },
  })
  expect(toPlainText(failureIn(review, 'broker-crashes').decidedBy)).toContain('offsets.topic.replication.factor')
})

test('an ISR that shrinks below its minimum does not end a wait, and the scale of the runs is said once', () => {
  const review = reviewWith({
    failures: ['follower-stalls'],
    workload: { recordEvery: 2, recordSize: 100 },
    config: { 'min.insync.replicas': 3 },
    requirements: ['outage <= 30 s'],
  })
  expect(failureIn(review, 'follower-stalls').problems.join(' ')).toContain('min.insync.replicas=3')
  const [{ failures, changes }] = review.variants
  const caveats = new Set([...failures, ...changes.failures].flatMap((failure) => failure.caveats))
  expect([...caveats].filter((text) => text.startsWith('Reduced run'))).toHaveLength(1)
})

test('a lost majority on MSK is called an assumption, and a search without a result is reported once', () => {
  const review = reviewWith({
    failures: ['zone-killed', 'broker-crashes'],
    workload: { zones: 2, recordEvery: 2000 },
    targets: { brokers: 'msk' },
    requirements: ['outage <= 2 s'],
  })
  expect(failureIn(review, 'zone-killed').caveats.join(' ')).toContain('AWS decides where')
  expect(JSON.stringify(reasonsOf(review.variants[0], [])).match(/found no safe settings/g)).toHaveLength(1)
})

test('a change that only the others make necessary names its requirement and its failure', () => {
  const [{ changes }] = reviewWith({
    failures: ['broker-crashes', 'follower-stalls'],
    config: { acks: 1 },
    requirements: ['lost = 0', 'outage <= 30 s'],
  }).variants
  expect(changes.advice.at(-1).reason).toMatch(
    /^With only the other changes, .*“writes stop for at most 30\ss” if a follower stalls/,
  )
})
