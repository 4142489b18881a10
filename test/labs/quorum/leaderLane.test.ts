import { expect, test } from 'vitest'
import { LeaderLane } from '../../../src/labs/quorum/lanes/leader.ts'
import { writeLabel } from '../../support/lanes.ts'

test('a leader that resigns in the millisecond in which it was elected is no leader afterwards', () => {
  const lane = new LeaderLane()
  for (let epoch = 1; epoch < 4; epoch++) {
    lane.startLeadership(epoch * 10, epoch, 0, 'n1', epoch)
    lane.endLeadership(epoch * 10, epoch, 0)
  }
  const { tracks, labels } = lane.finish(100, { unnecessary: [], unavailable: [] })
  expect(tracks).toHaveLength(1)
  expect(tracks[0]?.from).toHaveLength(1)
  expect([tracks[0].from[0], tracks[0].to[0]]).toEqual([0, 100])
  expect(writeLabel(labels[tracks[0].label[0]])).toMatch(/^no leader/)
})
