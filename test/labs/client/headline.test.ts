// The headline, the reason and the bands of the Connections lab.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { lab } from '../../../src/labs/client/lab.ts'
import { analyzeRun } from '../../../src/labs/client/results/analysis.ts'
import { convertToLab } from '../../../src/labs/client/scenario/convert.ts'
import { shortResultsOf } from '../../../src/results/measures.ts'
import type { Compared } from '../../../src/results/result.ts'
import { setVariantWorld } from '../../../src/scenario/edit/edit.ts'
import type { Scenario, World } from '../../../src/scenario/scenario.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { expectCompleteTexts, firstEventOf, headlineTextsOf, sentence } from '../../support/results.ts'
import { presetScenario, runOf, tracesOf } from '../../support/run.ts'

const textsOf = (scenario: Scenario, compared?: Compared) => Object.values(headlineTextsOf(scenario, compared))

test('the first preset has both outcomes of send() in its bands, and opens at the setup timeout', () => {
  const { scenario } = lab.presets[0]
  const run = runOf(scenario)
  expect(shortResultsOf(run)).toMatchObject([
    { outcome: 'send() failed after 60 s', figure: '131 s', tone: 'kernel' },
    { outcome: 'send() succeeded', figure: '20 s', tone: 'setting' },
  ])
  const { variant = 0, row = 0 } = firstEventOf(run) ?? {}
  expect(sentence(run.traces[variant], row)).toMatch(/^The setup timeout of 10 s has expired/)
})

test.each<[name: string, preset: string, compared: Compared, reason: string]>([
  [
    'fewer SYN retries do not explain a longer attempt',
    'old-kernel-new-kernel',
    [0, 1],
    'Only the kernel differs. The kernel (tcp_syn_retries) ends a connection attempt. The longest wait is 189 s with Linux before 3.1 and 127 s with Linux 3.7 to 6.4.',
  ],
  [
    'only the random seed differs',
    'claim-127-times-m',
    [0, 1],
    'Only the random seed differs. The kernel (tcp_syn_retries) ends 2 attempts in Kafka 2.6 and 5 attempts in Kafka 2.6 (another seed).',
  ],
  [
    'only 1 backoff reaches its maximum',
    'rolling-restart',
    [0, 1],
    'A wait lasts up to 1001 ms with reconnect.backoff.max.ms=1000 and 6401 ms with reconnect.backoff.max.ms=10000.',
  ],
  [
    'different settings trigger a rebootstrap',
    'rebootstrap',
    [1, 3],
    'In Kafka 3.9 (rebootstrap), metadata.recovery.strategy triggers a rebootstrap. In Kafka 4.0 (SYN loss), metadata.recovery.rebootstrap.trigger.ms does.',
  ],
])('the reason for another pair: %s', (_, preset, compared, reason) => {
  const scenario = presetScenario(preset)
  expect(textsOf(scenario, compared)[1]).toBe(reason)
})

/** A run of 20 s with 1 broker. */
function scenarioOf(world: Partial<World>, ...variants: VariantSpec[]): Scenario {
  const scenario = clientScenario(1, 20_000, variants, world)
  return { ...scenario, variants: scenario.variants.map((each) => ({ ...each, name: `Kafka ${each.kafka}` })) }
}

const drops = (until?: number): Partial<World> => ({ faults: [fault(1, 'black hole', 0, until)] })
const leader: Partial<World> = { workload: { kind: 'leader', node: 0 } }

describe('edited scenarios', () => {
  const noBackoff = { 'reconnect.backoff.ms': 0, 'reconnect.backoff.max.ms': 0, 'retry.backoff.ms': 0 }
  test.each<[name: string, scenario: Scenario, headline: string, reason: string]>([
    [
      '1 variant',
      scenarioOf({}, ['3.9']),
      'The client waits 6 ms for metadata',
      'The network or the broker decides the wait.',
    ],
    [
      'equal results',
      scenarioOf(drops(5500), ['2.6'], ['3.9']),
      'In both variants, the client waits 7006 ms for metadata',
      'The kernel’s next SYN ends the wait in both variants.',
    ],
    [
      'no result in either',
      scenarioOf(drops(), ['2.5'], ['2.6']),
      'In both variants, the client waits at least 20 s for metadata',
      'The kernel (tcp_syn_retries) would end the wait in both variants.',
    ],
    [
      'only the latency differs',
      setVariantWorld(scenarioOf({}, ['3.9'], ['3.9']), 1, { latency: 50 }),
      'The client waits 6 ms for metadata with latency 1 ms, and 300 ms with latency 50 ms',
      'Only the latency differs. The network or the broker takes 6 ms with latency 1 ms and 300 ms with latency 50 ms.',
    ],
    [
      'only the outcome of send() differs',
      scenarioOf(drops(5500), ['2.6'], ['3.9', { 'max.block.ms': 1000 }]),
      'The client waits 7006 ms for metadata in both variants, but send() succeeds after 7006 ms with Kafka 2.6, and fails after 1000 ms with Kafka 3.9 (max block time 1 s)',
      'max.block.ms=1000 limits the wait for metadata in Kafka 3.9 (max block time 1 s).',
    ],
    [
      'a broker that does not respond',
      scenarioOf(
        { faults: [fault(1, 'mute', 0, 500)] },
        ['0.9', { 'request.timeout.ms': 2000 }],
        ['3.9', { 'request.timeout.ms': 5000 }],
      ),
      'The client waits 2407 ms for metadata with Kafka 0.9 (request timeout 2 s), and 5110 ms with Kafka 3.9 (request timeout 5 s)',
      'In Kafka 0.9 (request timeout 2 s), request.timeout.ms ends the wait. In Kafka 3.9 (request timeout 5 s), request.timeout.ms ends a connection attempt.',
    ],
    [
      'a failure that only 1 variant detects',
      scenarioOf({ ...drops(), ...leader }, ['2.6'], ['3.9']),
      'The client has no connection to its leader for at least 20 s with Kafka 2.6, and detects the failed connection after 10 s with Kafka 3.9',
      'In Kafka 2.6, the kernel (tcp_syn_retries) would end the wait. In Kafka 3.9, socket.connection.setup.timeout.ms ends a connection attempt.',
    ],
    [
      'a leader that never returns',
      scenarioOf({ faults: [fault(1, 'stop', 1000)], ...leader }, ['0.9'], ['3.9']),
      'In both variants, the client has not reconnected after at least 20 s',
      'reconnect.backoff.ms delays the next attempt. The longest wait is 51 ms in Kafka 0.9 and 1001 ms in Kafka 3.9.',
    ],
    [
      'a run that reaches its event limit',
      scenarioOf({ latency: 0, faults: [fault(1, 'refuse')] }, ['2.6', noBackoff], ['2.7']),
      'The run stops at 0 ms with Kafka 2.6 (reconnect backoff 0 ms, 2 more differences), before there is a result',
      'In Kafka 2.6 (reconnect backoff 0 ms, 2 more differences), the run reaches its event limit before there is a result.',
    ],
  ])('%s', (_, scenario, headline, reason) => {
    expect(textsOf(scenario)).toEqual([headline, reason])
  })

  test('a negative setup timeout adds no time from before its attempt', () => {
    const negative = { 'socket.connection.setup.timeout.ms': -5000, 'socket.connection.setup.timeout.max.ms': -5000 }
    const scenario = scenarioOf({ ...drops(), ...leader }, ['3.9', negative])
    const { at, waits } = analyzeRun(scenario, tracesOf(scenario), 0)
    expect(waits.reduce((sum, { total }) => sum + total, 0)).toBe(at)
  })
})

test('every variant and every pair of a random scenario has complete texts', () => {
  const property = fc.property(anyClientScenario, (random) => {
    const scenario = convertToLab(
      {
        ...random,
        world: { ...random.world, nodes: random.world.nodes.map((node, i) => ({ ...node, name: `broker ${i + 1}` })) },
        variants: random.variants.map((each) => ({ ...each, name: `Kafka ${each.kafka}` })),
      },
      'client',
    )
    expectCompleteTexts(runOf(scenario, 2000))
  })
  fc.assert(property, { numRuns: 60 })
})
