// The laws of one picture, such as that of a claim or of a step. Calls with the same scenario object share its run.

import { expect } from 'vitest'
import { comparedOf } from '../../src/analysis/results/mainMeasure.ts'
import { extraTimersOf } from '../../src/analysis/results/picture/extraTimers.ts'
import { questionOf } from '../../src/analysis/results/picture/pictureQuestion.ts'
import { shownTab } from '../../src/analysis/results/picture/shownTab.ts'
import { timelineLanesOf } from '../../src/analysis/results/picture/timelineLanes.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { isStepBased } from '../../src/analysis/results/text/instantText.ts'
import { initialRange } from '../../src/analysis/results/view.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import type { Range } from '../../src/base/core/range.ts'
import type { PictureQuestion } from '../../src/base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { buildCluster } from '../../src/drawing/cluster/build.ts'
import { createClusterStateReader } from '../../src/drawing/cluster/state.ts'
import { flawsOf, picturesOf } from './cardPictures.ts'
import { diagramsOf, flawsOfDiagram, shapesOf } from './diagrams.ts'
import { drawPicture } from './drawnPicture.ts'
import { flawsOfLanes, flawsOfResults, windows } from './pictureFlaws.ts'
import { variantsOf } from './pictures.ts'
import { brokenTimerLaws } from './timerLaws.ts'

/** What is absent is as the page opens the scenario. Times are in ms. */
export type PictureView = {
  readonly question?: PictureQuestion
  readonly compared?: readonly (number | undefined)[]
  readonly range?: Range
  readonly tab?: 'timeline' | 'messages' | 'cluster'
  readonly playhead?: number
  readonly allTimers?: boolean
  readonly nested?: readonly string[]
  readonly eachNode?: boolean
  readonly shownUntil?: readonly number[]
  readonly showsAllFaults?: boolean
}

/** The widths of the windows, in the order of `windows`. */
const SIZES = [1440, 1024, 390] as const

const shownRunOf = memoize((scenario: Scenario) => {
  const run = runScenario(scenario)
  return { ...run, variants: variantsOf(run) }
})

const flawsOfPeriods = memoize((scenario: Scenario): string[] => {
  const run = shownRunOf(scenario)
  return run.variants.flatMap(({ group }, variant) => brokenTimerLaws(run, variant, group))
})

export function pictureIn(scenario: Scenario, view: PictureView = {}) {
  const plain = shownRunOf(scenario)
  const all = plain.variants.map(({ group }) => group)
  const question = questionOf({ ...plain, question: view.question }, all)
  const run = { ...plain, question }
  const { compared = comparedOf(run), shownUntil, allTimers, eachNode, playhead } = view
  const tab = shownTab(scenario, view.tab ?? scenario.view?.tab)
  const variants = compared.filter((variant) => variant !== undefined).sort()
  const range = view.range ?? initialRange(run, compared) ?? { from: 0, to: run.until }
  const choice = {
    open: variants,
    showsAllFaults: view.showsAllFaults,
    allTimers,
    nested: view.nested,
    eachNode,
    shownUntil,
    extraTimers: extraTimersOf(run, compared),
  }
  return {
    run,
    all,
    compared,
    question,
    tab,
    variants,
    range,
    shownUntil,
    playhead,
    ...timelineLanesOf(run, all, choice),
  }
}

/** `rooms` are widths of the whole picture in pixels. */
export const diagramsIn = ({ run, all, compared, variants }, rooms = windows.map(([width]) => width)) =>
  rooms.flatMap((width) => diagramsOf({ ...run, groups: all, compared, drawn: variants }, { width }))

const statesIn = ({ run, all, variants, shownUntil, playhead = run.until }) =>
  variants.map((variant) =>
    createClusterStateReader(buildCluster(run, variant, all[variant]))(
      Math.max(Math.min(playhead, shownUntil?.[variant] ?? Infinity), 0),
      {},
    ),
  )

function flawsOfTab(picture): string[] {
  if (picture.tab === 'messages') return diagramsIn(picture).flatMap((diagram) => flawsOfDiagram(diagram))
  return picture.tab === 'cluster' ? flawsOf(statesIn(picture)) : flawsOfLanes(picture.groups, picture.range)
}

/** Checks the periods, the sums of the results, and the labels or cards at 3 sizes. */
export function expectPictureLaws(scenario: Scenario, view: PictureView = {}): void {
  const picture = pictureIn(scenario, view)
  // A nested picture has no lane for the result.
  const whole = (view.nested ? [] : picture.variants).filter(
    (variant) => (view.shownUntil?.[variant] ?? Infinity) >= picture.run.until,
  )
  const ofTimes = isStepBased(scenario)
    ? []
    : [...flawsOfPeriods(scenario), ...flawsOfResults({ ...picture, variants: whole })]
  expect([...ofTimes, ...flawsOfTab(picture)], JSON.stringify(view)).toEqual([])
}

/** The drawn texts without the axis and the heads, with plain spaces. Each line of a wrapped label is one text. */
export function textsOfPicture(
  scenario: Scenario,
  view: PictureView = {},
  size: (typeof SIZES)[number] = 1440,
): string[] {
  const picture = pictureIn(scenario, view)
  return shapesIn(picture, SIZES.indexOf(size)).flatMap(({ text }) => (text ? text.replace(/\s/g, ' ') : []))
}

function shapesIn(picture, size: number): { text?: string }[] {
  const { tab, groups, faults, range, variants } = picture
  const [width, options] = windows[size]
  if (tab === 'messages')
    return diagramsIn(picture, [width]).flatMap((diagram, n) =>
      shapesOf(diagram, { shownUntil: picture.shownUntil?.[variants[n]] ?? Infinity }),
    )
  if (tab === 'cluster') {
    // The stages of cards begin with the phone.
    const first = (SIZES.length - 1 - size) * variants.length
    return picturesOf(statesIn(picture))
      .slice(first, first + variants.length)
      .flatMap(({ shapes }) => shapes)
  }
  const names = groups.flatMap(({ lanes }) => lanes.map(({ name }) => ({ text: name })))
  return [...names, ...drawPicture(groups, range, width, { ...options, faults }).labels]
}
