// What the times of several lines say about the causes.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { MONTHS } from '../../../src/tools/diagnose/log/clock.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/propertySeed.ts'

const RUNS = { numRuns: sampledRuns(100) }
const DAY_SECONDS = 86_400
const diagnose = (lines: readonly string[]) => diagnosisOf(readLog(lines.join('\n')))
const iso = (seconds: number): string => new Date(Date.UTC(2025, 2, 4, 2) + 1000 * seconds).toISOString()
const timeout = (client: string): string =>
  `INFO [Producer clientId=${client}] Disconnecting from node 1 due to request timeout.`

describe('regular timeouts of one node', () => {
  const writers: Record<string, (seconds: number, client: number) => string> = {
    'client IDs': (seconds, client) => `${iso(seconds)} ${timeout(`p${client}`)}`,
    containers: (seconds, client) => `orders-${client}  | ${iso(seconds)} ${timeout('producer-1')}`,
    'fetchers of a broker': (seconds, client) =>
      `${iso(seconds)} INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=${client}] Disconnecting from node 1 due to request timeout.`,
  }

  test.each(Object.entries(writers))('are no retries if they are from different %s', (_, write) => {
    const { summary, matches, causes } = diagnose([0, 1, 2].map((client) => write(10 * client, client)))
    expect(summary).not.toContain('time out again')
    expect([matches[0].values, causes[0].id]).toEqual([{}, 'idle-dropped'])
  })

  test('give the same timeout with the lines of other clients between them', () =>
    fc.assert(
      fc.property(fc.integer({ min: 5, max: 40 }), fc.array(fc.integer({ min: 1, max: 120 })), (gap, others) => {
        const own = [0, gap, 2 * gap].map((seconds) => `${iso(seconds)} ${timeout('p')}`)
        const all = [...own, ...others.map((seconds) => `${iso(seconds)} ${timeout('q')}`)].sort()
        const { values } = diagnose(own).matches[0]
        expect(values).toHaveProperty(['request.timeout.ms'])
        expect(diagnose(all).matches[0].values).toEqual(values)
      }),
      RUNS,
    ))
})

test('the timers of two consumers do not expire together', () => {
  const summaryWith = (other: string): string =>
    diagnose([
      `${iso(0)} INFO [Consumer clientId=a, groupId=g] Group coordinator b:9092 (id: +1 rack: null) is unavailable or invalid due to cause: session timed out without receiving a heartbeat response.`,
      `${iso(0)} WARN [Consumer clientId=${other}, groupId=g] consumer poll timeout has expired.`,
    ]).summary
  expect(summaryWith('a')).toContain('expire together')
  expect(summaryWith('b')).not.toContain('expire together')
})

describe('days count', () => {
  const forms: Record<string, (time: string) => string> = {
    'ISO 8601': (time) => time,
    log4j: (time) => `[${time.slice(0, 10)} ${time.slice(11, 19)},000]`,
    syslog: (time) => `${MONTHS[Number(time.slice(5, 7)) - 1]} ${time.slice(8, 10)} ${time.slice(11, 19)} host app[7]:`,
  }

  test.each(Object.entries(forms))('for the age of a client: %s', (_, write) =>
    fc.assert(
      fc.property(fc.nat(3), fc.nat(DAY_SECONDS), fc.integer({ min: 1, max: 45 }), (days, start, seconds) => {
        const { summary } = diagnose([
          `${write(iso(start))} INFO ProducerConfig values:\n\tacks = -1`,
          `${write(iso(start + days * DAY_SECONDS + seconds))} ${timeout('p')}`,
        ])
        expect(summary.includes('of the client’s start')).toBe(days === 0)
      }),
      RUNS,
    ),
  )

  test('for whether a client has worked', () => {
    const firstCauseAfter = (seconds: number): string =>
      diagnose([
        `${iso(0)} INFO ProducerConfig values:\n\tacks = -1`,
        `${iso(seconds)} Expiring 1 record(s) for t-0:120001 ms has passed since batch creation`,
      ]).causes[0].id
    expect([121, DAY_SECONDS + 121].map(firstCauseAfter)).toEqual(['advertised', 'too-fast'])
  })

  test('for how rare a disconnect is', () => {
    const summaryAfter = (gap: number): string =>
      diagnose([0, gap].map((seconds) => `${iso(seconds)} FAIL|rdkafka#producer-1| b:9092/bootstrap: Disconnected`))
        .summary
    expect(summaryAfter(DAY_SECONDS + 5)).toBe(summaryAfter(3600))
    expect(summaryAfter(5)).not.toBe(summaryAfter(3600))
  })

  test('for how long an ID stays registered', () => {
    const refusal = 'Unable to register broker 5 because the controller returned error DUPLICATE_BROKER_REGISTRATION'
    const { causes } = diagnose([0, DAY_SECONDS + 2].map((seconds) => `${iso(seconds)} ${refusal}`))
    expect(causes[0].id).toBe('same-node-id')
  })
})
