import { expect, test } from 'vitest'
import { armedByOf, eventsOfKind, hasRule, timeOf } from '../../../src/base/core/trace/trace.ts'
import * as library from '../../../src/entry/library/index.ts'
import { HEARTBEAT_EXPIRED, PROCESS } from '../../../src/simulation/cluster/trace/events.ts'
import { SHUTDOWN_TIMEOUT } from '../../../src/simulation/cluster/trace/rules.ts'
import { reasonsOfTrace } from '../../support/reasons.ts'
import { sampledRuns } from '../../support/sample.ts'
import { expectTimerLaws } from '../../support/timerLaws.ts'
import { dice, seeds } from './random.ts'
import { fault, run } from './run.ts'

const SESSION = 'broker.session.timeout.ms'
const cut = { kind: 'cut controller', at: 5000 }

const waitsIn = ({ trace }) =>
  eventsOfKind(trace, HEARTBEAT_EXPIRED).map((event) => timeOf(trace, event) - timeOf(trace, armedByOf(trace, event)))
const expiriesOf = (scenario, id) =>
  expectTimerLaws(scenario).groups[0].periods.filter(({ timer, end }) => timer === id && end === 'expired')

test.each(seeds(sampledRuns(20)))(
  'seed %i: a heartbeat to a silent controller waits for the timeout of its release',
  (seed) => {
    const { below, pick } = dice(seed)
    const [half, interval] = [3000 + below(40_000), 500 + below(2000)]
    const [kafka, timeout] = pick([
      ['3.3.1', 30_000],
      ...['3.3.2', '3.9.1', '4.0.0'].map((each) => [each, Math.min(half, 30_000)]),
      ...['3.9.2', '4.0.1', '4.4'].map((each) => [each, interval]),
    ])
    const config = { broker: { [SESSION]: 2 * half, 'broker.heartbeat.interval.ms': interval } }
    const result = run({ seed, kafka, config, workload: { recordEvery: 1000 }, faults: [cut] })
    expect(new Set(waitsIn(result))).toEqual(new Set([timeout]))
    expect(expiriesOf(result.scenario, 'broker-heartbeat')).toHaveLength(waitsIn(result).length)
  },
)

test.each([
  ['4.0.0', 'cut controller', 60_000, 3],
  // Before 4.0, the first heartbeat starts the check of the other sessions.
  ['3.9.1', 'cut controller', 60_000, 2],
  ['3.9.1', 'cut controller', 9000, 0],
  ['3.9.1', 'kill controller', 60_000, 0],
  ['3.9.2', 'cut controller', 60_000, 0],
])('in %s, "%s" with a session of %i ms on the brokers fences %i of them', (kafka, kind, session, fenced) => {
  const { values, sessions } = run({ kafka, config: { broker: { [SESSION]: session } }, faults: [{ kind, at: 5000 }] })
  expect([values.expired, sessions('unfenced').length]).toEqual([fenced, fenced])
})

test.each(['expired', 'outage'])('the cause of "%s" is the session of the brokers', (measure) => {
  const result = run({ kafka: '4.0.0', config: { broker: { [SESSION]: 50_000 } }, faults: [cut] })
  expect(reasonsOfTrace(result, measure)[0].suspects).toContain(`broker.${SESSION}`)
})

test.each([
  [true, 10_000],
  [false, 4500],
])('with combinedNodes=%s, a session of 20 s on the controllers lets a heartbeat wait %i ms', (combinedNodes, wait) => {
  const config = { controller: { [SESSION]: 20_000 } }
  expect(waitsIn(run({ kafka: '3.8', config, workload: { combinedNodes }, faults: [cut] }))[0]).toBe(wait)
})

test.each(seeds(sampledRuns(10)))('seed %i: a controlled shutdown waits for a controller for at most 5 min', (seed) => {
  const { below, pick } = dice(seed)
  const [at, isBack] = [6000 + below(20_000), seed % 2 === 0]
  const kind = pick(['kill controller', 'cut controller'])
  const { trace, scenario } = run({
    seed,
    until: 340_000,
    kafka: pick(['3.3', '3.9.1', '4.4']),
    workload: { controllers: 1, recordEvery: 5000 },
    faults: [{ kind, at: 4000, ...(isBack && { until: at + below(250_000) }) }, fault('shut down', 0, at)],
  })
  const [, exit] = eventsOfKind(trace, PROCESS)
  expect(hasRule(trace, exit, SHUTDOWN_TIMEOUT)).toBe(!isBack)
  expect(expiriesOf(scenario, 'controlled-shutdown').map(({ endedAt }) => endedAt)).toEqual(
    isBack ? [] : [at + 300_000],
  )
})

test('an automatic run lasts until the shutdown has timed out', () => {
  const faults = [{ kind: 'kill controller', at: 4000 }, fault('shut down', 0, 15_000)]
  const world = { faults, workload: { controllers: 1, recordEvery: 2000 } }
  expect(library.run({ lab: 'failover', until: 'auto', world }).variants[0].measures.outage.value).toBeGreaterThan(
    60_000,
  )
})
