import { describe, expect, test } from 'vitest'
import type { LaneGroup } from '../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { eventsOfKind, hasRule, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { foldsOf } from '../../../src/drawing/timeline/axis/folds.ts'
import { groupLanes } from '../../../src/labs/groups/lanes/group.ts'
import { nodeStatesOf } from '../../../src/labs/groups/lanes/members.ts'
import { GapFinder } from '../../../src/labs/groups/results/gaps.ts'
import { groupWorldOf } from '../../../src/labs/groups/scenario/compile.ts'
import { worldWithGroup } from '../../../src/labs/groups/scenario/presetParts.ts'
import { groupMachines } from '../../../src/labs/shared/group/events/machines.ts'
import type { GroupWorld } from '../../../src/simulation/group/input/world.ts'
import { REMOVED } from '../../../src/simulation/group/trace/events.ts'
import { NEW_MEMBER_TIMEOUT } from '../../../src/simulation/group/trace/rules.ts'
import { spanLines } from '../../support/lanes.ts'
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
  const removals = eventsOfKind(trace, REMOVED).map((event) => timeOf(trace, event))
  return { group: buildLanes(builder), opens, removals, states: nodeStatesOf(trace, world) }
}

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
    for (const [event, [consumer, action, at]] of steps.split(' ').entries())
      finder.read(Number(at), event, 'ab'.indexOf(consumer), action === '+' ? [0] : [], action === '*')
    expect(finder.finish().map(({ from, to }) => `${from}-${to}`)).toEqual(expected)
  })
})

describe('the initial view', () => {
  test('is not chosen without a gap', () => expect(draw(worldOf([])).opens).toBeUndefined())

  test('of a day with 20 consumers and 200 partitions is at the crash, and to scale', () => {
    const { group, opens } = draw(worldOf([fault('crash', DAY / 2)], { consumers: 20, partitions: 200, until: DAY }))
    expect(spanLines(group.state)[1]).toMatch(new RegExp(`^${DAY / 2}-.* 10 unread$`))
    expect(opens?.from).toBeGreaterThan(DAY / 2 - 30_000)
    expect(opens?.to).toBeLessThan(DAY / 2 + 90_000)
    expect(foldsOf([group], DAY)).toEqual([])
  })
})

describe('consumer lanes', () => {
  test.each([undefined, 20_000])('the session runs down to the removal after a crash until %s', (until) => {
    const { group, removals, states } = draw(worldOf([fault('crash', 10_000, until)]))
    expect(expiriesOf(group).map(({ endedAt }) => endedAt)).toEqual(removals)
    expect(spanLines(states[1])).toContainEqual(expect.stringMatching(/^10000-\d+ fault down$/))
  })

  test.each([
    ['steady time is skipped', worldOf([], { until: DAY })],
    ['heartbeats are no longer recorded', { ...worldOf([]), eventLimit: 1000 }],
    ['the coordinator moves', worldOf([fault('move coordinator', 10_000, 90_000, 0)])],
  ])('no session seems to expire while %s', (_, world) => {
    const { group } = draw(world)
    expect(sessionsOf(group).length).toBeGreaterThan(0)
    expect(expiriesOf(group)).toEqual([])
  })

  test('the old member of a restarted consumer expires apart from the new one', () => {
    const classic = worldOf([fault('crash', 10_000, 30_000)], { until: 80_000 })
    const world: GroupWorld = { ...classic, config: { ...classic.config, protocol: 'consumer' } }
    const { group, removals } = draw(world)
    const [removedAt] = removals
    const long = sessionsOf(group).filter(({ armedAt, endedAt }) => endedAt - armedAt > 3000)
    expect(long).toMatchObject([{ armedAt: removedAt - 45_000, endedAt: removedAt, deadline: removedAt }])
    expect(groupMachines(run(world).trace, 'consumer', 1)[1].steps.at(-1).state).toBe('polling')
  })

  test('a new member that waits for 5 min is removed, and does not seem to leave', () => {
    const world = worldOf([fault('slow batch', 10_000, 410_000, 0), fault('start', 15_000)])
    const { trace } = run({ ...world, config: { ...world.config, maxPollInterval: 1_000_000 } })
    const removals = eventsOfKind(trace, REMOVED).filter((event) => subjectAt(trace, event).name === 'consumer 2')
    expect(removals.map((event) => hasRule(trace, event, NEW_MEMBER_TIMEOUT))).toEqual([true])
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
