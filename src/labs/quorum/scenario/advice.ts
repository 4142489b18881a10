// Checks, without a run, whether a scenario's timeouts are long enough for its latencies. Also reports what the lower
// bound of KIP-1236 would reject and accept. A failed check does not prevent the run. See `QuorumConfig` for the
// letters F, E, Q and W.

import { type FaultRemark, lateFaultRemark } from '../../../scenario/faultRemarks.ts'
import type { Fault } from '../../../scenario/faults.ts'
import type { Scenario, World } from '../../../scenario/scenario.ts'
import { variantOf, worldOf } from '../../../scenario/variantWorld.ts'
import type { SettingMark } from '../../lab.ts'
import type { QuorumBehavior } from '../behavior/behavior.ts'
import { MAX_FETCH_WAIT, quorumBehaviorOf, quorumConfigOf } from './compile.ts'
import { linkLatencyOf } from './edit.ts'
import type { Quorum } from './types.ts'
import type { QuorumConfig } from './world.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const REQUEST = 'controller.quorum.request.timeout.ms'
const ELECTION = 'controller.quorum.election.timeout.ms'

/** The minimum fetch timeout that KIP-1236 proposes, in ms. No release up to 4.4 enforces it. */
const PROPOSED_BOUND = 1000

/** The result of one check. */
export type TimeoutAdvice = {
  /** The setting that would have to change. */
  readonly key: string
  /** Identifies the check. The functions below describe each one. */
  readonly rule: 'I1' | 'I2' | 'I5' | 'I9' | 'request' | 'election'
  readonly holds: boolean
  /** The check does not apply because another one fails. `holds` is then false. */
  readonly moot?: true
  /** A short title. */
  readonly about: string
  /** The calculation as a sentence. */
  readonly says: string
}

type AdviceInput = {
  readonly world: World
  readonly quorum: Quorum
  readonly config: QuorumConfig
  readonly behavior: QuorumBehavior
  /** The index of the initial leader. */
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
    quorum: world.workload,
    config: quorumConfigOf(variant),
    behavior: quorumBehaviorOf(variant),
    leader,
    followers,
  }
}

const oneWay = ({ quorum, world }: AdviceInput, from: number, to: number): number =>
  linkLatencyOf(quorum, from, to) ?? world.latency

const roundTrip = (sums: AdviceInput, a: number, b: number): number => oneWay(sums, a, b) + oneWay(sums, b, a)

const nameOf = ({ world }: AdviceInput, node: number): string => world.nodes[node]?.name ?? ''
const namesOf = (sums: AdviceInput, nodes: readonly number[]): string =>
  nodes.map((node) => nameOf(sums, node)).join(', ')

/** The fetch timer margin on an idle log: F - W - round trip. */
const idleMargin = (sums: AdviceInput, node: number): number =>
  sums.config.fetchTimeout - MAX_FETCH_WAIT - roundTrip(sums, node, sums.leader)

/** Runs all checks for a variant. */
export function timeoutAdviceFor(scenario: Scenario, variant: number): readonly TimeoutAdvice[] {
  const sums = adviceInputOf(scenario, variant)
  if (!sums || sums.followers.length === 0) return []
  return [
    ...byRoundTrip(sums).map((nodes) => checkIdleFetch(sums, nodes)),
    ...checkRequestTimeout(sums),
    checkSingleLoss(sums),
    ...checkBeginEpochTicks(sums),
    checkElectionTimeout(sums),
    ...checkLeaderSurvivesPreVote(sums),
  ]
}

/** Groups followers with the same latencies to and from the leader, in node order. */
function byRoundTrip(sums: AdviceInput): (readonly number[])[] {
  const groups = new Map<string, number[]>()
  for (const node of sums.followers) {
    const ways = `${oneWay(sums, node, sums.leader)} ${oneWay(sums, sums.leader, node)}`
    groups.set(ways, [...(groups.get(ways) ?? []), node])
  }
  return [...groups.values()]
}

/**
 * I1: a healthy follower never times out. An idle Fetch waits for W, and its response must arrive before the fetch
 * timer expires.
 */
function checkIdleFetch(sums: AdviceInput, nodes: readonly number[]): TimeoutAdvice {
  const [node = 0] = nodes
  const { config, leader } = sums
  const up = oneWay(sums, node, leader)
  const down = oneWay(sums, leader, node)
  const sum = MAX_FETCH_WAIT + up + down
  const spare = config.fetchTimeout - sum
  const holds = spare > 0
  const parts = `W ${MAX_FETCH_WAIT} + ${up} there + ${down} back = ${sum} ms`
  return {
    key: FETCH,
    rule: 'I1',
    holds,
    about: `${namesOf(sums, nodes)}: an idle Fetch is answered in time`,
    says: holds
      ? `F ${config.fetchTimeout} is more than ${parts}: ${spare} ms to spare, and so long may the leader pause.`
      : `F ${config.fetchTimeout} is not more than ${parts}: every idle Fetch is answered too late, though nothing fails.`,
  }
}

/** The follower whose round trip to the leader is the longest. */
const farthestFollower = (sums: AdviceInput): number =>
  sums.followers.reduce((a, b) => (idleMargin(sums, b) < idleMargin(sums, a) ? b : a), sums.followers[0] ?? 0)

/** From 3.8, a response that arrives after the request timeout is ignored. An idle Fetch must complete before then. */
function checkRequestTimeout(sums: AdviceInput): TimeoutAdvice[] {
  if (sums.behavior.requestSlots === 'by id') return []
  const trip = roundTrip(sums, farthestFollower(sums), sums.leader)
  const sum = MAX_FETCH_WAIT + trip
  const { requestTimeout } = sums.config
  const holds = requestTimeout > sum
  const parts = `W ${MAX_FETCH_WAIT} + round trip ${trip} = ${sum} ms`
  return [
    {
      key: REQUEST,
      rule: 'request',
      holds,
      about: 'A Fetch is answered before its request times out',
      says: holds
        ? `Q ${requestTimeout} is more than ${parts}.`
        : `Q ${requestTimeout} is not more than ${parts}: every idle Fetch is sent again, and the answer to the first is ignored.`,
    },
  ]
}

/** I5: after a Fetch or its response is silently lost, the retry completes in time. */
function checkSingleLoss(sums: AdviceInput): TimeoutAdvice {
  const { config, behavior } = sums
  const node = farthestFollower(sums)
  const common = { key: REQUEST, rule: 'I5', about: 'One Fetch, or one answer, lost for good' } as const
  if (behavior.requestSlots === 'by id') {
    const says = 'Nothing wakes a follower for a request timeout: it sends no other Fetch before its fetch timer ends.'
    return { ...common, holds: false, says }
  }
  const idle = MAX_FETCH_WAIT + roundTrip(sums, node, sums.leader)
  const q = `Q ${config.requestTimeout}`
  if (config.requestTimeout <= idle) {
    const says = `${q} is not more than W + round trip = ${idle} ms, so that each Fetch is sent again before its answer can have come, lost or not. ${describeSuggestion(sums)}`
    return { ...common, holds: false, moot: true, says }
  }
  const detour = retryDetour(sums, node)
  const room = config.fetchTimeout - idle - detour
  const holds = config.requestTimeout < room
  const by = `F − W − round trip${detour > 0 ? ` − ${detour} for a detour over another node` : ''} = ${room}`
  return {
    ...common,
    holds,
    says: holds
      ? `${q} is less than ${by} ms: ${nameOf(sums, node)} asks again in time.`
      : `${q} is not less than ${by} ms: ${nameOf(sums, node)} asks again too late, and its fetch timer ends. ${describeSuggestion(sums)}`,
  }
}

/** The smallest timeouts, in steps of 100 ms, that survive one silent loss. */
export type SuggestedTimeouts = { readonly fetchTimeout: number; readonly requestTimeout: number }

function suggestTimeouts(sums: AdviceInput): SuggestedTimeouts {
  const node = farthestFollower(sums)
  const idle = MAX_FETCH_WAIT + roundTrip(sums, node, sums.leader)
  const requestTimeout = nextHundred(idle)
  return { requestTimeout, fetchTimeout: nextHundred(requestTimeout + idle + retryDetour(sums, node)) }
}

/** The smallest multiple of 100 that is > `length`. */
const nextHundred = (length: number): number => (Math.floor(length / 100) + 1) * 100

function describeSuggestion(sums: AdviceInput): string {
  const { fetchTimeout, requestTimeout } = suggestTimeouts(sums)
  return `F ${fetchTimeout} with Q ${requestTimeout} would do.`
}

/** Undefined if no request timeout would help or there are no followers. */
export function suggestedTimeoutsFor(scenario: Scenario, variant: number): SuggestedTimeouts | undefined {
  const sums = adviceInputOf(scenario, variant)
  return sums && sums.followers.length > 0 && sums.behavior.requestSlots !== 'by id' ? suggestTimeouts(sums) : undefined
}

/** The extra time for a retry through another node, or 0 if the release fetches only from the leader. */
const retryDetour = (sums: AdviceInput, node: number): number =>
  sums.behavior.voterFetches === 'best node' ? longestDetour(sums, node) : 0

/** From 3.9.1, the retry may first go to a voter that rejects it. */
const longestDetour = (sums: AdviceInput, node: number): number =>
  Math.max(0, ...sums.followers.filter((other) => other !== node).map((other) => roundTrip(sums, node, other)))

/** I2: if BeginQuorumEpoch goes only to stale voters, a healthy voter never receives it. */
function checkBeginEpochTicks(sums: AdviceInput): TimeoutAdvice[] {
  if (sums.behavior.beginQuorumEpoch !== 'stale voters') return []
  const node = farthestFollower(sums)
  const trip = roundTrip(sums, node, sums.leader)
  const sum = MAX_FETCH_WAIT + trip
  const half = Math.floor(sums.config.fetchTimeout / 2)
  const holds = sum < half
  const than = `W ${MAX_FETCH_WAIT} + round trip ${trip} = ${sum} ms`
  return [
    {
      key: FETCH,
      rule: 'I2',
      holds,
      about: 'BeginQuorumEpoch only to who is silent',
      says: holds
        ? `${than} is less than F/2 ${half}: a voter that fetches is never told again who leads.`
        : `${than} is not less than F/2 ${half}: a voter that fetches may be told again who leads, which costs a message and nothing else.`,
    },
  ]
}

/** An election completes and is announced before another voter starts one. */
function checkElectionTimeout(sums: AdviceInput): TimeoutAdvice {
  const { config, behavior, followers, leader } = sums
  const voters = [leader, ...followers]
  const pairs = voters.flatMap((a) => voters.filter((b) => b !== a).map((b) => [a, b] as const))
  const trip = Math.max(0, ...pairs.map(([a, b]) => roundTrip(sums, a, b)))
  const way = Math.max(0, ...pairs.map(([a, b]) => oneWay(sums, a, b)))
  const rounds = behavior.preVote === 'asked' ? 2 : 1
  const sum = rounds * trip + way
  const holds = config.electionTimeout > sum
  const parts = `${rounds === 2 ? `pre-vote and vote, ${trip} each` : `one round of votes, ${trip}`}, and ${way} until the others hear of it: ${sum} ms`
  return {
    key: ELECTION,
    rule: 'election',
    holds,
    about: 'One election at a time',
    says: holds
      ? `E ${config.electionTimeout} is more than ${parts}.`
      : `E ${config.electionTimeout} is not more than ${parts}: the next voter stands for election before the first one can have won.`,
  }
}

/** I9: check-quorum does not expire while the leader's only follower repeats pre-vote rounds. */
function checkLeaderSurvivesPreVote(sums: AdviceInput): TimeoutAdvice[] {
  const { config, behavior, leader } = sums
  if (behavior.preVote !== 'asked') return []
  const trip = roundTrip(sums, farthestFollower(sums), leader)
  const gap = config.fetchTimeout + trip
  const check = Math.trunc(1.5 * config.fetchTimeout)
  const holds = gap < check
  const parts = `F ${config.fetchTimeout} + round trip ${trip} = ${gap} ms`
  return [
    {
      key: FETCH,
      rule: 'I9',
      holds,
      about: 'A leader outlasts one pre-vote',
      says: holds
        ? `${parts} is less than 1.5 F ${check}: a follower that asks for votes in vain fetches again before the leader resigns.`
        : `${parts} is not less than 1.5 F ${check}: while its followers ask for votes in vain, the leader resigns.`,
    },
  ]
}

const REFUSES = 'KIP-1236 refuses'
const LETS_THROUGH = 'KIP-1236 lets through'

/** Marks the settings that the KIP-1236 bound would reject, and the harmful ones that it would accept. */
export function proposedBoundMarks(scenario: Scenario, variant: number): readonly SettingMark[] {
  const sums = adviceInputOf(scenario, variant)
  if (!sums?.quorum.proposedBound) return []
  const { fetchTimeout } = sums.config
  const broken = timeoutAdviceFor(scenario, variant).filter(({ holds, moot, rule }) => !holds && !moot && rule !== 'I2')
  const rest = broken
    .filter(({ key, rule }) => key !== FETCH || rule === 'I1')
    .map(({ key, says }): SettingMark => ({ key, text: LETS_THROUGH, says: `KIP-1236 would let it through: ${says}` }))
  if (fetchTimeout >= PROPOSED_BOUND) return rest
  const fits = !broken.some(({ rule }) => rule === 'I1')
  const says = `KIP-1236 would refuse it: less than ${PROPOSED_BOUND}.${fits ? ' Here it leaves room for every idle Fetch all the same.' : ''}`
  return [{ key: FETCH, text: REFUSES, says }, ...rest.filter(({ key }) => key !== FETCH)]
}

/** Warnings about faults that cannot have an effect. */
export function quorumFaultRemarks(scenario: Scenario): readonly FaultRemark[] {
  return scenario.world.faults.flatMap((fault, index) => {
    const says = noEffectReason(fault, scenario)
    return says === undefined ? [] : [{ path: `world.faults.${index}`, fault: index, says }]
  })
}

const leaderOnlyFaults: readonly Fault['kind'][] = ['resign', 'append']

/** Undefined if the fault may have an effect. */
function noEffectReason({ at, node, peer, kind, message }: Fault, scenario: Scenario): string | undefined {
  const { nodes } = scenario.world
  const gone = [node, peer].find((each) => each !== undefined && !nodes[each])
  if (gone !== undefined) return `There is no node n${gone + 1} now: the fault is kept for when there is one.`
  if (leaderOnlyFaults.includes(kind) && nodes[node]?.observer) return 'An observer never leads: nothing happens.'
  if (kind === 'lose message' && nodes.length === 1) return 'There is nobody else to send it to.'
  return lateFaultRemark(at, scenario.until) ?? (message && neverSentReason(message, scenario))
}

/** Explains that no variant sends this kind of message. Undefined if one may. */
function neverSentReason(message: NonNullable<Fault['message']>, { variants }: Scenario): string | undefined {
  const behaviors = variants.map(quorumBehaviorOf)
  if (message.startsWith('PreVote') && behaviors.every(({ preVote }) => preVote === 'none'))
    return 'Nobody sends it: pre-vote came with Kafka 4.0.'
  if (message.startsWith('UpdateRaftVoter') && behaviors.every(({ updateVoter }) => !updateVoter.startsWith('sent')))
    return 'Nobody sends it: followers tell the leader of their voter entry from Kafka 4.1 on.'
  return undefined
}
