// The picture of one variant: its nodes, links and messages, a state machine, and the timers.

import type { ClusterMessage } from './cluster.ts'
import { courseOf, drawLink, drawMessage } from './drawLinks.ts'
import { drawMachine } from './drawMachine.ts'
import { drawNode, placeNodes } from './drawNodes.ts'
import { drawTimers } from './drawTimers.ts'
import type { Drawing, Frame, Shape } from './shapes.ts'
import type { ClusterState } from './state.ts'

const GAP = 10
/** With more links, labels would cover each other, so routine messages have none and equal ones share one. */
const MAX_LABELED_LINKS = 6

type Options = Omit<Frame, 'top'> & {
  /** Describes the event in a row. */
  sentence(row: number): string
  /** The name of the selected node. */
  readonly node?: string | undefined
}

/** The shapes from back to front. */
export function drawCluster({ at, nodes, links, machine, timers }: ClusterState, options: Options): Drawing {
  const frame = { ...options, top: 0 }
  const boxes = placeNodes(nodes, frame)
  const isRing = nodes.every(({ node }) => !node.isHub)
  const courses = links.map(({ link }) => {
    const [a, b] = link.ends.map((end) => boxes[nodes.findIndex(({ node }) => node.name === end)])
    return courseOf(a, b, isRing)
  })
  const inFlight = links.flatMap(({ messages }) => messages.map(({ message }) => message))
  const isNamed = (message: ClusterMessage): boolean =>
    links.length <= MAX_LABELED_LINKS ||
    (!message.isRoutine && inFlight.find(({ text }) => text === message.text) === message)
  const shapes: Shape[] = [
    ...links.flatMap((link, n) => drawLink(link, courses[n], frame)),
    ...nodes.flatMap((node, n) => drawNode(node, boxes[n], frame, node.node.name === options.node)),
    ...links.flatMap((link, n) =>
      link.messages.flatMap((shown) => drawMessage(shown, link, courses[n], frame, isNamed(shown.message))),
    ),
  ]
  let height = Math.max(...boxes.map((box) => box.y + box.height))
  const add = (draw: (below: Frame) => Drawing): void => {
    const part = draw({ ...frame, top: height + GAP })
    shapes.push(...part.shapes)
    height += GAP + part.height
  }
  if (machine)
    add((below) => drawMachine(machine, machine.triggerRow < 0 ? '' : options.sentence(machine.triggerRow), below))
  if (timers) add((below) => drawTimers(timers, at, below))
  return { shapes, height }
}
