// Golden scenarios in which the peer of an established connection stops responding.

import { expect, test } from 'vitest'
import {
  dataSchedule,
  dataTimer,
  fireDataTimer,
  retransmissionTimeout,
  timesOutNext,
} from '../../../src/base/kafka/kernel/dataSchedule.ts'
import { keepaliveTimeout } from '../../../src/base/kafka/kernel/keepalive.ts'
import { timersOf } from '../../../src/base/kafka/kernel/timerWheel.ts'

const kernel = (retries: number, rtoMax = 120_000, userTimeout = 0) => ({ retries, rtoMax, userTimeout })

// biome-ignore format: a case is one line.
test.each([
  ['tcp_retries2 = 3', kernel(3), 6656],
  ['tcp_retries2 = 5', kernel(5), 13_312],
  ['tcp_retries2 = 8', kernel(8), 106_496],
  ['tcp_retries2 = 15 (default)', kernel(15), 932_992],
  ['tcp_rto_max_ms = 4000 bounds the doubling', kernel(8, 4000), 22_656],
  ['tcp_rto_max_ms = 1000', kernel(15, 1000), 14_816],
  ['TCP_USER_TIMEOUT of 1 s counts from the second timeout', kernel(15, 120_000, 1000), 1416],
  ['TCP_USER_TIMEOUT of 5 s', kernel(15, 120_000, 5000), 5416],
  ['TCP_USER_TIMEOUT of 10 s', kernel(15, 120_000, 10_000), 10_416],
])('%s', (_, timers, givesUpAfter) => expect(dataSchedule(timers, 208).givesUpAfter).toBe(givesUpAfter))

// biome-ignore format: a case is one line.
test.each([
  ['by default, it is reached although exact timers would miss it by 76 ms', 2, undefined, 13],
  ['exact timers reach it with a round trip of 4 ms', 4, undefined, 13],
  ['late timers reach it at 250 Hz', 2, { hz: 250, phase: 0 }, 13],
  ['late timers reach it at 1000 Hz', 2, { hz: 1000, phase: 0 }, 13],
])('tcp_retries2 = 5 is a limit of 12.6 s: %s', (_, roundTrip, wheel, seconds) => {
  const { givesUpAfter } = dataSchedule(kernel(5), retransmissionTimeout(roundTrip, wheel), timersOf(wheel))
  expect(Math.round(givesUpAfter / 1000)).toBe(seconds)
})

const PHASES = Array.from({ length: 64 }, (_, n) => (n * 171) % 4096)

test.each([0, 1, 2, 3, 4, 10, 40])(
  'after a round trip of %i ms, the default retransmits as often as real timers usually do',
  (roundTrip) => {
    for (let retries = 0; retries <= 20; retries++) {
      const { sends } = dataSchedule(kernel(retries), retransmissionTimeout(roundTrip))
      const agreeing = PHASES.filter((phase) => {
        const wheel = { hz: 250, phase }
        const real = dataSchedule(kernel(retries), retransmissionTimeout(roundTrip, wheel), timersOf(wheel))
        return real.sends.length === sends.length
      })
      // Where the limit is close, the phase of the wheel decides between 2 counts, and both are usual.
      expect(agreeing.length, `tcp_retries2=${retries}`).toBeGreaterThanOrEqual(PHASES.length / 3)
    }
  },
)

test('with tcp_retries2=15, Linux sends the data 16 more times: 1 loss probe and 15 retransmissions', () =>
  expect(dataSchedule(kernel(15), retransmissionTimeout(2)).sends).toHaveLength(16))

test('a loss probe goes first, then the timeout doubles', () =>
  expect(dataSchedule(kernel(5), 208).sends).toEqual([208, 416, 832, 1664, 3328, 6656]))

test('the timeout does not double while ICMP errors arrive', () => {
  const timers = timersOf(undefined)
  const timer = dataTimer(0, 208, kernel(3), timers)
  while (!timesOutNext(timer, kernel(3))) fireDataTimer(timer, kernel(3), timers, timer.at)
  expect(timer.at).toBe(3536)
})

// biome-ignore format: a case is one line.
test.each([
  ['2 s, 1 s, 3 probes', { idle: 2000, interval: 1000, probes: 3 }, 0, 5000],
  ['the defaults', { idle: 7_200_000, interval: 75_000, probes: 9 }, 0, 7_875_000],
  ['TCP_USER_TIMEOUT of 2.5 s takes the place of the number of probes', { idle: 2000, interval: 1000, probes: 3 }, 2500, 3000],
  ['TCP_USER_TIMEOUT of 10 s', { idle: 2000, interval: 1000, probes: 3 }, 10_000, 10_000],
])('keepalive: %s', (_, keepalive, userTimeout, length) => expect(keepaliveTimeout(keepalive, userTimeout)).toBe(length))

test('the schedule is finite with the largest sysctls', () =>
  expect(Number.isFinite(dataSchedule(kernel(255), 200).givesUpAfter)).toBe(true))

// biome-ignore format: a case is one line.
test.each([
  ['near 0', 0, 200],
  ['of 100 ms', 100, 300],
  ['of 400 ms: three times as long (RFC 6298 2.2)', 400, 1200],
])('the timeout of a new connection with a round trip %s', (_, roundTrip, timeout) => expect(retransmissionTimeout(roundTrip, undefined, 0)).toBe(timeout))

test.each([0, 100, 150, 300, 4000])('a connection in use waits for its round trip of %i ms plus 200 ms', (roundTrip) =>
  expect(retransmissionTimeout(roundTrip)).toBe(roundTrip + 200),
)

test('the timeout falls with each acknowledged request, as tcpi_rto of a real socket does', () => {
  // Linux 7.3 had these values with a delay of 150 ms each way. Its round trip was a little longer, and it has jiffies of 4 ms.
  const measuredMs = [
    904, 904, 836, 768, 700, 652, 616, 588, 568, 552, 540, 528, 524, 516, 516, 512, 508, 508, 508, 504,
  ]
  for (const [samples, realMs] of measuredMs.entries()) {
    const differenceMs = realMs - retransmissionTimeout(300, undefined, samples)
    expect(Math.abs(differenceMs), `after ${samples} requests`).toBeLessThanOrEqual(6)
  }
})

test('no timeout is longer than tcp_rto_max_ms', () =>
  expect(dataSchedule(kernel(3, 1000), retransmissionTimeout(2000)).sends[0]).toBe(1000))

test('a late error, such as from ARP, still undoes the doubling', () => {
  const timers = timersOf(undefined)
  const timer = dataTimer(0, 2000, kernel(15), timers)
  const at: number[] = []
  for (let n = 0; n < 4; n++) {
    at.push(timer.at)
    fireDataTimer(timer, kernel(15), timers, timer.at + 3000)
  }
  expect(at).toEqual([2000, 4000, 7000, 10_000])
})
