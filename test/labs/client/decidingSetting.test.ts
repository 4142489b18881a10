// What decides a wait.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { kindOf, type Trace, wordAt } from '../../../src/base/core/trace/trace.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { decidingSettingOf } from '../../../src/labs/shared/client/events/decidingSetting.ts'
import * as kind from '../../../src/simulation/client/trace/events.ts'
import { dark, eventOf } from '../../support/client/events.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { presetScenario, traceOf } from '../../support/run.ts'

describe('what decides a wait', () => {
  test.each<readonly [name: string, scenario: Scenario, what: number, word: string | undefined, owner: string]>([
    [
      'a setup timeout',
      dark('2.7', 11_000),
      kind.CLOSE,
      undefined,
      'setting socket.connection.setup.timeout.ms = 10000 (the default of Kafka 2.7)',
    ],
    [
      'the disconnect after a setup timeout',
      dark('2.7', 11_000),
      kind.STATE,
      'CONNECTING',
      'setting socket.connection.setup.timeout.ms = 10000 (the default of Kafka 2.7)',
    ],
    [
      'the draft’s own timeout',
      dark('kip-601-draft', 11_000),
      kind.CLOSE,
      undefined,
      'setting connections.setup.timeout.ms = 10000 (the default of the KIP-601 draft)',
    ],
    [
      'the kernel',
      dark('2.6', 132_000),
      kind.KERNEL_TIMEOUT,
      undefined,
      'kernel tcp_syn_retries = 6 (the default of Linux)',
    ],
    [
      'a send() that times out',
      dark('2.6', 61_000),
      kind.UNBLOCKED,
      undefined,
      'setting max.block.ms = 60000 (the default of Kafka 2.6)',
    ],
    [
      'a changed value',
      clientScenario(1, 9_000, [['2.7', { 'socket.connection.setup.timeout.ms': 3_000 }]], {
        faults: [fault(1, 'black hole')],
      }),
      kind.CLOSE,
      undefined,
      'setting socket.connection.setup.timeout.ms = 3000 (changed from 10000)',
    ],
    [
      'a SYN of the linear phase',
      dark('2.6', 9_000),
      kind.SYN,
      '2',
      'kernel tcp_syn_linear_timeouts = 4 (the default of Linux)',
    ],
    ['a SYN after a doubled interval', dark('2.6', 9_000), kind.SYN, '6', 'kernel'],
    ['a TCP handshake', clientScenario(1, 50, [['2.7']]), kind.CONNECTED, undefined, 'client'],
  ])('%s', (_, scenario, what, word, expected) => {
    const trace = traceOf(scenario)
    const { owner, setting } = decidingSettingOf(trace, eventOf(trace, what, word), scenario, 0)
    expect(setting ? `${owner} ${setting.key} = ${setting.value} (${setting.origin})` : owner).toBe(expected)
  })
})

describe('the details of a wait', () => {
  const says = (scenario: Scenario, event: (trace: Trace) => number, variant = 0): string => {
    const trace = traceOf(scenario, variant)
    const { owner, setting, description: more = [] } = decidingSettingOf(trace, event(trace), scenario, variant)
    return `${owner} ${setting?.key ?? ''}: ${toPlainText(more)}`
  }
  const state = (to: string) => (trace: Trace) =>
    [...Array(trace.eventCount).keys()].findLast(
      (event) => kindOf(trace, event) === kind.STATE && wordAt(trace, event, 'to') === to,
    ) ?? -1

  test('a reconnect backoff is decided by its maximum once it has grown that far', () => {
    const scenario = presetScenario('backoff-growth')
    expect(says({ ...scenario, until: 1100 }, state('CONNECTING'))).toBe('setting reconnect.backoff.ms: ')
    expect(says(scenario, state('CONNECTING'))).toBe('setting reconnect.backoff.max.ms: ')
  })

  test('immediate metadata has no wait to explain', () => {
    expect(says(clientScenario(1, 50, [['3.9']]), (trace) => eventOf(trace, kind.METADATA, 'updated'))).toBe(
      'client : ',
    )
  })

  test('a timeout that is detected late names both settings', () => {
    const late = (trace: Trace) => eventOf(trace, kind.CLOSE)
    expect(says(presetScenario('dead-leader'), late, 2)).toBe(
      'setting socket.connection.setup.timeout.ms: The timeout expires at 10,000 ms, but the client notices that 20,001 ms later. The client is in a network poll that starts at 0 ms and waits for request.timeout.ms=30000.',
    )
    expect(says(presetScenario('dead-leader'), late, 3)).toBe('setting socket.connection.setup.timeout.ms: ')
  })

  test.each<readonly [name: string, scenario: Scenario, to: string, expected: string]>([
    [
      'the kernel',
      dark('2.6', 9_000),
      'CONNECTING',
      'kernel tcp_syn_retries: The client is still waiting when the simulation ends. The timeout would expire at 131,000 ms.',
    ],
    [
      'a setting',
      dark('2.7', 9_000),
      'CONNECTING',
      'setting socket.connection.setup.timeout.ms: The client is still waiting when the simulation ends. The timeout would expire at 10,000 ms. The client would notice that in its next network poll.',
    ],
    [
      'nothing',
      clientScenario(1, 9_000, [['2.7']], { faults: [fault(1, 'stall')] }),
      'CHECKING_API_VERSIONS',
      'world : The client is still waiting when the simulation ends. Neither a setup timeout nor a request timeout applies to this wait. Since Kafka 0.9, the client closes the connection after connections.max.idle.ms (9 min by default).',
    ],
    [
      'a request’s timeout',
      clientScenario(1, 9_000, [['2.7']], { faults: [fault(1, 'mute')] }),
      'CHECKING_API_VERSIONS',
      'setting request.timeout.ms: The client is still waiting when the simulation ends. The timeout would expire at 30,002 ms. The client would notice that in its next network poll.',
    ],
  ])('%s would end an attempt in progress', (_, scenario, to, expected) => {
    expect(says(scenario, state(to))).toBe(expected)
  })

  test('the setting behind its timeout decides a poll', () => {
    expect(says(dark('2.7', 11_000), (trace) => eventOf(trace, kind.POLL))).toBe('setting reconnect.backoff.ms: ')
  })
})
