// The picture of one variant: its cards, links and messages. An image adds a state machine if no card has one.

import type { Machine } from '../../analysis/results/machine.ts'
import { describeMachine, machineHeadingOf, stepAt, titleAt } from '../../analysis/results/shownMachine.ts'
import { drawMachine, machineHeight } from '../machine/drawMachine.ts'
import type { Palette } from '../svg/palette.ts'
import { text } from '../svg/shapes.ts'
import { drawCard } from './draw/card.ts'
import { drawLinks, drawMessages } from './draw/links.ts'
import type { Density } from './layout/cardPlan.ts'
import { arrange, DENSEST, layOut, readableWidth, USUAL } from './layout/layout.ts'
import { BOLD, type ClusterShape, type Drawing, type Frame, LINE_HEIGHT } from './shapes.ts'
import type { ClusterState } from './state.ts'

const GAP = 10
const MACHINE_WIDTH = 300
/** The state machine is beside the cards if they keep this many times their readable width. */
const BESIDE_FROM = 1.3

type Options = {
  readonly width: number
  /** The height to fill. The picture is higher if its contents need that. */
  readonly height?: number | undefined
  readonly palette: Palette
  /** The name of the selected node. */
  readonly node?: string | undefined
}

/** The width of the cards, and the height of the state machine, which is either `beside` or `below` them. */
function areasOf(state: ClusterState, width: number): { cards: number; beside: number; below: number } {
  if (!state.machine) return { cards: width, beside: 0, below: 0 }
  const height = LINE_HEIGHT + machineHeight(state.machine)
  const cards = width - MACHINE_WIDTH - 2 * GAP
  return cards >= BESIDE_FROM * readableWidth(state)
    ? { cards, beside: height, below: 0 }
    : { cards: width, beside: 0, below: GAP + height }
}

function heightAt(density: Density, state: ClusterState, width: number): number {
  const { cards, beside, below } = areasOf(state, width)
  return Math.max(Math.ceil(arrange(state, cards, density).height), beside) + below
}

export const leastHeight = (state: ClusterState, width: number): number => heightAt(DENSEST, state, width)

/** The height of a picture with all rows and the usual spacing. */
export const usualHeight = (state: ClusterState, width: number): number => heightAt(USUAL, state, width)

/** The shapes from back to front. */
export function drawCluster(state: ClusterState, options: Options): Drawing {
  const { width, height: room = usualHeight(state, width), palette, node } = options
  const { at, machine } = state
  const { beside, below, ...areas } = areasOf(state, width)
  const { cards, courseOf, height } = layOut(state, areas.cards, Math.max(room - below, beside))
  const links = state.links.flatMap((link) => {
    const [a, b] = link.link.ends.map((end) => cards.find(({ shown }) => shown.node.name === end))
    return a && b ? { shown: link, course: courseOf(a, b) } : []
  })
  const boxes = cards.map(({ box }) => box)
  const machineWidth = Math.min(width, MACHINE_WIDTH)
  const machineBox =
    beside > 0
      ? { x: width - machineWidth, y: (height - beside) / 2, height: beside }
      : { x: (width - machineWidth) / 2, y: height + GAP, height: below - GAP }
  const shapes = [
    ...drawLinks(links, palette),
    ...cards.flatMap((card) => drawCard(card, at, palette, card.shown.node.name === node)),
    ...drawMessages(links, boxes, { x: 0, y: 0, width: areas.cards, height, palette }),
    ...(machine ? drawTitledMachine(machine, at, { ...machineBox, width: machineWidth, palette }) : []),
  ]
  return { shapes, height: height + below }
}

function drawTitledMachine(machine: Machine, at: number, { palette, ...box }: Frame): ClusterShape[] {
  const step = stepAt(machine, at)
  const title = machineHeadingOf(machine, titleAt(machine, step))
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
