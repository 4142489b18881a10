// How a group comes to its result: the event that shows it, and the inputs that take part. The words come from the lab's
// explanations.

import type { Statement } from '../../../analysis/results/analysis.ts'
import { findExplanation, type WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import type { LabModel } from '../../../analysis/results/labModel.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { LATENCY } from '../../../base/core/trace/rules.ts'
import { causeOf, type EventIndex, hasRule, kindOf, ruleOf } from '../../../base/core/trace/trace.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { keyInForce, settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT } from '../../../simulation/group/trace/events.ts'
import * as rule from '../../../simulation/group/trace/rules.ts'
import { eventText } from '../../shared/group/events/sentences.ts'
import { restartsAsNewMember, sessionSuspectsOf, suspectsOf } from '../../shared/group/events/suspects.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import { type EventFacts, eventFactsOf, findEndOfInitialDelay, findRunningBatch } from '../explanations/facts.ts'
import * as members from '../explanations/membership.ts'
import * as open from '../explanations/openGaps.ts'
import * as records from '../explanations/records.ts'
import { consumersKeepReading, consumersWaitForEachOther } from '../explanations/stops.ts'
import { needsSeveralBatches } from '../explanations/timeouts.ts'
import { explainWaitEnd, waitsForBatch } from '../explanations/waits.ts'
import type { GroupMeasure } from '../measures.ts'
import { areRebalancesFromTimeouts, usualTimeoutOf } from './groupRun.ts'
import {
  caughtUpAt,
  countWorkingConsumers,
  findGapBehindLag,
  isOverloaded,
  keepsRebalancing,
  usualLagOf,
} from './lag.ts'
import type { Gap } from './metrics.ts'
import { type VariantRun, variantRun } from './variantRun.ts'
import { findEventDecidingGap } from './waits.ts'

/** The fields of a statement, other than its text. */
type Suspicion = Partial<Pick<Statement, 'suspects' | 'about' | 'namesFault'>>

type Reason = Suspicion & {
  /** Absent if the reason is that something does not happen. */
  readonly event?: EventIndex | undefined
  /** Undefined if no entry of the table fits. */
  readonly explanation: WrittenExplanation | undefined
}

const GENERAL_TEXT = 'The partitions wait for the rebalance.'

function reasonOf(measure: GroupMeasure, run: VariantRun): Reason {
  if (measure === 'lagGrowth' || measure === 'lag') return lagReason(run)
  if (measure === 'unread' && run.longestGap) return gapReason(run, run.longestGap)
  if (measure === 'unread')
    return { explanation: { text: 'The consumers are not interrupted by a fault or a rebalance.' } }
  if (measure === 'stopped') return stopReason(run)
  if (measure === 'duplicates') return duplicateReason(run)
  if (measure === 'skipped') return skipReason(run)
  const timeout = usualTimeoutOf(run)
  const isOfTimeouts = measure === 'removals' || areRebalancesFromTimeouts(run)
  if (timeout !== undefined && isOfTimeouts) return waitReason(eventFactsOf(run, timeout))
  return measure === 'removals' ? noTimeoutReason(run) : membershipReason(run)
}

function lagReason(run: VariantRun): Reason {
  const { world, lag, longBatches } = run
  const timeout = usualTimeoutOf(run)
  if (isOverloaded(world)) {
    const explanation = records.groupIsOverloaded(run)
    return { event: timeout ?? longBatches[0], explanation, suspects: loadSuspects(run), about: ['faults'] }
  }
  if (timeout !== undefined && keepsRebalancing(run)) return waitReason(eventFactsOf(run, timeout))
  if (lag > usualLagOf(world)) return remainingLagReason(run)
  const suspects = caughtUpAt(run) === undefined ? [] : ['backlog', 'timePerRecord']
  return { explanation: records.groupKeepsUp(run), suspects }
}

/** More consumers than partitions do not read faster. */
const loadSuspects = ({ world }: VariantRun): string[] => [
  ...(countWorkingConsumers(world) < world.partitions ? ['nodes'] : []),
  ...['timePerRecord', 'recordEvery', 'rate'],
]

/** The group can keep up, but the run ends with a lag. */
function remainingLagReason(run: VariantRun): Reason {
  const gap = findGapBehindLag(run)
  if (gap) return gapReason(run, gap)
  const explanation = records.backlogRemains(run) ?? { text: `${describeProgress(run)}.` }
  return { explanation, suspects: ['backlog', ...loadSuspects(run)] }
}

export const describeProgress = ({ received, lag, trace }: VariantRun): string =>
  `The group processes ${formatNumber(Math.max(0, received - lag - skippedReadingOf(trace).value))} of ${formatCount(received, 'record')}`

function gapReason(run: VariantRun, gap: Gap): Reason {
  const { trace } = run
  const rejected = open.findRejectedJoin(run)
  if (rejected !== undefined)
    return { event: rejected, explanation: open.coordinatorRejectsJoin(run), suspects: [keys.sessionTimeout] }
  if (hasRule(trace, gap.startEvent, rule.NO_COORDINATOR)) return waitReason(eventFactsOf(run, gap.startEvent))
  const event = findEventDecidingGap(trace, gap)
  if (gap.endEvent < 0) return { event, ...openGapReason(run, gap) }
  if (kindOf(trace, event) !== FAULT) return waitReason(eventFactsOf(run, event, gap.from))
  // The chain of causes ends at a fault within the gap, so it does not tell why the gap started.
  const cause = findRunningBatch(run, gap.startEvent) ?? causeOf(trace, gap.startEvent)
  const [[start], [fault]] = [eventText(trace, cause > 0 ? cause : gap.startEvent), eventText(trace, event)]
  return { event, explanation: { text: `${start} ${fault}` }, about: ['faults'] }
}

/** Names the timeout that is still running when the run ends, if the gap waits for one. */
function openGapReason(run: VariantRun, gap: Gap): Reason {
  const ofSession = open.sessionIsStillRunning({ ...run, gap })
  if (ofSession) return { explanation: ofSession, suspects: [keys.sessionTimeout] }
  const ofBatch = open.batchIsStillRunning({ ...run, gap })
  const batchLimit = run.world.behavior.heartbeatThread ? keys.maxPollInterval : keys.sessionTimeout
  if (ofBatch) return { explanation: ofBatch, suspects: [batchLimit] }
  const ofFaults = open.noConsumerIsLeft(run)
  if (ofFaults) return { explanation: ofFaults, about: ['faults'] }
  const general = { text: 'The simulation ends before a consumer reads the partitions again.' }
  return { explanation: open.coordinatorStaysAway(run) ?? general }
}

/** Returns the reason for the wait that ends with the event. By default, the setting of its rule is the suspect. */
function waitReason(facts: EventFacts): Reason {
  const { setting } = ruleOf(facts.trace, facts.event)
  return {
    event: facts.event,
    explanation: explainWaitEnd(facts),
    suspects: setting ? [setting] : [],
    ...suspicionOf(facts),
  }
}

function suspicionOf(facts: EventFacts): Suspicion {
  const { trace, world, event } = facts
  const is = (number: number): boolean => hasRule(trace, event, number)
  const about = ['faults'] as const
  // The text then says how long the batch takes, so the only fault needs no sentence of its own.
  const namesFault = findRunningBatch(facts, event) !== undefined && world.faults.length === 1
  if (is(rule.SKIPPED_POLL_EVENT)) return { suspects: [...suspectsOf('poll timeout', world), 'skipsPollEvent'] }
  if (kindOf(trace, event) === POLL_TIMEOUT) return { suspects: suspectsOf('poll timeout', world), namesFault }
  if (is(rule.SESSION_TIMEOUT)) return sessionSuspicionOf(facts)
  if (is(rule.OWN_SESSION_TIMEOUT)) return { suspects: [keys.sessionTimeout], about }
  if (is(rule.REBALANCE_TIMEOUT)) return { suspects: rebalanceSuspectsOf(facts) }
  if (is(rule.COMMIT_TIMEOUT)) return { suspects: [keys.apiTimeout, keys.autoCommit], about }
  if (is(rule.NO_COORDINATOR)) return { suspects: ['nonBlockingPoll'], about }
  if (waitsForBatch(facts)) return { suspects: suspectsOf('batch', world), about }
  if (is(LATENCY)) return { suspects: ['latency'] }
  return is(rule.SLOW_COMMIT) || kindOf(trace, event) === HEALED ? { about } : {}
}

function sessionSuspicionOf(facts: EventFacts): Suspicion {
  const { trace, world, event, consumer } = facts
  const suspects = sessionSuspectsOf(consumer, world)
  if (hasRule(trace, causeOf(trace, event), rule.REMAIN_IN_GROUP)) return { suspects, about: ['faults'] }
  const batchHoldsHeartbeats = !world.behavior.heartbeatThread && findRunningBatch(facts, event) !== undefined
  return { suspects: batchHoldsHeartbeats ? suspectsOf('poll timeout', world) : suspects }
}

function rebalanceSuspectsOf(facts: EventFacts): string[] {
  if (!needsSeveralBatches(facts)) return [keys.maxPollInterval]
  const ofPolls = suspectsOf('poll timeout', facts.world)
  return [...ofPolls, keys.protocol, keys.assignor, keys.autoCommit, 'rebalanceListener', 'backlog']
}

function stopReason(run: VariantRun): Reason {
  const { trace, world, longestStop } = run
  if (!longestStop) {
    const suspects = world.config.protocol === 'eager' ? [] : [keys.assignor, keys.protocol]
    return { explanation: consumersKeepReading(run), suspects }
  }
  const event = findEventDecidingGap(trace, longestStop)
  if (!hasRule(trace, event, rule.PROCESSING)) return gapReason(run, longestStop)
  return {
    event,
    explanation: consumersWaitForEachOther(eventFactsOf(run, event, longestStop.from)),
    suspects: [keys.assignor, keys.protocol, keys.instanceId, ...suspectsOf('batch', world)],
    about: ['faults'],
  }
}

function skipReason(run: VariantRun): Reason {
  const { value, event } = skippedReadingOf(run.trace)
  const explanation = records.recordsAreSkipped(run)
  return value > 0 ? { event, explanation, suspects: [OFFSET_STORE_KEY], about: ['faults'] } : { explanation }
}

function duplicateReason(run: VariantRun): Reason {
  const { trace, world } = run
  const event = records.findLargestRepeat(run)
  const explanation = records.recordsAreRepeated(run)
  if (event === undefined) return { explanation }
  if (hasRule(trace, event, rule.SINCE_AUTO_COMMIT))
    return { event, explanation, suspects: suspectsOf('auto-commit', world) }
  if (hasRule(trace, event, rule.SINCE_SYNC_COMMIT))
    return { event, explanation, suspects: suspectsOf('sync commit', world) }
  return { event, explanation }
}

function noTimeoutReason(run: VariantRun): Reason {
  const { longBatches, world } = run
  if (longBatches.length === 0 || !world.behavior.heartbeatThread)
    return {
      explanation: members.noTimeoutExpires(run) ?? { text: 'The coordinator does not remove a consumer in this run.' },
    }
  const general = { text: 'A background thread keeps sending heartbeats during a batch.' }
  return {
    event: longBatches[0],
    explanation: members.heartbeatsContinueInBatch(run) ?? general,
    suspects: ['heartbeatThread'],
  }
}

/** Explains the rebalances that consumers cause when they start and close. */
function membershipReason(run: VariantRun): Reason {
  const { rebalances, removals } = run
  if (rebalances.length === 0) {
    const event = members.findStaticReturn(run)
    if (event === undefined) return { explanation: { text: 'The members of the group do not change.' } }
    return { event, explanation: members.staticMemberReturns(run), suspects: [keys.instanceId] }
  }
  const general = { text: 'The group rebalances whenever its members change.' }
  if (removals.length > 0) {
    const explanation = members.membersLeaveAndJoin(run) ?? general
    return { event: rebalances[0], explanation, suspects: [keys.instanceId], about: ['faults'] }
  }
  const ofJoin = members.newMemberJoins(run) ?? general
  const delayEnd = findEndOfInitialDelay(run)
  if (delayEnd === undefined) return { event: rebalances[0], explanation: ofJoin, about: ['faults'] }
  const entries = [members.lateConsumersRebalanceAgain, members.initialDelayCollectsConsumers, members.groupOnlyForms]
  return {
    event: rebalances.length > 1 ? rebalances[1] : delayEnd,
    explanation: findExplanation(entries, run) ?? ofJoin,
    suspects: [keys.initialRebalanceDelay],
  }
}

/** Returns what else can cause a measure than its main reason. */
function otherReasons(measure: GroupMeasure, run: VariantRun): Reason[] {
  const { world, rebalances } = run
  // A group that is too slow falls behind with any timeout.
  if ((measure === 'lag' || measure === 'lagGrowth') && isOverloaded(world) && !keepsRebalancing(run)) return []
  const isWait = measure === 'unread' || measure === 'stopped'
  const timeout = usualTimeoutOf(run)
  const reasons: Reason[] = timeout === undefined ? [] : [waitReason(eventFactsOf(run, timeout))]
  const suspect = (text: string, suspects: readonly string[]): void => {
    reasons.push({ explanation: { text }, suspects })
  }
  if (restartsAsNewMember(world))
    suspect('A consumer that restarts joins as a new member.', suspectsOf('restart', world))
  if (run.longestStop) reasons.push(stopReason(run))
  if (isWait && rebalances.length > 0 && world.timePerRecord > 0)
    suspect('A rebalance waits until each consumer has finished its batch.', suspectsOf('batch', world))
  if (measure === 'unread' && world.consumers[0]?.instance !== undefined)
    suspect('A static member keeps its partitions until it returns or its session expires.', [keys.instanceId])
  if (measure === 'rebalances' && world.config.protocol === 'cooperative')
    suspect('A cooperative group needs two rebalances to move a partition.', [keys.assignor])
  if (measure === 'lag') suspect('The simulation ends before the group has caught up.', loadSuspects(run))
  return reasons
}

/** A reason gives one statement for each of its suspects, and one without a cause. */
export const statements: LabModel['statements'] = (trace, scenario, id) => {
  const [run, measure] = [variantRun(trace, scenario, 0), id as GroupMeasure]
  const reasons = [reasonOf(measure, run), ...otherReasons(measure, run)]
  return reasons.flatMap(({ explanation, suspects = [], about, namesFault = false }) => {
    const general: Statement = { suspects: [], text: [explanation?.text ?? GENERAL_TEXT], namesFault }
    const named = suspects.map((suspect): Statement => {
      const setting = settingValue(scenario, 0, keyInForce(suspect, run.world))
      return { ...general, suspects: [setting?.key ?? suspect] }
    })
    return about ? [...named, { ...general, about }, general] : [...named, general]
  })
}

export const keyEvent: Required<LabModel>['keyEvent'] = (trace, scenario, variant, measure) =>
  reasonOf(measure as GroupMeasure, variantRun(trace, scenario, variant)).event
