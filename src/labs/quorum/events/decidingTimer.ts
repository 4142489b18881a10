// Finds the timer that decided when an event happened: the last one that expired in its chain of causes.

import type { DecidingFactor } from '../../../analysis/results/result.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { linkedNumber, type RichText } from '../../../base/core/text/richText.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { type Rule, ruleByNumber } from '../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { settingCode } from '../../../simulation/quorum/input/settingKeys.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import * as rule from '../../../simulation/quorum/trace/rules.ts'
import {
  findExpiredStateTimer,
  findShorteningEndEpoch,
  messageName,
  nodeOf,
  raftNodeName,
  type StateTimer,
} from '../trace/queries.ts'
import { type BusyLoop, busyLoopOf } from './busyLoop.ts'
import { nextCause } from './causes.ts'
import { epochOriginOf } from './epochOrigin.ts'
import { sentEventOf } from './messageSentences.ts'

export function decidedBy(trace: Trace, event: EventIndex, world: QuorumWorld): DecidingFactor {
  const own = directDecision(trace, event) ?? timerDecision(trace, event, world)
  if (own) return own
  for (let at = precedingCause(trace, event, world); at >= 0; at = precedingCause(trace, at, world)) {
    const what = kindOf(trace, at)
    if (what === FAULT || what === kind.HAPPENED) return faultDecision(trace, at)
    const found = timerDecision(trace, at, world)
    if (found) return { ...found, description: found.description ?? describeExpiry(trace, at) }
  }
  const by = ruleOf(trace, event)
  return { owner: by.owner, rule: by }
}

/**
 * The cause of an event. If a response raised the node's epoch, this is the event at which the sender entered that
 * epoch.
 */
function precedingCause(trace: Trace, event: EventIndex, world: QuorumWorld): number {
  const origin = epochOriginOf(trace, event)
  return origin >= 0 ? origin : nextCause(trace, event, world)
}

/**
 * The rule to show for an event. A fetch timer that EndQuorumEpoch shortened gets that rule instead of the normal
 * timeout rule.
 */
export const displayedRule = (trace: Trace, event: EventIndex): Rule =>
  kindOf(trace, event) === kind.ROLE && findShorteningEndEpoch(trace, event) >= 0
    ? ruleByNumber(rule.FETCH_TIMER_SHORTENED)
    : ruleOf(trace, event)

/** For an event that follows from an injected fault or action with no timer in between. */
const faultDecision = (trace: Trace, event: EventIndex): DecidingFactor => ({
  owner: 'world',
  rule: ruleOf(trace, event),
})

/** For an event that needs no search of its causes: a lost message, or a rule that names a setting. */
function directDecision(trace: Trace, event: EventIndex): DecidingFactor | undefined {
  const what = kindOf(trace, event)
  const by = ruleOf(trace, event)
  if (what === kind.MISSED || (what === kind.SENT && fieldOf(trace, event, 'arrivesAt') === Number.POSITIVE_INFINITY))
    return lossDecision(trace, event)
  return by.setting === undefined || what === kind.ROLE || what === kind.FETCH_TIMER
    ? undefined
    : { owner: by.owner, rule: by }
}

/** For an event that a timer triggered directly. Returns undefined for other events. */
function timerDecision(trace: Trace, event: EventIndex, world: QuorumWorld): DecidingFactor | undefined {
  const by = ruleOf(trace, event)
  switch (kindOf(trace, event)) {
    case kind.SENT:
    case kind.TICK:
    case kind.REQUEST_TIMEOUT:
    case kind.DISCONNECTED:
      return by.setting === undefined ? undefined : { owner: by.owner, rule: by }
    case kind.UNPARKED:
      return hasRule(trace, event, rule.FETCH_WAIT_EXPIRED) ? maximumWait(trace, event) : undefined
    case kind.SPIN:
      return busyLoopDecision(trace, event)
    case kind.FETCH_TIMER:
      if (hasRule(trace, event, rule.FETCH_TIMER_SHORTENED))
        return endQuorumEpochDecision(trace, nodeOf(trace, event), causeOf(trace, event), world)
      return { owner: by.owner, rule: by }
    case kind.ROLE: {
      const end = findShorteningEndEpoch(trace, event)
      if (end >= 0) return endQuorumEpochDecision(trace, nodeOf(trace, event), end, world)
      const timer = findExpiredStateTimer(trace, event)
      return timer === undefined
        ? undefined
        : { owner: 'setting', rule: by.setting === undefined ? expiryRules[timer] : by }
    }
    default:
      return undefined
  }
}

const expiryRules: { readonly [timer in StateTimer]: Rule } = {
  'fetch timer': ruleByNumber(rule.FETCH_TIMED_OUT),
  'election timer': ruleByNumber(rule.ELECTION_TIMED_OUT),
  backoff: ruleByNumber(rule.BACKED_OFF),
  'check-quorum': ruleByNumber(rule.CHECK_QUORUM_EXPIRED),
}

function lossDecision(trace: Trace, event: EventIndex): DecidingFactor {
  const fault = kindOf(trace, event) === kind.MISSED ? armedByOf(trace, event) : -1
  const isFaults = kindOf(trace, event) === kind.SENT || hasKind(trace, fault, FAULT)
  const lead = isFaults ? 'A fault drops the message' : 'The receiving process is not running'
  return { owner: 'world', rule: ruleOf(trace, event), lead }
}

function maximumWait(trace: Trace, event: EventIndex): DecidingFactor {
  const parked = armedByOf(trace, event)
  const wait = parked < 0 ? '' : ` of ${formatMillis(timeOf(trace, event) - timeOf(trace, parked))}`
  return {
    owner: 'client',
    rule: ruleOf(trace, event),
    lead: `The leader’s fixed maximum wait${wait} for new records decides this`,
  }
}

const busyLoopRules: { readonly [why in BusyLoop['why']]: Rule } = {
  'update voter': ruleByNumber(rule.WAIT_UPDATE_VOTER),
  'fetch timer': ruleByNumber(rule.WAIT_FETCH_TIMER),
  'election timer': ruleByNumber(rule.WAIT_ELECTION),
}

function busyLoopDecision(trace: Trace, event: EventIndex): DecidingFactor {
  const why = busyLoopOf(trace, event)?.why ?? 'update voter'
  return { owner: 'setting', rule: busyLoopRules[why] }
}

/** EndQuorumEpoch sets the fetch timer by the node's position in the successor list (endEpochElectionBackoff). */
function endQuorumEpochDecision(trace: Trace, node: number, end: number, world: QuorumWorld): DecidingFactor {
  const sent = sentEventOf(trace, end)
  const successors = sent < 0 ? [] : restFieldsOf(trace, sent)
  const waits = successors.map(
    (successor, place) =>
      `${formatMillis(successorBackoff(place, successors.length, world))} for ${raftNodeName(trace, successor)}`,
  )
  const place = successors.indexOf(node)
  const max = settingCode(world.config, 'electionBackoffMax')
  return {
    owner: place === 0 ? 'client' : 'setting',
    rule: ruleByNumber(rule.FETCH_TIMER_SHORTENED),
    lead: describeSuccessorPlace(raftNodeName(trace, node), place, successors.length),
    description: waits.length > 0 ? [`It sets the fetch timer to ${formatList(waits)}, based on `, max, '.'] : [],
  }
}

/** Says where EndQuorumEpoch lists a node. `place` is 0 for the first successor, and -1 for a node that is not listed. */
function describeSuccessorPlace(name: string, place: number, successorCount: number): string {
  if (place < 0) return `EndQuorumEpoch does not name ${name} as a successor`
  if (place === 0) return `EndQuorumEpoch names ${name} as the first successor, which does not wait`
  return `EndQuorumEpoch names ${name} as successor ${place + 1} of ${successorCount}`
}

/**
 * In ms. The first successor does not wait. After the second, the backoff doubles with each position, up to the
 * maximum.
 */
function successorBackoff(place: number, count: number, { config }: QuorumWorld): number {
  const max = config.electionBackoffMax
  return place === 0 ? 0 : Math.min(max, (max >> (count - 1)) << (place - 1))
}

/** Describes the expired timer that indirectly caused an event. */
function describeExpiry(trace: Trace, event: EventIndex): RichText {
  return [
    `${subjectAt(trace, event).name}’s ${expiryText(trace, event)} at `,
    linkedNumber(formatMillis(timeOf(trace, event)), event),
    '.',
  ]
}

function expiryText(trace: Trace, event: EventIndex): string {
  const timer = kindOf(trace, event) === kind.ROLE ? findExpiredStateTimer(trace, event) : undefined
  if (timer) return `${timer === 'check-quorum' ? 'check-quorum timer' : timer} expired`
  if (kindOf(trace, event) === kind.SENT) return `${messageName(trace, event)} was due`
  return otherExpiries.get(kindOf(trace, event)) ?? 'request timed out'
}

const otherExpiries = new Map<number, string>([
  [kind.TICK, 'BeginQuorumEpoch timer expired'],
  [kind.UNPARKED, 'long poll ended'],
  [kind.FETCH_TIMER, 'fetch timer started'],
  [kind.SPIN, 'busy loop started'],
])
