import { expect, test } from 'vitest'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { describeRealRun, hasRealRun, withRealRuns } from '../../../src/analysis/results/picture/realRun.ts'
import type { LaneGroup } from '../../../src/base/core/lanes/lane.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { type Scenario, type Variant, withWorld } from '../../../src/base/scenario/scenario.ts'
import { toSvg } from '../../../src/drawing/image/svg.ts'
import { labs } from '../../support/labs.ts'
import { lanesOfRun } from '../../support/results.ts'
import { latestScenario, modelOf, runInputOf, runOf } from '../../support/run.ts'

const preset = latestScenario('recorded-crash')
const [eager, cooperative] = preset.variants
const { faults, nodes, workload } = preset.world

function shownRunOf(scenario: Scenario) {
  const run = runOf(scenario)
  const variants = run.traces.map((trace, variant) => ({ group: lanesOfRun(trace, runInputOf(scenario, variant)) }))
  return { ...run, variants }
}

const snapshot = (scenario: Scenario) => snapshotOf(shownRunOf(scenario), { url: undefined, date: '2026-01-01' })

const notesOf = (scenario: Scenario): (string | undefined)[] =>
  snapshot({ ...scenario, view: { realRun: true } }).shown.map(
    ({ lanes }) => lanes.find(({ id }) => id === 'real run')?.note,
  )

const withFirst = (change: Partial<Variant>): Scenario => ({
  ...preset,
  variants: [{ ...eager, ...change }, cooperative],
})

const [EAGER, COOPERATIVE] = ['real: 1229 ms', 'real: 1367 ms']
const both = [EAGER, COOPERATIVE]
const second = [undefined, COOPERATIVE]
const none = [undefined, undefined]

test.each<[string, Scenario, (string | undefined)[]]>([
  ['no edit', preset, both],
  ['another seed, length and title', { ...preset, seed: 9, until: 'auto', title: 'Mine' }, both],
  ['another name and seed of a variant', withFirst({ name: 'mine', world: { seed: 5 } }), both],
  ['renamed nodes', withWorld(preset, { nodes: nodes.map((node, i) => ({ ...node, name: `c${i}` })) }), both],
  ['a further fault that is disabled', withWorld(preset, { faults: [...faults, { ...faults[0], on: false }] }), both],
  ['the first variant removed', { ...preset, variants: [cooperative] }, [COOPERATIVE]],
  ['another setting in a variant', setSetting(preset, 0, 'session.timeout.ms', 1600), second],
  ['another release in a variant', withFirst({ kafka: '3.9' }), second],
  ['another switch in a variant', withFirst({ knobs: { heartbeatThread: false } }), second],
  ['another latency in a variant', withFirst({ world: { latency: 5 } }), second],
  ['the fault disabled in a variant', withFirst({ world: { faults: [[0, false]] } }), second],
  ['a later fault', withWorld(preset, { faults: [{ ...faults[0], at: 6001 }] }), none],
  ['another workload', withWorld(preset, { workload: { ...workload, partitions: 5 } }), none],
  ['fewer nodes', withWorld(preset, { nodes: nodes.slice(0, 2) }), none],
])('the real runs with %s', (_, scenario, expected) => {
  expect(notesOf(scenario).map((note) => note?.split(',')[0])).toEqual(expected)
  expect(hasRealRun(runOf(scenario))).toBe(expected.some(Boolean))
})

test.each([5000, 6500])('a run of %i ms is too short for a difference', (until) =>
  expect(notesOf({ ...preset, until })).toEqual(both),
)

test.each([
  [31_400, 31_000, 'real: 31.4 s, 0.4 s more than simulated'],
  [31_400, 31_420, 'real: 31.4 s, 20 ms less than simulated'],
  [1229, 1427, 'real: 1229 ms, 198 ms less than simulated'],
  [500, 500, 'real: 500 ms, the same as simulated'],
])('%i ms against %i ms', (real, simulated, text) => expect(describeRealRun(real, simulated)).toBe(text))

test.each([
  ['the result', { kind: 'result' }, ['a', 'real run', 'b', 'c']],
  ['the last lane', {}, ['a', 'b', 'c', 'real run']],
])('a real run is below %s', (_, a, expected) => {
  const lanes = [
    { id: 'a', tracks: [], ...a },
    { id: 'b', tracks: [] },
    { id: 'c', tracks: [] },
  ]
  const [group] = withRealRuns([{ lanes } as unknown as LaneGroup], runOf(preset))
  expect(group.lanes.map(({ id }) => id)).toEqual(expected)
})

test('a link keeps the view key, and an image follows it', () => {
  const scenario = { ...preset, view: { realRun: true } }
  expect(decode(encode(scenario))).toMatchObject({ scenario })
  expect(toSvg(snapshot(scenario)).text).toMatch(/real: 1229 ms, \d+ ms (more|less) than simulated/)
  expect(toSvg(snapshot({ ...preset, view: { realRun: false } })).text).not.toContain('real: ')
})

test.each(labs)('the real runs of $name name its presets, variants and measures in ms', (lab) => {
  for (const [id, runs] of Object.entries(modelOf({ lab: lab.name }).realRuns ?? {}))
    for (const { variant, measure } of runs) {
      expect(lab.presets).toContain(presetOf(id))
      expect(presetOf(id)?.scenario.variants[variant]).toBeDefined()
      expect(lab.measures[measure]?.unit).toBe('ms')
    }
})
