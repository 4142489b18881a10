// The coordinator's rules and the assignors.

import { expect, test } from 'vitest'
import { declarationOf, kindOf, ruleOf, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { assignCooperatively, assignRanges, assignSticky } from '../../../src/simulation/group/coordinator/assignors.ts'
import { ADDED, REMOVED, STATE, TARGET } from '../../../src/simulation/group/trace/events.ts'
import { eventsOf, type FaultEvent, protocols, type Setup, traceOf } from './worlds.ts'

/** The events of some kinds after the start, each with its time in whole seconds and its rule. */
function eventTextsOf(setup: Setup, ...kinds: number[]): string[] {
  const trace = traceOf({ recordEvery: 1000, ...setup, config: { heartbeatInterval: 200, ...setup.config } })
  return eventsOf(trace, ...kinds)
    .filter((event) => timeOf(trace, event) > 0)
    .map((event) => {
      const name =
        (kindOf(trace, event) === STATE ? wordAt(trace, event, 'state') : undefined) ?? declarationOf(trace, event).name
      return `${Math.round(timeOf(trace, event) / 1000)} ${name} ${ruleOf(trace, event).id}`
    })
}

const EXPIRED = '55 REMOVED session-timeout'

const inEveryProtocol: [string, Setup, string[]][] = [
  ['a crashed member is removed after the session timeout', { faults: [['crash', 1, 10_000]] }, [EXPIRED]],
  ['a closed member leaves at once', { faults: [['close', 1, 10_000]] }, ['10 REMOVED left-group']],
  ['a member that closes without leaving expires', { faults: [['close without leaving', 1, 10_000]] }, [EXPIRED]],
  ['a short cut removes nobody', { faults: [['cut link', 1, 10_000, 50_000]] }, []],
  [
    'overlapping cuts act as one',
    {
      faults: [
        ['cut link', 1, 10_000, 40_000],
        ['cut link', 1, 30_000, 70_000],
      ],
    },
    [EXPIRED, '70 ADDED new-member'],
  ],
  [
    'a static member returns in time',
    { isStatic: true, faults: [['close', 1, 10_000, 20_000]] },
    ['20 ADDED static-return'],
  ],
  [
    'a static member returns too late',
    { isStatic: true, faults: [['close', 1, 10_000, 70_000]] },
    [EXPIRED, '70 ADDED new-member'],
  ],
  [
    'a new coordinator restarts the session timers',
    {
      faults: [
        ['crash', 1, 5000],
        ['move coordinator', 0, 10_000, 60_000],
      ],
    },
    ['105 REMOVED session-timeout'],
  ],
]

test.each(inEveryProtocol)('%s', (_, setup, expected) => {
  for (const protocol of protocols)
    expect(eventTextsOf({ ...setup, config: { protocol } }, ADDED, REMOVED), protocol).toEqual(expected)
})

test('only the classic protocol lets a crashed static member return before its session expires', () => {
  const setup: Setup = { isStatic: true, faults: [['crash', 1, 10_000, 20_000]] }
  expect(eventTextsOf(setup, ADDED, STATE)).toEqual(['20 ADDED static-return'])
  expect(eventTextsOf({ ...setup, config: { protocol: 'consumer' } }, ADDED)).toEqual(['55 ADDED new-member'])
})

test('the initial delay repeats while members arrive, up to the rebalance timeout', () => {
  const faults = [0, 2000, 4000].map((at, consumer): FaultEvent => ['start', consumer, at])
  expect(eventTextsOf({ faults }, STATE)[1]).toBe('9 CompletingRebalance initial-rebalance-delay')
  expect(eventTextsOf({ faults, config: { maxPollInterval: 7000 } }, STATE)[1]).toBe(
    '7 CompletingRebalance initial-rebalance-delay',
  )
})

test('the rebalance timeout removes a dynamic member that does not join, and a static one that does not sync', () => {
  const setup: Setup = {
    config: { maxPollInterval: 10_000 },
    faults: [
      ['pause', 1, 9000],
      ['start', 2, 10_000],
    ],
  }
  expect(eventTextsOf(setup, REMOVED)).toEqual(['20 REMOVED rebalance-timeout'])
  expect(eventTextsOf({ ...setup, isStatic: true }, REMOVED)).toEqual(['30 REMOVED rebalance-timeout'])
})

test('the consumer protocol fences a member that does not confirm a revocation', () => {
  const faults: FaultEvent[] = [
    ['slow link', 1, 0, Infinity, 6000],
    ['start', 2, 10_000],
  ]
  const [first] = eventTextsOf({ faults, config: { protocol: 'consumer', maxPollInterval: 10_000 } }, REMOVED)
  expect(first).toBe('20 REMOVED rebalance-timeout')
})

test('since 4.3, a second target assignment waits for the assignment interval', () => {
  const setup: Setup = {
    config: { protocol: 'consumer' },
    faults: [
      ['start', 1, 10_000],
      ['start', 2, 10_100],
    ],
  }
  expect(eventTextsOf(setup, TARGET)[1]).toBe('10 TARGET members-changed')
  expect(eventTextsOf({ ...setup, kafka: '4.3' }, TARGET)[1]).toBe('11 TARGET assignment-interval')
})

test.each([
  ['ranges are consecutive', assignRanges(5, 3), '0,1 | 2,3 | 4'],
  ['a surplus member gets nothing', assignRanges(1, 2), '0 | '],
  ['a sticky member keeps its extra partition', assignSticky(4, [[], [0, 3], [1, 2]]), '2 | 0,3 | 1'],
  ['an owned partition is withheld, and a free one is not', assignCooperatively(4, [[0, 1, 2], []]), '0,1 | 3'],
])('%s', (_, assignment, expected) => expect(assignment.join(' | ')).toBe(expected))
