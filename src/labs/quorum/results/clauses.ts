// Sentences, without the last period, that summarize the result of one variant. They are derived from the run, so they
// stay correct when the scenario is edited.

import { formatMillis } from '../../../core/text/duration.ts'
import { code, joinRichText, linkedNumber, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  restFieldsOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { busyLoopOf } from '../explain/busyLoop.ts'
import { isReceivedMessage, messageName, nodeOf, raftNodeName } from '../explain/events.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { electionsOf, failedPreVotes, fetchTimeouts } from './elections.ts'
import { leadershipsOf, quorumHistory, type StateInterval, stateBefore } from './history.ts'
import { quorumMetric } from './metric.ts'
import { describeElectionCount, describePreVoteCount, type QuorumVariantRun } from './result.ts'

export const timeFigure = (trace: Trace, row: number): RichTextPart =>
  linkedNumber(formatMillis(timeOfRow(trace, row)), row)

export function firstRow(trace: Trace, isSuch: (row: number) => boolean, from = 0): number {
  for (let row = from; row < trace.rows; row++) if (isSuch(row)) return row
  return -1
}

const isSent = (trace: Trace, row: number, message: Word): boolean =>
  kindOf(trace, row) === kind.SENT && wordAt(trace, row, 'message') === message

/** The smallest fetch timer margin, or else the first fetch timeout and the number of elections. */
export function describeOutcome({ trace, world }: QuorumVariantRun): RichTextParts {
  const headline = quorumMetric(trace, world)
  if (headline.of === 'margin') {
    const { ms, reset } = headline
    return [
      `${raftNodeName(trace, reset.node)}’s fetch timer has the smallest margin, `,
      linkedNumber(formatMillis(ms), reset.row),
    ]
  }
  const [timeout] = fetchTimeouts(trace)
  const elections = describeElectionCount(electionsOf(trace, world))
  if (!timeout) return elections
  return [
    `${raftNodeName(trace, timeout.node)}’s fetch timer expires at `,
    timeFigure(trace, timeout.row),
    '. ',
    ...elections,
  ]
}

/** Counts the failed pre-vote rounds. Falls back to `describeOutcome` if none failed or there was an election. */
export function describeFailedPreVotes(variant: QuorumVariantRun): RichTextParts {
  const { trace, world } = variant
  const failed = failedPreVotes(trace)
  const [timeout] = fetchTimeouts(trace)
  if (!failed[0] || !timeout || electionsOf(trace, world).length > 0) return describeOutcome(variant)
  return [
    `${raftNodeName(trace, timeout.node)}’s fetch timer expires at `,
    timeFigure(trace, timeout.row),
    '. ',
    ...describePreVoteCount(trace),
  ]
}

/** Describes what prevented an election. Falls back to `describeOutcome`. */
export function describePreventedElection(variant: QuorumVariantRun): RichTextParts {
  const { trace, world } = variant
  const elections = electionsOf(trace, world)
  if (elections.length > 0) return describeOutcome(variant)
  const [failed] = failedPreVotes(trace)
  if (failed)
    return [
      `${raftNodeName(trace, failed.node)} asks for pre-votes first and gets no majority at `,
      timeFigure(trace, failed.row),
    ]
  const again = firstRow(
    trace,
    (row) => kindOf(trace, row) === kind.REQUEST_TIMEOUT && wordAt(trace, row, 'message') === 'Fetch',
  )
  if (again < 0) return describeOutcome(variant)
  return [
    code('controller.quorum.request.timeout.ms'),
    ` lets ${raftNodeName(trace, nodeOf(trace, again))} retry at `,
    timeFigure(trace, again),
  ]
}

/**
 * A BeginQuorumEpoch that reached a follower whose fetch timer expired anyway, together with that timeout. Undefined if
 * there is none.
 */
export function ineffectiveBeginEpoch(
  trace: Trace,
): { readonly received: number; readonly timeout: StateInterval } | undefined {
  for (const timeout of fetchTimeouts(trace))
    for (let row = timeout.row - 1; row > armedByOf(trace, timeout.row); row--)
      if (
        isReceivedMessage(trace, row) &&
        nodeOf(trace, row) === timeout.node &&
        wordAt(trace, row, 'message') === 'BeginQuorumEpoch'
      )
        return { received: row, timeout }
  return undefined
}

/** The row of the first lost BeginQuorumEpoch, or -1. */
export const firstLostBeginEpoch = (trace: Trace): number =>
  firstRow(trace, (row) => kindOf(trace, row) === kind.MISSED && wordAt(trace, row, 'message') === 'BeginQuorumEpoch')

/** Describes the effect of a received or lost BeginQuorumEpoch. */
export function describeBeginEpoch(variant: QuorumVariantRun): RichTextParts {
  const { trace } = variant
  const useless = ineffectiveBeginEpoch(trace)
  if (useless) {
    const { node, row } = useless.timeout
    return [
      `${raftNodeName(trace, node)} receives BeginQuorumEpoch at `,
      timeFigure(trace, useless.received),
      '. Its fetch timer still expires at ',
      timeFigure(trace, row),
    ]
  }
  const lost = firstLostBeginEpoch(trace)
  return lost < 0
    ? describeOutcome(variant)
    : ['A BeginQuorumEpoch request is lost at ', timeFigure(trace, lost), '. ', ...describeOutcome(variant)]
}

/** Describes how each voter that started without a leader discovered one. */
export function describeLeaderDiscovery({ trace, world }: QuorumVariantRun): RichTextParts {
  const run = quorumHistory(trace)
  const texts = world.voters.flatMap((voter): RichTextPart[][] => {
    const { stays } = run.of(voter)
    if (stays[0] === undefined || stays[0].leader !== NONE) return []
    const follows = stays.find(({ role }) => role === 'Follower')
    const name = raftNodeName(trace, voter)
    if (!follows) return [[`${name} finds no leader`]]
    return [
      [
        `${name} finds the leader${follows.epoch > stays[0].epoch ? ` of epoch ${follows.epoch}` : ''}${describeCauseMessage(trace, follows)} at `,
        timeFigure(trace, follows.row),
      ],
    ]
  })
  return texts.length > 0 ? joinRichText(texts, '. ') : ['Every voter knows the leader from the start']
}

function describeCauseMessage(trace: Trace, { row }: StateInterval): string {
  const cause = causeOf(trace, row)
  if (!isReceivedMessage(trace, cause)) return ''
  return ` through ${raftNodeName(trace, fieldOf(trace, cause, 'from'))}’s ${messageName(trace, cause)}`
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
export function idleFetchMargin(variant: QuorumVariantRun): number | undefined {
  const ways = farthestLatencies(variant)
  const { fetchTimeout, maxFetchWait } = variant.world.config
  return ways && fetchTimeout - maxFetchWait - ways[0] - ways[1]
}

/** Describes how long an idle Fetch takes and the margin that remains. */
export function describeRoundTrip(variant: QuorumVariantRun): RichTextParts {
  const [ways, left] = [farthestLatencies(variant), idleFetchMargin(variant)]
  if (!ways || left === undefined) return describeOutcome(variant)
  const { fetchTimeout, maxFetchWait } = variant.world.config
  const sum = `A Fetch takes ${formatMillis(ways[0])} to the leader, waits ${formatMillis(maxFetchWait)} and takes ${formatMillis(ways[1])} back. That ${left < 0 ? `is ${formatMillis(-left)} more than` : `leaves ${formatMillis(left)} of`} the ${formatMillis(fetchTimeout)} timeout. `
  const isQuiet = quorumMetric(variant.trace, variant.world).of === 'margin'
  return isQuiet ? [sum, 'No fetch timer expires'] : [sum, ...describeOutcome(variant)]
}

function oneWay({ latency, latencies }: QuorumWorld, from: number, to: number): number {
  return latencies.findLast((way) => way.from === from && way.to === to && way.at <= 0)?.latency ?? latency
}

/** The lower bound that KIP-1236 proposes for controller.quorum.fetch.timeout.ms, in ms. */
const PROPOSED_BOUND = 1000

export const isBelowProposedBound = ({ world }: QuorumVariantRun): boolean => world.config.fetchTimeout < PROPOSED_BOUND

/** Describes whether the proposed lower bound accepts the fetch timeout, and the outcome of the run. */
export function describeProposedBound(variant: QuorumVariantRun): RichTextParts {
  const { fetchTimeout } = variant.world.config
  return [
    `A minimum of ${formatMillis(PROPOSED_BOUND)} ${isBelowProposedBound(variant) ? 'rejects' : 'accepts'} a timeout of ${formatMillis(fetchTimeout)}. `,
    ...describeOutcome(variant),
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
    if (!asks[0]) return [[`${name} fetches only from its leader`]]
    const whom = asks.map(({ to, row }): RichTextPart[] => [`${raftNodeName(trace, to)} at `, timeFigure(trace, row)])
    const end: RichTextParts = found
      ? [`. It follows ${raftNodeName(trace, found.leader)} from `, timeFigure(trace, found.row)]
      : ['. It finds no new leader']
    return [[`${name} tries random nodes: `, ...joinRichText(whom, ', '), ...end]]
  })
  return texts.length > 0 ? joinRichText(texts, '. ') : ['There is no observer']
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
    const to = fieldOf(trace, row, 'to')
    const leader = stateBefore(quorumHistory(trace), node, row)?.leader
    if (to !== leader && asks.at(-1)?.to !== to && asks.length < 6) asks.push({ to, row })
  }
  return asks
}

/** Rows, or -1: the first UpdateRaftVoter, the Fetch that it delays, and the BeginQuorumEpoch that the delay causes. */
export function delayedFetchOf(
  trace: Trace,
  world: QuorumWorld,
): { readonly update: number; readonly next: number; readonly tick: number } {
  const update = firstRow(trace, (row) => isSent(trace, row, 'UpdateRaftVoter'))
  if (update < 0) return { update, next: -1, tick: -1 }
  const node = nodeOf(trace, update)
  const next = firstRow(trace, (row) => isSent(trace, row, 'Fetch') && nodeOf(trace, row) === node, update)
  if (next < 0 || world.behavior.beginQuorumEpoch !== 'stale voters') return { update, next, tick: -1 }
  const tick = firstRow(
    trace,
    (row) => kindOf(trace, row) === kind.TICK && restFieldsOf(trace, row).includes(node),
    update,
  )
  return { update, next, tick: tick >= 0 && arrivalOf(trace, next) >= timeOfRow(trace, tick) ? tick : -1 }
}

export function describeUpdateVoter({ trace, world }: QuorumVariantRun): RichTextParts {
  const { update, next, tick } = delayedFetchOf(trace, world)
  if (update < 0) return ['No UpdateRaftVoter is sent. Each Fetch follows the previous response immediately']
  const node = nodeOf(trace, update)
  const says: RichTextPart[] = ['UpdateRaftVoter replaces a Fetch at ', timeFigure(trace, update)]
  if (next < 0) return [...says, '. No Fetch follows']
  says.push(
    '. The Fetch is sent ',
    linkedNumber(formatMillis(timeOfRow(trace, next) - timeOfRow(trace, update)), next),
    ' later',
  )
  return tick >= 0
    ? [
        ...says,
        `. As a result, the leader sends ${raftNodeName(trace, node)} an unnecessary BeginQuorumEpoch at `,
        timeFigure(trace, tick),
      ]
    : says
}

const arrivalOf = (trace: Trace, sent: number): number => fieldOf(trace, sent, 'arrivesAt')

/** Describes the duration of the first busy loop. */
export function describeBusyLoop({ trace }: QuorumVariantRun): RichTextParts {
  const spin = firstRow(trace, (row) => kindOf(trace, row) === kind.SPIN)
  const found = spin < 0 ? undefined : busyLoopOf(trace, spin)
  if (!found) return ['There is no busy loop']
  const until = found.until ?? trace.until
  const name = raftNodeName(trace, nodeOf(trace, spin))
  const long: RichTextParts = [
    `${name}’s Raft thread runs a busy loop for `,
    linkedNumber(formatMillis(until - timeOfRow(trace, spin)), spin),
    `, starting at ${formatMillis(timeOfRow(trace, spin))}`,
  ]
  return found.inFlight < 0
    ? long
    : [...long, `. It is waiting for the ${wordAt(trace, found.inFlight, 'message')} response`]
}
