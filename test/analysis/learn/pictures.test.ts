// The laws of the lessons' pictures.

import { describe, expect, test } from 'vitest'
import { lessons, placeOf } from '../../../src/analysis/learn/course.ts'
import {
  instantOf,
  isAboutWholeRun,
  leadsToQuestion,
  rightChoiceOf,
  scenarioOfScene,
  timersHiddenIn,
} from '../../../src/analysis/learn/lesson.ts'
import { situationOf, withTyped } from '../../../src/analysis/learn/task.ts'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { withValues } from '../../../src/analysis/results/values.ts'
import { readQuestion } from '../../../src/analysis/sweep/question.ts'
import { holds } from '../../../src/analysis/trials/requirement.ts'
import { axisEndOf, figureOfStep, questionOfStep, shownState, stripAt } from '../../../src/app/learn/stageView.ts'
import { stateReaderIn } from '../../../src/app/state/clusters.ts'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { describeNode } from '../../../src/drawing/cluster/describe.ts'
import { flawsOfLanes } from '../../support/pictureFlaws.ts'
import { expectPictureLaws, pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'
import { variantsOf } from '../../support/pictures.ts'
import { modelOf, presetScenario } from '../../support/run.ts'

const sourceOf = (lesson, step) => ({
  run: pictureIn(scenarioOfScene(step.scene), { question: questionOfStep(lesson, step) }).run,
  moments: step.scene.moments,
})

/** All that the stage draws or speaks before an answer. */
function screenOf(run, step, at: number) {
  const lanes = stripAt(run, at, { hidesAnswer: true, isBrief: true }).groups.flatMap(({ group }) => group.lanes)
  return {
    axis: axisEndOf(run, at, true),
    heads: variantNamesOf(run.scenario),
    strip: lanes.map(({ name, captions, note, labels }) => [name, captions ?? labels, note]),
    // The color of the present part of a wait would tell which timer ends it.
    colors: lanes.flatMap(({ tracks }) => tracks.flatMap(({ tone }) => [...tone.slice(-1)].map((each) => tones[each]))),
    cards: shownState(stateReaderIn(run, 0), at, step, true).nodes.map((node) => describeNode(node, at)),
  }
}

describe.each(lessons)('$id', (lesson) => {
  const steps = lesson.steps.map((step, n) => [n + 1, step] as const)

  test.each(steps.filter(([, { task }]) => !task))('step %i follows the laws of pictures', (_, step) => {
    const source = sourceOf(lesson, step)
    const { run } = source
    const range = { from: 0, to: run.until }
    expect(run.question).toEqual(questionOfStep(lesson, step))
    for (const moment of new Set([step.at, step.prediction?.showsAt ?? step.at])) {
      const playhead = instantOf(moment, source)
      const shownUntil = moment && run.traces.map(() => playhead)
      const tab = isAboutWholeRun(step) ? 'timeline' : 'cluster'
      const { nested } = figureOfStep(step, moment === step.at)
      expectPictureLaws(run.scenario, { question: run.question, range, tab, playhead, shownUntil, nested })
      const strip = stripAt(run, playhead, { hidesAnswer: false, isBrief: false }).groups.map(({ group }) => group)
      expect(flawsOfLanes(strip, range).filter((flaw) => /overlaps|is cut/.test(flaw))).toEqual([])
    }
  })

  test.each(steps.filter(([, step]) => leadsToQuestion(lesson, step)))(
    'step %i does not show the answer',
    (n, step) => {
      const source = sourceOf(lesson, step)
      const { run } = source
      const at = instantOf(step.at, source)
      const screen = screenOf(run, step, at)
      const { prediction } = lesson.steps.slice(n - 1).find((each) => each.prediction)
      const { label, why } = prediction.choices[rightChoiceOf(prediction, source)]
      const texts = JSON.stringify(screen).replace(/\s/g, ' ')
      for (const figure of (label + why).match(/\{.+?\}/g) ?? [])
        expect(texts).not.toMatch(new RegExp(`\\b${withValues(figure, source)}\\b`))
      expect(texts).not.toMatch(/\d m?s left/)
      expect(screen.colors.filter((tone) => tone === 'kernel' || tone === 'setting')).toEqual([])
      if (isStepBased(run.scenario)) return
      // A run that ends before the answer cannot give it away.
      const until = Math.ceil((at + instantOf(prediction.showsAt, source)) / 2)
      const short = runScenario({ ...run.scenario, until })
      expect(screen).toEqual(screenOf({ ...short, variants: variantsOf(short), question: run.question }, step, at))
    },
  )

  test('no step shows the timer that answers a later question', () => {
    for (const step of lesson.steps.filter((each) => timersHiddenIn(lesson, each).length > 0)) {
      const [source, hidden] = [sourceOf(lesson, step), timersHiddenIn(lesson, step)]
      const at = instantOf(step.prediction?.showsAt ?? step.at, source)
      const { nodes } = shownState(stateReaderIn(source.run, 0), at, step, false, hidden)
      const rows = nodes.flatMap(({ card }) => card.sections.flatMap((section) => section.rows))
      const shown = [...rows.map(({ running }) => running?.id), ...source.run.question.timers, ...(step.timers ?? [])]
      expect(shown.filter((id) => hidden.includes(id))).toEqual([])
      // A timer that does not run can still have its name and its limit on a card.
      const named = pictureIn(source.run.scenario, { question: { ...source.run.question, timers: hidden } })
      const cards = nodes.map((node) => describeNode(node, at)).join()
      for (const { name } of named.groups[0].lanes.filter(
        ({ id, timer }) => timer && hidden.some((each) => id.includes(each)),
      )) {
        expect(cards).not.toContain(name)
      }
    }
  })

  test('the first picture of the task misses its requirement', () => {
    const { scene, task } = lesson.steps.find((step) => step.task)
    const model = modelOf(scenarioOfScene(scene))
    const start = situationOf(model, scenarioOfScene(scene), task, 0)
    const [requirement] = readQuestion(model, { ...start, requirements: [task.checks[0][1]] }).requirements
    expect(holds(requirement, runScenario(start).readings[0][start.measure])).toBe(false)
  })

  test('each line of the task has a picture with a still axis, and a lane for each timeout', () => {
    const step = lesson.steps.find(({ task }) => task)
    const scene = scenarioOfScene(step.scene)
    for (const line of step.task.checks.keys()) {
      const start = situationOf(modelOf(scene), scene, step.task, line)
      const question = { ...questionOfStep(lesson, step), measure: start.measure }
      const view = { question, tab: 'timeline', range: { from: 0, to: start.until } } as const
      for (const scenario of [start, withTyped(start, step.task.solution).scenario]) {
        if (isStepBased(scenario)) continue
        expectPictureLaws(scenario, view)
        const { run, groups } = pictureIn(scenario, view)
        expect([run.question, run.until]).toEqual([question, start.until])
        expect(run.readings[0][start.measure].atLeast).toBeFalsy()
        expect(groups[0].lanes.map(({ timer }) => timer?.input)).toEqual(
          expect.arrayContaining(step.task.inputs.filter((id) => id.endsWith('.ms'))),
        )
      }
    }
  })
})

function textsAt(address: string): string {
  const { lesson, step } = placeOf(address)
  const { scenario, question } = sourceOf(lesson, lesson.steps[step]).run
  return textsOfPicture(scenario, { question, tab: 'timeline' }).join()
}

test('a record that fails at its request timeout has no delivery timeout left', () => {
  const { lesson, step } = placeOf('learn/duplicates/6')
  const source = sourceOf(lesson, lesson.steps[step])
  const [{ card }] = stateReaderIn(source.run, 0)(instantOf('timedOut', source), {}).nodes
  expect(card.sections[1].rows.flatMap(({ running }) => running?.id ?? [])).toEqual(['request'])
})

test('lesson 1 has the same time per attempt as the first screen', () => {
  expect(textsOfPicture(presetScenario('offline-servers')).join()).toContain('127 s')
  expect(textsAt('learn/connecting/11')).toContain('127 s')
})

test.each([7, 8, 11, 12])('step %i of the failover draws both timers', (step) =>
  expect(textsAt(`learn/failover/${step}`)).toMatch(/session.*Request timeout/i),
)
