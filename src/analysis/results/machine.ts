// What a lab provides for the picture of a state machine. Times are in ms.

import type { Tone } from '../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'

/** The states in the order in which they are drawn. Each has those that can follow it, with the usual timer or message. The most important come first. */
export type Diagram = { readonly [state: string]: { readonly [next: string]: string } }

export type MachineStep = {
  readonly at: number
  readonly event: EventIndex
  /** One that the diagram lacks, such as `stopped`, means that the machine does not run. */
  readonly state: string
  readonly tone: Tone
  /** Absent if no transition of the diagram leads here, as at the start. */
  readonly from?: string
  /** The timer or message that caused the transition. */
  readonly label?: string | undefined
  /** A timeout or a fault caused it. */
  readonly isFailure?: boolean
  /** The timeout that the diagram names for this transition caused it. Only a connection's machine says so. */
  readonly isUsualTimeout?: boolean
}

export type Machine = {
  /** Whose it is: `broker 1`, `connection to broker 1`. */
  readonly title: string
  /** The nodes and the ids of the lanes that select it. `writes` also stands for `writes 2`. */
  readonly names: readonly string[]
  /** The subjects of the trace whose events select it. */
  readonly subjects: readonly number[]
  /** A client runs it, so it goes on while the broker that it is about has failed. */
  readonly isConnection?: true
  /** The ids of the timers that another node runs about this one, such as its session. */
  readonly watchedBy?: readonly string[]
  readonly diagram: Diagram
  /** In order. The first is the initial state. */
  readonly steps: readonly MachineStep[]
}

/** The arrow of a timeout that the picture marks. `from` and `to` are states. */
export type TimeoutMark = {
  readonly from: string
  readonly to: string
  /** `setup timeout`. */
  readonly label: string
  /** The label with what the run says about it: `setup timeout, 10 s`. */
  readonly text: string
  /** Who decides its length. It is `plain` if the timeout does not expire. */
  readonly tone: 'kernel' | 'setting' | 'plain'
}

export type MarkedMachine = {
  readonly machine: Machine
  readonly step: MachineStep
  readonly mark: TimeoutMark | undefined
}

/** Appends a step. It is a transition if it has a label, and the diagram has its state and the previous one. */
export function addStep(steps: MachineStep[], diagram: Diagram, step: Omit<MachineStep, 'from'>): void {
  const from = steps[steps.length - 1].state
  steps.push(step.label && from in diagram && step.state in diagram ? { ...step, from } : step)
}
