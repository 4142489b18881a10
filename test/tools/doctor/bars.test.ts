import { expect, test } from 'vitest'
import { barsOf } from '../../../src/tools/doctor/bars.ts'
import type { Bar } from '../../../src/tools/doctor/report.ts'
import { configOf } from '../../support/doctor.ts'

const flatten = (bars: readonly Bar[]): Bar[] => bars.flatMap((bar) => [bar, ...flatten(bar.inside)])
const allBars = (...args: Parameters<typeof configOf>): Bar[] =>
  barsOf(configOf(...args)).flatMap(({ bars }) => flatten(bars))

test.each([
  ['producer', '4.4', {}, []],
  ['consumer', '4.4', {}, []],
  ['admin', '4.4', {}, []],
  ['broker', '4.4', {}, []],
  ['producer', '3.9', { 'delivery.timeout.ms': 30_000 }, []],
  ['producer', '4.0', { 'delivery.timeout.ms': 30_000 }, [30_000]],
  ['producer', '4.4', { 'max.block.ms': 11_999 }, [10_000]],
  ['producer', '2.6', {}, [131_000]],
  ['producer', '4.4', { retries: 3 }, [700]],
  ['consumer', '0.10.0', {}, []],
  ['producer', '0.9', {}, []],
  ['consumer', '4.4', { 'session.timeout.ms': 8999 }, [3000]],
  ['consumer', '4.4', { 'max.poll.interval.ms': 40_000 }, [50_000, 60_000]],
  ['admin', '4.4', { 'default.api.timeout.ms': 20_000 }, [30_000]],
  ['broker', '4.4', { 'controller.quorum.fetch.timeout.ms': 300 }, [510, 2000]],
  ['broker', '4.4', { 'broker.heartbeat.interval.ms': 5000 }, [5000]],
] as const)('%s %s with %j has conflicts at %j ms', (component, kafka, given, times) => {
  expect(allBars(component, kafka, given).flatMap(({ conflict, ms }) => (conflict ? [ms] : []))).toEqual(times)
})

test.each([
  ['4.4', { 'request.timeout.ms': 180_000 }, { label: 'Delivery', ms: 180_005, origin: 'adjusted' }],
  ['3.7', { 'socket.connection.setup.timeout.ms': 45_000 }, { label: 'Connect', ms: 30_000, origin: 'adjusted' }],
  ['3.7', { retries: 10 }, { label: 'Backoff of 10 retries', ms: 7500 }],
  ['3.6', { retries: 10 }, { label: 'Backoff of 10 retries', ms: 1000 }],
  ['2.0', { retries: 1, 'delivery.timeout.ms': 1 }, { label: 'All attempts', ms: 120_100 }],
  ['0.8.2', {}, { label: 'All attempts', ms: undefined }],
  ['4.4', { 'max.block.ms': '9223372036854775807' }, { label: 'Block', ms: undefined, origin: 'file' }],
])('producer %s with %j has the bar %j', (kafka, given, bar) => {
  expect(allBars('producer', kafka, given)).toContainEqual(expect.objectContaining(bar))
})

test.each(['2min', '3e5', ''])('the invalid value "%s" has no bar, but those inside it stay', (value) => {
  const labels = allBars('producer', '4.4', { 'delivery.timeout.ms': value }).map(({ label }) => label)
  expect(labels).toEqual(['Block', 'Connect', 'Linger', 'Request'])
})

test('the broker sets the session of the new group protocol', () => {
  expect(allBars('consumer', '4.4', { 'group.protocol': 'consumer' })[0].key).toBe('group.consumer.session.timeout.ms')
})
