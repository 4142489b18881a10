// The chain of causes, what decided a wait, and which timers were running.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import { kindOf, type Trace } from '../../../src/core/trace/trace.ts'
import { decidingSettingOf } from '../../../src/labs/client/explain/decidingSetting.ts'
import { armedTimersAt } from '../../../src/labs/client/explain/timers.ts'
import * as kind from '../../../src/labs/client/trace/events.ts'
import { runInputsOf } from '../../../src/scenario/compile.ts'
import type { Scenario, World } from '../../../src/scenario/scenario.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { chain, dark, rowOf } from '../../support/client/events.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { causesOf, sentence } from '../../support/results.ts'
import { presetScenario, run, traceOf } from '../../support/run.ts'

const FAULT = '0 happened: Your fault: broker 1 becomes a black hole: every packet to it and from it is lost.'

describe('why', () => {
  test('a setup timeout: who looked, why then, what was armed, the fault', () => {
    const trace = traceOf(dark('2.7', 11_000))
    expect(chain(trace, rowOf(trace, kind.CLOSE))).toEqual([
      '10047 happened: The poll loop woke and found the connection to broker 1 older than its setup timeout of 10 000 ms: 10 047 ms.',
      '9996 looked: It sleeps in steps of reconnect.backoff.ms here, so it looks up to 51 ms late.',
      '7000 happened: All seven SYNs to broker 1 had been lost, this one the last.',
      '0 armed: The client opened the socket to broker 1, for metadata.',
      FAULT,
    ])
  })

  test('a setup timeout that is seen late: the wait that no deadline shortens', () => {
    const trace = traceOf(presetScenario('dead-leader'), 2)
    expect(chain(trace, rowOf(trace, kind.CLOSE))[1]).toBe(
      '0 looked: It had gone to sleep at 0 ms for 30 s: the shortest wait it knew of was request.timeout.ms, and no deadline of a connection or request counts.',
    )
  })

  const backlog = (until: number, world: Partial<World> = {}) =>
    traceOf(clientScenario(1, until, [['2.6']], { faults: [fault(1, 'backlog full')], ...world }))
  const FULL = '0 happened: Your fault: broker 1 has a full backlog: its kernel ignores every SYN.'

  test('a full backlog: no SYN got through', () => {
    const trace = backlog(132_000)
    expect(chain(trace, rowOf(trace, kind.KERNEL_TIMEOUT))).toEqual([
      '131000 happened: The last SYN to broker 1 went unanswered too: the kernel gave the attempt up.',
      '67000 happened: All eleven SYNs to broker 1 so far had come to nothing: this one, the last, as its backlog was full.',
      '0 armed: The client opened the socket to broker 1, for metadata.',
      FULL,
    ])
  })

  test('a send() that gives up before a full backlog has room', () => {
    const trace = backlog(61_000)
    expect(chain(trace, rowOf(trace, kind.UNBLOCKED)).slice(1)).toEqual([
      '35000 happened: All ten SYNs to broker 1 so far had come to nothing: this one as its backlog was full.',
      '0 armed: The client opened the socket to broker 1, for metadata.',
      '0 armed: send() blocks until metadata is there, for max.block.ms = 60 000 at most.',
      FULL,
    ])
  })

  test('a SYN that got through while the answer to an earlier one was on its way', () => {
    const kernel = { release: '3.7', synRetries: 1, linearTimeouts: 0 } as const
    const trace = traceOf(clientScenario(1, 4000, [['2.6']], { latency: 2000, kernel }))
    expect(chain(trace, rowOf(trace, kind.KERNEL_TIMEOUT))[1]).toBe(
      '1000 happened: SYN 2 got through to broker 1 too: the answer to an earlier one was still on its way.',
    )
  })

  test.each([
    ['an attempt', {}, 2500, 'TCP_USER_TIMEOUT'],
    ['an attempt that its number of SYNs ends first', {}, 200_000, 'tcp_syn_retries'],
    ['data', { at: 3 }, 2500, 'TCP_USER_TIMEOUT'],
  ])('TCP_USER_TIMEOUT owns the wait that it ended: %s', (_, at, userTimeout, owner) => {
    const kernel = { release: '3.7', synRetries: 2, linearTimeouts: 0, userTimeout } as const
    const scenario = clientScenario(1, 20_000, [['2.6']], { kernel, faults: [{ ...fault(1, 'black hole'), ...at }] })
    const trace = traceOf(scenario)
    const end = rowOf(trace, 'at' in at ? kind.DROPPED : kind.KERNEL_TIMEOUT)
    expect(decidingSettingOf(trace, end, scenario, 0).setting?.key).toBe(owner)
  })

  test('data that ICMP said could not be delivered: the error of the kernel is that one', () => {
    const kernel = { release: '6.5', synRetries: 6, linearTimeouts: 4, dataRetries: 3 } as const
    const trace = traceOf(clientScenario(1, 5000, [['2.6']], { kernel, faults: [fault(1, 'unreachable', 3)] }))
    expect(sentence(trace, rowOf(trace, kind.DROPPED))).toBe(
      'The kernel gives the connection to broker 1 up: EHOSTUNREACH, as nothing that it sent again was acknowledged, and that it cannot be reached was the last word of it.',
    )
  })

  test('the kernel’s timeout: nobody had to look', () => {
    const trace = traceOf(dark('2.6', 132_000))
    expect(chain(trace, rowOf(trace, kind.KERNEL_TIMEOUT))).toEqual([
      '131000 happened: The last SYN to broker 1 went unanswered too: the kernel gave the attempt up.',
      '67000 happened: All eleven SYNs to broker 1 had been lost, this one the last.',
      '0 armed: The client opened the socket to broker 1, for metadata.',
      FAULT,
    ])
  })

  test('a TimeoutException: its wait, and what stood in the way', () => {
    const trace = traceOf(dark('2.6', 61_000))
    expect(chain(trace, rowOf(trace, kind.UNBLOCKED))).toEqual([
      '60000 happened: send() gives up after 60 s: its future and callback get a TimeoutException.',
      '35000 happened: All ten SYNs to broker 1 so far had been lost.',
      '0 armed: The client opened the socket to broker 1, for metadata.',
      '0 armed: send() blocks until metadata is there, for max.block.ms = 60 000 at most.',
      FAULT,
    ])
  })

  test('a retransmission: the SYN before it', () => {
    const trace = traceOf(dark('2.6', 1_500))
    const second = rowOf(trace, kind.SYN) + 1
    const row = [...Array(trace.rows - second).keys()].map((n) => n + second).find((r) => kindOf(trace, r) === kind.SYN)
    expect(chain(trace, row ?? -1)[1]).toBe('0 armed: SYN 1 had no answer by 1000 ms: the kernel sends it again.')
  })

  test('metadata after a dead node: down to the fault that cost the time', () => {
    const trace = traceOf(presetScenario('two-dead-of-three'), 1)
    const reasons = chain(trace, rowOf(trace, kind.METADATA, 'updated'))
    expect(reasons[0]).toContain('Metadata arrives')
    expect(reasons.find((line) => line.includes('metadata update failed'))).toContain('(retry.backoff.ms)')
    expect(reasons.at(-1)).toMatch(/^0 happened: Your fault: broker/)
  })

  test('metadata that is fetched again by age: not the fault of long ago', () => {
    const scenario = clientScenario(
      1,
      5_000,
      [['2.6', { 'metadata.max.age.ms': 2_000, 'request.timeout.ms': 1_000 }]],
      {
        faults: [fault(1, 'black hole', 0, 500)],
      },
    )
    const trace = traceOf(scenario)
    const rows = [...Array(trace.rows).keys()].filter((row) => kindOf(trace, row) === kind.CHOSEN)
    expect(chain(trace, rows.at(-1) ?? -1).slice(1)).toEqual([
      expect.stringMatching(
        /^\d+ happened: The metadata of \d+ ms had reached its age of 2000 ms \(metadata\.max\.age\.ms\)\.$/,
      ),
      '0 happened: The run begins.',
    ])
  })

  test('a request timeout: the request, and the broker that swallowed it', () => {
    const scenario = clientScenario(1, 1_500, [['3.9', { 'request.timeout.ms': 1_000 }]], {
      faults: [fault(1, 'mute')],
    })
    const trace = traceOf(scenario)
    const reasons = chain(trace, rowOf(trace, kind.CLOSE))
    expect(reasons[0]).toContain('found a request to broker 1 older than its timeout of 1000 ms: 1001 ms')
    expect(reasons).toContain('3 happened: broker 1 gets API_VERSIONS request 0 and never answers it.')
    expect(reasons.at(-1)).toContain('Your fault: broker 1 falls mute')
  })

  test.each<readonly [name: string, scenario: Scenario, what: number, fault: string]>([
    [
      'a refused SYN',
      clientScenario(1, 900, [['3.9']], { faults: [fault(1, 'stop')] }),
      kind.REFUSED,
      'broker 1 stops',
    ],
    [
      'a handshake that never ends',
      clientScenario(1, 11_000, [['3.9']], { faults: [fault(1, 'stall')] }),
      kind.CLOSE,
      'broker 1 stalls',
    ],
    [
      'an answer that comes too late',
      clientScenario(1, 3_000, [['3.9', { 'request.timeout.ms': 1_000 }]], { faults: [fault(1, 'pause', 1, 5_000)] }),
      kind.CLOSE,
      'broker 1 pauses',
    ],
    [
      'a connection that is reset',
      clientScenario(1, 900, [['3.9']], { faults: [fault(1, 'stop', 100)] }),
      kind.DROPPED,
      'broker 1 stops',
    ],
  ])('%s: the fault that held the machine', (_, scenario, what, expected) => {
    const trace = traceOf(scenario)
    expect(chain(trace, rowOf(trace, what)).at(-1)).toContain(`Your fault: ${expected}`)
  })
})

test('a draw of the node list says who is first, and none a number that is no node', () => {
  const trace = traceOf(clientScenario(3, 50, [['2.6']]))
  expect(sentence(trace, rowOf(trace, kind.DRAW, 'shuffle'))).toMatch(
    /^Drawn: the order of the node list, broker \d first\.$/,
  )
})

describe('armed timers', () => {
  const armed = (scenario: Scenario, at: number, variant = 0): string[] =>
    armedTimersAt(traceOf(scenario, variant), at).map(
      ({ name, deadline, owner }) => `${name}: ${deadline - at} ${owner}`,
    )

  test('in an attempt of 2.7, the first to fire first', () => {
    expect(armed(dark('2.7', 11_000), 5_500)).toEqual([
      "poll's wait, reconnect.backoff.ms: 8 setting",
      'next SYN, broker 1: 1500 kernel',
      'setup timeout, broker 1: 4500 setting',
      'max.block.ms: 54500 setting',
      'kernel gives up, broker 1: 125500 kernel',
    ])
  })

  test('after a failed attempt: both backoffs', () => {
    expect(armed(dark('2.7', 11_000), 10_050)).toEqual([
      'reconnect backoff, broker 1: 47 setting',
      'retry backoff, metadata: 97 setting',
      "poll's wait, retry.backoff.ms: 98 setting",
      'max.block.ms: 49950 setting',
    ])
  })

  test('overdue until somebody looks', () => {
    expect(armed(presetScenario('dead-leader'), 20_000, 2)[0]).toBe('setup timeout, broker 1: -10000 setting')
  })

  test('a request in flight, and the age of metadata once it is there', () => {
    const healthy = clientScenario(1, 100, [['3.9']])
    expect(armed(healthy, 5)).toContain('request timeout, METADATA to broker 1: 29999 setting')
    expect(armed(healthy, 50)).toEqual([
      "poll's wait, request.timeout.ms: 29957 setting",
      'metadata.max.age.ms: 299956 setting',
    ])
  })
})

/** The valid root causes: the start or end of a fault, the start of the run, a limit, or a random draw. */
const bottoms = new Set([kind.FAULT, kind.HEALED, kind.RUN, kind.LIMIT, kind.DRAW])

/** The problems in an event's sentence or chain of causes. */
function faultsOf(trace: Trace, row: number): string[] {
  const reasons = causesOf(trace, row)
  const rows = reasons.filter(({ link }) => link !== 'looked').map((reason) => reason.row)
  const above = rows.slice(0, -1)
  const texts = [sentence(trace, row), ...reasons.map(({ says }) => toPlainText(says))]
  return [
    ...(rows[0] === row ? [] : ['the chain does not begin with its row']),
    ...(above.every((r, i) => i === 0 || r < (above[i - 1] as number)) ? [] : ['the chain does not only go back']),
    ...(bottoms.has(kindOf(trace, reasons.at(-1)?.row ?? row)) ? [] : [`the chain of row ${row} ends in the air`]),
    ...texts.filter((text) => text.length < 8 || /undefined|NaN|Infinity|\bever\b(?! find)/.test(text)),
  ]
}

test('every row of every run has a sentence, and a chain that only goes back', () => {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      for (const input of runInputsOf(scenario, 600)) {
        const { trace } = run(input)
        const rows = Array.from({ length: trace.rows }, (_, row) => row)
        expect(rows.flatMap((row) => faultsOf(trace, row))).toEqual([])
      }
    }),
    { numRuns: 25 },
  )
})
