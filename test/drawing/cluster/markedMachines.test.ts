// The state machines below the timeline, for the examples and for generated scenarios.

import { expect, test } from 'vitest'
import { findTimeoutMark } from '../../../src/analysis/results/picture/machineMark.ts'
import { machinesIn, storyMomentOf, transitionOf } from '../../../src/analysis/results/shownMachine.ts'
import { storyIn } from '../../../src/analysis/results/story/story.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { overlap } from '../../../src/drawing/cluster/shapes.ts'
import { drawMarkedMachine, fitMachines } from '../../../src/drawing/machine/markedMachine.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { boxOf, flawsOfPicture } from '../../support/pictures.ts'
import { latestScenario, runOf, withLanes } from '../../support/run.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

/** In pixels: Present, a phone, and half of the picture in windows that are 1280, 1366, 1440 and 1920 px wide. */
const WIDTHS = [272, 358, 424, 465, 493, 640]
const { light } = palettes
const INKS = { kernel: light.warn, setting: light.act, plain: light.ink }

const scenarios = [
  ...sampledInputs(allPresets()).map(({ id, scenario }) => [id, scenario]),
  ...ordinaryCases(sampledRuns(100)),
]

function openingMark(run, variant: number) {
  const { machine, step } = storyMomentOf(run, variant)
  return findTimeoutMark(run, { variant, machine, step }, variant === 0 ? run.traces.length - 1 : 0)
}

/** Returns the labels through which a vertical line of an arc runs. */
function listCutLabels(shapes): string[] {
  const lines = shapes.flatMap(({ attributes: { d = '' } }) => {
    const [start, top, bottom, end] = /^M(\S+) (\S+)V(\S+)H(\S+)V/.exec(d)?.slice(1).map(Number) ?? []
    return top ? [start, end].map((x) => ({ x, y: top, width: 0, height: bottom - top })) : []
  })
  const labels = shapes.filter(({ key }) => key.startsWith('label'))
  return labels.filter((label) => lines.some((line) => overlap(boxOf(label), line))).map(({ text }) => `${text} is cut`)
}

test.each(scenarios)('each machine of %s marks a timeout of its own run, in the color of its owner', (_, scenario) => {
  const run = withLanes(runOf(scenario))
  for (const [variant, trace] of run.traces.entries()) {
    const { machine, step } = storyMomentOf(run, variant)
    expect(machinesIn(run, variant)).toContain(machine)
    const mark = openingMark(run, variant)
    const expiry = storyIn(run, variant).steps.find(
      ({ role, timed, event }) => role === 'expiry' && timed && transitionOf(trace, machine, event) === step,
    )
    if (expiry && step.isFailure)
      expect(mark).toMatchObject({ from: step.from, to: step.state, tone: expiry.timed.timer.owner })
    if (!mark) continue
    const isTaken = machine.steps.some(({ from, label }) => from === mark.from && label === mark.label)
    expect(isTaken, mark.text).toBe(mark.tone !== 'plain')
    if (isTaken) expect(mark.tone === 'kernel', mark.text).toBe(/^(kernel|TCP|ARP) /.test(mark.label))
  }
})

test.each(scenarios)('the machines of %s have their mark and last transition, and no labels overlap', (_, scenario) => {
  const run = withLanes(runOf(scenario))
  const flaws = new Set()
  for (const variant of run.traces.keys())
    for (const machine of machinesIn(run, variant)) {
      const kinds = new Map(machine.steps.map((step) => [[step.from, step.state, step.label].join(), step]))
      for (const [name, step] of kinds)
        for (const width of WIDTHS) {
          const mark = findTimeoutMark(run, { variant, machine, step }, variant === 0 ? run.traces.length - 1 : 0)
          const fit = fitMachines([machine], width)
          const shapes = drawMarkedMachine({ machine, step, mark }, fit, light)
          const found = flawsOfPicture({ shapes, height: fit.height }, width)
          if (fit.isRow) found.push(...listCutLabels(shapes))
          const words = shapes.map(({ text }) => text ?? '').join(' ')
          if (mark && !shapes.some(({ text, attributes }) => text === mark.text && attributes.fill === INKS[mark.tone]))
            found.push('no mark')
          if (step.from && !words.replace(/ +/g, ' ').includes(step.label)) found.push('no last transition')
          for (const flaw of found) flaws.add(`${width}, ${machine.title}, ${name}: ${flaw}`)
        }
    }
  expect([...flaws]).toEqual([])
})

test.each([
  ['offline-servers', 'kernel: kernel timeout, 127 s', 'setting: setup timeout, 10 s'],
  ['unanswered-request', 'kernel: kernel timeout, 927 s', 'setting: request timeout, 30 s'],
  ['fetch-timeout-and-records', 'setting: fetch timeout, 400 ms', 'plain: fetch timeout of 1 s not reached'],
  ['before-and-after-min-isr', 'setting: lag timeout', 'setting: lag timeout'],
])('%s marks "%s" and "%s", in a row on a laptop', (id, ...expected) => {
  const run = withLanes(runOf(latestScenario(id)))
  const marks = [0, 1].map((variant) => openingMark(run, variant))
  expect(marks.map((mark) => `${mark?.tone}: ${mark?.text}`)).toEqual(expected)
  expect(fitMachines([...machinesIn(run, 0), ...machinesIn(run, 1)], 465).isRow).toBe(true)
})

test('a timeout is not marked while the page hides its expiry', () => {
  const run = withLanes(runOf(latestScenario('offline-servers')))
  const { machine } = storyMomentOf(run, 0)
  const shown = { variant: 0, machine, step: machine.steps[1] }
  expect(findTimeoutMark(run, shown, 1, 100_000)).toBeUndefined()
  expect(findTimeoutMark(run, shown, 1, 130_000)?.tone).toBe('kernel')
})
