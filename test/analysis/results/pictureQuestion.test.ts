// A scenario keeps its measure, its timers and its names over edits.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf, leadOf } from '../../../src/analysis/answer/lead.ts'
import { chooseResultTone } from '../../../src/analysis/results/headline/resultTone.ts'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { chooseMainMeasure, comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { extraTimerOf, questionAfterEdit, questionOf } from '../../../src/analysis/results/picture/pictureQuestion.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { initialRange } from '../../../src/analysis/results/view.ts'
import { groupVariants, panelInputsOf } from '../../../src/app/scenario/inputs/layout.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { eventsOfKind, timeOf } from '../../../src/base/core/trace/trace.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { removeFault, setMeasure, updateFault } from '../../../src/base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../../src/base/scenario/edit/variantNames.ts'
import { allPresets, presetOf, withSourcePreset } from '../../../src/base/scenario/findPreset.ts'
import { parseInput } from '../../../src/base/scenario/inputs/input.ts'
import { inputOf, setInput } from '../../../src/base/scenario/inputs/inputs.ts'
import { mainInputsOf } from '../../../src/base/scenario/inputs/mainInputs.ts'
import { labOf, partOf } from '../../../src/base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../../src/base/scenario/scenario.ts'
import { worldOf } from '../../../src/base/scenario/variantWorld.ts'
import { PROCESS } from '../../../src/simulation/cluster/trace/events.ts'
import { exampleIds } from '../../support/examples.ts'
import { headFiguresIn, otherResultsOf } from '../../support/results.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

type Edit = (scenario: Scenario) => Scenario

/** A run as the page has it, after the run `last` if there is one. */
function shown(scenario: Scenario, last?) {
  const run = runScenario(scenario, { extend: false })
  const variants = run.traces.map((trace, variant) => {
    const { builder, opens } = partOf(scenario.lab, 'engine').lanes(trace, run.model.compile(scenario, variant))
    return { group: buildLanes(builder), opens }
  })
  const groups = variants.map(({ group }) => group)
  return { ...run, variants, groups, question: last ? questionAfterEdit(last, run, groups) : questionOf(run, groups) }
}

const applied = (scenario: Scenario, edit: Edit) =>
  withSourcePreset(scenario, renameOutdatedVariants(scenario, edit(scenario)))
const edited = (run, edit: Edit) => shown(applied(run.scenario, edit), run)
const example = (id: string, ...edits: Edit[]) => edits.reduce(edited, shown(presetOf(id).scenario))
const headline = (run) => headlineText(headlineOf(run, comparedOf(run)))

/** Like the page, it ignores a value that the field or Kafka rejects. */
const set =
  (id: string, value: number | string, variants?: readonly number[]): Edit =>
  (scenario) => {
    const input = inputOf(scenario, id)
    const own = input && (variants ?? groupVariants(input, scenario).flat())
    if (!input || 'problem' in parseInput(input, scenario, own[0], String(value), id)) return scenario
    const after = setInput(scenario, input, own, value)
    return configRejectionsOf(after).length > 0 ? scenario : after
  }

const declaring = allPresets().filter(({ picture }) => picture)

test('each card and each system to break declares its question', () => {
  const live = allPresets().flatMap(({ id, invitation }) => (invitation ? id : []))
  expect(declaring.map(({ id }) => id)).toEqual(expect.arrayContaining([...exampleIds, ...live]))
})

test.each(declaring)('$id has its timers, and needs no other', ({ scenario, picture, invitation, sliders = [] }) => {
  const run = shown(scenario)
  const timers = run.model.timers?.(scenario, 0) ?? []
  expect(run.question).toBe(picture)
  expect(picture.timers.length).toBeLessThanOrEqual(3)
  expect(timers.map(({ id }) => id)).toEqual(expect.arrayContaining(picture.timers))
  expect(extraTimerOf(run, run.groups, comparedOf(run))).toBeUndefined()
  expect(sliders.filter((id) => !inputOf(scenario, id))).toEqual([])
  if (!invitation) expect(headline(run)).toBe(headline({ ...run, question: undefined }))
})

/** The inputs that can make the names of an example false, besides those in which its variants differ. */
const namedInputs = {
  'before-and-after-min-isr': ['min.insync.replicas'],
  duplicates: ['retries'],
  'idle-connection': ['request.timeout.ms', 'metadata.max.age.ms'],
}

test.each(sampledInputs(exampleIds.map(presetOf)))(
  '$id keeps its question and its names',
  ({ id, scenario, picture }) => {
    const sliders = mainInputsOf(scenario).flatMap((each) => {
      const input = inputOf(scenario, each)
      const groups = input?.range ? groupVariants(input, scenario) : []
      const canRename = groups.length > 1 || namedInputs[id]?.includes(each)
      return groups.map((variants) => ({ id: each, range: input.range, variants, canRename }))
    })
    const faults = scenario.world.faults.map((_, n) => {
      // The variants differ in a fault that only some have, and its length can make a name such as "no restart" false.
      const canRename = scenario.variants.some((_, variant) => !worldOf(scenario, variant).faults[n].on)
      return { id: `fault.${n + 1}.length`, range: [100, 200_000], canRename }
    })
    const all = [...sliders, ...faults]
    if (all.length === 0) return
    const anyEdit = fc.tuple(fc.constantFrom(...all), fc.nat(100)).map(([slider, percent]) => {
      const [least, most] = slider.range.map((end) => end + 1)
      return { ...slider, value: Math.round(least * (most / least) ** (percent / 100)) - 1 }
    })
    const ends = sliders.flatMap((slider) => slider.range.map((value) => [{ ...slider, value }]))
    const first = shown(scenario)
    for (const edits of [...ends, ...fc.sample(fc.tuple(anyEdit, anyEdit), { numRuns: sampledRuns(3) })]) {
      const about = edits.map((edit) => `${edit.id}=${edit.value}`).join()
      const run = edits.map((edit) => set(edit.id, edit.value, edit.variants)).reduce(edited, first)
      // Without consumers, nothing is read.
      const hasMeasure = inputOf(run.scenario, 'consumers')?.get(run.scenario, 0) !== 0
      if (hasMeasure) expect.soft(run.question, about).toEqual(picture)
      expect.soft(leadOf(run, comparedOf(run)).measure, about).toBe(run.question.measure)
      if (!edits.some(({ canRename }) => canRename))
        expect.soft(variantNamesOf(run.scenario), about).toEqual(variantNamesOf(scenario))
      if (labOf(scenario).measures[picture.measure].unit === 'ms')
        for (const variant of run.readings.keys()) {
          // Only a wait that never ends has the color of a failure.
          const tones = run.readings[variant][picture.measure]?.isEndless ? ['bad'] : ['kernel', 'setting', 'plain']
          expect.soft(tones, about).toContain(chooseResultTone(run, picture.measure, variant))
        }
    }
  },
)

describe('the question', () => {
  test('comes back with its measure', () => {
    expect(example('broker-dies', set('consumers', 0), set('consumers', 2)).question.measure).toBe('readGap')
  })

  test('stays where a command chooses the most serious measure', () => {
    const run = example('killed-or-frozen', set('request.timeout.ms', 2000), set('delivery.timeout.ms', 3000))
    expect([chooseMainMeasure(run), chooseMainMeasure({ ...run, question: undefined })]).toEqual(['outage', 'failed'])
    for (const variant of [0, 1]) expect(headFiguresIn(run, variant).join()).toMatch(/\d+ records failed/)
    const picked = edited(run, (scenario) => setMeasure(scenario, 'failed'))
    expect(picked.question).toEqual({ measure: 'failed', timers: expect.arrayContaining(['delivery']) })
    expect(otherResultsOf(picked, [0, 1])).toEqual([])
    expect(edited(picked, (scenario) => setMeasure(scenario, undefined)).question).toBe(run.question)
  })

  test('comes from the first run with a problem, and outlasts the problem', () => {
    const pause = { at: 10_000, until: 10_001, kind: 'pause', node: 0, on: true }
    const healthy = example('break-quorum', (scenario) => ({
      ...withWorld(scenario, { faults: [pause] }),
      until: 30_000,
    }))
    expect(healthy.question.isProvisional).toBe(true)
    const broken = edited(healthy, set('fault.1.length', 8000))
    expect(broken.question).toEqual({
      measure: chooseMainMeasure({ ...broken, question: undefined }),
      timers: expect.arrayContaining(['fetch']),
    })
    expect(edited(broken, set('fault.1.length', 1)).question).toBe(broken.question)
  })

  test('stays for another kind of fault', () => {
    const run = example('consumer-rolling-restart', (scenario) => updateFault(scenario, 0, { kind: 'crash' }))
    expect(run.question).toBe(presetOf('consumer-rolling-restart').picture)
  })

  test('gets another timer while that decides', () => {
    const run = example('unreachable', set('tcp_syn_retries', 1))
    expect(extraTimerOf(run, run.groups, [0])).toBe('syn-retries')
  })
})

const IDLE = 'connections.max.idle.ms'

// biome-ignore format: a case is one line.
test.each<[id: string, words: RegExp, edits: Edit[]]>([
  ['killed-or-frozen', /with a killed broker, and do not stop without a fault$/, [(scenario) => removeFault(scenario, 1)]],
  ['duplicates', /with idempotence off, .* with idempotence on$/, [set('fault.1.length', 19_000), set('request.timeout.ms', 5000)]],
  ['idle-connection', /with idle timeout 540 s, .* with idle timeout 200 s$/, [set(IDLE, 200_000, [1])]],
  ['idle-connection', /with idle timeout 540 s, .* with idle timeout 200 s$/, [set(IDLE, 600_000, [1]), set(IDLE, 200_000, [1])]],
  ['idle-connection', /with idle timeout 200 s, .* with idle timeout 300 s$/, [set(IDLE, 200_000, [0]), set(IDLE, 300_000, [1])]],
  ['idle-connection', /with the default idle timeout, .* with a short idle timeout$/, [set('request.timeout.ms', 5000)]],
  ['zookeeper-or-kraft', /with ZooKeeper.* with KRaft/, [set('request.timeout.ms', 10_000)]],
])('a name of %s says what differs: %s', (id, words, edits) => expect(headline(example(id, ...edits))).toMatch(words))

test('a wait that fails has the color of what ends it', () => {
  const { sentence } = headlineOf(example('unanswered-request'), [0, 1])
  expect(sentence.flatMap((part) => part.tone ?? [])).toEqual(['kernel', 'setting'])
})

test('the sliders of 2 clients name them', () => {
  const { scenario, sliders } = presetOf('broker-dies')
  const labels = sliders.map((id) => panelInputsOf(scenario, sliders).get(id).label)
  expect(labels).toEqual(['Broker session', 'Producer request timeout', 'Consumer request timeout'])
})

test('a rolling restart opens with all its brokers', () => {
  const run = example('broker-roll')
  const [trace] = run.traces
  expect(initialRange(run, [0])?.to ?? run.until).toBeGreaterThan(timeOf(trace, eventsOfKind(trace, PROCESS).at(-1)))
})
