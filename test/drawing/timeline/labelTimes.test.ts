// During playback, a label is pale until the thing that it tells has happened.

import { expect, test } from 'vitest'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { timeOfLabel } from '../../../src/drawing/timeline/playback/labelTimes.ts'
import { drawPicture, pictureFor } from '../../support/drawnPicture.ts'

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
  const { groups } = pictureFor(presetOf('half-the-fetch-timeout').scenario)
  const { labels, axis } = drawPicture(groups, { from: 0, to: 4000 }, 1400)
  const firstTimeOf = (text: string) =>
    timeOfLabel(
      labels.find((label) => label.text === text),
      axis,
    )
  expect([firstTimeOf('Sent again'), firstTimeOf('No Fetch for 900 ms')]).toEqual([1500, 1500])
})
