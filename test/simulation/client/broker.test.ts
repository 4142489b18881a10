// A broker serves the requests of a connection one at a time. Each takes 1 s here, and the latency is 1 ms. The
// connection is ready at 1004 ms, so the first PRODUCE arrives at 1005 ms.

import { expect, test } from 'vitest'
import { eventsOfKind, type Trace, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { run } from '../../../src/entry/library/index.ts'
import { variant } from '../../../src/labs/client/presets/world.ts'
import { produceWorkload, produceWorld } from '../../../src/labs/client/requests/presets/parts.ts'
import { recordIntervalsOf } from '../../../src/labs/shared/client/results/recordIntervals.ts'
import { DROPPED, REACHED } from '../../../src/simulation/client/trace/events.ts'
import { APPENDED } from '../../../src/simulation/client/trace/producerEvents.ts'
import { fault } from '../../support/client/scenario.ts'
import { traceOf } from '../../support/run.ts'

type Settings = { readonly [key: string]: number | string | boolean }

function scenarioOf(settings: Settings = {}, faults: readonly Fault[] = [], brokers = 1): Scenario {
  const workload = produceWorkload([{ at: 0, what: 'send', count: 5 }], { recordsPerBatch: 1, partitions: brokers })
  return {
    v: 1,
    lab: 'requests',
    title: '',
    seed: 1,
    until: 20_000,
    world: { ...produceWorld(brokers, workload, faults), latency: 1, service: 1000 },
    variants: [variant('A', '3.9', { retries: 0, 'enable.idempotence': false, ...settings })],
  }
}

const timesOf = (trace: Trace, kind: number): number[] => eventsOfKind(trace, kind).map((event) => timeOf(trace, event))

const ALL = [1005, 2005, 3005, 4005, 5005]
/** The client closes the connection at 3006 ms, while the broker works on the third request. */
const IMPATIENT = { 'request.timeout.ms': 1500 }

test.each<[string, Scenario, number[]]>([
  ['a request waits for the previous response', scenarioOf(), ALL],
  ['with acks=0, it waits for the previous request', scenarioOf({ acks: '0' }), ALL],
  ['connections do not delay each other', scenarioOf({}, [], 2), [1005, 1005, 2005, 2005, 3005]],
  ['a pause delays all that wait', scenarioOf({}, [fault(1, 'pause', 2500, 4500)]), [1005, 2005, 5005, 6005, 7005]],
  ['a broker that stops loses those that wait', scenarioOf({}, [fault(1, 'stop', 2500, 2600)]), [1005, 2005]],
  ['so does one that stops responding', scenarioOf({}, [fault(1, 'mute', 2500)]), [1005, 2005]],
  ['a firewall does not remove them', scenarioOf({}, [fault(1, 'forget connections', 2500)]), ALL],
  ['after a close, the broker continues until a send fails', scenarioOf(IMPATIENT), [1005, 2005, 3005, 4005]],
  ['no send fails if the RST is lost', scenarioOf(IMPATIENT, [fault(1, 'black hole', 2400)]), ALL],
])('%s', (_, scenario, appendedAt) => {
  expect(timesOf(traceOf(scenario), APPENDED)).toEqual(appendedAt)
})

test.each([0, 1000])(
  'with acks=0, a broker that needs %i ms closes the connection at a record that it rejects',
  (service) => {
    const scenario = scenarioOf({ acks: '0' }, [fault(1, 'answer error', 0)])
    const trace = traceOf({ ...scenario, world: { ...scenario.world, service } })
    const [dropped] = eventsOfKind(trace, DROPPED)
    expect(wordAt(trace, dropped, 'error')).toBe('EOF')
    const rejected = eventsOfKind(trace, REACHED).find((event) => wordAt(trace, event, 'api') === 'PRODUCE')
    expect(timeOf(trace, dropped) - timeOf(trace, rejected ?? 0)).toBe(service + 1)
  },
)

test('an automatic run lasts until the broker has written what waits', () => {
  const [{ measures }] = run({ ...scenarioOf({ acks: '0' }), until: 'auto' }).variants
  expect(measures.unwritten?.value).toBe(0)
})

test('the wait at the broker is neither its service time nor latency', () => {
  const inFlight = recordIntervalsOf(traceOf(scenarioOf()), 4).filter(({ what }) => what === 'in flight')
  expect(inFlight.map(({ from, to, rule }) => [rule.id, to - from])).toEqual([
    ['latency', 1],
    ['one-request-at-a-time', 4000],
    ['service', 1001],
  ])
})
