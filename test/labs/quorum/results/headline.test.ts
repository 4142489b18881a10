// The headline, its reason and the short results of quorum scenarios.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { toPlainText } from '../../../../src/core/text/richText.ts'
import { lab } from '../../../../src/labs/quorum/lab.ts'
import { setVoters } from '../../../../src/labs/quorum/scenario/edit.ts'
import { FETCH } from '../../../../src/labs/quorum/scenario/settingKeys.ts'
import { chooseCompared, headlineOf, headlineText } from '../../../../src/results/answer.ts'
import type { Compared } from '../../../../src/results/result.ts'
import { setSetting, setWorld } from '../../../../src/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../../../src/scenario/edit/variantNames.ts'
import type { Scenario } from '../../../../src/scenario/scenario.ts'
import { anyQuorumScenario } from '../../../support/quorum/anyScenario.ts'
import { runPreset } from '../../../support/quorum/run.ts'
import { presetScenario, run } from '../../../support/run.ts'

const runAll = (scenario: Scenario, rowLimit?: number) =>
  scenario.variants.map((_, variant) => run(lab.form.compile(scenario, variant, rowLimit)).trace)

function textOf(scenario: Scenario, compared?: Compared, traces = runAll(scenario)): string {
  const headline = headlineOf(scenario, traces, compared ?? chooseCompared(scenario, traces))
  return `${headlineText(headline)} | ${toPlainText(headline.reason)}`
}

// biome-ignore format: a case is one line.
const headlines: { readonly [link: string]: string } = {
  enough: '1 response lost: Kafka 3.9.1 has no leader for 200 ms, Kafka 4.4 keeps its leader | n2 completes no Fetch within controller.quorum.fetch.timeout.ms=1000. In Kafka 4.4, pre-vote prevents an election.',
  kip1236: 'No election with 1000 ms fetch timeout, 3 unnecessary elections with 700 ms fetch timeout | In variant B, a long-poll Fetch takes 700 ms, too long for controller.quorum.fetch.timeout.ms=700. Variant A uses 1000 ms.',
  kip1236p: '300 ms margin with 1000 ms fetch timeout, 4 timeouts but no election with 700 ms fetch timeout | In variant B, a long-poll Fetch takes 700 ms, too long for controller.quorum.fetch.timeout.ms=700. Variant A uses 1000 ms.',
  answer: 'Kafka 3.9.0: No leader for 10 ms with 2 s request timeout, no election with 1 s request timeout | In variant B, n2 cannot retry its Fetch in time because of controller.quorum.request.timeout.ms=2000. Variant C uses 1000 ms.',
  beacon: 'Kafka 3.9.1: No election with 1 announcement lost, no leader for 10 ms with 1 response lost | In variant B, n2 completes no Fetch within controller.quorum.fetch.timeout.ms=2000. Only the faults differ.',
  first: 'Kafka 3.9.0 has no leader for 1025 ms, Kafka 3.9.1 has no election | In Kafka 3.9.0, n2 finds no leader in time (controller.quorum.election.timeout.ms=1000). Kafka 3.9.1 asks a bootstrap node for the leader.',
  return: 'Kafka 3.9.1 has no leader for 520 ms, Kafka 4.1 keeps its leader | n3 completes no Fetch within controller.quorum.fetch.timeout.ms=2000. In Kafka 4.1, pre-vote prevents an election.',
  cutoff: 'Kafka 3.9.1 has no leader for 3125 ms, Kafka 4.4 has no leader for 3393 ms | n2 completes no Fetch within controller.quorum.fetch.timeout.ms=2000. Kafka 4.4 adds a pre-vote round before each election.',
  edge: 'Kafka 3.9.1: No election with 249 ms latency, 5 unnecessary elections with 250 ms latency | In variant B, a long-poll Fetch takes 1000 ms, too long for controller.quorum.fetch.timeout.ms=1000. Only the latency differs.',
  below: 'No election with 600 ms timeout (10 ms latency), no leader for 1250 ms with 1 s timeout (250 ms latency) | In variant B, a long-poll Fetch takes 1000 ms, too long for controller.quorum.fetch.timeout.ms=1000. The variants differ in settings and latency.',
  asym: 'Kafka 3.9.1: No election with 300 ms return path, 3 unnecessary elections with 450 ms return path | In variant B, a long-poll Fetch takes 1000 ms, too long for controller.quorum.fetch.timeout.ms=1000. Only the latency differs.',
  pause: 'Kafka 3.9.1: No election with 1489 ms pause, 1 unnecessary election with 1490 ms pause | In variant B, n2 completes no Fetch within controller.quorum.fetch.timeout.ms=2000. Only the faults differ.',
  resign: 'Kafka 3.9.1 has no leader for 30 ms, Kafka 4.4 has no leader for 50 ms | n1 resigns on request, which starts an election. Kafka 4.4 adds a pre-vote round before each election.',
  oneway: 'Link to n2 cut: Kafka 3.9.1 has no leader for 542 ms, Kafka 4.4 keeps its leader | n2 completes no Fetch within controller.quorum.fetch.timeout.ms=2000. In Kafka 4.4, pre-vote prevents an election.',
  five: 'Kafka 3.9.1: No leader for at least 6 s with 3 voters cut off, no leader change with 2 voters cut off | In variant A, no majority fetches from n1 within 1.5 × controller.quorum.fetch.timeout.ms=1000. Only the faults differ.',
  churn: 'Kafka 3.9.1 has 11 unnecessary elections, Kafka 4.4 has 6 unnecessary elections | A long-poll Fetch takes 700 ms, too long for controller.quorum.fetch.timeout.ms=700. Kafka 4.4 adds a pre-vote round before each election.',
  slow: 'Kafka 3.9.1 has 7 unnecessary elections, Kafka 4.4 keeps its leader | A long-poll Fetch takes 700 ms, too long for controller.quorum.fetch.timeout.ms=700. In Kafka 4.4, pre-vote prevents an election.',
  observer: 'An observer finds the new leader at 4580 ms with Kafka 3.9.1, 4560 ms with Kafka 4.4 | An observer asks random voters for the leader. Each unreachable one costs controller.quorum.request.timeout.ms=2000.',
  update: 'Kafka 4.0 and Kafka 4.2 both have 300 ms margin | The margin is the time left before a follower reaches controller.quorum.fetch.timeout.ms=1000. In Kafka 4.2, UpdateRaftVoter delays a Fetch by 200 ms.',
  spin: 'Kafka 4.1 has a busy loop for 440 ms, Kafka 4.2 has no busy loop | In Kafka 4.1, UpdateRaftVoter is due after controller.quorum.fetch.timeout.ms=600, but a Fetch is in flight. The thread polls without waiting.',
}

test.each(lab.presets)('the headline of $link is about its preferred pair', ({ link, scenario, compare = [0, 1] }) => {
  expect(chooseCompared(scenario, runAll(scenario))).toEqual(compare)
  expect(textOf(scenario)).toBe(headlines[link])
})

test('each band has an outcome and a figure', () => {
  const { scenario, traces } = runPreset('enough')
  expect(
    lab.results.shortResults(scenario, traces).map(({ outcome, figure, tone }) => [outcome, figure, tone]),
  ).toEqual([
    ['no election', '100 ms margin', 'good'],
    ['1 unnecessary election', '200 ms without a leader', 'bad'],
    ['no election', '100 ms margin', 'good'],
    ['1 failed pre-vote', 'leader kept', 'good'],
  ])
})

const example = presetScenario('kip-1236-readings')
const stable = lab.blank

// biome-ignore format: a case is one line.
test.each<[string, Scenario, Compared, string]>([
  ['one variant', stable, [0], 'Kafka 4.4 has 1498 ms margin | The margin is the time left before a follower reaches controller.quorum.fetch.timeout.ms=2000.'],
  ['one voter', setVoters(stable, 1), [0], 'Kafka 4.4 keeps its leader | The only voter needs no followers, so no timeout applies.'],
  ['a run that ends before the first response', { ...stable, until: 100 }, [0], 'Kafka 4.4 keeps its leader | The run ends before a voter completes a Fetch or acts on controller.quorum.fetch.timeout.ms=2000.'],
  ['a leader that stops just before the end', setWorld(stable, { faults: [{ at: 5900, kind: 'stop', node: 0, on: true }] }), [0], 'Kafka 4.4 has no leader for at least 100 ms | The leader is unavailable, but no follower acts on controller.quorum.fetch.timeout.ms=2000 within the run.'],
  ['equal results', presetScenario('one-slow-follower'), [1, 2], 'Kafka 4.0 and Kafka 4.4 both keep their leader | A long-poll Fetch takes 700 ms, too long for controller.quorum.fetch.timeout.ms=700. Only the Kafka behavior differs.'],
  ['no leader in either variant', presetScenario('five-voters'), [0, 2], '3 voters cut off: Kafka 3.9.1 and Kafka 4.4 both have no leader for at least 6 s | No majority fetches from n1 within 1.5 × controller.quorum.fetch.timeout.ms=1000. In Kafka 4.4, pre-vote prevents an election.'],
  ['an edited timeout', renameOutdatedVariants(example, setSetting(example, 1, FETCH, 701)), [0, 1], '300 ms margin with 1000 ms fetch timeout, 1 ms margin with 701 ms fetch timeout | In variant A, the margin is the time left before a follower reaches controller.quorum.fetch.timeout.ms=1000. Variant B uses 701 ms.'],
])('the headline for %s', (_, scenario, compared, expected) => expect(textOf(scenario, compared)).toBe(expected))

test('a run that reaches its event limit has no result', () => {
  expect(textOf(stable, [0], runAll(stable, 60))).toBe(
    'Kafka 4.4 has too many events to simulate | The run of Kafka 4.4 reaches the event limit at 1506 ms. Shorten the run or increase the timeouts.',
  )
})

test('every pair of any scenario has a complete headline and a first event', () => {
  fc.assert(
    fc.property(anyQuorumScenario, (scenario) => {
      const traces = runAll(scenario, 3000)
      const pairs = traces.flatMap((_, b): Compared[] => [[b], ...traces.slice(0, b).map((_, a): Compared => [a, b])])
      for (const pair of pairs) {
        const text = textOf(scenario, pair, traces)
        expect(text).toMatch(/^[A-Z\d].* \| [A-Zn].*\.$/)
        expect(text).not.toMatch(/undefined|NaN|Infinity|object|−| {2}/)
        const { variant = -1, row = -1 } = lab.results.firstEvent(scenario, traces, pair) ?? {}
        expect(pair).toContain(variant)
        expect(lab.events.sentence(traces[variant], row)).toMatch(/\.$/)
      }
      for (const { outcome, figure } of lab.results.shortResults(scenario, traces))
        for (const text of [outcome, figure]) expect(text.split(' ').length).toBeLessThanOrEqual(5)
    }),
    { numRuns: 60 },
  )
})
