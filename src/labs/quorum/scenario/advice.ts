// Checks, without a run, whether a scenario's timeouts are long enough for its latencies. Also reports what the lower
// bound of KIP-1236 would reject and accept. A failed check does not prevent the run. See `QuorumConfig` for the
// letters F, E, Q and W.

import type { SettingMark } from '../../../analysis/results/labModel.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { type FetchBound, fetchBoundOf } from '../../../base/kafka/fetchBound.ts'
import { listQuorumNodes } from '../../../base/kafka/quorumNames.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import { SETUP_ROUND_TRIPS } from '../../../simulation/network/reconnect.ts'
import type { QuorumBehavior } from '../../../simulation/quorum/input/behavior.ts'
import { rhythmOf } from '../../../simulation/quorum/input/rhythm.ts'
import { ELECTION, FETCH, REQUEST } from '../../../simulation/quorum/input/settingKeys.ts'
import { type QuorumConfig, RECONNECT_BACKOFF_MS } from '../../../simulation/quorum/input/world.ts'
import { MAX_FETCH_WAIT, quorumBehaviorOf, quorumConfigOf } from './compile.ts'
import { quorumOf } from './edit.ts'
import { latencyOf } from './latencies.ts'

/** The minimum fetch timeout that KIP-1236 proposes, in ms. No release up to 4.4 enforces it. */
const PROPOSED_BOUND = 1000

/** The result of one check. */
export type TimeoutAdvice = {
  /** The setting that would have to change. */
  readonly key: string
  /** Identifies the check. The functions below describe each one. */
  readonly rule: 'idleFetch' | 'beginEpoch' | 'lostMessage' | 'checkQuorum' | 'request' | 'election'
  readonly holds: boolean
  /** The check does not apply because another one fails. `holds` is then false. */
  readonly moot?: true
  /** A short title. */
  readonly about: string
  /** The calculation as a sentence. */
  readonly description: string
}

type AdviceInput = {
  readonly world: World
  readonly config: QuorumConfig
  readonly behavior: QuorumBehavior
  /** The index of the leader. */
  readonly leader: number
  /** The other voters. */
  readonly followers: readonly number[]
}

function adviceInputOf(scenario: Scenario, index: number): AdviceInput | undefined {
  const world = worldOf(scenario, index)
  if (world.workload.kind !== 'quorum') return undefined
  const variant = variantOf(scenario, index)
  const voters = world.nodes.flatMap(({ observer }, node) => (observer ? [] : [node]))
  const [leader = 0, ...followers] = voters
  return {
    world,
    config: quorumConfigOf(variant),
    behavior: quorumBehaviorOf(variant),
    leader,
    followers,
  }
}

const oneWay = ({ world }: AdviceInput, from: number, to: number): number => latencyOf(world, from, to)

const roundTrip = (input: AdviceInput, a: number, b: number): number => oneWay(input, a, b) + oneWay(input, b, a)

const nameOf = ({ world }: AdviceInput, node: number): string => hostName(node, world.nodes, 'quorum')
const namesOf = (input: AdviceInput, nodes: readonly number[]): string =>
  listQuorumNodes(nodes.map((node) => nameOf(input, node)))

/** Returns the longest wait of a follower for a Fetch response. */
function boundOf(input: AdviceInput, node: number): FetchBound {
  const { leader, followers } = input
  const roundTripsMs = [0, ...followers.map((each) => roundTrip(input, each, leader))].sort((a, b) => a - b)
  const trip = roundTrip(input, node, leader)
  return fetchBoundOf(rhythmOf(input), trip, Math.min(trip, roundTripsMs[roundTripsMs.length >> 1]))
}

/** Says how long a follower can wait for a Fetch response although nothing fails. */
function describeFetch(input: AdviceInput, node: number): string {
  const trip = roundTrip(input, node, input.leader)
  const { steadyMs, afterElectionMs } = boundOf(input, node)
  if (steadyMs === MAX_FETCH_WAIT + trip)
    return `Without new records, a Fetch takes ${steadyMs} ms: the leader waits ${MAX_FETCH_WAIT} ms, and the round trip takes ${trip} ms.`
  if (afterElectionMs === trip) return `A Fetch takes a round trip of ${trip} ms.`
  return `With a round trip of ${trip} ms, a Fetch takes up to ${steadyMs} ms, because the leader’s periodic record ends its wait. After an election, it takes up to ${afterElectionMs} ms.`
}

/** Returns the timeout in ms above which no healthy follower times out, with any leader. It is 0 without followers. */
export function findFetchBoundMs(scenario: Scenario, variant: number): number {
  const input = adviceInputOf(scenario, variant)
  if (!input || input.followers.length === 0) return 0
  return Math.max(...withEachLeader(input).map((each) => boundOf(each, farthestFollower(each)).afterElectionMs))
}

/** Runs all checks for a variant. */
export function timeoutAdviceFor(scenario: Scenario, variant: number): readonly TimeoutAdvice[] {
  const input = adviceInputOf(scenario, variant)
  if (!input || input.followers.length === 0) return []
  const [own, ...others] = withEachLeader(input).map(checksOf)
  // After an election, any voter can be the leader.
  return others.reduce((found, checks, n) => {
    const failed = checks.filter(({ holds, rule }) => !holds && found.every((each) => each.rule !== rule || each.holds))
    const named = failed.map((check) => ({
      ...check,
      description: `With ${nameOf(input, input.followers[n])} as the leader: ${check.description}`,
    }))
    return [...found.filter(({ rule }) => failed.every((each) => each.rule !== rule)), ...named]
  }, own)
}

/** The first one has the initial leader. */
function withEachLeader(input: AdviceInput): AdviceInput[] {
  const voters = [input.leader, ...input.followers]
  return voters.map((leader) => ({ ...input, leader, followers: voters.filter((voter) => voter !== leader) }))
}

function checksOf(input: AdviceInput): readonly TimeoutAdvice[] {
  return [
    ...byRoundTrip(input).map((nodes) => checkIdleFetch(input, nodes)),
    checkRequestTimeout(input),
    checkSingleLoss(input),
    ...checkBeginEpochTicks(input),
    checkElectionTimeout(input),
    ...checkLeaderSurvivesPreVote(input),
  ]
}

/** Groups followers with the same latencies to and from the leader, in node order. */
function byRoundTrip(input: AdviceInput): (readonly number[])[] {
  const latencies = (node: number): string =>
    `${oneWay(input, node, input.leader)} ${oneWay(input, input.leader, node)}`
  return [...groupBy(input.followers, latencies).values()]
}

/** A healthy follower never times out, not even after an election. */
function checkIdleFetch(input: AdviceInput, nodes: readonly number[]): TimeoutAdvice {
  const [node = 0] = nodes
  const { config } = input
  const sum = boundOf(input, node).afterElectionMs
  const spare = config.fetchTimeout - sum
  const holds = spare > 0
  // The follower can give up on a response after the request timeout.
  const isRequestFirst = config.requestTimeout < config.fetchTimeout
  const margin = isRequestFirst
    ? `The request timeout of ${config.requestTimeout} ms expires before the fetch timeout, and leaves a margin of ${Math.max(0, config.requestTimeout - sum)} ms`
    : `The fetch timeout of ${config.fetchTimeout} ms leaves a margin of ${spare} ms`
  const parts = describeFetch(input, node)
  return {
    key: FETCH,
    rule: 'idleFetch',
    holds,
    about: `A Fetch from ${namesOf(input, nodes)} completes in time`,
    description: holds
      ? `${parts} ${margin} for a leader pause.`
      : `${parts} The fetch timeout of ${config.fetchTimeout} ms can expire first, even without a fault.`,
  }
}

/** The follower whose round trip to the leader is the longest. */
const farthestFollower = (input: AdviceInput): number =>
  input.followers.reduce(
    (a, b) => (roundTrip(input, b, input.leader) > roundTrip(input, a, input.leader) ? b : a),
    input.followers[0] ?? 0,
  )

/** A Fetch completes before the request timeout. */
function checkRequestTimeout(input: AdviceInput): TimeoutAdvice {
  const node = farthestFollower(input)
  const sum = boundOf(input, node).afterElectionMs
  const { requestTimeout } = input.config
  const holds = requestTimeout > sum
  const parts = `${describeFetch(input, node)} The request timeout of ${requestTimeout} ms`
  return {
    key: REQUEST,
    rule: 'request',
    holds,
    about: 'A Fetch completes before the request times out',
    description: holds ? `${parts} is longer.` : `${parts} can expire first, so the follower gives up on such a Fetch.`,
  }
}

/** After a Fetch or its response is silently lost, the retry completes in time, even after two request timeouts. */
function checkSingleLoss(input: AdviceInput): TimeoutAdvice {
  const { requestTimeout, fetchTimeout } = input.config
  const node = farthestFollower(input)
  const common = {
    key: REQUEST,
    rule: 'lostMessage',
    about: 'A follower tolerates one lost Fetch or response',
  } as const
  const longestMs = boundOf(input, node).afterElectionMs
  const timeout = `The request timeout of ${requestTimeout} ms`
  if (requestTimeout <= longestMs) {
    const description = `${timeout} is too short, because a Fetch can take ${longestMs} ms. The follower gives up on such a Fetch, even if it is not lost.`
    return { ...common, holds: false, moot: true, description }
  }
  const firstFetchMs = measureFirstFetch(input, node)
  if (requestTimeout <= firstFetchMs) {
    const description = `${timeout} is too short for the retry, which takes ${firstFetchMs} ms with its new connection.`
    return { ...common, holds: false, description }
  }
  const retryMs = measureRetry(input, node)
  const totalMs = 2 * requestTimeout + retryMs
  const holds = totalMs < fetchTimeout
  const parts = `${capitalize(nameOf(input, node))} can wait two request timeouts of ${requestTimeout} ms before it closes the connection, and the retry then takes up to ${retryMs} ms. That is ${totalMs} ms in all`
  return {
    ...common,
    holds,
    description: holds
      ? `${parts}, within the fetch timeout of ${fetchTimeout} ms.`
      : `${parts}, which is too long for the fetch timeout of ${fetchTimeout} ms.`,
  }
}

/** Returns the most ms of a Fetch that has to wait for a new connection, and is then held. */
function measureFirstFetch(input: AdviceInput, node: number): number {
  return RECONNECT_BACKOFF_MS + (SETUP_ROUND_TRIPS + 1) * roundTrip(input, node, input.leader) + MAX_FETCH_WAIT
}

/** Returns the most ms from closing the connection to the response of the retry. */
function measureRetry(input: AdviceInput, node: number): number {
  return input.config.retryBackoff + retryDetour(input, node) + measureFirstFetch(input, node)
}

export type SuggestedTimeouts = { readonly fetchTimeout: number; readonly requestTimeout: number }

/** The smallest multiple of 100 that is > `length`. */
const nextHundred = (length: number): number => (Math.floor(length / 100) + 1) * 100

/**
 * The smallest timeouts, in steps of 100 ms, that survive 1 silent loss with any leader.
 * Undefined if there are no followers.
 */
export function leastTimeoutsFor(scenario: Scenario, variant: number): SuggestedTimeouts | undefined {
  const input = adviceInputOf(scenario, variant)
  if (!input || input.followers.length === 0) return undefined
  const worst = (measure: (each: AdviceInput, node: number) => number): number =>
    Math.max(...withEachLeader(input).map((each) => measure(each, farthestFollower(each))))
  const requestTimeout = nextHundred(worst(measureFirstFetch))
  return { requestTimeout, fetchTimeout: nextHundred(2 * requestTimeout + worst(measureRetry)) }
}

/** The extra time for a retry through another node, or 0 if the release fetches only from the leader. */
const retryDetour = (input: AdviceInput, node: number): number =>
  input.behavior.voterFetches === 'best node' ? longestDetour(input, node) : 0

/** From 3.9.1, the retry may first go to a voter that rejects it. That can be the follower itself. */
const longestDetour = (input: AdviceInput, node: number): number =>
  Math.max(0, ...input.followers.map((other) => roundTrip(input, node, other)))

/** If BeginQuorumEpoch goes only to stale voters, a healthy voter never receives it. */
function checkBeginEpochTicks(input: AdviceInput): TimeoutAdvice[] {
  if (input.behavior.beginQuorumEpoch !== 'stale voters') return []
  const node = farthestFollower(input)
  const sum = boundOf(input, node).afterElectionMs
  const half = Math.floor(input.config.fetchTimeout / 2)
  const holds = sum < half
  const parts = `${describeFetch(input, node)} Half the fetch timeout is ${half} ms.`
  return [
    {
      key: FETCH,
      rule: 'beginEpoch',
      holds,
      about: 'The leader does not repeat BeginQuorumEpoch to a healthy voter',
      description: holds
        ? `${parts} The next Fetch arrives before the leader would announce itself again.`
        : `${parts} The leader may announce itself again to a healthy voter, which only costs a message.`,
    },
  ]
}

/** An election completes and is announced before another voter starts one. */
function checkElectionTimeout(input: AdviceInput): TimeoutAdvice {
  const { config, behavior, followers, leader } = input
  const voters = [leader, ...followers]
  const pairs = voters.flatMap((a) => voters.filter((b) => b !== a).map((b) => [a, b] as const))
  const trip = Math.max(0, ...pairs.map(([a, b]) => roundTrip(input, a, b)))
  const way = Math.max(0, ...pairs.map(([a, b]) => oneWay(input, a, b)))
  const rounds = behavior.preVote === 'asked' ? 2 : 1
  // Followers do not talk to each other, so their idle connection is closed (connections.max.idle.ms).
  const connectMs = SETUP_ROUND_TRIPS * trip
  const sum = connectMs + rounds * trip + way
  const holds = config.electionTimeout > sum
  const parts = `An election takes up to ${sum} ms: ${connectMs} ms to open a connection between followers, which the runs leave out, ${trip} ms ${rounds === 2 ? 'each for the pre-vote and' : 'for'} the vote, and ${way} ms to announce the leader. The election timeout of ${config.electionTimeout} ms`
  return {
    key: ELECTION,
    rule: 'election',
    holds,
    about: 'An election completes before the next one starts',
    description: holds ? `${parts} is longer.` : `${parts} can expire first, so another voter may start an election.`,
  }
}

/** Check-quorum does not expire while the leader's only follower repeats pre-vote rounds. */
function checkLeaderSurvivesPreVote(input: AdviceInput): TimeoutAdvice[] {
  const { config, behavior, leader } = input
  if (behavior.preVote !== 'asked') return []
  const trip = roundTrip(input, farthestFollower(input), leader)
  const gap = config.fetchTimeout + trip
  const check = Math.trunc(1.5 * config.fetchTimeout)
  const holds = gap < check
  const parts = `After a failed pre-vote, the follower’s Fetch requests are ${gap} ms apart: the fetch timeout of ${config.fetchTimeout} ms plus a round trip of ${trip} ms. The leader’s check-quorum timeout of ${check} ms`
  return [
    {
      key: FETCH,
      rule: 'checkQuorum',
      holds,
      about: 'The leader tolerates one failed pre-vote',
      description: holds ? `${parts} is longer.` : `${parts} expires first, so the leader resigns.`,
    },
  ]
}

const REJECTS = 'KIP-1236 rejects'
const ACCEPTS = 'KIP-1236 accepts'

/** Marks the settings that the KIP-1236 bound would reject, and the harmful ones that it would accept. */
export function proposedBoundMarks(scenario: Scenario, variant: number): readonly SettingMark[] {
  const input = adviceInputOf(scenario, variant)
  if (!input || !quorumOf(scenario)?.proposedBound) return []
  const { fetchTimeout } = input.config
  const broken = timeoutAdviceFor(scenario, variant).filter(
    ({ holds, moot, rule }) => !holds && !moot && rule !== 'beginEpoch',
  )
  const rest = broken
    .filter(({ key, rule }) => key !== FETCH || rule === 'idleFetch')
    .map(
      ({ key, description }): SettingMark => ({
        key,
        label: ACCEPTS,
        text: `KIP-1236 would accept this value. ${description}`,
      }),
    )
  if (fetchTimeout >= PROPOSED_BOUND) return rest
  const fits = !broken.some(({ rule }) => rule === 'idleFetch')
  const text = `KIP-1236 would reject this value because it is less than ${PROPOSED_BOUND}.${fits ? ' In this scenario, it is long enough even for a Fetch that waits for new records.' : ''}`
  return [{ key: FETCH, label: REJECTS, text }, ...rest.filter(({ key }) => key !== FETCH)]
}
