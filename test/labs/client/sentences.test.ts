// The sentence for each event of a run.

import { describe, expect, test } from 'vitest'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { brokerFaults } from '../../../src/labs/shared/client/faults.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { sentence } from '../../support/results.ts'
import { presetScenario, traceOf } from '../../support/run.ts'

const sentences = (scenario: Scenario): string[] => {
  const trace = traceOf(scenario)
  return Array.from({ length: trace.eventCount }, (_, event) => sentence(trace, event))
}

/** A 3.9 client requests metadata from one broker that has this fault. */
const meets = (each: Fault, until = 20_000): Scenario =>
  clientScenario(1, until, [['3.9', { 'request.timeout.ms': 5_000 }]], { faults: [each] })

describe('every event has a sentence', () => {
  test.each(Object.keys(brokerFaults))('during and after the fault %s', (kind) => {
    const ends = kind === 'forget connections' ? {} : { until: 15_000 }
    for (const each of sentences(meets({ ...fault(1, kind, 1), ...ends })))
      expect(each).toMatch(/^([A-Z]|send\(\)).*[^.]\.$/)
  })
})

test('the retry backoff of a consumer is that of a call, not of a batch', () => {
  const draws = sentences(presetScenario('no-coordinator')).filter((each) => each.startsWith('The retry backoff'))
  expect(draws[0]).toMatch(/^The retry backoff of a call is /)
})

describe('TCP and kernel events', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string]>([
    ['ARP gets no response', meets({ ...fault(1, 'unreachable'), by: 'ARP' }), 'The ARP requests for broker 1 get no response (EHOSTUNREACH).'],
    ['a router has no route', meets({ ...fault(1, 'unreachable'), by: 'ICMP net' }), 'An ICMP error reports that broker 1 is unreachable (ENETUNREACH).'],
    ['a firewall rejects', meets({ ...fault(1, 'unreachable'), by: 'ICMP port' }), 'An ICMP error reports that broker 1 is unreachable (ECONNREFUSED).'],
    ['a full backlog', meets(fault(1, 'backlog full')), 'The first SYN to broker 1 is ignored because the listen backlog is full. The kernel’s next SYN is due at 1000 ms.'],
    ['a request that is lost once', meets(fault(1, 'lose message')), 'TCP retransmission 1 of API_VERSIONS request 0 to broker 1 gets through.'],
    ['a response that is lost once', meets({ ...fault(1, 'lose message'), message: 'answer' }), 'TCP retransmission 1 of the response from broker 1 to API_VERSIONS request 0 gets through.'],
  ])('%s', (_, scenario, says) => expect(sentences(scenario)).toContain(says))

  test('a dropped request is retransmitted until the kernel times out', () => {
    const silent = { ...fault(1, 'black hole', 3), on: true }
    const patient = clientScenario(1, 60_000, [['3.9', { 'request.timeout.ms': 60_000 }]], { faults: [silent] })
    const kernel = { release: '6.5', synRetries: 6, linearTimeouts: 4, dataRetries: 3 } as const
    const texts = sentences({ ...patient, world: { ...patient.world, kernel } })
    const again = texts.filter((each) => each.includes('TCP retransmission'))
    expect(again.length).toBeGreaterThan(1)
    expect(again[0]).toMatch(
      /^TCP retransmission 1 of .+ is lost\. The retransmission timer expires again at \d+ ms\.$/,
    )
    expect(texts).toContain(
      'The kernel gives up on the connection to broker 1 (ETIMEDOUT). It sent the data again, but never got an acknowledgment.',
    )
  })
})
