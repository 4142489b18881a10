// Laws of the chart for choosing a timeout, over generated answers and sizes, and the chart and the image of real answers.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { readSweepQuestion } from '../../../src/analysis/sweep/question.ts'
import { sidesAnswersOf } from '../../../src/analysis/sweep/sides/answer/answer.ts'
import { describeHarm, describeSurvival } from '../../../src/analysis/sweep/sides/situationWords.ts'
import { sweepOf } from '../../../src/analysis/sweep/sweep.ts'
import { variantChoicesOf, withShownVariant } from '../../../src/app/sweep/sides/shownKey.ts'
import { readableDuration } from '../../../src/base/scenario/inputs/readableValue.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { sweepToSvg } from '../../../src/drawing/chart/cardImage.ts'
import { sidesChartContentOf } from '../../../src/drawing/chart/sides/content.ts'
import { drawSidesChart } from '../../../src/drawing/chart/sides/sidesChart.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { textWidth } from '../../../src/drawing/svg/text.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/labParts.ts'

const SETUP = 'socket.connection.setup.timeout.ms'
const palette = palettes.light

const unsafeZones = [
  {
    kind: 'unsafe',
    title: 'Too short',
    reason: 'The client can give up on a healthy broker that needs 2 s to connect.',
  },
  { kind: 'unsafe', title: 'Too long', reason: 'Writes take more than 25 s to resume.' },
  { kind: 'not tested', title: 'Not tested', reason: 'A run needs more than 2,000,000 events to reach its outcome.' },
  {
    kind: 'rejected',
    title: 'Rejected',
    reason: 'A broker with group.min.session.timeout.ms=6000 rejects this value.',
  },
]

const percent = fc.integer({ min: 0, max: 100 })

/** Positions and waits are generated in percent of the axis. */
const contents = fc
  .record({
    axisEnd: fc.constantFrom(300, 3000, 60_000, 600_000, 86_400_000),
    edges: fc.array(percent, { maxLength: 6 }),
    unsafe: fc.array(fc.constantFrom(...unsafeZones), { minLength: 7, maxLength: 7 }),
    waits: fc.array(fc.oneof(fc.integer({ min: 1, max: 200 }), fc.constantFrom('endless', 'none', 1e6)), {
      minLength: 2,
      maxLength: 30,
    }),
    limit: fc.option(fc.integer({ min: 1, max: 150 }), { nil: undefined }),
    suggested: fc.option(percent, { nil: undefined }),
    own: percent,
    marks: fc.array(percent, { maxLength: 2 }),
    isComplete: fc.boolean(),
  })
  .map(({ axisEnd, edges, unsafe, waits, limit, suggested, own, marks, isComplete }) => {
    const msOf = (share) => (share === undefined ? undefined : (axisEnd * share) / 100)
    const ends = [0, ...edges.toSorted((a, b) => a - b), 100].map(msOf)
    const zones = ends.slice(1).map((to, n) => {
      const title = `Safe: ${readableDuration(ends[n])} to ${readableDuration(to)}`
      return { from: ends[n], to, ...(n % 2 === 1 ? { kind: 'safe', title, reason: '' } : unsafe[n]) }
    })
    const waitOf = (wait) => {
      if (wait === 'none') return undefined
      const worst = msOf(wait === 'endless' ? 1e4 : wait)
      return { best: 0.8 * worst, worst, isEndless: wait === 'endless' }
    }
    const target = { describe: () => '', run: () => undefined }
    return {
      valueTitle: `Setup timeout (${SETUP})`,
      waitTitle: 'Time until the application learns that the record has failed',
      axis: { from: 0, to: axisEnd },
      zones,
      values: waits.map((wait, n) => ({ at: (axisEnd * n) / (waits.length - 1), wait: waitOf(wait), target })),
      marks: marks.map((at) => ({ at: msOf(at), label: 'Repeats of BeginQuorumEpoch end at 1.5 s' })),
      limit: msOf(limit),
      suggested: msOf(suggested),
      own: { at: msOf(own), label: `Your value: ${readableDuration(msOf(own))}`, figure: '19.5 s' },
      isComplete,
    }
  })

const sizes = fc.record({ width: fc.integer({ min: 340, max: 1500 }), height: fc.integer({ min: 360, max: 800 }) })

function boxOf({ text, attributes }) {
  const size = attributes['font-size']
  const length = textWidth(text, { size, isBold: attributes['font-weight'] === 'bold' })
  const start = attributes.x - length * ({ middle: 0.5, end: 1 }[attributes['text-anchor']] ?? 0)
  const [top, bottom] = [attributes.y - 0.8 * size, attributes.y + 0.2 * size]
  if (attributes.transform) return { text, left: top, right: bottom, top: -start - length, bottom: -start }
  return { text, left: start, right: start + length, top, bottom }
}

const wordsOf = ({ shapes }, key) =>
  shapes
    .filter((shape) => shape.text && shape.key.startsWith(`${key} `))
    .map(({ text }) => text)
    .join(' ')

function forAllCharts(law) {
  const holds = (content, { width, height }) =>
    void law(drawSidesChart(content, { width, palette }, height), content, { width, height })
  fc.assert(fc.property(contents, sizes, holds), { numRuns: sampledRuns(600) })
}

test('each label is inside the chart, and no two overlap', () =>
  forAllCharts(({ shapes }, _, { width, height }) => {
    const boxes = shapes.filter(({ text }) => text).map(boxOf)
    const isOutside = ({ left, right, top, bottom }) => left < -0.1 || right > width + 0.1 || top < 0 || bottom > height
    expect(boxes.filter(isOutside)).toEqual([])
    const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    expect(boxes.filter((a) => boxes.some((b) => overlap(a, b)))).toEqual([])
    expect(JSON.stringify(shapes)).not.toMatch(/NaN|Infinity|undefined/)
  }))

test('the axes, the limit and the chosen values always have their labels', () =>
  forAllCharts((chart, { valueTitle, waitTitle, limit, suggested, own }) => {
    expect([wordsOf(chart, 'value title'), wordsOf(chart, 'wait title')]).toEqual([valueTitle, waitTitle])
    expect(wordsOf(chart, 'own')).toContain(own.label)
    if (limit !== undefined) expect(wordsOf(chart, 'limit')).toContain('Your limit')
    if (suggested !== undefined) expect(wordsOf(chart, 'suggested')).toContain('Suggested')
  }))

test('the zones have their whole words in their order, or are listed, and have none while they can change', () =>
  forAllCharts((chart, { zones, isComplete }) => {
    if (!isComplete) return expect(wordsOf(chart, 'zone')).toBe('')
    for (const [index, { kind, title, reason }] of zones.entries()) {
      const drawn = [wordsOf(chart, `zone ${index} title`), wordsOf(chart, `zone ${index} reason`)]
      expect([title, '']).toContain(drawn[0])
      expect([reason, '']).toContain(drawn[1])
      const isExplained = drawn[0] === title && (drawn[1] === reason || kind === 'rejected')
      expect(chart.unexplained.includes(index)).toBe(!isExplained)
    }
    const starts = chart.shapes.filter(({ key }) => /^zone \d+ title 0/.test(key)).map(({ attributes }) => attributes.x)
    expect(starts).toEqual(starts.toSorted((a, b) => a - b))
  }))

test('each zone is a rectangle over its own values, and its words are above it', () =>
  forAllCharts(({ shapes, plot }, { zones, isComplete }) => {
    if (!isComplete) return
    for (const [index, zone] of zones.entries()) {
      const { d } = shapes.find(({ key }) => key === `zone ${index}`).attributes
      const [left, top, right, , leftAtBottom] = d
        .split(/[MHVz ]/)
        .filter(Boolean)
        .map(Number)
      expect(leftAtBottom).toBe(left)
      // Each zone is at least 3 px wide, which can move its neighbors.
      expect(Math.abs(left - plot.x(zone.from))).toBeLessThanOrEqual(3 * zones.length)
      expect(Math.abs(right - plot.x(zone.to))).toBeLessThanOrEqual(3 * zones.length)
      const words = shapes.filter(({ key }) => key.startsWith(`zone ${index} `))
      expect(words.map(boxOf).filter(({ bottom }) => bottom > top)).toEqual([])
    }
  }))

test('the columns of the values fill the plot, so a click anywhere finds one', () =>
  forAllCharts(({ points, plot: { box } }) => {
    expect(points[0].area.x).toBe(box.x)
    expect(points.reduce((sum, { area }) => sum + area.width, 0)).toBeCloseTo(box.width)
  }))

const example = (link) => decode(`c1.${link}`).scenario
const swept = (scenario) => perform(sweepOf(readSweepQuestion(partOf(scenario.lab, 'model'), scenario)))

test('the page starts with the last variant that has the timeout, and never offers one that lacks it', () => {
  const offline = example('offline.1')
  const current = offline.variants.findIndex(({ kafka }) => kafka === '4.4')
  const key = { timeout: SETUP, limit: 30_000 }
  expect(withShownVariant(offline, key)).toEqual({ timeout: SETUP, limit: 30_000, variant: current })
  expect(withShownVariant(offline, { ...key, variant: 1 - current }).variant).toBe(current)
  expect(variantChoicesOf(offline, SETUP).map(({ index }) => index)).toEqual([current])
  expect(variantChoicesOf(example('short-fetch.2'), 'controller.quorum.fetch.timeout.ms')).toHaveLength(1)
})

test('a chosen variant keeps the range of values and the further requirements', () => {
  const asked = { vary: [`${SETUP}=1000..9000`], requirements: ['attempts <= 9'] }
  const scenario = { ...example('offline.1'), ...asked, bothSides: { timeout: SETUP, variant: 1 } }
  expect(readSweepQuestion(partOf('client', 'model'), scenario).scenario).toMatchObject(asked)
})

test('a click on the shortest safe value opens the run that fails with the next shorter one', () => {
  const world = { nodes: 2, workload: { partitions: 2, recordEvery: 1000 } }
  const group = parse({ lab: 'groups', until: 'auto', world, variants: [{ kafka: '4.4' }] })
  const sweep = swept({ ...group, bothSides: { timeout: 'session.timeout.ms', limit: 30_000, delay: 8000 } })
  const [answer] = sidesAnswersOf(sweep)
  const { values } = sidesChartContentOf(sweep, answer)
  const index = values.findIndex(({ target }) => target?.zone?.kind === 'safe')
  const [failing, closest] = [index - 1, index].map((each) => values[each].target.run())
  expect([closest.seed, closest.world.faults]).toEqual([failing.seed, failing.world.faults])
  expect(Object.values(closest.variants[0].config)[0]['session.timeout.ms']).toBe(values[index].at)
  const { sides } = sweep.question
  const sentences = [index - 1, index].map((each) => values[each].target.describe().toLowerCase())
  expect(sentences).toEqual(
    [`${describeHarm(sides)}.`, `${describeSurvival(sides)}.`].map((text) => text.toLowerCase()),
  )
})

test('a real answer: a click opens the deciding run, a huge wait flattens nothing, and the image has the whole answer', () => {
  const offline = example('offline.1')
  const sweep = swept({ ...offline, bothSides: withShownVariant(offline, { timeout: SETUP, limit: 30_000 }) })
  const [answer] = sidesAnswersOf(sweep)
  const content = sidesChartContentOf(sweep, answer)
  const draw = (drawn) => drawSidesChart(drawn, { width: 1000, palette }, 500)
  const { points, plot } = draw(content)
  const pointAt = (ms) => points.find(({ area }) => area.x <= plot.x(ms) && plot.x(ms) <= area.x + area.width)
  expect(pointAt(1500).describe()).toMatch(/give up on a healthy broker/)
  expect(pointAt(1500).run().world.faults).not.toMatchObject([{ kind: 'black hole' }, { kind: 'black hole' }])
  expect(pointAt(20_000).run().world.faults).toMatchObject([{ kind: 'black hole' }, { kind: 'black hole' }])

  const huge = { ...content.values[0], wait: { best: 1, worst: 3_600_000, isEndless: false } }
  const withHugeWait = draw({ ...content, values: content.values.with(0, huge) })
  expect(withHugeWait.plot.highestWait).toBe(plot.highestWait)
  expect(wordsOf(withHugeWait, 'too high')).toBe('Arrows: longer than the chart shows')

  const image = sweepToSvg(sweep, { date: '2026-01-01', urlOf: () => undefined, width: 1400 })
  expect(image.headline).toMatch(/^For these limits, set the setup timeout between/)
  const texts = [...answer.needs, answer.system, answer.waitTitle, ...answer.suggestion.applied.lines]
  for (const text of [...texts, ...answer.zones.map(({ title }) => title), answer.own.heading])
    expect(normalizeSpaces(image.text)).toContain(normalizeSpaces(text))
})
