// Laws: the sentence, the bar, the lanes and Why agree on what ends a wait.

import { explanationLinesOf } from '../../../src/analysis/results/explanations/lines.ts'
import { waitEndingOf } from '../../../src/analysis/results/picture/waitEnding.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { termOf } from '../../../src/base/core/timers.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { ordinaryScenario } from '../../support/ordinaryScenarios.ts'
import { pictureIn } from '../../support/pictureLaws.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/labs.ts'
import { expect, test } from 'vitest'

const edited = (link, ...set) => withOptions(decode(link).scenario, { set }).scenario

const examples = [
  [
    edited('c1.frozen.1', 'request.timeout.ms=7000'),
    'At 14 s, broker 2 becomes the leader of partition 0. The wait ends only after the second request timeout expires at 20 s.',
  ],
  [
    edited('c1.frozen.1', 'fault.2.end=25000'),
    'At 25 s, broker 1 resumes. That ends the wait, 10 s before the request timeout would expire.',
  ],
  [
    edited('c1.unanswered.1', 'request.timeout.ms=60000', 'fault.1.end=50000'),
    'At 50 s, broker 1 is back online. The wait ends only after the kernel’s next retransmission at 54 s.',
  ],
]

test('a timeout does not end a wait that goes on for something else', () => {
  // Reads stop for 14 s with each value, because the rebalance ends only after the leaders have moved.
  for (const session of [6000, 8000, 10_000]) {
    const { groups } = pictureIn(edited('c1.zone-fails.2', `session.timeout.ms=${session}`))
    expect(groups[0].lanes.find(({ result }) => result).captions.join()).not.toMatch(/ended by|expires/)
  }
})

/** Each fault that ends lasts half as long. */
const withShorterFaults = (scenario) =>
  withWorld(scenario, {
    faults: scenario.world.faults.map((fault) =>
      fault.until ? { ...fault, until: Math.ceil((fault.at + fault.until) / 2) } : fault,
    ),
  })

/** In these elections, the timer that ends the wait has expired before. */
const repeatedExpiries = [
  'c1.e.churn.1&until=40000&latency=40&faults=2&f1=cut-link,1,3000-23000&f2=cut-link,3,6000-14000&variants=2&v1.kafka=4.3&v1.controller.quorum.fetch.timeout.ms=4000&v2.controller.quorum.fetch.timeout.ms=60&title=.21eb895f',
  'c1.e.far-apart.1&until=40000&latency=1&faults=2&f1=shut-down,3,3000&f2=cut-link,1,6000-10000&v1.kafka=3.8&v1.controller.quorum.election.timeout.ms=500&title=.09f6eab0',
].map((link) => decode(link).scenario)

test('each timer in the sentence or on the bar is drawn, and the expiry that ends a wait has its own line in Why', () => {
  const generated = Array.from({ length: sampledRuns(200) }, (_, n) => ordinaryScenario(n))
  let expiries = 0
  const fixed = [...examples.map(([each]) => each), ...repeatedExpiries]
  for (const scenario of [...fixed, ...generated, ...generated.map(withShorterFaults)]) {
    const { run, question, variants, groups, all } = pictureIn(scenario)
    for (const variant of variants) {
      const where = `${encode(scenario)}, variant ${variant}`
      const { lanes } = groups[variant]
      const drawn = lanes.flatMap(({ timer }) => timer ?? [])
      const timersOf = (compared) => explanationLinesOf(run, compared).flatMap(({ timers = [] }) => timers)
      // A timer of the other variant's sentence has no lane here if it never runs.
      const runsHere = (id) => all[variant].periods.some(({ timer }) => timer === id)
      const named = timersOf(variants).filter((id) => runsHere(id) || timersOf([variant]).includes(id))
      expect(
        drawn.map(({ id }) => id),
        where,
      ).toEqual(expect.arrayContaining(named))
      const { timer, period } = waitEndingOf(run, variant, all[variant].periods, question.measure) ?? {}
      if (period?.end !== 'expired' || (timer.isInterval && timer.owner !== 'kernel')) continue
      expiries++
      const [caption] = lanes.find(({ result }) => result).captions
      // If one timeout fails the wait, the lane of that timer names it, and the result has the exception instead.
      const isOnlyFailure = /^(Future fails|Fails) after [\d.,]+\sm?s$/.test(caption)
      if (!timer.isInterval && !isOnlyFailure) expect(caption, where).toContain(termOf(timer))
      expect(
        drawn.find(({ id }) => id === timer.id)?.periods.map(({ endedAt }) => endedAt),
        where,
      ).toContain(period.endedAt)
      const lines = storyOf(run, variant, question.measure).steps.filter(
        ({ alike: [first] }) => first.at === period.endedAt && first.key.startsWith(timer.id),
      )
      expect(
        lines.map(({ repeats }) => repeats),
        where,
      ).toContain(undefined)
    }
  }
  expect(expiries).toBeGreaterThan(3)
})
