// Runs every step of every lesson.

import { describe, expect, test } from 'vitest'
import { addressOf, lessons, placeOf } from '../../../src/analysis/learn/course.ts'
import { instantOf, partsOf, rightChoiceOf, scenarioOfScene } from '../../../src/analysis/learn/lesson.ts'
import { judge, situationOf, withTimingOf, withTyped } from '../../../src/analysis/learn/task.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { isTrue } from '../../../src/analysis/results/values.ts'
import { isAmong, shownState } from '../../../src/app/learn/stageView.ts'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { buildCluster } from '../../../src/drawing/cluster/build.ts'
import { drawCluster } from '../../../src/drawing/cluster/picture.ts'
import { createClusterStateReader } from '../../../src/drawing/cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../src/drawing/cluster/stillCursor.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { flawsOf } from '../../support/cardPictures.ts'
import { variantsOf } from '../../support/pictures.ts'
import { modelOf, runOf } from '../../support/run.ts'

const sourceOf = ({ scene }) => ({ run: runOf(scenarioOfScene(scene)), moments: scene.moments })

const wordsIn = (text, source) =>
  partsOf(text, source)
    .map((part) => part.text)
    .join('')
    .replace(/(\d) (ms|s|min)\b/g, '$1')
    .split(/\s+/)
    .filter(Boolean).length

const wordsOf = (step, source) =>
  wordsIn([step.text, step.prediction?.prompt ?? '', ...(step.summary ?? [])].join(' '), source)

const clustersOf = ({ run }) => variantsOf(run).map(({ group }, variant) => buildCluster(run, variant, group))

const statesOf = (step, source, at = step.at) =>
  clustersOf(source).map((cluster) =>
    shownState(
      createClusterStateReader(cluster),
      instantOf(at, source) + STILL_CURSOR_OFFSET_MS,
      step,
      !!step.prediction && at === step.at,
    ),
  )

/** All texts and labels of the picture. */
const pictureOf = (step, source) =>
  statesOf(step, source)
    .flatMap((state) => drawCluster(state, { width: 600, palette: palettes.light }).shapes)
    .flatMap(({ text, label }) => text ?? label ?? [])
    .join(' | ')

test('the right answer has each place about equally often', () => {
  const asking = lessons.flatMap(({ steps }) => steps.filter(({ prediction }) => prediction))
  const places = asking.map((step) => rightChoiceOf(step.prediction, sourceOf(step)))
  for (const place of [0, 1, 2]) expect(places.filter((each) => each === place).length).toBeGreaterThanOrEqual(3)
})

describe.each(lessons)('$title', (lesson) => {
  const { steps } = lesson

  test.each(steps.map((step, n) => [n + 1, step] as const))('step %i says what its run shows', (_, step) => {
    const source = sourceOf(step)
    expect(wordsOf(step, source)).toBeLessThanOrEqual(25)
    for (const { tone } of partsOf(step.text, source)) expect([undefined, ...tones]).toContain(tone)
    expect(instantOf(step.at, source)).toBeLessThanOrEqual(source.run.until)
    for (const text of step.shows ?? []) expect(pictureOf(step, source)).toContain(text)
    expect((step.expected ?? []).filter((comparison) => !isTrue(comparison, source))).toEqual([])
    const shown = statesOf(step, source).flatMap(({ nodes }) =>
      nodes.flatMap(({ strong }) => strong.map(({ id }) => id)),
    )
    expect(shown).toEqual(expect.arrayContaining(step.timers ?? []))
    const sent = clustersOf(source).flatMap(({ messages }) => messages)
    expect((step.messages ?? []).filter((name) => !sent.some((message) => isAmong(message, [name])))).toEqual([])
    for (const at of [step.at, step.prediction?.showsAt ?? step.at])
      expect(flawsOf(statesOf(step, source, at))).toEqual([])
    if (!step.prediction) return
    expect(pictureOf(step, source)).not.toMatch(/\d\sm?s left/)
    const { choices, showsAt } = step.prediction
    expect(choices.filter(({ when }) => isTrue(when, source))).toHaveLength(1)
    for (const text of choices.flatMap(({ label, why }) => [label, why]))
      expect(() => partsOf(text, source)).not.toThrow()
    expect(instantOf(showsAt, source)).toBeGreaterThan(instantOf(step.at, source))
  })

  test('goes from the healthy case over a prediction and a comparison to a task and 3 lines', () => {
    const scenarios = steps.map(({ scene }) => scenarioOfScene(scene))
    expect(scenarios[0]).toMatchObject({ world: { faults: [] }, variants: [{ kafka: '4.4' }] })
    const order = [
      steps.findIndex(({ prediction }) => prediction),
      scenarios.findIndex(({ variants }) => variants.length === 2),
      steps.findIndex(({ task }) => task),
    ]
    expect(order).toEqual(order.filter((index) => index > 0).sort((a, b) => a - b))
    expect(steps.at(-1).summary).toHaveLength(3)
  })

  test('has a task that fails at the start and can be solved', () => {
    const { scene, task } = steps.find((step) => step.task)
    const passes = (typed) => {
      const { scenario } = withTyped(scenarioOfScene(scene), typed)
      return perform(judge(modelOf(scenario), scenario, task)).checks.map(({ holds, outcome }) => holds || outcome)
    }
    const solved = task.checks.map(() => true)
    expect(passes({})).not.toEqual(solved)
    expect(passes(task.solution)).toEqual(solved)
  })

  test('has an address for each step', () => {
    expect(placeOf(addressOf(lesson, 2))).toEqual({ lesson, step: 2 })
    expect(placeOf(`learn/${lesson.id}/99`).step).toBe(steps.length - 1)
  })
})

test('a value that passes the run of a task only by luck does not pass the task', () => {
  const { scene, task } = lessons.find(({ id }) => id === 'quorum').steps.find((step) => step.task)
  const { scenario } = withTyped(scenarioOfScene(scene), { [task.inputs[0]]: '1050' })
  expect(runOf(scenario).readings[0].elections.value).toBe(0)
  const [{ holds, worstRun }] = perform(judge(modelOf(scenario), scenario, task)).checks
  expect(holds).toBe(false)
  const worst = withTimingOf(worstRun, situationOf(modelOf(scenario), scenarioOfScene(scene), task, 0))
  expect(runOf(withTyped(worst, { [task.inputs[0]]: '1050' }).scenario).readings[0].elections.value).toBeGreaterThan(0)
})

test.each([
  ['failover', { 'broker.session.timeout.ms': '2 s', 'request.timeout.ms': '3 s' }],
  ['consumers', { 'session.timeout.ms': '5 s', 'max.poll.interval.ms': '7 min' }],
])('the task of %s is not solved by a session that is too short for a real cluster', (id, typed) => {
  const { scene, task } = lessons.find((lesson) => lesson.id === id).steps.find((step) => step.task)
  const { scenario } = withTyped(scenarioOfScene(scene), typed)
  expect(perform(judge(modelOf(scenario), scenario, task)).checks.map(({ holds }) => holds)).toContain(false)
})

test.each([
  ['1', '1', [false, true]],
  ['1', '2', [false, true]],
  ['1', '3', [false, true]],
  ['0', '2', [false, true]],
  ['all', '1', [false, true]],
  ['all', '3', [true, false]],
])('the checklist of acks=%s with min.insync.replicas=%s is %j', (acks, minIsr, expected) => {
  const { scene, task } = lessons.find(({ id }) => id === 'acknowledgment').steps.find((step) => step.task)
  const { scenario } = withTyped(scenarioOfScene(scene), { acks, 'min.insync.replicas': minIsr })
  expect(perform(judge(modelOf(scenario), scenario, task)).checks.map(({ holds }) => holds)).toEqual(expected)
})

test('the lesson on KIP-19 says which producer had no timeout, and what ends close() today', () => {
  const { steps } = lessons.find(({ id }) => id === 'request-timeout')
  const [withLimit] = steps.find(({ prediction }) => prediction).prediction.choices
  expect(withLimit.why).toContain('the Java producer of Kafka 0.8.2 has none')
  expect(steps.at(-1).summary.at(-1)).toMatch(/delivery\.timeout\.ms.*close\(\)/)
})
