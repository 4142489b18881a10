// How each release gets its first metadata. The one-way latency is 1 ms.

import { describe, expect, test } from 'vitest'
import { clientReleases } from '../../../src/base/kafka/releases.ts'
import { defaultBrokerNode } from '../../../src/base/scenario/declared/nodes.ts'
import type { Workload } from '../../../src/base/scenario/scenario.ts'
import { clientBehaviorOf } from '../../../src/labs/shared/client/behavior/resolveConnections.ts'
import { CONNECT, METADATA } from '../../../src/simulation/client/trace/events.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { eventTexts, traceOf } from '../../support/run.ts'

describe.each<Workload>([
  { kind: 'send' },
  { kind: 'refresh' },
  { kind: 'busy', node: 0 },
  { kind: 'produce', partitions: 1, topicKnown: false, calls: [{ at: 0, what: 'send' }] },
])('on a healthy cluster with the workload $kind', (workload) => {
  test.each(clientReleases)('$id gets metadata at once', ({ id }) => {
    const trace = traceOf(clientScenario(3, 1000, [[id]], { workload }))
    const update = eventTexts(trace, [METADATA], 1).find((text) => text.endsWith('updated'))
    // Before 0.10.2, the client waits for retry.backoff.ms before it connects, and again before it sends the request.
    const backoffs = clientBehaviorOf({ kafka: id }).procedure === 'poll before 0.10.2' ? 200 : 0
    expect(Number(update?.split(' ')[0])).toBeLessThanOrEqual(backoffs + 15)
  })
})

describe.each<Workload>([{ kind: 'send' }, { kind: 'consumer', known: false }, { kind: 'admin', known: false }])(
  'a name with 3 addresses and the workload $kind',
  (workload) => {
    test.each([
      ['2.0', 1],
      ['2.5', 1],
      ['2.6', 3],
    ])('%s tries %i of them', (kafka, count) => {
      const nodes = [{ ...defaultBrokerNode(1), addresses: 3 }]
      const trace = traceOf(clientScenario(1, 2000, [[kafka]], { nodes, workload, faults: [fault(1, 'refuse')] }))
      expect(new Set(eventTexts(trace, [CONNECT], 1).map((text) => text.split(' ').at(-1))).size).toBe(count)
    })
  },
)
