// The lanes and tracks of a client run, and what decides each wait.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Lane, type LaneGroup, type Mark, type Track, tones } from '../../../src/base/core/lanes/lane.ts'
import { declarationOf, timeOfRow } from '../../../src/base/core/trace/trace.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { lanesOf } from '../../support/client/lanes.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { periodLines, writeLabel } from '../../support/lanes.ts'
import { presetScenario, traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

function linesOf(lane: Lane, track: Track): string[] {
  return Array.from(track.from, (from, i) => {
    const label = writeLabel(lane.labels[track.label[i] as number])
    const tone = tones[track.tone[i] as number]
    return `${from}-${track.to[i]} ${tone} ${label}${track.lost[i] ? ' LOST' : ''}`
  })
}

function laneOf(group: LaneGroup, id: string): Lane {
  const lane = group.lanes.find((each) => each.id === id)
  if (!lane) throw new Error(`no lane ${id}`)
  return lane
}

/** A lane's tracks of one mark type, as lines of text. */
function marks(scenario: Scenario, id: string, mark: Mark, variant = 0): string[] {
  const lane = laneOf(lanesOf(scenario, variant), id)
  return lane.tracks.filter((track) => track.mark === mark).flatMap((track) => linesOf(lane, track))
}

const one = (asked: VariantSpec, faults: Parameters<typeof fault>, until = 12_000) =>
  clientScenario(1, until, [asked], { faults: [fault(...faults)] })

describe('a connection', () => {
  test.each<readonly [name: string, scenario: Scenario, spans: readonly string[]]>([
    [
      'without a response is timed out by the kernel in 2.6',
      one(['2.6'], [1, 'black hole'], 9_000),
      ['0-9000 kernel connecting · no timeout in Kafka'],
    ],
    [
      'without any timeout is plain',
      clientScenario(1, 9_000, [['2.6']], { kernel: { giveUpAfter: null }, faults: [fault(1, 'black hole')] }),
      ['0-9000 plain connecting · no timeout'],
    ],
    [
      'times out by a setting in 2.7, backs off and is retried',
      one(['2.7'], [1, 'black hole'], 10_200),
      [
        '0-10047 setting connecting',
        '10047-10097 backoff backoff · 50 ms',
        '10097-10148 plain disconnected',
        '10148-10200 setting connecting',
      ],
    ],
    [
      'that came up by a later SYN waited for the kernel',
      one(['2.6'], [1, 'black hole', 0, 500], 1_100),
      ['0-1002 kernel connecting · 2 SYNs', '1002-1004 plain checks API versions', '1004-1100 healthy connected'],
    ],
    [
      'that is refused is over at once',
      one(['2.6'], [1, 'refuse'], 60),
      ['0-2 failed connecting · refused', '2-52 backoff backoff · 50 ms', '52-60 plain disconnected'],
    ],
    [
      'to an unresponsive broker ends with the request timeout',
      one(['2.6', { 'request.timeout.ms': 1_000 }], [1, 'mute'], 1_010),
      [
        '0-2 plain connecting',
        '2-1003 setting checks API versions · request timeout',
        '1003-1010 backoff backoff · 50 ms',
      ],
    ],
    [
      'is connected without an ApiVersions request before 0.10.2',
      clientScenario(1, 300, [['0.9']]),
      ['101-103 plain connecting', '103-300 healthy connected'],
    ],
    [
      'of 0.9 whose handshake stalls is connected but not usable',
      one(['0.9'], [1, 'stall'], 300),
      ['101-103 plain connecting', '103-300 plain connected · handshake stalls'],
    ],
    [
      'of 0.8.2 has no backoff left when the kernel times it out',
      one(['0.8.2'], [1, 'black hole'], 131_300),
      [
        '101-131101 kernel connecting · no timeout in Kafka',
        '131101-131199 plain disconnected',
        '131199-131300 kernel connecting · no timeout in Kafka',
      ],
    ],
  ])('%s', (_, scenario, spans) => expect(marks(scenario, 'broker 1', 'span')).toEqual(spans))

  test('carries no request timeout in 0.8.2', () => {
    const [without, since] = ['0.8.2', '0.9'].map((kafka) => lanesOf(one([kafka], [1, 'mute'], 300)))
    expect(periodLines(without, 'request')).toEqual([])
    expect(periodLines(without, 'syn-retries')).toEqual([expect.stringMatching(/^101-103 of 131\d{3}$/)])
    expect(periodLines(since, 'request')).toContain('202-300 of 30000')
  })

  test('of the KIP-601 draft is timed out by the kernel if its timeout is not checked', () => {
    const [first] = marks(presetScenario('dead-leader'), 'broker 1', 'span', 1)
    expect(first).toBe('0-131000 kernel connecting · the setup timeout is not checked')
  })

  test('under both ids of one machine has a track for each', () => {
    const scenario = presetScenario('claim-127-times-m')
    const lane = laneOf(lanesOf(scenario, 3), 'broker 5')
    const [boot, node] = lane.tracks.filter(({ mark }) => mark === 'span').map((track) => linesOf(lane, track))
    expect(boot?.at(-1)).toContain('connected · bootstrap')
    expect(node?.at(-1)).toMatch(/healthy connected$/)
  })
})

describe('a finished span links to its end, and an unfinished one to its start', () => {
  /** The kinds and times of the events that broker 1's spans link to. */
  function leads(scenario: Scenario): string[] {
    const trace = traceOf(scenario)
    const lane = laneOf(lanesOf(scenario), 'broker 1')
    const spans = lane.tracks.filter(({ mark }) => mark === 'span')
    return spans.flatMap(({ row }) => Array.from(row, (r) => `${timeOfRow(trace, r)} ${declarationOf(trace, r).name}`))
  }

  test.each<readonly [name: string, scenario: Scenario, rows: readonly string[]]>([
    ['a kernel timeout', one(['2.6'], [1, 'black hole'], 131_010), ['131000 KERNEL_TIMEOUT', '131000 STATE']],
    [
      'a setup timeout, a backoff and an unfinished attempt',
      one(['2.7'], [1, 'black hole'], 10_200),
      ['10047 CLOSE', '10047 STATE', '10148 STATE', '10148 STATE'],
    ],
    ['a later SYN', one(['2.6'], [1, 'black hole', 0, 500], 1_100), ['1000 SYN', '1004 STATE', '1004 STATE']],
  ])('%s', (_, scenario, rows) => expect(leads(scenario)).toEqual(rows))
})

describe('marks beside a connection', () => {
  const scenario = one(['2.7'], [1, 'black hole'], 10_060)

  test('each SYN is an arrow, lost ones say so', () => {
    expect(marks(scenario, 'broker 1', 'message').slice(0, 3)).toEqual([
      '0-1 plain SYN LOST',
      '1000-1001 plain SYN · retry 1 LOST',
      '2000-2001 plain SYN · retry 2 LOST',
    ])
  })

  test('the setup timeout runs up to its deadline, and has a dot where it is detected', () => {
    expect(periodLines(lanesOf(scenario), 'setup')).toEqual(['0-10047 of 10000'])
    expect(marks(scenario, 'broker 1', 'dot')).toEqual(['10047-10047 failed setup timeout'])
  })

  test('the timer of a request ends with its response', () => {
    const healthy = clientScenario(1, 100, [['3.9']])
    expect(marks(healthy, 'broker 1', 'message')).toEqual([
      '0-1 plain SYN',
      '2-3 plain ApiVersions',
      '4-5 plain Metadata',
      '1-2 plain SYN-ACK',
      '3-4 plain ApiVersions response',
      '5-6 plain Metadata response',
    ])
    expect(periodLines(lanesOf(healthy), 'request').at(-1)).toBe('4-6 of 30000')
  })

  test('a lost response is a cross', () => {
    const cut = clientScenario(1, 3_000, [['2.6', { 'request.timeout.ms': 1_000 }]], {
      latency: 100,
      faults: [{ at: 250, kind: 'cut link', node: 0, way: 'from broker', on: true }],
    })
    expect(marks(cut, 'broker 1', 'message')).toContain('300-400 plain ApiVersions response LOST')
  })

  test('a fault is a band, from its beginning to its end', () => {
    expect(marks(one(['2.6'], [1, 'black hole', 40, 90], 100), 'broker 1', 'band')).toEqual(['40-90 fault is offline'])
  })
})

test('lanes have short names, and the poll loop is a detail', () => {
  const { lanes } = lanesOf(presetScenario('two-dead-of-three'))
  expect(lanes.map(({ name, role }) => [name, role])).toEqual([
    ['send()', 'summary'],
    ['Poll loop', 'detail'],
    ['Broker 1', undefined],
    ['Broker 2', undefined],
    ['Broker 3', undefined],
  ])
})

test('a connection that a load balancer drops shows its idle time and the drop', () => {
  const group = lanesOf(presetOfLink('idle', 3).scenario, 0)
  const lane = laneOf(group, 'broker 1')
  expect(periodLines(group, 'idle-limit', lane.node)).toContain('12-240012 of 240000')
  expect(lane.tracks.flatMap((track) => linesOf(lane, track))).toEqual(
    expect.arrayContaining([
      '10-240012 healthy connected',
      '240012-290009 failed dropped · the client is not notified',
    ]),
  )
  expect(lane.role).toBeUndefined()
})

test('each attempt names its address if the host has several', () => {
  const { labels } = laneOf(lanesOf(presetScenario('three-addresses'), 1), 'broker 1')
  expect(labels.map(writeLabel)).toEqual(
    expect.arrayContaining(['connecting to address 1 · no timeout in Kafka', 'connected to address 2']),
  )
})

test('a timer that is stopped early keeps its deadline', () => {
  expect(periodLines(lanesOf(clientScenario(1, 50, [['2.6']])), 'max-block')).toEqual(['0-6 of 60000'])
})

describe('the caller', () => {
  test('blocks until its own timeout, and then the kernel decides when the metadata arrives', () => {
    const scenario = presetScenario('two-dead-of-three')
    expect(periodLines(lanesOf(scenario), 'max-block')).toEqual(['0-60000 of 60000'])
    expect(marks(scenario, 'caller', 'span')).toEqual([
      '0-60000 setting send() blocks · waits for metadata',
      expect.stringMatching(/^60000-131\d+ pending no metadata yet/),
    ])
    expect(marks(scenario, 'caller', 'dot')[0]).toBe('60000-60000 failed future: TimeoutException')
  })

  test('does not get the color of the kernel after setup timeouts', () => {
    expect(marks(one(['2.7'], [1, 'black hole'], 61_000), 'caller', 'span')).toEqual([
      '0-60000 setting send() blocks · waits for metadata',
      '60000-61000 pending no metadata yet',
    ])
  })

  test('that gets its metadata continues', () => {
    const scenario = clientScenario(1, 50, [['2.6']])
    expect(marks(scenario, 'caller', 'span')).toEqual(['0-6 pending send() blocks · waits for metadata'])
    expect(marks(scenario, 'caller', 'dot')).toEqual(['6-6 healthy metadata received'])
  })
})

describe('the poll loop', () => {
  test('repeated polls are one span', () => {
    expect(marks(one(['2.7'], [1, 'black hole'], 10_148), 'poll loop', 'span')).toEqual([
      '0-10047 setting polls every 50 ms · reconnect.backoff.ms · 197 times',
      '10047-10148 backoff waits up to 100 ms · retry.backoff.ms',
    ])
  })

  test('a detected timeout is a dot', () => {
    const seen = marks(one(['2.7'], [1, 'black hole'], 10_148), 'poll loop', 'dot')
    expect(seen).toEqual(['10047-10047 failed setup timeout detected · broker 1'])
  })
})

const ROWS = 3_000

/** Checks a property on every lane of many runs. */
function always(law: (lane: Lane, until: number) => void): void {
  fc.assert(
    fc.property(anyClientScenario, (scenario) => {
      for (const variant of scenario.variants.keys()) {
        const { trace, lanes } = lanesOf(scenario, variant, ROWS)
        for (const lane of lanes) law(lane, trace.until)
      }
    }),
    { numRuns: sampledRuns(60) },
  )
}

describe('properties', () => {
  test('columns are sorted by their beginning, end no earlier, and stay within the run', () => {
    always((lane, until) => {
      for (const { from, to, label, row } of lane.tracks) {
        const isValid = (at: number, i: number) =>
          (i === 0 || at >= from[i - 1]) &&
          to[i] >= at &&
          to[i] <= until &&
          /\S/.test(writeLabel(lane.labels[label[i]]) ?? '') &&
          row[i] >= 0
        expect(
          from.findIndex((at, i) => !isValid(at, i)),
          lane.id,
        ).toBe(-1)
      }
    })
  })

  test('spans of one track neither overlap nor leave a gap', () => {
    always((lane) => {
      if (!lane.id.startsWith('broker')) return
      for (const { mark, from, to } of lane.tracks) {
        if (mark !== 'span') continue
        for (let i = 1; i < from.length; i++) expect(from[i]).toBe(to[i - 1])
      }
    })
  })
})

test('a bootstrap connection is drawn if it is the only one for a long time', () => {
  const preset = presetScenario('two-dead-of-three')
  const scenario: Scenario = {
    ...preset,
    seed: 4,
    world: { ...preset.world, workload: { kind: 'send', newProducer: true } },
    variants: [{ name: 'Kafka 3.9', kafka: '3.9', config: {} }],
  }
  const { tracks } = laneOf(lanesOf(scenario), 'broker 3')
  expect(tracks.filter(({ mark, detail }) => mark === 'span' && !detail)).toHaveLength(2)
})
