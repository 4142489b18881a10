// The state machines of a run, and which of them is shown. Times are in ms.

import { countUpTo } from '../../base/core/binarySearch.ts'
import { memoize } from '../../base/core/memoize.ts'
import { FAULT } from '../../base/core/trace/eventKinds.ts'
import { causeOf, fieldOf, rowsOfKind, subjectOf, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import { isLasting } from '../../base/scenario/faultSubjects.ts'
import { type Fault, isLinkFault } from '../../base/scenario/faults.ts'
import type { Machine, MachineStep } from './machine.ts'
import type { Compared, EventRef } from './result.ts'
import type { Run } from './run.ts'
import { type Story, storyIn } from './story/story.ts'
import { isStepBased } from './text/instantText.ts'
import type { ShownRun } from './view.ts'

const machinesOfTrace = memoize((trace: Trace, { model, scenario }: Run, variant: number) =>
  model.machines(trace, scenario, variant),
)

export const machinesIn = (run: Run, variant: number): readonly Machine[] =>
  machinesOfTrace(run.traces[variant], run, variant)

/** The step that is in force at an instant. */
export const stepAt = ({ steps }: Machine, at: number): MachineStep =>
  steps[Math.max(countUpTo(steps, at, (step) => step.at) - 1, 0)]

/** `node` is the name of the selected node or the id of the selected lane. `row` is the selected event. */
export type MachineChoice = { readonly node?: string | undefined; readonly row?: number | undefined }

/** An event that belongs to no machine is followed back through this many causes. */
const MAX_CAUSES = 8

/** The machine of the selected node or lane, or else of the selected event, or else the one that changed last. */
export function chooseMachine(run: Run, variant: number, at: number, { node, row = -1 }: MachineChoice): Machine {
  const trace = run.traces[variant]
  const all = machinesIn(run, variant)
  const named = all.filter(({ names }) => names.some((name) => `${node} `.startsWith(`${name} `)))
  const machines = named.length > 0 ? named : all
  for (let n = 0, event = row; n <= MAX_CAUSES && event > 0 && event < trace.rows; n++, event = causeOf(trace, event)) {
    const own = machines.find(
      ({ subjects, steps }) => subjects.includes(subjectOf(trace, event)) || steps.some((step) => step.row === event),
    )
    if (own) return own
  }
  return lastChanged(machines, at)
}

const lastChanged = (machines: readonly Machine[], at: number): Machine =>
  machines.reduce((a, b) => (stepAt(b, at).row > stepAt(a, at).row ? b : a))

const faultRowsOf = memoize((trace: Trace) => rowsOfKind(trace, FAULT))

/** The timer that would end the present wait. */
export type AwaitedTimer = { readonly id: string; readonly node: string; readonly peer?: string | undefined }

/** The machine of the node that a timer watches, or else of the node that runs it, or else of the connection to its peer. */
function machineOfTimer(trace: Trace, all: readonly Machine[], { id, node, peer }: AwaitedTimer): Machine | undefined {
  const [own, ofPeer] = [node, peer].map((name) =>
    all.filter(({ subjects }) => subjects.some((each) => trace.subjects[each].name === name)),
  )
  return (
    ofPeer.find(({ watchedBy }) => watchedBy?.includes(id)) ??
    own.at(0) ??
    ofPeer.find(({ isConnection }) => isConnection)
  )
}

/**
 * The machine that the awaited timer is about. Without one, it is the machine of a running node that changed last. A
 * connection to a broker with a fault then comes first, and a node with a bad link still runs.
 */
export function actingMachine(run: Run, variant: number, at: number, awaited?: AwaitedTimer): Machine {
  const { scenario } = run
  const trace = run.traces[variant]
  const all = machinesIn(run, variant)
  const ofTimer = awaited && machineOfTimer(trace, all, awaited)
  if (ofTimer) return ofTimer
  const inForce = faultRowsOf(trace).flatMap((row) => {
    const fault = scenario.world.faults[fieldOf(trace, row, 'fault')]
    const lasts = fault && timeOfRow(trace, row) <= at && at < (fault.until ?? Infinity) && isLasting(scenario, fault)
    return lasts ? { ...fault, subject: subjectOf(trace, row) } : []
  })
  const faultsOf = ({ subjects }: Machine): Fault[] => inForce.filter(({ subject }) => subjects.includes(subject))
  const connections = all.filter((machine) => machine.isConnection && faultsOf(machine).length > 0)
  const running = all.filter(
    (machine) => stepAt(machine, at).state in machine.diagram && faultsOf(machine).every(isLinkFault),
  )
  return lastChanged([connections, running].find(({ length }) => length > 0) ?? all, at)
}

/**
 * The transition that an event is or causes at once. It can differ from the step at that instant, because a client that
 * times out can connect again in the same millisecond.
 */
export function transitionOf(trace: Trace, { steps }: Machine, row: number): MachineStep | undefined {
  const at = timeOfRow(trace, row)
  return steps.find(
    (step) => step.at === at && step.from !== undefined && (step.row === row || causeOf(trace, step.row) === row),
  )
}

/** The transition that a timeout causes through a message, as when a consumer leaves its group after its poll timeout. */
function failureAfter(trace: Trace, { steps }: Machine, expiry: number): MachineStep | undefined {
  const step = steps.find(({ row, isFailure }) => isFailure && row > expiry)
  let cause = step?.row ?? -1
  for (let n = 0; n < MAX_CAUSES && cause > expiry; n++) cause = causeOf(trace, cause)
  return cause === expiry ? step : undefined
}

/** `event` is the moment of the story that the step shows. An empty story has none. */
export type MachineAtStep = {
  readonly machine: Machine
  readonly step: MachineStep
  readonly event: EventRef | undefined
}

/**
 * The machine of the node in a story, at the transition of the timeout that ends most of the wait. Without a timeout, it
 * is at another step of the story.
 */
const machineOfStory = memoize((story: Story, run: Run, variant: number): MachineAtStep => {
  const steps = story.steps.filter(({ row }) => row >= 0)
  const byShare = steps.toSorted((a, b) => Math.round(100 * b.share) - Math.round(100 * a.share))
  // A lab with steps opens at its outcome, so its machine has the last transition.
  const expiries = isStepBased(run.scenario) ? [] : byShare.filter(({ role }) => role === 'expiry')
  const trace = run.traces[variant]
  for (const { row, role } of [...expiries, ...steps.toReversed()])
    for (const machine of machinesIn(run, variant)) {
      const step =
        transitionOf(trace, machine, row) ?? (role === 'expiry' ? failureAfter(trace, machine, row) : undefined)
      if (step) return { machine, step, event: { variant, row: step.row } }
    }
  const { at = 0, row } = expiries.at(0) ?? steps.at(-1) ?? {}
  const machine = chooseMachine(run, variant, at, { row })
  return { machine, step: stepAt(machine, at), event: row === undefined ? undefined : { variant, row } }
})

/** Where the page and its images open the story of a variant. Undefined if the variant has no state machine. */
export const storyMomentOf = (run: ShownRun, compared: Compared, variant: number): MachineAtStep | undefined =>
  machinesIn(run, variant).length === 0 ? undefined : machineOfStory(storyIn(run, compared, variant), run, variant)

/** `broker 1`, or `n1 (stopped)` while it is in none of its states. */
export const titleAt = ({ title, diagram }: Machine, { state }: MachineStep): string =>
  state in diagram ? title : `${title} (${state})`

/** The text alternative of the picture. */
export function describeMachine({ title, diagram }: Machine, { state, from, label }: MachineStep): string {
  const last = from === undefined ? '' : ` The last transition was from ${from}: ${label}.`
  return `State of ${title}: ${state}.${last} The states are ${Object.keys(diagram).join(', ')}.`
}
