// Headline figures and the sentences that say what decided them, derived from the run of any scenario.

import { describe, expect, test } from 'vitest'
import { describeDifference } from '../../../src/analysis/results/text/details.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { connectionResult } from '../../../src/labs/client/results/connections.ts'
import { outcomeText } from '../../support/client/outcome.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { headlineTextsOf } from '../../support/results.ts'
import { presetScenario, runOf, traceOf } from '../../support/run.ts'

const dark = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(1, until, variants, { faults: [fault(1, 'black hole')] })

const leader = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(2, until, variants, { faults: [fault(1, 'black hole')], workload: { kind: 'leader', node: 0 } })

describe('the headline of send() is the first metadata', () => {
  test.each<readonly [name: string, scenario: Scenario, headline: number | undefined, sentence: string]>([
    [
      'a healthy cluster',
      clientScenario(1, 100, [['3.9']]),
      6,
      'The client waits 6 ms for metadata. send() succeeds after 6 ms. | brokers: 1 | 1 open | lost SYNs: 0',
    ],
    [
      'a path that heals between two SYNs',
      clientScenario(1, 9_000, [['2.6']], { faults: [fault(1, 'black hole', 0, 5_500)] }),
      7_006,
      'The client waits 7 s for metadata. send() succeeds after 7 s. | brokers: 1 | 1 open | lost SYNs: 6',
    ],
    [
      'an unreachable broker in 2.6',
      dark(140_000, ['2.6']),
      undefined,
      'The client waits at least 140 s for metadata. send() returns a failed future after 60 s. The client has 1 failed attempt. | brokers: 1 | 1 kernel, 1 open | lost SYNs: 18',
    ],
    [
      'an unreachable broker in 2.7, whose timeout grows',
      dark(31_000, ['2.7']),
      undefined,
      'The client waits at least 31 s for metadata. send() blocks for at least 31 s. The client has 2 failed attempts. | brokers: 1 | 2 setup timeout, 1 open | lost SYNs: 17',
    ],
    [
      'a closed port that opens',
      clientScenario(1, 1_000, [['3.9']], { faults: [fault(1, 'refuse', 0, 50)] }),
      109,
      'The client waits 109 ms for metadata. send() succeeds after 109 ms. The client has 1 failed attempt. | brokers: 1 | 1 refused, 1 open | lost SYNs: 0',
    ],
    [
      'a client of 4.0 that rebootstraps',
      clientScenario(2, 10_000, [['4.0', { 'metadata.recovery.rebootstrap.trigger.ms': 3_000 }]], {
        faults: [fault(1, 'black hole', 0, 4_000), fault(2, 'black hole', 0, 4_000)],
      }),
      4_116,
      'The client waits 4.1 s for metadata. send() succeeds after 4.1 s. The client has 1 failed attempt. | brokers: 2 | 1 rebootstrap, 1 open | lost SYNs: 5',
    ],
  ])('%s', (_, scenario, headline, sentence) => {
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result.headline).toBe(headline)
    expect(outcomeText(scenario)).toBe(sentence)
  })

  test('metadata that comes after max.block.ms is a bad result', () => {
    const scenario = clientScenario(1, 20_000, [['2.6', { 'max.block.ms': 1_000 }]], {
      faults: [fault(1, 'black hole', 0, 5_500)],
    })
    const { headline } = connectionResult(traceOf(scenario), scenario)
    expect(headline).toBe(7_006)
    expect(outcomeText(scenario)).toBe(
      'The client waits 7 s for metadata. send() returns a failed future after 1 s. | brokers: 1 | 1 open | lost SYNs: 6',
    )
  })
})

describe('the result for a leader is when the first attempt fails', () => {
  test.each<readonly [name: string, asked: VariantSpec, headline: number | undefined, sentence: string]>([
    [
      '2.6: the kernel',
      ['2.6'],
      131_000,
      'The client detects the failed connection after 131 s. The client has 1 failed attempt. | brokers: 1 | 1 kernel | lost SYNs: 11',
    ],
    [
      'the draft: the kernel too',
      ['kip-601-draft'],
      131_000,
      'The client detects the failed connection after 131 s. The client has 1 failed attempt. | brokers: 1 | 1 kernel | lost SYNs: 11',
    ],
    [
      '2.7: detected late',
      ['2.7'],
      30_001,
      'The client detects the failed connection after 30 s. The client has 1 failed attempt. | brokers: 1 | 1 setup timeout | lost SYNs: 9',
    ],
    [
      'a setup timeout below zero',
      ['3.9', { 'socket.connection.setup.timeout.ms': -5, 'socket.connection.setup.timeout.max.ms': -5 }],
      1,
      'The client detects the failed connection after 1 ms. The client has 1 failed attempt. | brokers: 1 | 1 setup timeout | lost SYNs: 1',
    ],
    [
      '3.9: detected immediately',
      ['3.9'],
      10_001,
      'The client detects the failed connection after 10 s. The client has 1 failed attempt. | brokers: 1 | 1 setup timeout | lost SYNs: 7',
    ],
  ])('%s', (_, asked, headline, sentence) => {
    const scenario = leader(140_000, asked)
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result.headline).toBe(headline)
    expect(outcomeText(scenario)).toBe(sentence)
  })

  test.each<readonly [name: string, fault: Fault, headline: number | undefined, sentence: string]>([
    [
      'refused attempts are skipped until one succeeds',
      { ...fault(1, 'refuse', 0, 1_000) },
      1_569,
      'The client has a stable connection to its leader after 1.6 s. The client has 5 failed attempts. | brokers: 2 | 5 refused, 2 open | lost SYNs: 0',
    ],
    [
      'no attempt succeeds',
      { ...fault(1, 'unreachable') },
      undefined,
      'The client has no connection to its leader for at least 2 s. The client has 6 failed attempts. | brokers: 2 | 6 unreachable, 1 open | lost SYNs: 6',
    ],
  ])('%s', (_, turnsAway, headline, sentence) => {
    const scenario = clientScenario(2, 2_000, [['3.9']], { faults: [turnsAway], workload: { kind: 'leader', node: 0 } })
    const result = connectionResult(traceOf(scenario), scenario)
    expect(outcomeText(scenario)).toBe(sentence)
    expect(result.headline).toBe(headline)
  })

  test('not within the run', () => {
    const scenario = leader(5_000, ['3.9'])
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result).toMatchObject({ headline: undefined, event: -1 })
    expect(outcomeText(scenario)).toMatch(/no connection to its leader for at least 5 s/)
  })

  describe('or, where it was ready before, when it is ready again', () => {
    const away = (kind: Fault['kind'], until: number): Scenario =>
      clientScenario(2, 20_000, [['3.9']], {
        faults: [fault(1, kind, 1_000, until)],
        workload: { kind: 'leader', node: 0 },
      })

    test('after a stop', () => {
      const { headline } = connectionResult(traceOf(away('stop', 5_000)), away('stop', 5_000))
      expect(outcomeText(away('stop', 5000))).toBe(
        'The client reconnects to its leader at 5.6 s. The client has 7 failed attempts. | brokers: 2 | 1 reset, 2 open, 7 refused | lost SYNs: 0',
      )
      expect(headline).toBeGreaterThan(5_000)
    })

    test('not within the run', () => {
      const { headline } = connectionResult(traceOf(away('stop', 30_000)), away('stop', 30_000))
      expect(headline).toBeUndefined()
      expect(outcomeText(away('stop', 30_000))).toMatch(/has not reconnected after at least 20 s.* refused/)
    })

    test('a difference counts only the waits since the disconnect', () => {
      const both = (until: number) => ({
        ...away('stop', until),
        variants: clientScenario(2, 1, [['3.9'], ['3.9', { 'reconnect.backoff.max.ms': 5_000 }]]).variants,
      })
      expect(headlineTextsOf(both(5_000)).reason).toMatchInlineSnapshot(
        `"Broker 1 is killed at 1 s and restarts at 5 s. The result depends on the length of the fault. 3.9, max reconnect backoff 5 s: reconnect.backoff.max.ms causes the difference between the variants."`,
      )
    })
  })

  test('a healthy leader is a good result', () => {
    const scenario = clientScenario(2, 5_000, [['3.9']], { workload: { kind: 'leader', node: 0 } })
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result).toMatchObject({ headline: 4 })
    expect(outcomeText(scenario)).toBe(
      'The client has a stable connection to its leader after 4 ms. | brokers: 1 | 1 open | lost SYNs: 0',
    )
  })
})

function gap(scenario: Scenario, first = 0) {
  return `${describeDifference(runOf(scenario), first, first + 1)} | ${headlineTextsOf(scenario, [first, first + 1]).reason}`
}

// biome-ignore format: a case is one line.
test.each<[string, Scenario, number, string]>([
  ['the kernel and a setting', presetScenario('two-dead-of-three'), 0, '110,805 ms less | Broker 1 is offline. The same happens to broker 2. Kafka 2.6: The client has no connection timeout of its own. It tries the next broker only after Linux gives up, which takes 131 s. The result depends on the kernel (tcp_syn_retries=6). Kafka 2.7: Since Kafka 2.7 (KIP-601), the client has its own connection timeout. If a broker does not answer within 10 s, the client tries the next one. The result depends on socket.connection.setup.timeout.ms=10000. KIP-601 introduced this behavior.'],
  ['the same timeout, more waits', dark(31_000, ['2.7'], ['2.7', { 'socket.connection.setup.timeout.ms': 3_000 }]), 0, 'still going on in both when the run ends | Broker 1 is offline. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help.'],
  ['the same timeout, another maximum', presetScenario('all-dead'), 1, 'still going on in both when the run ends | Broker 1 is offline. The same happens to broker 2 and broker 3. None of the brokers works, so no timeout can help. Whichever broker the client tries, it does not get metadata.'],
  ['a timeout that is never checked', presetScenario('dead-leader'), 0, 'equal | Broker 1 is offline. Kafka 2.6: The client has no connection timeout of its own. It notices the failure only when Linux gives up, which takes 131 s. The result depends on the kernel (tcp_syn_retries=6). KIP-601 draft: The client does not check its setup timeout while it waits for the network. So the attempt ends only when Linux gives up, which takes 131 s. The result depends on the kernel (tcp_syn_retries=6).'],
  ['a kernel without sysctls', clientScenario(1, 6_000, [['2.6'], ['2.7']], { kernel: { giveUpAfter: 5_000 }, faults: [fault(1, 'black hole')] }), 0, 'still going on in both when the run ends | Broker 1 is offline. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help.'],
  ['a handshake that stalls in 2.7', clientScenario(1, 15_000, [['2.7'], ['3.9']], { faults: [fault(1, 'stall')] }), 0, 'still going on in both when the run ends | Broker 1 stalls the handshake. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help.'],
  ['a run that ends before any timeout', dark(5_000, ['2.6'], ['2.7']), 0, 'still going on in both when the run ends | Broker 1 is offline. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help.'],
  ['a run that ends while 2.7 polls past its timeout', leader(29_000, ['2.7'], ['2.6']), 0, 'still going on in both when the run ends | Broker 1 is offline. 2.7: The client checks its timeout 20 s late, because its network poll waits for request.timeout.ms=30000. This happens only in a longer run. 2.6: The client has no connection timeout of its own. It notices the failure only when Linux gives up, which takes 131 s. The result depends on the kernel (tcp_syn_retries=6). This happens only in a longer run.'],
  ['a kernel without a timeout', clientScenario(1, 20_000, [['2.6'], ['2.7']], { kernel: { giveUpAfter: null }, faults: [fault(1, 'black hole')] }), 0, 'still going on in both when the run ends | Broker 1 is offline. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help.'],
  ['a healthy cluster', clientScenario(1, 100, [['2.6'], ['3.9']]), 0, 'equal | Broker 1 is healthy and answers, so the client does not reach any timeout.'],
])('the difference and what decides it: %s', (_, scenario, first, expected) => expect(gap(scenario, first)).toBe(expected))

test('a run that stopped at its limit cannot be compared', () => {
  // Connections are refused and retried without delay, so everything happens at one instant.
  const spinning = { 'reconnect.backoff.ms': 0, 'reconnect.backoff.max.ms': 0, 'retry.backoff.ms': 0 }
  const faults = [fault(1, 'refuse')]
  const scenario = clientScenario(1, 150_000, [['2.6', spinning], ['2.7']], { latency: 0, faults })
  expect(describeDifference(runOf(scenario), 0, 1)).toBe('not comparable')
})
