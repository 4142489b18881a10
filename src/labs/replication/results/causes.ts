// Finds the causes of an event of a partition, for the user who asks why it happened.
//
// Each event points to up to two earlier ones, its `cause` and its `armedBy`. Following both leads to events in the same
// step of the schedule, to the step itself, and to earlier steps. For example, a lost record leads to the election of a
// leader that lacks it, to the crash behind that election, and to the truncation that removed it from the new leader's log.

import type { CauseLink } from '../../../analysis/results/result.ts'
import type { Rule } from '../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  kindOf,
  NO_EVENT,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { partitionRuleText } from '../../../simulation/replication/trace/rules.ts'
import { effectiveRule, findRecordRemoval, isRemoval, isUncleanElection } from './history.ts'
import { describeEvent } from './sentences.ts'

const MAX_CAUSES = 40

/** Returns the event and its causes, newest first. */
export function partitionCauses(trace: Trace, event: EventIndex): CauseLink[] {
  return collectCauses(trace, event)
    .filter((cause) => cause === event || !isStepRepeatedByEffect(trace, cause))
    .sort((a, b) => b - a)
    .map((cause) => describeCause(trace, cause))
}

/**
 * Returns the rule to blame for an event. With acks=all, the loss of an acknowledged record is blamed on an unclean
 * election, or else on the removal of the record from the new leader's log, or else on the election.
 */
export function decidingRule(trace: Trace, event: EventIndex): Rule {
  const ruleOfEvent = effectiveRule(trace, event)
  if (kindOf(trace, event) !== kind.ACKED_LOST) return ruleOfEvent
  // The rule already blames a setting, such as acks.
  if (ruleOfEvent.setting !== undefined) return ruleOfEvent

  // A record counts as lost when a leader is elected that lacks it, so the cause of a loss is that election. The
  // removal is the event at which the record left that broker's log, if it ever had it.
  const electionEvent = causeOf(trace, event)
  const removalEvent = findRecordRemoval(trace, event)
  const blamesElection = removalEvent === NO_EVENT || isUncleanElection(trace, electionEvent)
  return effectiveRule(trace, blamesElection ? electionEvent : removalEvent)
}

/** Returns the event and its causes. The search takes the nearest first, so the limit leaves out the most indirect. */
function collectCauses(trace: Trace, startEvent: EventIndex): EventIndex[] {
  const queue = [startEvent]
  // The election behind a loss points to the new leader's latest truncation, which may have removed other records. So
  // the search adds the removal of the lost records here, and skips that pointer below.
  const electionOfLoss = isLoss(trace, startEvent) ? causeOf(trace, startEvent) : NO_EVENT
  if (electionOfLoss !== NO_EVENT) queue.push(findRecordRemoval(trace, startEvent))

  const found = new Set<EventIndex>()
  while (queue.length > 0 && found.size < MAX_CAUSES) {
    const event = queue.shift() as EventIndex
    if (event === NO_EVENT || found.has(event)) continue
    found.add(event)
    // The acknowledgment of the lost record is listed, but its causes are not. They explain the write, and not the
    // loss.
    if (event !== startEvent && kindOf(trace, event) === kind.ACKNOWLEDGED) continue

    queue.push(causeOf(trace, event))
    const secondCause = armedByOf(trace, event)
    const isLatestTruncation = event === electionOfLoss && isRemoval(trace, secondCause)
    if (!isLatestTruncation) queue.push(secondCause)
  }
  return [...found]
}

const isLoss = (trace: Trace, event: EventIndex): boolean =>
  [kind.ACKED_LOST, kind.VISIBLE_LOST].includes(kindOf(trace, event))

/**
 * Returns whether an event is a step of the schedule that says the same as its first effect, which is the next event.
 * For example, both say `A crashes`. Most steps do, except where the first effect is an election, a cut of a log or a
 * rejected write.
 */
function isStepRepeatedByEffect(trace: Trace, event: EventIndex): boolean {
  if (kindOf(trace, event) !== kind.STEP) return false
  const firstEffectKind = kindOf(trace, event + 1)
  return ![kind.ELECTED, kind.LOG_CUT, kind.WRITE_REFUSED].includes(firstEffectKind)
}

/** Returns one entry of the list of causes. `source` says where its rule comes from, and `owner` who decides it. */
function describeCause(trace: Trace, event: EventIndex): CauseLink {
  const rule = effectiveRule(trace, event)
  const [description, details] = describeEvent(trace, event)
  return {
    event,
    at: timeOf(trace, event),
    description: [description],
    ...(details && { details: [details] }),
    source: partitionRuleText(rule).source || 'the schedule',
    owner: rule.owner,
    link: 'happened',
  }
}
