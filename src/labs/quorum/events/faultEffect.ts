// Finds the fault that dropped a message of a quorum, and tells whether a fault changed anything at all.
//
// A lost message is a MISSED event, whose `armedBy` points to the FAULT event of the cut that began last on its link.
// That is not enough if cuts overlap. For example, one cut lasts from 1 s to 9 s, and another from 2 s to 3 s. A Fetch
// that is lost at 5 s points to the second cut, although the first one has dropped it.

import { memoize } from '../../../base/core/memoize.ts'
import { FAULT, HEALED, NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  kindOf,
  NO_EVENT,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { MISSED } from '../../../simulation/quorum/trace/events.ts'
import { faultTargetOf } from '../../../simulation/quorum/trace/faultTarget.ts'
import { isLostOnCutLink, listSynWaits, nodeOf } from '../trace/queries.ts'

/** Returns the FAULT event that has dropped the message of this event, or `NO_EVENT` if there is none. */
function findFaultOfLoss(trace: Trace, event: EventIndex): EventIndex {
  if (kindOf(trace, event) !== MISSED) return NO_EVENT
  const recordedFault = armedByOf(trace, event)
  if (!hasKind(trace, recordedFault, FAULT)) return NO_EVENT
  // Only a cut needs the correction that the header describes.
  if (!isLostOnCutLink(trace, event)) return recordedFault

  const isStillActive = timeOf(trace, event) < fieldOf(trace, recordedFault, 'until')
  if (isStillActive) return recordedFault
  const activeCut = listCutEvents(trace).findLast((cut) => cut < event && dropsMessage(trace, cut, event))
  return activeCut ?? recordedFault
}

/** Returns whether a fault drops just this one message, and not all on its link. */
export function isSingleLoss(trace: Trace, event: EventIndex): boolean {
  const faultEvent = findFaultOfLoss(trace, event)
  return faultEvent !== NO_EVENT && wordAt(trace, faultEvent, 'what') === 'lose message'
}

/**
 * Returns whether a fault has changed anything. Nodes write events all the time, so only events that point back to the
 * fault count. A slow link only delays messages and writes no events, so it is assumed to have an effect.
 */
export function faultHadEffect(trace: Trace, faultEvent: EventIndex): boolean {
  const faultKind = wordAt(trace, faultEvent, 'what')
  if (faultKind === 'slow link') return true
  if (faultKind === 'cut link' && (dropsAnyMessage(trace, faultEvent) || blocksAnyConnection(trace, faultEvent)))
    return true
  for (let event = faultEvent + 1; event < trace.eventCount; event++) {
    if (isEffectOfFault(trace, event, faultEvent)) return true
  }
  return false
}

/** Returns whether an event points back to a fault: as its direct cause, or as what has set it up (`armedBy`). */
function isEffectOfFault(trace: Trace, event: EventIndex, faultEvent: EventIndex): boolean {
  const eventKind = kindOf(trace, event)
  // These only mark the start and the end of a fault.
  if (eventKind === FAULT || eventKind === HEALED) return false
  if (causeOf(trace, event) === faultEvent) return true
  if (eventKind === MISSED) return findFaultOfLoss(trace, event) === faultEvent
  return armedByOf(trace, event) === faultEvent
}

/** Returns the FAULT events at which a link is cut. */
const listCutEvents = memoize((trace: Trace): readonly EventIndex[] =>
  eventsOfKind(trace, FAULT).filter((event) => wordAt(trace, event, 'what') === 'cut link'),
)

/** Returns whether a cut drops a message, even if the loss points to another cut that drops it too. */
function dropsAnyMessage(trace: Trace, cutEvent: EventIndex): boolean {
  return eventsOfKind(trace, MISSED).some(
    (lossEvent) =>
      lossEvent > cutEvent && isLostOnCutLink(trace, lossEvent) && dropsMessage(trace, cutEvent, lossEvent),
  )
}

/** Returns whether a request waits for a new connection across a cut. A lost SYN has no event, and its handshake needs both directions. */
function blocksAnyConnection(trace: Trace, cutEvent: EventIndex): boolean {
  const during = { from: timeOf(trace, cutEvent), to: fieldOf(trace, cutEvent, 'until') - 1 }
  return listSynWaits(trace, during).some((event) => {
    const [node, peer] = [nodeOf(trace, event), fieldOf(trace, event, 'to')]
    return coversLink(trace, cutEvent, node, peer) || coversLink(trace, cutEvent, peer, node)
  })
}

/** Returns whether an earlier cut still lasts when a message is lost, and covers the link and direction of that message. */
function dropsMessage(trace: Trace, cutEvent: EventIndex, lossEvent: EventIndex): boolean {
  const hasEnded = fieldOf(trace, cutEvent, 'until') <= timeOf(trace, lossEvent)
  return !hasEnded && coversLink(trace, cutEvent, nodeOf(trace, lossEvent), fieldOf(trace, lossEvent, 'to'))
}

function coversLink(trace: Trace, cutEvent: EventIndex, sender: number, receiver: number): boolean {
  // A cut lies between one node and its peer. The peer NONE stands for all other nodes. `way` is the direction that is
  // cut, as seen from `cutNode`.
  const cutNode = nodeOf(trace, cutEvent)
  const { peer, way } = faultTargetOf(trace, cutEvent) ?? {}
  const isPeer = (node: number): boolean => peer === NONE || peer === node

  const isOutgoing = sender === cutNode && isPeer(receiver)
  const isIncoming = receiver === cutNode && isPeer(sender)
  if (way === 'out') return isOutgoing
  if (way === 'in') return isIncoming
  return isOutgoing || isIncoming
}
