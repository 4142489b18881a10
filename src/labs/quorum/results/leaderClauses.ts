// Sentences, without the last period, that summarize the leadership in one variant's run.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { causeOf, fieldOf, kindOf, type Trace, wordAt } from '../../../core/trace/trace.ts'
import { checkQuorumFailureOf } from '../explain/checkQuorum.ts'
import { expiredTimerOf, isReceivedMessage, nodeNames, nodeOf, raftNodeName } from '../explain/events.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { describeOutcome, firstRow, timeFigure } from './clauses.ts'
import { electionsOf, failedPreVotes } from './elections.ts'
import { leadershipsOf, quorumHistory, totalDuration } from './history.ts'
import {
  describeElectionCount,
  describeLeaderlessTime,
  describePreVoteCount,
  describeStepDown,
  type QuorumVariantRun,
} from './result.ts'
import { concurrentLeaders, unavailableLeaders } from './workingLeader.ts'

/** Describes why the first leader stepped down, or that it remained leader. */
export function describeFirstLeader(variant: QuorumVariantRun): RichTextParts {
  const { trace } = variant
  const [first] = leadershipsOf(quorumHistory(trace))
  if (!first) return describeOutcome(variant)
  const name = raftNodeName(trace, first.node)
  if (first.endRow >= 0) {
    const epoch = kindOf(trace, first.endRow) === kind.ROLE ? fieldOf(trace, first.endRow, 'epoch') : NONE
    const cause = causeOf(trace, first.endRow)
    if (epoch <= first.epoch || !isReceivedMessage(trace, cause))
      return [`${name} is the leader until `, timeFigure(trace, first.endRow)]
    return describeStepDown(trace, first.endRow, cause)
  }
  const nodes = [...new Set(failedPreVotes(trace).map(({ node }) => node))]
  if (nodes.length === 0) return [`${name} remains the leader`]
  return [
    ...describePreVoteCount(trace),
    ` for ${nodeNames(trace, nodes)} without raising the epoch. ${name} remains the leader`,
  ]
}

/** Describes the time without a working leader, and how long an unavailable leader stayed in the Leader state. */
export function describeLeaderOutage(variant: QuorumVariantRun): RichTextParts {
  const { trace, world } = variant
  const long = describeLeaderlessTime(trace, world)
  const [name] = unavailableLeaders(trace, world)
  if (!name) return long
  const until: RichTextPart =
    name.to < trace.until
      ? linkedNumber(formatMillis(name.to), leadershipEndRow(trace, name.node, name.to))
      : 'the end of the run'
  return [...long, `. ${raftNodeName(trace, name.node)} is unavailable but stays in the Leader state until `, until]
}

const leadershipEndRow = (trace: Trace, node: number, at: number): number =>
  leadershipsOf(quorumHistory(trace)).find((leadership) => leadership.node === node && leadership.to === at)?.endRow ??
  -1

/** In ms. Undefined if no node paused. */
export function firstPauseDuration({ trace }: QuorumVariantRun): number | undefined {
  const out = quorumHistory(trace).outs.find(({ what }) => what === 'paused')
  return out && out.to - out.at
}

/** Describes the length and outcome of the first pause. */
export function describePause(variant: QuorumVariantRun): RichTextParts {
  const { trace, world } = variant
  const [out] = quorumHistory(trace).outs.filter(({ what }) => what === 'paused')
  if (!out) return describeOutcome(variant)
  const elections = electionsOf(trace, world)
  const long: RichTextParts = [
    `${raftNodeName(trace, out.node)} pauses ${Number.isFinite(out.to) ? `for ${formatMillis(out.to - out.at)}` : 'until the run ends'}. `,
  ]
  if (elections[0]) return [...long, ...describeElectionCount(elections), ...describeFirstWinner(variant)]
  return [...long, ...describeOutcome(variant)]
}

function describeFirstWinner({ trace, world }: QuorumVariantRun): RichTextPart[] {
  const won = electionsOf(trace, world).find((election) => election.won)?.won
  return won ? [`. ${raftNodeName(trace, won.node)} becomes the leader at `, timeFigure(trace, won.row)] : []
}

/** Names the successor of a resigned leader and the time without a working leader. */
export function describeSuccessor(variant: QuorumVariantRun): RichTextParts {
  const { trace, world } = variant
  const won = electionsOf(trace, world).find((election) => election.won)?.won
  if (!won) return describeOutcome(variant)
  return [`${raftNodeName(trace, won.node)} becomes the leader. `, ...describeLeaderlessTime(trace, world)]
}

/** Names the final leader and says whether two leaders ever worked at the same time. */
export function describeFinalLeader({ trace, world }: QuorumVariantRun): RichTextParts {
  const leaderships = leadershipsOf(quorumHistory(trace))
  const last = leaderships.findLast(({ endRow }) => endRow < 0)
  const both = concurrentLeaders(trace, world)
  const who: RichTextParts = last
    ? [
        `${raftNodeName(trace, last.node)} ${leaderships.length > 1 ? 'is the last leader, elected at ' : 'remains the leader'}`,
        ...(leaderships.length > 1 ? [timeFigure(trace, last.row)] : []),
      ]
    : ['The run ends without a leader']
  return [
    ...who,
    both[0] ? '. There are 2 working leaders for ' : '. There are never 2 working leaders',
    ...(both[0] ? [linkedNumber(formatMillis(totalDuration(both)), both[0].row)] : []),
  ]
}

/** Describes whether and when check-quorum made a leader resign, and which voters were fetching. */
export function describeCheckQuorum({ trace, world }: QuorumVariantRun): RichTextParts {
  const resigned = quorumHistory(trace).stays.find(({ row }) => expiredTimerOf(trace, row) === 'check-quorum')
  const [leader] = leadershipsOf(quorumHistory(trace))
  if (!resigned || !leader) {
    if (!leader) return ['There is no leader']
    const open = world.voters.filter((voter) => voter !== leader.node && hasReceivedFetch(trace, leader.node, voter))
    return [
      `${raftNodeName(trace, leader.node)} never fails check-quorum. It needs ${formatCount(requiredFollowerCount(world, leader.node), 'follower')} and receives Fetch requests from ${nodeNames(trace, open) || 'none'}`,
    ]
  }
  const { needed, came } = checkQuorumFailureOf(trace, resigned.row, world)
  const who = came.length > 0 ? `only from ${nodeNames(trace, came)}` : 'from none'
  return [
    `${raftNodeName(trace, resigned.node)} resigns at `,
    timeFigure(trace, resigned.row),
    `. It needs ${formatCount(needed, 'follower')} but receives Fetch requests ${who}`,
  ]
}

const requiredFollowerCount = ({ voters }: QuorumWorld, leader: number): number =>
  Math.floor(voters.length / 2) + 1 - (voters.includes(leader) ? 1 : 0)

const hasReceivedFetch = (trace: Trace, leader: number, voter: number): boolean =>
  firstRow(
    trace,
    (row) =>
      isReceivedMessage(trace, row) &&
      nodeOf(trace, row) === leader &&
      fieldOf(trace, row, 'from') === voter &&
      wordAt(trace, row, 'message') === 'Fetch',
  ) >= 0

export function describeLeaderChanges(variant: QuorumVariantRun): RichTextParts {
  const { trace, world } = variant
  const elections = electionsOf(trace, world)
  if (elections.length === 0) return describeOutcome(variant)
  const [, first, ...others] = leadershipsOf(quorumHistory(trace))
  const last = others.at(-1)
  const each =
    first && last
      ? [
          '. On average, a leader is elected every ',
          linkedNumber(formatDuration(Math.round((last.at - first.at) / others.length)), first.row),
        ]
      : []
  return [...describeElectionCount(elections), ...each]
}

/** Describes how a distant follower affected the quorum, and whether it ever fetched successfully. */
export function describeSlowFollower({ trace, world }: QuorumVariantRun): RichTextParts {
  const run = quorumHistory(trace)
  const starved = world.voters.filter((voter) => {
    const { stays } = run.of(voter)
    return stays.every(({ role }) => role !== 'Leader') && run.resets.every(({ node }) => node !== voter)
  })
  const sentences = [
    describeElectionCount(electionsOf(trace, world)),
    describeLeaderlessTime(trace, world),
    describePreVoteCount(trace),
    starved.length > 0 ? [`No Fetch from ${nodeNames(trace, starved)} succeeds`] : [],
  ]
  return joinRichText(
    sentences.filter((parts) => parts.length > 0),
    '. ',
  )
}
