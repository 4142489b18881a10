// The caller lane of a consumer or admin call: its wait, with the attempts below it.

import { expect, test } from 'vitest'
import type { Track } from '../../../../src/base/core/lanes/lane.ts'
import { lanesOf } from '../../../support/client/lanes.ts'
import { periodLines, writeLabel } from '../../../support/lanes.ts'
import { presetScenario } from '../../../support/run.ts'

function callerOf(preset: string, variant: number) {
  const lane = lanesOf(presetScenario(preset), variant).lanes.find(({ id }) => id === 'caller')
  if (!lane) throw new Error('no caller')
  const entries = (track: Track) =>
    Array.from(track.from, (from, i) => `${from}-${track.to[i]} ${writeLabel(lane.labels[track.label[i] ?? -1])}`)
  return { name: lane.name, tracks: lane.tracks.map((track) => [track.mark, ...entries(track)]) }
}

test('a consumer’s call: the timer of default.api.timeout.ms, two attempts, and the backoff between them', () => {
  const { name, tracks } = callerOf('mute-call', 3)
  expect(name).toBe('partitionsFor()')
  expect(tracks).toContainEqual(['span', '0-60001 partitionsFor() blocks · waits for the result'])
  expect(periodLines(lanesOf(presetScenario('mute-call'), 3), 'api')).toEqual(['0-60001 of 60000'])
  expect(tracks).toContainEqual([
    'span',
    '0-30014 attempt 1 · broker 1 · request timeout',
    '30114-60001 attempt 2 · broker 1',
  ])
  expect(tracks).toContainEqual(['span', '30014-30114 backoff · retry.backoff.ms'])
})

test('an admin client’s metadata has attempts of its own', () => {
  const { tracks } = callerOf('admin-attempts', 2)
  expect(tracks).toContainEqual(['span', '30201-40002 metadata attempt 1 · broker 1 · not sent'])
})
