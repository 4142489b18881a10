// The chain of causes, what decided a wait, and which timers were running.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type EventIndex, kindOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import type { Scenario, World } from '../../../src/base/scenario/scenario.ts'
import { decidingSettingOf } from '../../../src/labs/shared/client/events/decidingSetting.ts'
import * as kind from '../../../src/simulation/client/trace/events.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { causeText, chain, dark, eventOf } from '../../support/client/events.ts'
import { runningTimers } from '../../support/client/lanes.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { causesOf, sentence } from '../../support/results.ts'
import { presetScenario, run, runInputsOf, traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const FAULT = '0 happened: Fault: broker 1 is offline. [Packets that are sent to it do not get an answer.]'

describe('why', () => {
  test('a setup timeout leads to the poll, the SYNs, the attempt and the fault', () => {
    const trace = traceOf(dark('2.7', 11_000))
    expect(chain(trace, eventOf(trace, kind.CLOSE))).toEqual([
      '10047 happened: The attempt to reach broker 1 times out after 10,047 ms. [The setup timeout is 10 s. The client checks it when its network poll returns.]',
      '9996 looked: The client checks its connections every 50 ms. [reconnect.backoff.ms sets this interval. So the client can notice a timeout up to 51 ms late.]',
      '7000 happened: 7 SYNs to broker 1 are lost. [This is the last SYN of the attempt.]',
      '0 armed: The client opens a connection to broker 1. [The client needs metadata.]',
      FAULT,
    ])
  })

  test('a setup timeout that is detected late names the long poll', () => {
    const trace = traceOf(presetScenario('dead-leader'), 2)
    expect(chain(trace, eventOf(trace, kind.CLOSE))[1]).toBe(
      '0 looked: The client waits for network events for up to 30 s. [The poll does not end early when a connection or a request times out. It lasts until the first of the client’s other timers expires (request.timeout.ms).]',
    )
  })

  const backlog = (until: number, world: Partial<World> = {}) =>
    traceOf(clientScenario(1, until, [['2.6']], { faults: [fault(1, 'backlog full')], ...world }))
  const FULL =
    '0 happened: Fault: broker 1 has a full listen backlog. [Its kernel ignores every new connection request (SYN).]'

  test('a full backlog: no SYN got through', () => {
    const trace = backlog(132_000)
    expect(chain(trace, eventOf(trace, kind.KERNEL_TIMEOUT))).toEqual([
      '131000 happened: The kernel gives up connecting to broker 1. Before Linux 6.5, it gave up after 127 s. [The last connection request (SYN) did not get an answer. Linux 6.5 added 4 retries that are 1 s apart (tcp_syn_linear_timeouts).]',
      '67000 happened: 11 SYNs to broker 1 get no response. [The broker ignores this SYN because its listen backlog is full. This is the last SYN of the attempt.]',
      '0 armed: The client opens a connection to broker 1. [The client needs metadata.]',
      FULL,
    ])
  })

  test('a send() that times out while the backlog is full', () => {
    const trace = backlog(61_000)
    expect(chain(trace, eventOf(trace, kind.UNBLOCKED)).slice(1)).toEqual([
      '35000 happened: 10 SYNs to broker 1 get no response. [The broker ignores this SYN because its listen backlog is full. The kernel keeps trying to connect.]',
      '0 armed: The client opens a connection to broker 1. [The client needs metadata.]',
      '0 armed: send() waits for metadata for up to 60 s (max.block.ms).',
      FULL,
    ])
  })

  test('a SYN that arrives while an earlier SYN-ACK is in transit', () => {
    const kernel = { release: '3.7', synRetries: 1, linearTimeouts: 0 } as const
    const trace = traceOf(clientScenario(1, 4000, [['2.6']], { latency: 2000, kernel }))
    expect(chain(trace, eventOf(trace, kind.KERNEL_TIMEOUT))[1]).toBe(
      '1000 happened: SYN 2 also reaches broker 1. [The answer to an earlier SYN is still on its way.]',
    )
  })

  test.each([
    ['an attempt', {}, 2500, 'TCP_USER_TIMEOUT'],
    ['an attempt that its number of SYNs ends first', {}, 200_000, 'tcp_syn_retries'],
    ['data', { at: 3 }, 2500, 'TCP_USER_TIMEOUT'],
  ])('TCP_USER_TIMEOUT decides only a wait that it ends: %s', (_, at, userTimeout, owner) => {
    const kernel = { release: '3.7', synRetries: 2, linearTimeouts: 0, userTimeout } as const
    const scenario = clientScenario(1, 20_000, [['2.6']], { kernel, faults: [{ ...fault(1, 'black hole'), ...at }] })
    const trace = traceOf(scenario)
    const end = eventOf(trace, 'at' in at ? kind.DROPPED : kind.KERNEL_TIMEOUT)
    expect(decidingSettingOf(trace, end, scenario, 0).setting?.key).toBe(owner)
  })

  test('a data timeout reports the last ICMP error', () => {
    const kernel = { release: '6.5', synRetries: 6, linearTimeouts: 4, dataRetries: 3 } as const
    const trace = traceOf(clientScenario(1, 5000, [['2.6']], { kernel, faults: [fault(1, 'unreachable', 3)] }))
    expect(sentence(trace, eventOf(trace, kind.DROPPED))).toBe(
      'The kernel gives up on the connection to broker 1 (EHOSTUNREACH). It sent the data again, but never got an acknowledgment. The host was last reported as unreachable.',
    )
  })

  test('a kernel timeout does not depend on a poll', () => {
    const trace = traceOf(dark('2.6', 132_000))
    expect(chain(trace, eventOf(trace, kind.KERNEL_TIMEOUT))).toEqual([
      '131000 happened: The kernel gives up connecting to broker 1. Before Linux 6.5, it gave up after 127 s. [The last connection request (SYN) did not get an answer. Linux 6.5 added 4 retries that are 1 s apart (tcp_syn_linear_timeouts).]',
      '67000 happened: 11 SYNs to broker 1 are lost. [This is the last SYN of the attempt.]',
      '0 armed: The client opens a connection to broker 1. [The client needs metadata.]',
      FAULT,
    ])
  })

  test('a TimeoutException leads to the lost SYNs', () => {
    const trace = traceOf(dark('2.6', 61_000))
    expect(chain(trace, eventOf(trace, kind.UNBLOCKED))).toEqual([
      '60000 happened: send() times out after 60 s. [Its future and callback get a TimeoutException.]',
      '35000 happened: 10 SYNs to broker 1 are lost. [The kernel keeps trying to connect.]',
      '0 armed: The client opens a connection to broker 1. [The client needs metadata.]',
      '0 armed: send() waits for metadata for up to 60 s (max.block.ms).',
      FAULT,
    ])
  })

  test('a retransmission: the SYN before it', () => {
    const trace = traceOf(dark('2.6', 1_500))
    const second = eventOf(trace, kind.SYN) + 1
    const event = [...Array(trace.eventCount - second).keys()]
      .map((n) => n + second)
      .find((r) => kindOf(trace, r) === kind.SYN)
    expect(chain(trace, event ?? -1)[1]).toBe(
      '0 armed: SYN 1 gets no response by 1000 ms. [The kernel then sends the SYN again.]',
    )
  })

  test('delayed metadata leads to the fault that delayed it', () => {
    const trace = traceOf(presetScenario('two-dead-of-three'), 1)
    const reasons = chain(trace, eventOf(trace, kind.METADATA, 'updated'))
    expect(reasons[0]).toContain('The client receives metadata')
    expect(reasons.find((line) => line.includes('metadata update fails'))).toContain('retry.backoff.ms')
    expect(reasons.at(-1)).toMatch(/^0 happened: Fault: broker/)
  })

  test('a refresh of expired metadata does not lead to an old fault', () => {
    const scenario = clientScenario(
      1,
      5_000,
      [['2.6', { 'metadata.max.age.ms': 2_000, 'request.timeout.ms': 1_000 }]],
      {
        faults: [fault(1, 'black hole', 0, 500)],
      },
    )
    const trace = traceOf(scenario)
    const events = [...Array(trace.eventCount).keys()].filter((event) => kindOf(trace, event) === kind.CHOSEN)
    expect(chain(trace, events.at(-1) ?? -1).slice(1)).toEqual([
      expect.stringMatching(
        /^\d+ happened: The client receives metadata that expires after 2 s\. \[metadata\.max\.age\.ms sets this age\.\]$/,
      ),
      '0 happened: The run starts.',
    ])
  })

  test('a request timeout leads to the broker that does not respond', () => {
    const scenario = clientScenario(1, 1_500, [['3.9', { 'request.timeout.ms': 1_000 }]], {
      faults: [fault(1, 'mute')],
    })
    const trace = traceOf(scenario)
    const reasons = chain(trace, eventOf(trace, kind.CLOSE))
    expect(reasons[0]).toContain('A request to broker 1 times out after 1001 ms. [The request timeout is 1 s.')
    expect(reasons).toContain('3 happened: Broker 1 receives API_VERSIONS request 0 and never responds.')
    expect(reasons.at(-1)).toContain('Fault: broker 1 stops responding')
  })

  test.each<readonly [name: string, scenario: Scenario, what: number, fault: string]>([
    [
      'a refused SYN',
      clientScenario(1, 900, [['3.9']], { faults: [fault(1, 'stop')] }),
      kind.REFUSED,
      'broker 1 is killed',
    ],
    [
      'a handshake that never ends',
      clientScenario(1, 11_000, [['3.9']], { faults: [fault(1, 'stall')] }),
      kind.CLOSE,
      'broker 1 stalls',
    ],
    [
      'a late response',
      clientScenario(1, 3_000, [['3.9', { 'request.timeout.ms': 1_000 }]], { faults: [fault(1, 'pause', 1, 5_000)] }),
      kind.CLOSE,
      'broker 1 freezes',
    ],
    [
      'a connection that is reset',
      clientScenario(1, 900, [['3.9']], { faults: [fault(1, 'stop', 100)] }),
      kind.DROPPED,
      'broker 1 is killed',
    ],
  ])('%s leads to its fault', (_, scenario, what, expected) => {
    const trace = traceOf(scenario)
    expect(chain(trace, eventOf(trace, what)).at(-1)).toContain(`Fault: ${expected}`)
  })
})

test('a shuffle names the first node', () => {
  const trace = traceOf(clientScenario(3, 50, [['2.6']]))
  expect(sentence(trace, eventOf(trace, kind.DRAW, 'shuffle'))).toMatch(
    /^The shuffled list of brokers starts with broker \d\.$/,
  )
})

describe('running timers', () => {
  test('during an attempt of 2.7, earliest deadline first', () => {
    expect(runningTimers(dark('2.7', 11_000), 5_500)).toEqual([
      'retransmission, broker 1: 1500',
      'setup, broker 1: 4500',
      'max-block: 54500',
      'syn-retries, broker 1: 125500',
      'idle, broker 1: 534500',
    ])
  })

  test('after a failed attempt: both backoffs', () => {
    expect(runningTimers(dark('2.7', 11_000), 10_050)).toEqual([
      'reconnect-backoff, broker 1: 47',
      'retry-backoff: 97',
      'max-block: 49950',
    ])
  })

  test('a timeout is overdue until the next poll', () => {
    expect(runningTimers(presetScenario('dead-leader'), 20_000, 2)[0]).toBe('setup, broker 1: -10000')
  })

  test('a request in flight, and the age of metadata once it is there', () => {
    const healthy = clientScenario(1, 100, [['3.9']])
    expect(runningTimers(healthy, 5)).toContain('request, broker 1: 29999')
    expect(runningTimers(healthy, 50)).toEqual(['metadata-age: 299956', 'idle, broker 1: 539956'])
  })
})

/** The valid root causes: the start or end of a fault, the start of the run, a limit, or a random draw. */
const bottoms = new Set([kind.FAULT, kind.HEALED, kind.RUN, kind.LIMIT, kind.DRAW])

/** The problems in an event's sentence or chain of causes. */
function faultsOf(trace: Trace, event: EventIndex): string[] {
  const reasons = causesOf(trace, event)
  const events = reasons.filter(({ link }) => link !== 'looked').map((reason) => reason.event)
  const above = events.slice(0, -1)
  const texts = [sentence(trace, event), ...reasons.map(causeText)]
  return [
    ...(events[0] === event ? [] : ['the chain does not begin with its event']),
    ...(above.every((r, i) => i === 0 || r < (above[i - 1] as number)) ? [] : ['the chain does not only go back']),
    ...(bottoms.has(kindOf(trace, reasons.at(-1)?.event ?? event))
      ? []
      : [`the chain of event ${event} ends in the air`]),
    ...texts.filter((text) => text.length < 8 || /undefined|NaN|Infinity|\bever\b(?! find)/.test(text)),
  ]
}

test('every event of every run has a sentence, and a chain that only goes back', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      for (const input of runInputsOf(scenario, 600)) {
        const { trace } = run(input)
        const events = Array.from({ length: trace.eventCount }, (_, event) => event)
        expect(events.flatMap((event) => faultsOf(trace, event))).toEqual([])
      }
    }),
    { numRuns: sampledRuns(25) },
  )
})
