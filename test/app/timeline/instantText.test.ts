// Formatting the instants of a run.

import { expect, test } from 'vitest'
import {
  formatClockInstant,
  formatExactInstant,
  formatRunLength,
  formatShortInstant,
} from '../../../src/app/timeline/cursor/instantText.ts'

test('behind the last step of a partition there is room, and no other step', () => {
  const six = { lab: 'replication', until: 7000 } as const
  expect(formatRunLength(six, 7000)).toBe('step 6')
  for (const words of [formatExactInstant, formatShortInstant, formatClockInstant])
    expect([0, 999, 1000, 6000, 6999, 7000].map((at) => words(six, at))).toEqual([
      'the start',
      'the start',
      'step 1',
      'step 6',
      'step 6',
      'step 6',
    ])
  expect(formatClockInstant({ lab: 'replication', until: 1000 }, 1000)).toBe('the start')
})

test('of other runs an instant is told to the millisecond', () => {
  const client = { lab: 'client', until: 7000 } as const
  expect([formatRunLength(client, 7000), formatClockInstant(client, 7000), formatExactInstant(client, 7000)]).toEqual([
    '7 s',
    '7.000 s',
    '7000 ms',
  ])
})
