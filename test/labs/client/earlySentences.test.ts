// Sentences for clients that predate the API versions exchange: CONNECTED instead of READY, unbounded waits, and the
// reason for a node choice.

import { describe, expect, test } from 'vitest'
import { type EventIndex, kindOf, type Trace, wordAt } from '../../../src/base/core/trace/trace.ts'
import type { Scenario, Workload } from '../../../src/base/scenario/scenario.ts'
import { connectionResult } from '../../../src/labs/client/results/connections.ts'
import { previousPoll } from '../../../src/labs/shared/client/events/previousPoll.ts'
import * as kind from '../../../src/simulation/client/trace/events.ts'
import { outcomeText } from '../../support/client/outcome.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { headlineTextsOf, sentence } from '../../support/results.ts'
import { traceOf } from '../../support/run.ts'

const dark = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(1, until, variants, { faults: [fault(1, 'black hole')] })
const mute = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(1, until, variants, { faults: [fault(1, 'mute')] })

const leads: Workload = { kind: 'leader', node: 0 }
const leader = (until: number, ...variants: VariantSpec[]) =>
  clientScenario(2, until, variants, { faults: [fault(1, 'black hole')], workload: leads })

/** The n-th event of a kind. For state changes, `state` filters by the new state. */
function eventOf(trace: Trace, what: number, nth = 0, state?: string): EventIndex {
  const found = Array.from({ length: trace.eventCount }, (_, event) => event).filter(
    (event) => kindOf(trace, event) === what && (state === undefined || wordAt(trace, event, 'to') === state),
  )[nth]
  if (found === undefined) throw new Error('no such event')
  return found
}

describe('the sentence of an event', () => {
  test.each<readonly [name: string, scenario: Scenario, event: (trace: Trace) => number, says: string]>([
    [
      'send() of 0.8.2 is bounded by its own setting',
      dark(50, ['0.8.2']),
      (trace) => eventOf(trace, kind.BLOCKED),
      'send() waits for metadata for up to 60 s (metadata.fetch.timeout.ms).',
    ],
    [
      'the backoff of 0.8.2 has ended when the kernel times out',
      leader(140_000, ['0.8.2']),
      (trace) => eventOf(trace, kind.STATE, 0, 'DISCONNECTED'),
      'The connection to broker 1 changes from CONNECTING to DISCONNECTED. The reconnect backoff counts from the start of the attempt, so it already ended at 10 ms.',
    ],
    [
      'the backoff of 0.8.2 outlasts a refused attempt',
      clientScenario(1, 200, [['0.8.2']], { faults: [fault(1, 'refuse')] }),
      (trace) => eventOf(trace, kind.STATE, 0, 'DISCONNECTED'),
      'The connection to broker 1 changes from CONNECTING to DISCONNECTED. The reconnect backoff counts from the start of the attempt, so it ends at 111 ms.',
    ],
    [
      'the backoff of 0.9 starts at the disconnect',
      leader(140_000, ['0.9']),
      (trace) => eventOf(trace, kind.STATE, 0, 'DISCONNECTED'),
      'The connection to broker 1 changes from CONNECTING to DISCONNECTED. The reconnect backoff ends at 131,050 ms.',
    ],
    [
      '0.8.2 waits for a response without a timeout',
      mute(1_000, ['0.8.2']),
      (trace) =>
        eventOf(
          trace,
          kind.POLL,
          Array.from({ length: trace.eventCount }, (_, r) => r).filter((r) => kindOf(trace, r) === kind.POLL).length -
            1,
        ),
      'The network poll waits without a timeout. A metadata request without a timeout is in flight.',
    ],
    [
      'the KIP-19 draft times out a single request',
      mute(40_000, ['kip-19-draft']),
      (trace) => eventOf(trace, kind.EXPIRED),
      'METADATA request 0 to broker 1 times out (request.timeout.ms). The connection stays open.',
    ],
    [
      'the KIP-19 draft polls until the first deadline',
      mute(40_000, ['kip-19-draft']),
      (trace) => previousPoll(trace, previousPoll(trace, eventOf(trace, kind.EXPIRED))),
      'The network poll waits up to 30 s. At the end of this wait, the first in-flight request reaches request.timeout.ms.',
    ],
    [
      'the KIP-19 draft discards a late response',
      clientScenario(1, 40_000, [['kip-19-draft', { 'request.timeout.ms': 1_000 }]], {
        faults: [fault(1, 'pause', 0, 5_000)],
      }),
      (trace) => eventOf(trace, kind.RECEIVE),
      'The response from broker 1 to METADATA request 0 arrives after the timeout. The client discards it.',
    ],
    [
      'an attempt without a setup timeout',
      dark(200, ['0.9']),
      (trace) => eventOf(trace, kind.CONNECT),
      'The client opens a connection to broker 1. The attempt has no setup timeout, and it has a kernel timeout of 131 s.',
    ],
  ])('%s', (_, scenario, event, says) => {
    const trace = traceOf(scenario)
    expect(sentence(trace, event(trace))).toBe(says)
  })
})

describe('results', () => {
  test.each<readonly [name: string, scenario: Scenario, headline: number | undefined, sentence: string]>([
    [
      'in a healthy cluster, the update and then the request wait for retry.backoff.ms',
      clientScenario(1, 1_000, [['0.8.2']]),
      204,
      'The client waits 204 ms for metadata. send() succeeds after 204 ms. | brokers: 1 | 1 open | lost SYNs: 0',
    ],
    [
      '0.8.2 keeps waiting for a broker that does not respond',
      mute(70_000, ['0.8.2']),
      undefined,
      'The client waits at least 70 s for metadata. send() returns a failed future after 60 s. | brokers: 1 | 1 open | lost SYNs: 0',
    ],
    [
      'the KIP-19 draft retries on the same connection',
      mute(70_000, ['kip-19-draft']),
      undefined,
      'The client waits at least 70 s for metadata. send() returns a failed future after 60 s. | brokers: 1 | 1 open | lost SYNs: 0',
    ],
    [
      '0.9 reconnects after each request timeout',
      mute(70_000, ['0.9']),
      undefined,
      'The client waits at least 70 s for metadata. send() returns a failed future after 60 s. | brokers: 1 | 2 request timeout, 1 open | lost SYNs: 0',
    ],
    [
      'a handshake that stalls leaves an attempt open',
      clientScenario(1, 5_000, [['0.9']], { faults: [fault(1, 'stall')] }),
      undefined,
      'The client waits at least 5 s for metadata. send() blocks for at least 5 s. | brokers: 1 | 1 open | lost SYNs: 0',
    ],
    [
      '0.9 opens connections to others meanwhile',
      clientScenario(3, 1_000, [['0.9']], { faults: [fault(2, 'black hole'), fault(3, 'black hole')] }),
      810,
      'The client waits 810 ms for metadata. send() succeeds after 810 ms. | brokers: 3 | 3 open | lost SYNs: 2',
    ],
    [
      'an unreachable leader',
      leader(140_000, ['0.8.2']),
      131_000,
      'The client detects the failed connection after 131 s. The client has 1 failed attempt. | brokers: 1 | 1 kernel | lost SYNs: 11',
    ],
    [
      'a leader that is CONNECTED is ready',
      clientScenario(2, 100, [['0.9']], { workload: leads }),
      2,
      'The client has a stable connection to its leader after 2 ms. | brokers: 1 | 1 open | lost SYNs: 0',
    ],
  ])('%s', (_, scenario, headline, says) => {
    const found = connectionResult(traceOf(scenario), scenario)
    expect(found.headline).toBe(headline)
    expect(outcomeText(scenario)).toBe(says)
  })
})

describe('differences', () => {
  test.each<readonly [name: string, scenario: Scenario, sentence: string]>([
    [
      '0.9 has a request timeout, and 0.8.2 does not (KIP-19)',
      mute(100_000, ['0.8.2'], ['0.9']),
      'Broker 1 stops responding. The client can only ask broker 1 for metadata, and that broker does not work. So no timeout can help. 0.9: KIP-19 introduced this behavior.',
    ],
    [
      'the kernel ends the attempt in both',
      leader(140_000, ['0.8.2'], ['0.9']),
      'Broker 1 is offline. The client has no connection timeout of its own. It notices the failure only when Linux gives up, which takes 131 s. The result depends on the kernel (tcp_syn_retries=6).',
    ],
    [
      'the first update of 0.9 is held back, that of 2.6 is not',
      clientScenario(1, 1_000, [['0.9'], ['2.6']]),
      '0.9: The client waits 200 ms for a backoff (retry.backoff.ms=100). 2.6: Broker 1 is healthy and answers, so the client does not reach any timeout.',
    ],
  ])('%s', (_, scenario, says) => {
    expect(headlineTextsOf(scenario).reason).toBe(says)
  })
})
