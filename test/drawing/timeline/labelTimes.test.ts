// During playback, a label is pale until the thing that it tells has happened.

import { expect, test } from 'vitest'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { timeOfLabel } from '../../../src/drawing/timeline/playback/labelTimes.ts'
import { drawPicture, pictureFor } from '../../support/drawnPicture.ts'
import { laneGroupOf } from '../../support/lanes.ts'

test.each([900, 1600])('a label comes true with its event, wherever it stands in %i px', (width) => {
  const { groups } = pictureFor(presetOf('offline-servers').scenario)
  const { labels, axis } = drawPicture(groups, { from: 0, to: 300_000 }, width)
  const secondsOf = (text: RegExp): number[] =>
    labels.filter((label) => text.test(label.text)).map((label) => Math.round(timeOfLabel(label, axis) / 1000))
  expect(secondsOf(/^254 s/)).toEqual([254])
  expect(secondsOf(/^20 s/)).toEqual([20])
  expect(secondsOf(/^Times out after 60 s/)).toEqual([60])
  expect(secondsOf(/^Limit of 60 s/)).toEqual([20])
  expect(secondsOf(/does not have this timeout/)).toEqual([0])
  expect(secondsOf(/^Connecting to broker 2/).at(0)).toBe(127)
})

test('the verdict of a repeating timer comes true at its expiry, and the length of a gap at its end', () => {
  const question = { measure: 'repeats', timers: ['begin-epoch', 'fetch'], moments: [] }
  const { groups } = pictureFor(presetOf('half-the-fetch-timeout').scenario, { question })
  const { labels, axis } = drawPicture(groups, { from: 0, to: 4000 }, 1400)
  const firstTimeOf = (text: string) =>
    timeOfLabel(
      labels.find((label) => label.text === text),
      axis,
    )
  expect([firstTimeOf('Sent again'), firstTimeOf('900 ms, with UpdateRaftVoter')]).toEqual([1500, 1500])
})

const gapLane = { gaps: [{ from: 0, to: 50 }] }
const spanLane = (from: number, to: number) => laneGroupOf(['Broker', '', ['span', [from, to]]]).lanes[0]

test.each([
  ['a label beside all gaps is true from the start', gapLane, 0],
  ['a label on a mark is true from the start of the mark', spanLane(80, 200), 80],
  ['a label on no mark is true where it begins', spanLane(0, 50), 100],
  ['a label after a request is true at its response', { timer: { periods: [], race: { to: 90 } } }, 90],
  ['a label below a timer without a request is true where it begins', { timer: { periods: [] } }, 100],
  ['a result without a mark is true only for the whole run', { result: true, tracks: [{ to: [] }] }, Infinity],
])('%s', (_, lane, expectedMs) => {
  const label = { lane, laneBox: { states: { top: 0, height: 10 } }, x: 100, y: 20, width: 40 }
  expect(timeOfLabel(label, { at: (x: number) => x })).toBe(expectedMs)
})
