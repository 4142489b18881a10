import { describe, expect, it } from 'vitest'
import { instant, ms } from '../../../../src/base/core/time.ts'
import type { QuorumBehavior } from '../../../../src/simulation/quorum/input/behavior.ts'
import type { QuorumWorld } from '../../../../src/simulation/quorum/input/world.ts'
import { conditionsOf, type TimerCondition } from '../../../support/quorum/conditions.ts'
import { worldWithVoters } from '../../../support/quorum/worlds.ts'

/** A world of 3 voters with this fetch timeout (F), this one-way latency, and the switches that the rules read. */
const world = (
  fetchTimeout: number,
  latency: number,
  behavior: Partial<QuorumBehavior> = {},
  requestTimeout = 2000,
): QuorumWorld => {
  const plain = worldWithVoters(3)
  const config = { ...plain.config, fetchTimeout: ms(fetchTimeout), requestTimeout: ms(requestTimeout) }
  const knobs = { beginQuorumEpoch: 'stale voters', requestSlots: 'by node', voterFetches: 'leader', ...behavior }
  return { ...plain, config, latency: ms(latency), behavior: knobs as QuorumBehavior }
}

const ruleOf = (asked: QuorumWorld, id: TimerCondition['id']): TimerCondition | undefined =>
  conditionsOf(asked, 1, 2).find((each) => each.id === id)

const spare = (asked: QuorumWorld, id: TimerCondition['id']) => ruleOf(asked, id)?.spare

describe('the rules of the fetch timer', () => {
  it.each([
    [400, 1, -102],
    [600, 50, 0],
    [1000, 100, 300],
    [1000, 250, 0],
    [2000, 400, 700],
  ])('idleFetch: F = %d at %d ms leaves %d', (fetchTimeout, latency, left) => {
    const rule = ruleOf(world(fetchTimeout, latency), 'idleFetch')
    expect(rule?.spare).toBe(left)
    expect(rule?.holds).toBe(left > 0)
  })

  it.each([
    [400, 1, -302],
    [1000, 1, -2],
    [1500, 100, 50],
    [2000, 400, -300],
  ])('beginEpoch: F = %d at %d ms leaves %d', (fetchTimeout, latency, left) => {
    expect(spare(world(fetchTimeout, latency), 'beginEpoch')).toBe(left)
  })

  it('beginEpoch rounds down, and applies only if BeginQuorumEpoch goes to stale voters', () => {
    expect(spare(world(1003, 0), 'beginEpoch')).toBe(1)
    expect(ruleOf(world(1000, 1, { beginQuorumEpoch: 'every voter' }), 'beginEpoch')).toBeUndefined()
  })

  it.each([
    [1000, 1, -24],
    [1500, 100, 80],
    [2000, 200, 180],
  ])('connectionReset: F = %d at %d ms leaves %d', (fetchTimeout, latency, left) => {
    expect(spare(world(fetchTimeout, latency), 'connectionReset')).toBe(left)
  })

  it('lostMessage: two request timeouts and the retry must fit into the fetch timeout', () => {
    expect(ruleOf(world(2000, 10, {}, 684), 'lostMessage')).toMatchObject({ spare: 2, holds: true })
    expect(ruleOf(world(2000, 10, {}, 685), 'lostMessage')).toMatchObject({ spare: 0, holds: false })
  })

  it('lostMessage: a detour over a node that does not lead costs a round trip more', () => {
    expect(ruleOf(world(2000, 10, { voterFetches: 'best node' }, 674), 'lostMessage')).toMatchObject({
      spare: 2,
      holds: true,
    })
    expect(ruleOf(world(2000, 10, { voterFetches: 'best node' }, 675), 'lostMessage')?.holds).toBe(false)
  })

  it('lostMessage: is the same in 3.7, where the network client wakes the follower', () => {
    expect(ruleOf(world(2000, 10, { requestSlots: 'by id' }, 684), 'lostMessage')).toMatchObject({
      spare: 2,
      holds: true,
    })
  })

  it('idleFetch, connectionReset and lostMessage fail if every idle Fetch reaches the request timeout', () => {
    const failing = (asked: QuorumWorld) => conditionsOf(asked, 1, 2).flatMap(({ id, holds }) => (holds ? [] : id))
    expect(failing(world(2000, 10, {}, 520))).toEqual(['idleFetch', 'connectionReset', 'lostMessage'])
    expect(failing(world(2000, 10, {}, 521))).toEqual(['lostMessage'])
    expect(failing(world(2000, 10, {}, 611))).toEqual([])
    expect(failing(world(2000, 10, { requestSlots: 'by id' }, 520))).toHaveLength(3)
  })

  it('take the latency of each way, at its slowest', () => {
    const way = (from: number, to: number, at: number, latency: number) => ({
      from,
      to,
      at: instant(at),
      latency: ms(latency),
    })
    const asked = { ...world(1000, 10), latencies: [way(2, 1, 0, 50), way(1, 2, 0, 300), way(1, 2, 900, 450)] }
    expect(spare(asked, 'idleFetch')).toBe(0)
    expect(conditionsOf(asked, 1, 3)[0]?.spare).toBe(480)
  })
})
