// The law that a failure which holds also holds on each other broker and in each other zone.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { perform, runTrialsHere } from '../../../src/analysis/results/runScenario.ts'
import { Cases } from '../../../src/analysis/trials/cases.ts'
import { holds } from '../../../src/analysis/trials/requirement.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { loadAll } from '../../../src/base/scenario/labs.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { Today } from '../../../src/tools/review/today.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { sampledSlowRuns } from '../../support/sample.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { smallSystem, systemFile } from '../../support/smallSystem.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

await loadAll('review')

const FAILURES = [
  'broker-crashes',
  'broker-pauses',
  'broker-drops-packets',
  'follower-stalls',
  'zone-killed',
  'zone-drops-packets',
]
const NEW_SEEDS = [901, 902, 903, 904, 905, 906]
/** A miss in one of the new seeds can be a rare race. */
const MAX_MISSES = 1

const systems = fc
  .record({
    nodes: fc.constantFrom(3, 3, 4, 6),
    zones: fc.constantFrom(1, 2, 3),
    partitions: fc.constantFrom(2, 6),
    consumers: fc.constantFrom(0, 2, 3),
    combinedNodes: fc.boolean(),
    activeController: fc.constantFrom(1, 2),
    placement: fc.constantFrom('in order', 'kafka'),
    zoneLatency: fc.constantFrom(undefined, 40),
    request: fc.constantFrom(1000, 5000, 30_000),
    retryTime: fc.constantFrom(9000, 14_000, 30_000),
    session: fc.constantFrom(2500, 9000),
    limit: fc.constantFrom('lost = 0', 'outage <= 10 s', 'outage <= 20 s', 'readGap <= 40 s'),
    failure: fc.constantFrom(...FAILURES),
  })
  .map(({ nodes, zoneLatency, request, retryTime, session, limit, failure, ...workload }) =>
    smallSystem([failure], {
      world: { nodes, zoneLatency, faults: [], workload: { ...workload, replicas: 3, controllers: 3, rate: 10 } },
      variants: [
        {
          kafka: '3.9',
          config: {
            'request.timeout.ms': request,
            'delivery.timeout.ms': request + retryTime,
            'broker.session.timeout.ms': session,
            'replica.lag.time.max.ms': 8000,
            'min.insync.replicas': 2,
          },
        },
      ],
      requirements: ['failed = 0', workload.consumers === 0 && limit.startsWith('read') ? 'lost = 0' : limit],
    }),
  )

/** Returns the scenario of a failure on each broker or in each zone, by its name. */
function moveEverywhere(scenario) {
  const { faults, nodes, workload } = scenario.world
  const [fault] = faults
  const places = fault.kind.endsWith('zone')
    ? ['A', 'B', 'C'].slice(0, workload.zones).map((zone) => ({ zone }))
    : [...nodes.keys()].map((node) => ({ node }))
  return places.map((place) => [JSON.stringify(place), withWorld(scenario, { faults: [{ ...fault, ...place }] })])
}

/** Expects that each failure which holds also holds at each other place. Returns whether any failure holds. */
function expectNoFalseVerdict(file) {
  const question = readSmallReview(fromValue(JSON.parse(JSON.stringify(file))).scenario)
  const found = []
  let holdsAny = false
  for (const failureTest of new Today(question, 0).tests.filter(({ failure }) => FAILURES.includes(failure.id))) {
    if (perform(failureTest.finish()).statusFor() !== 'holds') continue
    holdsAny = true
    for (const [place, scenario] of moveEverywhere(failureTest.scenario)) {
      const cases = new Cases(question.model, scenario)
      const results = runTrialsHere(
        NEW_SEEDS.map((seed, n) => cases.trialOf({ arrangement: 0, seed, delay: 1371 * n })),
      )
      const misses = results.filter(({ measured }) =>
        failureTest.required.some((requirement) => !holds(requirement, measured.readings[requirement.id])),
      )
      if (misses.length > MAX_MISSES) found.push(`${failureTest.failure.id} at ${place}: ${misses.length} misses`)
    }
  }
  expect(found).toEqual([])
  return holdsAny
}

test('no failure of combined nodes with short timeouts holds falsely', () => {
  expect(expectNoFalseVerdict(systemFile('combined-nodes'))).toBe(true)
})

wholeRunTest(
  'a failure that holds also holds on each other broker and in each other zone',
  () => expectLawWhereItApplies(systems, { runs: 200, minimum: 40, sample: sampledSlowRuns }, expectNoFalseVerdict),
  900_000,
)
