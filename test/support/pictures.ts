// Measures the pictures of a run.

import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import { fitStage } from '../../src/drawing/cluster/fit.ts'
import { drawCluster } from '../../src/drawing/cluster/picture.ts'
import { overlap } from '../../src/drawing/cluster/shapes.ts'
import { palettes } from '../../src/drawing/svg/palette.ts'
import { textWidth } from '../../src/drawing/svg/text.ts'

/** The lanes and the first view of each variant, as the page has them. */
export const variantsOf = memoize((run) =>
  run.traces.map((trace, variant) => {
    const { builder, opens } = partOf(run.scenario.lab, 'engine').lanes(trace, run.model.compile(run.scenario, variant))
    return { group: buildLanes(builder), opens }
  }),
)

/** A phone, a lab at 1024x768 and at 1440x900, a lesson, and a projector. */
const stages = [
  [390, 0],
  [700, 400],
  [1110, 540],
  [930, 620],
  [1248, 480],
]
const HEAD_HEIGHT = 46

function boxOf({ tag, text, attributes }) {
  if (tag === 'rect') return attributes
  if (tag === 'path') {
    const [x, y, radius] = /^M(\S+) (\S+)a(\S+)/.exec(attributes.d).slice(1).map(Number)
    return { x: x - radius, y, width: 2 * radius, height: 2 * radius }
  }
  const size = attributes['font-size']
  const width = textWidth(text, { size, isBold: attributes['font-weight'] === 'bold' })
  const x = attributes.x - ({ middle: width / 2, end: width }[attributes['text-anchor']] ?? 0)
  return { x, y: attributes.y - 0.83 * size, width, height: size }
}

const isWithin = (a, b) =>
  a.x > b.x - 1 && a.y > b.y - 1 && a.x + a.width < b.x + b.width + 1 && a.y + a.height < b.y + b.height + 1

export function flawsOfPicture({ shapes, height }, width) {
  const parts = shapes
    .filter(
      ({ key, tag, text, target }) =>
        text || (!target && (tag === 'rect' || (tag === 'path' && key.startsWith('node')))),
    )
    .map((shape) => ({ ...shape, box: boxOf(shape) }))
  // A text or a chip can be within the box that it belongs to. A message can lie only over a zone.
  const belongsTo = (a, b) => b.tag !== 'text' && isWithin(a.box, b.box) && (!a.key.startsWith('message') || a.text)
  const isBehindMessage = (a, b) => a.key.startsWith('message') && /^zone \w$/.test(b.key)
  return [
    ...parts.flatMap((a, n) => [
      ...(a.text?.endsWith('…') || !isWithin(a.box, { x: 0, y: 0, width, height })
        ? [`${a.text ?? a.key} is cut`]
        : []),
      ...parts
        .slice(0, n)
        .filter((b) => overlap(a.box, b.box) && !belongsTo(a, b) && !isBehindMessage(a, b))
        .map((b) => `${a.key} overlaps ${b.key}`),
    ]),
  ]
}

/** What overlaps or is cut, on stages of all sizes. `states` has one entry per variant. */
export const flawsOf = (states) =>
  stages.flatMap(([width, height]) => {
    const fit = fitStage({ width, height, head: HEAD_HEIGHT, maxScale: 2 }, states)
    return states
      .map((state) => drawCluster(state, { ...fit, palette: palettes.light }))
      .flatMap((drawing) => flawsOfPicture(drawing, fit.width).map((flaw) => `${width}: ${flaw}`))
  })
