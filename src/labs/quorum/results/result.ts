// The result of a quorum run as text: the smallest margin, or the trigger, necessity and cost of its elections.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { formatNumber } from '../../../core/text/number.ts'
import {
  joinRichText,
  linkedNumber,
  linkedText,
  type RichTextPart,
  type RichTextParts,
} from '../../../core/text/richText.ts'
import { fieldOf, kindOf, type Trace, timeOfRow, wordAt } from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { formatStop } from '../../../results/instants.ts'
import type { VariantResult } from '../../../results/result.ts'
import { epochRaisedBy } from '../explain/epochOrigin.ts'
import { heldSlot } from '../explain/heldRequestSlot.ts'
import { describeResetBlocker, lostEarlier, resetBlockerOf } from '../explain/missingReset.ts'
import { settingCode } from '../scenario/settingKeys.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { HAPPENED } from '../trace/events.ts'
import { messageName, nodeOf, raftNodeName, stopRow } from '../trace/rows.ts'
import {
  describeResignation,
  type Election,
  electionsOf,
  failedPreVotes,
  fetchTimeouts,
  skippedEpochCount,
  type Trigger,
} from './elections.ts'
import { leadershipsOf, outageAt, quorumHistory, stateBefore, totalDuration } from './history.ts'
import { quorumMetric } from './metric.ts'
import {
  concurrentLeaders,
  endsWithoutLeader,
  leaderlessTime,
  unavailableLeaders,
  withoutWorkingLeader,
} from './workingLeader.ts'

export function quorumResult(trace: Trace, world: QuorumWorld): VariantResult {
  const headline = quorumMetric(trace, world)
  const row =
    headline.of === 'margin'
      ? headline.reset.row
      : (leaderlessRow(trace, world) ?? firstTrigger(trace, world)?.row ?? -1)
  return {
    // A run that was stopped before anything happened has no value. 0 ms would be misleading.
    headline: row < 0 && stopRow(trace) >= 0 ? undefined : headline.ms,
    of: headline.of,
    row,
    sentence: sentenceOf(trace, world),
    caller: [...describeLimitStop(trace), ...describeElections(trace, world)],
    tone: isGood(trace, world) ? 'good' : 'bad',
  }
}

/** A prefix that says when a limit stopped the run. Empty if the run completed. */
function describeLimitStop(trace: Trace): RichTextParts {
  const row = stopRow(trace)
  if (row < 0) return []
  return [
    'The run stops at its event limit at ',
    linkedNumber(formatStop(trace), row),
    ` (${formatNumber(fieldOf(trace, row, 'limit'))} events). The result covers only the time until then. `,
  ]
}

/**
 * A run is good if it had no election and never lost its working leader, or if each election followed a requested
 * resignation and had a winner.
 */
function isGood(trace: Trace, world: QuorumWorld): boolean {
  if (stopRow(trace) >= 0) return false
  const elections = electionsOf(trace, world)
  if (elections.length > 0) return elections.every(({ need, won }) => need === 'resigned' && won)
  return withoutWorkingLeader(trace, world).every(({ row, to }) => row < 0 && to < trace.until)
}

/**
 * The row that began the first interval without a working leader. Undefined if there is no such interval or the run
 * began with it.
 */
function leaderlessRow(trace: Trace, world: QuorumWorld): number | undefined {
  const row = withoutWorkingLeader(trace, world)[0]?.row ?? -1
  return row < 0 ? undefined : row
}

/** The first fetch timeout or election trigger, whichever is earlier. */
export function firstTrigger(trace: Trace, world: QuorumWorld): Trigger | undefined {
  const [timeout] = fetchTimeouts(trace)
  const [election] = electionsOf(trace, world)
  const fired: Trigger | undefined = timeout && {
    by: 'fetch timer',
    node: timeout.node,
    row: timeout.row,
    at: timeout.at,
  }
  const trigger = election?.trigger
  if (!fired || !trigger) return fired ?? trigger
  return trigger.row < fired.row ? trigger : fired
}

/** Describes the cause of the main metric. */
function sentenceOf(trace: Trace, world: QuorumWorld): RichTextParts {
  const headline = quorumMetric(trace, world)
  if (headline.of === 'margin') {
    const { node, at, row } = headline.reset
    return [
      `${raftNodeName(trace, node)} comes closest to `,
      settingCode(world.config, 'fetchTimeout'),
      ' at ',
      linkedNumber(formatMillis(at), row),
    ]
  }
  const gone = leaderlessRow(trace, world)
  const raised = gone === undefined ? -1 : epochRaisedBy(trace, gone)
  // A Vote comes from the candidate itself. A response only shows that some node was a candidate.
  const request =
    raised >= 0 && electionsOf(trace, world).find(({ epoch }) => epoch === fieldOf(trace, gone ?? 0, 'epoch'))
  if (request && wordAt(trace, raised, 'message') === 'Vote') return describeTrigger(trace, world, request.trigger)
  if (raised >= 0 && gone !== undefined) return describeStepDown(trace, gone, raised)
  const notice = firstTrigger(trace, world)
  if (notice) return describeTrigger(trace, world, notice)
  if (gone !== undefined && kindOf(trace, gone) === HAPPENED) {
    const how = outageVerbs[wordAt(trace, gone, 'what')] ?? 'stops'
    return [
      `${raftNodeName(trace, nodeOf(trace, gone))} ${how} at `,
      linkedNumber(formatMillis(timeOfRow(trace, gone)), gone),
      '. No voter becomes a candidate',
    ]
  }
  return [
    world.voters.length === 1
      ? 'The only voter needs no followers'
      : 'No voter completes a Fetch or becomes a candidate',
  ]
}

/** `by` is the row of the message with the higher epoch. */
const describeStepDown = (trace: Trace, row: number, by: number): RichTextParts => [
  `${raftNodeName(trace, nodeOf(trace, row))} steps down at `,
  linkedNumber(formatMillis(timeOfRow(trace, row)), row),
  ` because ${raftNodeName(trace, fieldOf(trace, by, 'from'))}’s ${messageName(trace, by)} has the higher epoch ${fieldOf(trace, row, 'epoch')}`,
]

const outageVerbs: { readonly [what in Word]?: string } = { left: 'shuts down', pause: 'pauses' }

function describeTrigger(trace: Trace, { config }: QuorumWorld, { by, node, row, at }: Trigger): RichTextParts {
  const name = raftNodeName(trace, node)
  const when = linkedNumber(formatMillis(at), row)
  switch (by) {
    case 'fetch timer': {
      const obstacle = resetBlockerOf(trace, row)
      const expires = [`${name}’s fetch timer expires at `, when, ' (', settingCode(config, 'fetchTimeout'), ')']
      if (obstacle < 0) return expires
      // No retry reaches a leader that has stopped.
      const history = quorumHistory(trace)
      const isLeaderGone = outageAt(history, stateBefore(history, node, row)?.leader ?? -1, at) === 'stopped'
      return [
        ...expires,
        ...describeLateRetry(trace, config, row, obstacle),
        '. ',
        linkedText(describeResetBlocker(trace, obstacle), obstacle),
        ...(isLeaderGone ? [] : describeBlockedRetry(trace, config, row, obstacle)),
      ]
    }
    case 'election timer':
      return [
        `${name} knows no leader when its election timer expires at `,
        when,
        ' (',
        settingCode(config, 'electionTimeout'),
        ')',
      ]
    case 'backoff':
      return [`${name} starts another election at `, when, ', after its backoff']
    case 'check-quorum':
      return [
        `${name} resigns at `,
        when,
        ' because no majority has fetched for 1.5 × ',
        settingCode(config, 'fetchTimeout'),
      ]
    case 'resignation':
      return [`${name} resigns ${describeResignation(trace, row)} at `, when]
    case 'start':
      return [`${name} becomes a candidate when it starts at `, when]
  }
}

/** Describes an earlier loss that delayed the late Fetch by a request timeout. Empty if there was none. */
function describeLateRetry(
  trace: Trace,
  config: QuorumWorld['config'],
  fired: number,
  obstacle: number,
): RichTextParts {
  const lost = lostEarlier(trace, fired, obstacle)
  if (lost < 0) return []
  return [
    `. ${describeResetBlocker(trace, lost)}. The follower retried only after `,
    settingCode(config, 'requestTimeout'),
  ]
}

/**
 * Describes what blocked the retry after a silent loss: the request timeout, or up to 3.7, that the thread does not
 * wake up for it.
 */
function describeBlockedRetry(
  trace: Trace,
  config: QuorumWorld['config'],
  fired: number,
  lost: number,
): RichTextPart[] {
  const held = heldSlot(trace, config, fired, lost)
  if (!held) return []
  const timeout = settingCode(config, 'requestTimeout')
  return held.until < timeOfRow(trace, fired)
    ? ['. The follower did not wake up to retry after ', timeout]
    : ['. ', timeout, ' kept the next Fetch from being sent in time']
}

/** Summarizes the elections, failed pre-votes, skipped epochs and concurrent leaders. */
function describeElections(trace: Trace, world: QuorumWorld): RichTextParts {
  const elections = electionsOf(trace, world)
  const several = concurrentLeaders(trace, world)
  const gaps = withoutWorkingLeader(trace, world)
  const skipped = skippedEpochCount(trace)
  const description = [
    describeElectionCount(elections),
    describeLastWinner(trace, elections),
    describePreVoteCount(trace),
  ]
  if (endsWithoutLeader(trace, world) && elections.length === 0)
    description.push(['The run ends without a working leader'])
  if (skipped > 0) description.push([`${formatCount(skipped, 'epoch is', 'epochs are')} skipped`])
  if (gaps[0] && quorumMetric(trace, world).of === 'margin') description.push(describeLeaderlessTime(trace, world))
  if (several[0])
    description.push([
      'There are 2 working leaders for ',
      linkedNumber(formatMillis(totalDuration(several)), several[0].row),
    ])
  description.push(...describeStaleLeaders(trace, world))
  return joinRichText(
    description.filter((parts) => parts.length > 0),
    '. ',
  )
}

/** Empty if no pre-vote round failed. */
function describePreVoteCount(trace: Trace): RichTextPart[] {
  const failed = failedPreVotes(trace)
  return failed[0]
    ? [linkedText(formatCount(failed.length, 'pre-vote round fails', 'pre-vote rounds fail'), failed[0].row)]
    : []
}

function describeLeaderlessTime(trace: Trace, world: QuorumWorld): RichTextPart[] {
  const [gap] = withoutWorkingLeader(trace, world)
  return gap
    ? ['The quorum has no working leader for ', linkedNumber(formatMillis(leaderlessTime(trace, world)), gap.row)]
    : ['The quorum always has a working leader']
}

/** Describes how long each unavailable leader stayed in the Leader state while another node was leader. */
function describeStaleLeaders(trace: Trace, world: QuorumWorld): RichTextPart[][] {
  const leaderships = leadershipsOf(quorumHistory(trace))
  const byNode = new Map<number, { readonly why: string; length: number; readonly row: number }>()
  for (const { node, from, to, row, why } of unavailableLeaders(trace, world)) {
    const other = leaderships.find(
      (leadership) => leadership.node !== node && leadership.at < to && leadership.to > from,
    )
    if (!other) continue
    const length = Math.min(to, other.to) - Math.max(from, other.at)
    const known = byNode.get(node)
    if (known) known.length += length
    else byNode.set(node, { why, length, row: other.at > from ? other.row : row })
  }
  return [...byNode].map(([node, { why, length, row }]) => [
    `${raftNodeName(trace, node)} is ${why} and stays in the Leader state for `,
    linkedNumber(formatMillis(length), row),
    ' after it is replaced',
  ])
}

/** Counts all elections, the unnecessary ones, and those needed to recover from them. */
function describeElectionCount(elections: readonly Election[]): RichTextPart[] {
  if (!elections[0]) return ['There is no election']
  const unnecessary = elections.filter(({ need }) => need === 'unnecessary')
  const [first] = unnecessary
  const isMixed = first !== undefined && unnecessary.length < elections.length
  const noun = isMixed ? 'election' : `${first ? 'unnecessary' : 'necessary'} election`
  const description = [
    `There ${elections.length > 1 ? 'are' : 'is'} `,
    linkedText(formatCount(elections.length, noun), elections[0].row),
  ]
  const count = (some: readonly Election[], one: string, many: string): RichTextPart[] =>
    some[0] ? ['. ', linkedText(formatCount(some.length, `election ${one}`, `elections ${many}`), some[0].row)] : []
  // These are necessary even if the leader was healthy.
  const afterCheck = elections.filter(({ need }) => need === 'check-quorum')
  if (afterCheck.length === elections.length) return [...description, ' after check-quorum fails']
  if (!first)
    return [...description, ...count(afterCheck, 'follows a check-quorum failure', 'follow a check-quorum failure')]
  if (isMixed)
    description.push(', including ', linkedText(formatCount(unnecessary.length, 'unnecessary one'), first.row))
  if (!unnecessary.some(({ isHeard }) => isHeard)) description.push(' that no other node learns of')
  const repairs = elections.filter(
    ({ need, row }) => (need === 'stepped down' || need === 'check-quorum') && row > first.row,
  )
  return [...description, ...count(repairs, 'is needed to recover', 'are needed to recover')]
}

/** Names the last election winner. Empty if there was no election. */
function describeLastWinner(trace: Trace, elections: readonly Election[]): RichTextPart[] {
  const won = elections.findLast((election) => election.won)?.won
  if (elections.length === 0) return []
  if (!won) return ['No candidate wins']
  const [name, at] = [raftNodeName(trace, won.node), linkedNumber(formatMillis(won.at), won.row)]
  if (won.endRow < 0) return [`${name} becomes the leader in epoch ${won.epoch} at `, at]
  const led = linkedNumber(formatMillis(won.to - won.at), won.endRow)
  return [`The last leader is ${name} in epoch ${won.epoch}. It is elected at `, at, ' and leads for ', led]
}
