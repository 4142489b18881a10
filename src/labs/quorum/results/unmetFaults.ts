// Finds the faults that turn out to do nothing in a run of a quorum, and tells the user what to change.
//
// For example, if n2 is asked to resign while n1 leads, the remark says: "This fault has no effect, because n2 is not the
// leader at 5 s. Choose the leader."

import { findFaultStartEvent } from '../../../analysis/results/notes/faultEffect.ts'
import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { type FaultRemark, noEffect, type RemarkText, remarksOn } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { faultHadEffect } from '../events/faultEffect.ts'

/** Returns a remark for each fault that starts during the run, but has no effect. */
export function unmetFaults(trace: Trace, scenario: Scenario): FaultRemark[] {
  const { faults } = scenario.world
  const effects = faults.map((_, index) => judgeEffect(trace, index))
  const hasEffectiveFault = effects.includes('has an effect')
  return remarksOn(faults, (fault, index) => {
    if (effects[index] !== 'has no effect') return undefined
    // To isolate a node, a user can cut several links, and a link between 2 followers may never carry a message. That
    // is no mistake. So a link fault is reported only if none of the faults has an effect.
    if (isLinkFault(fault) && hasEffectiveFault) return undefined
    return explainMissingEffect(fault, faults)
  })
}

function judgeEffect(trace: Trace, faultIndex: number): 'never starts' | 'has an effect' | 'has no effect' {
  const startEvent = findFaultStartEvent(trace, faultIndex)
  if (startEvent === undefined) return 'never starts'
  return faultHadEffect(trace, startEvent) ? 'has an effect' : 'has no effect'
}

const isLinkFault = ({ kind }: Fault): boolean => kind === 'cut link' || kind === 'slow link'

/** Returns the remark on a fault that caused no event, or undefined if it has an effect after all. */
function explainMissingEffect(fault: Fault, faults: readonly Fault[]): RemarkText | undefined {
  const name = `n${fault.node + 1}`
  const time = formatPreciseDuration(fault.at)
  // Only a leader can resign, or append records to the log.
  if (fault.kind === 'resign' || fault.kind === 'append')
    return noEffect(`${name} is not the leader at ${time}`, 'Choose the leader.')
  if (fault.kind === 'lose message' || isLinkFault(fault))
    return noEffect('no such message is sent during the fault', 'Make the fault longer, or choose other nodes.')

  // What remains are the faults of a node, such as a freeze. Two of one kind that overlap act as one, whose events all
  // belong to the first. With freezes from 1 s to 3 s and from 2 s to 5 s, the second has no events, but adds 2 s.
  if (faults.some((other) => prolongs(fault, other))) return undefined
  return noEffect(`${name} is already stopped or frozen at ${time}`, 'Move or remove one of the faults.')
}

/** Returns whether a fault starts during another one of the same kind on the same node, and ends after it. */
function prolongs(fault: Fault, other: Fault): boolean {
  if (!other.on || other.kind !== fault.kind || other.node !== fault.node) return false
  const otherEndsAt = other.until ?? Infinity
  const startsDuringOther = other.at <= fault.at && fault.at <= otherEndsAt
  return startsDuringOther && otherEndsAt < (fault.until ?? Infinity)
}
