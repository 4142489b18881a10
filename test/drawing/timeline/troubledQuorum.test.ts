// Laws of the picture of a quorum in trouble: up to 9 controllers, a fault, and a fetch timeout that can be too short.

import { expect, test } from 'vitest'
import { countedAt } from '../../../src/analysis/results/waits/extent.ts'
import { uniform } from '../../../src/base/core/random.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { drawPicture } from '../../support/drawnPicture.ts'
import { flawsOfLanes, windows } from '../../support/pictureFlaws.ts'
import { pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'
import { SEED } from '../../support/propertySeed.ts'
import { reproductionOf } from '../../support/reproduction.ts'
import { editedPreset } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const questions = [
  { measure: 'elections', timers: ['fetch', 'begin-epoch'] },
  { measure: 'leaderless', timers: ['fetch', 'election', 'check-quorum'] },
]

/** The example of KIP-1236, whose fetch timeouts are 400 ms and 1000 ms, in a run of 25 s with one fault. */
function exampleWith(inputs: object, fault: object): Scenario {
  const scenario = editedPreset('fetch-timeout-and-records', inputs)
  return { ...scenario, until: 25_000, world: { ...scenario.world, faults: [{ on: true, ...fault }] } }
}

function generate(index: number): Scenario {
  const pick = (name: string, choices) => choices[Math.floor(uniform(SEED, 'trouble', name, index) * choices.length)]
  const at = pick('start', [300, 2000, 9000])
  const inputs = { nodes: pick('nodes', [3, 4, 5, 7, 9]), latency: pick('latency', [1, 20, 100, 300]) }
  const timeouts = pick('timeout', [{}, {}, { [FETCH]: 200 }, { [FETCH]: 600 }])
  const kind = pick('kind', ['stop', 'pause', 'cut link'])
  const end = pick('end', [{}, { until: at + 3000 }])
  return exampleWith({ ...inputs, ...timeouts }, { kind, node: pick('node', [0, 0, 1]), at, ...end })
}

/** A label that hides what is behind it is a chip. Only the words of a request may lie on its gray steps. */
function listCoveringLabels(groups, range): string[] {
  return windows.flatMap(([width, options]) => {
    const chips = drawPicture(groups, range, width, options).labels.filter(({ isChip }) => isChip)
    const onMarks = chips.filter(({ lane }) => lane.kind === 'result')
    return onMarks.map(({ text }) => `${width} px: "${text}" covers the bars`)
  })
}

const indexes = Array.from({ length: sampledRuns(60) }, (_, index) => index)

test.each(indexes)('no label covers another, a mark of expiry or a result in quorum %i', (index) => {
  const scenario = generate(index)
  for (const question of questions) {
    const { groups, range, run } = pictureIn(scenario, { question })
    for (const view of [range, { from: 0, to: run.until }]) {
      const flaws = [...flawsOfLanes(groups, view), ...listCoveringLabels(groups, view)]
      expect(flaws, `${question.measure}, ${view.from} to ${view.to}, ${reproductionOf(scenario)}`).toEqual([])
    }
  }
})

test.each([300, 9000])('with many elections, the picture opens on a few around a fault at %i ms', (at) => {
  const scenario = exampleWith({}, { kind: 'stop', node: 0, at })
  for (const question of questions) {
    const { run, range } = pictureIn(scenario, { question })
    const elections = countedAt(run, 0, 'elections')
    const inView = elections.filter((time) => range.from <= time && time <= range.to)
    expect(range.from).toBeLessThan(at)
    expect(inView.filter((time) => time > at).length).toBeGreaterThan(1)
    expect(inView.length).toBeLessThanOrEqual(6)
    expect(elections.length).toBeGreaterThan(10)
  }
})

test.each([300, 9000])('the picture of a crash at %i ms has the Fetch, the timer, the vote and the leader', (at) => {
  const texts = textsOfPicture(exampleWith({}, { kind: 'stop', node: 0, at }), { question: questions[0] })
  // The lanes of the second variant come after the first label of its result.
  const ofFirstVariant = texts
    .slice(
      0,
      texts.findLastIndex((text) => /^\d elections?/.test(text)),
    )
    .join('\n')
  expect(ofFirstVariant).toMatch(/no response|too late/)
  expect(ofFirstVariant).toMatch(/Controller \d times out/)
  expect(ofFirstVariant).toMatch(/until controller \d votes/)
  expect(ofFirstVariant).toMatch(/^controller \d( leads)?$/m)
})
