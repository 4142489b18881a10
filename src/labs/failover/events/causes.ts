// Finds what led to an event in a failover. The answer is a chain with one link for each event, from that event back to
// its origin, which is usually a fault.
//
// Most events simply name their cause. The end of an outage needs more. For example, a leader is killed at 5 s, and the
// next record is acknowledged at 14.3 s. The direct cause is only the last request. But the outage has three parts: the
// broker's session, the election, and the time until the producer finds the new leader. So the chain consists of the events
// that end those parts, back to the kill.

import type { CauseLink } from '../../../analysis/results/result.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, hasKind, NO_EVENT, type Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { causeChainOf } from '../../shared/client/events/causes.ts'
import { recordCause } from '../../shared/client/events/requests/recordCause.ts'
import type { FailoverRun } from '../results/failoverRun.ts'
import type { Outage, OutagePart } from '../results/outages.ts'
import { runOf } from '../results/variantRun.ts'
import { sentence } from './sentences.ts'
import { isClusterEvent } from './topics.ts'

/** The chain of an outage keeps at most this many links between its end and its origin: the latest ones. */
const MAX_MIDDLE_LINKS = 12

/** Returns the chain of causes of an event, starting with the event itself. */
export function findCauses(trace: Trace, event: EventIndex, scenario: Scenario, variant: number): readonly CauseLink[] {
  const run = runOf(trace, scenario, variant)
  const directChain = followCauses(trace, event)
  // Only the acknowledgment that ends an outage gets the longer chain. `ended` is the event at which a record succeeds.
  const outage = run.outages.find(({ next: acknowledgedRecord }) => acknowledgedRecord?.ended === event)
  if (!outage) return directChain

  // Event 0 is the start of the run, which explains nothing.
  const outageLinks = explainOutage(trace, run, outage).filter((link) => link.event > 0 && link.event < event)
  if (outageLinks.length === 0) return directChain

  const [acknowledgment, ...directCauses] = directChain
  // The links are sorted with the newest first, so the last fault among them is the earliest.
  const earliestFault = outageLinks.findLast((link) => hasKind(trace, link.event, FAULT))
  const origin = earliestFault ?? directCauses[directCauses.length - 1]
  const middleLinks = outageLinks.filter((link) => link.event !== origin.event)
  return [acknowledgment, ...middleLinks.slice(0, MAX_MIDDLE_LINKS), origin]
}

/** Returns the chain from an event to its cause, to the cause of that, and so on. */
function followCauses(trace: Trace, event: EventIndex): CauseLink[] {
  // `sentence` writes the text of each link. For a producer’s event, `recordCause` helps to find the cause.
  if (isClusterEvent(trace, event)) return causeChainOf(trace, event, sentence)
  return causeChainOf(trace, event, sentence, recordCause)
}

/** Returns the links that explain all parts of an outage, the newest first, with each event once. */
function explainOutage(trace: Trace, run: FailoverRun, outage: Outage): CauseLink[] {
  const linkByEvent = new Map<EventIndex, CauseLink>()
  for (const part of run.partsOf(outage)) {
    for (const link of explainOutagePart(trace, part, run.usualWait)) linkByEvent.set(link.event, link)
  }
  return [...linkByEvent.values()].sort((a, b) => b.event - a.event)
}

/**
 * Returns the links that explain one part of an outage. There are none for a part that a healthy cluster has too: the
 * last request, or a backoff within the usual wait for an acknowledgment.
 */
function explainOutagePart(trace: Trace, part: OutagePart, usualWaitMs: number): CauseLink[] {
  const { kind, startEvent, endEvent } = part
  if (endEvent === NO_EVENT || kind === 'request') return []
  const isShortBackoff = kind === 'backoff' && lengthOf(part) <= usualWaitMs
  if (isShortBackoff) return []

  const endChain = followCauses(trace, endEvent)
  const [endLink, ...endCauses] = endChain
  // For a delay inside the producer, the event that ends it is enough. A wait for a silent broker (`producer waits`)
  // also gets the poll that notices its timeout, and its fault. A part in which the cluster blocks writes gets the
  // whole chains of its end and its start.
  if (kind === 'backoff' || kind === 'backlog') return [endLink]
  if (kind === 'producer waits') return [endLink, ...endCauses.filter((link) => isPollOrFault(trace, link))]
  return [...endChain, ...followCauses(trace, startEvent)]
}

/** Returns whether a link is a fault, or the poll in which the producer has looked and noticed a timeout. */
function isPollOrFault(trace: Trace, { link: relation, event }: CauseLink): boolean {
  return relation === 'looked' || hasKind(trace, event, FAULT)
}
