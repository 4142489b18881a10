// The slider for M in the example of KIP-601, and the order of attempts that it relies on.

import { expect, test } from 'vitest'
import { answerOf } from '../../../src/analysis/results/explanations/presetAnswer.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { updateFault } from '../../../src/base/scenario/edit/edit.ts'
import { updateFaults } from '../../../src/base/scenario/edit/faultGroups.ts'
import { withSourcePreset } from '../../../src/base/scenario/findPreset.ts'
import { inputNamed, inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { CONNECT } from '../../../src/simulation/client/trace/events.ts'
import { editedPreset, eventTexts, latestScenario } from '../../support/run.ts'

const ID = 'claim-127-times-m'
const slider = inputOf(latestScenario(ID), 'offlineServers')
const [min, max] = slider.asVariable.range

const triedIn = (trace): string[] => eventTexts(trace, [CONNECT]).map((text) => text.replace(/^\d+ CONNECT /, ''))

test.each(Array.from({ length: max - min + 1 }, (_, n) => min + n))(
  'each variant tries each of %i offline servers once',
  (count) => {
    const original = latestScenario(ID)
    const scenario = withSourcePreset(original, inputNamed(original, 'offlineServers').set(original, [0], count))
    expect(decode(encode(scenario))).toEqual({ scenario })
    const run = runScenario(scenario)
    const names = scenario.world.nodes.map(({ name }) => name)
    expect(names).toHaveLength(count + 1)
    for (const trace of run.traces) expect(triedIn(trace).slice(0, count + 1)).toEqual(names)
    const secondsEach = run.readings.map(({ metadata }) => Math.round(metadata.value / count / 1000))
    expect(secondsEach).toEqual([127, 10, 10])
    expect(answerOf(run, comparedOf(run))).toContain(`The wait is ${count} × 127 s`)
  },
)

test.each([0, 1, 3])('moving the slider to %i and back restores the preset', (count) =>
  expect(slider.set(slider.set(latestScenario(ID), [0], count), [0], 2)).toEqual(latestScenario(ID)),
)

test('the count stays when the fault gets an end, and a further server gets that end too', () => {
  const scenario = [0, 1].reduce((each, n) => updateFault(each, n, { until: 90_000 }), latestScenario(ID))
  expect(slider.get(scenario, 0)).toBe(2)
  expect(slider.set(scenario, [0], 3).world.faults.map(({ until }) => until)).toEqual([90_000, 90_000, 90_000])
})

test('the order starts with the first broker, if there is one', () => {
  const [trace] = runScenario(editedPreset(ID, { offlineServers: 4, firstBroker: '3' })).traces
  expect(triedIn(trace).slice(0, 5)).toEqual([3, 1, 2, 4, 5].map((n) => `broker ${n}`))
})

test('with a random order, Kafka 2.6 tries fewer or more servers', () => {
  const attempts = [1, 2, 3, 4, 5, 6, 7, 8].map(
    (seed) => runScenario(editedPreset(ID, { offlineServers: 4, inOrder: 'no', seed })).readings[0].attempts.value,
  )
  expect(Math.min(...attempts)).toBeLessThan(4)
  expect(Math.max(...attempts)).toBeGreaterThan(4)
})

test('the slider counts the brokers that the user has killed instead', () => {
  const killed = updateFaults(latestScenario('offline-servers'), [0, 1], { kind: 'stop' })
  const input = inputOf(killed, 'offlineServers')
  expect([input.label, input.get(killed, 0)]).toEqual(['Killed brokers', 2])
  expect(input.set(killed, [0], 3).world.faults.map(({ kind }) => kind)).toEqual(['stop', 'stop', 'stop'])
})
