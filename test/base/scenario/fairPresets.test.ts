// The rules that make the latest revision of a preset a fair and realistic comparison. Each exception has its reason,
// and fails the test when it is no longer needed.

import { describe, expect, test } from 'vitest'
import { chooseCompared, chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { settingValue } from '../../../src/analysis/results/settingValue.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { allPresets, firstPresetOf, isLive, presetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import type { Preset } from '../../../src/base/scenario/preset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { seedOf, worldOf } from '../../../src/base/scenario/variantWorld.ts'
import {
  choosesFirstBroker,
  firstBrokerOf,
  initialBrokers,
} from '../../../src/labs/shared/client/scenario/firstBroker.ts'
import { labs } from '../../support/labs.ts'
import { modelOf, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

function expectOfAll(holds: (preset: Preset) => boolean, exceptions: { readonly [id: string]: string } = {}): void {
  const others = allPresets()
    .filter((preset) => !holds(preset))
    .map(({ id }) => id)
  expect(others.sort()).toEqual(Object.keys(exceptions).sort())
}

/** A sweep compares the values of its inputs, and a question or a system to break compares nothing. */
const hasOneVariant = (scenario: Scenario, place): boolean =>
  (Boolean(scenario.vary ?? place) || isLive(scenario)) && scenario.variants.length === 1

const hasClient = (scenario: Scenario): boolean => labOf(scenario).world === 'all'

test('a client that can choose its first broker is told which one, and the scenario panel shows it', () =>
  expectOfAll(
    ({ scenario, scenario: { world }, inputs }) =>
      !hasClient(scenario) ||
      !choosesFirstBroker(world.workload) ||
      initialBrokers(world).length < 2 ||
      (firstBrokerOf(world) !== undefined && inputs.includes('firstBroker')) ||
      (world.inOrder === true && inputs.includes('inOrder')),
    { rebootstrap: 'Both brokers that the client knows have the same faults, and no result depends on the seed.' },
  ))

test('select() returns late, as on a real system', () =>
  expectOfAll(({ scenario }) => !hasClient(scenario) || scenario.world.selectOvershootMs === 1, {
    'exact-boundary': 'It is about a poll that returns exactly at the deadline, and its question says so.',
  }))

/** The release, and what the 2 variants state differently. A setting counts if both releases have it. */
function differencesOf(scenario: Scenario, pair: readonly number[]): string[] {
  const variants = pair.map((index) => scenario.variants[index])
  const keys = new Set(variants.flatMap(({ config }) => Object.values(config).flatMap(Object.keys)))
  const values = pair.map((index) => {
    const { kafka, knobs, clients } = scenario.variants[index]
    const { kernel, latency, jitter, faults } = worldOf(scenario, index)
    const settings = [...keys].map((key) => [key, settingValue(scenario, index, key)?.value.replace(/^-1$/, 'all')])
    // One kind of failure in place of another is one difference, also if it takes several faults.
    const enabled = faults.map(({ on }) => on)
    const seed = seedOf(scenario, index)
    return {
      kafka,
      clients: clients ?? {},
      knobs: knobs ?? {},
      kernel,
      latency,
      jitter,
      enabled,
      seed,
      ...Object.fromEntries(settings),
    }
  })
  return Object.keys(values[0]).filter((name) => {
    const [a, b] = values.map((each) => JSON.stringify(each[name]))
    return a !== undefined && b !== undefined && a !== b
  })
}

test('the compared variants differ in 1 thing', () =>
  expectOfAll(
    ({ scenario, compare = [0, 1], place }) =>
      hasOneVariant(scenario, place) || differencesOf(scenario, compare).length === 1,
    {
      'below-the-bound': 'Each variant is one way in which a fixed minimum is wrong. Their names state both values.',
      'acks-three-two-crashes': 'Kafka 0.11 no longer has acks=3, so it uses acks=all.',
    },
  ))

test('neither a client nor a default broker rejects a value', () =>
  expectOfAll(({ scenario }) => {
    const marks = scenario.variants.flatMap((_, index) => modelOf(scenario).settingMarks?.(scenario, index) ?? [])
    return configRejectionsOf(scenario).length === 0 && !marks.some(({ label }) => label === 'outside broker limits')
  }))

test('a request, delivery or poll timeout has its default in at least 1 variant', () => {
  const keys = ['request.timeout.ms', 'delivery.timeout.ms', 'max.block.ms', 'max.poll.interval.ms']
  const isSetInAll = ({ variants }: Scenario, key: string): boolean =>
    variants.every(({ config }) => Object.values(config).some((values) => key in values))
  expectOfAll(({ scenario }) => !keys.some((key) => isSetInAll(scenario, key)), {
    'batch-expiry': 'It is about these timeouts. With the defaults, thousands of metadata requests would fill the run.',
    'sweep-delivery-timeout': 'With the default request timeout, Kafka rejects each delivery timeout below 30 s.',
    'sweep-max-poll-records': 'With the default, each of its thousands of runs would be 10 times as long.',
    'refused-leader': 'With the defaults, thousands of connection attempts would fill the run.',
    'recorded-crash': 'It has the settings of its recordings.',
    'consumers-frozen-leader': 'It is about a producer with a short timeout. That of the consumer has its default.',
    'failover-duplicates': 'It has the settings of its recording. With the default, no request times out.',
  })
})

test('the shown run is typical, or the question states its condition', () => {
  const SEEDS = 20
  // These take most of the time, and their results do not depend on the seed.
  const skipped = ['all-dead', 'rebootstrap', 'three-addresses', 'no-producer-id', 'endless-rebalances']
  const exceptions = {
    'heartbeat-interval': 'About 1 seed in 5 removes the consumer. The question says that it takes unlucky timing.',
    'two-request-timeouts': 'Only some seeds need two request timeouts. The question says that the timing is unlucky.',
  }
  const tested = [...Object.keys(exceptions), ...sampledInputs(allPresets()).map(({ id }) => id)]
  expectOfAll(({ id, scenario }) => {
    if (labOf(scenario).steps || skipped.includes(id) || !tested.includes(id)) return true
    const shown = runOf(scenario)
    const [measure, pair] = [chooseMainMeasure(shown), chooseCompared(shown)]
    const variants = pair.map((index) => scenario.variants[index])
    const others = Array.from({ length: SEEDS }, (_, i) => runOf({ ...scenario, variants, seed: i + 1 }).readings)
    // It is within 10% of the middle half of the seeds.
    return pair.every((index, i) => {
      const value = shown.readings[index][measure]?.value ?? Infinity
      const values = others.map((each) => each[i][measure]?.value ?? Infinity).sort((a, b) => a - b)
      return value >= 0.9 * values[SEEDS / 4] && value <= 1.1 * values[SEEDS - 1 - SEEDS / 4]
    })
  }, exceptions)
})

describe.each(labs)('the lab $name', ({ name, presetGroups: { common, proposal, old } }) => {
  const first = firstPresetOf(name)

  test('lists only its own presets', () =>
    expect([...common, ...(proposal?.ids ?? []), ...old].filter((id) => presetOf(id)?.scenario.lab !== name)).toEqual(
      [],
    ))

  test.each(common)('compares the current release in %s', (id) => {
    const { scenario, compare = [0, 1] } = presetOf(id)
    expect(compare.map((variant) => scenario.variants[variant].kafka)).toContain('4.4')
  })

  test('opens with a latest revision', () => expect(allPresets()).toContain(first))

  test('opens with a small run, because it is repeated for many seeds', () =>
    expect(runOf(first.scenario).traces.reduce((sum, { eventCount }) => sum + eventCount, 0)).toBeLessThan(6000))
})
