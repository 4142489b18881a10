// A figure draws the timers of the node that its first fault hits. Otherwise, consumer 1's heartbeats would appear above
// the expiring session of consumer 2.

import type { Timer } from '../../../base/core/timers.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { eventsOfKind, fieldOf, subjectAt } from '../../../base/core/trace/trace.ts'
import type { Run } from '../run.ts'

/** `killedAt` is in ms. It is undefined if the node's process keeps running. */
export type FailedNode = { readonly name: string; readonly killedAt: number | undefined }

const KILLING_FAULTS = ['kill', 'crash']

/** The node of the first fault, if it is of the kind that runs this timer, and if the timer has `whenKilled`. */
export function failedNodeOf({ scenario, traces }: Run, variant: number, timer: Timer): FailedNode | undefined {
  const trace = traces[variant]
  const event = eventsOfKind(trace, FAULT).at(0)
  if (!timer.whenKilled || event === undefined) return undefined
  const { name } = subjectAt(trace, event)
  const fault = scenario.world.faults[fieldOf(trace, event, 'fault')]
  if (!fault || !name.startsWith(timer.runBy)) return undefined
  return { name, killedAt: KILLING_FAULTS.includes(fault.kind) ? fault.at : undefined }
}
