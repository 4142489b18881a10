// Warns the user about a fault of a consumer that has no effect, or not the one that its label suggests. The remark
// stands under the fault in the editor. For example, consumer 2 crashes for good at 10 s, and a second fault freezes it
// at 20 s. The freeze has no effect, because the consumer is already down. Times are in ms.

import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { lateFaultRemark, noEffect, noTarget, type RemarkText } from '../../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { endsProcess } from '../../../../simulation/group/input/world.ts'

/** `kind` is named as in the Consumer groups lab. `node` is the index of the consumer, and `on` means enabled. */
type ConsumerFault = Pick<Fault, 'kind' | 'node' | 'at' | 'until' | 'on'>

const HOW_TO_RESTART =
  'The fault "start" is only for a consumer’s first start. To restart a consumer, set an end time on the fault that kills or closes it.'

/** Returns the remark on a fault, if it needs one. `allFaults` are those of all consumers, including `fault` itself. */
export function remarkOnConsumerFault(
  fault: ConsumerFault,
  allFaults: readonly ConsumerFault[],
  consumerCount: number,
  runEndAt: number,
): RemarkText | undefined {
  const { kind, node, at } = fault
  const name = `consumer ${node + 1}`
  if (consumerCount === 0) return noEffect('the scenario has no consumers', 'Set their number in the workload.')
  if (node >= consumerCount) return noTarget(name, formatCount(consumerCount, 'consumer'))
  const affectsWholeGroup = kind === 'move coordinator' || kind === 'rolling restart'
  // `lateFaultRemark` returns a remark only if the fault starts at or after the end of the run.
  if (affectsWholeGroup) return lateFaultRemark(at, runEndAt)

  const otherFaults = allFaults.filter((other) => other !== fault && other.on && other.node === node)
  const startTimes = otherFaults.filter((other) => other.kind === 'start').map((start) => start.at)
  if (kind === 'start') {
    if (startTimes.some((startAt) => startAt < at)) return noEffect(`${name} has already started`, HOW_TO_RESTART)
    if (at > runEndAt) return { text: 'This consumer never runs, because it starts after the end of the run.' }
    return undefined
  }

  const time = formatPreciseDuration(at)
  if (missesLateStarter(fault, startTimes)) return noEffect(`${name} is not running at ${time}`, HOW_TO_RESTART)
  if (otherFaults.some((other) => comesFirst(other, fault, allFaults) && keepsConsumerDown(other, fault))) {
    return noEffect(`${name} is already down at ${time}`, 'Move or remove one of the faults.')
  }
  if (kind.startsWith('close') && isFrozenForGood(otherFaults, at)) {
    return noEffect(`${name} is already frozen at ${time}, and never resumes`, 'Set an end time on the freeze.')
  }
  return lateFaultRemark(at, runEndAt)
}

/** Returns whether a fault does nothing because its consumer starts later. Without a `start`, it runs from the beginning. */
function missesLateStarter({ kind, at, until = Infinity }: ConsumerFault, startTimes: readonly number[]): boolean {
  if (startTimes.length === 0) return false
  const firstStartAt = Math.min(...startTimes)
  if (at >= firstStartAt) return false
  // There is no process to end yet. Any other fault still counts if it lasts beyond the start.
  return endsProcess(kind) || until <= firstStartAt
}

/** Returns whether `other` starts before `fault`. At the same time, their order in the list decides. */
function comesFirst(other: ConsumerFault, fault: ConsumerFault, allFaults: readonly ConsumerFault[]): boolean {
  if (other.at !== fault.at) return other.at < fault.at
  return allFaults.indexOf(other) < allFaults.indexOf(fault)
}

/** Returns whether an earlier fault keeps the consumer down for all of `fault`, which then changes nothing. */
function keepsConsumerDown(earlier: ConsumerFault, fault: ConsumerFault): boolean {
  if ((fault.until ?? Infinity) > (earlier.until ?? Infinity)) return false
  if (earlier.kind === 'crash') return true
  // After a close, only another close does nothing. A crash also ends a consumer that is still closing.
  const isAnotherClose = endsProcess(fault.kind) && fault.kind !== 'crash'
  return endsProcess(earlier.kind) && isAnotherClose
}

/** Returns whether a freeze without an end has begun by `at`. */
function isFrozenForGood(faults: readonly ConsumerFault[], at: number): boolean {
  return faults.some((fault) => fault.kind === 'pause' && fault.at <= at && fault.until === undefined)
}
