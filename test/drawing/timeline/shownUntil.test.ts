// Laws of a picture that shows only the start of a run, for each example at seeded instants and around its expiries.

import { describe, expect, test } from 'vitest'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { type EventIndex, timeOf } from '../../../src/base/core/trace/trace.ts'
import { presetOf, questionsOf } from '../../../src/base/scenario/findPreset.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { flawsOfDiagram, shapesOf } from '../../support/diagrams.ts'
import { labs } from '../../support/labs.ts'
import { windows } from '../../support/pictureFlaws.ts'
import { diagramsIn, expectPictureLaws, pictureIn } from '../../support/pictureLaws.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledInputs } from '../../support/sample.ts'

const examples = labs.flatMap((lab) => sampledInputs([...lab.presetGroups.examples.map(presetOf), ...questionsOf(lab)]))

function instantsOf(name: string, { groups, range, run }): number[] {
  const ends = groups.flatMap(({ lanes }) => lanes.flatMap(({ timer }) => timer?.periods[0]?.endedAt ?? []))
  const seeded = [0, 1].map((n) => Math.floor(range.from + uniform(SEED, name, 'instant', n) * (range.to - range.from)))
  return [-1, ...seeded, ...ends.slice(0, 2).flatMap((at) => [at - 1, at])].filter((at) => at < run.until)
}

const isLater = (trace, event: EventIndex, at: number): boolean => event >= 0 && timeOf(trace, event) > at

/** The state after a step reaches to the next one. A timer and a margin reach to a limit that is known. */
function* laterMarks({ tracks, labels, timer, result }, trace, at: number, step = 0) {
  for (const { from, to, event } of tracks) {
    if (from.some((each) => each > at)) yield 'a mark begins later'
    if (!timer && result?.form !== 'margin' && to.some((each) => each > at + step)) yield 'a mark ends later'
    if (event.some((each) => isLater(trace, each, at))) yield 'a tooltip has a later event'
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

function* laterMessages(diagram, at: number) {
  const shapes = shapesOf(diagram, { shownUntil: at })
  for (const { target } of shapes.filter((shape) => shape.target)) {
    if (target.message?.sentAt > at || (target.message?.isLost && target.message.endsAt > at)) yield 'a later message'
    if (target.event !== undefined && isLater(diagram.excerpt.trace, target.event, at)) yield 'a later event'
  }
  const laterEnds = diagram.rows.filter(({ entry }) => entry.kind === 'end' && entry.at > at)
  const bars = shapes.filter(({ key }) => key.startsWith('bar ')).map(({ attributes }) => attributes)
  if (bars.some(({ y, height }) => laterEnds.some((event) => y + height >= event.y))) yield 'a later end'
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
    test('has no sequence diagram that shows a later event', () => {
      const whole = pictureIn(scenario, { tab: 'messages' })
      const diagrams = diagramsIn(whole, [1104])
      for (const at of instantsOf(id, whole).slice(0, 4))
        expect(
          diagrams.flatMap((each) => [...laterMessages(each, at), ...flawsOfDiagram(each, { shownUntil: at })]),
          `at ${at}`,
        ).toEqual([])
    })
})

test('a quick first record does not tell that the later ones are quick too', () => {
  const { groups } = pictureIn(presetOf('idle-connection').scenario, { shownUntil: [40_000, 40_000] })
  expect(groups[1].lanes[0].captions[0]).toMatch(/so far$/)
})
