// The headline, the reason and the bands of the Connections lab.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { shortResultsOf } from '../../../src/analysis/results/headline/shortResults.ts'
import type { Compared } from '../../../src/analysis/results/result.ts'
import { setVariantWorld } from '../../../src/base/scenario/edit/edit.ts'
import type { Scenario, World } from '../../../src/base/scenario/scenario.ts'
import { lab } from '../../../src/labs/client/lab.ts'
import { analyzeRun } from '../../../src/labs/client/results/analysis.ts'
import { convertToLab } from '../../../src/labs/client/scenario/convert.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { expectCompleteTexts, firstEventOf, headlineTextsOf, sentence } from '../../support/results.ts'
import { presetScenario, runOf, tracesOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const textsOf = (scenario: Scenario, compared?: Compared) => Object.values(headlineTextsOf(scenario, compared))

test('the first preset has both outcomes of send() in its bands, and opens at the setup timeout', () => {
  const { scenario } = lab.presets[0]
  const run = runOf(scenario)
  expect(shortResultsOf(run)).toMatchObject([
    { outcome: 'record failed after 60 s', figure: '262 s', tone: 'kernel' },
    { outcome: 'send() succeeded', figure: '10 s', tone: 'setting' },
  ])
  const { variant = 0, event = 0 } = firstEventOf(run) ?? {}
  expect(sentence(run.traces[variant], event)).toMatch(/^The kernel gives up connecting/)
})

test.each<[name: string, preset: string, compared: Compared, reason: string]>([
  [
    'fewer SYN retries do not explain a longer attempt',
    'old-kernel-new-kernel',
    [0, 1],
    'Broker 1 is offline. Linux before 3.1: The client has no connection timeout of its own. It tries the next broker only after Linux gives up, which takes 189 s. The result depends on the kernel (tcp_syn_retries=5). Linux 3.7 to 6.4: The client has no connection timeout of its own. It tries the next broker only after Linux gives up, which takes 127 s. The result depends on the kernel (tcp_syn_retries=6).',
  ],
  [
    'only the random seed differs',
    'claim-127-times-m',
    [0, 1],
    'Broker 1 is offline. The same happens to broker 2, broker 3 and broker 4. Kafka 2.6: The client has no connection timeout of its own. It tries the next broker only after Linux gives up, which takes 127 s. The result depends on the kernel (tcp_syn_retries=6). Kafka 2.6, another seed: The client has no connection timeout, so each attempt lasts until Linux gives up after 127 s. The client can then pick the same broker again. The result depends on the kernel (tcp_syn_retries=6). The difference is due to chance, because the variants have different random seeds.',
  ],
  [
    'only 1 backoff reaches its maximum',
    'rolling-restart',
    [0, 1],
    'Broker 1 is killed at 5 s and restarts at 15 s. The result depends on the length of the fault. Kafka 3.9, backoff up to 10 s: reconnect.backoff.max.ms causes the difference between the variants.',
  ],
  [
    'different settings trigger a rebootstrap',
    'rebootstrap',
    [1, 3],
    'Kafka 3.9, rebootstrap: The client waits 10 s for a backoff (retry.backoff.ms=100). The result depends on retry.backoff.max.ms=1000. Kafka 4.0, SYN loss: The brokers that the client knows do not give it metadata, so it returns to its bootstrap servers (metadata.recovery.rebootstrap.trigger.ms=300000). KIP-1102 introduced this behavior. reconnect.backoff.max.ms causes the difference between the variants.',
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
      'Broker 1 is healthy and answers, so the client does not reach any timeout.',
    ],
    [
      'equal results',
      scenarioOf(drops(5500), ['2.6'], ['3.9']),
      'In both variants, the client waits 7 s for metadata',
      'Broker 1 is offline from 0 s to 5.5 s. The result depends on the length of the fault.',
    ],
    [
      'no result in either',
      scenarioOf(drops(), ['2.5'], ['2.6']),
      'In both variants, the client never gets metadata',
      'Broker 1 is offline. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help.',
    ],
    [
      'only the latency differs',
      setVariantWorld(scenarioOf({}, ['3.9'], ['3.9']), 1, { latency: 50 }),
      'The client waits 6 ms for metadata with latency 1 ms, and 300 ms with latency 50 ms',
      'Latency 1 ms: Broker 1 is healthy and answers, so the client does not reach any timeout. Latency 50 ms: The client does not reach any timeout here. It spends the time on round trips of 100 ms each.',
    ],
    [
      'only the outcome of send() differs',
      scenarioOf(drops(5500), ['2.6'], ['3.9', { 'max.block.ms': 1000 }]),
      'send() returns a failed future after 1 s with Kafka 3.9 (max block time 1 s), and succeeds after 7 s with Kafka 2.6',
      'Kafka 2.6: Broker 1 is offline from 0 s to 5.5 s. The result depends on the length of the fault. Kafka 3.9, max block time 1 s: Broker 1 is offline from 0 s to 5.5 s. The limit is max.block.ms=1000.',
    ],
    [
      'a broker that does not respond',
      scenarioOf(
        { faults: [fault(1, 'mute', 0, 500)] },
        ['0.9', { 'request.timeout.ms': 2000 }],
        ['3.9', { 'request.timeout.ms': 5000 }],
      ),
      'The client waits 2.4 s for metadata with Kafka 0.9 (request timeout 2 s), and 5.1 s with Kafka 3.9 (request timeout 5 s)',
      'Broker 1 stops responding from 0 s to 500 ms. Kafka 0.9, request timeout 2 s: Broker 1 keeps the connection open, but does not answer the request. The client closes the connection after request.timeout.ms=2000. Kafka 3.9, request timeout 5 s: Broker 1 keeps the connection open, but does not answer the request. The client closes the connection after request.timeout.ms=5000.',
    ],
    [
      'a failure that only 1 variant detects',
      scenarioOf({ ...drops(), ...leader }, ['2.6'], ['3.9']),
      'The client has no connection to its leader for at least 20 s with Kafka 2.6, and the client detects the failed connection after 10 s with Kafka 3.9',
      'Broker 1 is offline. Kafka 2.6: The client has no connection timeout of its own. It notices the failure only when Linux gives up, which takes 131 s. The result depends on the kernel (tcp_syn_retries=6). This happens only in a longer run. Kafka 3.9: Broker 1 is offline, so an attempt to connect gets no answer and no error. The client gives up when its setup timeout of 10 s expires. The result depends on socket.connection.setup.timeout.ms=10000. KIP-601 introduced this behavior.',
    ],
    [
      'a leader that never returns',
      scenarioOf({ faults: [fault(1, 'stop', 1000)], ...leader }, ['0.9'], ['3.9']),
      'In both variants, the client never reconnects to its leader',
      'Broker 1 is killed at 1 s.',
    ],
    [
      'a run that reaches its event limit',
      scenarioOf({ latency: 0, faults: [fault(1, 'refuse')] }, ['2.6', noBackoff], ['2.7']),
      'Kafka 2.6, reconnect backoff 0 ms, retry backoff 0 ms: The run stops at 0 ms, before there is a result',
      'Broker 1 refuses connections. Kafka 2.6, reconnect backoff 0 ms, retry backoff 0 ms: There is no result to test. Kafka 2.7: The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help. Kafka 2.6, reconnect backoff 0 ms, retry backoff 0 ms: The run stops early, so it covers only the time until 0 ms. Its outcome is not known.',
    ],
  ])('%s', (_, scenario, headline, reason) => {
    expect(textsOf(scenario)).toEqual([headline, reason])
  })

  test('a negative setup timeout adds no time from before its attempt', () => {
    const negative = { 'socket.connection.setup.timeout.ms': -5000, 'socket.connection.setup.timeout.max.ms': -5000 }
    const scenario = scenarioOf({ ...drops(), ...leader }, ['3.9', negative])
    const { at, parts } = analyzeRun(tracesOf(scenario)[0], scenario, 0)
    expect(parts.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(at)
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
  fc.assert(property, { numRuns: sampledRuns(60) })
})
