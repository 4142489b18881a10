// Measures the pictures of a run.

import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import { overlap } from '../../src/drawing/cluster/shapes.ts'
import { textWidth } from '../../src/drawing/svg/text.ts'

/** The lanes and the first view of each variant, as the page has them. */
export const variantsOf = memoize((run) => {
  const runs = run.traces.map((trace, variant) => ({ trace, input: run.model.compile(run.scenario, variant) }))
  return runs.map(({ trace, input }) => {
    const { builder, opens } = partOf(run.scenario.lab, 'engine').lanes(trace, input, runs)
    return { group: buildLanes(builder), opens }
  })
})

export function boxOf({ tag, text, attributes }) {
  if (tag === 'rect') return attributes
  const size = attributes['font-size']
  const width = textWidth(text, { size, isBold: attributes['font-weight'] === 'bold' })
  const x = attributes.x - ({ middle: width / 2, end: width }[attributes['text-anchor']] ?? 0)
  return { x, y: attributes.y - 0.83 * size, width, height: size }
}

const isWithin = (a, b) =>
  a.x > b.x - 1 && a.y > b.y - 1 && a.x + a.width < b.x + b.width + 1 && a.y + a.height < b.y + b.height + 1

export function flawsOfPicture({ shapes, height }, width) {
  const parts = shapes
    .filter(({ tag, text, target }) => text || (!target && tag === 'rect'))
    .map((shape) => ({ ...shape, box: boxOf(shape) }))
  const belongsTo = (a, b) => b.tag !== 'text' && isWithin(a.box, b.box)
  return [
    ...parts.flatMap((a, n) => [
      ...(a.text?.endsWith('…') || !isWithin(a.box, { x: 0, y: 0, width, height })
        ? [`${a.text ?? a.key} is cut`]
        : []),
      ...parts
        .slice(0, n)
        .filter((b) => overlap(a.box, b.box) && !belongsTo(a, b))
        .map((b) => `${a.key} overlaps ${b.key}`),
    ]),
  ]
}
