// The first difference between two runs, and the events that have no match in the other run.

import { describe, expect, test } from 'vitest'
import { Comparison, describeFirstDifference } from '../../../src/analysis/results/story/firstDifference.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { NO_RULE } from '../../../src/base/core/trace/rules.ts'
import type { EventIndex, Trace } from '../../../src/base/core/trace/trace.ts'
import { word } from '../../../src/base/core/trace/words.ts'
import { TraceWriter } from '../../../src/base/core/trace/writer.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import * as kind from '../../../src/simulation/client/trace/events.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { runPreset } from '../../support/quorum/run.ts'
import { sentence } from '../../support/results.ts'
import { modelOf, presetScenario, tracesOf } from '../../support/run.ts'

const names = ['broker 1', 'broker 2']

/** An event: its instant, its broker, its kind and its fields. */
type Event = readonly [at: number, broker: 1 | 2, kind: number, ...fields: readonly number[]]

/** A run with these events. `swapped` reorders its subjects, as another client implementation might. */
function runOf(events: readonly Event[], swapped = false): Trace {
  const order = swapped ? [1, 0] : [0, 1]
  const writer = new TraceWriter(
    'client',
    order.map((i) => ({ kind: 'connection', name: names[i] ?? '', node: i + 1, host: i })),
  )
  for (const [at, broker, what, ...fields] of events) {
    writer.startEvent(at, order.indexOf(broker - 1), what, NO_RULE, -1, -1)
    for (const field of fields) writer.field(field)
  }
  return writer.finish(100, 'until')
}

function compared(a: Trace, b: Trace): Comparison {
  const comparison = new Comparison(a, b, modelOf(a).events.comparison)
  comparison.advance()
  return comparison
}

const eventsIn = (differs: Uint8Array): EventIndex[] => [...differs.keys()].filter((event) => differs[event] === 1)

const up = (at: number, broker: 1 | 2): Event => [at, broker, kind.CONNECTED]
const gone = (at: number, broker: 1 | 2): Event => [at, broker, kind.CLOSE]
const begun = (at: number): Event => [at, 1, kind.FAULT, 0, word('mute'), Number.POSITIVE_INFINITY]
const poll = (at: number): Event => [at, 1, kind.POLL, 50, 50, at + 50]
const draw = (at: number, value: number): Event => [at, 1, kind.DRAW, word('offset'), kind.NONE, 0, 3, value]
const syn = (at: number, nth: number, nextAt: number): Event => [at, 1, kind.SYN, nth, word('lost'), nextAt]
const send = (at: number, correlation: number): Event => [
  at,
  1,
  kind.SEND,
  word('METADATA'),
  correlation,
  kind.NONE,
  at + 30_000,
  at + 1,
]
const listed = (at: number, ...nodes: readonly number[]): Event => [
  at,
  1,
  kind.METADATA,
  word('updated'),
  at + 300_000,
  ...nodes,
]

type Row = readonly [
  name: string,
  a: readonly Event[],
  b: readonly Event[],
  firstDifference: Comparison['firstDifference'],
  differs: readonly [number[], number[]],
]

describe('two runs', () => {
  test.each<Row>([
    ['are equal with the same events', [up(0, 1), gone(5, 1)], [up(0, 1), gone(5, 1)], undefined, [[], []]],
    ['are equal where both are empty', [], [], undefined, [[], []]],
    ['differ at the first event', [up(0, 1)], [gone(0, 1)], { at: 0, events: [0, 0] }, [[0], [0]]],
    [
      'differ if one is longer',
      [up(0, 1)],
      [up(0, 1), gone(5, 1), up(7, 1)],
      { at: 5, events: [undefined, 1] },
      [[], [1, 2]],
    ],
    [
      'differ while one waits, and then match again',
      [up(0, 1), up(9, 2)],
      [up(0, 1), gone(5, 1), up(9, 2)],
      { at: 5, events: [undefined, 1] },
      [[], [1]],
    ],
    ['are equal in another order within an instant', [up(3, 1), up(3, 2)], [up(3, 2), up(3, 1)], undefined, [[], []]],
    ['differ if an event is later', [up(3, 1)], [up(4, 1)], { at: 3, events: [0, undefined] }, [[0], [0]]],
    [
      'differ if an event is on another broker',
      [up(3, 1), gone(3, 2)],
      [gone(3, 2), up(3, 2)],
      { at: 3, events: [0, 1] },
      [[0], [1]],
    ],
    [
      'differ if an event repeats in one',
      [up(3, 1), up(3, 1), gone(4, 2)],
      [up(3, 1), gone(4, 2)],
      { at: 3, events: [1, undefined] },
      [[1], []],
    ],
    [
      'do not differ by polls and random draws',
      [draw(0, 1), poll(0), up(3, 1), poll(3)],
      [draw(0, 2), up(3, 1), poll(3), poll(53)],
      undefined,
      [[], []],
    ],
    ['do not differ by deadlines', [syn(1, 0, 3)], [syn(1, 0, Number.POSITIVE_INFINITY)], undefined, [[], []]],
    ['differ by which SYN it is', [syn(1, 0, 3)], [syn(1, 1, 3)], { at: 1, events: [0, 0] }, [[0], [0]]],
    ['do not differ by the number of a request', [send(1, 4)], [send(1, 5)], undefined, [[], []]],
    ['do not differ by the order in which nodes are listed', [listed(1, 1, 2)], [listed(1, 2, 1)], undefined, [[], []]],
    [
      'first differ in behavior, not at the start of a fault',
      [up(0, 1), up(6, 2)],
      [up(0, 1), begun(3), gone(5, 1), up(6, 2)],
      { at: 5, events: [undefined, 2], given: 'faults' },
      [[], [1, 2]],
    ],
    [
      'first differ in behavior at the time a fault starts',
      [up(3, 1)],
      [begun(3), gone(3, 1)],
      { at: 3, events: [0, 1] },
      [[0], [0, 1]],
    ],
    [
      'differ at a fault if it has no effect',
      [up(0, 1), up(6, 2)],
      [up(0, 1), begun(3), up(6, 2)],
      { at: 3, events: [undefined, 1], given: 'faults' },
      [[], [1]],
    ],
    ['differ by the nodes that are listed', [listed(1, 1, 2)], [listed(1, 1)], { at: 1, events: [0, 0] }, [[0], [0]]],
  ])('%s', (_, a, b, firstDifference, differs) => {
    const comparison = compared(runOf(a), runOf(b))
    expect(comparison.firstDifference).toEqual(firstDifference)
    expect(comparison.differs.map(eventsIn)).toEqual(differs)
  })

  test('are matched by subject name, not by subject order', () => {
    const events = [up(0, 1), gone(2, 2)]
    expect(compared(runOf(events), runOf(events, true)).firstDifference).toBeUndefined()
  })

  test('are compared at most 1 instant beyond the requested number of events', () => {
    const busy = (event: typeof up) => runOf([0, 1, 2].flatMap((at) => Array.from({ length: 5 }, () => event(at, 1))))
    const comparison = new Comparison(busy(up), busy(gone))
    expect(comparison.advance(6)).toBe(false)
    expect(comparison.differs.map(eventsIn)).toEqual([
      [0, 1, 2, 3, 4],
      [0, 1, 2, 3, 4],
    ])
  })

  test('are compared only as far as requested', () => {
    const comparison = new Comparison(runOf([up(0, 1), up(1, 1)]), runOf([gone(0, 1), gone(1, 1)]))
    expect(comparison.advance(1)).toBe(false)
    expect(comparison.differs.map(eventsIn)).toEqual([[0], [0]])
    expect(comparison.advance()).toBe(true)
    expect(comparison.differs.map(eventsIn)).toEqual([
      [0, 1],
      [0, 1],
    ])
  })
})

const ordinary = (text: string): string => text.replace(/\u202f/g, ' ')

/** Describes the first difference between two variants of a scenario. */
function said(scenario: Scenario, first = 0): string {
  const traces = tracesOf(scenario)
  const pair = [first, first + 1] as const
  const { firstDifference } = compared(traces[first] as Trace, traces[first + 1] as Trace)
  return ordinary(
    toPlainText(describeFirstDifference({ scenario, traces, model: modelOf(scenario) }, pair, firstDifference)),
  )
}

const dark = { faults: [fault(1, 'black hole')] }

describe('the description of the first difference', () => {
  test.each<readonly [name: string, scenario: Scenario, first: number, says: string]>([
    [
      'a setup timeout expires before the kernel timeout',
      clientScenario(1, 20_000, [['2.6'], ['2.7']], dark),
      0,
      'The first difference is at 10,047 ms. 2.7: The setup timeout of 10 s has expired, so the client disconnects from broker 1. 2.6: The next event is at 11,000 ms.',
    ],
    [
      'the waiting variant has no further event',
      clientScenario(1, 10_900, [['2.6'], ['2.7']], dark),
      0,
      'The first difference is at 10,047 ms. 2.7: The setup timeout of 10 s has expired, so the client disconnects from broker 1. 2.6: There are no more events.',
    ],
    [
      'the first variant has the extra event',
      clientScenario(1, 20_000, [['2.7'], ['2.6']], dark),
      0,
      'The first difference is at 10,047 ms. 2.7: The setup timeout of 10 s has expired, so the client disconnects from broker 1. 2.6: The next event is at 11,000 ms.',
    ],
    [
      'another seed chooses another node',
      presetScenario('claim-127-times-m'),
      0,
      'The first difference is at 0 ms. Kafka 2.6, another seed: The client chooses broker 2 for a metadata request (leastLoadedNode). Kafka 2.6: The client chooses broker 3 for a metadata request (leastLoadedNode).',
    ],
    [
      'a fault starts long before its effect',
      presetScenario('thousand-at-200'),
      0,
      'The first difference is at 700 ms. Kafka 3.9.1, 1 response lost: n1’s Fetch response 1 to n2 is lost. Neither node gets an error. Kafka 3.9.1, nothing lost: The next event is at 900 ms. Before that, only their faults differ.',
    ],
    [
      'an extra Fetch field alone is not a difference',
      presetScenario('thousand-at-200'),
      1,
      'The first difference is at 500 ms. Kafka 4.4, nothing lost: n1 does not need to send BeginQuorumEpoch. Every voter has fetched within half the fetch timeout. Kafka 3.9.1, 1 response lost: n1 sends BeginQuorumEpoch 1 to n2 (arrives at 700 ms). The epoch is 1. Before that, only their faults differ.',
    ],
    [
      'there is no difference',
      clientScenario(1, 20_000, [['2.6'], ['2.6']], dark),
      0,
      '2.6 (1) and 2.6 (2) have the same events at the same times.',
    ],
  ])('%s', (_, scenario, first, says) => expect(said(scenario, first)).toBe(says))
})

test('a busy loop alone is not a difference', () => {
  const { traces } = runPreset('spin')
  const [sleeps, spins] = traces as [Trace, Trace]
  const comparison = new Comparison(sleeps, spins, modelOf(sleeps).events.comparison)
  comparison.advance()
  const { at, events } = comparison.firstDifference ?? {}
  expect(at).toBe(1040)
  expect(sentence(spins, events?.[1] ?? 0)).toContain('UpdateRaftVoter')
})
