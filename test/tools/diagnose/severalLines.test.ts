// What only two lines of a log show together. The expectations are model-labelled.

import { expect, test } from 'vitest'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { command } from '../../support/command.ts'

const line = (time, text) => `[2026-02-09 ${time},480] INFO [GroupCoordinator 2]: ${text}`
const starts = (time, group) =>
  line(time, `Preparing to rebalance group ${group} in state PreparingRebalance with old generation 17 (reason: x)`)
const ends = (time, group) => line(time, `Stabilized group ${group} generation 18 with 1 members`)
const idsIn = (...lines) => readLog(lines.join('\n')).occurrences.map(({ message }) => message.id)

test('the headline has the length of a long rebalance, and its setting is named', async () => {
  const text = [starts('14:02:11', 'parcels'), starts('14:05:00', 'other'), ends('14:07:11', 'parcels')].join('\n')
  const { headline, matches } = JSON.parse((await command('diagnose - --format json', text)).stdout)
  expect(headline).toMatch(/It took 300\ss, since 14:02:11/)
  expect(matches[0].settings).toContain('max.poll.interval.ms')
})

test('a short rebalance is no message, and neither is the end of another group’s', () => {
  expect(idsIn(starts('14:02:11', 'parcels'), ends('14:02:14', 'parcels'))).toEqual(['preparing-rebalance'])
  expect(idsIn(starts('14:02:11', 'parcels'), ends('14:07:11', 'other'))).toEqual(['preparing-rebalance'])
})

test('a shortened line counts beside another message', () => {
  const registration = 'Unable to register the broker because the RPC got timed out before it could be sent.'
  const shortened = 'Disconnecting from node 5 due to socket connection setup timeout.'
  expect(idsIn(registration, shortened)).toEqual([...idsIn(registration), 'setup-timeout'])
})
