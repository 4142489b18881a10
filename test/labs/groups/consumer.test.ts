// What a consumer's application sees in every release and protocol, including the pairs that have no recording.

import { describe, expect, test } from 'vitest'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { simulatedSteps } from '../../../src/entry/cli/replay/group/layer.ts'
import { analyzeRun } from '../../../src/labs/groups/results/analysis.ts'
import { behaviorOf } from '../../../src/labs/shared/group/behavior/releases.ts'
import type { GroupFaultKind, GroupProtocol, GroupWorld } from '../../../src/simulation/group/input/world.ts'
import { simulateGroup } from '../../../src/simulation/group/standalone/group.ts'

type Fault = readonly [kind: GroupFaultKind, at: number, until: number, consumer?: number]
type Options = { readonly commitsSync?: boolean; readonly isStatic?: boolean; readonly consumers?: number }

/** Each of 3 consumers has 4 partitions. Faults hit the first one by default, and `seen` has its events. */
function simulate(kafka: string, protocol: GroupProtocol, faults: readonly Fault[], options: Options = {}) {
  const { commitsSync = false, isStatic = false, consumers = 3 } = options
  const behavior = behaviorOf(kafka)
  const world: GroupWorld = {
    seed: 1,
    until: 15_000,
    eventLimit: 100_000,
    latency: 1,
    partitions: 12,
    recordEvery: 50,
    timePerRecord: 0,
    backlog: 0,
    hasListener: true,
    consumers: Array.from({ length: consumers }, (_, n) => ({
      commitsSync: commitsSync && n === 0,
      ...(isStatic && { instance: n }),
    })),
    faults: faults.map(([kind, at, until, consumer = 0], index) => ({ index, kind, at, until, consumer, slower: 0 })),
    config: {
      protocol,
      sessionTimeout: 1500,
      heartbeatInterval: 500,
      maxPollInterval: behavior.heartbeatThread ? 3000 : 1500,
      maxPollRecords: 500,
      autoCommitInterval: 1000,
      initialRebalanceDelay: 500,
      retryBackoff: 100,
      commitTimeout: 60_000,
    },
    behavior,
  }
  const { trace } = runToEnd(simulateGroup(world))
  const metrics = analyzeRun(trace, world)
  const seen =
    simulatedSteps(trace, consumers)[0]
      ?.slice(1)
      .map(({ label }) => label) ?? []
  return { ...metrics, seen, readAgainAt: metrics.longestGap?.to }
}

const between = (least: number, most: number) => (value: number) => value >= least && value <= most
const COMMIT_FAILED = 'commitFailed CommitFailedException'

const withStaticMembers: [string, GroupProtocol][] = [
  ['2.3', 'eager'],
  ['2.4', 'cooperative'],
  ['3.9', 'eager'],
  ['3.9', 'cooperative'],
  ['4.0', 'consumer'],
  ['4.4', 'eager'],
  ['4.4', 'cooperative'],
  ['4.4', 'consumer'],
]

describe.each<[string, GroupProtocol]>([
  ['0.9', 'eager'],
  ['0.10.0', 'eager'],
  ['0.10.1', 'eager'],
  ...withStaticMembers,
])('Kafka %s, %s', (kafka, protocol) => {
  const run = (faults: readonly Fault[], options?: Options) => simulate(kafka, protocol, faults, options)
  const { heartbeatThread, lostCallback, missedRebalance, nonBlockingPoll } = behaviorOf(kafka)
  const blocks = protocol === 'eager' || !nonBlockingPoll
  const removed = lostCallback ? 'lost 4' : 'revoked 4'
  /** The longest time from a removal to the next assignment. */
  const noticeMs = missedRebalance ? 1020 : 620

  test('a crash lasts until the session expires, and the others stop if they are eager or older than 2.5', () => {
    const { readAgainAt, stoodStill } = run([['crash', 6000, Infinity]])
    expect(readAgainAt).toSatisfy(between(6900, 7500 + noticeMs))
    expect(stoodStill > 0).toBe(blocks)
  })

  test('close() commits and leaves at once', () => {
    const { seen, readAgainAt, processedTwice } = run([['close', 6000, Infinity]])
    expect(seen).toEqual(lostCallback ? ['closing', 'revoked 4', 'closed'] : ['closing', 'closed'])
    expect(readAgainAt).toSatisfy(between(6000, 6000 + noticeMs))
    expect(processedTwice).toBe(0)
  })

  test.each(['pause', 'cut link'] as const)('only a %s that outlasts the session costs the partitions', (kind) => {
    expect(run([[kind, 6000, 6800]])).toMatchObject({ seen: [], rebalances: [], readAgainAt: 6800 })
    expect(run([[kind, 6000, 9000]]).seen.slice(0, 2)).toEqual([removed, expect.stringMatching(/^assigned/)])
  })

  test('a batch that outlasts the session needs the heartbeat thread', () => {
    const { seen } = run([['slow batch', 6000, 8000]], { commitsSync: true })
    expect(seen).toEqual(['working 2000', 'worked', ...(heartbeatThread ? [] : [COMMIT_FAILED, removed, 'assigned 4'])])
  })

  test('a batch that outlasts the poll timer cannot be committed and is processed twice', () => {
    const { seen, readAgainAt, processedTwice } = run([['slow batch', 6000, 11_000]], { commitsSync: true })
    expect(seen.slice(0, 4)).toEqual(['working 5000', 'worked', COMMIT_FAILED, removed])
    expect(readAgainAt).toSatisfy(heartbeatThread ? between(9000, 9100 + noticeMs) : between(7450, 7500 + noticeMs))
    expect(processedTwice).toBeGreaterThanOrEqual(4)
  })

  test('a blocking rebalance stops everybody until a slow member polls or is removed', () => {
    const { stoodStill, removals } = run(
      [
        ['slow batch', 6000, 8500],
        ['start', 6500, Infinity, 3],
      ],
      { consumers: 4 },
    )
    expect(removals).toHaveLength(heartbeatThread ? 0 : 1)
    expect(stoodStill > 1400).toBe(heartbeatThread && blocks)
  })
})

describe.each(withStaticMembers)('a static member in Kafka %s, %s', (kafka, protocol) => {
  const run = (fault: Fault) => simulate(kafka, protocol, [fault], { isStatic: true })

  test('returns within its session without a rebalance', () => {
    const { rebalances, readAgainAt } = run(['close', 6000, 6700])
    expect(rebalances).toEqual([])
    expect(readAgainAt).toSatisfy(between(6700, 6810))
  })

  test('keeps its partitions until its session expires if it returns later', () => {
    const { rebalances, readAgainAt } = run(['close', 6000, 9000])
    expect(rebalances).toHaveLength(protocol === 'cooperative' ? 3 : 2)
    expect(readAgainAt).toSatisfy(between(7000, 8120))
  })

  test('keeps them for the poll timer and then the session if it hangs', () => {
    expect(run(['slow batch', 6000, Infinity]).readAgainAt).toSatisfy(between(10_000, 11_220))
  })
})

test('the records that a crashed consumer has not reached are not processed twice', () => {
  const faults: Fault[] = [
    ['slow batch', 6000, 8000],
    ['crash', 6001, Infinity],
  ]
  expect(simulate('3.9', 'eager', faults, { commitsSync: true }).processedTwice).toBe(0)
})

test('after a long pause, poll() returns 1 prefetched record per partition', () => {
  expect(simulate('3.9', 'eager', [['pause', 6010, 8500]], { commitsSync: true }).processedTwice).toBe(4)
})

test('while the coordinator moves, only a consumer that calls commitSync() stops reading', () => {
  const { gaps } = simulate('3.9', 'eager', [['move coordinator', 6000, 8000]], { commitsSync: true })
  expect(gaps).toMatchObject([{ consumer: 0, from: 6000, to: expect.toSatisfy(between(8000, 8010)) }])
})
