// Runs of librdkafka against those of the real client during a fault. A case agrees if each real value is within the
// range of 8 seeds, give or take the larger of 2 s and 10%, or 2 + 20% for a count. A list of real values is the spread of
// several equal clients, so each seed must also be within it, with twice the tolerance.

import { describe, expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { fromValue } from '../../src/base/scenario/file.ts'
import '../../src/entry/library/index.ts'
import { readGolden } from '../support/golden.ts'
import { runInputOf } from '../support/run.ts'
import { sampled } from '../support/sample.ts'

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]

const recordings = readGolden('librdkafka.real.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

/** The cases that differ, with their measures and the kind of difference. */
const differences: { readonly [id: string]: { readonly measures: string[]; readonly kind: string } } = {
  'pause-25s/follower-socket-3s/1': {
    measures: ['duplicates'],
    kind: 'A race. The ISR shrinks in the second in which a retry times out, and the simulated retry loses.',
  },
  'pause-150s-spread/socket-10s/1': {
    measures: ['outage'],
    kind: 'A share. All 10 real clients had a second connection. A simulated one lacks it in 1 of 3 seeds, and needs 10 s more.',
  },
}

const durations = ['outage', 'readGap', 'unread', 'slowest']

function isWithin(id: string, value: number, values: number[], factor = 1): boolean {
  const tolerance = factor * (durations.includes(id) ? Math.max(2000, 0.1 * value) : 2 + 0.2 * value)
  return value >= Math.min(...values) - tolerance && value <= Math.max(...values) + tolerance
}

/** Many cases differ only in settings that are at their default, so they share their runs. */
const readingsByInput = new Map<string, object[]>()

function readingsOf(given: object): object[] {
  const { scenario } = fromValue(given)
  const key = JSON.stringify(runInputOf(scenario, 0))
  const readings = readingsByInput.get(key) ?? SEEDS.map((seed) => runScenario({ ...scenario, seed }).readings[0])
  readingsByInput.set(key, readings)
  return readings
}

function differingMeasures(given: object, { errors: _, ...real }): string[] {
  const runs = readingsOf(given)
  return Object.keys(real).filter((id) => {
    const [seen, simulated] = [[real[id]].flat(), runs.map((readings) => readings[id].value)]
    const isCovered = seen.every((value) => isWithin(id, value, simulated))
    return !isCovered || (Array.isArray(real[id]) && !simulated.every((value) => isWithin(id, value, seen, 2)))
  })
}

/** The recorded scenario states librdkafka's defaults. This one has only what the real clients were given. */
function withGivenSettings({ scenario, librdkafka }) {
  const { targets, variants, ...rest } = scenario
  const clients = { producer: targets.producer, consumers: targets.consumers }
  return { ...rest, variants: [{ kafka: variants[0].kafka, clients, config: librdkafka }] }
}

describe.each([
  ['as recorded', ({ scenario }) => scenario],
  ['with only the given settings', withGivenSettings],
])('%s', (_, scenarioOf) => {
  test.each(sampled(recordings))('$id', (recording) => {
    expect(differingMeasures(scenarioOf(recording), recording.real)).toEqual(differences[recording.id]?.measures ?? [])
  })
})

test('at least 63 of the 68 cases agree', () => {
  const ids = recordings.map(({ id }) => id)
  expect(ids).toHaveLength(68)
  expect(ids).toEqual(expect.arrayContaining(Object.keys(differences)))
  expect(ids.length - Object.keys(differences).length).toBeGreaterThanOrEqual(63)
})
