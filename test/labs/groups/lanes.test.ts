import { describe, expect, test } from 'vitest'
import type { LaneGroup, Mark } from '../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { foldsOf } from '../../../src/drawing/timeline/axis/folds.ts'
import { groupLanes } from '../../../src/labs/groups/lanes/group.ts'
import { groupPresets } from '../../../src/labs/groups/presets.ts'
import { analyzeRun } from '../../../src/labs/groups/results/analysis.ts'
import { GapFinder } from '../../../src/labs/groups/results/gaps.ts'
import { groupWorldOf } from '../../../src/labs/groups/scenario/compile.ts'
import { worldWithGroup } from '../../../src/labs/groups/scenario/presetParts.ts'
import { groupMachines } from '../../../src/labs/shared/group/events/machines.ts'
import type { GroupWorld } from '../../../src/simulation/group/input/world.ts'
import { lanesAt, writeLabel } from '../../support/lanes.ts'
import { run } from '../../support/run.ts'

const DAY = 86_400_000

const fault = (kind: Fault['kind'], at: number, until?: number, node = 1): Fault => ({
  kind,
  at,
  node,
  on: true,
  ...(until && { until }),
})

/** The newest release with default settings. */
function worldOf(faults: readonly Fault[], { consumers = 3, partitions = 3, until = 500_000 } = {}): GroupWorld {
  const world = worldWithGroup(consumers, { partitions, recordEvery: 1000 }, faults)
  return groupWorldOf({ ...labOf({ lab: 'groups' }).blank, until, world }, 0)
}

function draw(world: GroupWorld) {
  const { trace } = run(world)
  const { builder, opens } = groupLanes(trace, world)
  return { group: buildLanes(builder), opens, metrics: analyzeRun(trace, world) }
}

const marksOf = ({ lanes }: LaneGroup, id: string, mark: Mark) =>
  lanes
    .filter((lane) => lane.id === id)
    .flatMap(({ tracks, labels }) =>
      tracks
        .filter((track) => track.mark === mark)
        .flatMap((track) =>
          Array.from(track.from, (from, i) => ({
            from,
            to: track.to[i],
            label: writeLabel(labels[track.label[i]]),
          })),
        ),
    )

const mainNames = (group: LaneGroup) => lanesAt(group, 'main').lanes.map(({ name }) => name)
const sessionsOf = ({ periods }: LaneGroup) =>
  periods.filter(({ timer, peer }) => timer === 'session' && peer === 'consumer 2')
const expiriesOf = (group: LaneGroup) => sessionsOf(group).filter(({ end }) => end === 'expired')

describe('gaps', () => {
  // `+` starts reading, `-` stops, and `*` stops for a long batch. The letter is the consumer.
  test.each([
    ['a handover within an instant is no gap', 'a+0 a-5 b+5', []],
    ['a gap lasts until the next reader', 'a+0 a-5 b+8', ['5-8']],
    ['a second reader covers for the first', 'a+0 b+3 a-5', []],
    ['a gap without a next reader lasts to the end', 'a+0 a-5', ['5-100']],
    ['reading for no time does not interrupt a gap', 'a+0 a-5 a+7 a-7 b+9', ['5-9']],
    ['each long batch is its own gap', 'a+0 a*5 a+7 a*7 a+9', ['5-7', '7-9']],
  ])('%s', (_, steps, expected) => {
    const finder = new GapFinder(1, 100)
    for (const [row, [consumer, action, at]] of steps.split(' ').entries())
      finder.read(Number(at), row, 'ab'.indexOf(consumer), action === '+' ? [0] : [], action === '*')
    expect(finder.finish().map(({ from, to }) => `${from}-${to}`)).toEqual(expected)
  })
})

describe('partition lanes', () => {
  test('without a gap, the summary stands for all partitions', () => {
    const { group, opens } = draw(worldOf([]))
    expect(mainNames(group)).toEqual(['3 partitions', 'Consumer 1', 'Consumer 2', 'Consumer 3', 'Coordinator'])
    expect(marksOf(group, 'group', 'span')).toMatchObject([{ from: 0, label: 'all read' }])
    expect(opens).toBeUndefined()
  })

  test.each(groupPresets)('$id: spans follow each other, and show the longest gap to scale', ({ scenario }) => {
    const { group, metrics } = draw(groupWorldOf(scenario, 0))
    const main = lanesAt(group, 'all')
    const lanes = main.lanes
      .filter(({ name }) => name.startsWith('Partition'))
      .map(({ id }) => marksOf(main, id, 'span'))
    for (const spans of lanes)
      expect(spans.map(({ to }) => to)).toEqual([...spans.slice(1).map(({ from }) => from), scenario.until])
    const { from = 0, to = 0 } = metrics.longestGap ?? {}
    const unread = marksOf(main, 'longest gap', 'span').filter(
      (span) => span.from >= from && span.to <= to && /^nobody|not read$/.test(span.label),
    )
    expect(unread.reduce((sum, span) => sum + span.to - span.from, 0)).toBe(to - from)
    expect(foldsOf([main], scenario.until)).toEqual([])
  })

  test('a partition shows its owner until that consumer is removed', () => {
    const { group } = draw(worldOf([fault('crash', 10_000)]))
    const [removal] = marksOf(group, 'consumer 2', 'dot')
    expect(marksOf(group, 'longest gap', 'span').slice(1, 3)).toMatchObject([
      { from: 10_000, to: removal.from, label: 'assigned to consumer 2 · not read' },
      { from: removal.from, label: 'nobody reads' },
    ])
  })

  test('a day with 20 consumers and 200 partitions opens at the crash, with 1 lane for a partition', () => {
    const { group, opens } = draw(worldOf([fault('crash', DAY / 2)], { consumers: 20, partitions: 200, until: DAY }))
    expect(mainNames(group)).toEqual([
      '200 partitions',
      expect.stringMatching(/^Partition/),
      ...Array.from({ length: 20 }, (_, n) => `Consumer ${n + 1}`),
      'Coordinator',
      'Rebalances',
      'Skipped time',
    ])
    expect(marksOf(group, 'group', 'span')[1]).toMatchObject({ from: DAY / 2, label: '10 unread' })
    expect(opens?.from).toBeGreaterThan(DAY / 2 - 30_000)
    expect(opens?.to).toBeLessThan(DAY / 2 + 90_000)
  })
})

describe('amounts', () => {
  test('the lag grows while nobody reads a partition, and the new owner catches up', () => {
    const { group, metrics } = draw(worldOf([fault('crash', 10_000)], { until: 100_000 }))
    const [{ from, value }] = group.lanes.find(({ id }) => id === 'lag').tracks
    const gap = metrics.longestGap
    // 1 record arrives per second.
    expect(Math.abs(Math.max(...value) - (gap.to - gap.from) / 1000)).toBeLessThanOrEqual(3)
    expect(Math.max(...value.filter((_, i) => from[i] < gap.from || from[i] > gap.to + 5000))).toBeLessThanOrEqual(3)
  })

  test('the records that are read twice are those from the last commit to the crash', () => {
    const { group, metrics } = draw(worldOf([fault('crash', 14_500)]))
    const [range] = marksOf(group, 'repeats', 'span')
    expect(range).toMatchObject({ to: 14_500, label: `${metrics.processedTwice} records` })
    expect(Math.abs((range.to - range.from) / 1000 - metrics.processedTwice)).toBeLessThanOrEqual(1)
    expect(marksOf(group, 'repeats', 'dot')[0]).toMatchObject({ from: range.from, label: 'last commit' })
  })
})

describe('consumer lanes', () => {
  test.each([undefined, 20_000])('the session runs down to the removal after a crash until %s', (until) => {
    const { group } = draw(worldOf([fault('crash', 10_000, until)]))
    const [removal] = marksOf(group, 'consumer 2', 'dot')
    expect(removal.label).toBe(`${until ? 'old member ' : ''}removed · session timeout`)
    expect(expiriesOf(group).map(({ endedAt }) => endedAt)).toEqual([removal.from])
    expect(marksOf(group, 'consumer 2', 'span')[1]).toMatchObject({ from: 10_000, label: 'killed' })
  })

  test.each([
    ['steady time is skipped', worldOf([], { until: DAY })],
    ['heartbeats are no longer recorded', { ...worldOf([]), rowLimit: 1000 }],
    ['the coordinator moves', worldOf([fault('move coordinator', 10_000, 90_000, 0)])],
  ])('no session seems to expire while %s', (_, world) => {
    const { group } = draw(world)
    expect(sessionsOf(group).length).toBeGreaterThan(0)
    expect(expiriesOf(group)).toEqual([])
  })

  test('the old member of a restarted consumer expires apart from the new one', () => {
    const classic = worldOf([fault('crash', 10_000, 30_000)], { until: 80_000 })
    const world: GroupWorld = { ...classic, config: { ...classic.config, protocol: 'consumer' } }
    const { group } = draw(world)
    const [removal] = marksOf(group, 'consumer 2', 'dot')
    const long = sessionsOf(group).filter(({ armedAt, endedAt }) => endedAt - armedAt > 3000)
    expect(long).toMatchObject([{ armedAt: removal.from - 45_000, endedAt: removal.from, deadline: removal.from }])
    expect(groupMachines(run(world).trace, 'consumer', 1)[1].steps.at(-1).state).toBe('polling')
  })

  test('a new member that waits for 5 min is removed, and does not seem to leave', () => {
    const world = worldOf([fault('slow batch', 10_000, 410_000, 0), fault('start', 15_000)])
    const { group } = draw({ ...world, config: { ...world.config, maxPollInterval: 1_000_000 } })
    expect(marksOf(group, 'consumer 2', 'dot').map(({ label }) => label)).toEqual(['removed · new member timeout'])
  })

  test.each([
    [100_000, 100_000],
    [400_000, 300_000],
  ])('in a batch of %i ms the poll timer runs for %i ms', (takes, runs) => {
    const { group } = draw(worldOf([fault('slow batch', 10_000, 10_000 + takes)]))
    const own = group.periods.filter(({ timer, node }) => timer === 'poll' && node === 'consumer 2')
    expect(Math.max(...own.map(({ armedAt, endedAt, deadline }) => Math.min(endedAt, deadline) - armedAt))).toBe(runs)
  })
})

test('a large group has lanes for the consumers that matter, and one for the others', () => {
  const world = worldOf([fault('crash', 10_000, undefined, 180)], { consumers: 200, partitions: 1000, until: 70_000 })
  const { lanes } = draw(world).group
  const consumers = lanes.filter(({ id }) => id.startsWith('consumer'))
  expect(consumers).toHaveLength(20)
  expect(consumers.filter(({ role }) => role !== 'detail')).toMatchObject([{ name: 'Consumer 181' }])
  expect(lanes.find(({ name }) => name === '199 others')?.labels.map(writeLabel)).toEqual(
    expect.arrayContaining(['all polling', 'some waiting']),
  )
  expect(lanes.find(({ id }) => id === 'longest gap')?.labels.map(writeLabel)).toContain('consumer 181')
})

test('the summary covers the time that a stopped simulation did not reach', () => {
  const world = { ...worldOf([fault('crash', 10_000)]), rowLimit: 50 }
  expect(marksOf(draw(world).group, 'group', 'span').at(-1)).toMatchObject({
    from: run(world).trace.until,
    to: world.until,
    label: 'simulation stopped · limit of 50 events',
  })
})
