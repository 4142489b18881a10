import { expect, test } from 'vitest'
import { automaticStepsOf, indexOfPlace } from '../../../src/analysis/present/automaticSteps.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { formatMeasureAmount } from '../../../src/analysis/results/measures.ts'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { partsOf } from '../../../src/analysis/results/waits/wait.ts'
import { capitalize } from '../../../src/base/core/text/grammar.ts'
import { allPresets, questionsOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { allOf } from '../../../src/base/scenario/labs.ts'
import { drawPicture } from '../../support/drawnPicture.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { expectPictureLaws, pictureIn } from '../../support/pictureLaws.ts'
import { reasonsIn } from '../../support/reasons.ts'
import { linkFailuresTo } from '../../support/reproduction.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

const presets = allPresets()
const examples = allOf('lab').flatMap((lab) => [...lab.presetGroups.examples, ...questionsOf(lab).map(({ id }) => id)])
const scenarioOf = (link: string) => presets.find((preset) => preset.link === link).scenario
const cases = [
  ['offline', scenarioOf('offline')],
  ...sampledInputs(presets.filter(({ id }) => examples.includes(id))).map(({ link, scenario }) => [link, scenario]),
  ['4 variants', presets.find(({ scenario }) => scenario.variants.length === 4).scenario],
  ['a sweep', presets.find(({ scenario }) => scenario.vary).scenario, 'sweep'],
  ['the last of several restarts', scenarioOf('my-deploy')],
  ['Messages', scenarioOf('short-fetch'), 'messages'],
  ['Cluster', scenarioOf('cutoff'), 'cluster'],
  ...ordinaryCases(sampledRuns(12)),
].map(([name, scenario, tab]) => ({ name, scenario, tab }))

function presented(scenario, tab = scenario.view?.tab) {
  const { run, variants: compared } = pictureIn(scenario)
  return { run, compared, steps: automaticStepsOf(run, { compared, tab }) }
}

test.each(cases)('$name is told in order, with no result before its step', ({ scenario, tab }) => {
  linkFailuresTo(scenario)
  const { run, compared, steps } = presented(scenario, tab)
  const measure = chooseMainMeasure(run)
  const told = steps.slice(1, -1).filter(({ kind }) => kind !== 'machine')
  expect(steps[0]).toMatchObject({ kind: 'situation', text: expect.stringMatching(/\?$/) })
  expect(steps[0].shownUntil.toSpliced(compared[0], 1)).toEqual(run.traces.slice(1).map(() => -1))
  for (const { playhead } of told) expect(steps[0].shownUntil[compared[0]]).toBeLessThan(playhead)
  expect(steps.at(-1)).toMatchObject({ kind: 'answer', shownUntil: undefined })
  expect(steps.at(-1).tab === 'sweep').toBe(tab === 'sweep')
  // The state machines show both variants, so they come after both stories.
  expect(steps.slice(0, -2).map(({ kind }) => kind)).not.toContain('machine')
  expect(told).toEqual(told.toSorted((a, b) => a.variant - b.variant || a.playhead - b.playhead))
  for (const variant of compared) {
    const own = told.filter((step) => step.variant === variant)
    if (compared.length > 1) expect(own.at(-1).kind).toBe('result')
    for (const { alike, text } of storyOf(run, variant, measure).steps)
      expect(own.find(({ milestones }) => milestones?.includes(alike[0])).text).toContain(text.slice(0, -1))
    for (const { kind, playhead, range, shownUntil, event } of own) {
      if (event !== undefined) expect(shownUntil[variant]).toBe(playhead)
      expect(range.from <= playhead && playhead <= range.to).toBe(true)
      expect(shownUntil[variant]).toBe(kind === 'result' ? Infinity : playhead)
      for (const other of run.traces.keys()) if (other !== variant) expect(shownUntil[other]).toBe(-1)
    }
    const end = partsOf(waitsIn(run, variant), measure).at(-1)?.to ?? 0
    for (const { shownUntil } of [steps[0], ...told].filter((step) => step.shownUntil[variant] < 0.9 * end)) {
      const lane = pictureIn(scenario, { shownUntil }).groups[variant].lanes.find(({ kind }) => kind === 'result')
      expect(lane?.captions ?? []).not.toContain(capitalize(formatMeasureAmount(run, measure, variant)))
    }
  }
  for (const [index, step] of steps.entries()) {
    expect(indexOfPlace(steps, step)).toBe(index)
    if (step.tab !== 'sweep')
      expectPictureLaws(scenario, { ...step, tab: step.tab ?? 'timeline', showsAllFaults: true })
  }
})

test.each(['twice', 'acks1', 'retries'])('the title of %s has no answer, so it opens the situation', (link) =>
  expect(presented(scenarioOf(link)).steps[0].caption).toContain(scenarioOf(link).title),
)

test('a healthy system to break only runs', () =>
  expect(presented(scenarioOf('break-group')).steps).toMatchObject([{ kind: 'live', tab: 'cluster', playhead: 0 }]))

test.each([5000, 70_000])('each step keeps its place with a request timeout of %i ms', (ms) => {
  const before = scenarioOf('retries')
  const { steps } = presented(inputOf(before, 'request.timeout.ms').set(before, [0, 1], ms))
  for (const step of presented(before).steps) {
    const { kind, variant } = steps[indexOfPlace(steps, step)]
    expect([kind, variant]).toEqual([step.kind, step.variant])
  }
})

test.each([
  ['twice', 0, /writes batch 1\..*for the 2nd time/],
  ['twice', 1, /writes batch 1\..*without writing it again/],
  ['offline', 0, /max.block.ms \(60 s\) expires, so the record fails/],
  ['idle', 1, /idle timeout of 180 s expires.*Record [345] succeeds/],
])('%s tells variant %i without a gap', (link, variant, story) => {
  const own = presented(scenarioOf(link)).steps.filter((step) => step.variant === variant)
  expect(own.map(({ text }) => text).join(' ')).toMatch(story)
})

test('a duplicate counts from the step that tells its write', () => {
  const scenario = scenarioOf('twice')
  const { shownUntil } = presented(scenario).steps.find(({ text }) => text.includes('for the 2nd time'))
  const lane = pictureIn(scenario, { shownUntil }).groups[0].lanes.find(({ kind }) => kind === 'result')
  expect(lane.captions).toEqual(['1 so far'])
})

test('the routine start of a quorum is no step', () =>
  expect(JSON.stringify(presented(scenarioOf('short-fetch')).steps)).not.toContain('becomes a follower'))

test('the length of a timer comes with its formula at every step', () => {
  const scenario = scenarioOf('cutoff')
  for (const { shownUntil } of presented(scenario).steps)
    for (const { timer, captions } of pictureIn(scenario, { shownUntil }).groups[0].lanes)
      if (timer?.formula && /\d/.test(captions[0])) expect(captions[0]).toContain(timer.formula)
})

test('2 failures of a quorum have their own steps, and the cause names its gap', () => {
  const healthy = scenarioOf('break-kraft')
  const faults = [
    { kind: 'stop', node: 0, at: 7449, until: 30_098, on: true },
    { kind: 'stop', node: 2, at: 18_049, on: true },
  ]
  const scenario = { ...healthy, world: { ...healthy.world, faults } }
  const { run, steps } = presented(scenario)
  expect(steps.map(({ text }) => text).join(' ')).toMatch(
    /Controller 1 is killed.*becomes the leader.*Controller 3 is killed.*resigns.*starts again.*becomes the leader/,
  )
  const [{ text }] = reasonsIn(run, 'leaderless')
  expect(text).toMatch(/^A leader needs 2 of the 3 controllers/)
})

test('the slide of an election shows the new leader', () => {
  const scenario = scenarioOf('short-fetch')
  const steps = presented(scenario).steps
  const { shownUntil, range } = steps.find(({ text }) => /Controller 2 .*leader/.test(text) && !text.includes('Fetch'))
  const { labels, axis } = drawPicture(pictureIn(scenario, { shownUntil }).groups, range, 1100)
  expect(labels.find(({ text, x }) => text.startsWith('controller 2 leads') && x > axis.x(shownUntil[0]))).toBeDefined()
  for (const { playhead = 0, range } of steps) expect(playhead).toBeLessThanOrEqual(range.to)
})

test('a slide is about one variant, on an axis that its story fills', () => {
  const { steps } = presented(scenarioOf('unanswered'))
  const told = steps.filter(({ variant }) => variant !== undefined)
  for (const { shownUntil } of told) expect(shownUntil.filter((at) => at >= 0)).toHaveLength(1)
  for (const { range } of told.filter(({ variant }) => variant === 1)) expect(range.to).toBeLessThan(60_000)
})
