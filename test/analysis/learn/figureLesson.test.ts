// Lesson 2 builds the producer's figure, one lane in each step.

import { expect, test } from 'vitest'
import { placeOf } from '../../../src/analysis/learn/course.ts'
import { figures } from '../../../src/analysis/learn/figures/figures.ts'
import { instantOf, partsOf, scenarioOfScene } from '../../../src/analysis/learn/lesson.ts'
import { record } from '../../../src/analysis/learn/lessons/record.ts'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import * as stage from '../../../src/app/learn/stageView.ts'
import { drawPicture } from '../../support/drawnPicture.ts'
import { flawsOfLanes, windows } from '../../support/pictureFlaws.ts'
import { pictureIn } from '../../support/pictureLaws.ts'

const producer = figures.find(({ id }) => id === 'producer')
const built = record.steps.filter(({ figure }) => figure)

function pictureOf(step, isAnswered = false) {
  const { run, all } = pictureIn(scenarioOfScene(step.scene), { question: stage.questionOfStep(record, step) })
  const source = { run, moments: step.scene.moments }
  const at = instantOf(isAnswered ? step.prediction.showsAt : step.at, source)
  const hidesAnswer = step.prediction !== undefined && !isAnswered
  const { nested, selected } = stage.figureOfStep(step, hidesAnswer)
  const range = { from: 0, to: stage.axisEndOf(run, at, hidesAnswer) }
  const { groups } = timelineLanesOf(run, all, { ...stage.variantsUntil(run, at), nested })
  const drawn = drawPicture(groups, range, ...windows[0]).labels.map(({ text }) => text)
  return { source, range, groups, nested, selected, texts: drawn.join().replace(/\s/g, ' ') }
}

test('each step adds at most one lane and highlights it, from the kernel to the whole figure', () => {
  let before: readonly string[] = []
  for (const step of built) {
    const { groups, nested, selected } = pictureOf(step)
    const added = nested.filter((id) => !before.includes(id))
    expect(nested).toEqual(expect.arrayContaining([...before]))
    expect([[], [selected]]).toContainEqual(added)
    expect(groups[0].lanes.flatMap(({ timer }) => timer?.id ?? []).sort()).toEqual(nested.toSorted())
    before = nested
  }
  expect(before.toSorted()).toEqual(producer.timers.toSorted())
  expect([before[0], before[1]]).toEqual(['tcp-retries', 'request'])
})

test('it starts with the 927 s of tcp_retries2 in Kafka 0.8.2', () => {
  const { source, texts } = pictureOf(built[0])
  const parts = partsOf(built[0].text, source).map(({ text }) => text)
  expect(parts.join('')).toMatch(/0\.8\.2.*927\ss.*tcp_retries2/)
  expect(texts).toContain('927 s')
})

test('each of its runs is a situation of the figure, and no label overlaps or is cut', () => {
  expect(built.length).toBeGreaterThan(0)
  for (const step of built) {
    expect(producer.situations.map(({ world }) => world)).toContain(step.scene.scenario.world)
    for (const { groups, range } of [pictureOf(step), ...(step.prediction ? [pictureOf(step, true)] : [])])
      expect(flawsOfLanes(groups, range), step.text).toEqual([])
  }
})

test('the delivery timeout appears with the answer to the prediction, and not before', () => {
  const asking = built.findIndex(({ prediction }) => prediction)
  for (const step of built.slice(0, asking + 1)) {
    const { nested, texts } = pictureOf(step)
    expect(nested).not.toContain('delivery')
    expect(texts).not.toMatch(/\b120 s|delivery/i)
  }
  expect(pictureOf(built[asking], true)).toMatchObject({
    selected: 'delivery',
    texts: expect.stringContaining('120 s'),
  })
})

test('its 14 addresses open, and the stored step 14 still means that it is finished', () => {
  expect(record.steps).toHaveLength(14)
  for (const step of record.steps.keys()) expect(placeOf(`learn/record/${step + 1}`)).toEqual({ lesson: record, step })
})
