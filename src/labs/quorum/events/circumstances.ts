// Conditions that contributed to an event but are not in its chain of causes.

import type { CauseLink } from '../../../analysis/results/result.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { RichText } from '../../../base/core/text/richText.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  kindOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { settingCode } from '../../../simulation/quorum/input/settingKeys.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { MISSED, SENT, SPIN } from '../../../simulation/quorum/trace/events.ts'
import { describeElectionReason, electionsOf } from '../results/elections.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import {
  findExpiredStateTimer,
  isFetchTimeout,
  isReceivedMessage,
  nodeNames,
  numberedMessage,
  raftNodeName,
} from '../trace/queries.ts'
import { busyLoopOf } from './busyLoop.ts'
import { explainCheckQuorumExpiry, type MissingVoter } from './checkQuorum.ts'
import { epochOriginOf } from './epochOrigin.ts'
import { eventLink } from './eventLink.ts'
import { findFaultOfLoss } from './faultEffect.ts'
import { findHeldRequestSlot } from './heldRequestSlot.ts'
import { findResetBlocker } from './missingReset.ts'

const linkAt = (
  trace: Trace,
  event: EventIndex,
  text: Pick<CauseLink, 'description' | 'details' | 'owner' | 'source'>,
): CauseLink => ({ event, at: timeOf(trace, event), link: 'happened', ...text })

/**
 * Additional reasons for an event: a blocked request, a BeginQuorumEpoch without effect, missing voters, a busy loop,
 * the origin of an epoch.
 */
export const contributingReasons = (trace: Trace, event: EventIndex, world: QuorumWorld): CauseLink[] => [
  ...slotReason(trace, event, world),
  ...beginQuorumEpochReason(trace, event),
  ...checkQuorumReasons(trace, event, world),
  ...busyLoopReasons(trace, event, world),
  ...epochReason(trace, event),
]

/** Points out a BeginQuorumEpoch that arrived but did not reset the fetch timer. */
export function beginQuorumEpochReason(trace: Trace, event: EventIndex): CauseLink[] {
  const armedBy = isFetchTimeout(trace, event) ? armedByOf(trace, event) : -1
  for (let at = event - 1; armedBy >= 0 && at > armedBy; at--) {
    if (!isReceivedMessage(trace, at) || subjectOf(trace, at) !== subjectOf(trace, event)) continue
    if (wordAt(trace, at, 'message') !== 'BeginQuorumEpoch') continue
    const description = ['BeginQuorumEpoch does not reset the fetch timer.']
    const details = [
      `${subjectAt(trace, at).name} receives it from ${raftNodeName(trace, fieldOf(trace, at, 'from'))}.`,
    ]
    const source = 'FollowerState.resetFetchTimeoutForSuccessfulFetch'
    return [linkAt(trace, at, { description, details, owner: 'client', source })]
  }
  return []
}

/** Lists which voters did and did not fetch before the check-quorum timer expired. */
function checkQuorumReasons(trace: Trace, event: EventIndex, world: QuorumWorld): CauseLink[] {
  const armedBy = findExpiredStateTimer(trace, event) === 'check-quorum' ? armedByOf(trace, event) : -1
  if (armedBy < 0) return []
  const { needed, came, missed } = explainCheckQuorumExpiry(trace, event, world)
  const name = subjectAt(trace, event).name
  const fetching = came.length > 0 ? `one only from ${nodeNames(trace, came)}` : 'none'
  const description = [`${name} needs a Fetch from ${formatCount(needed, 'other voter')}, but gets ${fetching}.`]
  const details = [
    'The check-quorum timer, which limits the leader’s wait for these requests, starts here. It lasts 1.5 × ',
    settingCode(world.config, 'fetchTimeout'),
    '.',
  ]
  const source = 'LeaderState.updateCheckQuorumForFollowingVoter, timeUntilCheckQuorumExpires'
  return [
    ...missed.flatMap((each) => missingVoterReasons(trace, event, each)),
    { ...linkAt(trace, armedBy, { description, details, owner: 'setting', source }), link: 'armed' },
  ]
}

/** Explains what happened to a voter's Fetches and which fault caused it. */
function missingVoterReasons(trace: Trace, event: EventIndex, { node, heard, lost }: MissingVoter): CauseLink[] {
  const [leader, voter] = [subjectAt(trace, event).name, raftNodeName(trace, node)]
  const details = [
    heard < 0
      ? `${leader} has not handled any Fetch from ${voter}.`
      : `${leader} last handled a Fetch from ${voter} at ${formatMillis(timeOf(trace, heard))}.`,
  ]
  if (lost < 0) {
    const state = stateBefore(quorumHistory(trace), node, event)
    if (!state) return []
    const description = [`${voter} does not fetch from ${leader}, because it is in the state ${state.role}.`]
    return [linkAt(trace, state.event, { description, details, owner: 'client', source: 'KafkaRaftClient.poll' })]
  }
  const description = [`${voter}’s ${numberedMessage(trace, lost)}${describeMissingFetch(trace, lost, leader)}.`]
  const fault = findFaultOfLoss(trace, lost)
  return [
    linkAt(trace, lost, { description, details, owner: 'world', source: 'the scenario' }),
    ...(fault >= 0 ? [eventLink(trace, fault)] : []),
  ]
}

function describeMissingFetch(trace: Trace, event: EventIndex, leader: string): string {
  switch (kindOf(trace, event)) {
    case MISSED:
      return ` to ${leader} is lost`
    case SENT:
      return ` reaches ${leader} too late, at ${formatMillis(fieldOf(trace, event, 'arrivesAt'))}`
    default:
      return ` waits in ${leader}’s queue during the freeze`
  }
}

/** Explains the origin of an epoch that a node learned from a response. */
function epochReason(trace: Trace, event: EventIndex): CauseLink[] {
  const came = epochOriginOf(trace, event)
  return came < 0 ? [] : [eventLink(trace, came)]
}

/** Explains what a thread in a busy loop has to send and what it is waiting for. */
function busyLoopReasons(trace: Trace, event: EventIndex, { config }: QuorumWorld): CauseLink[] {
  const spin = kindOf(trace, event) === SPIN ? busyLoopOf(trace, event) : undefined
  if (!spin) return []
  const { interval, inFlight } = spin
  const name = subjectAt(trace, event).name
  const due = linkAt(trace, interval.event, {
    description: [`${name} becomes a follower and starts its UpdateRaftVoter timer.`],
    details: ['It must send its voter information to the leader after ', settingCode(config, 'fetchTimeout'), '.'],
    owner: 'setting',
    source: 'FollowerState.hasUpdateVoterPeriodExpired; KafkaRaftClient.shouldSendUpdateVoteRequest',
  })
  const timer = spin.why === 'update voter' ? [due] : []
  if (inFlight < 0) return timer
  const description = [`${name}’s ${numberedMessage(trace, inFlight)} is in flight and blocks the next request.`]
  const details = ['A node sends only one request at a time to each other node.']
  return [
    linkAt(trace, inFlight, { description, details, owner: 'client', source: 'RequestManager.isReady' }),
    ...timer,
  ]
}

/** Explains that the in-flight Fetch held the request slot, so no retry was sent before the fetch timer expired. */
function slotReason(trace: Trace, event: EventIndex, { config }: QuorumWorld): CauseLink[] {
  if (!isFetchTimeout(trace, event)) return []
  const held = findHeldRequestSlot(trace, config, event, findResetBlocker(trace, event))
  if (!held || held.event < 0) return []
  const { name } = subjectAt(trace, event)
  const request = numberedMessage(trace, held.event)
  const details = [
    `${request} times out at ${formatMillis(held.until)} (`,
    settingCode(config, 'requestTimeout'),
    '). No other Fetch can be sent until then.',
  ]
  const source = 'RequestManager.isReady, hasRequestTimedOut'
  if (held.until >= timeOf(trace, event)) {
    const description = [`${name} cannot retry until ${request} times out.`]
    return [linkAt(trace, held.event, { description, details, owner: 'setting', source })]
  }
  const description = [`${name} cannot retry in time, because the retry of ${request} needs a new connection.`]
  return [linkAt(trace, held.event, { description, details, owner: 'client', source: 'NetworkClient.poll' })]
}

/** Explains whether an election was necessary. Applies to the event of its trigger and the event of its start. */
export function describeNecessity(trace: Trace, event: EventIndex, world: QuorumWorld): RichText {
  const election = electionsOf(trace, world).find((each) => each.event === event || each.trigger.event === event)
  if (!election?.old || event === election.old.endEvent) return []
  return [describeElectionReason(trace, election)]
}
