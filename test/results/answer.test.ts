import { afterEach, expect, test, vi } from 'vitest'
import { labOf } from '../../src/labs/lab.ts'
import { chooseCompared, formatResultDuration, headlineOf, headlineText } from '../../src/results/answer.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { presetScenario, tracesOf } from '../support/run.ts'

const base = presetScenario('two-dead-of-three')
const { results, presets } = labOf(base)
const withNames = (names: readonly string[]): Scenario => ({
  ...base,
  title: 'Not a preset',
  variants: names.map((name) => ({ ...base.variants[0], name })),
})

afterEach(() => vi.restoreAllMocks())

/** The pair for variants with the given times, of which the one at `failed` has another outcome. */
function pairFor(times: readonly number[], failed = -1, scenario: Scenario = withNames(times.map(String))) {
  vi.spyOn(results, 'shortResults').mockReturnValue(
    times.map((ms, index) => ({ kind: String(index === failed), outcome: '', figure: `${ms} ms`, tone: 'plain' })),
  )
  vi.spyOn(results, 'difference').mockImplementation((_scenario, _traces, a, b) => ({
    ...difference,
    ms: times[a] - times[b],
  }))
  return chooseCompared(scenario, tracesOf(scenario))
}
const { tells: _, ...difference } = results.difference(base, tracesOf(base), 0, 1)

test.each([
  ['a single variant has no partner', [5], [0]],
  ['2 variants are always compared', [5, 5], [0, 1]],
  ['the first 2 of equal variants are compared', [5, 5, 5], [0, 1]],
  ['the pair with the largest difference is compared', [5, 1, 6, 9], [1, 3]],
])('%s', (_, times, pair) => expect(pairFor(times)).toEqual(pair))

test('a different outcome comes before a larger difference in time', () => {
  expect(pairFor([1, 900, 5], 2)).toEqual([1, 2])
})

test('the pair of a preset is kept unless only other pairs differ in outcome', () => {
  for (const { scenario, compare } of presets.filter(({ scenario }) => scenario.variants.length > 2)) {
    const indexes = [...scenario.variants.keys()]
    const other = indexes.find((index) => !compare?.some((each) => each === index))
    expect(pairFor(indexes, -1, scenario)).toEqual(compare)
    expect(pairFor(indexes, other, scenario)).toContain(other)
  }
})

test.each([
  [['Kafka 3.9, acks=1', 'Kafka 3.9, acks=all'], 'acks=1 | acks=all'],
  [['Kafka 3.9, acks=1', 'Kafka 3.9, acks=all', 'Kafka 2.7'], 'Kafka 3.9: acks=1 | acks=all'],
  [['Kafka 2.7, acks=1', 'Kafka 3.9, acks=all'], 'Kafka 2.7 (acks=1) | Kafka 3.9 (acks=all)'],
  [['Kafka 3.9', 'Kafka 3.9, tuned'], 'Kafka 3.9 | Kafka 3.9 (tuned)'],
  [[' ', 'Mine'], 'Variant A | Mine'],
])('the headline names %j as "%s"', (names, expected) => {
  vi.spyOn(results, 'headline').mockImplementation((_scenario, _traces, a, b) => ({
    sentence: [`${a.name} | ${b?.name}`],
    reason: [],
  }))
  expect(headlineText(headlineOf(withNames(names), [], [0, 1]))).toBe(expected)
})

test.each([
  [[1250, 5000, 131_112], '1250 ms, 5 s, 131 s'],
  [[20_302, 20_302, undefined], '20 s, 20 s'],
  [[20_000, 20_302], '20.0 s, 20.3 s'],
  [[20_302, 20_306], '20.302 s, 20.306 s'],
  [[20_000, 20_302, 131_112], '20.0 s, 20.3 s, 131.1 s'],
  [[100, 101, 131_112], '100 ms, 101 ms, 131 s'],
])('the durations %j are formatted as %s', (times, expected) => {
  expect(times.flatMap((ms) => (ms === undefined ? [] : formatResultDuration(ms, times))).join(', ')).toBe(expected)
})
