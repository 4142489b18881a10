// Law: each benefit and drawback of the proposed changes has the table's values for today and for the proposal.

import '../../support/smallReview.ts'
import { expect, test } from 'vitest'
import { describeMove } from '../../../src/analysis/causes/effects.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { lowerFirst } from '../../../src/base/core/text/grammar.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { describeAsCondition, describeRequirement } from '../../../src/tools/review/words.ts'
import { dice, seeds } from '../../labs/failover/random.ts'
import { sampledRuns } from '../../support/sample.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../support/smallSystem.ts'

const FAILURES = ['broker-crashes', 'follower-stalls']

function generateSystem(seed) {
  const { pick } = dice(seed)
  const config = {
    acks: pick([1, 'all']),
    ...pick([{}, SHORT_TIMEOUTS]),
    ...pick([{}, { retries: 0 }, { retries: 3 }]),
  }
  return [config, pick([[], ['outage <= 30 s']]), seed]
}

function reviewWith(config, limits, seed) {
  const file = smallSystem(FAILURES, {
    seed,
    world: { faults: [], workload: { rate: 1, partitions: 1 } },
    variants: [{ kafka: '3.9', config }],
    requirements: ['lost = 0', 'failed = 0', ...limits],
  })
  return perform(reviewOf({ ...readSmallReview(fromValue(file).scenario), isQuick: true }))
}

/** Returns the clauses that the table supports for a measure, as a benefit and as a drawback. */
function supportedClausesOf({ system, requirements }, id, today, proposed) {
  const [before, after] = [today.outcomes[id], proposed.outcomes[id]]
  const move = describeMove(system, { id, was: before.reading, is: after.reading }, 'today')
  const benefits = after.reading.value < before.reading.value ? [move] : []
  if (before.status === 'fails' && after.status !== 'fails')
    benefits.push(...requirements.filter((requirement) => requirement.id === id).map(describeRequirement))
  if (before.status === 'not tested' && after.status === 'holds') benefits.push('records no longer depend on')
  return { benefits, drawbacks: after.reading.value > before.reading.value ? [move] : [] }
}

test.each([
  [{ acks: 1 }, ['outage <= 30 s'], 1],
  [{ retries: 10, 'retry.backoff.ms': 20, 'retry.backoff.max.ms': 20 }, [], 1],
  ...seeds(sampledRuns(30)).map(generateSystem),
])('%j with %j states only what its table shows', (config, limits, seed) => {
  const review = reviewWith(config, limits, seed)
  const [{ failures, changes }] = review.variants
  const namedIn = (text) =>
    [...failures.keys()].filter((n) => lowerFirst(text).includes(describeAsCondition(failures[n].failure)))
  const clausesIn = (n, id) => supportedClausesOf(review, id, failures[n], changes.failures[n])

  for (const { result, measure, costs } of changes.advice) {
    expect(namedIn(result), result).toHaveLength(1)
    const { benefits } = clausesIn(namedIn(result)[0], measure)
    if (result.startsWith('Benefit'))
      expect(
        benefits.filter((clause) => result.includes(clause)),
        result,
      ).not.toEqual([])
    for (const { text, measures } of costs.filter((cost) => cost.measures.length > 0))
      for (const n of namedIn(text)) expect(text).toContain(clausesIn(n, measures[0]).drawbacks[0] ?? 'no drawback')
  }
})
