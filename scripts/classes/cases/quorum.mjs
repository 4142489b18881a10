// Generates cases for KafkaRaftClient. Node 1 is the first leader. Times are in ms.

import { byTime } from './random.mjs'

/** @import { Random, Timed } from './random.mjs' */

/**
 * @typedef {object} Faults
 * @property {[from: number, to: number, at: number, until: number | null][]} cuts Links that lose all messages.
 * @property {[from: number, to: number, kind: string, nth: number][]} losses Single messages that are lost.
 * @property {[from: number, to: number, kind: string, nth: number, after: number][]} resets Requests whose connection fails.
 * @property {Timed[]} faults The time, kind and node. A pause also has its end, and what the node handles first then.
 */

/**
 * @typedef {object} Plan How the recorder reaches the state at the start. The simulation gets only that state.
 * @property {number} seed
 * @property {boolean} stable Whether the followers have caught up. Otherwise the leader has just been elected.
 * @property {Record<number, number>} fetchDelays When a follower gets its first Fetch response.
 * @property {Record<number, number>} electionJitter The random part of a voter's first election timeout.
 * @property {number[]} startsLate The voters that do not run yet.
 */

/**
 * @typedef {object} Outline
 * @property {number[]} voters
 * @property {number[]} nodes The voters and the observers.
 * @property {number} follower The voter at whose limits the timeouts and faults aim.
 * @property {number} cycle The time between 2 Fetch responses of that follower.
 * @property {number} latency
 * @property {number} until
 */

const LEADER = 1
const FETCH_MAX_WAIT = 500

/** @param {Random} random */
export function quorumCase(random) {
  const { chance, int, pick } = random
  const voters = [1, 2, 3, 4, 5].slice(0, pick(2, 2, 2, 3, 3, 3, 3, 3, 4, 5, 5))
  const observers = chance(0.12) ? [voters.length + 1] : []
  const nodes = [...voters, ...observers]
  const latency = pick(1, 2, 5, 10, 10, 10, 25, 50, 75, 100, 100, 150, 200, 249, 250, 300)
  const links = chance(0.5) ? linksOf(random, nodes) : []
  /** @type {(from: number, to: number) => number} */
  const latencyOf = (from, to) => links.find(([a, b]) => a === from && b === to)?.[2] ?? latency
  const follower = int(2, voters.length)
  const cycle = latencyOf(follower, LEADER) + FETCH_MAX_WAIT + latencyOf(LEADER, follower)
  const outline = { voters, nodes, follower, cycle, latency, until: int(2000, 9000) }
  const config = timeoutsOf(random, cycle)
  const plan = planOf(random, outline, config.E)
  const { faults, ...linkFaults } = faultsOf(random, outline, config.F - cycle)
  for (const node of plan.startsLate) faults.push([int(1, 400), 'start', node])
  return {
    voters,
    observers,
    config,
    latency: { default: latency, links },
    ...linkFaults,
    faults: byTime(faults),
    until: outline.until,
    plan,
  }
}

/**
 * Gives some pairs of nodes their own latency in each direction. A round trip takes at least 1 ms.
 * @type {(random: Random, nodes: number[]) => number[][]}
 */
const linksOf = ({ chance, int }, nodes) =>
  nodes.flatMap((a) =>
    nodes
      .filter((b) => a < b && chance(0.5))
      .flatMap((b) => [
        [a, b, int(1, 300)],
        [b, a, int(0, 300)],
      ]),
  )

/**
 * QuorumCase.java has the setting behind each letter.
 * @type {(random: Random, cycle: number) => Record<'F' | 'E' | 'X' | 'Q' | 'B' | 'W' | 'linger', number>}
 */
function timeoutsOf({ chance, int, near, pick }, cycle) {
  const fetch = pick(2000, near(cycle), near(pick(cycle, 2 * cycle)), pick(500, 700, near(1000), 1500), int(300, 3000))
  const margin = fetch - cycle
  return {
    F: fetch,
    E: pick(1000, int(100, 2000)),
    X: pick(1000, int(50, 2000)),
    Q: pick(2000, near(margin > 20 ? pick(margin, margin, cycle) : cycle), int(150, 3000)),
    B: chance(0.6) ? 20 : pick(0, 1, 5, 50, 100, 200),
    W: FETCH_MAX_WAIT,
    linger: chance(0.8) ? 25 : pick(0, 1, 10, 100),
  }
}

/** @type {(random: Random, outline: Outline, electionTimeout: number) => Plan} */
function planOf({ chance, int }, { voters, nodes, cycle }, electionTimeout) {
  const plan = { seed: int(1, 1e6), stable: false, fetchDelays: {}, electionJitter: {}, startsLate: [] }
  if (chance(0.1)) return { ...plan, startsLate: [int(2, voters.length)] }
  if (chance(0.4)) {
    const jitter = voters.slice(1).map((voter) => [voter, int(0, electionTimeout - 1)])
    return { ...plan, electionJitter: Object.fromEntries(jitter) }
  }
  const delayed = chance(0.6) ? nodes.slice(1).filter(() => chance(0.6)) : []
  return { ...plan, stable: true, fetchDelays: Object.fromEntries(delayed.map((node) => [node, int(1, cycle)])) }
}

/**
 * `margin` is how much a Fetch response can be delayed before the follower times out.
 * @type {(random: Random, outline: Outline, margin: number) => Faults}
 */
function faultsOf(
  { chance, int, near, pick, shuffled, weighted },
  { voters, nodes, follower, latency, until },
  margin,
) {
  /** @type {Faults} */
  const { cuts, losses, resets, faults } = { cuts: [], losses: [], resets: [], faults: [] }
  for (let left = int(0, 4); left > 0; left--) {
    const at = int(1, Math.min(until - 1, 5000))
    const end = chance(0.2) ? null : at + int(1, 5000)
    const [from, to] = shuffled(chance(0.6) ? [LEADER, follower] : nodes)
    const voter = chance(0.6) ? LEADER : pick(...voters)
    const request = weighted({ Fetch: 4, BQE: 2, Vote: 2, PreVote: 2, EQE: 1, UpdateVoter: 1 })
    const kind = weighted({
      loss: 6,
      reset: 2,
      cut: 4,
      isolate: 2,
      pause: 4,
      append: 4,
      stop: 2,
      resign: 2,
      shutdown: 1,
    })
    switch (kind) {
      case 'loss':
        losses.push([from, to, pick(request, `${request}.r`), int(1, 3)])
        break
      case 'reset':
        resets.push([from, to, request, int(1, 3), int(1, 2 * latency + 1)])
        break
      case 'cut':
        cuts.push([from, to, at, end])
        if (chance(0.5)) cuts.push([to, from, at, end])
        break
      case 'isolate':
        for (const other of nodes) if (other !== voter) cuts.push([voter, other, at, end], [other, voter, at, end])
        break
      case 'pause': {
        const length = margin > 5 && chance(0.4) ? near(margin) : int(50, 3500)
        faults.push([at, kind, pick(voter, from), at + length, pick('timers', 'timers', 'inbox')])
        break
      }
      case 'append':
        for (let count = int(1, 4); count > 0; count--) faults.push([at + int(0, 800), kind, voter])
        break
      case 'stop':
        faults.push([at, kind, from])
        if (chance(0.85)) faults.push([at + int(50, 2500), 'start', from])
        break
      default:
        faults.push([at, kind, voter])
    }
  }
  return { cuts, losses, resets, faults }
}
