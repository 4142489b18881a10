import { expect, test } from 'vitest'
import { toFixedTimeoutKernel, withKernelRelease } from '../../../src/base/kafka/kernel/edit.ts'
import { setSysctl } from '../../../src/base/kafka/kernel/sysctls.ts'
import { setVariantWorld, setWorld } from '../../../src/base/scenario/edit/edit.ts'
import {
  resetWorldOverrides,
  setFaultOverride,
  setWorldOverrides,
} from '../../../src/base/scenario/edit/variantOverrides.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { changedSwitches, releaseSwitchValue, resetSwitches, setSwitch } from '../../../src/base/scenario/switches.ts'

const scenario: Scenario = {
  v: 1,
  lab: 'client',
  title: 'own',
  seed: 3,
  until: 1000,
  world: {
    nodes: [{ name: 'broker 1', bootstrap: true, addresses: 1 }],
    kernel: { release: '6.5', synRetries: 6, linearTimeouts: 4 },
    latency: 1,
    service: 0,
    jitter: true,
    selectOvershootMs: 1,
    faults: [{ at: 0, kind: 'black hole', node: 0, on: true }],
    workload: { kind: 'send' },
  },
  variants: [{ name: 'Kafka 2.7', kafka: '2.7', config: {} }],
}

const world = (scenario: Scenario) => scenario.variants[0]?.world
const knobs = (scenario: Scenario) => scenario.variants[0]?.knobs

type Case = [name: string, edited: Scenario, world: ReturnType<typeof world>]
test.each<Case>([
  ['another latency is named', setWorldOverrides(scenario, 0, { latency: 5 }), { latency: 5 }],
  [
    'the common latency is not',
    setWorldOverrides(setWorldOverrides(scenario, 0, { latency: 5 }), 0, { latency: 1 }),
    undefined,
  ],
  ['the common seed is not', setWorldOverrides(scenario, 0, { seed: 3 }), undefined],
  ['no jitter is named where the others have it', setWorldOverrides(scenario, 0, { jitter: false }), { jitter: false }],
  [
    'a kernel that comes to the same is not, however it is written',
    setWorldOverrides(scenario, 0, {
      kernel: {
        linearTimeouts: 4,
        release: '6.5',
        synRetries: 6,
        dataRetries: 15,
        keepalive: { idle: 7_200_000, interval: 75_000, probes: 9 },
      },
    }),
    undefined,
  ],
  ['a fault that is off here only is named', setFaultOverride(scenario, 0, 0, false), { faults: [[0, false]] }],
  [
    'a fault that is on as everywhere is not',
    setFaultOverride(setFaultOverride(scenario, 0, 0, false), 0, 0, true),
    undefined,
  ],
  [
    'other parts stay',
    setWorldOverrides(setWorldOverrides(scenario, 0, { latency: 5 }), 0, { seed: 9 }),
    { latency: 5, seed: 9 },
  ],
  [
    'nothing is left after a reset',
    resetWorldOverrides(setWorldOverrides(setFaultOverride(scenario, 0, 0, false), 0, { seed: 9 }), 0),
    undefined,
  ],
  ['a variant that is not there has no world', setWorldOverrides(scenario, 7, { latency: 5 }), undefined],
])('%s', (_, edited, expected) => {
  expect(world(edited)).toEqual(expected)
  expect(parse(edited)).toEqual({ scenario: edited })
})

test('an override stays when the shared value becomes equal', () => {
  const edited = setWorld(setVariantWorld(scenario, 0, { latency: 5 }), { latency: 5 })
  expect(world(edited)).toEqual({ latency: 5 })
})

test('a switch at its default is not stored', () => {
  const edited = setSwitch(scenario, 0, 'nodeChoice', 'last visited')
  expect(knobs(edited)).toEqual({ nodeChoice: 'last visited' })
  expect(knobs(setSwitch(edited, 0, 'nodeChoice', releaseSwitchValue('2.7', 'nodeChoice')))).toBeUndefined()
  expect(knobs(resetSwitches(edited, 0))).toBeUndefined()
  expect(parse(edited)).toEqual({ scenario: edited })
})

test('producer and network switches of the same name are separate', () => {
  const edited = setSwitch(scenario, 0, 'producer.retryBackoff', 'exponential')
  expect(knobs(edited)).toEqual({ 'producer.retryBackoff': 'exponential' })
  expect(
    knobs(setSwitch(edited, 0, 'producer.retryBackoff', releaseSwitchValue('2.7', 'producer.retryBackoff'))),
  ).toBeUndefined()
  expect(changedSwitches({ kafka: '2.7', knobs: { 'producer.retryBackoff': 'exponential' } })).toEqual([
    'producer.retryBackoff',
  ])
  expect(knobs(resetSwitches(edited, 0))).toBeUndefined()
  expect(parse(edited)).toEqual({ scenario: edited })
})

test('a stored switch at its default does not count as changed', () => {
  expect(changedSwitches({ kafka: '2.7', knobs: { nodeChoice: 'oldest attempt' } })).toEqual([])
})

test('a fixed timeout starts at the timeout of the kernel release', () => {
  expect(toFixedTimeoutKernel({ release: '6.5', synRetries: 2, linearTimeouts: 4 })).toEqual({ giveUpAfter: 7000 })
  expect(toFixedTimeoutKernel({ giveUpAfter: null })).toEqual({ giveUpAfter: 127_000 })
})

test('default sysctls follow the kernel release', () => {
  expect(withKernelRelease({ release: '3.0', synRetries: 5, linearTimeouts: 0 }, '6.5')).toEqual(scenario.world.kernel)
  const set = setSysctl({ release: '6.5', synRetries: 6, linearTimeouts: 9 }, 'dataRetries', 8)
  expect(withKernelRelease(set, '6.15')).toEqual({ release: '6.15', synRetries: 6, linearTimeouts: 9, dataRetries: 8 })
  expect(withKernelRelease(set, '3.7')).toEqual({ release: '3.7', synRetries: 6, linearTimeouts: 0, dataRetries: 8 })
})
