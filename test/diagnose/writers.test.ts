import { expect, test } from 'vitest'
import { diagnosisOf } from '../../src/analysis/diagnose/diagnosis.ts'
import { readLog } from '../../src/analysis/diagnose/readLog.ts'

test.each([
  ['a', 2000],
  ['b', undefined],
])('client %s gets the request timeout %s from a line of client a', (id, expected) => {
  const { matches } = diagnosisOf(
    readLog(`INFO [Producer clientId=a] Cancelled in-flight PRODUCE request with correlation id 4 due to node 0 being disconnected (elapsed time since creation: 2003ms, elapsed time since send: 2003ms, request timeout: 2000ms)
INFO [Producer clientId=${id}] Disconnecting from node 0 due to request timeout.`),
  )
  expect(matches.find(({ line }) => line === 2).values['request.timeout.ms']?.likely).toBe(expected)
})

test.each(['kafka:\n  tls: false\n  port: 9092', 'cat > kafka.properties << EOF\nacks=all\nEOF'])(
  'no client has written %j',
  (text) => {
    expect(readLog(text).occurrences).toEqual([])
  },
)
