// The curve of the Sweep tab, with the page's own store, worker and pool.

import mermaid from 'mermaid'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { headlineOf, headlineText } from '../../../src/analysis/results/headline/headline.ts'
import { isTested } from '../../../src/analysis/results/notes/untested.ts'
import { cellOf } from '../../../src/analysis/results/table.ts'
import { formatValues, parseAxis, valueAt } from '../../../src/analysis/sweep/axis.ts'
import { type Curve, headlineMeasureOf, scenarioOfPoint } from '../../../src/analysis/sweep/curve.ts'
import { curveToCsv, curveToMarkdown, scenarioOfCurve } from '../../../src/analysis/sweep/curveFormats.ts'
import { edit, endGesture } from '../../../src/app/state/edits.ts'
import { comparedIn } from '../../../src/app/state/results.ts'
import { appState } from '../../../src/app/state/state.ts'
import { followScenario, useSweep } from '../../../src/app/state/sweep.ts'
import { showsSafeRange } from '../../../src/app/state/sweepTab.ts'
import { applyNamedInput } from '../../../src/app/state/typing.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { showPicture } from '../../../src/app/state/view/view.ts'
import { readTypedRange } from '../../../src/app/sweep/curveAxis.ts'
import { setQuestion } from '../../../src/base/scenario/edit/edit.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { curveToSvg } from '../../../src/drawing/chart/cardImage.ts'
import { drawMeasureCurve } from '../../../src/drawing/chart/measureCurve.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { nextGesture } from '../../../src/drawing/timeline/editGesture.ts'
import { fromLink } from '../../../src/entry/library/index.ts'
import { galleryIds } from '../../support/examples.ts'
import { labs } from '../../support/labs.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { currentScenario, openLab, shown } from '../../support/page.ts'
import { sampledInputs } from '../../support/sample.ts'
import { stubWorker } from '../../support/workerStub.ts'

let stop = (): void => undefined
beforeEach(() => {
  stubWorker()
  useSweep.setState(useSweep.getInitialState(), true)
})
afterEach(() => stop())

/** Resolves once the curve has `count` points, or all of them. */
const curveWith = (count = Infinity): Promise<Curve> =>
  new Promise((resolve, reject) => {
    const check = (): void => {
      const { curve, isOutdated, problems } = useSweep.getState()
      if (problems.length > 0) reject(new Error(problems[0].what))
      else if (showsSafeRange(appState())) reject(new Error('The tab shows a safe range.'))
      else if (curve && !isOutdated && (curve.isComplete || curve.points.length >= count)) resolve(curve)
      else return
      unsubscribe()
    }
    const unsubscribe = useSweep.subscribe(check)
    check()
  })

function openTab(count?: number): Promise<Curve> {
  stop()
  showPicture('sweep')
  stop = followScenario()
  return curveWith(count)
}

const presetOf = (id: string): Scenario =>
  labs.flatMap(({ presets }) => presets).findLast((each) => each.id === id).scenario

function set(id: string, text: string, gesture?): void {
  applyNamedInput(inputOf(currentScenario(), id), [...currentScenario().variants.keys()], text, gesture)
}

/** Without a chosen measure, a timeout shows its 2 sides. */
function openWithMeasure(scenario: Scenario): Scenario {
  openLab(scenario)
  const chosen = { ...scenario, measure: headlineMeasureOf(shown(), comparedIn(shown())) }
  openLab(chosen)
  return chosen
}

const withoutQuestion = (scenario: Scenario): Scenario => setQuestion(scenario, { vary: [], requirements: [] })

describe('a point of the curve equals the headline at that value', () => {
  const ofSteps = labs.filter(({ steps }) => steps).flatMap(({ presets }) => presets.filter((_, n) => n % 6 === 0))
  const cases: [string, Scenario][] = [
    ...ordinaryCases(20),
    ...ofSteps.map(({ id, scenario }): [string, Scenario] => [id, scenario]),
    ...galleryIds.filter((_, n) => n % 3 === 0).map((id): [string, Scenario] => [id, presetOf(id)]),
  ]
  test.each(sampledInputs(cases))('%s', async (_, scenario) => {
    const opened = openWithMeasure(withoutQuestion(scenario))
    const { measure } = opened
    const { question, points } = await openTab(4)
    stop()
    expect(question.measure.id).toBe(measure)
    expect(currentScenario()).toBe(opened)
    const { input } = question.axis
    const having = [...opened.variants.keys()].filter((n) => input.isShared || input.get(opened, n) !== undefined)
    let compared = 0
    for (const point of points) {
      openLab(opened)
      applyNamedInput(input, having, String(valueAt(question.axis, point.at)))
      const isRefused = Object.keys(appState().draft.invalidInputs).length > 0 || appState().notice?.kind === 'refused'
      expect(point.rejection !== undefined, `the rejection of ${point.at}`).toBe(isRefused)
      if (isRefused) continue
      const run = shown()
      for (const [line, { index }] of question.variants.entries()) {
        const { value, figure } = point.results[line]
        if (figure === 'not tested') {
          compared++
          expect(isTested(run, index), `${input.id} at ${point.at} is tested`).toBe(false)
        }
        if (value === undefined) continue
        compared++
        const expected = [run.readings[index][measure].value, cellOf(run, index, measure).value]
        expect([value, figure], `${input.id} at ${point.at}`).toEqual(expected)
      }
      const [first] = point.results
      if (run.readings.length === 1 && first.value !== undefined && headlineMeasureOf(run, [0]) === measure)
        expect(headlineText(headlineOf(run, [0])).toLowerCase()).toContain(first.clause.toLowerCase())
      expect(scenarioOfPoint(question, point).until).toBe(run.scenario.until)
    }
    expect(compared, 'the compared points').toBeGreaterThan(0)
  })
})

test('the first screen varies the setup timeout, has no requirement, and marks where the record fails', async () => {
  openWithMeasure(fromLink('#c1.offline.1'))
  const { question, points } = await openTab(3)
  expect([question.measure.column, question.axis.input.id]).toEqual([
    'Metadata wait',
    'socket.connection.setup.timeout.ms',
  ])
  expect(showsSafeRange(appState())).toBe(false)
  expect(points[0].results.map(({ harms }) => harms.map(({ kind }) => kind))).toEqual([['the record fails'], []])
})

test('the curve is about the last slider that was moved, until the user chooses an input', async () => {
  openWithMeasure(fromLink('#c1.offline.1'))
  set('socket.connection.setup.timeout.ms', '5 s')
  set('latency', '40')
  expect((await openTab(1)).question.axis.input.id).toBe('latency')
  edit((scenario) => setQuestion(scenario, { vary: ['kafka=2.6,2.7'] }))
  expect((await openTab()).points).toHaveLength(2)
  set('latency', '50')
  expect((await curveWith()).question.axis.input.id).toBe('kafka')
  endGesture()
  showPicture('timeline')
  set('latency', '60')
  expect((await openTab(1)).question.axis.input.id).toBe('latency')
})

test.each([
  ['the user', ['latency=1..100'], 'latency'],
  ['the page', [], 'socket.connection.setup.timeout.ms'],
])('after an edit in the tab, the input that %s chose returns from another screen', async (_, vary, input) => {
  openWithMeasure(setQuestion(fromLink('#c1.offline.1'), { vary }))
  await openTab(1)
  set('request.timeout.ms', '20 s')
  expect((await openTab(1)).question.axis.input.id).toBe(input)
})

test('a drag of the input is one undo step and keeps the points, and another edit replaces them', async () => {
  openWithMeasure(fromLink('#c1.offline.1'))
  const opened = currentScenario()
  const { points } = await openTab()
  const gesture = nextGesture()
  for (const { at } of points.slice(2, 6)) set('socket.connection.setup.timeout.ms', String(at), gesture)
  endGesture()
  expect(useSweep.getState()).toMatchObject({ isOutdated: false, curve: { isComplete: true } })
  expect(useSweep.getState().curve.points).toBe(points)
  undo()
  expect(currentScenario()).toBe(opened)
  expect(useSweep.getState().curve.points).toBe(points)
  set('latency', '200')
  expect(useSweep.getState().isOutdated).toBe(true)
  expect((await curveWith()).points).not.toEqual(points)
})

test('the points stay when an edit of the input makes the run longer', async () => {
  openWithMeasure(setQuestion(fromLink('#c1.frozen.1'), { vary: ['request.timeout.ms=26000..58000'] }))
  const { until } = currentScenario()
  const { points } = await openTab(6)
  set('request.timeout.ms', '58 s')
  expect(currentScenario().until).toBeGreaterThan(until)
  expect(useSweep.getState()).toMatchObject({ isOutdated: false, curve: { points } })
})

test('each format has the curve, and its link opens the same one', async () => {
  openWithMeasure(fromLink('#c1.offline.1'))
  const curve = await openTab()
  const options = { date: '', urlOf: () => undefined }
  const charts = [...curveToMarkdown(curve, options).matchAll(/```mermaid\n(.*?)```/gs)]
  expect(charts).toHaveLength(2)
  for (const [, chart] of charts) expect(await mermaid.parse(chart)).toMatchObject({ diagramType: 'xychart' })
  expect(curveToCsv(curve).trim().split('\n')).toHaveLength(1 + 2 * curve.points.length)
  expect(curveToSvg(curve, options).text).toMatch(/now 10 s.*Kafka 2\.6.*the record fails/s)
  stop()
  useSweep.setState(useSweep.getInitialState(), true)
  openLab(scenarioOfCurve(curve))
  expect((await openTab()).points).toEqual(curve.points)
})

test('the curve of min.insync.replicas ends at the number of replicas, and marks the rejected writes', async () => {
  openLab(presetOf('before-and-after-min-isr'))
  const { points } = await openTab()
  const harms = points.map(({ at, results }) => [at, ...results[1].harms.map(({ kind }) => kind)])
  expect(harms).toEqual([
    [1, 'Acknowledged records that are lost'],
    [2, 'Rejected writes'],
    [3, 'Rejected writes'],
  ])
})

test('an example of a fetch timeout that is too short opens with its elections', async () => {
  openLab(fromLink('c1.short-fetch.1'))
  const { question } = await openTab(1)
  expect([question.measure.id, question.axis.input.id]).toEqual(['elections', 'controller.quorum.fetch.timeout.ms'])
})

test('the axis has a break only if a wait that does not end is drawn above its scale', async () => {
  openWithMeasure(fromLink('c1.my-crash.2'))
  const curve = await openTab(2)
  const endless = { ...curve.points[0].results[0], value: 9_000_000, best: 9_000_000, isOpen: true }
  const withEndless = { ...curve, points: curve.points.with(0, { ...curve.points[0], results: [endless] }) }
  const hasBreak = (drawn: Curve): boolean =>
    drawMeasureCurve(drawn, { width: 800, palette: palettes.light }, 300).shapes.some(({ key }) => key === 'axis break')
  expect([curve, withEndless].map(hasBreak)).toEqual([false, true])
})

// biome-ignore format: one line a case.
test.each([
  ['s', '10 to 40', '10 s to 40 s'],
  ['s', '10-40', '10 s to 40 s'],
  ['s', '10..40', '10 s to 40 s'],
  ['s', '10 to 1 min', '10 s to 60 s'],
  ['s', '1 to 2 min', '60 s to 120 s'],
  ['s', '100 to 3000', '100 s to 3000 s'],
  ['s', '500 ms to 40', '500 ms to 40 s'],
  ['s', '10 ms to 40 ms', '10 ms to 40 ms'],
  ['ms', '10 to 40', '10 ms to 40 ms'],
  ['ms', '6000 to 40000', '6 s to 40 s'],
  ['ms', '1 to 5 s', '1 s to 5 s'],
  ['ms', '500 to 40 s', '500 ms to 40 s'],
] as const)('beside the unit %s, the range %s means %s', (unit, typed, meant) => {
  const axis = parseAxis(`session.timeout.ms=${readTypedRange(typed, unit)}`, fromLink('c1.my-crash.2'), '').value
  expect(formatValues(axis)).toBe(meant)
})
