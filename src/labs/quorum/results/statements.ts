// The words for how a timeout, a fault or a behavior acts in a quorum's run.

import type { Statement } from '../../../analysis/results/analysis.ts'
import type { LabModel } from '../../../analysis/results/labModel.ts'
import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { sharesOf } from '../../../analysis/results/waits/wait.ts'
import { joinRanges, lengthOf } from '../../../base/core/range.ts'
import { formatMillis, formatResultDuration } from '../../../base/core/text/duration.ts'
import type { RichText, TextPiece } from '../../../base/core/text/richText.ts'
import { type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type SettingName, settingCode, settingKeys } from '../../../simulation/quorum/input/settingKeys.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { findHeldRequestSlot } from '../events/heldRequestSlot.ts'
import { findResetBlocker } from '../events/missingReset.ts'
import {
  describeIdleFetch,
  describeIsolatedElections,
  describeLateRetry,
  describeMissingMajority,
  describeMissingResponse,
  describeRoundTrip,
  describeSlowVotes,
  describeTooSlowForFetchTimeout,
  describeTooSlowForRequestTimeout,
  describeUnknownLeader,
  HIGHER_EPOCH,
  OBSERVER_SEARCH,
  ONLY_VOTER,
  UPDATE_VOTER_LOOP,
} from '../explanations/mechanisms.ts'
import { findLimitEvent, raftNodeName } from '../trace/queries.ts'
import { delayedFetchOf } from './delayedFetch.ts'
import { describeResignation, electionsOf, failedPreVotes, fetchTimeouts, unreplacedResignation } from './elections.ts'
import { maxLatency } from './formula.ts'
import { quorumHistory, stateBefore } from './history.ts'
import { busyLoopDuration } from './metric.ts'
import { firstTrigger } from './result.ts'
import { quorumWorldOf } from './variantWorlds.ts'
import { majorityAt, waitsOf } from './waits.ts'
import { isConnectedToMajority, leaderlessTime } from './workingLeader.ts'

export const statements: LabModel['statements'] = (trace, scenario, measure) => {
  const world = quorumWorldOf(scenario, 0)
  const value = (name: SettingName): TextPiece => settingCode(world.config, name)
  const ofMeasure: { readonly [measure: string]: readonly Statement[] | undefined } = {
    observer: [
      {
        suspects: [settingKeys.requestTimeout],
        text: [OBSERVER_SEARCH],
      },
    ],
    margin: [
      {
        suspects: [settingKeys.fetchTimeout],
        text: ['the margin is the least time that a follower has left before it reaches ', value('fetchTimeout')],
      },
    ],
    busyLoop:
      busyLoopDuration(trace) > 0 && world.observers.length === 0
        ? [
            {
              suspects: [settingKeys.fetchTimeout, 'updateVoter'],
              text: [UPDATE_VOTER_LOOP],
            },
          ]
        : [],
  }
  return [
    ...(ofMeasure[measure] ?? []),
    ...aboutMajority(trace, world),
    ...aboutIsolatedVoters(trace, world, measure),
    ...aboutTimeouts(trace, world),
    ...aboutBehavior(trace, world),
  ]
}

/** If the quorum mostly waits for a majority of the voters. */
function aboutMajority(trace: Trace, world: QuorumWorld): Statement[] {
  const { voters } = world
  if (voters.length === 1) return [{ suspects: [], text: [ONLY_VOTER] }]
  const [{ parts }] = waitsOf(trace, world)
  const [longest] = sharesOf(parts)
  const { running, exists } = majorityAt(trace, world, longest?.from ?? 0)
  if (!longest || exists) return []
  // Another gap can have another cause, such as a fetch timeout.
  const gaps = joinRanges(parts)
  const gap = gaps.length > 1 && gaps.find(({ to }) => to > longest.from)
  const lack = describeMissingMajority(world, running)
  const text = gap
    ? `At ${formatResultDuration(gap.from, true)}, the quorum loses its leader for ${formatResultDuration(lengthOf(gap), true)}. ${lack}`
    : lack
  return [{ suspects: [], about: ['faults'], text: [text] }]
}

/** Without pre-vote, a voter that reaches no majority raises its epoch with each election that it starts. */
function aboutIsolatedVoters(trace: Trace, world: QuorumWorld, measure: string): Statement[] {
  if (world.behavior.preVote !== 'none' || measure !== 'elections') return []
  const [history, all] = [quorumHistory(trace), electionsOf(trace, world)]
  const isolated = all.filter(({ node, at }) => !isConnectedToMajority(history, world, node, at))
  const replacesLeader = history.states.some(
    ({ before, epoch }) =>
      before?.role === 'Leader' && isolated.some((each) => each.epoch === epoch && epoch > before.epoch),
  )
  if (!replacesLeader && 2 * isolated.length <= all.length) return []
  const start = describeIsolatedElections(raftNodeName(trace, isolated[0].node))
  return [
    {
      suspects: ['preVote', settingKeys.fetchTimeout, settingKeys.electionTimeout],
      about: ['faults'],
      text: [replacesLeader ? `${start} ${HIGHER_EPOCH}` : start],
    },
  ]
}

function aboutTimeouts(trace: Trace, world: QuorumWorld): Statement[] {
  const { config, voters } = world
  const value = (name: SettingName): TextPiece => settingCode(config, name)
  const roundTrip = (a: number, b: number): number => maxLatency(world, a, b) + maxLatency(world, b, a)
  const found: Statement[] = []
  const resigned = unreplacedResignation(trace, world)
  const trigger = resigned ? { ...resigned, by: 'check-quorum' as const } : firstTrigger(trace, world)
  const name = trigger ? raftNodeName(trace, trigger.node) : ''
  const longestTrip = fetchTimeouts(trace).reduce((longest, { node, event }) => {
    const leader = stateBefore(quorumHistory(trace), node, event)?.leader ?? -1
    return leader < 0 ? longest : Math.max(longest, roundTrip(node, leader))
  }, -1)
  const timeouts = (['fetchTimeout', 'requestTimeout'] as const).filter(
    (each) => longestTrip >= 0 && (each === 'fetchTimeout' || world.behavior.requestSlots !== 'by id'),
  )
  // The long poll has no part if even a Fetch with an immediate response is too slow.
  const isTooFar = timeouts.some((each) => longestTrip >= config[each])
  const takes = longestTrip + (isTooFar ? 0 : config.maxFetchWait)
  const short = timeouts.filter((each) => takes >= config[each])
  if (short.length > 0) {
    const delay = isTooFar ? describeRoundTrip(longestTrip) : describeIdleFetch(config, longestTrip)
    const effect = short.includes('fetchTimeout')
      ? describeTooSlowForFetchTimeout(config)
      : describeTooSlowForRequestTimeout(config)
    found.push({
      suspects: [...short.map((each) => settingKeys[each]), 'latency', 'zoneLatency'],
      text: [`${delay} ${effect}`],
    })
  }
  if (trigger?.by === 'fetch timer') {
    const held = findHeldRequestSlot(trace, config, trigger.event, findResetBlocker(trace, trigger.event))
    found.push({
      suspects: [settingKeys.fetchTimeout],
      text: [describeMissingResponse(name, config)],
    })
    if (held)
      found.push({
        suspects: [settingKeys.requestTimeout],
        text: [describeLateRetry(name, config)],
      })
  }
  if (trigger?.by === 'check-quorum')
    found.push({
      suspects: [settingKeys.fetchTimeout],
      text: [`${name} resigns, because a majority has not fetched from it within 1.5 × `, value('fetchTimeout')],
    })
  if (trigger?.by === 'resignation')
    found.push({
      suspects: [],
      about: ['faults'],
      text: [`${name} resigns ${describeResignation(trace, trigger.event)}, which starts an election`],
    })
  const elections = electionsOf(trace, world)
  const shortest = Math.min(...voters.flatMap((a) => voters.flatMap((b) => (a < b ? roundTrip(a, b) : []))))
  if (shortest >= config.electionTimeout && Number.isFinite(shortest))
    found.push({
      suspects: [settingKeys.electionTimeout, 'latency', 'zoneLatency'],
      text: [describeSlowVotes(config, shortest)],
    })
  if (trigger?.by === 'election timer')
    found.push({
      suspects: [settingKeys.electionTimeout],
      text: [describeUnknownLeader(name)],
    })
  if (elections.some(({ won }) => !won))
    for (const each of ['electionTimeout', 'electionBackoffMax'] as const)
      found.push({
        suspects: [settingKeys[each]],
        text: ['an election fails, and ', value(each), ' delays the next one'],
      })
  return found
}

/** What the behavior of a newer release does in this run. */
function aboutBehavior(trace: Trace, world: QuorumWorld): Statement[] {
  const { preVote, voterFetches, requestSlots, updateVoter } = world.behavior
  const found: Statement[] = []
  const hasElection = electionsOf(trace, world).length > 0
  const hasFailedPreVote = failedPreVotes(trace).length > 0
  const withElection = hasFailedPreVote
    ? 'an election starts only if a majority agrees first'
    : 'a majority must agree (pre-vote) before each election'
  if (preVote === 'asked' && (hasFailedPreVote || hasElection))
    found.push({ suspects: ['preVote'], text: [hasElection ? withElection : 'pre-vote prevents an election'] })
  if (voterFetches === 'best node' && !hasElection)
    found.push({ suspects: ['voterFetches'], text: ['a voter asks a bootstrap node who the leader is'] })
  if (requestSlots === 'by node' && fetchTimeouts(trace).length === 0)
    found.push({ suspects: ['requestSlots'], text: ['a follower retries its Fetch after the request timeout'] })
  const { update, next } = delayedFetchOf(trace, world)
  const delay = updateVoter.startsWith('sent') && next >= 0 ? timeOf(trace, next) - timeOf(trace, update) : 0
  if (delay > 0 && busyLoopDuration(trace) === 0)
    found.push({ suspects: ['updateVoter'], text: [`UpdateRaftVoter delays a Fetch by ${formatMillis(delay)}`] })
  return found
}

export function notes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  if (findLimitEvent(trace) >= 0) return asNotes(['Shorten the run or increase the timeouts.'])
  if (leaderlessTime(trace, quorumWorldOf(scenario, variant)) > 0) return []
  return followerRemarks(scenario).map((text) => ({ text, needsAll: true }))
}

/** People count nodes from 1, and then fail a follower in place of the leader. */
function followerRemarks(scenario: Scenario): RichText[] {
  const faults = scenario.world.faults.filter(({ on }) => on)
  const [{ node } = { node: 0 }] = faults
  const isOfProcess = faults.every(
    (fault) => fault.node === node && ['pause', 'stop', 'shut down'].includes(fault.kind),
  )
  const leader = scenario.world.nodes.findIndex(({ observer }) => !observer)
  return faults.length > 0 && isOfProcess && node !== leader && sourcePresetOf(scenario) === undefined
    ? [
        [
          `n${node + 1} is not the leader. To apply the fault to the leader, choose n${leader + 1}, which is "node": ${leader} in a file.`,
        ],
      ]
    : []
}
