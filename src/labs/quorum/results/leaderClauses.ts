// Clauses that summarize the leadership in one variant's run.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { linkedNumber, linkedText, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { causeOf, fieldOf, kindOf, type Trace } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import { checkQuorumFailureOf } from '../explain/checkQuorum.ts'
import { expiredTimerOf, isReceivedMessage, nodeOf, raftNodeName } from '../explain/events.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { describeOutcome, firstRow, timeFigure } from './clauses.ts'
import { electionsOf, failedPreVotes } from './elections.ts'
import { leadershipsOf, quorumHistory, totalDuration } from './history.ts'
import { describeElectionCount, type QuorumVariantRun } from './result.ts'
import { concurrentLeaders, leaderlessTime, unavailableLeaders, withoutWorkingLeader } from './workingLeader.ts'

/** Describes why the first leader stepped down, or that it remained leader. */
export function describeFirstLeader(answer: QuorumVariantRun): RichTextParts {
  const { trace } = answer
  const [first] = leadershipsOf(quorumHistory(trace))
  if (!first) return describeOutcome(answer)
  const name = raftNodeName(trace, first.node)
  if (first.endRow >= 0) {
    const epoch = kindOf(trace, first.endRow) === kind.ROLE ? fieldOf(trace, first.endRow, 2) : NONE
    const cause = causeOf(trace, first.endRow)
    if (epoch <= first.epoch || !isReceivedMessage(trace, cause))
      return [`${name} leads until `, timeFigure(trace, first.endRow)]
    return [
      `${name} steps down at `,
      timeFigure(trace, first.endRow),
      `, as ${raftNodeName(trace, fieldOf(trace, cause, 1))}'s ${wordAt(trace, cause, 0)} is of epoch ${epoch}`,
    ]
  }
  const vain = failedPreVotes(trace)
  if (!vain[0]) return [`${name} leads to the end`]
  const who = [...new Set(vain.map(({ node }) => raftNodeName(trace, node)))]
  return [
    `${formatList(who)} asks for pre-votes, in vain `,
    linkedText(formatTimes(vain.length), vain[0].row),
    `, raises no epoch, and ${name} leads to the end`,
  ]
}

const formatTimes = (times: number): string =>
  times === 1 ? 'once' : times === 2 ? 'twice' : formatCount(times, 'time')

/** Describes the time without a working leader, and how long an unavailable leader stayed in the Leader state. */
export function describeLeaderOutage(answer: QuorumVariantRun): RichTextParts {
  const { trace, world } = answer
  const [gap] = withoutWorkingLeader(trace, world)
  const long: RichTextParts = gap
    ? ['no leader works for ', linkedNumber(formatMillis(leaderlessTime(trace, world)), gap.row)]
    : ['a leader works all the time']
  const [name] = unavailableLeaders(trace, world)
  if (!name) return long
  const until: RichTextPart =
    name.to < trace.until
      ? linkedNumber(formatMillis(name.to), leadershipEndRow(trace, name.node, name.to))
      : 'the end of the run'
  return [...long, `, and ${raftNodeName(trace, name.node)} takes itself for the leader until `, until]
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
export function describePause(answer: QuorumVariantRun): RichTextParts {
  const { trace, world } = answer
  const [out] = quorumHistory(trace).outs.filter(({ what }) => what === 'paused')
  if (!out) return describeOutcome(answer)
  const elections = electionsOf(trace, world)
  const long: RichTextParts = [
    `${raftNodeName(trace, out.node)} pauses for ${Number.isFinite(out.to) ? formatMillis(out.to - out.at) : 'ever'}`,
  ]
  if (elections[0]) return [...long, ', and ', ...describeElectionCount(elections), ...describeFirstWinner(answer)]
  return [...long, ', and ', ...describeOutcome(answer)]
}

function describeFirstWinner({ trace, world }: QuorumVariantRun): RichTextPart[] {
  const won = electionsOf(trace, world).find((election) => election.won)?.won
  return won ? [`: ${raftNodeName(trace, won.node)} leads from `, timeFigure(trace, won.row)] : []
}

/** Names the successor of a resigned leader and the time without a working leader. */
export function describeSuccessor(answer: QuorumVariantRun): RichTextParts {
  const { trace, world } = answer
  const won = electionsOf(trace, world).find((election) => election.won)?.won
  const gone = withoutWorkingLeader(trace, world)
  if (!won) return describeOutcome(answer)
  return [
    `${raftNodeName(trace, won.node)} comes after `,
    gone[0] ? linkedNumber(formatMillis(totalDuration(gone)), gone[0].row) : '0 ms',
    ' without a leader',
  ]
}

/** Names the final leader and says whether two leaders ever worked at the same time. */
export function describeFinalLeader({ trace, world }: QuorumVariantRun): RichTextParts {
  const leaderships = leadershipsOf(quorumHistory(trace))
  const last = leaderships.findLast(({ endRow }) => endRow < 0)
  const both = concurrentLeaders(trace, world)
  const who: RichTextParts = last
    ? [
        `${raftNodeName(trace, last.node)} leads in the end${leaderships.length > 1 ? ', from ' : ', as from the start'}`,
        ...(leaderships.length > 1 ? [timeFigure(trace, last.row)] : []),
      ]
    : ['nobody leads in the end']
  return [
    ...who,
    ', and ',
    both[0] ? 'two lead at once for ' : 'never two at once',
    ...(both[0] ? [linkedNumber(formatMillis(totalDuration(both)), both[0].row)] : []),
  ]
}

/** Describes whether and when check-quorum made a leader resign, and which voters were fetching. */
export function describeCheckQuorum({ trace, world }: QuorumVariantRun): RichTextParts {
  const resigned = quorumHistory(trace).stays.find(({ row }) => expiredTimerOf(trace, row) === 'check-quorum')
  const [leader] = leadershipsOf(quorumHistory(trace))
  if (!resigned || !leader) {
    if (!leader) return ['nobody leads']
    const open = world.voters.filter((voter) => voter !== leader.node && hasReceivedFetch(trace, leader.node, voter))
    return [
      `${raftNodeName(trace, leader.node)} never resigns, as ${formatList(open.map((node) => raftNodeName(trace, node)))} fetch${open.length === 1 ? 'es' : ''}, and it needs ${formatCount(requiredFollowerCount(world, leader.node), 'other')}`,
    ]
  }
  const { needed, came } = checkQuorumFailureOf(trace, resigned.row, world)
  const who = came.length > 0 ? `only ${formatList(came.map((node) => raftNodeName(trace, node)))}` : 'nobody'
  return [
    `${raftNodeName(trace, resigned.node)} resigns at `,
    timeFigure(trace, resigned.row),
    `, for ${who} fetches, and it needs ${formatCount(needed, 'other')}`,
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
      fieldOf(trace, row, 1) === voter &&
      wordAt(trace, row, 0) === 'Fetch',
  ) >= 0

export function describeLeaderChanges(answer: QuorumVariantRun): RichTextParts {
  const { trace, world } = answer
  const elections = electionsOf(trace, world)
  if (elections.length === 0) return describeOutcome(answer)
  const [, first, ...others] = leadershipsOf(quorumHistory(trace))
  const last = others.at(-1)
  const each =
    first && last
      ? [
          ', a new leader every ',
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
  const gone = withoutWorkingLeader(trace, world)
  const idle: RichTextParts = gone[0]
    ? [', ', linkedNumber(formatMillis(totalDuration(gone)), gone[0].row), ' without a leader']
    : [', a leader all the time']
  const vain = failedPreVotes(trace)
  const rounds: RichTextParts = vain[0]
    ? [', ', linkedText(formatCount(vain.length, 'pre-vote'), vain[0].row), ' in vain']
    : []
  return [
    ...describeElectionCount(electionsOf(trace, world)),
    ...idle,
    ...rounds,
    ...(starved.length > 0
      ? [`, and ${formatList(starved.map((node) => raftNodeName(trace, node)))} never has a good answer`]
      : []),
  ]
}
