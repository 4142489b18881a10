// The written explanations of a group's run. A wait is explained by the event that ends its largest portion, and a count by
// its most frequent cause. `byMeasure` at the end lists the entries of each measure.

import type { Portion } from '../../../analysis/results/explanations/makeup.ts'
import type { MeasureExplanations, PortionExplanations } from '../../../analysis/results/explanations/table.ts'
import {
  type ComparedKeys,
  type ExplanationEntry,
  type ExplanationTable,
  findExplanation,
  firstOf,
  type WrittenExplanation,
  withConclusion,
} from '../../../analysis/results/explanations/table.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { type EventIndex, hasKind, hasRule, ruleOf } from '../../../base/core/trace/trace.ts'
import { settingOf } from '../../../base/kafka/settings/settings.ts'
import { keyInForce, settingKeys } from '../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT, REMOVED } from '../../../simulation/group/trace/events.ts'
import { NO_COORDINATOR, PREFETCHED } from '../../../simulation/group/trace/rules.ts'
import { nameAt } from '../../shared/group/events/queries.ts'
import { withShareOfRepeats } from '../../shared/group/repeatedRecords.ts'
import type { GroupMeasure } from '../measures.ts'
import { type GroupRun, usualTimeoutOf } from '../results/groupRun.ts'
import { findGapBehindLag, isOverloaded, keepsRebalancing } from '../results/lag.ts'
import type { Gap } from '../results/metrics.ts'
import { variantRun } from '../results/variantRun.ts'
import { findEventDecidingGap } from '../results/waits.ts'
import { type GroupEpisode, LEAVE, listEpisodes, START } from './episodes.ts'
import { type EventFacts, eventFactsOf, type GroupEntry, type ReleaseFacts, waitFactsOf } from './facts.ts'
import * as members from './membership.ts'
import * as open from './openGaps.ts'
import * as records from './records.ts'
import { consumerNeverJoins, consumersKeepReading, consumersWaitForEachOther } from './stops.ts'
import { timeoutEndsMembership } from './timeouts.ts'
import { explainWaitEnd, heartbeatIntervalActs, rebalanceWaitsForBatches } from './waits.ts'

type MeasuredRun = ReleaseFacts & ComparedKeys & { readonly measure: GroupMeasure }

function explainPortion(run: MeasuredRun, portion: Portion<GroupEpisode>): WrittenExplanation | undefined {
  const { measure, longestGap, longestStop } = run
  const { main } = portion
  if (measure === 'duplicates')
    return withShareOfRepeats(run.trace, run.processedTwice, explainRepeats(run, main.event))
  if (main.mechanism === LEAVE) return members.membersLeaveAndJoin(run)
  if (main.mechanism === START) return findExplanation(startingConsumers, run)
  if (main.count !== undefined) {
    const timeout = timeoutEndsMembership(eventFactsOf(run, main.event))
    if (measure !== 'rebalances') return timeout
    const repeats = portion.episodes.some(({ event }) => event !== main.event)
    return withConclusion(
      timeout,
      repeats ? 'Each timeout makes the group rebalance.' : 'The group then has to rebalance.',
    )
  }
  const explanation =
    measure === 'stopped' || !longestGap
      ? explainEnd(waitFactsOf(run, main.event, main.from), true)
      : explainEnd(waitFactsOf(run, main.event, longestGap.from), longestGap === longestStop)
  if (measure === 'stopped') return explanation && withStop(run, withOtherLateMembers(run, portion, explanation))
  const fate = records.describeFateOfBatch(run, main.event)
  const whole = explanation && withOtherLateMembers(run, portion, explanation)
  return fate ? withConclusion(whole, fate) : whole
}

/** Adds the step at which the consumer that waits longest stops reading. */
function withStop({ trace, longestStop }: GroupRun, explanation: WrittenExplanation): WrittenExplanation {
  if (!longestStop) return explanation
  const event = longestStop.startEvent
  const text = `${capitalize(nameAt(trace, event))} stops reading, and waits for the end of the rebalance.`
  return { ...explanation, steps: [...(explanation.steps ?? []), { event, text }] }
}

/** An entry names the member whose timeout takes longest. This adds the members whose timeouts make up the rest of a portion. */
function withOtherLateMembers(
  { trace }: GroupRun,
  portion: Portion,
  explanation: WrittenExplanation,
): WrittenExplanation {
  const timeouts = portion.episodes.filter(
    ({ event }) => hasKind(trace, event, REMOVED) || hasKind(trace, event, POLL_TIMEOUT),
  )
  const others = timeouts.filter(({ event }) => nameAt(trace, event) !== nameAt(trace, portion.main.event))
  if (others.length === 0) return explanation
  const names = formatList([...new Set(others.map(({ event }) => nameAt(trace, event)))])
  const time = formatResultDuration(totalLengthOf(others))
  return { ...explanation, text: `${explanation.text} The group waits another ${time} for ${names} in the same way.` }
}

/** If a timeout has removed a consumer that still works, that removal is tested first, and then the commits. */
function explainRepeats(run: GroupRun, event: EventIndex): WrittenExplanation {
  const explanation = records.explainRepeat(run, event)
  const missedPoll = run.pollTimeouts.findLast((timeout) => timeout < event)
  const ofPoll = missedPoll === undefined ? undefined : timeoutEndsMembership(eventFactsOf(run, missedPoll))
  if (ofPoll) {
    const suspects = [...(ofPoll.suspects ?? []), ...(explanation.suspects ?? [])]
    const text = `${ofPoll.text} It cannot commit that batch, so the next owner of its partitions repeats it.`
    return { ...ofPoll, text, suspects }
  }
  const goesOnWorking = run.repeats.some((repeat) => hasRule(run.trace, repeat, PREFETCHED))
  const ofRemoval = goesOnWorking ? timeoutRemovesConsumer(run)?.suspects : undefined
  return ofRemoval ? { ...explanation, suspects: [...ofRemoval, ...(explanation.suspects ?? [])] } : explanation
}

const startingConsumers: readonly ExplanationEntry<ReleaseFacts>[] = [
  members.lateConsumersRebalanceAgain,
  members.initialDelayCollectsConsumers,
  members.groupOnlyForms,
  members.newMemberJoins,
]

function mention({ trace, measure }: MeasuredRun, { main, amount }: Portion<GroupEpisode>): WrittenExplanation {
  if (main.label) return { text: `The group also waits ${formatResultDuration(amount)} for ${main.label}.` }
  if (measure === 'duplicates')
    return { text: `The group also processes ${formatCount(amount, 'record')} twice around another change of owner.` }
  if (measure === 'removals') return { text: `Another timeout removes ${nameAt(trace, main.event)}.` }
  const rebalances = formatCount(amount, 'rebalance')
  if (main.mechanism === LEAVE) return { text: `The group also has ${rebalances} because consumers close.` }
  if (main.mechanism === START) return { text: `The group also has ${rebalances} because consumers start.` }
  return { text: `The group also has ${rebalances} because ${nameAt(trace, main.event)} times out.` }
}

/** Explains the event that ends a wait. `isStop` says that the consumers have stopped reading for a rebalance. */
function explainEnd(facts: EventFacts, isStop: boolean): WrittenExplanation | undefined {
  const { trace, event, world } = facts
  const explanation = (isStop ? consumersWaitForEachOther(facts) : undefined) ?? explainWaitEnd(facts)
  const { setting } = ruleOf(trace, event)
  const isTimeout = hasKind(trace, event, REMOVED) || hasKind(trace, event, POLL_TIMEOUT)
  if (!explanation || !isTimeout || !setting) return explanation
  return { ...explanation, endedBy: keyInForce(setting, world) }
}

const openGaps = [
  open.noConsumerIsLeft,
  open.coordinatorStaysAway,
  open.sessionIsStillRunning,
  open.batchIsStillRunning,
]

function explainGap(run: GroupRun, gap: Gap | undefined): WrittenExplanation | undefined {
  if (!gap) return undefined
  if (hasRule(run.trace, gap.startEvent, NO_COORDINATOR)) return explainWaitEnd(eventFactsOf(run, gap.startEvent))
  if (gap.endEvent < 0) return findExplanation(openGaps, { ...run, gap })
  return explainEnd(waitFactsOf(run, findEventDecidingGap(run.trace, gap), gap.from), gap === run.longestStop)
}

const timeoutRemovesConsumer: GroupEntry = (run) => {
  const event = usualTimeoutOf(run) ?? run.pollTimeouts.at(0)
  if (event === undefined) return undefined
  const explanation = timeoutEndsMembership(eventFactsOf(run, event))
  return explanation && { ...explanation, steps: [{ event }] }
}

const rebalancesKeepGroupBehind: GroupEntry = (run) => (keepsRebalancing(run) ? timeoutRemovesConsumer(run) : undefined)

const gapLeavesLag: GroupEntry = (run) => {
  const explanation = explainGap(run, findGapBehindLag(run))
  return explanation && { ...explanation, endedBy: undefined }
}

/** Why no timeout removes a consumer. */
const toleratedFaults: readonly GroupEntry[] = [
  members.staticMemberReturns,
  members.heartbeatsContinueInBatch,
  members.silenceEndsInTime,
  members.newCoordinatorKeepsMembers,
  members.slowLinkOnlyDelays,
  members.leavingMemberNeedsNoTimeout,
  members.noTimeoutExpires,
]

/** A group that is too slow anyway can also keep timing out, which no further consumer would end. */
const groupIsOverloaded: GroupEntry = (run) => {
  const overload = records.groupIsOverloaded(run)
  const timeout = overload && rebalancesKeepGroupBehind(run)
  if (!timeout) return overload
  return {
    ...overload,
    text: `${overload.text} ${timeout.text}`,
    timers: timeout.timers ?? [],
    steps: timeout.steps ?? [],
  }
}

const groupFallsBehind = firstOf(
  groupIsOverloaded,
  rebalancesKeepGroupBehind,
  records.groupKeepsUp,
  gapLeavesLag,
  records.backlogRemains,
)

const portions: PortionExplanations<MeasuredRun, GroupEpisode> = {
  episodesOf: (run) => listEpisodes(run, run.measure),
  explain: explainPortion,
  mention,
}

/** If no consumer can join, that explains every measure. */
const unlessRejected = (...entries: GroupEntry[]): GroupEntry => firstOf(open.coordinatorRejectsJoin, ...entries)

/** A static member can time out without being removed. */
const nobodyIsRemoved = unlessRejected(timeoutRemovesConsumer, ...toleratedFaults)

const byMeasure: { readonly [measure in GroupMeasure]: MeasureExplanations<MeasuredRun, GroupEpisode> } = {
  unread: {
    portions,
    present: unlessRejected((run) => explainGap(run, run.longestGap)),
    absent: unlessRejected(members.consumersReadWithoutCoordinator, members.idleConsumerFails, ...toleratedFaults),
  },
  stopped: {
    portions: { ...portions, explain: (run, portion) => explainPortion(run, portion) ?? consumerNeverJoins(run) },
    present: unlessRejected((run) => explainGap(run, run.longestStop), consumerNeverJoins),
    absent: unlessRejected(consumersKeepReading),
  },
  removals: { portions, present: nobodyIsRemoved, absent: nobodyIsRemoved },
  rebalances: { portions, absent: nobodyIsRemoved },
  duplicates: { portions, absent: unlessRejected(records.nothingIsRepeated) },
  lag: { present: unlessRejected(groupFallsBehind), absent: unlessRejected(groupFallsBehind) },
  lagGrowth: { present: unlessRejected(groupFallsBehind), absent: unlessRejected(records.groupIsFastEnough) },
  skipped: { present: records.recordsAreSkipped, absent: unlessRejected(records.nothingIsSkipped) },
}

export const explanations: ExplanationTable<MeasuredRun, GroupEpisode> = {
  factsOf: ({ trace, scenario, measure, comparedKeys }) => ({
    ...variantRun(trace, scenario, 0),
    comparedKeys,
    hasInstanceIds: settingOf(scenario.variants[0], settingKeys.instanceId, 'group') !== undefined,
    measure: measure as GroupMeasure,
  }),
  byMeasure,
  explainChange: heartbeatIntervalActs,
  listSideReasons,
}

function listSideReasons(run: MeasuredRun): (WrittenExplanation | undefined)[] {
  const { measure, world, longestStop } = run
  // A group that is too slow falls behind with any timeout.
  const isAboutLag = measure === 'lag' || measure === 'lagGrowth'
  if (isAboutLag && isOverloaded(world) && !keepsRebalancing(run)) return []
  const reasons = [timeoutRemovesConsumer(run), members.restartJoinsAsNewMember(run), explainGap(run, longestStop)]
  if (measure === 'unread' || measure === 'stopped') reasons.push(rebalanceWaitsForBatches(run))
  if (measure === 'unread') reasons.push(members.staticMemberKeepsPartitions(run))
  if (measure === 'rebalances') reasons.push(members.cooperativeGroupRebalancesTwice(run))
  if (measure === 'lag') reasons.push(records.groupHasNotCaughtUp(run))
  return reasons
}
