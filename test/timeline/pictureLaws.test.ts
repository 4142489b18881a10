// Laws of the picture, for each example with each slider at both ends, and after seeded edits of sliders and faults.

import { expect, test } from 'vitest'
import { documents } from '../../src/analysis/documents/documents.ts'
import { amountOf, measuresBySeverity } from '../../src/analysis/results/measures.ts'
import { pictureOf } from '../../src/analysis/results/picture/picture.ts'
import { SLIDER_STEPS, valueAtPosition } from '../../src/app/controls/values.ts'
import { uniform } from '../../src/base/core/random.ts'
import { configRejectionsOf } from '../../src/base/scenario/configRejections.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { parseInput } from '../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import type { Preset } from '../../src/base/scenario/preset.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { hitTest } from '../../src/drawing/timeline/hitTest.ts'
import { LINE_HEIGHT } from '../../src/drawing/timeline/labels.ts'
import { SPACINGS } from '../../src/drawing/timeline/laneRows.ts'
import { layoutOf } from '../../src/drawing/timeline/layout.ts'
import { drawPicture, pictureFor } from '../support/drawnPicture.ts'
import { labs } from '../support/labs.ts'
import { sampled } from '../support/sample.ts'

const ids = [...documents.map(({ example }) => example), ...labs.flatMap(({ presetGroups }) => presetGroups.examples)]
const examples = [...new Set(ids)].map(presetOf).filter(({ scenario }) => !labOf(scenario).steps)

/** The timeline at 1440x900, at 1024x768 and on a phone. */
const windows = [
  [1104, { spacing: SPACINGS[0] }],
  [700, { spacing: SPACINGS.at(-1), resultsFirst: true }],
  [390, { narrow: true, resultsFirst: true }],
] as const
const SEEDS = [1, 2]

/** `travel` is from 0 to 1. A value that the page would refuse changes nothing. */
function withSlider(scenario: Scenario, id: string, travel: number): Scenario {
  const input = inputOf(scenario, id)
  const value = valueAtPosition(travel * SLIDER_STEPS, ...input.range)
  const variants = [...scenario.variants.keys()].filter(
    (variant) =>
      input.get(scenario, variant) !== undefined && 'value' in parseInput(input, scenario, variant, String(value), id),
  )
  const edited = variants.length > 0 ? input.set(scenario, variants, value) : scenario
  return configRejectionsOf(edited).length > 0 ? scenario : edited
}

/** Delays all faults, and shortens those that end. `roll` is from 0 to 1. */
function withMovedFaults(scenario: Scenario, length: number, roll: number): Scenario {
  const delay = Math.round((roll * length) / 8)
  const faults = scenario.world.faults.map((fault) => ({
    ...fault,
    at: fault.at + delay,
    ...(fault.until !== undefined && { until: fault.at + delay + Math.ceil(roll * (fault.until - fault.at)) }),
  }))
  return { ...scenario, world: { ...scenario.world, faults } }
}

function editsOf({ id: name, scenario, inputs, sliders: main = [] }: Preset, length: number): [string, Scenario][] {
  const sliders = [...new Set([...main, ...inputs, 'latency'])].filter((id) => inputOf(scenario, id)?.range)
  const seeded = SEEDS.map((seed) => {
    const roll = (n: number): number => uniform(seed, name, 'edit', n)
    const slid = withSlider(scenario, sliders[Math.floor(roll(0) * sliders.length)], roll(1))
    return [`seed ${seed}`, withMovedFaults(slid, length, roll(2))]
  })
  return [
    ...sliders.flatMap((id) => [0, 1].map((end) => [`${id} at ${end}`, withSlider(scenario, id, end)])),
    ...seeded,
  ]
}

/** The lane of state has a row for each voter or member, so only the same nodes give it the same height. */
const shapeOf = ({ groups }, hasSameNodes: boolean) =>
  windows.map(([, options]) => {
    const { left, groups: boxes } = layoutOf(groups, options)
    return groups.flatMap(({ lanes }, g) =>
      lanes.map(({ id, name }, l) =>
        id === 'state' && !hasSameNodes ? id : `${id} ${name} ${left} ${boxes[g].lanes[l].height}`,
      ),
    )
  })

function* flawsOfResults({ run, groups, variants, question: { measure } }) {
  for (const variant of variants) {
    const [{ tracks, result, captions }] = groups[variant].lanes
    const [{ from, to }] = tracks
    const { value = 0, severity = 'none', rows } = run.readings[variant][measure] ?? {}
    // One event can stand for several records.
    const [drawn, expected] =
      result.form === 'count'
        ? [from.length, value && (rows?.length || 1)]
        : [from.reduce((sum, at, i) => sum + to[i] - at, 0), severity === 'none' ? 0 : value]
    if (drawn !== expected) yield `the marks add up to ${drawn}, not ${expected}`
    if (drawn > 0 && !captions.includes(amountOf(run, measure, variant))) yield `the figure is ${captions.at(-1)}`
    if (from.some((at, i) => at < to[i - 1])) yield 'the bars overlap'
    for (const caption of captions.filter((text) => text.includes(' + '))) {
      const [whole, a, b] = timesIn(caption)
      if (a + b !== whole) yield `"${caption}" does not add up`
    }
    const isMixed = result.dividers.length > 0 && value < 10_000 && !result.fails
    if (isMixed && /: (?!mostly)[^+]*$/.test(captions[0])) yield `"${captions[0]}" hides a second timer`
  }
}

const timesIn = (text: string): number[] =>
  [...text.replaceAll(',', '').matchAll(/([\d.]+)\s(m?s)\b/g)].map(([, n, unit]) =>
    Math.round(n * (unit === 's' ? 1000 : 1)),
  )

/** `y` is the middle of the lane. */
function* flawsOfCount({ from }, figure, axis, y: number) {
  const xs = [...from].filter((at) => at <= axis.view.to).map(axis.x)
  if (xs.length < from.length && !figure.text.includes('›')) yield `"${figure.text}" hides later events`
  if (/^[\d,]+$/.test(figure.text)) yield `"${figure.text}" has no noun`
  if (figure.y === y && xs[0] < figure.x && figure.x < xs.at(-1)) yield `"${figure.text}" is between its marks`
}

function* flawsOfLabels({ labels, axis, xml }) {
  if (/NaN|Infinity|undefined/.test(xml)) yield 'a value is missing'
  for (const [n, a] of labels.entries()) {
    if (a.x < 0 || a.x + a.width > axis.width + 0.01) yield `"${a.text}" is cut`
    for (const b of labels.slice(0, n))
      if (Math.abs(a.y - b.y) < LINE_HEIGHT && a.x < b.x + b.width && b.x < a.x + a.width)
        yield `"${a.text}" overlaps "${b.text}"`
  }
}

function* flawsOfLane(groups, { labels, layout, axis, grips }, g: number, l: number) {
  const { id, kind, result, timer, tracks } = groups[g].lanes[l]
  if (kind === 'state') return
  const y = layout.groups[g].lanes[l].rows.span
  const own = labels.filter((label) => Math.abs(label.y - y) < LINE_HEIGHT)
  if (result?.form === 'count' && own.length > 0) yield* flawsOfCount(tracks[0], own[0], axis, y)
  if (own.length < (result?.was ? 2 : 1)) yield `${id} lacks a label`
  const { armedAt, deadline } = timer?.periods.at(-1) ?? {}
  const needsGrip = timer?.input && deadline > armedAt && deadline <= axis.view.to
  if (needsGrip && !grips.some((grip) => grip.y === y)) yield `${id} lacks its grip`
  const [{ from, row }] = tracks
  const hit = row[0] >= 0 && from[0] < axis.view.to && hitTest(groups, layout, axis, axis.x(from[0]), y)
  if (hit !== false && (hit?.group !== g || hit.lane !== l)) yield `${id} cannot be clicked`
}

const flawsOf = (picture, to: number): string[] => [
  ...flawsOfResults(picture),
  ...windows.flatMap(([width, options]) => {
    const { groups } = picture
    const drawn = drawPicture(groups, { from: 0, to }, width, options)
    const ofLanes = groups.flatMap(({ lanes }, g) => lanes.flatMap((_, l) => [...flawsOfLane(groups, drawn, g, l)]))
    return [...flawsOfLabels(drawn), ...ofLanes].map((flaw) => `${width} px: ${flaw}`)
  }),
]

test.each(sampled(examples))(
  '$id keeps its lanes, its sums and its labels over edits',
  { timeout: 60_000 },
  (preset) => {
    const first = pictureFor(preset.scenario)
    const { until } = first.run
    for (const variant of first.variants)
      expect(first.groups[variant].lanes.map(({ kind }) => kind).join(' ')).toMatch(/^result( timer){1,3} state$/)
    const flaws = [...flawsOf(first, until), ...flawsOf(first, until / 2)]
    for (const [name, scenario] of editsOf(preset, until)) {
      const edited = pictureFor(scenario, first)
      const hasSameNodes = scenario.world.nodes.length === preset.scenario.world.nodes.length
      // Without consumers, nothing is read. The page then asks another question.
      const hasMeasure = edited.run.readings.some((readings) => readings[first.question.measure])
      if (hasMeasure) expect(shapeOf(edited, hasSameNodes), name).toEqual(shapeOf(first, hasSameNodes))
      // The axis stays during a gesture, and grows after it.
      for (const to of new Set([until, Math.max(until, edited.run.until)]))
        flaws.push(...flawsOf(edited, to).map((flaw) => `${name}: ${flaw}`))
    }
    expect(flaws).toEqual([])
  },
)

test.each(sampled(examples))('$id can draw each of its measures', ({ scenario }) => {
  const { run, groups, variants } = pictureFor(scenario)
  const timers = run.model.timers(scenario, 0).map(({ id }) => id)
  const flaws = measuresBySeverity(run).flatMap((measure) => {
    const choice = { variants, question: { measure, timers } }
    const picture = { run, ...choice, groups: pictureOf(run, groups, choice) }
    return flawsOf(picture, run.until).map((flaw) => `${measure}: ${flaw}`)
  })
  expect(flaws).toEqual([])
})
