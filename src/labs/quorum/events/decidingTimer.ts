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
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOfRow,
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
} from '../trace/rows.ts'
import { type BusyLoop, busyLoopOf } from './busyLoop.ts'
import { nextCause } from './causes.ts'
import { epochOriginOf } from './epochOrigin.ts'
import { sentRowOf } from './messageSentences.ts'

export function decidedBy(trace: Trace, row: number, world: QuorumWorld): DecidingFactor {
  const own = directDecision(trace, row) ?? timerDecision(trace, row, world)
  if (own) return own
  for (let at = precedingCause(trace, row, world); at >= 0; at = precedingCause(trace, at, world)) {
    const what = kindOf(trace, at)
    if (what === FAULT || what === kind.HAPPENED) return faultDecision(trace, at)
    const found = timerDecision(trace, at, world)
    if (found) return { ...found, description: found.description ?? describeExpiry(trace, at) }
  }
  const by = ruleOf(trace, row)
  return { owner: by.owner, rule: by }
}

/**
 * The cause of an event. If a response raised the node's epoch, this is the event at which the sender entered that
 * epoch.
 */
function precedingCause(trace: Trace, row: number, world: QuorumWorld): number {
  const origin = epochOriginOf(trace, row)
  return origin >= 0 ? origin : nextCause(trace, row, world)
}

/**
 * The rule to show for an event. A fetch timer that EndQuorumEpoch shortened gets that rule instead of the normal
 * timeout rule.
 */
export const displayedRule = (trace: Trace, row: number): Rule =>
  kindOf(trace, row) === kind.ROLE && findShorteningEndEpoch(trace, row) >= 0
    ? ruleByNumber(rule.FETCH_TIMER_SHORTENED)
    : ruleOf(trace, row)

/** For an event that follows from an injected fault or action with no timer in between. */
const faultDecision = (trace: Trace, row: number): DecidingFactor => ({
  owner: 'world',
  rule: ruleOf(trace, row),
})

/** For an event that needs no search of its causes: a lost message, or a rule that names a setting. */
function directDecision(trace: Trace, row: number): DecidingFactor | undefined {
  const what = kindOf(trace, row)
  const by = ruleOf(trace, row)
  if (what === kind.MISSED || (what === kind.SENT && fieldOf(trace, row, 'arrivesAt') === Number.POSITIVE_INFINITY))
    return lossDecision(trace, row)
  return by.setting === undefined || what === kind.ROLE || what === kind.FETCH_TIMER
    ? undefined
    : { owner: by.owner, rule: by }
}

/** For an event that a timer triggered directly. Returns undefined for other events. */
function timerDecision(trace: Trace, row: number, world: QuorumWorld): DecidingFactor | undefined {
  const by = ruleOf(trace, row)
  switch (kindOf(trace, row)) {
    case kind.SENT:
    case kind.TICK:
    case kind.REQUEST_TIMEOUT:
      return by.setting === undefined ? undefined : { owner: by.owner, rule: by }
    case kind.UNPARKED:
      return hasRule(trace, row, rule.FETCH_WAIT_EXPIRED) ? maximumWait(trace, row) : undefined
    case kind.SPIN:
      return busyLoopDecision(trace, row)
    case kind.FETCH_TIMER:
      if (hasRule(trace, row, rule.FETCH_TIMER_SHORTENED))
        return endQuorumEpochDecision(trace, nodeOf(trace, row), causeOf(trace, row), world)
      return { owner: by.owner, rule: by }
    case kind.ROLE: {
      const end = findShorteningEndEpoch(trace, row)
      if (end >= 0) return endQuorumEpochDecision(trace, nodeOf(trace, row), end, world)
      const timer = findExpiredStateTimer(trace, row)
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

function lossDecision(trace: Trace, row: number): DecidingFactor {
  const fault = kindOf(trace, row) === kind.MISSED ? armedByOf(trace, row) : -1
  const isFaults = kindOf(trace, row) === kind.SENT || hasKind(trace, fault, FAULT)
  const lead = isFaults ? 'A fault drops the message' : 'The receiving process is not running'
  return { owner: 'world', rule: ruleOf(trace, row), lead }
}

function maximumWait(trace: Trace, row: number): DecidingFactor {
  const parked = armedByOf(trace, row)
  const wait = parked < 0 ? '' : ` of ${formatMillis(timeOfRow(trace, row) - timeOfRow(trace, parked))}`
  return {
    owner: 'client',
    rule: ruleOf(trace, row),
    lead: `The leader’s fixed maximum wait${wait} for new records decides this`,
  }
}

const busyLoopRules: { readonly [why in BusyLoop['why']]: Rule } = {
  'update voter': ruleByNumber(rule.WAIT_UPDATE_VOTER),
  'fetch timer': ruleByNumber(rule.WAIT_FETCH_TIMER),
  'election timer': ruleByNumber(rule.WAIT_ELECTION),
}

function busyLoopDecision(trace: Trace, row: number): DecidingFactor {
  const why = busyLoopOf(trace, row)?.why ?? 'update voter'
  return { owner: 'setting', rule: busyLoopRules[why] }
}

/** EndQuorumEpoch sets the fetch timer by the node's position in the successor list (endEpochElectionBackoff). */
function endQuorumEpochDecision(trace: Trace, node: number, end: number, world: QuorumWorld): DecidingFactor {
  const sent = sentRowOf(trace, end)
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
function describeExpiry(trace: Trace, row: number): RichText {
  return [
    `${subjectAt(trace, row).name}’s ${expiryText(trace, row)} at `,
    linkedNumber(formatMillis(timeOfRow(trace, row)), row),
    '.',
  ]
}

function expiryText(trace: Trace, row: number): string {
  const timer = kindOf(trace, row) === kind.ROLE ? findExpiredStateTimer(trace, row) : undefined
  if (timer) return `${timer === 'check-quorum' ? 'check-quorum timer' : timer} expired`
  if (kindOf(trace, row) === kind.SENT) return `${messageName(trace, row)} was due`
  return otherExpiries.get(kindOf(trace, row)) ?? 'request timed out'
}

const otherExpiries = new Map<number, string>([
  [kind.TICK, 'BeginQuorumEpoch timer expired'],
  [kind.UNPARKED, 'long poll ended'],
  [kind.FETCH_TIMER, 'fetch timer started'],
  [kind.SPIN, 'busy loop started'],
])
