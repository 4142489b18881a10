// The lanes of a quorum run: the leader, and each node's roles, timers, waiting Fetches and sent messages.

import { describe, expect, test } from 'vitest'
import {
  type Lane,
  type LaneGroup,
  laneBuffers,
  type Mark,
  type Track,
  tones,
} from '../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { LIMIT } from '../../../src/base/core/trace/eventKinds.ts'
import { causeOf, fieldOf, kindOf, subjectOf, type Trace, timeOfRow } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario, World } from '../../../src/base/scenario/scenario.ts'
import { quorumLanes } from '../../../src/labs/quorum/lanes/quorum.ts'
import { quorumPresets } from '../../../src/labs/quorum/presets/quorum.ts'
import { analyzeRun } from '../../../src/labs/quorum/results/analysis.ts'
import { leaderlessTime } from '../../../src/labs/quorum/results/workingLeader.ts'
import type { QuorumInput, QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import * as kind from '../../../src/simulation/quorum/trace/events.ts'
import { periodLines, writeLabel } from '../../support/lanes.ts'
import { engineFor, presetScenario, run, runInputOf } from '../../support/run.ts'

type Drawn = { readonly trace: Trace; readonly world: QuorumWorld; readonly group: LaneGroup }

function drawn(scenario: Scenario, variant = 0): Drawn {
  const input = runInputOf(scenario, variant) as QuorumInput
  const { trace } = run(input)
  const analysis = analyzeRun(trace, input.quorum)
  return { trace, world: input.quorum, group: buildLanes(quorumLanes(trace, input.quorum, analysis)) }
}

/** A preset's scenario for one release, with optional changes to its world. */
function asked(preset: string, kafka: string, change: Partial<World> = {}, until?: number): Scenario {
  const scenario = presetScenario(preset)
  return {
    ...scenario,
    until: until ?? scenario.until,
    world: { ...scenario.world, ...change },
    variants: [{ name: kafka, kafka, config: {} }],
  }
}

const at = (fault: Partial<Fault> & Pick<Fault, 'kind' | 'node'>): Fault => ({ at: 0, on: true, ...fault })

function linesOf(lane: Lane, track: Track): string[] {
  return Array.from(track.from, (from, i) => {
    const moment = track.mark === 'dot' ? `${from}` : `${from}-${track.to[i]}`
    return `${moment} ${tones[track.tone[i] as number]} ${writeLabel(lane.labels[track.label[i] as number])}`
  })
}

function laneOf({ lanes }: LaneGroup, id: string): Lane {
  const lane = lanes.find((each) => each.id === id)
  if (!lane) throw new Error(`no lane ${id} among ${lanes.map((each) => each.id)}`)
  return lane
}

const tracksOf = (lane: Lane, mark: Mark, within = false): readonly Track[] =>
  lane.tracks.filter((track) => track.mark === mark && (track.within ?? false) === within)

function marks(group: LaneGroup, id: string, mark: Mark, within = false): string[] {
  const lane = laneOf(group, id)
  return tracksOf(lane, mark, within).flatMap((track) => linesOf(lane, track))
}

describe('one lost response at the defaults of 3.9.0', () => {
  const { group } = drawn(asked('one-lost-answer', '3.9.0'))

  test('shows the leaders and the time without one', () => {
    expect(marks(group, 'leader', 'span')).toEqual([
      '0-2010 leads n1 · epoch 1',
      '2010-2020 pending no leader · 10 ms',
      '2020-5000 leads n2 · epoch 2',
    ])
    expect(laneOf(group, 'leader').role).toBe('summary')
  })

  test('has the margin of a fetch timer that does not expire as a detail', () => {
    const [margin] = tracksOf(laneOf(group, 'node 3'), 'dot').filter(({ tone }) => tones[tone[0]] === 'setting')
    expect(margin.detail).toBe(true)
  })

  test('shows the roles of each node with their epochs', () => {
    expect(marks(group, 'node 2', 'span')).toEqual([
      '0-2000 healthy follower of n1 · epoch 1',
      '2000-2020 changing candidate · epoch 2',
      '2020-5000 leads leader · epoch 2',
    ])
  })

  test('runs the fetch timer down until it expires, and resets it at each successful response', () => {
    expect(periodLines(group, 'fetch', 'n2')[0]).toBe('0-2000 of 2000')
    expect(marks(group, 'node 2', 'dot')).toContain('2000 failed fetch timeout')
    expect(periodLines(group, 'fetch', 'n3').slice(0, 2)).toEqual(['0-520 of 2000', '520-1040 of 2000'])
  })

  test('shows which Fetches waited at the leader, and how they ended', () => {
    expect(marks(group, 'node 1', 'span', true).slice(0, 2)).toEqual([
      '10-510 setting Fetch from n2 · waits up to 500 ms',
      '10-510 setting Fetch from n3 · waits up to 500 ms',
    ])
    expect(marks(group, 'node 1', 'span', true).filter((text) => text.includes('failed'))).toEqual([
      '1570-2030 failed Fetch from n3 · failed',
    ])
  })

  test('ends the fault when the response is lost', () => {
    const lane = laneOf(group, 'node 1')
    const lost = tracksOf(lane, 'arrow').filter(({ lost }) => lost.includes(1))
    expect(lost.map((track) => [track.other, ...linesOf(lane, track)])).toEqual([
      [2, '510-520 healthy Fetch response lost'],
    ])
    expect(marks(group, 'node 1', 'band')).toEqual(['0-510 fault loses a message · Fetch response, n1 → n2'])
    expect(marks(group, 'node 2', 'band')).toEqual(['0-510 fault loses a message · Fetch response, n1 → n2'])
    expect(laneOf(group, 'node 2').tracks.find(({ mark }) => mark === 'band')?.refers).toBe(true)
    expect(marks(group, 'node 3', 'band')).toEqual([])
  })

  test('labels a BeginQuorumEpoch with its epoch only if it has an effect', () => {
    const texts = [...marks(group, 'node 1', 'arrow'), ...marks(group, 'node 2', 'arrow')]
    expect(texts).toContain('1000-1010 plain BeginQuorumEpoch · no effect')
    expect(texts).toContain('2020-2030 plain BeginQuorumEpoch · epoch 2')
  })

  test('names the receivers of each periodic BeginQuorumEpoch', () => {
    expect(marks(group, 'node 1', 'dot')).toContain('1000 plain BeginQuorumEpoch due · to n2, n3')
  })

  test('shows the check-quorum timer under the leader', () => {
    expect(periodLines(group, 'check-quorum', laneOf(group, 'node 1').node)[0]).toMatch(/ of 3000$/)
  })
})

test('of two concurrent leaders, the one with the higher epoch is on top', () => {
  // n2's messages do not reach n1. n3 receives from both and elects n2, while n1 continues as leader.
  const { group } = drawn(presetScenario('one-way-cuts'), 2)
  const under = marks(group, 'leader', 'span', true)
  expect(marks(group, 'leader', 'span')).toContain('2020-5030 leads n2 · epoch 2')
  expect(under).toContain('2020-3020 leads n1 is still leader · epoch 1')
})

describe('a leader that cannot work', () => {
  const cutOff = drawn(presetScenario('leader-cut-off'), 3)
  const paused = drawn(presetScenario('leader-pause'), 1)

  test('is unavailable, and the gap is as long as the headline says', () => {
    expect(marks(cutOff.group, 'leader', 'span')).toEqual([
      '0-3393 pending no working leader · 3393 ms',
      '3393-8000 leads n2 · epoch 3',
    ])
    expect(marks(cutOff.group, 'leader', 'span', true)[0]).toBe('0-3000 fault n1 unavailable · cut off · epoch 1')
    expect(leaderlessTime(cutOff.trace, cutOff.world)).toBe(3393)
  })

  test('is unavailable while it is paused', () => {
    expect(marks(paused.group, 'leader', 'span').slice(0, 3)).toEqual([
      '0-500 leads n1 · epoch 1',
      '500-2020 pending no working leader · 1520 ms',
      '2020-6000 leads n2 · epoch 2',
    ])
    expect(marks(paused.group, 'leader', 'span', true)[0]).toBe('500-1990 fault n1 unavailable · frozen · epoch 1')
  })
})

test.each(quorumPresets.map(({ id, scenario }) => [id, scenario] as const))(
  'the gaps of %s add up to the time without a working leader',
  (_, scenario) => {
    for (const variant of scenario.variants.keys()) {
      const { trace, world, group } = drawn(scenario, variant)
      const [spans] = tracksOf(laneOf(group, 'leader'), 'span')
      const gaps = Array.from(spans?.from ?? [], (from, i) =>
        tones[spans?.tone[i] as number] === 'pending' ? (spans?.to[i] as number) - from : 0,
      )
      expect(gaps.reduce((sum, gap) => sum + gap, 0)).toBe(leaderlessTime(trace, world))
    }
  },
)

test('a busy loop lasts until the next wait, even if messages arrive', () => {
  const { group } = drawn(presetScenario('spinning-follower'), 1)
  expect(marks(group, 'node 2', 'span', true)).toEqual(['600-1040 failed busy loop · polls with a timeout of 0'])
})

test('a paused or stopped node says so in place of its role', () => {
  const faults = [
    at({ kind: 'pause', node: 1, at: 100, until: 300 }),
    at({ kind: 'stop', node: 2, at: 200, until: 1_000 }),
  ]
  const { group } = drawn(asked('one-lost-answer', '3.9.0', { faults }, 1_500))
  expect(marks(group, 'node 2', 'span')).toEqual([
    '0-100 healthy follower of n1 · epoch 1',
    '100-300 fault frozen · follower of n1 · epoch 1',
    '300-1500 healthy follower of n1 · epoch 1',
  ])
  expect(marks(group, 'node 3', 'span').slice(0, 2)).toEqual([
    '0-200 healthy follower of n1 · epoch 1',
    '200-1000 failed killed',
  ])
  expect(periodLines(group, 'fetch', 'n3')[0]).toBe('0-200 of 2000')
})

test('an unnecessary election is shown below the leader', () => {
  const { trace, world } = drawn(asked('one-lost-answer', '3.9.0'))
  const group = buildLanes(
    quorumLanes(trace, world, { unnecessary: [{ from: 2000, to: 2020, row: 7 }], elections: [], unavailable: [] }),
  )
  expect(marks(group, 'leader', 'span', true)).toEqual(['2000-2020 failed unnecessary election'])
})

describe.each(quorumPresets.map(({ id, scenario }) => [id, scenario] as const))('of the preset %s', (_, scenario) => {
  // `drawn` runs for a fixed time, which for an automatic length would be the longest one.
  const fixed = scenario.until === 'auto' ? { ...scenario, until: 10_000 } : scenario
  const all = scenario.variants.map((__, variant) => drawn(fixed, variant))

  test('spans of a node and of the leader neither overlap nor leave gaps', () => {
    for (const { group, trace } of all)
      for (const lane of group.lanes.filter(({ id }) => id !== 'repeats').slice(0, -1)) {
        const [spans] = tracksOf(lane, 'span')
        expect(spans?.from[0]).toBe(0)
        expect(spans?.to.at(-1)).toBe(trace.until)
        for (let i = 1; i < (spans?.from.length ?? 0); i++) expect(spans?.from[i]).toBe(spans?.to[i - 1])
      }
  })

  test('every arrow leads to the row that sent it, and arrives when that says', () => {
    for (const { group, trace } of all)
      for (const [l, lane] of group.lanes.entries())
        for (const track of tracksOf(lane, 'arrow'))
          for (const [i, row] of track.row.entries()) {
            expect(kindOf(trace, row)).toBe(kind.SENT)
            expect(subjectOf(trace, row)).toBe(l)
            expect(track.from[i]).toBe(timeOfRow(trace, row))
            expect(trace.subjects[track.other ?? 0]?.node).toBe(fieldOf(trace, row, 'to'))
            if (track.lost[i] !== 1) expect(track.to[i]).toBe(fieldOf(trace, row, 'arrivesAt'))
          }
  })

  test('as many arrows arrive as messages do', () => {
    for (const { group, trace } of all) {
      const arrived = Array.from({ length: trace.rows }, (__, row) => row).filter(
        (row) => kindOf(trace, row) === kind.ARRIVED && causeOf(trace, row) >= 0,
      )
      const drawnToEnd = group.lanes.flatMap((lane) =>
        tracksOf(lane, 'arrow').flatMap(({ to, lost }) =>
          Array.from(to).filter((end, i) => lost[i] === 0 && end <= trace.until),
        ),
      )
      expect(drawnToEnd.length).toBe(arrived.length)
    }
  })

  test('no timer starts after its deadline', () => {
    for (const { group } of all)
      for (const { armedAt, deadline } of group.periods) expect(deadline).toBeGreaterThanOrEqual(armedAt)
  })
})

test('the end of every arrow links to its arrival or its loss', () => {
  const { group, trace } = drawn(asked('return-of-a-node', '3.9.0'))
  const heads = group.lanes.flatMap(({ tracks }) =>
    tracks.flatMap(({ arrival, row, lost, to }) =>
      [...(arrival ?? [])].map((head, i) => ({ head, tail: row[i] as number, lost: lost[i], to: to[i] as number })),
    ),
  )
  for (const { head, tail, lost, to } of heads) {
    if (to < trace.until) {
      expect(kindOf(trace, head)).toBe(lost ? kind.MISSED : kind.ARRIVED)
      expect(causeOf(trace, head)).toBe(tail)
    }
  }
  expect(heads.filter(({ head }) => head >= 0).length).toBeGreaterThan(50)
})

test('the leader lane marks the time after a limit stopped the run', () => {
  const { until, ...scenario } = asked('one-lost-answer', '3.9.0', {}, 60_000)
  const input = runInputOf({ ...scenario, until }, 0, 200) as QuorumInput
  const { trace } = run(input)
  const group = buildLanes(quorumLanes(trace, input.quorum, analyzeRun(trace, input.quorum)))
  expect(trace.until).toBeLessThan(until)
  expect(marks(group, 'leader', 'span').at(-1)).toBe(
    `${trace.until}-60000 plain simulation stopped · limit of 200 events`,
  )
  const [leaders] = tracksOf(laneOf(group, 'leader'), 'span')
  expect(kindOf(trace, leaders?.row.at(-1) as number)).toBe(LIMIT)
  expect(marks(drawn(asked('one-lost-answer', '3.9.0')).group, 'leader', 'span').join()).not.toContain('stopped')
})

test('the engine builds lanes whose buffers can be transferred', async () => {
  const scenario = presetScenario('one-lost-answer')
  const input = runInputOf(scenario, 0)
  const group = buildLanes(engineFor(input).lanes(run(input).trace, input).builder)
  expect(group.lanes.map(({ id }) => id)).toEqual(['leader', 'node 1', 'node 2', 'node 3', 'elections'])
  const buffers = laneBuffers(group)
  const arrivals = group.lanes.flatMap(({ tracks }) => tracks.flatMap(({ arrival }) => arrival?.buffer ?? []))
  expect(arrivals.length).toBeGreaterThan(0)
  for (const { from, row } of group.lanes.flatMap(({ tracks }) => tracks)) expect(row.buffer).toBe(from.buffer)
  expect(buffers).toEqual(expect.arrayContaining(arrivals))
})

test('a node that becomes the leader has a main lane', () => {
  const { lanes } = drawn(presetScenario(quorumPresets.find(({ link }) => link === 'oneway').id)).group
  const third = lanes.find(({ name }) => name === 'n3')
  expect(third.labels.map(writeLabel)).toContain('leader · epoch 5')
  expect(third.role).toBeUndefined()
})
