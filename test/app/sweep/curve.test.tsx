// The curve of the Sweep tab, with the page's own store, worker and pool.

import mermaid from 'mermaid'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { answerOf } from '../../../src/analysis/answer/answer.ts'
import { withChosenTimeout } from '../../../src/analysis/choose/ownSystem.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { rejectedClientOf } from '../../../src/analysis/results/notes/rejectedClient.ts'
import { isTested } from '../../../src/analysis/results/notes/untested.ts'
import { formatCellText } from '../../../src/analysis/results/outcomes/cell.ts'
import { formatValues, ownPositionOf, parseAxis, valueAt } from '../../../src/analysis/sweep/axis.ts'
import { type Curve, scenarioOfPoint } from '../../../src/analysis/sweep/curve.ts'
import { curveToCsv, curveToMarkdown, scenarioOfCurve } from '../../../src/analysis/sweep/curveFormats.ts'
import { withWorseOutcomes } from '../../../src/analysis/sweep/outcomes/pointResults.ts'
import { summarizeCurve } from '../../../src/analysis/sweep/outcomes/summary.ts'
import { likelyInputsOf } from '../../../src/analysis/sweep/suggest.ts'
import { acceptedValue } from '../../../src/app/controls/acceptedValue.ts'
import { chooseRow } from '../../../src/app/state/chooseRow.ts'
import { edit, endGesture } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { followScenario, useSweep } from '../../../src/app/state/sweep.ts'
import { showsSafeRange, withShownCurve } from '../../../src/app/state/sweepTab.ts'
import { applyNamedInput } from '../../../src/app/state/typing.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { showPicture } from '../../../src/app/state/view/view.ts'
import { readTypedRange } from '../../../src/app/sweep/curveAxis.ts'
import { setQuestion, setSetting, updateFault } from '../../../src/base/scenario/edit/edit.ts'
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
import { wholeRunTest } from '../../support/wholeRuns.ts'
import { stubWorker } from '../../support/workerStub.ts'
import answerCases from '../edits/answerCases.json'
import { withTableRuns } from '../edits/outcomeLaws.ts'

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

function openWithMeasure(scenario: Scenario): Scenario {
  openLab(scenario)
  const chosen = { ...scenario, measure: chooseMainMeasure(shown()) }
  openLab(chosen)
  return chosen
}

const withoutQuestion = (scenario: Scenario): Scenario => setQuestion(scenario, { vary: [], requirements: [] })

/** The cells of a measure, by their variant. */
function cellsOfTable(run, measure: string): string[][] {
  const { columns, situations } = answerOf(withTableRuns(run), [...run.traces.keys()])
  const { cells } = situations[0].lines.find((line) => line.measure === measure)
  return run.traces.map((_, variant) => {
    const { text, note, range } = cells[columns.findIndex((column) => column.variant === variant)]
    // A note of the table can be about the difference from another column, which a point of the curve does not have.
    return [note, ''].map((each) => formatCellText({ figure: text, note: each, range }))
  })
}

/** Gives a scenario a proposal with half the value of one of its timeouts, or the nearest value that Kafka accepts. */
function withShorterProposal(scenario: Scenario): Scenario {
  const [variant] = scenario.variants
  const both = { ...scenario, variants: [variant, { ...variant, name: 'Proposal' }] }
  const input = likelyInputsOf(both).find((each) => each.keyIn && each.bounds?.unit === 'ms' && each.get(both, 1))
  const half = Math.round(Number(input.get(both, 1)) / 2)
  return input.set(both, [1], acceptedValue(both, [1], input, half).value)
}

describe('opening Sweep changes neither the scenario nor the headline, and its chart agrees with the table', () => {
  const ofSteps = labs.filter(({ steps }) => steps).flatMap(({ presets }) => presets.filter((_, n) => n % 6 === 0))
  const cases: [string, Scenario][] = [
    ...ordinaryCases(20).map(([name, scenario]): [string, Scenario] => [name, withShorterProposal(scenario)]),
    ...ofSteps.map(({ id, scenario }): [string, Scenario] => [id, scenario]),
    ...galleryIds.map((id): [string, Scenario] => [id, presetOf(id)]),
  ]
  test.each(sampledInputs(cases))('%s', async (_, scenario) => {
    openLab(withoutQuestion(scenario))
    const [opened, run] = [currentScenario(), shown()]
    const { question, points } = await openTab(1)
    stop()
    expect(currentScenario()).toBe(opened)
    expect(shown()).toBe(run)
    expect(question.measure.id).toBe(chooseMainMeasure(run))
    expect(appState().shownSides).toBeUndefined()

    const cells = cellsOfTable(run, question.measure.id)
    let comparedCount = 0
    for (const [line, { twins }] of question.variants.entries()) {
      for (const variant of twins) {
        const at = ownPositionOf(question.axis, opened, variant)
        // No axis reaches the largest integer, which stands for no limit.
        if (at === undefined || at === 2 ** 31 - 1) continue
        const { row, value } = points.find((point) => point.at === at).results[line]
        if (value !== undefined) expect(cells[variant], `variant ${variant + 1}`).toContain(row.cell)
        comparedCount++
      }
    }
    expect(comparedCount).toBeGreaterThan(0)
  })
})

test.each(sampledInputs(ordinaryCases(12)))('a point is the table once its value is set: %s', async (_, scenario) => {
  const opened = openWithMeasure(withoutQuestion({ ...scenario, variants: scenario.variants.slice(0, 1) }))
  const { question, points } = await openTab(3)
  stop()
  for (const point of points) {
    openLab(opened)
    applyNamedInput(question.axis.input, [0], String(valueAt(question.axis, point.at)))
    const isRefused = Object.keys(appState().draft.invalidInputs).length > 0 || appState().notice?.kind === 'refused'
    const cannotRun = isRefused || rejectedClientOf(currentScenario(), 0) !== undefined
    expect(point.rejection !== undefined, `the rejection of ${point.at}`).toBe(cannotRun)
    if (cannotRun) continue

    const [{ row, figure }] = point.results
    if (figure === 'not tested') expect(isTested(shown(), 0)).toBe(false)
    if (row) expect(row.cell, `at ${point.at}`).toBe(cellsOfTable(shown(), opened.measure)[0][0])
    expect(scenarioOfPoint(question, point).until).toBe(shown().scenario.until)
  }
})

describe('a proposal of a shorter request timeout', () => {
  const PROPOSAL =
    'c1.e.two-of-two.1&title=My+cluster&until=auto&replicas=3&firstBroker=1&f1=black-hole,1,10000&v1.name=Today&v2.name=Proposal&v2.request.timeout.ms=10000&preset=new&vary.1=request.timeout.ms%3D2000..30000&tab=sweep&v1.min.insync.replicas=.6f34be91'
  const proposal = (): Scenario => ({ ...withoutQuestion(fromLink(PROPOSAL)), view: undefined })

  wholeRunTest('is swept first, in one line that shows that 9 s and 10 s are better than 5 s', async () => {
    openLab(proposal())
    set('broker.session.timeout.ms', '9001')
    const curve = await openTab()
    const waitAt = (at: number): number => curve.points.find((point) => point.at === at).results[0].value
    expect([curve.question.axis.input.id, curve.question.variants.length]).toEqual(['request.timeout.ms', 1])
    expect(Math.max(waitAt(9000), waitAt(10_000))).toBeLessThan(0.8 * waitAt(5000))
    expect(summarizeCurve(curve)).toMatch(
      /^The best typical result is between [\d.]+ s and [\d.]+ s, if “Request timeout” is (\d s to )?[89] s/,
    )
  })

  test('never calls a value the best that has a more serious harm', async () => {
    openLab(fromLink(answerCases['quorum without a majority']))
    const summary = summarizeCurve(await openTab())
    expect(summary).toMatch(
      /^The best typical result is .*, if “Controllers” is 5 to 9\. At 1 to 4, the wait never ends\.$/,
    )
  })

  test('has no line while points are missing', async () => {
    openLab(proposal())
    const curve = await openTab(3)
    const { shapes } = drawMeasureCurve(curve, { width: 800, palette: palettes.light }, 300)
    const pathOf = (name: string): string => shapes.find(({ key }) => key === name).attributes.d
    expect(pathOf('line 0')).not.toContain('L')
    expect(pathOf('missing').split('M')).toHaveLength(1 + curve.missing.length)
    expect(summarizeCurve(curve)).toMatch(/^Still testing/)
  })

  test('keeps its points when another row is chosen', async () => {
    openLab(setQuestion(proposal(), { vary: ['request.timeout.ms=9999..10001'] }))
    await openTab()
    chooseRow('leaderless')
    expect(useSweep.getState()).toMatchObject({
      curve: { isComplete: true, question: { measure: { id: 'leaderless' } } },
    })
  })

  test('shows its curve after a click on Sweep, and has no address that opens Choose a timeout', async () => {
    openLab({ ...proposal(), bothSides: { timeout: 'request.timeout.ms' } })
    await openTab(1)
    expect(withShownCurve(appState()).bothSides).toBeUndefined()
    expect(currentScenario().bothSides).toBeDefined()
  })

  test('does not take a loss of power that ends for a harmless delay', () => {
    const scenario = updateFault(proposal(), 0, { until: 130_000 })
    expect(withChosenTimeout(scenario, { timeout: 'broker.session.timeout.ms' }).bothSides.faultsAre).toBe('unused')
  })
})

test('replicas are not joined by a line, and a wait that never ends is labeled', async () => {
  const killedLeader = setSetting(fromLink('c1.broker-dies.1'), 0, 'min.insync.replicas', 2)
  openLab({ ...setQuestion(killedLeader, { vary: ['replicas=1..3'] }), measure: 'outage', until: 'auto' })
  const curve = await openTab()
  const { shapes } = drawMeasureCurve(curve, { width: 800, palette: palettes.light }, 300)
  expect(shapes.find(({ key }) => key === 'line 0').attributes.d).not.toContain('L')
  expect(shapes.map(({ key }) => key)).toContain('never')
})

test('the first screen varies the setup timeout, and has a line for each release', async () => {
  openLab(fromLink('#c1.offline.1'))
  const { question } = await openTab(1)
  expect([question.measure.column, question.axis.input.id]).toEqual([
    'Metadata wait',
    'socket.connection.setup.timeout.ms',
  ])
  expect(question.variants.map(({ name }) => name)).toEqual(['Kafka 2.6', 'Kafka 4.4'])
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

wholeRunTest('a drag of the input is one undo step and keeps the points, and another edit replaces them', async () => {
  openWithMeasure(fromLink('#c1.offline.1'))
  const opened = currentScenario()
  const { points } = await openTab()
  const gesture = nextGesture()
  for (const { at } of points.slice(2, 6)) set('socket.connection.setup.timeout.ms', String(at), gesture)
  endGesture()
  expect(useSweep.getState()).toMatchObject({ isOutdated: false, curve: { isComplete: true } })
  expect(useSweep.getState().curve.points).toEqual(points)
  undo()
  expect(currentScenario()).toBe(opened)
  expect(useSweep.getState().curve.points).toEqual(points)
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
  expect(curveToSvg(curve, options).text).toMatch(/now 10 s.*Kafka 2\.6.*gets worse/s)
  stop()
  useSweep.setState(useSweep.getInitialState(), true)
  openLab(scenarioOfCurve(curve))
  // A result has a function that makes its worst run.
  expect(JSON.stringify((await openTab()).points)).toBe(JSON.stringify(curve.points))
})

test('the curve of min.insync.replicas ends at the number of replicas, and marks the rejected writes', async () => {
  openLab(presetOf('before-and-after-min-isr'))
  const { points } = await openTab()
  const harms = points.map(({ at, results }) => [at, ...results[1].harms.map(({ kind }) => kind)])
  expect(harms).toEqual([[1], [2], [3, '“Writes stay blocked” gets worse']])
})

test('an example of a fetch timeout that is too short opens with its elections', async () => {
  openLab(fromLink('c1.short-fetch.1'))
  const { question } = await openTab(1)
  expect([question.measure.id, question.axis.input.id]).toEqual(['elections', 'controller.quorum.fetch.timeout.ms'])
})

test('the axis has a break only if a wait that does not end is drawn above its scale', async () => {
  openWithMeasure(fromLink('c1.my-crash.2'))
  const curve = await openTab(2)
  const endless = { ...curve.points[0].results[0], value: 9_000_000, band: [9_000_000, 9_000_000], isOpen: true }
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

test('a value that ends an endless wait is marked if it loses records', () => {
  const { blank, outcomes } = labs.find(({ name }) => name === 'failover')
  const runsWith = (id: string, value: number) =>
    Array.from({ length: 8 }, (_, index) => ({
      index,
      readings: { [id]: { value, severity: value ? 'failure' : 'none' } },
    }))
  const resultOf = (id: string, value: number) => ({
    value,
    harms: [],
    row: { name: id, cell: String(value), hasHarm: value > 0, runs: runsWith(id, value) },
  })
  const withCounts = (value: number) => Object.fromEntries(outcomes.map(({ id }) => [id, resultOf(id, value)]))
  const reference = { ...withCounts(0), outage: { ...resultOf('outage', 9000), isEndless: true } }
  const kinds = withWorseOutcomes(blank, withCounts(5), 'outage', reference).harms.map(({ kind }) => kind)
  expect(kinds).toContain('“lost” gets worse')
  expect(kinds.join()).not.toContain('rebalances')
})
