// Formatting the instants of a run.

import { expect, test } from 'vitest'
import {
  formatClockInstant,
  formatExactInstant,
  formatRunEnd,
  formatShortInstant,
} from '../../../src/analysis/results/text/instantText.ts'

test('the padding at the end belongs to the last step', () => {
  const six = { lab: 'replication', until: 7000 } as const
  expect(formatRunEnd(six, 7000)).toBe('step 6')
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

test('timed runs show milliseconds', () => {
  const client = { lab: 'client', until: 7000 } as const
  expect([formatRunEnd(client, 7000), formatClockInstant(client, 7000), formatExactInstant(client, 7000)]).toEqual([
    '7 s',
    '7.000 s',
    '7 s',
  ])
})
