// The result of a quorum run as text: the smallest margin, or the trigger, necessity and cost of its elections.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { formatNumber } from '../../../core/text/number.ts'
import {
  code,
  joinRichText,
  linkedNumber,
  linkedText,
  type RichTextPart,
  type RichTextParts,
  strong,
} from '../../../core/text/richText.ts'
import { LIMIT } from '../../../core/trace/eventKinds.ts'
import { fieldOf, kindOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { wordAt } from '../../../results/names.ts'
import type { ResultDifference, VariantResult } from '../../../results/result.ts'
import { epochRaisedBy } from '../explain/epochOrigin.ts'
import { nodeOf, raftNodeName } from '../explain/events.ts'
import { heldSlot } from '../explain/heldRequestSlot.ts'
import { describeResetBlocker, lostEarlier, resetBlockerOf } from '../explain/missingReset.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { HAPPENED } from '../trace/events.ts'
import {
  type Election,
  electionsOf,
  failedPreVotes,
  fetchTimeouts,
  skippedEpochCount,
  type Trigger,
} from './elections.ts'
import { quorumHeadline } from './headline.ts'
import { leadershipsOf, quorumHistory, totalDuration } from './history.ts'
import { concurrentLeaders, leaderlessTime, unavailableLeaders, withoutWorkingLeader } from './workingLeader.ts'

export type QuorumVariantRun = { readonly name: string; readonly trace: Trace; readonly world: QuorumWorld }

export function quorumResult(trace: Trace, world: QuorumWorld): VariantResult {
  const headline = quorumHeadline(trace, world)
  const row =
    headline.of === 'margin'
      ? headline.reset.row
      : (leaderlessRow(trace, world) ?? firstTrigger(trace, world)?.row ?? -1)
  return {
    // A run that was stopped before anything happened has no value. 0 ms would be misleading.
    headline: row < 0 && stopRow(trace) >= 0 ? undefined : headline.ms,
    of: headline.of === 'margin' ? 'tightest margin' : headline.of,
    row,
    sentence: sentenceOf(trace, world),
    caller: [...describeLimitStop(trace), ...describeElections(trace, world)],
    tone: isGood(trace, world) ? 'good' : 'bad',
  }
}

/** The row at which a limit stopped the run, or -1 if the run completed. */
export function stopRow(trace: Trace): number {
  const last = trace.rows - 1
  return trace.ended !== 'until' && kindOf(trace, last) === LIMIT ? last : -1
}

/** A prefix that says when a limit stopped the run. Empty if the run completed. */
function describeLimitStop(trace: Trace): RichTextParts {
  const row = stopRow(trace)
  if (row < 0) return []
  const limit = `${formatNumber(fieldOf(trace, row, 1))} ${wordAt(trace, row, 0)}`
  return [
    linkedText('stopped', row),
    ' at ',
    linkedNumber(formatMillis(trace.until), row),
    `, at its limit of ${limit}; until then: `,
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
function firstTrigger(trace: Trace, world: QuorumWorld): Trigger | undefined {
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

const FETCH = 'controller.quorum.fetch.timeout.ms'

const setting = (key: string, value: number): RichTextPart => code(`${key} = ${formatNumber(value)}`)

/** Describes the cause of the main metric. */
function sentenceOf(trace: Trace, world: QuorumWorld): RichTextParts {
  const headline = quorumHeadline(trace, world)
  if (headline.of === 'margin') {
    const { node, at, row } = headline.reset
    return [
      `${raftNodeName(trace, node)} at `,
      linkedNumber(formatMillis(at), row),
      ', of ',
      setting(FETCH, world.config.fetchTimeout),
    ]
  }
  const gone = leaderlessRow(trace, world)
  const raised = gone === undefined ? -1 : epochRaisedBy(trace, gone)
  // A Vote comes from the candidate itself. A response only shows that some node was a candidate.
  const asked = raised >= 0 && electionsOf(trace, world).find(({ epoch }) => epoch === fieldOf(trace, gone ?? 0, 2))
  if (asked && wordAt(trace, raised, 0) === 'Vote') return describeTrigger(trace, world, asked.trigger)
  if (raised >= 0 && gone !== undefined) return describeStepDown(trace, gone, raised)
  const notice = firstTrigger(trace, world)
  if (notice) return describeTrigger(trace, world, notice)
  if (gone !== undefined && kindOf(trace, gone) === HAPPENED) {
    const how = outageVerbs[wordAt(trace, gone, 0)] ?? 'dies'
    return [
      `${raftNodeName(trace, nodeOf(trace, gone))} ${how} at `,
      linkedNumber(formatMillis(timeOfRow(trace, gone)), gone),
      ', and nobody stands for election',
    ]
  }
  return [
    world.voters.length === 1
      ? 'a lone voter: no other one has to fetch from it'
      : 'no voter has fetched, and nobody stood for election',
  ]
}

/** `n1 steps down at 9020 ms, as n3's BeginQuorumEpoch answer is of epoch 5`. */
const describeStepDown = (trace: Trace, row: number, by: number): RichTextParts => [
  `${raftNodeName(trace, nodeOf(trace, row))} steps down at `,
  linkedNumber(formatMillis(timeOfRow(trace, row)), row),
  `, as ${raftNodeName(trace, fieldOf(trace, by, 1))}'s ${wordAt(trace, by, 0)} is of epoch ${fieldOf(trace, row, 2)}`,
]

const outageVerbs: { readonly [what in Word]?: string } = { left: 'shuts down', pause: 'pauses' }

function describeTrigger(trace: Trace, { config }: QuorumWorld, { by, node, row, at }: Trigger): RichTextParts {
  const name = raftNodeName(trace, node)
  const when = linkedNumber(formatMillis(at), row)
  switch (by) {
    case 'fetch timer': {
      const obstacle = resetBlockerOf(trace, row)
      const why = [...describeLateRetry(trace, config, row, obstacle), describeResetBlocker(trace, obstacle)]
        .filter(Boolean)
        .join(', and ')
      const runsOut = [`${name}'s fetch timer runs out at `, when]
      const owner = [' (', setting(FETCH, config.fetchTimeout), ')']
      if (why === '') return [...runsOut, ...owner]
      // If the request timeout blocked the retry, name that setting instead of the fetch timeout.
      const held = describeBlockedRetry(trace, config, row, obstacle)
      return [...runsOut, ...(held.length > 0 ? [] : owner), ': ', linkedText(why, obstacle), ...held]
    }
    case 'election timer':
      return [
        `${name}'s election timer runs out at `,
        when,
        ' (',
        setting('controller.quorum.election.timeout.ms', config.electionTimeout),
        '): it knew no leader',
      ]
    case 'backoff':
      return [`${name} stands again at `, when, ', after its backoff']
    case 'check-quorum':
      return [
        `no majority fetches from ${name} for 1.5 × `,
        setting(FETCH, config.fetchTimeout),
        ': it resigns at ',
        when,
      ]
    case 'resignation':
      return [`${name} resigns at `, when, ', as asked']
    case 'start':
      return [`${name} stands for election as it starts, at `, when]
  }
}

/** Describes an earlier loss that delayed the late Fetch by a request timeout. Empty if there was none. */
function describeLateRetry(
  trace: Trace,
  { requestTimeout }: QuorumWorld['config'],
  fired: number,
  obstacle: number,
): string[] {
  const lost = lostEarlier(trace, fired, obstacle)
  if (lost < 0) return []
  return [
    `${describeResetBlocker(trace, lost)}, it asked again only after controller.quorum.request.timeout.ms = ${formatNumber(requestTimeout)}`,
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
  const q = setting('controller.quorum.request.timeout.ms', config.requestTimeout)
  return held.until < timeOfRow(trace, fired)
    ? [', and nothing woke it at ', q]
    : [', and ', q, ' let no other out in time']
}

/** Summarizes the elections, failed pre-votes, skipped epochs and concurrent leaders. */
function describeElections(trace: Trace, world: QuorumWorld): RichTextParts {
  const elections = electionsOf(trace, world)
  const several = concurrentLeaders(trace, world)
  const both = several[0]
  const says: RichTextPart[][] = [[...describeElectionCount(elections), ...describeLastWinner(trace, elections)]]
  const vain = failedPreVotes(trace)
  const idle = quorumHeadline(trace, world).of === 'margin' ? withoutWorkingLeader(trace, world) : []
  const burnt = skippedEpochCount(trace)
  if (vain[0])
    says.push([
      linkedText(formatCount(vain.length, 'round of pre-votes', 'rounds of pre-votes'), vain[0].row),
      ' came to nothing',
    ])
  const isOver = withoutWorkingLeader(trace, world).at(-1)?.to === trace.until
  if (isOver && elections.length === 0) says.push(['nobody can lead in the end'])
  if (burnt > 0) says.push([`${formatCount(burnt, 'epoch')} burnt`])
  if (idle[0]) says.push(['no working leader for ', linkedNumber(formatMillis(totalDuration(idle)), idle[0].row)])
  if (both) says.push(['two leaders at once for ', linkedNumber(formatMillis(totalDuration(several)), both.row)])
  says.push(...describeStaleLeaders(trace, world))
  return joinRichText(says, '; ')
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
    `${raftNodeName(trace, node)}, ${why}, still believed for `,
    linkedNumber(formatMillis(length), row),
    ' that it led',
  ])
}

/** Counts all elections, the unnecessary ones, and those needed to recover from them. */
export function describeElectionCount(elections: readonly Election[]): RichTextPart[] {
  const unnecessary = elections.filter(({ need }) => need === 'needless')
  const [first] = unnecessary
  const [any] = elections
  if (!any) return ['no election']
  const count = linkedText(formatCount(elections.length, 'election'), any.row)
  if (!first)
    return [count, `, ${elections.length > 1 ? 'none' : 'not'} needless`, ...describeCheckQuorumElections(elections)]
  const heard = unnecessary.some(({ isHeard }) => isHeard) ? '' : ', which nobody heard of'
  if (unnecessary.length === elections.length)
    return [count, ', ', linkedText(elections.length > 1 ? 'all needless' : 'needless', first.row), heard]
  const repairs = elections.filter(({ need, row }) => (need === 'deposed' || need === 'gave up') && row > first.row)
  const repaired: RichTextPart[] = repairs[0]
    ? [', ', linkedText(`${numeral(repairs.length)} to repair it`, repairs[0].row)]
    : []
  return [count, ', ', linkedText(`${numeral(unnecessary.length)} needless`, first.row), heard, ...repaired]
}

/** Counts the elections after a check-quorum resignation. They are necessary even if the leader was healthy. */
function describeCheckQuorumElections(elections: readonly Election[]): RichTextPart[] {
  const after = elections.filter(({ need }) => need === 'gave up')
  if (!after[0]) return []
  const all = after.length === elections.length
  const how = all ? (after.length > 1 ? 'all' : 'but') : numeral(after.length)
  return [', ', linkedText(`${how} after a check-quorum`, after[0].row)]
}

const numeral = (count: number): string => formatCount(count, '', '').trim()

/** Names the last election winner. Empty if there was no election. */
function describeLastWinner(trace: Trace, elections: readonly Election[]): RichTextPart[] {
  const won = elections.findLast((election) => election.won)?.won
  if (elections.length === 0) return []
  if (!won) return [', won by nobody']
  const [name, at] = [raftNodeName(trace, won.node), linkedNumber(formatMillis(won.at), won.row)]
  if (won.endRow < 0) return [`: ${name} leads epoch ${won.epoch} from `, at]
  const led = linkedNumber(formatMillis(won.to - won.at), won.endRow)
  return [`: ${name} wins epoch ${won.epoch}, the last that is won, at `, at, ' and leads for ', led]
}

/** Compares the margins if both runs have one. Otherwise, compares the time without a working leader. */
export function quorumDifference(a: QuorumVariantRun, b: QuorumVariantRun): ResultDifference {
  const cut = [a, b].find(({ trace }) => trace.ended !== 'until')
  if (cut) return { ms: 0, atLeast: true, none: true, sentence: describeIncompleteRun(cut) }
  const [from, to] = [a, b].map(({ trace, world }) => quorumHeadline(trace, world)) as [Headline, Headline]
  const sentence = describeDifference(a, b)
  if (from.of === 'margin' && to.of === 'margin')
    return {
      ms: to.ms - from.ms,
      atLeast: false,
      none: false,
      sentence,
      words: ['more margin', 'less margin'],
      equal: 'in margin',
    }
  const ms = leaderlessTime(b.trace, b.world) - leaderlessTime(a.trace, a.world)
  // A run that timed out had a margin <= 0, so the other run's margin is a lower bound on the difference.
  const margin = from.of === 'margin' ? from : to.of === 'margin' ? to : undefined
  if (ms === 0 && margin && from.of !== to.of) {
    const words = ['more margin', 'less margin'] as const
    return { ms: from === margin ? -margin.ms : margin.ms, atLeast: true, none: false, sentence, words }
  }
  const words = ['longer without a working leader', 'shorter without a working leader'] as const
  return { ms, atLeast: false, none: false, sentence, words }
}

type Headline = ReturnType<typeof quorumHeadline>

/** A run that stopped early cannot be compared. */
const describeIncompleteRun = ({ name, trace }: QuorumVariantRun): RichTextParts => [
  strong(name),
  `: its run stopped at ${formatDuration(trace.until)}, before its end. How far apart the two are cannot be told.`,
]

function describeDifference(a: QuorumVariantRun, b: QuorumVariantRun): RichTextParts {
  const [inA, inB] = [a, b].map(describeCause) as [RichTextParts, RichTextParts]
  const isSame = JSON.stringify(inA.map(textOf)) === JSON.stringify(inB.map(textOf))
  if (isSame) return ['In both ', ...inA, ...describePreVoteDifference(a, b), '.']
  return [strong(a.name), ': ', ...inA, '. ', strong(b.name), ': ', ...inB, '.']
}

/** Names the variant that uses pre-vote, if only one does. */
function describePreVoteDifference(...both: readonly [QuorumVariantRun, QuorumVariantRun]): RichTextPart[] {
  const [asks, ...others] = both.filter(({ world }) => world.behavior.preVote === 'asked')
  return asks && others.length === 0 ? ['; ', strong(asks.name), ' asks for pre-votes first (KIP-996)'] : []
}

const textOf = (part: RichTextPart): string => (typeof part === 'string' ? part : part.text)

/** Describes the cause of a run's main metric and its consequences. */
function describeCause({ trace, world }: QuorumVariantRun): RichTextParts {
  const headline = quorumHeadline(trace, world)
  if (headline.of === 'margin')
    return [
      setting(FETCH, world.config.fetchTimeout),
      ' leaves ',
      linkedNumber(formatMillis(headline.ms), -1),
      ' at the tightest moment, and no timer runs out',
    ]
  return [...sentenceOf(trace, world), '; ', ...describeElectionCount(electionsOf(trace, world))]
}
