// Clauses that summarize the result of one variant. They are derived from the run, so they stay correct when the
// scenario is edited.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import {
  code,
  joinRichText,
  linkedNumber,
  linkedText,
  type RichTextPart,
  type RichTextParts,
} from '../../../core/text/richText.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { armedByOf, causeOf, fieldOf, kindOf, restFieldsOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { wordAt } from '../../../results/names.ts'
import { busyLoopOf } from '../explain/busyLoop.ts'
import { isReceivedMessage, nodeOf, raftNodeName } from '../explain/events.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { electionsOf, failedPreVotes, fetchTimeouts } from './elections.ts'
import { quorumHeadline } from './headline.ts'
import { leadershipsOf, quorumHistory, type StateInterval, stateBefore } from './history.ts'
import { describeElectionCount, type QuorumVariantRun } from './result.ts'

export const timeFigure = (trace: Trace, row: number): RichTextPart =>
  linkedNumber(formatMillis(timeOfRow(trace, row)), row)

export function firstRow(trace: Trace, isSuch: (row: number) => boolean, from = 0): number {
  for (let row = from; row < trace.rows; row++) if (isSuch(row)) return row
  return -1
}

const isSent = (trace: Trace, row: number, message: Word): boolean =>
  kindOf(trace, row) === kind.SENT && wordAt(trace, row, 0) === message

/** The smallest fetch timer margin, or else the first fetch timeout and the number of elections. */
export function describeOutcome({ trace, world }: QuorumVariantRun): RichTextParts {
  const headline = quorumHeadline(trace, world)
  if (headline.of === 'margin') {
    const { ms, reset } = headline
    return [
      linkedNumber(formatMillis(ms), reset.row),
      ` ${ms === 1 ? 'is' : 'are'} left on ${raftNodeName(trace, reset.node)}'s fetch timer at the tightest moment`,
    ]
  }
  const [timeout] = fetchTimeouts(trace)
  const elections = describeElectionCount(electionsOf(trace, world))
  if (!timeout) return elections
  return [
    `${raftNodeName(trace, timeout.node)}'s fetch timer runs out at `,
    timeFigure(trace, timeout.row),
    ', ',
    ...elections,
  ]
}

/** Counts the failed pre-vote rounds. Falls back to `describeOutcome` if none failed or there was an election. */
export function describeFailedPreVotes(answer: QuorumVariantRun): RichTextParts {
  const { trace, world } = answer
  const vain = failedPreVotes(trace)
  const [timeout] = fetchTimeouts(trace)
  if (!vain[0] || !timeout || electionsOf(trace, world).length > 0) return describeOutcome(answer)
  return [
    `${raftNodeName(trace, timeout.node)}'s fetch timer runs out at `,
    timeFigure(trace, timeout.row),
    ', and ',
    linkedText(`${formatCount(vain.length, 'round')} of pre-votes`, vain[0].row),
    ` ${vain.length === 1 ? 'comes' : 'come'} to nothing`,
  ]
}

/** Describes what prevented an election. Falls back to `describeOutcome`. */
export function describePreventedElection(answer: QuorumVariantRun): RichTextParts {
  const { trace, world } = answer
  const elections = electionsOf(trace, world)
  if (elections.length > 0) return describeOutcome(answer)
  const [vain] = failedPreVotes(trace)
  if (vain)
    return [
      `${raftNodeName(trace, vain.node)} asks for pre-votes first, and gets no majority at `,
      timeFigure(trace, vain.row),
    ]
  const again = firstRow(
    trace,
    (row) => kindOf(trace, row) === kind.REQUEST_TIMEOUT && wordAt(trace, row, 0) === 'Fetch',
  )
  if (again < 0) return describeOutcome(answer)
  return [
    code('controller.quorum.request.timeout.ms'),
    ` lets ${raftNodeName(trace, nodeOf(trace, again))} ask again at `,
    timeFigure(trace, again),
  ]
}

/**
 * A BeginQuorumEpoch that reached a follower whose fetch timer expired anyway, together with that timeout. Undefined if
 * there is none.
 */
export function ineffectiveBeginEpoch(
  trace: Trace,
): { readonly beacon: number; readonly timeout: StateInterval } | undefined {
  for (const timeout of fetchTimeouts(trace))
    for (let row = timeout.row - 1; row > armedByOf(trace, timeout.row); row--)
      if (
        isReceivedMessage(trace, row) &&
        nodeOf(trace, row) === timeout.node &&
        wordAt(trace, row, 0) === 'BeginQuorumEpoch'
      )
        return { beacon: row, timeout }
  return undefined
}

/** The row of the first lost BeginQuorumEpoch, or -1. */
export const firstLostBeginEpoch = (trace: Trace): number =>
  firstRow(trace, (row) => kindOf(trace, row) === kind.MISSED && wordAt(trace, row, 0) === 'BeginQuorumEpoch')

/** Describes the effect of a received or lost BeginQuorumEpoch. */
export function describeBeginEpoch(answer: QuorumVariantRun): RichTextParts {
  const { trace } = answer
  const useless = ineffectiveBeginEpoch(trace)
  if (useless) {
    const { node, row } = useless.timeout
    return [
      `BeginQuorumEpoch comes to ${raftNodeName(trace, node)} at `,
      timeFigure(trace, useless.beacon),
      ', and its fetch timer runs out at ',
      timeFigure(trace, row),
      ' all the same',
    ]
  }
  const lost = firstLostBeginEpoch(trace)
  return lost < 0
    ? describeOutcome(answer)
    : ['one is lost at ', timeFigure(trace, lost), ', and ', ...describeOutcome(answer)]
}

/** Describes how each voter that started without a leader discovered one. */
export function describeLeaderDiscovery({ trace, world }: QuorumVariantRun): RichTextParts {
  const run = quorumHistory(trace)
  const texts = world.voters.flatMap((voter): RichTextPart[][] => {
    const { stays } = run.of(voter)
    if (stays[0] === undefined || stays[0].leader !== NONE) return []
    const follows = stays.find(({ role }) => role === 'Follower')
    const name = raftNodeName(trace, voter)
    if (!follows) return [[`${name} follows nobody`]]
    return [
      [
        `${name} by ${describeCauseMessage(trace, follows)} at `,
        timeFigure(trace, follows.row),
        `${follows.epoch > stays[0].epoch ? `, of epoch ${follows.epoch}` : ''}`,
      ],
    ]
  })
  return texts.length > 0 ? joinRichText(texts, ', ') : ['every voter knows who leads from the start']
}

function describeCauseMessage(trace: Trace, { row }: StateInterval): string {
  const cause = causeOf(trace, row)
  if (!isReceivedMessage(trace, cause)) return 'itself'
  const [message, from] = [wordAt(trace, cause, 0), raftNodeName(trace, fieldOf(trace, cause, 1))]
  return message.endsWith(' answer')
    ? `${from}'s answer to its own ${message.replace(/ answer$/, '')}`
    : `${from}'s ${message}`
}

/**
 * The latencies to and from the first leader of the follower with the longest round trip. Undefined without a leader or
 * follower.
 */
function farthestLatencies({ trace, world }: QuorumVariantRun): readonly [up: number, down: number] | undefined {
  const leader = leadershipsOf(quorumHistory(trace))[0]?.node
  if (leader === undefined) return undefined
  return world.voters
    .filter((voter) => voter !== leader)
    .map((voter) => [oneWay(world, voter, leader), oneWay(world, leader, voter)] as const)
    .sort((a, b) => b[0] + b[1] - a[0] - a[1])[0]
}

/** The fetch timer margin of the farthest follower on an idle log, or undefined if there is no follower. */
export function idleFetchMargin(answer: QuorumVariantRun): number | undefined {
  const ways = farthestLatencies(answer)
  const { fetchTimeout, maxFetchWait } = answer.world.config
  return ways && fetchTimeout - maxFetchWait - ways[0] - ways[1]
}

/** Describes how long an idle Fetch takes and the margin that remains. */
export function describeRoundTrip(answer: QuorumVariantRun): RichTextParts {
  const [ways, left] = [farthestLatencies(answer), idleFetchMargin(answer)]
  if (!ways || left === undefined) return describeOutcome(answer)
  const { fetchTimeout, maxFetchWait } = answer.world.config
  const sum = `${formatMillis(ways[0])} there, ${formatMillis(maxFetchWait)} parked and ${formatMillis(ways[1])} back leave ${formatMillis(left)} of ${formatMillis(fetchTimeout)}`
  const isQuiet = quorumHeadline(answer.trace, answer.world).of === 'margin'
  return isQuiet ? [sum, ', and no timer runs out'] : [sum, ', and ', ...describeOutcome(answer)]
}

function oneWay({ latency, latencies }: QuorumWorld, from: number, to: number): number {
  return latencies.findLast((way) => way.from === from && way.to === to && way.at <= 0)?.latency ?? latency
}

/** The lower bound that KIP-1236 proposes for controller.quorum.fetch.timeout.ms, in ms. */
const PROPOSED_BOUND = 1000

export const isBelowProposedBound = ({ world }: QuorumVariantRun): boolean => world.config.fetchTimeout < PROPOSED_BOUND

/** Describes whether the proposed lower bound accepts the fetch timeout, and the outcome of the run. */
export function describeProposedBound(answer: QuorumVariantRun): RichTextParts {
  const { fetchTimeout } = answer.world.config
  return [
    `a bound of ${formatMillis(PROPOSED_BOUND)} ${isBelowProposedBound(answer) ? 'refuses' : 'takes'} ${formatMillis(fetchTimeout)}, and `,
    ...describeOutcome(answer),
  ]
}

/** Describes which nodes an observer tried after losing its leader, and when it found the next one. */
export function describeObservers({ trace, world }: QuorumVariantRun): RichTextParts {
  const run = quorumHistory(trace)
  const texts = world.observers.flatMap((observer): RichTextPart[][] => {
    const { stays } = run.of(observer)
    const old = stays.find(({ role }) => role === 'Follower')
    const found = stays.find((stay) => stay.role === 'Follower' && old !== undefined && stay.epoch > old.epoch)
    const asks = discoveryFetches(trace, observer, old, found)
    const name = raftNodeName(trace, observer)
    if (!asks[0]) return [[`${name} asks nobody else`]]
    const whom = asks.map(({ to, row }): RichTextPart[] => [`${raftNodeName(trace, to)} at `, timeFigure(trace, row)])
    const end: RichTextParts = found
      ? [`, and follows ${raftNodeName(trace, found.leader)} from `, timeFigure(trace, found.row)]
      : [', and finds none']
    return [[`${name} draws whom it asks: `, ...joinRichText(whom, ', '), ...end]]
  })
  return texts.length > 0 ? joinRichText(texts, '; ') : ['there is no observer']
}

/**
 * An observer's Fetches to nodes other than its leader, until it found a new leader. Skips consecutive Fetches to the
 * same node and returns at most 6.
 */
function discoveryFetches(
  trace: Trace,
  node: number,
  old: StateInterval | undefined,
  found: StateInterval | undefined,
): { readonly to: number; readonly row: number }[] {
  const asks: { readonly to: number; readonly row: number }[] = []
  for (let row = old?.row ?? 0; row < (found?.row ?? trace.rows); row++) {
    if (!isSent(trace, row, 'Fetch') || nodeOf(trace, row) !== node) continue
    const to = fieldOf(trace, row, 1)
    const leader = stateBefore(quorumHistory(trace), node, row)?.leader
    if (to !== leader && asks.at(-1)?.to !== to && asks.length < 6) asks.push({ to, row })
  }
  return asks
}

/**
 * Describes when UpdateRaftVoter replaced a Fetch, how long it delayed the Fetch, and whether the delay triggered a
 * BeginQuorumEpoch.
 */
export function describeUpdateVoter({ trace, world }: QuorumVariantRun): RichTextParts {
  const update = firstRow(trace, (row) => isSent(trace, row, 'UpdateRaftVoter'))
  if (update < 0) return ['none is sent, and each Fetch leaves with the answer to the one before']
  const node = nodeOf(trace, update)
  const next = firstRow(trace, (row) => isSent(trace, row, 'Fetch') && nodeOf(trace, row) === node, update)
  const says: RichTextPart[] = ['UpdateRaftVoter of ', timeFigure(trace, update), ' takes its place']
  if (next < 0) return [...says, ', and none follows']
  says.push(
    ', and it leaves ',
    linkedNumber(formatMillis(timeOfRow(trace, next) - timeOfRow(trace, update)), next),
    ' later',
  )
  const tick = firstRow(
    trace,
    (row) => kindOf(trace, row) === kind.TICK && restFieldsOf(trace, row).includes(node),
    update,
  )
  const isTold =
    world.behavior.beginQuorumEpoch === 'stale voters' && tick >= 0 && arrivalOf(trace, next) >= timeOfRow(trace, tick)
  return isTold
    ? [
        ...says,
        `, so that ${raftNodeName(trace, node)} is sent a needless BeginQuorumEpoch at `,
        timeFigure(trace, tick),
      ]
    : says
}

const arrivalOf = (trace: Trace, sent: number): number => fieldOf(trace, sent, 5)

/** Describes the duration of the first busy loop. */
export function describeBusyLoop({ trace }: QuorumVariantRun): RichTextParts {
  const spin = firstRow(trace, (row) => kindOf(trace, row) === kind.SPIN)
  const found = spin < 0 ? undefined : busyLoopOf(trace, spin)
  if (!found) return ['no thread spins']
  const until = found.until ?? trace.until
  const name = raftNodeName(trace, nodeOf(trace, spin))
  const long: RichTextParts = [
    `${name}'s thread spins for `,
    linkedNumber(formatMillis(until - timeOfRow(trace, spin)), spin),
    `, from ${formatMillis(timeOfRow(trace, spin))} on`,
  ]
  return found.inFlight < 0 ? long : [...long, `, till its ${wordAt(trace, found.inFlight, 0)} is answered`]
}
