// A log that is written from a run never has the fault of that run excluded.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { connectionAttemptsIn } from '../../../src/labs/shared/client/results/connectionAttempts.ts'
import { weighEvidence } from '../../../src/tools/diagnose/evidence.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/propertySeed.ts'

const faults = {
  'broker-paused': (at) => ({ kind: 'pause', at, until: at + 200_000 }),
  'broker-down': (at) => ({ kind: 'refuse', at }),
  firewall: (at) => ({ kind: 'black hole', at }),
  'idle-dropped': () => ({ kind: 'drop idle', at: 0, idleFor: 60_000 }),
}

const linesOf = {
  'request timeout': [
    'Disconnecting from node 1 due to request timeout.',
    'Got error produce response with correlation id 9 on topic-partition t-0, retrying (2147483646 attempts left). Error: REQUEST_TIMED_OUT. Error Message: Disconnected from node 1 due to timeout',
  ],
  'setup timeout': ['Disconnecting from node 1 due to socket connection setup timeout. The timeout value is LIMIT ms.'],
  refused: [
    'Node 1 disconnected.',
    'Connection to node 1 (k/10.0.0.1:9092) could not be established. Node may not be available.',
  ],
}

function logOf(trace, timeout): string {
  const record = (at, text) => `${new Date(Date.UTC(2025, 2, 4, 23, 58) + at).toISOString()} INFO ${text}`
  const ends = connectionAttemptsIn(trace, trace.eventCount).flatMap(({ end, endAt, setupTimeout }) =>
    (linesOf[end] ?? []).map((line) => record(endAt, `[Producer clientId=p] ${line.replace('LIMIT', setupTimeout)}`)),
  )
  return [
    record(0, `ProducerConfig values: \n\tclient.id = p\n\trequest.timeout.ms = ${timeout}\n`),
    record(0, 'Kafka version: 3.9.1'),
    ...ends,
  ].join('\n')
}

test.for(Object.keys(faults))('the cause %s is never excluded', (cause) => {
  const gaps = fc.integer({ min: cause === 'idle-dropped' ? 62_000 : 1000, max: 200_000 })
  const law = fc.property(gaps, fc.integer({ min: 100, max: 40_000 }), fc.nat(999), (gap, timeout, seed) => {
    const workload = { kind: 'produce', calls: [{ what: 'send', at: 0, count: 5, every: gap }] }
    const world = { nodes: 1, workload, faults: [{ node: 0, ...faults[cause](gap - 1) }] }
    const variants = [{ kafka: '3.9', config: { 'request.timeout.ms': timeout } }]
    const { scenario } = fromValue({ lab: 'requests', seed, until: 5 * gap + 100_000, world, variants })
    const log = readLog(logOf(runOf(scenario).traces[0], timeout))
    expect(log.occurrences).not.toEqual([])
    expect(weighEvidence(log).scoreOf(cause)).toBeGreaterThanOrEqual(0)
  })
  fc.assert(law, { numRuns: sampledRuns(40) })
})
