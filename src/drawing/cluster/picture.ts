// The picture of one variant: its zones, nodes, timers, links and messages. A lesson or an image adds a state machine.

import type { Machine } from '../../analysis/results/machine.ts'
import { describeMachine, stepAt, titleAt } from '../../analysis/results/shownMachine.ts'
import { drawMachine, machineHeight } from '../machine/drawMachine.ts'
import type { Palette } from '../svg/palette.ts'
import { type Rect, text } from '../svg/shapes.ts'
import { courseOf, drawLink, drawMessage, placeMessage } from './drawLinks.ts'
import { drawNode, drawZoneBox, drawZoneTexts } from './drawNodes.ts'
import { RING } from './drawTimers.ts'
import { type Layout, layOut } from './layout.ts'
import { BOLD, boxAround, type ClusterShape, type Drawing, type Frame, LINE_HEIGHT } from './shapes.ts'
import type { ClusterState } from './state.ts'

const GAP = 10
const COUNTER = { size: 14, isBold: true }
const COUNTER_HEIGHT = 20
const MACHINE_WIDTH = 300
/** From this width on, the state machine is beside the nodes. */
const BESIDE_FROM = 740
/** A link within a side that is longer than this bends no further. */
const MAX_BENT = 200

type Options = {
  readonly width: number
  /** The height to fill. The picture is higher if its contents need that. */
  readonly height?: number | undefined
  readonly palette: Palette
  /** The name of the selected node. */
  readonly node?: string | undefined
}

type Areas = { readonly layout: Layout; readonly nodes: Rect; readonly machine: Rect; readonly height: number }

function areasOf(state: ClusterState, width: number, room: number): Areas {
  const { counters, machine } = state
  const top = counters.length * COUNTER_HEIGHT + (counters.length > 0 ? GAP / 2 : 0)
  const ofMachine = machine ? LINE_HEIGHT + machineHeight(machine) : 0
  const isBeside = machine !== undefined && width >= BESIDE_FROM
  const below = machine && !isBeside ? GAP + ofMachine : 0
  const least = isBeside ? Math.max(room, top + ofMachine) : room
  const area = { x: 0, y: top, width: width - (isBeside ? MACHINE_WIDTH + 2 * GAP : 0), height: least - top - below }
  const layout = layOut(state, area)
  const height = top + layout.height + below
  const machineWidth = Math.min(width, MACHINE_WIDTH)
  const corner = isBeside
    ? { x: width - machineWidth, y: top + (layout.height - ofMachine) / 2 }
    : { x: (width - machineWidth) / 2, y: height - ofMachine }
  return {
    layout,
    height,
    nodes: { ...area, height: layout.height },
    machine: { ...corner, width: machineWidth, height: ofMachine },
  }
}

/** The least height of a picture. */
export const leastHeight = (state: ClusterState, width: number): number => areasOf(state, width, 0).height

/** The shapes from back to front. */
export function drawCluster(state: ClusterState, { width, height = 0, palette, node }: Options): Drawing {
  const { at, counters, machine } = state
  const areas = areasOf(state, width, height)
  const shapes = [
    ...counters.map(({ label, tone }, n) =>
      text(
        `counter ${n}`,
        label,
        { x: 0, y: (n + 0.5) * COUNTER_HEIGHT },
        { ...COUNTER, color: tone === 'failed' ? palette.fail : palette.ink },
      ),
    ),
    ...drawNetwork(state, areas.layout, { ...areas.nodes, palette }, node),
    ...(machine ? drawTitledMachine(machine, at, { ...areas.machine, palette }) : []),
  ]
  return { shapes, height: areas.height }
}

function drawTitledMachine(machine: Machine, at: number, { palette, ...box }: Frame): ClusterShape[] {
  const step = stepAt(machine, at)
  const title = `State machine · ${titleAt(machine, step)}`
  const heading = text(
    'machine',
    title,
    { x: box.x, y: box.y + LINE_HEIGHT / 2 },
    { ...BOLD, color: palette.ink2 },
    box.width,
  )
  return [
    { ...heading, label: describeMachine(machine, step) },
    ...drawMachine(machine, step, { ...box, y: box.y + LINE_HEIGHT, height: box.height - LINE_HEIGHT }, palette),
  ]
}

function drawNetwork(
  state: ClusterState,
  { nodes, zones }: Layout,
  frame: Frame,
  chosen: string | undefined,
): ClusterShape[] {
  const { palette } = frame
  const links = state.links.flatMap((link) => {
    const [a, b] = link.link.ends.map((end) => nodes.find(({ shown }) => shown.node.name === end))
    if (!a || !b) return []
    const distance = a.side === b.side ? Math.min(Math.hypot(a.disc.x - b.disc.x, a.disc.y - b.disc.y), MAX_BENT) : 0
    return { link, course: courseOf(a.disc, b.disc, { x: a.inward.x * distance, y: a.inward.y * distance }) }
  })
  const zoneTexts = zones.flatMap((zone) => drawZoneTexts(zone, palette))
  const taken = [
    ...nodes.flatMap(({ disc, box, timers }) => [
      boxAround({ ...disc, radius: disc.radius + RING * timers.length }),
      box,
    ]),
    ...zoneTexts.flatMap(({ tag, attributes }) => (tag === 'rect' ? (attributes as Rect) : [])),
  ]
  // Routine messages get the room that the others leave.
  const messages = links
    .flatMap((each) => each.link.messages.map((shown) => ({ ...each, shown })))
    .sort((a, b) => Number(a.shown.message.isRoutine ?? false) - Number(b.shown.message.isRoutine ?? false))
    .flatMap(({ shown, link, course }) => {
      const place = placeMessage(shown, link, course, frame, taken)
      if (!place) return []
      taken.push(place.box)
      return drawMessage(shown, place, frame)
    })
  return [
    ...zones.map((zone) => drawZoneBox(zone, palette)),
    ...links.flatMap(({ link, course }) => drawLink(link, course, frame)),
    ...zoneTexts,
    ...nodes.flatMap((node) => drawNode(node, state.at, palette, node.shown.node.name === chosen)),
    ...messages,
  ]
}
