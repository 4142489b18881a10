// Draws the links between the cards of the cluster view, and the messages that travel on them. Sizes are in pixels.
//
// A link follows a `Course`: the points of a line from one card to another. A message on it is a small label, such as
// "Produce ›", or a dot if it is routine. It must not cover a card or another message. So it first moves a little along
// its link, then tries a shorter label, and then becomes a dot. If not even a dot has room, it is left out.

import { isReply } from '../../../analysis/results/sequence.ts'
import { sum } from '../../../base/core/sum.ts'
import type { Palette } from '../../svg/palette.ts'
import { clamp, type Point, path, type Rect, rect, text } from '../../svg/shapes.ts'
import { colorsOf } from '../../svg/tones.ts'
import { rounded } from '../../svg/xml.ts'
import type { Words } from '../card.ts'
import { describeLink, describeMessage } from '../describe.ts'
import type { Course } from '../layout/arrangement.ts'
import { type ClusterShape, centerOf, FONT, type Frame, hitArea, overlap, rightOf } from '../shapes.ts'
import type { ShownLink, ShownMessage } from '../state.ts'
import { formsOf, widthOf } from '../words.ts'

export type PlacedLink = { readonly shown: ShownLink; readonly course: Course }

/** A message without a label is a dot. */
type MessagePlace = { readonly label: string; readonly box: Rect }

const LABEL = { height: 20, padding: 5 }
const DOT_SIZE = 8
/** The width of the invisible area in which a click selects a link or a dot. */
const HIT_WIDTH = 16
/** With more links than this, those without a state of their own are faint, and a lost message is only a cross. */
const MANY_LINKS = 6
/** A message travels within this part of its link, where 0 is the sender and 1 is the receiver. */
const TRAVEL = { from: 0.15, to: 0.8 }
/** A message that would cover something moves along its link by one of these fractions. The smallest come first. */
const SHIFTS = [0, 0.05, -0.05, 0.1, -0.1, 0.15, -0.15, 0.2, -0.2, 0.25, -0.25, 0.3, -0.3, 0.35, -0.35]
const MIDDLE_OF_LINK = 0.5

export function drawLinks(links: readonly PlacedLink[], palette: Palette): ClusterShape[] {
  const plainOpacity = links.length > MANY_LINKS ? 0.25 : 0.65
  return links.flatMap((link) => drawLink(link, plainOpacity, palette))
}

/** Returns the visible line of a link, and a wider invisible one that takes the clicks. */
function drawLink({ shown: link, course }: PlacedLink, plainOpacity: number, palette: Palette): ClusterShape[] {
  const key = `link ${link.link.ends}`
  const points = course.map(({ x, y }) => `${rounded(x)} ${rounded(y)}`)
  const pathData = `M${points.join('L')}`
  const isPlain = link.tone === 'plain'
  const line = path(key, pathData, {
    stroke: linkColor(link, palette),
    'stroke-width': isPlain ? 1 : 1.5,
    'stroke-opacity': isPlain ? plainOpacity : 1,
    'stroke-dasharray': link.isDashed ? '4 3' : 'none',
  })
  const clickArea = path(`${key} area`, pathData, { stroke: 'transparent', 'stroke-width': HIT_WIDTH })
  return [line, { ...clickArea, target: { link }, label: describeLink(link) }]
}

const linkColor = (link: ShownLink, palette: Palette): string => colorsOf(link.tone, palette).stroke

/** Draws the messages of all links. Those with a name get their places first. */
export function drawMessages(links: readonly PlacedLink[], cards: readonly Rect[], frame: Frame): ClusterShape[] {
  const messagesOnLinks = links.flatMap(({ shown: link, course }) =>
    link.messages.map((shownMessage) => ({ shownMessage, link, course })),
  )
  const named = messagesOnLinks.filter(({ shownMessage }) => shownMessage.isNamed)
  const unnamed = messagesOnLinks.filter(({ shownMessage }) => !shownMessage.isNamed)

  const takenBoxes = [...cards]
  const shapes: ClusterShape[] = []
  for (const { shownMessage, link, course } of [...named, ...unnamed]) {
    // A course runs from the first end of its link to the second.
    const isForward = shownMessage.message.from === link.link.ends[0]
    const courseFromSender = isForward ? course : course.toReversed()
    const isOnlyCross = shownMessage.isLost && links.length > MANY_LINKS
    const labels = shownMessage.isNamed && !isOnlyCross ? listLabels(shownMessage, courseFromSender) : []
    const place = findFreePlace(labels, listCenters(courseFromSender, shownMessage.progress), frame, takenBoxes)
    if (!place) continue
    takenBoxes.push(place.box)
    shapes.push(...drawMessage(shownMessage, link, place, frame.palette))
  }
  return shapes
}

/** Returns the labels to try, the longest first. A sign shows where the message goes, or that it is lost. */
function listLabels({ message, isLost }: ShownMessage, course: Course): string[] {
  const names = formsOf(nameMessage(message))
  if (isLost) return names.map((name) => `${name} ×`)
  // The last resort is the shortest name without its sign.
  const shortestName = names[names.length - 1]
  return [...names.map((name) => addDirectionSign(name, course)), shortestName]
}

/**
 * Returns one name for a message, or several with the longest first. The lab's own `label` takes precedence. A response is
 * `Fetch response` or `response`, and never only `Fetch`, which would look like the request.
 */
function nameMessage({ label, api, kind }: ShownMessage['message']): Words {
  if (label !== undefined) return label
  // ConsumerGroupHeartbeat becomes Heartbeat. A message without an API is named after its kind.
  const shortApi = api.replace('ConsumerGroup', '')
  if (shortApi === '') return kind
  return kind === 'response' ? [`${shortApi} response`, 'response'] : shortApi
}

function addDirectionSign(name: string, course: Course): string {
  const start = course[0]
  const end = course[course.length - 1]
  if (start.x === end.x) return start.y < end.y ? `${name} ↓` : `${name} ↑`
  return start.x < end.x ? `${name} ›` : `‹ ${name}`
}

/** Returns the points at which a message may be drawn, the best first. `progress` goes from 0 to 1. */
function listCenters(course: Course, progress: number): Point[] {
  const idealShare = TRAVEL.from + progress * (TRAVEL.to - TRAVEL.from)
  const shares = SHIFTS.map((shift) => clamp(idealShare + shift, 0, 1))
  return [...shares, MIDDLE_OF_LINK].map((share) => findPointOnCourse(course, share))
}

/** Returns the point after a share of the course's length. */
function findPointOnCourse(course: Course, share: number): Point {
  const segmentLengths = course.slice(1).map(({ x, y }, index) => Math.hypot(x - course[index].x, y - course[index].y))
  let segment = 0
  let remainingLength = share * sum(segmentLengths)
  while (segment < segmentLengths.length - 1 && remainingLength > segmentLengths[segment]) {
    remainingLength -= segmentLengths[segment]
    segment++
  }
  const start = course[segment]
  const end = course[segment + 1]
  const fraction = remainingLength / segmentLengths[segment]
  return { x: start.x + fraction * (end.x - start.x), y: start.y + fraction * (end.y - start.y) }
}

/** Returns the first label that has room at one of the centers, or else a dot. Returns undefined if nothing has room. */
function findFreePlace(
  labels: readonly string[],
  centers: readonly Point[],
  frame: Rect,
  takenBoxes: readonly Rect[],
): MessagePlace | undefined {
  // The empty label stands for the dot.
  for (const label of [...labels, '']) {
    const width = label ? widthOf(label, FONT) + 2 * LABEL.padding : DOT_SIZE
    const height = label ? LABEL.height : DOT_SIZE
    for (const center of centers) {
      const box = boxAround(center, width, height)
      const isInFrame = box.x >= frame.x && rightOf(box) <= rightOf(frame)
      if (isInFrame && !takenBoxes.some((taken) => overlap(box, taken))) return { label, box }
    }
  }
  return undefined
}

function boxAround({ x, y }: Point, width: number, height: number): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height }
}

/** Draws a message at its place: as a label in a box, or else as a cross if it is lost, or else as a dot. */
function drawMessage(
  shownMessage: ShownMessage,
  link: ShownLink,
  { label, box }: MessagePlace,
  palette: Palette,
): ClusterShape[] {
  const { message, isLost } = shownMessage
  const key = `message ${message.event} ${message.from} ${message.to} ${message.sentAt}`
  const color = chooseMessageColor(shownMessage, link, palette)
  const clickBox = label ? box : boxAround(centerOf(box), HIT_WIDTH, HIT_WIDTH)
  const clickArea = hitArea(key, clickBox, shownMessage, describeMessage(shownMessage))

  if (label) {
    const stroke = isReply(message) && !isLost ? palette.edge : color
    return [
      rect(key, box, { rx: 5, fill: palette.card, stroke }),
      text(`${key} text`, label, centerOf(box), { ...FONT, color, anchor: 'middle' }),
      clickArea,
    ]
  }
  if (isLost) {
    const cross = `M${box.x} ${box.y}l${DOT_SIZE} ${DOT_SIZE}m0 ${-DOT_SIZE}l${-DOT_SIZE} ${DOT_SIZE}`
    return [path(`${key} cross`, cross, { stroke: color, 'stroke-width': 2.5 }), clickArea]
  }
  // The dot of a request is solid, and that of a response is hollow.
  const fill = isReply(message) ? palette.card : color
  return [rect(key, box, { rx: DOT_SIZE / 2, fill, stroke: color }), clickArea]
}

function chooseMessageColor({ isLost, isNamed }: ShownMessage, link: ShownLink, palette: Palette): string {
  if (isLost) return palette.fail
  return isNamed ? palette.ink : linkColor(link, palette)
}
