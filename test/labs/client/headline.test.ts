// The headline, the reason and the bands of the Connections lab.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import type { Trace } from '../../../src/core/trace/trace.ts'
import { lab } from '../../../src/labs/client/lab.ts'
import { analyzeRun } from '../../../src/labs/client/results/analysis.ts'
import { convertToLab } from '../../../src/labs/client/scenario/convert.ts'
import { chooseCompared, headlineOf, headlineText } from '../../../src/results/answer.ts'
import type { Compared } from '../../../src/results/result.ts'
import { runInputsOf } from '../../../src/scenario/compile.ts'
import { setVariantWorld } from '../../../src/scenario/edit/edit.ts'
import type { Scenario, World } from '../../../src/scenario/scenario.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { presetScenario, run, tracesOf } from '../../support/run.ts'

function textsOf(scenario: Scenario, traces: Trace[], compared: Compared = chooseCompared(scenario, traces)): string[] {
  const headline = headlineOf(scenario, traces, compared)
  return [headlineText(headline), toPlainText(headline.reason)]
}

const presetTexts: { readonly [id: string]: readonly [headline: string, reason: string] } = {
  'two-dead-of-three': [
    'Kafka 2.6 waits 131 s for its first metadata, Kafka 2.7 20 s',
    'In Kafka 2.6, the kernel (tcp_syn_retries) ends a connection attempt. In Kafka 2.7, socket.connection.setup.timeout.ms does.',
  ],
  'claim-127-times-m': [
    'Kafka 2.6 waits 254 s for its first metadata, Kafka 2.7 41 s',
    'In Kafka 2.6, the kernel (tcp_syn_retries) ends a connection attempt. In Kafka 2.7, socket.connection.setup.timeout.ms does.',
  ],
  'all-dead': [
    'There is no metadata within 300 s, after 3 attempts in Kafka 2.6 and 11 in Kafka 2.7',
    'In Kafka 2.6, the kernel (tcp_syn_retries) ends a connection attempt. In Kafka 2.7, socket.connection.setup.timeout.ms does.',
  ],
  'dead-leader': [
    'Kafka 2.7 detects the failed connection after 30 s, Kafka 3.9 after 10 s',
    'In Kafka 2.7, request.timeout.ms delays the timeout check. In Kafka 3.9, socket.connection.setup.timeout.ms ends a connection attempt.',
  ],
  tick: [
    'The first metadata takes 20 s with 50 ms backoff, 22 s with 1 s backoff',
    'The main difference is that reconnect.backoff.ms delays the timeout checks by 100 ms with 50 ms backoff and 2 s with 1 s backoff.',
  ],
  'refused-unreachable-black-hole': [
    'The first metadata takes 109 ms with a closed port, 131 s with dropped packets',
    'Only the faults differ. With a closed port, retry.backoff.ms delays the request. With dropped packets, the kernel (tcp_syn_retries) ends a connection attempt.',
  ],
  'old-kernel-new-kernel': [
    'The first metadata takes 131 s with Linux 6.5+, 49 s with Linux 6.15 (tcp_rto_max_ms=10000)',
    'Only the kernel differs. An attempt lasts up to 131 s with tcp_rto_max_ms=120000 and 49 s with tcp_rto_max_ms=10000.',
  ],
  'syn-retries': [
    'The first metadata takes 127 s with 6 SYN retries, 7107 ms with 2 SYN retries',
    'Only the kernel differs. An attempt lasts up to 127 s with tcp_syn_retries=6 and 7 s with tcp_syn_retries=2.',
  ],
  'client-limit-kernel-limit': [
    '10 s timeout: The first metadata takes 10 s with 6 SYN retries, 7107 ms with 2 SYN retries',
    'Only the kernel differs. With 6 SYN retries, socket.connection.setup.timeout.ms ends a connection attempt. With 2 SYN retries, the kernel (tcp_syn_retries) does.',
  ],
  'three-addresses': [
    'Kafka 2.4.0 gets no metadata within 280 s, Kafka 2.6 waits 131 s',
    'In Kafka 2.6, client.dns.lookup=use_all_dns_ips makes the client try the next address.',
  ],
  'tls-stall': [
    'Kafka 2.7 gets no metadata within 90 s, Kafka 3.9 waits 10 s',
    'In Kafka 2.7, no modeled timeout ends a stalled handshake. In Kafka 3.9, socket.connection.setup.timeout.ms ends a connection attempt.',
  ],
  'stale-connecting-node': [
    'Kafka 2.6 waits 131.1 s for its first metadata, Kafka 2.7 10.2 s',
    'In Kafka 2.6, the kernel (tcp_syn_retries) ends a connection attempt. In Kafka 2.7, socket.connection.setup.timeout.ms does.',
  ],
  'backoff-growth': [
    'Kafka 2.7 reconnects to its leader at 12.9 s, Kafka 3.7 at 12.3 s',
    'reconnect.backoff.max.ms delays the next attempt. The longest wait is 1185 ms in Kafka 2.7 and 1001 ms in Kafka 3.7.',
  ],
  'rolling-restart': [
    'The client reconnects at 15.6 s with restarts and stays connected with cut links',
    'Only the faults differ. With restarts, reconnect.backoff.max.ms delays the next attempt. With cut links, nothing closes the connection.',
  ],
  'draft-against-shipped': [
    'KIP-601 draft waits 40 s for its first metadata, Kafka 2.7 41 s',
    'The main difference is that retry.backoff.ms adds 404 ms in Kafka 2.7.',
  ],
  starved: [
    'Kafka 0.8.2 gets no metadata within 300 s, Kafka 0.9 waits 204 ms',
    'In Kafka 0.8.2, every attempt goes to broker 1. In Kafka 0.9, the client tries several brokers at once.',
  ],
  'fan-out': [
    'Kafka 0.9 waits 204 ms for its first metadata, Kafka 2.6 127 s',
    'In Kafka 0.9, the client tries several brokers at once. In Kafka 2.6, the kernel (tcp_syn_retries) ends a connection attempt.',
  ],
  rebootstrap: [
    'Kafka 3.9 gets no metadata within 310 s, Kafka 3.9 (rebootstrap) waits 12 s',
    'In Kafka 3.9 (rebootstrap), metadata.recovery.strategy=rebootstrap makes the client return to its bootstrap servers.',
  ],
}

test.each(lab.presets)('the headline of $id', ({ id, scenario, compare = [0, 1] as const }) => {
  const traces = tracesOf(scenario)
  expect(chooseCompared(scenario, traces)).toEqual(compare)
  expect(textsOf(scenario, traces)).toEqual(presetTexts[id])
})

test('the first preset has both outcomes of send() in its bands, and opens at the setup timeout', () => {
  const { scenario } = lab.presets[0]
  const traces = tracesOf(scenario)
  expect(lab.results.shortResults(scenario, traces)).toMatchObject([
    { outcome: 'send() failed after 60 s', figure: '131 s', tone: 'kernel' },
    { outcome: 'send() succeeded', figure: '20 s', tone: 'setting' },
  ])
  const { variant = 0, row = 0 } = lab.results.firstEvent(scenario, traces, [0, 1]) ?? {}
  expect(lab.events.sentence(traces[variant], row)).toMatch(/^The setup timeout of 10 s has expired/)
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
  expect(textsOf(scenario, tracesOf(scenario), compared)[1]).toBe(reason)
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
      'Kafka 3.9 waits 6 ms for its first metadata',
      'The network or the broker decides the wait.',
    ],
    [
      'equal results',
      scenarioOf(drops(5500), ['2.6'], ['3.9']),
      'The first metadata takes 7006 ms with either Kafka 2.6 or Kafka 3.9',
      'The kernel’s next SYN ends the wait in both variants.',
    ],
    [
      'no result in either',
      scenarioOf(drops(), ['2.5'], ['2.6']),
      'The client gets no metadata within 20 s with either Kafka 2.5 or Kafka 2.6',
      'The kernel (tcp_syn_retries) would end the wait in both variants.',
    ],
    [
      'only the latency differs',
      setVariantWorld(scenarioOf({}, ['3.9'], ['3.9']), 1, { latency: 50 }),
      'Kafka 3.9 (A) waits 6 ms for its first metadata, Kafka 3.9 (B) 300 ms',
      'Only the latency differs. The network or the broker takes 6 ms in Kafka 3.9 (A) and 300 ms in Kafka 3.9 (B).',
    ],
    [
      'only the outcome of send() differs',
      scenarioOf(drops(5500), ['2.6'], ['3.9', { 'max.block.ms': 1000 }]),
      'send() fails after 1 s in Kafka 3.9 and succeeds in Kafka 2.6',
      'max.block.ms=1000 limits the wait for metadata in Kafka 3.9.',
    ],
    [
      'a broker that does not respond',
      scenarioOf(
        { faults: [fault(1, 'mute', 0, 500)] },
        ['0.9', { 'request.timeout.ms': 2000 }],
        ['3.9', { 'request.timeout.ms': 5000 }],
      ),
      'Kafka 0.9 waits 2407 ms for its first metadata, Kafka 3.9 5110 ms',
      'In Kafka 0.9, request.timeout.ms ends the wait. In Kafka 3.9, request.timeout.ms ends a connection attempt.',
    ],
    [
      'a failure that only 1 variant detects',
      scenarioOf({ ...drops(), ...leader }, ['2.6'], ['3.9']),
      'Kafka 2.6 does not connect within 20 s, Kafka 3.9 detects a failure after 10 s',
      'In Kafka 2.6, the kernel (tcp_syn_retries) would end the wait. In Kafka 3.9, socket.connection.setup.timeout.ms ends a connection attempt.',
    ],
    [
      'a leader that never returns',
      scenarioOf({ faults: [fault(1, 'stop', 1000)], ...leader }, ['0.9'], ['3.9']),
      'There is no reconnect within 20 s, after 358 attempts in Kafka 0.9 and 22 in Kafka 3.9',
      'reconnect.backoff.ms delays the next attempt. The longest wait is 51 ms in Kafka 0.9 and 1001 ms in Kafka 3.9.',
    ],
    [
      'a run that reaches its event limit',
      scenarioOf({ latency: 0, faults: [fault(1, 'refuse')] }, ['2.6', noBackoff], ['2.7']),
      'Kafka 2.6 is stopped at 0 ms, Kafka 2.7 gets no metadata within 20 s',
      'In Kafka 2.6, the run reaches its event limit before there is a result.',
    ],
  ])('%s', (_, scenario, headline, reason) => {
    expect(textsOf(scenario, tracesOf(scenario))).toEqual([headline, reason])
  })

  test('a negative setup timeout adds no time from before its attempt', () => {
    const negative = { 'socket.connection.setup.timeout.ms': -5000, 'socket.connection.setup.timeout.max.ms': -5000 }
    const scenario = scenarioOf({ ...drops(), ...leader }, ['3.9', negative])
    const { at, waits } = analyzeRun(scenario, tracesOf(scenario), 0)
    expect(waits.reduce((sum, { total }) => sum + total, 0)).toBe(at)
  })
})

function checkTexts(scenario: Scenario, traces: Trace[], compared: Compared): void {
  const [first, second = first] = compared
  const [headline, reason] = textsOf(scenario, traces, compared)
  const difference = toPlainText(lab.results.difference(scenario, traces, first, second).sentence)
  for (const text of [`${headline}.`, reason, difference]) {
    expect(text).toMatch(/^\S.+[^.]\.$/)
    expect(text).not.toMatch(/undefined|NaN|Infinity|\bever\b| {2}| [,.]|−/)
  }
  const { variant = -1, row = -1 } = lab.results.firstEvent(scenario, traces, compared) ?? {}
  expect(compared).toContain(variant)
  expect(lab.events.sentence(traces[variant], row)).not.toBe('')
}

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
    const traces = runInputsOf(scenario, 2000).map((input) => run(input).trace)
    for (const [second, { outcome, figure }] of lab.results.shortResults(scenario, traces).entries()) {
      for (const text of [outcome, figure]) expect(text.split(' ').length).toBeLessThanOrEqual(5)
      checkTexts(scenario, traces, [second])
      for (let first = 0; first < second; first++) checkTexts(scenario, traces, [first, second])
    }
  })
  fc.assert(property, { numRuns: 60 })
})
