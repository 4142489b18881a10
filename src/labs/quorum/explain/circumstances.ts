// Conditions that contributed to an event but are not in its chain of causes.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { code, linkedNumber, type RichTextParts } from '../../../core/text/richText.ts'
import { FAULT } from '../../../core/trace/eventKinds.ts'
import { armedByOf, fieldOf, kindOf, subjectOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { subjectAt, wordAt } from '../../../results/names.ts'
import type { CauseLink } from '../../../results/result.ts'
import { electionsOf } from '../results/elections.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { MISSED, SENT, SPIN } from '../trace/events.ts'
import { busyLoopOf } from './busyLoop.ts'
import { checkQuorumFailureOf, type MissingVoter } from './checkQuorum.ts'
import { epochOriginOf } from './epochOrigin.ts'
import { expiredTimerOf, isReceivedMessage, raftNodeName, shortenedBy } from './events.ts'
import { heldSlot } from './heldRequestSlot.ts'
import { resetBlockerOf } from './missingReset.ts'
import { sentence } from './sentences.ts'

const asReason = (
  trace: Trace,
  row: number,
  says: RichTextParts,
  owner: CauseLink['owner'],
  source: string,
): CauseLink => ({
  row,
  at: timeOfRow(trace, row),
  says,
  source,
  owner,
  link: 'happened',
})

/**
 * Additional reasons for an event: a blocked request, a BeginQuorumEpoch without effect, missing voters, a busy loop,
 * the origin of an epoch.
 */
export const contributingReasons = (trace: Trace, row: number, world: QuorumWorld): CauseLink[] => [
  ...slotReason(trace, row, world),
  ...beginQuorumEpochReason(trace, row),
  ...checkQuorumReasons(trace, row, world),
  ...busyLoopReasons(trace, row, world),
  ...epochReason(trace, row),
]

/** Whether a fetch timer expired that EndQuorumEpoch had not shortened. */
const isFetchTimeout = (trace: Trace, row: number): boolean =>
  expiredTimerOf(trace, row) === 'fetch timer' && shortenedBy(trace, row) < 0

/** Points out a BeginQuorumEpoch that arrived but did not reset the fetch timer. */
function beginQuorumEpochReason(trace: Trace, row: number): CauseLink[] {
  const armedBy = isFetchTimeout(trace, row) ? armedByOf(trace, row) : -1
  for (let at = row - 1; armedBy >= 0 && at > armedBy; at--) {
    if (!isReceivedMessage(trace, at) || subjectOf(trace, at) !== subjectOf(trace, row)) continue
    if (wordAt(trace, at, 0) !== 'BeginQuorumEpoch') continue
    const says = `${raftNodeName(trace, fieldOf(trace, at, 1))}'s BeginQuorumEpoch came at ${formatMillis(timeOfRow(trace, at))}: it resets no fetch timer.`
    return [asReason(trace, at, [says], 'client', 'FollowerState.resetFetchTimeoutForSuccessfulFetch')]
  }
  return []
}

/** Lists which voters did and did not fetch before the check-quorum timer expired. */
function checkQuorumReasons(trace: Trace, row: number, world: QuorumWorld): CauseLink[] {
  const armedBy = expiredTimerOf(trace, row) === 'check-quorum' ? armedByOf(trace, row) : -1
  if (armedBy < 0) return []
  const { needed, came, missed } = checkQuorumFailureOf(trace, row, world)
  const name = subjectAt(trace, row).name
  const since =
    timeOfRow(trace, armedBy) === 0 ? 'from the start on' : `after ${formatMillis(timeOfRow(trace, armedBy))}`
  const who =
    came.length > 0
      ? `${came.length < 2 ? 'only ' : ''}${formatList(came.map((node) => raftNodeName(trace, node)))}`
      : 'none'
  const says: RichTextParts = [
    `${name} needs a Fetch of ${formatCount(needed, 'other voter')} within 1.5 × `,
    code(`${FETCH} = ${formatNumber(world.config.fetchTimeout)}`),
    `: ${since} ${came.length > 0 ? `${who} sent one that came` : 'none came'}.`,
  ]
  const source = 'LeaderState.updateCheckQuorumForFollowingVoter, timeUntilCheckQuorumExpires'
  return [
    ...missed.flatMap((each) => missingVoterReasons(trace, row, each)),
    { ...asReason(trace, armedBy, says, 'setting', source), link: 'armed' },
  ]
}

/** Explains what happened to a voter's Fetches and which fault caused it. */
function missingVoterReasons(trace: Trace, row: number, { node, heard, lost }: MissingVoter): CauseLink[] {
  const [leader, voter] = [subjectAt(trace, row).name, raftNodeName(trace, node)]
  const last =
    heard < 0
      ? `${leader} never heard a Fetch of ${voter}`
      : `${leader} last heard one at ${formatMillis(timeOfRow(trace, heard))}`
  if (lost < 0) {
    const state = stateBefore(quorumHistory(trace), node, row)
    const says = `${voter} sent ${leader} no Fetch${state ? ` as ${state.role}` : ''}: ${last}.`
    return state ? [asReason(trace, state.row, [says], 'client', 'KafkaRaftClient.poll')] : []
  }
  const isLost = kindOf(trace, lost) === MISSED
  const says = `${voter}'s ${wordAt(trace, lost, 0)} ${fieldOf(trace, lost, 2)}${describeMissingFetch(trace, lost, leader)}`
  const fault = isLost ? armedByOf(trace, lost) : -1
  return [
    asReason(trace, lost, [`${says}: ${last}.`], 'world', 'the scenario'),
    ...(fault >= 0 && kindOf(trace, fault) === FAULT
      ? [asReason(trace, fault, [`Your fault: ${sentence(trace, fault)}`], 'world', 'the scenario')]
      : []),
  ]
}

function describeMissingFetch(trace: Trace, row: number, leader: string): string {
  switch (kindOf(trace, row)) {
    case MISSED:
      return ` to ${leader} is lost`
    case SENT:
      return ` comes to ${leader} at ${formatMillis(fieldOf(trace, row, 5))}, too late`
    default:
      return ` lay in ${leader}'s inbox during its pause`
  }
}

/** Explains the origin of an epoch that a node learned from a response. */
function epochReason(trace: Trace, row: number): CauseLink[] {
  const came = epochOriginOf(trace, row)
  return came < 0 ? [] : [asReason(trace, came, [sentence(trace, came)], 'setting', 'QuorumState')]
}

/** Explains what a thread in a busy loop has to send and what it is waiting for. */
function busyLoopReasons(trace: Trace, row: number, { config }: QuorumWorld): CauseLink[] {
  const spin = kindOf(trace, row) === SPIN ? busyLoopOf(trace, row) : undefined
  if (!spin) return []
  const { stay, inFlight } = spin
  const name = subjectAt(trace, row).name
  const f = code(`${FETCH} = ${formatNumber(config.fetchTimeout)}`)
  const due: CauseLink[] =
    spin.why === 'update voter'
      ? [
          asReason(
            trace,
            stay.row,
            [
              `${name} has to tell ${raftNodeName(trace, stay.leader)} of its voter entry, by UpdateRaftVoter, `,
              f,
              ' after it began to follow.',
            ],
            'setting',
            'FollowerState.hasUpdateVoterPeriodExpired; KafkaRaftClient.shouldSendUpdateVoteRequest',
          ),
        ]
      : []
  if (inFlight < 0) return due
  const slot = `${name}'s ${wordAt(trace, inFlight, 0)} ${fieldOf(trace, inFlight, 2)} is in flight: there is one slot a node, and nothing else goes out before its answer.`
  return [asReason(trace, inFlight, [slot], 'client', 'RequestManager.isReady'), ...due]
}

const FETCH = 'controller.quorum.fetch.timeout.ms'

/** Explains that the in-flight Fetch held the request slot, so no retry was sent before the fetch timer expired. */
function slotReason(trace: Trace, row: number, { config, behavior }: QuorumWorld): CauseLink[] {
  if (!isFetchTimeout(trace, row)) return []
  const held = heldSlot(trace, config, row, resetBlockerOf(trace, row))
  if (!held || held.row < 0) return []
  const what = `${subjectAt(trace, row).name}'s Fetch ${fieldOf(trace, held.row, 2)}`
  const q = [code(`controller.quorum.request.timeout.ms = ${formatNumber(config.requestTimeout)}`)]
  const until = linkedNumber(formatMillis(held.until), held.row)
  const source = 'RequestManager.isReady, hasRequestTimedOut'
  if (held.until >= timeOfRow(trace, row))
    return [
      asReason(
        trace,
        held.row,
        [`${what} holds its slot until `, until, ' (', ...q, '): no other Fetch goes out before.'],
        'setting',
        source,
      ),
    ]
  const why =
    behavior.requestSlots === 'by id'
      ? 'nothing wakes the raft thread for it'
      : 'no other Fetch went out in time all the same'
  return [
    asReason(trace, held.row, [`${what} held its slot until `, until, ' (', ...q, `), and ${why}.`], 'client', source),
  ]
}

/** The source shown for conclusions that come from neither Kafka nor the scenario. */
const ANALYSIS_SOURCE = 'judged from the run: who led, ran and could be reached'

/** Explains whether an election was necessary. Applies to the row of its trigger and the row of its start. */
export function electionNecessityReason(trace: Trace, row: number, world: QuorumWorld): CauseLink[] {
  const election = electionsOf(trace, world).find((each) => each.row === row || each.trigger.row === row)
  const { old, need } = election ?? {}
  if (!election || !old) return []
  const at = formatMillis(election.trigger.at)
  const name = raftNodeName(trace, old.node)
  const told = (told: number, says: string): CauseLink[] => [asReason(trace, told, [says], 'world', ANALYSIS_SOURCE)]
  switch (need) {
    case 'needless': {
      const paused = quorumHistory(trace)
        .of(old.node)
        .outs.some(({ to }) => to <= election.trigger.at)
      const ran = `${paused ? 'ran again' : 'ran'}, was ${paused ? 'no longer' : 'not'} paused`
      return told(
        old.row,
        `Needless: at ${at} ${name} led epoch ${old.epoch}, ${ran}, and had both directions open to a majority of the voters.`,
      )
    }
    case 'deposed':
    case 'gave up': {
      const how = need === 'deposed' ? 'had stepped down' : 'had resigned, by its check-quorum'
      return row === old.endRow
        ? []
        : told(
            old.endRow,
            `Needed, to repair: ${name} ${how} at ${formatMillis(old.to)}, and nobody led when the timer fired.`,
          )
    }
    default:
      return []
  }
}
