// The written explanations of a group's run: for each measure, the entries in the order in which they are tried.

import {
  type DrawnRun,
  findExplanation,
  type WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import { partsOf, sharesOf } from '../../../analysis/results/waits/wait.ts'
import { hasKind, hasRule, ruleOf } from '../../../base/core/trace/trace.ts'
import { keyInForce } from '../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT, REMOVED } from '../../../simulation/group/trace/events.ts'
import { NO_COORDINATOR } from '../../../simulation/group/trace/rules.ts'
import type { GroupMeasure } from '../measures.ts'
import { areRebalancesFromTimeouts, type GroupRun, usualTimeoutOf } from '../results/groupRun.ts'
import { findGapBehindLag, keepsRebalancing, lagGrowthOf } from '../results/lag.ts'
import type { Gap } from '../results/metrics.ts'
import { variantRun } from '../results/variantRun.ts'
import { findEventDecidingGap, waitsOf } from '../results/waits.ts'
import { type EventFacts, eventFactsOf, type GroupEntry, waitFactsOf } from './facts.ts'
import * as members from './membership.ts'
import * as open from './openGaps.ts'
import * as records from './records.ts'
import { consumersKeepReading, consumersWaitForEachOther } from './stops.ts'
import { timeoutEndsMembership } from './timeouts.ts'
import { explainWaitEnd } from './waits.ts'

const openGaps = [
  open.noConsumerIsLeft,
  open.coordinatorStaysAway,
  open.sessionIsStillRunning,
  open.batchIsStillRunning,
]

/** Returns the explanation with the setting that has ended the wait, if the event is a timeout. */
function withEndingSetting(
  explanation: WrittenExplanation | undefined,
  facts: EventFacts,
): WrittenExplanation | undefined {
  const { trace, event, world } = facts
  const { setting } = ruleOf(trace, event)
  const isTimeout = hasKind(trace, event, REMOVED) || hasKind(trace, event, POLL_TIMEOUT)
  if (!explanation || !isTimeout || !setting) return explanation
  return { ...explanation, endedBy: keyInForce(setting, world) }
}

function explainGap(run: GroupRun, gap: Gap): WrittenExplanation | undefined {
  if (hasRule(run.trace, gap.startEvent, NO_COORDINATOR)) return explainWaitEnd(eventFactsOf(run, gap.startEvent))
  if (gap.endEvent < 0) return findExplanation(openGaps, { ...run, gap })
  const facts = waitFactsOf(run, findEventDecidingGap(run.trace, gap), gap.from)
  const ofStop = gap === run.longestStop ? consumersWaitForEachOther(facts) : undefined
  return withEndingSetting(ofStop ?? explainWaitEnd(facts), facts)
}

const partitionsAreUnread: GroupEntry = (run) => run.longestGap && explainGap(run, run.longestGap)

/** The measure is the sum of a member's stops, so the largest share of that sum is explained. */
const consumersStop: GroupEntry = (run) => {
  const { longestStop } = run
  if (!longestStop) return undefined
  const largest = sharesOf(partsOf(waitsOf(run), 'stopped')).at(0)
  if (!largest || longestStop.endEvent < 0) return explainGap(run, longestStop)
  const facts = waitFactsOf(run, largest.event, largest.from)
  return withEndingSetting(consumersWaitForEachOther(facts) ?? explainWaitEnd(facts), facts)
}

const timeoutRemovesConsumer: GroupEntry = (run) => {
  const event = usualTimeoutOf(run) ?? run.pollTimeouts.at(0)
  return event === undefined ? undefined : timeoutEndsMembership(eventFactsOf(run, event))
}

const timeoutsCauseRebalances: GroupEntry = (run) =>
  areRebalancesFromTimeouts(run) ? timeoutRemovesConsumer(run) : undefined

const rebalancesKeepGroupBehind: GroupEntry = (run) => (keepsRebalancing(run) ? timeoutRemovesConsumer(run) : undefined)

const gapLeavesLag: GroupEntry = (run) => {
  const gap = findGapBehindLag(run)
  const explanation = gap && explainGap(run, gap)
  return explanation && { ...explanation, endedBy: undefined }
}

const lagGrows: GroupEntry = (run) => (lagGrowthOf(run) > 0 ? records.groupIsOverloaded(run) : undefined)

const lagGrowsInStableGroup: GroupEntry = (run) => (keepsRebalancing(run) ? undefined : lagGrows(run))

const withoutGap =
  (entry: GroupEntry): GroupEntry =>
  (run) =>
    run.longestGap ? undefined : entry(run)

const nobodyReads: GroupEntry = (run) => (run.longestGap?.endEvent === -1 ? open.noConsumerIsLeft(run) : undefined)

/** What happens if no timeout removes a consumer. */
const toleratedFaults: readonly GroupEntry[] = [
  nobodyReads,
  members.staticMemberReturns,
  members.heartbeatsContinueInBatch,
  members.silenceEndsInTime,
  lagGrows,
  members.consumersReadWithoutCoordinator,
  members.slowLinkOnlyDelays,
]

const lagEntries: readonly GroupEntry[] = [
  records.groupIsOverloaded,
  rebalancesKeepGroupBehind,
  records.groupKeepsUp,
  gapLeavesLag,
  records.backlogRemains,
]

const entriesByMeasure: { readonly [measure in GroupMeasure]: readonly GroupEntry[] } = {
  unread: [partitionsAreUnread, ...[...toleratedFaults, members.noTimeoutExpires].map(withoutGap)],
  stopped: [consumersStop, consumersKeepReading],
  removals: [timeoutRemovesConsumer, ...toleratedFaults, members.noTimeoutExpires],
  rebalances: [
    // The headline adds these two problems, and a count of rebalances would not explain them.
    nobodyReads,
    lagGrowsInStableGroup,
    timeoutsCauseRebalances,
    members.membersLeaveAndJoin,
    members.lateConsumersRebalanceAgain,
    members.initialDelayCollectsConsumers,
    members.groupOnlyForms,
    members.newMemberJoins,
    timeoutRemovesConsumer,
    ...toleratedFaults,
    members.noTimeoutExpires,
  ],
  lag: lagEntries,
  lagGrowth: lagEntries,
  duplicates: [records.recordsAreRepeated],
  skipped: [records.recordsAreSkipped],
}

export function explain({ trace, scenario, measure, comparedKeys }: DrawnRun): WrittenExplanation | undefined {
  const table = [open.coordinatorRejectsJoin, ...entriesByMeasure[measure as GroupMeasure]]
  return findExplanation(table, { ...variantRun(trace, scenario, 0), comparedKeys })
}
