import { describe, expect, test } from 'vitest'
import { chooseMachine, machinesIn, stepAt, titleAt } from '../../../src/analysis/results/shownMachine.ts'
import { initialEvent } from '../../../src/analysis/results/view.ts'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { drawMachine, machineHeight } from '../../../src/drawing/machine/drawMachine.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { flawsOfPicture } from '../../support/pictures.ts'
import { latestScenario, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

/** In pixels: the side column in a small and in a usual window, and a phone. */
const WIDTHS = [272, 298, 358]

/** The lines of an arrow, without its head. */
function linesOf({ attributes: { d } }) {
  let [x, y] = /^M([\d.]+) ([\d.]+)/.exec(d).slice(1).map(Number)
  return [...d.matchAll(/([HV])([\d.]+)/g)].map(([, axis, to]) => {
    const start = { x, y }
    ;[x, y] = axis === 'H' ? [Number(to), y] : [x, Number(to)]
    return {
      left: Math.min(start.x, x),
      right: Math.max(start.x, x),
      top: Math.min(start.y, y),
      bottom: Math.max(start.y, y),
    }
  })
}

function crossingsIn(shapes) {
  const lines = shapes.filter(({ tag }) => tag === 'path').flatMap(linesOf)
  return lines.filter((a) =>
    lines.some((b) => a.left < b.left && b.right < a.right && b.top < a.top && a.bottom < b.bottom),
  )
}

describe.each(sampledInputs(allPresets()))('$id', ({ scenario }) => {
  const all = () => scenario.variants.flatMap((_, variant) => machinesIn(runOf(scenario), variant))

  test('each transition is declared and has a label', () => {
    expect(all().length).toBeGreaterThan(0)
    const wrong = all().flatMap(({ diagram, steps }) =>
      steps.slice(1).flatMap(({ from, state, label }, n) => {
        const isOutside = [steps[n].state, state].some((each) => ['stopped', 'Loading'].includes(each))
        return isOutside || (label && diagram[from]?.[state]) ? [] : `${steps[n].state} to ${state}: ${label}`
      }),
    )
    expect([...new Set(wrong)]).toEqual([])
  })

  test('the last transition is drawn, no arrows cross, and no labels overlap', () => {
    const flaws = all().flatMap((machine) => {
      const kinds = new Map(machine.steps.map((step) => [[step.from, step.state, step.label].join(), step]))
      return [...kinds].flatMap(([name, step]) =>
        WIDTHS.flatMap((width) => {
          const height = machineHeight(machine)
          const shapes = drawMachine(machine, step, { x: 0, y: 0, width, height }, palettes.light)
          const marked = shapes.filter(
            ({ key, attributes }) => key.startsWith('label') && attributes.fill !== palettes.light.ink2,
          )
          return [
            ...flawsOfPicture({ shapes, height }, width),
            ...crossingsIn(shapes).map(() => 'arrows cross'),
            ...(marked.map(({ text }) => text).join(' ') === (step.from ? step.label : '') ? [] : ['not marked']),
          ].map((flaw) => `${width}, ${name}: ${flaw}`)
        }),
      )
    })
    expect([...new Set(flaws)]).toEqual([])
  })

  test('the lane of a node selects its machine', () => {
    const run = runOf(scenario)
    const lanes = (run.model.nodeStates?.(run.traces[0], scenario, 0) ?? []).filter(({ id }) =>
      /^(broker|node|consumer) /.test(id),
    )
    expect(lanes.map(({ id }) => chooseMachine(run, 0, 0, { node: id }).names)).toEqual(
      lanes.map(({ id }) => expect.arrayContaining([id])),
    )
  })
})

test.each([
  ['two-dead-of-three', 'connection to broker 1', 'DISCONNECTED', 'kernel timeout'],
  ['consumer-crash', 'consumer 2', 'not in the group', 'session timeout'],
])('%s opens with %s, which is %s after a %s', (id, title, state, label) => {
  const run = runOf(latestScenario(id))
  const { variant, event } = initialEvent(run, [0, 1])
  const at = timeOf(run.traces[variant], event)
  const machine = chooseMachine(run, variant, at, { event })
  expect(titleAt(machine, stepAt(machine, at))).toBe(title)
  expect(stepAt(machine, at)).toMatchObject({ state, label, isFailure: true })
})

test('an attempt has the color of what ends it', () => {
  const run = runOf(latestScenario('two-dead-of-three'))
  const steps = [0, 1].map((variant) => stepAt(chooseMachine(run, variant, 5000, { node: 'broker 1' }), 5000))
  expect(steps).toMatchObject([
    { state: 'CONNECTING', tone: 'kernel' },
    { state: 'CONNECTING', tone: 'setting' },
  ])
})

test.each([
  ['broker 1', /^broker 1$/, 'fenced'],
  ['writes 2', /^producer’s connection to broker/, 'READY'],
  ['reads', /^consumer/, 'polling'],
  ['group', /^the group$/, 'Stable'],
])('in a failover, the lane %s selects %s', (node, title, state) => {
  const machine = chooseMachine(runOf(latestScenario('zone-fails')), 0, 20_000, { node })
  expect(machine.title).toMatch(title)
  expect(Object.keys(machine.diagram)).toContain(state)
})
