// What the cluster of a lesson must make plain: which message is a response, and what a log holds.

import { expect, test } from 'vitest'
import { lessons, placeOf } from '../../../src/analysis/learn/course.ts'
import { instantOf, scenarioOfScene } from '../../../src/analysis/learn/lesson.ts'
import { questionOfStep, shownState, stripAt } from '../../../src/app/learn/stageView.ts'
import { stateReaderIn } from '../../../src/app/state/clusters.ts'
import { drawCluster } from '../../../src/drawing/cluster/picture.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../src/drawing/cluster/stillCursor.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { nameHeightAbove } from '../../../src/drawing/timeline/laneNames.ts'
import { pictureIn } from '../../support/pictureLaws.ts'

function stageOf(lesson, step) {
  const { run } = pictureIn(scenarioOfScene(step.scene), { question: questionOfStep(lesson, step) })
  const at = instantOf(step.at, { run, moments: step.scene.moments })
  const states = run.traces.map((_, variant) =>
    shownState(stateReaderIn(run, variant), at + STILL_CURSOR_OFFSET_MS, step, false),
  )
  return { run, at, states }
}

const shapesOf = (state, width: number) => drawCluster(state, { width, palette: palettes.light }).shapes

test.each([300, 600, 900])('no response has the label of its request at a width of %i', (width) => {
  const labels = lessons
    .flatMap((lesson) => lesson.steps.flatMap((step) => (step.messages && step.at ? stageOf(lesson, step).states : [])))
    .flatMap((state) => {
      const shapes = shapesOf(state, width)
      return state.links
        .flatMap(({ messages }) => messages)
        .filter(({ message }) => message.kind === 'response')
        .flatMap(({ message: { event, from, to, sentAt } }) =>
          shapes.filter(({ key }) => key === `message ${event} ${from} ${to} ${sentAt} text`).map(({ text }) => text),
        )
    })
  expect(labels.length).toBeGreaterThan(0)
  expect(labels.filter((label) => !/response|granted|rejected/.test(label))).toEqual([])
})

test('the log has each copy of a batch with its sequence number, and each lane is level with its name', () => {
  const { lesson, step } = placeOf('learn/duplicates/10')
  const { run, at, states } = stageOf(lesson, lesson.steps[step])
  const cells = states.map((state) =>
    shapesOf(state, 300).flatMap(({ key, text }) => (/cell \d text/.test(key) && text) || []),
  )
  expect(cells).toEqual([['batch 0', 'batch 0'], [expect.stringContaining('seq 0')]])
  const lanes = stripAt(run, at, { hidesAnswer: false, isBrief: true }).groups.flatMap(({ group }) => group.lanes)
  expect(lanes.map((lane) => nameHeightAbove(lane, false))).toEqual([0, 0])
})
