// Headline figures and the sentences that say what decided them, derived from the run of any scenario.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import { connectionResult } from '../../../src/labs/client/results/connections.ts'
import { describeDifference } from '../../../src/results/measures.ts'
import type { Fault } from '../../../src/scenario/faults.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { headlineTextsOf } from '../../support/results.ts'
import { presetScenario, runOf, traceOf } from '../../support/run.ts'

const dark = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(1, until, variants, { faults: [fault(1, 'black hole')] })

const leader = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(2, until, variants, { faults: [fault(1, 'black hole')], workload: { kind: 'leader', node: 0 } })

describe('the headline of send() is the first metadata', () => {
  test.each<
    readonly [name: string, scenario: Scenario, headline: number | undefined, sentence: string, caller: string]
  >([
    [
      'a healthy cluster',
      clientScenario(1, 100, [['3.9']]),
      6,
      'The first metadata arrives from the first broker tried',
      'send() continues after 6 ms',
    ],
    [
      'a path that heals between two SYNs',
      clientScenario(1, 9_000, [['2.6']], { faults: [fault(1, 'black hole', 0, 5_500)] }),
      7_006,
      'The first metadata arrives from the first broker tried. 6 SYNs are lost',
      'send() continues after 7006 ms',
    ],
    [
      'an unreachable broker in 2.6',
      dark(140_000, ['2.6']),
      undefined,
      'No metadata arrives within 140 s. The client tries 1 broker without success, in 2 attempts. 1 attempt times out in the kernel. 1 attempt is in progress. 18 SYNs are lost',
      'send() fails with a TimeoutException after 60 s',
    ],
    [
      'an unreachable broker in 2.7, whose timeout grows',
      dark(31_000, ['2.7']),
      undefined,
      'No metadata arrives within 31 s. The client tries 1 broker without success, in 3 attempts. 2 attempts exceed the setup timeout of 10 s to 20 s. 1 attempt is in progress. 17 SYNs are lost',
      'send() is still blocked at the end of the run',
    ],
    [
      'a closed port that opens',
      clientScenario(1, 1_000, [['3.9']], { faults: [fault(1, 'refuse', 0, 50)] }),
      109,
      'The first metadata arrives. Before that, the client tries 1 broker without success. 1 connection is refused',
      'send() continues after 109 ms',
    ],
    [
      'a client of 4.0 that rebootstraps',
      clientScenario(2, 10_000, [['4.0', { 'metadata.recovery.rebootstrap.trigger.ms': 3_000 }]], {
        faults: [fault(1, 'black hole', 0, 4_000), fault(2, 'black hole', 0, 4_000)],
      }),
      4_116,
      'The first metadata arrives. Before that, the client tries 1 broker without success. 1 connection is closed to rebootstrap. 4 SYNs are lost',
      'send() continues after 4116 ms',
    ],
  ])('%s', (_, scenario, headline, sentence, caller) => {
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result.headline).toBe(headline)
    expect(toPlainText(result.sentence)).toBe(sentence)
    expect(toPlainText(result.caller)).toBe(caller)
    expect(result.tone).toBe(headline === undefined ? 'bad' : 'good')
  })

  test('metadata that comes after max.block.ms is a bad result', () => {
    const scenario = clientScenario(1, 20_000, [['2.6', { 'max.block.ms': 1_000 }]], {
      faults: [fault(1, 'black hole', 0, 5_500)],
    })
    const { headline, tone, caller } = connectionResult(traceOf(scenario), scenario)
    expect(headline).toBe(7_006)
    expect(tone).toBe('bad')
    expect(toPlainText(caller)).toBe(
      'send() fails with a TimeoutException after 1 s. The metadata arrives 6006 ms later',
    )
  })
})

describe('the result for a leader is when the first attempt fails', () => {
  test.each<readonly [name: string, asked: VariantSpec, headline: number | undefined, sentence: string]>([
    [
      '2.6: the kernel',
      ['2.6'],
      131_000,
      'The connection to broker 1 fails. 1 attempt times out in the kernel. 11 SYNs are lost',
    ],
    [
      'the draft: the kernel too',
      ['kip-601-draft'],
      131_000,
      'The connection to broker 1 fails. 1 attempt times out in the kernel. 11 SYNs are lost',
    ],
    [
      '2.7: detected late',
      ['2.7'],
      30_001,
      'The connection to broker 1 fails. 1 attempt exceeds the setup timeout of 10 s. The client detects this 20 s late. 9 SYNs are lost',
    ],
    [
      'a setup timeout below zero',
      ['3.9', { 'socket.connection.setup.timeout.ms': -5, 'socket.connection.setup.timeout.max.ms': -5 }],
      1,
      'The connection to broker 1 fails. 1 attempt exceeds the setup timeout of −5 ms at the first poll. 1 SYN is lost',
    ],
    [
      '3.9: detected immediately',
      ['3.9'],
      10_001,
      'The connection to broker 1 fails. 1 attempt exceeds the setup timeout of 10 s. 7 SYNs are lost',
    ],
  ])('%s', (_, asked, headline, sentence) => {
    const scenario = leader(140_000, asked)
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result.headline).toBe(headline)
    expect(toPlainText(result.sentence)).toBe(sentence)
    expect(result.caller).toEqual([])
  })

  test.each<readonly [name: string, fault: Fault, headline: number | undefined, sentence: string]>([
    [
      'refused attempts are skipped until one succeeds',
      { ...fault(1, 'refuse', 0, 1_000) },
      1_569,
      'The client connects to broker 1. 5 connections are refused',
    ],
    [
      'no attempt succeeds',
      { ...fault(1, 'unreachable') },
      undefined,
      'The client does not connect to broker 1 within 2 s. The client tries 1 broker without success, in 6 attempts. 6 attempts fail because the host is unreachable. 6 SYNs are lost',
    ],
  ])('%s', (_, turnsAway, headline, sentence) => {
    const scenario = clientScenario(2, 2_000, [['3.9']], { faults: [turnsAway], workload: { kind: 'leader', node: 0 } })
    const result = connectionResult(traceOf(scenario), scenario)
    expect(toPlainText(result.sentence)).toBe(sentence)
    expect(result.headline).toBe(headline)
  })

  test('not within the run', () => {
    const scenario = leader(5_000, ['3.9'])
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result).toMatchObject({ headline: undefined, row: -1, tone: 'bad' })
    expect(toPlainText(result.sentence)).toMatch(
      /^The client does not connect to broker 1 within 5 s\. The client tries 1 broker without success\. 1 attempt is in progress/,
    )
  })

  describe('or, where it was ready before, when it is ready again', () => {
    const away = (kind: Fault['kind'], until: number): Scenario =>
      clientScenario(2, 20_000, [['3.9']], {
        faults: [fault(1, kind, 1_000, until)],
        workload: { kind: 'leader', node: 0 },
      })

    test('after a stop', () => {
      const { headline, sentence, tone } = connectionResult(traceOf(away('stop', 5_000)), away('stop', 5_000))
      expect(toPlainText(sentence)).toBe(
        'The client reconnects to broker 1. It lost the connection at 1001 ms. 7 connections are refused',
      )
      expect(headline).toBeGreaterThan(5_000)
      expect(tone).toBe('good')
    })

    test('not within the run', () => {
      const { headline, sentence, tone } = connectionResult(traceOf(away('stop', 30_000)), away('stop', 30_000))
      expect(headline).toBeUndefined()
      expect(toPlainText(sentence)).toMatch(
        /^The client does not reconnect to broker 1 within 20 s\. It lost the connection at 1001 ms\. \d+ connections are refused$/,
      )
      expect(tone).toBe('bad')
    })

    test('a difference counts only the waits since the disconnect', () => {
      const both = (until: number) => ({
        ...away('stop', until),
        variants: clientScenario(2, 1, [['3.9'], ['3.9', { 'reconnect.backoff.max.ms': 5_000 }]]).variants,
      })
      expect(headlineTextsOf(both(5_000)).reason).toMatchInlineSnapshot(
        `"Broker 1 stops from 1 s to 5 s. With max reconnect backoff 1 s, the result follows the length of the fault. With max reconnect backoff 5 s, reconnect.backoff.max.ms=5000 delays the next attempt."`,
      )
    })
  })

  test('a healthy leader is a good result', () => {
    const scenario = clientScenario(2, 5_000, [['3.9']], { workload: { kind: 'leader', node: 0 } })
    const result = connectionResult(traceOf(scenario), scenario)
    expect(result).toMatchObject({ headline: 4, tone: 'good' })
    expect(toPlainText(result.sentence)).toBe('The client connects to broker 1')
  })
})

function gap(scenario: Scenario, first = 0) {
  return `${describeDifference(runOf(scenario), first, first + 1)} | ${headlineTextsOf(scenario, [first, first + 1]).reason}`
}

// biome-ignore format: a case is one line.
test.each<[string, Scenario, number, string]>([
  ['the kernel and a setting', presetScenario('two-dead-of-three'), 0, '110,805 ms less | Broker 1 drops all packets, and so does broker 2. With Kafka 2.6, the client tries broker 2 first, and the kernel (tcp_syn_retries=6) ends the attempt. With Kafka 2.7, the client tries broker 1 first, and socket.connection.setup.timeout.ms=10000 ends each attempt. Chance decides the difference: the result is better with Kafka 2.7 in 36 of 50 runs, and with Kafka 2.6 in 14.'],
  ['the same timeout, more waits', dark(31_000, ['2.7'], ['2.7', { 'socket.connection.setup.timeout.ms': 3_000 }]), 0, 'open in both | Broker 1 drops all packets. No tested timeout helps.'],
  ['the same timeout, another maximum', presetScenario('all-dead'), 1, 'open in both | Broker 1 drops all packets, and so do broker 2 and broker 3. No tested timeout helps within 5 min.'],
  ['a timeout that is never checked', presetScenario('dead-leader'), 0, 'equal | Broker 1 drops all packets. The kernel (tcp_syn_retries=6) ends the attempt.'],
  ['a kernel without sysctls', clientScenario(1, 6_000, [['2.6'], ['2.7']], { kernel: { giveUpAfter: 5_000 }, faults: [fault(1, 'black hole')] }), 0, 'open in both | Broker 1 drops all packets. No timeout helps.'],
  ['a handshake that stalls in 2.7', clientScenario(1, 15_000, [['2.7'], ['3.9']], { faults: [fault(1, 'stall')] }), 0, 'open in both | Broker 1 stalls the handshake. No timeout helps within 15 s.'],
  ['a run that ends before any timeout', dark(5_000, ['2.6'], ['2.7']), 0, 'open in both | Broker 1 drops all packets. No tested timeout helps.'],
  ['a run that ends while 2.7 polls past its timeout', leader(29_000, ['2.7'], ['2.6']), 0, 'open in both | Broker 1 drops all packets. With 2.7, in a longer run, request.timeout.ms=30000 delays the timeout check. With 2.6, in a longer run, the kernel (tcp_syn_retries=6) ends the attempt.'],
  ['a kernel without a timeout', clientScenario(1, 20_000, [['2.6'], ['2.7']], { kernel: { giveUpAfter: null }, faults: [fault(1, 'black hole')] }), 0, 'open in both | Broker 1 drops all packets. With 2.6, no timeout ends the wait.'],
  ['a healthy cluster', clientScenario(1, 100, [['2.6'], ['3.9']]), 0, 'equal | The latency (1 ms) decides how long this takes.'],
])('the difference and what decides it: %s', (_, scenario, first, expected) => expect(gap(scenario, first)).toBe(expected))

test('a run that stopped at its limit cannot be compared', () => {
  // Connections are refused and retried without delay, so everything happens at one instant.
  const spinning = { 'reconnect.backoff.ms': 0, 'reconnect.backoff.max.ms': 0, 'retry.backoff.ms': 0 }
  const faults = [fault(1, 'refuse')]
  const scenario = clientScenario(1, 150_000, [['2.6', spinning], ['2.7']], { latency: 0, faults })
  expect(describeDifference(runOf(scenario), 0, 1)).toBe('not comparable')
})
