// Checks the latest revisions of the presets that have several. The lessons of each lab check the earlier ones.

import { expect, test } from 'vitest'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { presetOf, sourcePresetOf, withSourcePreset } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { labs } from '../../support/labs.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { latestScenario, presetScenario, runOf } from '../../support/run.ts'

type Change = (scenario: Scenario) => Scenario

/** Sets an input in these variants, or in all. */
const set =
  (id: string, value: number | string, ...variants: number[]): Change =>
  (scenario) =>
    inputOf(scenario, id)?.set(scenario, variants.length > 0 ? variants : [...scenario.variants.keys()], value) ??
    expect.unreachable(id)

/** The main measure of each variant. Times are in whole seconds if they are longer than 10 s. */
function resultsOf(scenario: Scenario, measure: string): string {
  const texts = runOf(scenario).readings.map((readings) => {
    const { value = 0, atLeast } = readings[measure] ?? {}
    return `${atLeast ? '>' : ''}${value > 10_000 ? `${Math.round(value / 1000)}s` : value}`
  })
  return texts.join(' ')
}

const DELIVERY = 'delivery.timeout.ms'

// biome-ignore format: a case is one line.
test.each<[id: string, shown: string, next: Change, after: string]>([
  ['two-dead-of-three', '262s 20s', set('tcp_syn_retries', 5), '134s 20s'],
  ['tick', '20s 24s', set('reconnect.backoff.ms', 7000, 1), '20s 28s'],
  ['starved', '>300s 204 10s', (scenario) => edit.updateFault(scenario, 0, { kind: 'refuse' }), '>300s 204 109'],
  ['mute-broker', '>150s 30s 120s', set(DELIVERY, 60_000), '>150s 30s 60s'],
  ['exact-boundary', '60s 30s', (scenario) => edit.setWorld(scenario, { selectOvershootMs: 1 }), '30s 30s'],
  ['late-answer', '3 3 3', set('fault.1.end', 30_000), '0 0 0'],
  ['retries-add-up', '30s 60s 90s 120s', set(DELIVERY, 80_000), '30s 60s 80s 80s'],
  ['delivery-budget', '120s 120s 120s', set('request.timeout.ms', 1000, 0), '120s 120s 120s'],
  ['duplicates', '0 1 0 0', set(DELIVERY, 35_000, 1), '0 0 0 0'],
  ['buffer-full', '>69s 0 60s 60s', set('fault.1.end', 3000), '1901 0 1901 1901'],
  ['five-voters', '>6000 0 >6000', (scenario) => edit.setVariantFault(scenario, 2, 0, false), '>6000 0 0'],
  ['spinning-follower', '0 80 0', set('controller.quorum.fetch.timeout.ms', 600), '0 440 0'],
  ['kafka-1555-two-failures', '2 2 0 0', set('unclean.leader.election.enable', 'false', 1), '2 0 0 0'],
  ['slow-batch', '302s 304s', set('max.poll.interval.ms', 360_000), '330s 330s'],
])('%s shows %s, and its thing to try has the stated effect', (id, shown, next, after) => {
  const scenario = withIdleLog(presetScenario(id, id === 'kafka-1555-two-failures' ? 3 : 2))
  const measure = chooseMainMeasure(runOf(scenario))
  expect([resultsOf(scenario, measure), resultsOf(next(scenario), measure)]).toEqual([shown, after])
})

test('leader-moves: only Kafka 2.7 waits for a longer backoff', () =>
  expect(resultsOf(set('retry.backoff.ms', 1000)(latestScenario('leader-moves')), 'slowest')).toBe('300 1401 500'))

test('without the fault of the first broker, the releases of the first preset do not differ', () =>
  expect(resultsOf(edit.removeFault(latestScenario('two-dead-of-three'), 0), 'metadata')).toBe('6 6'))

test('every revision has its own link', () => {
  for (const { link, revision, scenario } of labs.flatMap(({ presets }) => presets)) {
    expect(encode(scenario)).toBe(`c1.${link}.${revision}`)
    expect(decode(`c1.${link}.${revision}`)).toEqual({ scenario })
  }
})

const sourceAfter = (scenario: Scenario, change: Change) => sourcePresetOf(withSourcePreset(scenario, change(scenario)))

test.each(['two-dead-of-three', 'syn-retries'])('%s with a random first broker is still the latest revision', (id) =>
  expect(sourceAfter(latestScenario(id), set('firstBroker', 'random'))).toBe(presetOf(id)),
)

test.each([
  ['two-dead-of-three', set('latency', 7)],
  ['retries-add-up', set('retries', 5, 0)],
])('an edit of revision 1 of %s stays with that revision', (id, change) =>
  expect(sourceAfter(presetScenario(id), change)).toMatchObject({ id, revision: 1 }),
)
