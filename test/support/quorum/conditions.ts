// The conditions under which a follower's fetch timer never expires, with the values of a run. They assume an idle log,
// where each Fetch waits for the maximum time. New records shorten that wait.
//
// The checks in Settings are tested against these formulas, which are written down independently of them.

import { maxLatency } from '../../../src/labs/quorum/results/latencies.ts'
import { SETUP_ROUND_TRIPS } from '../../../src/simulation/network/reconnect.ts'
import { FETCH, REQUEST, settingKeys } from '../../../src/simulation/quorum/input/settingKeys.ts'
import { type QuorumWorld, RECONNECT_BACKOFF_MS } from '../../../src/simulation/quorum/input/world.ts'

/** One term of a sum: `times` * `value`, in ms. `key` is its setting, if any. */
type Term = {
  readonly label: string
  readonly times: number
  readonly value: number
  /**
   * `setting`: shared by all nodes. `link`: the highest one-way latency. `constant`: not configurable in any release.
   */
  readonly from: 'setting' | 'link' | 'constant'
  readonly key?: string
}

/** A strict inequality between two sums. */
export type TimerCondition = {
  readonly id: 'idleFetch' | 'beginEpoch' | 'connectionReset' | 'lostMessage'
  /** What the condition guarantees. */
  readonly property: string
  readonly left: readonly Term[]
  readonly than: '>' | '<'
  readonly right: readonly Term[]
  /**
   * The margin in ms. The condition fails if it is <= 0, because a response that arrives exactly at the deadline is too
   * late.
   */
  readonly spare: number
  readonly holds: boolean
  /** An assumption, or the reason why the condition fails whatever its margin. */
  readonly note?: string
}

const setting = (label: string, key: string, value: number): Term => ({ label, key, value, times: 1, from: 'setting' })
const link = (label: string, value: number, times = 1): Term => ({ label, value, times, from: 'link' })

/** The conditions for one follower of a leader. */
export function conditionsOf(world: QuorumWorld, leader: number, follower: number): TimerCondition[] {
  const { config, behavior } = world
  const [up, down] = [maxLatency(world, follower, leader), maxLatency(world, leader, follower)]
  const f = setting('fetch timeout', FETCH, config.fetchTimeout)
  const q = setting('request timeout', REQUEST, config.requestTimeout)
  const b = setting('retry backoff', settingKeys.retryBackoff, config.retryBackoff)
  const w = (times = 1): Term => ({ label: 'long poll', value: config.maxFetchWait, times, from: 'constant' })
  const ways = (times = 1): Term[] => [link('request latency', up, times), link('response latency', down, times)]
  const reconnect: Term = { label: 'reconnect backoff', value: RECONNECT_BACKOFF_MS, times: 1, from: 'constant' }
  const half = setting('half the fetch timeout', FETCH, Math.floor(config.fetchTimeout / 2))
  const conditions = [
    condition('idleFetch', 'A healthy follower never times out', [f], '>', [w(), ...ways()]),
    ...(behavior.beginQuorumEpoch === 'stale voters'
      ? [
          condition(
            'beginEpoch',
            'The leader does not repeat BeginQuorumEpoch to a healthy voter',
            [w(), ...ways()],
            '<',
            [half],
          ),
        ]
      : []),
    condition(
      'connectionReset',
      'A follower tolerates one connection reset just before a response would arrive',
      [f],
      '>',
      [w(2), ...ways(2), b],
    ),
    silentLoss(world, leader, follower, { f, q, b }, [reconnect, ...ways(SETUP_ROUND_TRIPS + 1), w()]),
  ]
  if (q.value > sumOf([w(), ...ways()])) return conditions
  const note =
    'The request timeout is too short for a Fetch that waits for new records, so the follower can give up on each such Fetch.'
  return conditions.map((each) => (each.id === 'beginEpoch' ? each : { ...each, holds: false, note }))
}

/**
 * The follower survives one silently lost message, even if it closes the connection only after two request timeouts.
 * `firstFetch` is the time of a Fetch on a new connection. From 3.9.1, the retry may first go to another voter.
 */
function silentLoss(
  world: QuorumWorld,
  leader: number,
  follower: number,
  { f, q, b }: { readonly f: Term; readonly q: Term; readonly b: Term },
  firstFetch: readonly Term[],
): TimerCondition {
  const property = 'A follower tolerates one message that is lost without an error'
  if (q.value <= sumOf(firstFetch)) {
    const note = 'The retry needs a new connection, and must not time out itself.'
    return { ...condition('lostMessage', property, [q], '>', firstFetch), note }
  }
  const terms = [{ ...q, times: 2 }, b, ...firstFetch]
  if (world.behavior.voterFetches === 'best node') {
    const others = world.voters.filter((voter) => voter !== leader)
    const tripsMs = others.map((other) => maxLatency(world, follower, other) + maxLatency(world, other, follower))
    terms.push(link('detour to another voter', Math.max(0, ...tripsMs)))
  }
  const note = 'The follower closes the old connection after one or two request timeouts, and retries on a new one.'
  return { ...condition('lostMessage', property, [f], '>', terms), note }
}

function condition(
  id: TimerCondition['id'],
  property: string,
  left: readonly Term[],
  than: TimerCondition['than'],
  right: readonly Term[],
): TimerCondition {
  const [greater, less] = than === '>' ? [left, right] : [right, left]
  const spare = sumOf(greater) - sumOf(less)
  return { id, property, left, than, right, spare, holds: spare > 0 }
}

const sumOf = (terms: readonly Term[]): number => terms.reduce((sum, { value, times }) => sum + value * times, 0)
