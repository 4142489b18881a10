// Headline figures and the sentences that say what decided them, derived from the run of any scenario.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import { connectionResult } from '../../../src/labs/client/results/connections.ts'
import type { Fault } from '../../../src/scenario/faults.ts'
import type { Scenario, World } from '../../../src/scenario/scenario.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { variantDifference } from '../../support/results.ts'
import { presetScenario, traceOf, tracesOf } from '../../support/run.ts'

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
      expect(toPlainText(variantDifference(both(5_000), tracesOf(both(5_000)), 0, 1).sentence)).toMatch(
        /^In both variants, reconnect\.backoff\.ms=50 ends each wait/,
      )
      expect(toPlainText(variantDifference(both(30_000), tracesOf(both(30_000)), 0, 1).sentence)).toMatch(
        /^Neither variant has a connection to its leader after 20 s\./,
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
  const found = variantDifference(scenario, tracesOf(scenario), first, first + 1)
  return { ...found, sentence: toPlainText(found.sentence) }
}

describe('the difference names what decides', () => {
  test('the kernel and a setting, with their values', () => {
    const scenario = presetScenario('two-dead-of-three')
    const slower: Scenario = {
      ...scenario,
      until: 300_000,
      world: { ...scenario.world, kernel: { release: '6.5', synRetries: 3, linearTimeouts: 4 } },
    }
    expect(gap(scenario)).toEqual({
      ms: 110_805,
      atLeast: false,
      none: false,
      sentence:
        'With Kafka 2.6, the kernel (tcp_syn_retries=6) ends the wait. With Kafka 2.7, socket.connection.setup.timeout.ms=10000 ends the wait.',
    })
    expect(gap(slower).sentence).toContain('(tcp_syn_retries=3)')
  })

  test('the same timeout, more waits', () => {
    const { sentence, atLeast } = gap(dark(31_000, ['2.7'], ['2.7', { 'socket.connection.setup.timeout.ms': 3_000 }]))
    expect(atLeast).toBe(true)
    expect(sentence).toBe(
      'Neither variant gets metadata within 31 s. In both variants, socket.connection.setup.timeout.ms ends each wait. That means 3 waits of up to 20 s with 2.7 (A) and 4 waits of up to 12 s with 2.7 (B). The values of socket.connection.setup.timeout.ms are 10000 and 3000.',
    )
  })

  test('the same timeout, another maximum', () => {
    expect(gap(presetScenario('all-dead'), 1).sentence).toContain(
      'socket.connection.setup.timeout.max.ms are 127000 and 30000',
    )
  })

  test('the same timeout, fewer polls', () => {
    expect(gap(presetScenario('tick')).sentence).toMatch(
      /reconnect\.backoff\.ms adds 100 ms with .* and 2 s with .* are 50 and 1000\.$/,
    )
  })

  test('a timeout that is never checked makes no difference', () => {
    const { ms, sentence } = gap(presetScenario('dead-leader'))
    expect(ms).toBe(0)
    expect(sentence).toBe(
      'In both variants, the kernel (tcp_syn_retries=6) ends the wait. The waits are equal. With KIP-601 draft, the setup timeout of 10 s expires but is not checked.',
    )
  })

  test('late detection is attributed to the poll timeout', () => {
    expect(gap(presetScenario('dead-leader'), 2).sentence).toBe(
      'With Kafka 2.7, request.timeout.ms=30000 decides when the timeout is detected. With Kafka 3.9, socket.connection.setup.timeout.ms=10000 ends the wait.',
    )
  })

  test('the kernel without sysctls shows its timeout', () => {
    const change: Partial<World> = { kernel: { giveUpAfter: 5_000 }, faults: [fault(1, 'black hole')] }
    expect(gap(clientScenario(1, 6_000, [['2.6'], ['2.6']], change)).sentence).toContain('(timeout of 5 s)')
  })

  test('a handshake that stalls in 2.7 has no timeout', () => {
    const scenario = clientScenario(1, 15_000, [['2.7'], ['3.9']], { faults: [fault(1, 'stall')] })
    expect(gap(scenario).sentence).toBe(
      'Neither variant gets metadata within 15 s. With 2.7, no modeled timeout ends the wait. Since Kafka 0.9, connections.max.idle.ms (9 min by default) would end it. With 3.9, socket.connection.setup.timeout.ms=10000 ends the wait.',
    )
  })

  test.each<readonly [name: string, scenario: Scenario, sentence: string]>([
    [
      'a run that ends before any timeout',
      dark(5_000, ['2.6'], ['2.7']),
      'Neither variant gets metadata within 5 s. With 2.6, the kernel (tcp_syn_retries=6) would end the wait. With 2.7, socket.connection.setup.timeout.ms=10000 would end the wait.',
    ],
    [
      'the draft would never check the attempt to a leader',
      leader(5_000, ['2.6'], ['kip-601-draft']),
      'Neither variant has a connection to its leader after 5 s. In both variants, the kernel (tcp_syn_retries=6) would end the wait. The waits are equal.',
    ],
    [
      'a run that ends while 2.7 polls past its timeout',
      leader(29_000, ['2.7'], ['2.6']),
      'Neither variant has a connection to its leader after 29 s. With 2.7, request.timeout.ms=30000 would decide when the timeout is detected. With 2.6, the kernel (tcp_syn_retries=6) would end the wait.',
    ],
    [
      'a kernel without a timeout',
      clientScenario(1, 20_000, [['2.6'], ['2.7']], {
        kernel: { giveUpAfter: null },
        faults: [fault(1, 'black hole')],
      }),
      'Neither variant gets metadata within 20 s. With 2.6, no modeled timeout ends the wait. Since Kafka 0.9, connections.max.idle.ms (9 min by default) would end it. With 2.7, socket.connection.setup.timeout.ms=10000 ends the wait.',
    ],
    [
      'requests that time out before an attempt in progress',
      clientScenario(1, 100_000, [['2.6'], ['2.7']], { service: 40_000, faults: [fault(1, 'black hole', 20_000)] }),
      'Neither variant gets metadata within 100 s. With 2.6, the kernel (tcp_syn_retries=6) would end the wait. Before that, request.timeout.ms=30000 ends 1 attempt. With 2.7, socket.connection.setup.timeout.ms=10000 ends the wait.',
    ],
  ])('%s', (_, scenario, sentence) => {
    const found = gap(scenario)
    expect(found).toMatchObject({ ms: 0, none: true })
    expect(found.sentence).toBe(sentence)
  })

  test('a leader that is ready in both involves no timeout', () => {
    const scenario = clientScenario(2, 5_000, [['2.6'], ['3.9']], { workload: { kind: 'leader', node: 0 } })
    expect(gap(scenario)).toEqual({
      ms: 0,
      atLeast: false,
      none: false,
      sentence: 'In both variants, the network or the broker takes most of the time.',
    })
  })

  test('a healthy cluster involves no timeout', () => {
    expect(gap(clientScenario(1, 100, [['2.6'], ['3.9']])).sentence).toBe(
      'In both variants, the network or the broker takes most of the time.',
    )
  })
})

test('a run that stopped at its limit cannot be compared', () => {
  // Connections are refused and retried without delay, so everything happens at one instant.
  const spinning = { 'reconnect.backoff.ms': 0, 'reconnect.backoff.max.ms': 0, 'retry.backoff.ms': 0 }
  const faults = [fault(1, 'refuse')]
  const scenario = clientScenario(1, 150_000, [['2.6', spinning], ['2.7']], { latency: 0, faults })
  const gap = variantDifference(scenario, tracesOf(scenario), 0, 1)
  expect(gap).toMatchObject({ ms: 0, none: true })
  expect(toPlainText(gap.sentence)).toMatch(/^The run of 2\.6 stopped early, at .* cannot be compared\./)
})
