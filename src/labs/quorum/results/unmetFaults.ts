// Finds the faults that turn out to do nothing in a run of a quorum, and tells the user what to change.
//
// For example, if n2 is asked to resign while n1 leads, the remark says: "This fault has no effect, because n2 is not the
// leader at 5 s. Choose the leader."

import { findFaultStartEvent } from '../../../analysis/results/notes/faultEffect.ts'
import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import { type FaultRemark, noEffect, type RemarkText, remarksOn } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { faultHadEffect } from '../events/faultEffect.ts'
import { faultsByNode } from '../scenario/zones.ts'

/** Returns a remark for each fault that starts during the run, but has no effect. */
export function unmetFaults(trace: Trace, scenario: Scenario): FaultRemark[] {
  const nodeFaults = faultsByNode(scenario.world)
  const effects = nodeFaults.map((_, index) => judgeEffect(trace, index))
  const hasEffectiveFault = effects.includes('has an effect')
  return remarksOn(scenario.world.faults, (fault, index) => {
    if (effects[index] !== 'has no effect') return undefined
    // To isolate a node, a user can cut several links, and a link between 2 followers may never carry a message. That
    // is no mistake. So a link fault is reported only if none of the faults has an effect.
    if (isLinkFault(nodeFaults[index]) && hasEffectiveFault) return undefined
    // The fault of a zone has a part for each of its nodes, and one part with an effect is enough.
    const hasEffectivePart = nodeFaults.some((part, partIndex) => {
      if (part.origin !== index) return false
      return effects[partIndex] === 'has an effect' || prolongsAnother(part, nodeFaults)
    })
    return hasEffectivePart ? undefined : explainMissingEffect(fault, scenario)
  })
}

function judgeEffect(trace: Trace, faultIndex: number): 'never starts' | 'has an effect' | 'has no effect' {
  const startEvent = findFaultStartEvent(trace, faultIndex)
  if (startEvent === undefined) return 'never starts'
  return faultHadEffect(trace, startEvent) ? 'has an effect' : 'has no effect'
}

const isLinkFault = ({ kind }: Fault): boolean => kind === 'cut link' || kind === 'slow link'

/** Returns the remark on a fault that caused no event. */
function explainMissingEffect(fault: Fault, { world, lab }: Scenario): RemarkText {
  const name = hostName(fault.node, world.nodes, lab)
  const time = formatPreciseDuration(fault.at)
  // Only a leader can resign, or append records to the log.
  if (fault.kind === 'resign' || fault.kind === 'append')
    return noEffect(`${name} is not the leader at ${time}`, 'Choose the leader.')
  if (fault.kind === 'lose message' || isLinkFault(fault))
    return noEffect('no such message is sent during the fault', 'Make the fault longer, or choose other nodes.')

  const { zone = 'A' } = fault
  if (fault.kind === 'cut zone')
    return noEffect(`no message is sent to or from zone ${zone} during the fault`, 'Make the fault longer.')
  const change = 'Move or remove one of the faults.'
  if (fault.kind === 'stop zone') return noEffect(`the nodes of zone ${zone} are already stopped at ${time}`, change)
  return noEffect(`${name} is already stopped or frozen at ${time}`, change)
}

/**
 * Returns whether a freeze or a kill makes an earlier one last longer. Two that overlap act as one, whose events all belong
 * to the first. With freezes from 1 s to 3 s and from 2 s to 5 s, the second has no events, but adds 2 s.
 */
function prolongsAnother(fault: Fault, faults: readonly Fault[]): boolean {
  const isOfProcess = fault.kind === 'pause' || fault.kind === 'stop'
  return isOfProcess && faults.some((other) => prolongs(fault, other))
}

/** Returns whether a fault starts during another one of the same kind on the same node, and ends after it. */
function prolongs(fault: Fault, other: Fault): boolean {
  if (!other.on || other.kind !== fault.kind || other.node !== fault.node) return false
  const otherEndsAt = other.until ?? Infinity
  const startsDuringOther = other.at <= fault.at && fault.at <= otherEndsAt
  return startsDuringOther && otherEndsAt < (fault.until ?? Infinity)
}
