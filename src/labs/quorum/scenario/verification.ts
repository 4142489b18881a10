// Tells the analysis how to vary a quorum's scenario when it verifies advice or a requirement in many runs.
//
// One run proves little, because the outcome depends on where in the Fetch cycle a fault starts. A cycle is the time from one
// periodic record to the next. On an idle log, it is the time that a Fetch takes: with a latency of 5 ms, that is 500 ms at
// the leader and 10 ms on the network. So the analysis starts the faults at several points of that cycle, and also tries other leaders and other timings of the followers.

import type { Arrangement, Verification } from '../../../analysis/results/labModel.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { roundTripAt } from '../results/latencies.ts'
import { MAX_FETCH_WAIT, quorumInputOf } from './compile.ts'
import { quorumOf, setQuorum } from './edit.ts'
import { listSpecialLinks } from './latencies.ts'

/** Faults are started no later than this, even if the Fetch cycles need longer to repeat together. */
const MAX_DRIFT_MS = 30_000

/** Real followers time out up to 12 ms apart. The first wins the election if its Vote request arrives in that time. */
const FOLLOWER_OFFSETS_MS = [12, 4, 8]

const ELECTED_STRIDE = 4
const AFTER_ELECTION: Required<Verification>['pasts'] = {
  id: 'start',
  text: 'Some runs start just after an election, because a new leader can hold its first Fetch for longer.',
  hasKnownOdds: false,
  valueFor: (offset) => (offset % ELECTED_STRIDE === 1 ? 'elected' : undefined),
}

/** Returns the ways to vary the scenario. The comments on the returned fields say what the analysis does with each. */
export function verification(scenario: Scenario): Verification {
  const { nodes } = scenario.world
  const [leader, ...followers] = [...nodes.keys()].filter((index) => !nodes[index].observer)
  const { quorum } = quorumInputOf(scenario, 0)

  const cyclesByLeader = quorum.voters.map((voter) => listFetchCyclesMs(quorum, voter))
  const longestCycleMs = findLongestCycleMs(quorum)
  // Followers with different cycles drift against each other, so one cycle does not cover all their relative positions.
  const doFollowersDrift = cyclesByLeader.some((cyclesMs) => new Set(cyclesMs).size > 1)
  // A `steady` run starts with a leader that has long been elected. Without a `followerOffset`, all followers then
  // fetch in the same ms, which real hosts do not.
  const doFollowersStartTogether = quorum.start === 'steady' && !quorum.followerOffset && followers.length > 1

  // In newer releases, a follower sends UpdateRaftVoter once, after one fetch timeout. The response restarts its fetch
  // timer, so the followers are in their usual rhythm only some cycles after that.
  const sendsUpdateVoter = quorum.behavior.updateVoter.startsWith('sent')
  const startupEndsAt = sendsUpdateVoter ? quorum.config.fetchTimeout + 2 * longestCycleMs : 0

  return {
    // The faults are started at several points within this time.
    period: longestCycleMs,
    // Some runs give the input with this id one of these values.
    ...(doFollowersStartTogether && {
      hostTiming: {
        id: 'followerOffset',
        label: 'the gap between the followers’ Fetch requests',
        values: FOLLOWER_OFFSETS_MS,
      },
    }),
    ...(needsRecordsInStep(quorum) && { pasts: AFTER_ELECTION }),
    // A retry after one request timeout can be in time, and we only assume how often it takes two (networkClient.ts).
    hasAssumedOdds: quorum.config.requestTimeout < quorum.config.fetchTimeout,
    // Until then, the run is not typical of a quorum that has been up for long.
    startupEndsAt,
    // Within this time, the followers pass through all their relative positions.
    ...(doFollowersDrift && { driftTime: Math.max(...cyclesByLeader.map(findCommonCycleMs)) }),
    // Returns whether a fault at 0 ms may be moved too. In a steady quorum, 0 ms is a point in the Fetch cycle like any
    // other. But a link that is slow for the whole run is part of the setup.
    startsAnyTime: (fault) => quorumOf(scenario)?.start === 'steady' && !isAlwaysSlowLink(fault),
    // These are other ways to set up the same quorum.
    arrangements: listOtherLeaders(scenario, leader, followers),
  }
}

/**
 * Returns whether a steady quorum can be stable only because the periodic record ends each Fetch in time. For example, a
 * follower then waits 498 ms. But a new leader writes its first such record later, so a Fetch takes 502 ms. With a fetch
 * timeout in between, each new leader is deposed at once.
 */
function needsRecordsInStep(quorum: QuorumWorld): boolean {
  const { idleInterval, fetchTimeout } = quorum.config
  if (quorum.start !== 'steady' || idleInterval === 0) return false
  const roundTripsMs = quorum.voters.flatMap((leader) =>
    quorum.voters.filter((voter) => voter !== leader).map((voter) => roundTripAt(quorum, leader, voter, 0)),
  )
  const longestRoundTripMs = Math.max(0, ...roundTripsMs)
  const shortestWaitMs = Math.min(idleInterval, MAX_FETCH_WAIT) - longestRoundTripMs
  return shortestWaitMs <= fetchTimeout && fetchTimeout <= MAX_FETCH_WAIT + longestRoundTripMs
}

const isAlwaysSlowLink = ({ kind, at, until }: Fault): boolean =>
  kind === 'slow link' && at === 0 && until === undefined

/** Returns the longest Fetch cycle in ms, whichever voter leads. */
export const findLongestCycleMs = (quorum: QuorumWorld): number =>
  Math.max(MAX_FETCH_WAIT, ...quorum.voters.flatMap((voter) => listFetchCyclesMs(quorum, voter)))

/** Returns after how many ms the Fetches from this leader repeat, for each other node. */
function listFetchCyclesMs(quorum: QuorumWorld, leader: number): number[] {
  const followers = [...quorum.voters, ...quorum.observers].filter((node) => node !== leader)
  const { idleInterval } = quorum.config
  return followers.map((node) => {
    const roundTripMs = roundTripAt(quorum, leader, node, 0)
    return idleInterval === 0 ? MAX_FETCH_WAIT + roundTripMs : Math.max(idleInterval, roundTripMs)
  })
}

/** Returns the least common multiple of the cycles, but at most `MAX_DRIFT_MS`. */
function findCommonCycleMs(cyclesMs: readonly number[]): number {
  const [stepMs] = cyclesMs
  for (let commonMs = stepMs; commonMs < MAX_DRIFT_MS; commonMs += stepMs) {
    if (cyclesMs.every((cycleMs) => commonMs % cycleMs === 0)) return commonMs
  }
  return MAX_DRIFT_MS
}

/**
 * Returns an arrangement for each follower as the leader, unless all links have the same latency. The first voter always
 * leads, so it swaps its links with that follower. The faults stay with their roles.
 */
function listOtherLeaders(scenario: Scenario, leader: number, followers: readonly number[]): Arrangement[] {
  if (listSpecialLinks(scenario.world).length === 0) return []
  return followers.map((follower) => {
    const swap = (node: number): number => {
      if (node === leader) return follower
      return node === follower ? leader : node
    }
    return {
      label: `with ${hostName(follower, scenario.world.nodes, 'quorum')} as the leader`,
      apply(original) {
        // The latency between zones becomes that of single links, so that it is swapped too.
        const links = listSpecialLinks(original.world)
        const swappedLinks = links.map((link) => ({ ...link, from: swap(link.from), to: swap(link.to) }))
        return setQuorum(original, { links: swappedLinks, zoneLatency: undefined })
      },
    }
  })
}
