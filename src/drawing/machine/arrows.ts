// Chooses the arrows in the diagram of a state machine, and arranges those of a column so that none cross.
//
// The states are below each other. A transition to the next state is a short arrow between their boxes, and those arrows
// are the "spine". Any other transition is an "arc" on the right: a line out of its state, along a vertical "rail", and
// into its target. Arcs with the same target share a rail. A "port" is where such a line touches a state.
//
//   DISCONNECTED  <--------------------+
//     v connect        setup timeout   |
//   CONNECTING    ---------------------+
//
// Raft has more than 20 transitions, which cannot all be drawn. So a state has at most one arc out of it, and an arc that
// would cross a more important one is left out. The last transition is the most important. Then come the marked
// timeout, those that occur in the run, and then the others in the order of the diagram.

import type { Machine, MachineStep, TimeoutMark } from '../../analysis/results/machine.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { memoize } from '../../base/core/memoize.ts'

/** `from` and `to` are indexes of states. */
export type TransitionArrow = {
  readonly from: number
  readonly to: number
  readonly label: string
  /** It is the transition that has led to the present state. */
  readonly isLast: boolean
  readonly mark: TimeoutMark | undefined
}

/**
 * `start` and `end` are the heights of its ports: the index of a state, or a little less or more if that has two ports.
 * Rail 0 is the nearest to the states.
 */
export type Arc = TransitionArrow & { readonly start: number; readonly end: number; readonly rail: number }

type RankedArrow = TransitionArrow & { readonly rank: number }

/** The vertical line of the arcs with one target. It reaches from the highest of their ports to the lowest. */
type Rail = {
  readonly arcs: readonly Omit<Arc, 'rail'>[]
  readonly ports: readonly number[]
  readonly top: number
  readonly bottom: number
}

/** The distance of a port from the middle of its state, if that has two ports. */
const PORT_OFFSET = 0.25

/** A lower rank is more important. */
const RANK = { last: 0, marked: 1, occursInRun: 2, onlyInDiagram: 3 }

/** Returns the arrows to draw while `lastStep` is the latest step of the machine. */
export function layOutArrows(
  machine: Machine,
  lastStep: MachineStep,
  mark?: TimeoutMark,
): { spine: TransitionArrow[]; arcs: Arc[] } {
  const stateCount = Object.keys(machine.diagram).length
  const spine: TransitionArrow[] = []
  let arcs: Arc[] = []
  for (const arrow of listArrowsByImportance(machine, lastStep, mark)) {
    if (arrow.to === arrow.from + 1) {
      spine.push(arrow)
      continue
    }
    const stateHasArc = arcs.some((arc) => arc.from === arrow.from)
    if (stateHasArc) continue
    const withNewArc = arrangeWithoutCrossing([...arcs, arrow], stateCount)
    if (withNewArc) arcs = withNewArc
  }
  return { spine, arcs }
}

export function listArrowsByImportance(machine: Machine, lastStep: MachineStep, mark?: TimeoutMark): RankedArrow[] {
  const states = Object.keys(machine.diagram)
  const arrows: RankedArrow[] = []
  for (const source of states) {
    // A run can have a transition that the diagram lacks, so each state is tried as a target.
    const targets = new Set([...Object.keys(machine.diagram[source]), ...states])
    for (const target of targets) {
      const isMarked = mark?.from === source && mark.to === target
      const arrow = createArrow(machine, states, source, target, lastStep, isMarked ? mark : undefined)
      if (arrow) arrows.push(arrow)
    }
  }
  return arrows.sort((a, b) => a.rank - b.rank)
}

/** Returns the steps of a run by their transition, such as `CONNECTING>DISCONNECTED`. */
const groupStepsByTransition = memoize(({ steps }: Machine) => groupBy(steps, ({ from, state }) => `${from}>${state}`))

/** Returns the arrow from one state to another, or undefined if there is no such transition or it is not worth drawing. */
function createArrow(
  machine: Machine,
  states: readonly string[],
  source: string,
  target: string,
  lastStep: MachineStep,
  mark: TimeoutMark | undefined,
): RankedArrow | undefined {
  const labelsByTarget = machine.diagram[source]
  const occurrences = groupStepsByTransition(machine).get(`${source}>${target}`) ?? []
  // The label is that of the latest occurrence so far, or else of the first one to come, or else that of the diagram.
  const occurrence = occurrences.findLast((step) => step.event <= lastStep.event) ?? occurrences.at(0)
  const label = mark?.label ?? occurrence?.label ?? labelsByTarget[target]
  if (!label) return undefined

  const from = states.indexOf(source)
  const isLast = lastStep.from === source && lastStep.state === target
  const arrow = { from, to: states.indexOf(target), label, isLast, mark }
  if (isLast) return { ...arrow, rank: RANK.last }
  if (mark) return { ...arrow, rank: RANK.marked }
  // A transition of a state to itself is drawn only while it is the last one, which is why that case comes first.
  if (source === target) return undefined
  if (occurrences.length > 0) return { ...arrow, rank: RANK.occursInRun }

  // The transition never happens in this run. If its trigger usually leads to the next state, the spine already has an arrow
  // with the same label, and this one is only a rare exception.
  const nextState = states[from + 1]
  const repeatsSpine = target !== nextState && label === labelsByTarget[nextState]
  return repeatsSpine ? undefined : { ...arrow, rank: RANK.onlyInDiagram }
}

/** Gives each arrow its ports and its rail. Returns undefined if some of them would cross. */
function arrangeWithoutCrossing(arrows: readonly TransitionArrow[], stateCount: number): Arc[] | undefined {
  // If a state has two ports, they are on opposite sides of its middle.
  const arcs = arrows.map((arrow) => ({
    ...arrow,
    start: arrow.from + findExitOffset(arrow.from, arrows, stateCount),
    end: arrow.to - findExitOffset(arrow.to, arrows, stateCount),
  }))
  const arcsByTarget = groupBy(arcs, (arc) => arc.to)
  const rails = [...arcsByTarget.values()].map(buildRail)

  // Two rails cross if each would have to be outside the other.
  const hasCrossing = rails.some((a) => rails.some((b) => mustBeOutside(a, b) && mustBeOutside(b, a)))
  if (hasCrossing) return undefined
  return rails.flatMap((rail) => rail.arcs.map((arc) => ({ ...arc, rail: findLevel(rail, rails) })))
}

/** Returns how far below the middle of a state its outgoing line is. That is 0 unless it has an incoming line too. */
function findExitOffset(state: number, arrows: readonly TransitionArrow[], stateCount: number): number {
  const outgoing = arrows.find((arrow) => arrow.from === state)
  const incoming = arrows.find((arrow) => arrow.to === state)
  if (!outgoing || !incoming) return 0

  // To avoid crossings, the lines of a state must have this order from top to bottom: up to near states, up to far ones, down
  // to far ones, and down to near ones. For state 2 of the states 0 to 4, the other ends are thus 1, 0, 4, 3. That is the
  // order in which we meet them if we walk upward, and wrap around from the top to the bottom.
  const countStepsUpTo = (other: number): number => (state - other + stateCount) % stateCount
  const isExitAbove = countStepsUpTo(outgoing.to) <= countStepsUpTo(incoming.from)
  return isExitAbove ? -PORT_OFFSET : PORT_OFFSET
}

function buildRail(arcs: Rail['arcs']): Rail {
  const ports = [arcs[0].end, ...arcs.map((arc) => arc.start)]
  return { arcs, ports, top: Math.min(...ports), bottom: Math.max(...ports) }
}

/** A rail that passes a port of another must be farther from the states, or it would cut the line to that port. */
function mustBeOutside(rail: Rail, other: Rail): boolean {
  return other !== rail && other.ports.some((port) => rail.top < port && port < rail.bottom)
}

/** Returns 0 for a rail with no other inside it, and otherwise one more than the outermost of those. */
function findLevel(rail: Rail, rails: readonly Rail[]): number {
  const innerRails = rails.filter((other) => mustBeOutside(rail, other))
  if (innerRails.length === 0) return 0
  return 1 + Math.max(...innerRails.map((inner) => findLevel(inner, rails)))
}
