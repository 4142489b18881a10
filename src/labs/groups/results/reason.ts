// Why a run has its figure: one sentence, the event that shows it, and the setting that decides.

import { formatDuration } from '../../../core/text/duration.ts'
import { capitalize, formatCount } from '../../../core/text/grammar.ts'
import { letterOf } from '../../../core/text/letter.ts'
import { code, type RichTextParts } from '../../../core/text/richText.ts'
import { FAULT, HEALED } from '../../../core/trace/eventKinds.ts'
import { LATENCY } from '../../../core/trace/rules.ts'
import {
  causeOf,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../core/trace/trace.ts'
import { settingValue } from '../../../results/settingValue.ts'
import { hasRule, lowerFirst, nameAt } from '../explain/rows.ts'
import { eventText } from '../explain/sentences.ts'
import { keyInForce, settingKeys as keys } from '../scenario/settingKeys.ts'
import { POLL_TIMEOUT, STATE } from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import { decidingRowOf } from './decidingEvent.ts'
import { formatTime, type Measure } from './measures.ts'
import type { Gap } from './metrics.ts'
import type { VariantRun } from './variantRun.ts'

export type Reason = {
  /** Absent if the reason is that something does not happen. */
  readonly row?: number | undefined
  /** A sentence without its period. */
  readonly says: string
  /** The settings that matter, the deciding one first. */
  readonly settings?: readonly string[]
}

const sessionKeys = [keys.sessionTimeout, keys.heartbeatInterval]
const pollKeys = [keys.maxPollInterval, keys.maxPollRecords]

/** If a timeout expires only in `other`, the reason for a count is that it does not expire in `run`. */
export function reasonOf(measure: Measure, run: VariantRun, other = run): Reason {
  if (measure === 'unread')
    return run.longestGap ? gapReason(run, run.longestGap) : { says: 'No fault or rebalance interrupts the consumers' }
  if (measure === 'stopped') return stopReason(run)
  if (measure === 'duplicates') return duplicateReason(run)
  // A timeout accounts for 2 rebalances if the consumer returns. It is the reason if that is at least half of them.
  const isMostlyTimeouts = measure === 'removals' || 4 * run.timeouts.length >= run.rebalances.length
  if (run.timeouts.length > 0) return isMostlyTimeouts ? waitReason(run, run.timeouts[0]) : membershipReason(run)
  const isContrast = other.timeouts.length > 0 && run.rebalances.length < other.rebalances.length
  return measure === 'removals' || isContrast ? noTimeoutReason(run, other) : membershipReason(run)
}

function gapReason(run: VariantRun, gap: Gap): Reason {
  const [rejected] = run.world.rejectsSession ? rowsWithRule(run.trace, rule.SESSION_LIMITS) : []
  if (rejected !== undefined)
    return { row: rejected, says: 'Every join fails with INVALID_SESSION_TIMEOUT', settings: [keys.sessionTimeout] }
  const row = decidingRowOf(run.trace, gap)
  if (gap.endRow < 0) return { row, ...openGapReason(run, gap) }
  if (kindOf(run.trace, row) !== FAULT) return waitReason(run, row)
  // The chain of causes ends at a fault within the gap, so it does not tell why the gap started.
  const start = causeOf(run.trace, gap.startRow)
  const batch = describeBatchAt(run, gap.startRow)
  const first = batch
    ? `${nameAt(run.trace, gap.startRow)} ${batch}`
    : clauseOf(run.trace, start > 0 ? start : gap.startRow)
  return { row, says: capitalize(`${first}, and then ${clauseOf(run.trace, row)}`) }
}

/** Names the timeout that is still running when the run ends, if the gap waits for one. */
function openGapReason(run: VariantRun, { consumer, from, startRow }: Gap): Reason {
  const { trace, world } = run
  const who = nameAt(trace, startRow)
  const faults = world.faults.filter(
    (fault) => fault.consumer === consumer && fault.at < trace.until && fault.until > from,
  )
  if ([...run.removals, ...run.pollTimeouts].every((row) => row < startRow)) {
    if (faults.some(({ kind, until }) => ['crash', 'pause', 'cut link'].includes(kind) && until >= trace.until))
      return { says: `The run ends before the session of ${who} times out`, settings: [keys.sessionTimeout] }
    if (describeBatchAt(run, startRow, trace.until) && faults.every(({ kind }) => kind !== 'crash'))
      return {
        says: `The run ends before ${who} finishes its batch or times out`,
        settings: [world.behavior.heartbeatThread ? keys.maxPollInterval : keys.sessionTimeout],
      }
  }
  return { says: 'The run ends before a consumer reads the partitions again' }
}

const clauseOf = (trace: Trace, row: number): string => lowerFirst(eventText(trace, row)[0]).slice(0, -1)

const faultEnds: { readonly [kind: string]: string | undefined } = {
  pause: 'resumes',
  'cut link': 'is reachable again',
  'slow link': 'is reachable again',
}

/** Describes the wait that ends at `row`. */
function waitReason(run: VariantRun, row: number): Reason {
  const { trace } = run
  const who = nameAt(trace, row)
  const { setting } = ruleOf(trace, row)
  const reason = (says: string, settings = setting ? [setting] : []): Reason => ({
    row,
    says: capitalize(says),
    settings,
  })
  const is = (number: number): boolean => hasRule(trace, row, number)
  const batch = describeBatchAt(run, row)
  const isStatic = run.world.consumers.some(({ instance }) => instance !== undefined)
  if (kindOf(trace, row) === POLL_TIMEOUT)
    return reason(
      `${who} ${batch ?? 'does not poll in time'} and ${isStatic ? 'stops its heartbeats' : 'leaves the group'}`,
      pollKeys,
    )
  if (is(rule.SESSION_TIMEOUT))
    return batch && !run.world.behavior.heartbeatThread
      ? reason(`${who} sends no heartbeats during a batch`)
      : reason(`${who} is removed for missing heartbeats`, sessionKeys)
  if (is(rule.REBALANCE_TIMEOUT)) return reason('A member does not respond to a rebalance in time')
  if (is(rule.PROCESSING) || is(rule.BATCH_SIZE)) return reason(`${who} ${batch ?? 'has to finish its batch first'}`)
  if (is(rule.HEARTBEAT_INTERVAL)) return reason('Consumers learn of a rebalance only with their next heartbeat')
  if (is(rule.INITIAL_DELAY)) return reason('The first rebalance waits for more consumers')
  if (is(rule.ASSIGNMENT_INTERVAL)) return reason('The coordinator computes at most 1 assignment per second')
  if (is(rule.SLOW_COMMIT)) return reason(`${who} waits in commitSync() on a slow link`)
  if (is(LATENCY)) return reason('The rebalance waits for messages on the network')
  if (kindOf(trace, row) !== HEALED) return reason('The partitions wait for the rebalance')
  const fault = wordAt(trace, row, 'what')
  if (fault === 'move coordinator') return reason('The group waits for its new coordinator')
  return reason(`The partitions wait until ${who} ${faultEnds[fault] ?? 'has restarted'}`)
}

/** Describes the long batch that the consumer of `row` has started by then, if it lasts until `at` ms. */
function describeBatchAt(
  { trace, longBatches }: VariantRun,
  row: number,
  at = timeOfRow(trace, row),
): string | undefined {
  const batch = longBatches.findLast((each) => each < row && subjectOf(trace, each) === subjectOf(trace, row))
  if (batch === undefined) return undefined
  const takes = fieldOf(trace, batch, 'takes')
  if (timeOfRow(trace, batch) + takes < at) return undefined
  return Number.isFinite(takes) ? `needs ${formatDuration(takes)} for one batch` : 'never finishes its batch'
}

function stopReason(run: VariantRun): Reason {
  if (run.world.config.protocol !== 'eager') return { says: 'Consumers keep the partitions that do not move' }
  if (!run.longestStop) return { says: 'No consumer waits for a rebalance' }
  const reason = gapReason(run, run.longestStop)
  const row = decidingRowOf(run.trace, run.longestStop)
  if (!hasRule(run.trace, row, rule.PROCESSING)) return reason
  return {
    row: causeOf(run.trace, run.longestStop.startRow),
    says: `Consumers revoke all partitions and wait for ${nameAt(run.trace, row)} to finish its batch`,
  }
}

function duplicateReason({ trace, repeats }: VariantRun): Reason {
  if (repeats.length === 0) return { says: 'No consumer takes over records that were processed but not committed' }
  const row = repeats.reduce((most, each) =>
    fieldOf(trace, each, 'records') > fieldOf(trace, most, 'records') ? each : most,
  )
  if (hasRule(trace, row, rule.SINCE_AUTO_COMMIT))
    return {
      row,
      says: 'The next owner repeats all records since the last auto-commit',
      settings: [keys.autoCommitInterval],
    }
  return hasRule(trace, row, rule.SINCE_SYNC_COMMIT)
    ? { row, says: 'Only the uncommitted batch is repeated' }
    : { row, says: 'A consumer processes records before it learns that it was removed' }
}

function noTimeoutReason(run: VariantRun, other: VariantRun): Reason {
  if (run.pollTimeouts.length === 0 && other.pollTimeouts.length > 0)
    return { says: 'Every poll is in time', settings: pollKeys }
  if (run.longBatches.length > 0 && run.world.behavior.heartbeatThread)
    return { row: run.longBatches[0], says: 'A background thread keeps sending heartbeats' }
  return { says: 'No session times out', settings: sessionKeys }
}

/** Explains the rebalances that consumers cause when they start and close. */
function membershipReason({ trace, rebalances, removals }: VariantRun): Reason {
  if (rebalances.length === 0) {
    const [row] = rowsWithRule(trace, rule.STATIC_RETURN)
    return row === undefined
      ? { says: 'The members of the group do not change' }
      : { row, says: 'The partitions of a static member wait for its return', settings: [keys.sessionTimeout] }
  }
  if (removals.length > 0) return { row: rebalances[0], says: 'Leaving and joining each start a rebalance' }
  const [delayed] = rowsWithRule(trace, rule.INITIAL_DELAY).filter(
    (row) => kindOf(trace, row) === STATE && wordAt(trace, row, 'state') === 'CompletingRebalance',
  )
  if (delayed === undefined) return { row: rebalances[0], says: 'The group rebalances when a consumer joins' }
  if (rebalances.length > 1)
    return { row: rebalances[1], says: 'Late consumers start new rebalances', settings: [keys.initialRebalanceDelay] }
  const wait = formatTime(timeOfRow(trace, delayed) - timeOfRow(trace, rebalances[0]))
  const members = formatCount(fieldOf(trace, delayed, 'members'), 'consumer')
  return { row: delayed, says: `Nobody reads for ${wait} while the group waits for ${members}` }
}

function rowsWithRule(trace: Trace, number: number): readonly number[] {
  const rows: number[] = []
  for (let row = 0; row < trace.rows; row++) if (hasRule(trace, row, number)) rows.push(row)
  return rows
}

/** The first of a reason's settings whose value differs in `other`, or else the deciding one, as `key=value`. */
function settingOf({ settings = [] }: Reason, run: VariantRun, other: VariantRun): string | undefined {
  const find = (key: string, { scenario, variant, world }: VariantRun) =>
    settingValue(scenario, variant, keyInForce(key, world))
  const differing = settings.find((key) => find(key, run)?.value !== find(key, other)?.value)
  // The heartbeat interval explains why a session times out in only one run, but not how long that takes.
  const isContrast = run.timeouts.length > 0 !== other.timeouts.length > 0
  const key = (isContrast && differing) || settings.at(0)
  const found = key === undefined ? undefined : find(key, run)
  return found && `${found.key}=${found.value}`
}

const sentence = (says: string, setting: string | undefined): RichTextParts =>
  setting ? [`${says} (`, code(setting), ').'] : [`${says}.`]

/** The reasons of one or two runs in one line. What they share is said once. */
export function describeReasons(measure: Measure, a: VariantRun, b = a): RichTextParts {
  const [ofA, ofB] = [reasonOf(measure, a, b), reasonOf(measure, b, a)]
  const [inA, inB] = [settingOf(ofA, a, b), settingOf(ofB, b, a)]
  const [letterA, letterB] = [letterOf(a.variant), letterOf(b.variant)]
  if (ofA.says === ofB.says && inA === inB) return sentence(ofA.says, inA)
  if (ofA.says === ofB.says && inA && inB)
    return [`${ofA.says}: `, code(inA), ` in ${letterA}, `, code(inB), ` in ${letterB}.`]
  return [`${letterA}: `, ...sentence(ofA.says, inA), ` ${letterB}: `, ...sentence(ofB.says, inB)]
}
