// What the page says about examples, and about their usual edits.

import { expect, test } from 'vitest'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { scenarioOfFigure } from '../../../src/analysis/learn/figures/figure.ts'
import { figures } from '../../../src/analysis/learn/figures/figures.ts'
import { automaticStepsOf } from '../../../src/analysis/present/automaticSteps.ts'
import { chooseResultTone } from '../../../src/analysis/results/headline/resultTone.ts'
import { storyIn } from '../../../src/analysis/results/story/story.ts'
import { whyOf } from '../../../src/analysis/results/story/why.ts'
import { changedValuesOf } from '../../../src/base/scenario/inputs/changedValues.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { withOptions } from '../../../src/entry/cli/scenarioOptions.ts'
import { steps } from '../../../src/labs/replication/table/steps.ts'
import { pictureIn } from '../../support/pictureLaws.ts'
import '../../support/labs.ts'

const edited = (link, ...set) => withOptions(decode(link).scenario, { set }).scenario
const runOf = (...edit) => pictureIn(edited(...edit)).run
const statesOfRecord = ({ traces, scenario }, variant) =>
  steps.tableOf(traces[variant], scenario, variant).spanRows[0].spans.map(({ texts }) => texts[0])

test.each([
  ['c1.offline.1', 'expires, so the record fails'],
  ['c1.cutoff.3', 'Controllers 2 and 3 each vote for themselves, so the vote is split'],
  ['c1.endless.1', 'max poll interval of 300 s expires'],
  ['c1.k1555-fix.1', 'B and C have left the ISR, so A alone acknowledges m0'],
])('Why in %s has “%s”', (link, words) => {
  expect(
    normalizeSpaces(
      storyIn(runOf(link), 0)
        .steps.map(({ text }) => text)
        .join(' '),
    ),
  ).toContain(words)
})

test('stories share only their beginning', () => {
  const sharedIn = (link) => whyOf(runOf(link), [0, 1], 0).beginning.map(({ role }) => role)
  // Both variants have the same expiry and election, but after different faults.
  expect(sharedIn('c1.frozen.1')).toEqual([])
  expect(sharedIn('c1.offline.1')).toEqual(['fault'])
})

test('the rebalance that forms a group is good, and no loss is not good if no write succeeds', () => {
  expect(chooseResultTone(runOf('c1.endless.1'), 'rebalances', 1)).toBe('good')
  const run = runOf('c1.unclean.2', 'min.insync.replicas=2')
  expect(chooseResultTone(run, 'lost', 0)).toBe('plain')
  expect(statesOfRecord(run, 0)).toContain('waits for min.insync.replicas')
})

test('an inserted step is counted and marked, and a record waits until a follower confirms it', () => {
  const was = edited('c1.acks2.1')
  const scenario = steps.withSteps(was, 3, 0, 'f B')
  const { run } = pictureIn(scenario)
  expect(
    steps
      .headingsOf(run)
      .slice(1, 4)
      .map(({ text }) => text),
  ).toEqual(['C fetches m0', 'C confirms m0', 'B fetches m0'])
  expect(statesOfRecord(run, 1)).toContain('waits for B to confirm')
  expect(steps.editedSteps(scenario, was)).toEqual({ first: 4, last: 4 })
  const changes = changedValuesOf(scenario, was)
  expect(changes).toMatchObject([{ label: 'Steps', was: '6', is: '7' }])
  expect(changes[0].reset(scenario)).toEqual(was)
})

test('Present tells one restart with its reason, and then counts the others', () => {
  const texts = automaticStepsOf(runOf('c1.restart.2'), { compared: [0, 1] }).map(({ text }) => text)
  expect(texts[2]).toContain('starts again. The second rebalance starts.')
  expect(texts[4]).toContain('The fault repeats 5 more times.')
  expect(texts[7]).toContain('has not left the group')
})

test.each([
  ['consumer', 'Consumer 2'],
  ['brokers', 'Broker 1'],
])('the figure %s follows %s, which is killed', (id, name) => {
  const figure = figures.find((each) => each.id === id)
  const { groups } = pictureIn(scenarioOfFigure(figure, figure.situations[0], '4.4'), { nested: figure.timers })
  expect(groups[0].lanes.filter(({ timer }) => timer?.group === name).at(-1).captions[0]).toContain('heartbeats stop')
})
