// Chooses which state machine of a run to draw, and at which of its steps. Times are in ms.
//
// A variant has several machines, such as one for each voter, or for each connection of a client. The page has room for
// one of each variant. It is that of the user's selection, or during playback the one that the present wait is about. For example, while
// everyone waits for the session of broker 1 to expire, it is the machine of broker 1.
//
// A machine's step is a change of its state. A story's step is something else: one of the few events that lead to the
// result, such as the expiry of a timeout.

import { countUpTo } from '../../base/core/binarySearch.ts'
import { memoize } from '../../base/core/memoize.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { FAULT } from '../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  NO_EVENT,
  subjectOf,
  type Trace,
  timeOf,
} from '../../base/core/trace/trace.ts'
import { isLasting } from '../../base/scenario/faultSubjects.ts'
import { type Fault, isLinkFault } from '../../base/scenario/faults.ts'
import type { Machine, MachineStep, TimeoutMark } from './machine.ts'
import type { EventRef } from './result.ts'
import type { Run } from './run.ts'
import { type Story, type StoryStep, storyIn } from './story/story.ts'
import { isStepBased } from './text/instantText.ts'
import type { ShownRun } from './view.ts'

/** `node` is the name of the selected node or the id of the selected lane. */
export type MachineChoice = { readonly node?: string | undefined; readonly event?: EventIndex | undefined }

/** The timer that would end the present wait. `node` runs it, and waits for `peer`. */
export type AwaitedTimer = { readonly id: string; readonly node: string; readonly peer?: string | undefined }

/** `event` is the moment of the story that the step shows. An empty story has none. */
export type MachineAtStep = {
  readonly machine: Machine
  readonly step: MachineStep
  readonly event: EventRef | undefined
}

/** An event that belongs to no machine is followed back through this many causes. */
export const MAX_CAUSES = 8

/** Returns the machines of a variant. They are built once for a trace. */
export const machinesIn = (run: Run, variant: number): readonly Machine[] =>
  buildMachinesOnce(run.traces[variant], run, variant)

const buildMachinesOnce = memoize((trace: Trace, { model, scenario }: Run, variant: number) =>
  model.machines(trace, scenario, variant),
)

/** Returns the step that is in force at an instant. */
export function stepAt({ steps }: Machine, at: number): MachineStep {
  const stepsSoFar = countUpTo(steps, at, (step) => step.at)
  return steps[Math.max(stepsSoFar - 1, 0)]
}

/** Returns the machine of the selected node or lane, or else of the selected event, or else the one that changed last. */
export function chooseMachine(run: Run, variant: number, at: number, selection: MachineChoice): Machine {
  const allMachines = machinesIn(run, variant)
  const machinesOfNode = allMachines.filter((machine) => isSelectedBy(machine, selection.node))
  const candidates = machinesOfNode.length > 0 ? machinesOfNode : allMachines
  const machineOfEvent = findMachineOfEvent(run.traces[variant], candidates, selection.event ?? NO_EVENT)
  return machineOfEvent ?? findLastChanged(candidates, at)
}

/** Returns whether the id of a node or a lane selects a machine. The name `writes` also stands for `writes 2`. */
function isSelectedBy({ names }: Machine, selectedId: string | undefined): boolean {
  if (selectedId === undefined) return false
  return names.some((name) => selectedId === name || selectedId.startsWith(`${name} `))
}

/** Returns the machine that an event belongs to, or else that of its nearest cause. */
function findMachineOfEvent(
  trace: Trace,
  machines: readonly Machine[],
  selectedEvent: EventIndex,
): Machine | undefined {
  let event = selectedEvent
  for (let depth = 0; depth <= MAX_CAUSES; depth++) {
    // Event 0 is only the start of the run.
    if (event <= 0 || event >= trace.eventCount) return undefined
    const subject = subjectOf(trace, event)
    const machine = machines.find(
      ({ subjects, steps }) => subjects.includes(subject) || steps.some((step) => step.event === event),
    )
    if (machine) return machine
    event = causeOf(trace, event)
  }
  return undefined
}

/** Returns the machine whose state changed last before an instant. A later event has a higher index. */
function findLastChanged(machines: readonly Machine[], at: number): Machine {
  let latest = machines[0]
  for (const machine of machines) if (stepAt(machine, at).event > stepAt(latest, at).event) latest = machine
  return latest
}

/**
 * Returns the machine to draw during playback, which is the one that the awaited timer is about. Without one, it is a
 * connection to a broker with a fault, or else a running node. Among several, it is the one that changed last.
 */
export function actingMachine(run: Run, variant: number, at: number, awaited?: AwaitedTimer): Machine {
  const machines = machinesIn(run, variant)
  const machineOfTimer = awaited && findMachineOfTimer(run.traces[variant], machines, awaited)
  if (machineOfTimer) return machineOfTimer

  const activeFaults = listActiveFaults(run, variant, at)
  const listFaultsOn = (machine: Machine): ActiveFault[] =>
    activeFaults.filter(({ subject }) => machine.subjects.includes(subject))
  const faultyConnections = machines.filter((machine) => machine.isConnection && listFaultsOn(machine).length > 0)
  if (faultyConnections.length > 0) return findLastChanged(faultyConnections, at)

  const runningMachines = machines.filter((machine) => {
    // A stopped node is in none of the states of its diagram. A node with a bad link still runs.
    const isStopped = !(stepAt(machine, at).state in machine.diagram)
    return !isStopped && listFaultsOn(machine).every(({ fault }) => isLinkFault(fault))
  })
  return findLastChanged(runningMachines.length > 0 ? runningMachines : machines, at)
}

/** Returns the machine of the node that a timer watches, or else of the node that runs it, or else of their connection. */
function findMachineOfTimer(trace: Trace, machines: readonly Machine[], timer: AwaitedTimer): Machine | undefined {
  const listMachinesOf = (name: string | undefined): Machine[] =>
    machines.filter(({ subjects }) => subjects.some((subject) => trace.subjects[subject].name === name))
  const machinesOfPeer = listMachinesOf(timer.peer)
  // `watchedBy` has the timers that another node runs about a machine, such as the controller's session timer for a broker.
  const watchedMachine = machinesOfPeer.find(({ watchedBy }) => watchedBy?.includes(timer.id))
  if (watchedMachine) return watchedMachine
  return listMachinesOf(timer.node).at(0) ?? machinesOfPeer.find(({ isConnection }) => isConnection)
}

type ActiveFault = { readonly fault: Fault; readonly subject: number }

const listFaultEvents = memoize((trace: Trace) => eventsOfKind(trace, FAULT))

/** Returns the faults that are in force at an instant, each with the subject that it hits. */
function listActiveFaults({ scenario, traces }: Run, variant: number, at: number): ActiveFault[] {
  const trace = traces[variant]
  const activeFaults: ActiveFault[] = []
  for (const event of listFaultEvents(trace)) {
    const fault = scenario.world.faults[fieldOf(trace, event, 'fault')]
    if (!fault) continue
    const isInItsTime = timeOf(trace, event) <= at && at < (fault.until ?? Infinity)
    if (isInItsTime && isLasting(scenario, fault)) activeFaults.push({ fault, subject: subjectOf(trace, event) })
  }
  return activeFaults
}

/**
 * Returns where the page and its images open the story of a variant, which is the few events that lead to its result.
 * Returns undefined if the variant has no state machine.
 */
export function storyMomentOf(run: ShownRun, variant: number): MachineAtStep | undefined {
  if (machinesIn(run, variant).length === 0) return undefined
  return findStoryMomentOnce(storyIn(run, variant), run, variant)
}

const findStoryMomentOnce = memoize(findStoryMoment)

/** Returns the transition of the timeout that ends most of the wait, or else the latest transition in the story. */
function findStoryMoment(story: Story, run: Run, variant: number): MachineAtStep {
  const storySteps = listTracedSteps(story)
  // A lab without time opens at its outcome, so its machine has the last transition.
  const expiries = isStepBased(run.scenario) ? [] : listExpiriesByShare(storySteps)
  const transition = findFirstTransition([...expiries, ...storySteps.toReversed()], run, variant)
  if (transition) return transition

  // Nothing in the story is a transition, so this shows the state at its main step.
  const mainStep = expiries.at(0) ?? storySteps.at(-1)
  const at = mainStep?.at ?? 0
  const machine = chooseMachine(run, variant, at, { event: mainStep?.event })
  return { machine, step: stepAt(machine, at), event: mainStep && { variant, event: mainStep.event } }
}

/** Returns the transition of the timeout that ends most of a variant's wait. Undefined if no timeout of its story has one. */
export const findDecidingTransition = (run: ShownRun, variant: number): MachineAtStep | undefined =>
  findDecidingTransitionOnce(storyIn(run, variant), run, variant)

const findDecidingTransitionOnce = memoize((story: Story, run: Run, variant: number) =>
  findFirstTransition(listExpiriesByShare(listTracedSteps(story)), run, variant),
)

/** A step with a negative `event` is not in the trace. */
const listTracedSteps = ({ steps }: Story): StoryStep[] => steps.filter(({ event }) => event >= 0)

/** Returns the transition of the first of these steps that changes the state of a machine. */
function findFirstTransition(storySteps: readonly StoryStep[], run: Run, variant: number): MachineAtStep | undefined {
  const trace = run.traces[variant]
  for (const { event, role } of storySteps) {
    for (const machine of machinesIn(run, variant)) {
      let step = transitionOf(trace, machine, event)
      if (!step && role === 'expiry') step = findFailureAfter(trace, machine, event)
      if (step) return { machine, step, event: { variant, event: step.event } }
    }
  }
  return undefined
}

/** Returns the expiries, starting with the one that ends the largest share of the wait, in whole percent. */
function listExpiriesByShare(storySteps: readonly StoryStep[]): StoryStep[] {
  const expiries = storySteps.filter(({ role }) => role === 'expiry')
  return expiries.sort((a, b) => Math.round(100 * b.share) - Math.round(100 * a.share))
}

/**
 * Returns the transition that an event is or causes at once. It can differ from the step at that instant, because a
 * client that times out can connect again in the same millisecond.
 */
export function transitionOf(trace: Trace, { steps }: Machine, event: EventIndex): MachineStep | undefined {
  const at = timeOf(trace, event)
  return steps.find((step) => {
    const isTransitionAtThatTime = step.at === at && step.from !== undefined
    return isTransitionAtThatTime && (step.event === event || causeOf(trace, step.event) === event)
  })
}

/** Returns the transition that a timeout causes through a message, as when a consumer leaves after its poll timeout. */
function findFailureAfter(trace: Trace, { steps }: Machine, expiryEvent: EventIndex): MachineStep | undefined {
  const nextFailure = steps.find((step) => step.isFailure && step.event > expiryEvent)
  if (!nextFailure) return undefined
  // Follow the failure's causes back in time, to see whether they pass through the expiry.
  let cause = nextFailure.event
  for (let depth = 0; depth < MAX_CAUSES && cause > expiryEvent; depth++) cause = causeOf(trace, cause)
  return cause === expiryEvent ? nextFailure : undefined
}

/** Returns a machine's title at a step: `broker 1`, or `n1 (stopped)` while it is in none of its states. */
export const titleAt = ({ title, diagram }: Machine, { state }: MachineStep): string =>
  state in diagram ? title : `${title} (${state})`

/** Returns the heading above a machine's picture: `State machine of n1`, or `Connection to broker 1`. */
export const machineHeadingOf = ({ isConnection }: Machine, title: string): string =>
  isConnection ? capitalize(title) : `State machine of ${title}`

/** Returns the text alternative of a machine's picture. */
export function describeMachine(machine: Machine, { state, from, label }: MachineStep, mark?: TimeoutMark): string {
  const { title, diagram, isConnection } = machine
  const subject = isConnection ? `the ${title}` : title
  const lastTransition = from === undefined ? '' : ` The last transition was from ${from}: ${label}.`
  const marked = mark ? ` Marked, from ${mark.from} to ${mark.to}: ${mark.text}.` : ''
  return `State of ${subject}: ${state}.${lastTransition}${marked} The states are ${Object.keys(diagram).join(', ')}.`
}
