import { describe, expect, test } from 'vitest'
import { armedByOf, eventsOfKind, fieldOf, hasRule, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { engine } from '../../../src/labs/failover/engine.ts'
import { PROCESS, QUORUM, SESSION } from '../../../src/simulation/cluster/trace/events.ts'
import { CONTROLLER_ELECTED, RENEWED_SESSION } from '../../../src/simulation/cluster/trace/rules.ts'
import { fault, run } from '../../labs/failover/run.ts'

const MIN_ISR = { 'min.insync.replicas': 2 }
const ALL = { ...MIN_ISR, acks: 'all' }
const zookeeper = { kafka: '3.9', knobs: { mode: 'ZooKeeper' } }
const kill = fault('kill', 0, 10_000)

describe('the time from the last contact until a killed broker is fenced', () => {
  test.each([
    ['3.9 fences when the session ends', { kafka: '3.9' }, 9001, 9001],
    ['4.0 fences at the next of 8 checks', { kafka: '4.0' }, 9001, 10_125],
    ['ZooKeeper ends a session at the next tick', zookeeper, 18_001, 20_000],
    [
      'ZooKeeper allows no less than 2 ticks',
      { ...zookeeper, config: { 'zookeeper.session.timeout.ms': 100 } },
      4001,
      6000,
    ],
    [
      'ZooKeeper allows no more than 20 ticks',
      { ...zookeeper, config: { 'zookeeper.session.timeout.ms': 90_000 } },
      40_001,
      42_000,
    ],
    [
      'KRaft ignores the ZooKeeper session',
      { kafka: '3.9', config: { 'zookeeper.session.timeout.ms': 5000 } },
      9001,
      9001,
    ],
    [
      'the value of a broker does not count',
      { kafka: '3.9', config: { broker: { 'broker.session.timeout.ms': 3000 } } },
      9001,
      9001,
    ],
    [
      'that of the controller does',
      { kafka: '3.9', config: { controller: { 'broker.session.timeout.ms': 3000 } } },
      3001,
      3001,
    ],
  ])('%s', (_, setup, least, most) => {
    for (const seed of [1, 2, 3]) {
      const { trace } = run({ ...setup, seed, faults: [kill] })
      const [event] = eventsOfKind(trace, SESSION)
      const silence = timeOf(trace, event) - timeOf(trace, armedByOf(trace, event))
      expect(silence).toBeGreaterThanOrEqual(least)
      expect(silence).toBeLessThanOrEqual(most)
    }
  })
})

describe('the outage', () => {
  test.each([
    ['a healthy cluster has none', { faults: [] }, 0, 20],
    ['a controlled shutdown causes almost none', { faults: [fault('shut down', 0, 10_000)] }, 0, 500],
    ['so does one with ZooKeeper', { ...zookeeper, faults: [fault('shut down', 0, 10_000)] }, 0, 500],
    ['a restart is a controlled shutdown', { faults: [fault('restart', 0, 10_000)] }, 0, 500],
    [
      'a rolling restart of 3 replicas causes almost none if all brokers learn of it together',
      { config: MIN_ISR, workload: { metadataSpread: 0 }, faults: [fault('rolling restart', 0, 5000)] },
      0,
      500,
    ],
    ['a killed leader costs its session', { faults: [kill] }, 7000, 11_500],
    ['a frozen leader costs the request timeout', { faults: [fault('pause', 0, 10_000)] }, 31_000, 31_500],
    ['so does a leader that drops all packets', { faults: [fault('black hole', 0, 10_000)] }, 31_000, 31_500],
    ['a short pause costs its length', { faults: [fault('pause', 0, 10_000, 14_000)] }, 3800, 4050],
    ['acks=1 ignores a killed follower', { config: { acks: 1 }, faults: [fault('kill', 1, 10_000)] }, 0, 20],
    [
      'a follower that cannot fetch costs up to 1.5 lag times',
      { faults: [fault('cut replication', 1, 10_000)] },
      29_500,
      45_100,
    ],
    ['a broker without a replica does not matter', { nodes: 5, faults: [fault('kill', 4, 10_000)] }, 0, 20],
    ['a cut link to the producer moves no leader', { faults: [fault('cut link', 0, 10_000)] }, 50_000, 50_000],
    [
      'too few replicas block writes until the follower is back',
      { workload: { replicas: 2, startupTime: 20_000 }, config: MIN_ISR, faults: [fault('kill', 1, 10_000, 11_000)] },
      21_000,
      24_000,
    ],
  ])('%s', (_, setup, least, most) => {
    const { values } = run(setup)
    expect(values.outage).toBeGreaterThanOrEqual(least)
    expect(values.outage).toBeLessThanOrEqual(most)
    expect(values).toMatchObject({ lost: 0, failed: 0, duplicates: 0 })
  })
})

describe('the loss of acknowledged records', () => {
  const twoFailures = { workload: { replicas: 2 }, faults: [fault('kill', 1, 5000, 30_000), fault('kill', 0, 25_000)] }
  const unclean = { 'unclean.leader.election.enable': true }
  test.each([
    [
      'a paused leader loses its backlog with acks=1',
      { config: { acks: 1 }, faults: [fault('pause', 0, 5000, 21_000)] },
      true,
    ],
    ['and nothing with acks=all', { faults: [fault('pause', 0, 5000, 21_000)] }, false],
    ['an unclean election loses what the winner has not fetched', { ...twoFailures, config: unclean }, true],
    ['a KRaft controller of 3.8 holds none', { ...twoFailures, kafka: '3.8', config: unclean }, false],
    [
      'ZooKeeper does',
      { ...twoFailures, kafka: '3.8', knobs: { mode: 'ZooKeeper' }, config: unclean, until: 90_000 },
      true,
    ],
    ['min.insync.replicas=2 prevents it', { ...twoFailures, config: { ...unclean, ...ALL } }, false],
    [
      'acks=0 loses what is sent to a host that is gone',
      { config: { acks: 0 }, faults: [fault('black hole', 0, 5000)] },
      true,
    ],
    ['and nothing in a healthy cluster', { config: { acks: 0 }, latency: 300 }, false],
  ])('%s', (_, setup, loses) => expect(run(setup).values.lost > 0).toBe(loses))

  test('an ELR election loses acks=1 records, and without ELR the partition stays offline', () => {
    const setup = { workload: { replicas: 2 }, faults: [fault('shut down', 1, 5000, 30_000), fault('kill', 0, 15_000)] }
    expect(run({ ...setup, config: { acks: 1, ...MIN_ISR } }).values.lost).toBeGreaterThan(40)
    const { readings } = run({ ...setup, config: { acks: 1, ...MIN_ISR, 'eligible.leader.replicas.version': 0 } })
    expect(readings).toMatchObject({ lost: { value: 0 }, leaderless: { atLeast: true } })
  })
})

test('a restarted broker registers only after its old session', () => {
  const { sessions } = run({ faults: [fault('kill', 0, 10_000, 10_100)] })
  expect(sessions('refused').length).toBeGreaterThan(0)
  expect(sessions('registered')[0]).toBeGreaterThanOrEqual(sessions('fenced')[0])
})

describe('a controller that becomes active', () => {
  const workload = { replicas: 1, combinedNodes: true }
  const restart = { nodes: 1, workload, faults: [fault('restart', 0, 10_000)] }
  /** From the last election to the registration. */
  function waitOf(setup) {
    const { trace, sessions } = run(setup)
    return (
      sessions('registered')[0] -
      timeOf(
        trace,
        eventsOfKind(trace, QUORUM).findLast((event) => hasRule(trace, event, CONTROLLER_ELECTED)),
      )
    )
  }

  test.each([
    ['3.9', false],
    ['4.0.0', true],
    ['4.0', true],
    ['4.1.0', false],
  ])('in %s, lets its own fenced broker wait for a session: %s', (kafka, waits) => {
    const wait = waitOf({ ...restart, kafka })
    if (waits) expect(wait).toBeGreaterThan(9000)
    else expect(wait).toBe(0)
  })

  test('in 4.0, also lets the fenced broker of another node wait', () => {
    const faults = [fault('kill', 3, 1000, 18_000), fault('restart', 0, 15_000)]
    const traceOf = (kafka) => run({ kafka, nodes: 4, workload, faults }).trace
    const isRenewed = (trace) =>
      eventsOfKind(trace, SESSION).some(
        (event) => hasRule(trace, event, RENEWED_SESSION) && fieldOf(trace, event, 'broker') === 3,
      )
    expect(['4.0', '4.1'].map(traceOf).map(isRenewed)).toEqual([true, false])
  })

  test('lets a killed broker wait in each release', () =>
    expect(waitOf({ ...restart, faults: [fault('kill', 0, 10_000, 30_000)] })).toBeGreaterThan(9000))

  test('needs no election if it is the only one', () =>
    expect(run({ ...restart, workload: { ...workload, electionTime: 20_000 } }).values).toEqual(run(restart).values))
})

test.each([{}, zookeeper])('a rolling restart has 1 broker out at a time: %j', (setup) => {
  const { trace } = run({
    ...setup,
    nodes: 5,
    workload: { partitions: 5 },
    until: 120_000,
    faults: [fault('rolling restart', 0, 5000)],
  })
  const states = eventsOfKind(trace, PROCESS).map((event) => wordAt(trace, event, 'state'))
  expect(states).toEqual(Array(5).fill(['stopping', 'down', 'starting', 'running']).flat())
})

test('a partition that never recovers is a result', () => {
  const { readings, trace, input } = run({ nodes: 1, until: 200_000, faults: [kill] })
  expect(readings).toMatchObject({
    outage: { value: 190_000, atLeast: true, severity: 'failure' },
    failed: { severity: 'failure' },
  })
  expect(engine.progress(trace, input, 10_000)).toMatchObject({ ongoing: 'writes are still blocked' })
})

test('a run has not settled while a killed broker still has its session', () => {
  const progressAt = (until) => {
    const { trace, input } = run({ until, config: { acks: 1 }, faults: [fault('kill', 1, 5000)] })
    return engine.progress(trace, input, 5000)
  }
  expect(progressAt(10_000)).toMatchObject({ ongoing: 'the cluster is still changing' })
  expect(progressAt(30_000)).toHaveProperty('settledAt')
})
