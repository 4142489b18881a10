// The picture of one variant: its nodes, links and messages, a state machine, and the timers.

import type { Palette } from '../svg/palette.ts'
import { type Rect, text } from '../svg/shapes.ts'
import { courseOf, drawLink, drawMessage, placeMessage } from './drawLinks.ts'
import { BRIEF_MACHINE_HEIGHT, drawMachine, machineHeight } from './drawMachine.ts'
import { drawNode, isRing, nodesHeight, placeNodes } from './drawNodes.ts'
import { drawTimers, timersHeight } from './drawTimers.ts'
import type { ClusterShape, Drawing, Frame } from './shapes.ts'
import { colorsOf } from './shapes.ts'
import type { ClusterState } from './state.ts'

const GAP = 10
const TIMER_ROWS = 3
const COUNTER = { size: 14, isBold: true }
const COUNTER_HEIGHT = 20
/** From this width on, the timers and the state machine are beside the nodes, and take this share of it. */
const BESIDE = { from: 660, share: 0.44 }

/** `brief` has the state machine in words, and `least` has none and only 1 timer. A chosen machine is always drawn. */
export const details = ['full', 'brief', 'least'] as const
export type Detail = (typeof details)[number]

type Options = {
  readonly width: number
  /** The height to fill. The picture is higher if its contents need that. */
  readonly height?: number | undefined
  readonly detail?: Detail
  readonly palette: Palette
  /** Describes the event in a row. */
  sentence(row: number): string
  /** The name of the selected node. */
  readonly node?: string | undefined
}

type Areas = { readonly nodes: Rect; readonly timers: Rect; readonly machine: Rect; readonly height: number }

function areasOf(
  { counters, nodes, timers, machine, hasChosenTimers }: ClusterState,
  width: number,
  room: number,
  detail: Detail,
): Areas {
  const top = counters.length * COUNTER_HEIGHT + (counters.length > 0 ? GAP / 2 : 0)
  const ofMachine = machine
    ? { full: machineHeight(machine), brief: BRIEF_MACHINE_HEIGHT, least: 0 }[machine.isChosen ? 'full' : detail]
    : 0
  const ofTimers = timers
    ? timersHeight(detail === 'least' ? 1 : Math.min(TIMER_ROWS, hasChosenTimers ? timers.length || 1 : TIMER_ROWS)) +
      GAP / 2
    : 0
  const both = ofTimers + ofMachine
  const isBeside = both > 0 && width >= BESIDE.from
  const x = isBeside ? width * (1 - BESIDE.share) : 0
  const ofNodes = isBeside ? x - 2 * GAP : width
  const below = isBeside || both === 0 ? 0 : GAP + both
  const height = Math.max(room, both, top + nodesHeight(nodes, ofNodes) + below)
  const y = isBeside ? 0 : height - both
  return {
    height,
    nodes: { x: 0, y: top, width: ofNodes, height: height - top - below },
    timers: { x, y, width: width - x, height: height - ofMachine - y - GAP / 2 },
    machine: { x, y: height - ofMachine, width: width - x, height: ofMachine },
  }
}

/** The least height of a picture. */
export const leastHeight = (state: ClusterState, width: number, detail: Detail): number =>
  areasOf(state, width, 0, detail).height

/** The shapes from back to front. */
export function drawCluster(
  state: ClusterState,
  { width, height = 0, detail = 'full', palette, sentence, node }: Options,
): Drawing {
  const { at, counters, machine, timers } = state
  const areas = areasOf(state, width, height, detail)
  const shapes = [
    ...counters.map(({ label, tone }, n) =>
      text(
        `counter ${n}`,
        label,
        { x: 0, y: (n + 0.5) * COUNTER_HEIGHT },
        { ...COUNTER, color: colorsOf(tone, palette).ink },
      ),
    ),
    ...drawNetwork(state, { ...areas.nodes, palette }, node),
    ...(timers ? drawTimers(timers, at, { ...areas.timers, palette }) : []),
    ...(machine && areas.machine.height > 0
      ? drawMachine(machine, machine.triggerRow < 0 ? '' : sentence(machine.triggerRow), { ...areas.machine, palette })
      : []),
  ]
  return { shapes, height: areas.height }
}

function drawNetwork({ nodes, links }: ClusterState, frame: Frame, chosen: string | undefined): ClusterShape[] {
  const boxes = placeNodes(nodes, frame)
  const courses = links.map(({ link }) => {
    const [a, b] = link.ends.map((end) => boxes[nodes.findIndex(({ node }) => node.name === end)])
    return courseOf(a, b, isRing(nodes))
  })
  const taken = [...boxes]
  // Routine messages get the room that the others leave.
  const messages = links
    .flatMap((link, n) => link.messages.map((shown) => ({ shown, n })))
    .sort((a, b) => Number(a.shown.message.isRoutine ?? false) - Number(b.shown.message.isRoutine ?? false))
    .flatMap(({ shown, n }) => {
      const place = placeMessage(shown, links[n], courses[n], frame, taken)
      if (!place) return []
      taken.push(place.box)
      return drawMessage(shown, place, frame)
    })
  return [
    ...links.flatMap((link, n) => drawLink(link, courses[n], frame)),
    ...nodes.flatMap((node, n) => drawNode(node, boxes[n], frame, node.node.name === chosen)),
    ...messages,
  ]
}
