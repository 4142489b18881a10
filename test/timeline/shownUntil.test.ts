// Laws of a picture that shows only the start of a run, for each example at seeded instants and around its expiries.

import { describe, expect, test } from 'vitest'
import { isStepBased } from '../../src/analysis/results/text/instantText.ts'
import { uniform } from '../../src/base/core/random.ts'
import { timeOfRow } from '../../src/base/core/trace/trace.ts'
import { presetOf, questionsOf } from '../../src/base/scenario/findPreset.ts'
import { layoutOf } from '../../src/drawing/timeline/layout.ts'
import { labs } from '../support/labs.ts'
import { flawsOfDiagram, windows } from '../support/pictureFlaws.ts'
import { diagramsIn, expectPictureLaws, pictureIn } from '../support/pictureLaws.ts'
import { SEED } from '../support/propertySeed.ts'
import { sampledInputs } from '../support/sample.ts'

const examples = labs.flatMap((lab) => sampledInputs([...lab.presetGroups.examples.map(presetOf), ...questionsOf(lab)]))

function instantsOf(name: string, { groups, range, run }): number[] {
  const ends = groups.flatMap(({ lanes }) => lanes.flatMap(({ timer }) => timer?.periods[0]?.endedAt ?? []))
  const seeded = [0, 1].map((n) => Math.floor(range.from + uniform(SEED, name, 'instant', n) * (range.to - range.from)))
  return [-1, ...seeded, ...ends.slice(0, 2).flatMap((at) => [at - 1, at])].filter((at) => at < run.until)
}

const isLater = (trace, row: number, at: number): boolean => row >= 0 && timeOfRow(trace, row) > at

/** The state after a step reaches to the next one. A timer and a margin reach to a limit that is known. */
function* laterMarks({ tracks, labels, timer, result }, trace, at: number, step = 0) {
  for (const { from, to, row } of tracks) {
    if (from.some((each) => each > at)) yield 'a mark begins later'
    if (!timer && result?.form !== 'margin' && to.some((each) => each > at + step)) yield 'a mark ends later'
    if (row.some((each) => isLater(trace, each, at))) yield 'a tooltip has a later event'
  }
  if (labels.some((_, n) => tracks.every(({ label }) => !label.includes(n)))) yield 'a label has no mark'
}

function* laterOutcomes({ timer, result, captions }, whole, at: number) {
  const { periods = [], resets = [] } = timer ?? {}
  const times = [...periods.flatMap(({ endedAt, losses = [] }) => [endedAt, ...losses]), ...resets.map(({ to }) => to)]
  if (times.some((each) => each > at)) yield 'a timer has a later event'
  if (timer && periods.every(({ end }) => end === 'running') && /[tT]imes out|reached|late|fails/.test(captions[0]))
    yield `"${captions[0]}" tells how it ends`
  const goesOn = result && result.form !== 'margin' && whole.tracks[0].to.at(-1) > at
  if (goesOn && (result.fails || !captions.every((text) => /so far$|yet$/.test(text))))
    yield `"${captions[0]}" tells the result`
}

function* laterMessages({ excerpt: { trace, messages, holds, states }, bars, targets }, at: number) {
  if (messages.some(({ sentAt, endsAt, isLost }) => sentAt > at || (isLost && endsAt > at))) yield 'a later message'
  if ([...holds, ...states.flat(), ...bars.map(({ timer }) => timer)].some(({ to }) => to > at)) yield 'a later end'
  if (targets.some(({ target }) => target.at > at || isLater(trace, target.row, at))) yield 'a later event'
}

describe.each(examples)('$id', ({ id, scenario }) => {
  const viewAt = (at: number, rest) => ({ ...rest, shownUntil: scenario.variants.map(() => at) })

  test.each([false, true])('has no lane that moves or shows a later event (each node: %s)', (eachNode) => {
    const view = { tab: 'timeline', eachNode }
    const whole = pictureIn(scenario, view)
    const placesIn = ({ groups, faults }) =>
      JSON.stringify(windows.map(([, options]) => layoutOf(groups, { ...options, faults }).groups))
    for (const at of instantsOf(id, whole)) {
      const picture = pictureIn(scenario, viewAt(at, view))
      const flaws = picture.groups.flatMap(({ lanes, step }, g) =>
        lanes.flatMap((lane, l) =>
          [
            ...laterMarks(lane, whole.run.traces[g], at, step),
            ...laterOutcomes(lane, whole.groups[g].lanes[l], at),
          ].map((flaw) => `${lane.id}: ${flaw}`),
        ),
      )
      expect([...flaws, ...(picture.faults ? laterMarks(picture.faults, undefined, at) : [])], `at ${at}`).toEqual([])
      expect(placesIn(picture), `at ${at}`).toBe(placesIn(whole))
      if (!eachNode) expectPictureLaws(scenario, viewAt(at, view))
    }
    const captionsIn = ({ groups }) =>
      groups.flatMap(({ lanes }) => lanes.map(({ captions, labels }) => captions ?? labels))
    expect(captionsIn(pictureIn(scenario, viewAt(whole.run.until, view)))).toEqual(captionsIn(whole))
  })

  if (!isStepBased(scenario))
    test('has no lifeline that moves or shows a later event', () => {
      const whole = pictureIn(scenario, { tab: 'messages' })
      const placesIn = (diagrams) =>
        diagrams.map(({ excerpt, frame }) => excerpt.nodes.map(({ name }) => [name, frame.x(name)]))
      const places = placesIn(diagramsIn(whole, [1104]))
      for (const at of instantsOf(id, whole).slice(0, 4)) {
        const diagrams = diagramsIn(viewAt(at, whole), [1104])
        expect(
          diagrams.flatMap((each) => [...laterMessages(each, at), ...flawsOfDiagram(each)]),
          `at ${at}`,
        ).toEqual([])
        expect(placesIn(diagrams)).toEqual(places)
      }
    })
})

test('a quick first record does not tell that the later ones are quick too', () => {
  const { groups } = pictureIn(presetOf('idle-connection').scenario, { shownUntil: [40_000, 40_000] })
  expect(groups[1].lanes[0].captions[0]).toMatch(/so far$/)
})
