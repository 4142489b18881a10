// The picture of one variant: its nodes, links and messages, a state machine, and the timers.

import { courseOf, drawLink, drawMessage } from './drawLinks.ts'
import { drawMachine } from './drawMachine.ts'
import { drawNode, placeNodes } from './drawNodes.ts'
import { drawTimers } from './drawTimers.ts'
import type { Drawing, Frame, Shape } from './shapes.ts'
import type { ClusterState } from './state.ts'

const GAP = 10
/** With more links, labels for routine messages would cover each other. */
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
  const shapes: Shape[] = [
    ...links.flatMap((link, n) => drawLink(link, courses[n], frame)),
    ...nodes.flatMap((node, n) => drawNode(node, boxes[n], frame, node.node.name === options.node)),
    ...links.flatMap((link, n) =>
      link.messages.flatMap((message) =>
        drawMessage(message, link, courses[n], frame, links.length > MAX_LABELED_LINKS),
      ),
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
