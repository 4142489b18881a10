// Law: a log gives the same durations in each form of timestamp.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { MONTHS } from '../../../src/tools/diagnose/log/clock.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { sampledRuns } from '../../support/sample.ts'

const MESSAGE = 'Expiring 14 record(s) for orders-3:120001 ms has passed since batch creation'

function partsOf(ms, hoursAhead = 0) {
  const iso = new Date(ms + 3_600_000 * hoursAhead).toISOString()
  const [year, month, day, hour] = iso.split(/\D/)
  const rest = iso.slice(13, 19)
  return {
    year,
    month,
    day,
    hour,
    rest,
    date: iso.slice(0, 10),
    time: hour + rest,
    twelve: `${hour % 12 || 12}${rest} ${hour < 12 ? 'AM' : 'PM'}`,
  }
}

const inZone = (ms, hours, zone) => `${partsOf(ms, hours).date} ${partsOf(ms, hours).time}.000${zone} ${MESSAGE}`

const forms = {
  WebSphere: (p) => `[${+p.month}/${+p.day}/${p.year.slice(2)} ${+p.hour}${p.rest}:000 UTC] ${MESSAGE}`,
  'grep -n': (p, _, n) => `${16 + n}:${p.time}.000 ERROR ${MESSAGE}`,
  '12 hours': (p) => `${p.date} ${p.twelve.padStart(11, '0')} ${MESSAGE}`,
  Apache: (p) => `[${p.day}/${MONTHS[p.month - 1]}/${p.year}:${p.time} +0000] ${MESSAGE}`,
  dots: (p) => `${p.day}.${p.month}.${p.year} ${p.time} ${MESSAGE}`,
  'day first': (p) => `${p.day}/${p.month}/${p.year} ${p.time} ${MESSAGE}`,
  'java.util.logging': (p) => `${MONTHS[p.month - 1]} ${p.day}, ${p.year} ${p.twelve} a.B send\nSEVERE: ${MESSAGE}`,
  'mixed offsets': (_, ms, n) => inZone(ms, 2 * n, ` +0${2 * n}:00`),
  'mixed names': (_, ms, n) => inZone(ms, n, [' UTC', ' CET'][n]),
  'hours and Z': (_, ms, n) => inZone(ms, 2 * n, ['Z', '+02'][n]),
  'ms since 1970': (_, ms) => `${ms} ERROR ${MESSAGE}`,
  journald: (_, ms) => JSON.stringify({ __REALTIME_TIMESTAMP: `${ms}000`, MESSAGE }),
}

test.each(Object.entries(forms))('%s', (name, write) => {
  const longestGap = name === 'grep -n' ? 36_000 : 200_000
  fc.assert(
    fc.property(fc.integer({ min: 1.7e9, max: 1.8e9 }), fc.integer({ min: 1, max: longestGap }), (start, gap) => {
      const times = [start, start + gap].map((seconds) => 1000 * seconds)
      const [first, second] = readLog(times.map((ms, n) => write(partsOf(ms), ms, n)).join('\n')).entries
      expect([first.at % 86_400_000, second.at - first.at]).toEqual([times[0] % 86_400_000, 1000 * gap])
    }),
  )
})

test.for([0, 2, 4])('JSON records with an indentation of %i have their own times', (indentation) => {
  const message = 'Expiring 14 record(s) for orders-3:120001 ms has passed since batch creation'
  const times = [1_741_079_772_345, 1_741_079_779_345]
  const forms = [
    { events: times.map((timestamp) => ({ timestamp, message })) },
    times.map((at) => ({ receiveTimestamp: new Date(at + 9000), textPayload: message, timestamp: new Date(at) })),
  ]
  for (const form of forms)
    expect(readLog(JSON.stringify(form, undefined, indentation)).entries.map(({ at }) => at)).toEqual(times)
})

const collectors = {
  syslog: (p, line) => `${MONTHS[p.month - 1]} ${p.day} ${p.time} host app[12]: ${line}`,
  'syslog without a process ID': (p, line) => `${p.date}T${p.time}+00:00 host app: ${line}`,
  'RFC 5424': (p, line) => `<14>1 ${p.date}T${p.time}Z host app 12 - - ${line}`,
  kubectl: (p, line) => `[pod/orders-7d9/app] ${p.date}T${p.time}.123456789Z ${line}`,
  containerd: (p, line) => `${p.date}T${p.time}.123456789Z stdout F ${line}`,
  CloudWatch: (p, line) => `${p.date}T${p.time}.123000+00:00 ecs/orders/3f9c2b ${line}`,
  CSV: (p, line) => `"${p.date} ${p.time}","${line}"`,
  'Docker’s JSON file': (p, log) => JSON.stringify({ log, stream: 'stdout', time: `${p.date}T${p.time}Z` }),
  journald: (p, line) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${Date.parse(`${p.date}T${p.time}Z`)}000`, MESSAGE: line }),
}

const applications = {
  log4j: (p) => [`[${p.date} ${p.time},000] ERROR ${MESSAGE}`],
  'no level': (p) => [`${p.date} ${p.time},000 ${MESSAGE}`],
  'level first': (p) => [`ERROR [${p.date} ${p.time},000] ${MESSAGE}`],
  Tomcat: (p) => [`${p.day}-${MONTHS[p.month - 1]}-${p.year} ${p.time}.000 SEVERE ${MESSAGE}`],
  JSON: (p) => [JSON.stringify({ '@timestamp': `${p.date}T${p.time}.000Z`, message: MESSAGE })],
  librdkafka: (_, ms) => [`%3|${ms / 1000}.000|FAIL|rdkafka#producer-1| Local: Message timed out`],
  'a stack trace': (p) => [`${p.date} ${p.time},000 ERROR Send failed`, `a.TimeoutException: ${MESSAGE}`],
}

test.each(Object.entries(collectors))('the time of the application counts, and not that of %s', (_, collect) => {
  const cases = fc.tuple(fc.integer({ min: 1.7e9, max: 1.8e9 }), fc.nat(4000))
  for (const [name, write] of Object.entries(applications))
    fc.assert(
      fc.property(cases, ([seconds, delay]) => {
        const ms = 1000 * seconds
        const lines = write(partsOf(ms), ms).map((line) => collect(partsOf(ms + 1000 * delay), line))
        expect(
          readLog(lines.join('\n')).entries.map(({ at }) => at),
          name,
        ).toEqual([ms])
      }),
      { numRuns: sampledRuns(20) },
    )
})

test.each([
  `09:16:12 ERROR Batch of 09:00:00 failed: ${MESSAGE}`,
  `09:16:12 ERROR batch: 09:00:00 ${MESSAGE}`,
  `09:16:12 Batch of 09:00:00 failed: ${MESSAGE}`,
  `09:16:12 ERROR {"timestamp":"2025-03-04T09:00:00Z"} ${MESSAGE}`,
  `09:16:12 Cannot send {"timestamp":"2025-03-04T09:00:00Z"} ${MESSAGE}`,
  `{"message":"Batch of 09:00:00 failed: ${MESSAGE}","time":"09:16:12"}`,
])('a time within a message does not count: %s', (line) => expect(readLog(line).occurrences[0].first).toBe('09:16:12'))
