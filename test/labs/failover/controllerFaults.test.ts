import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { FAULT } from '../../../src/base/core/trace/eventKinds.ts'
import { eventsOfKind, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import { describeFault } from '../../../src/base/scenario/faultTexts.ts'
import { realFailover } from '../../../src/entry/cli/confirm/failover.ts'
import { listRealRunObstacles } from '../../../src/entry/cli/confirm/obstacles.ts'
import { fromLink, toLink } from '../../../src/entry/library/index.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { controllerStatesOf } from '../../../src/labs/failover/results/controllerStates.ts'
import { progressOf } from '../../../src/labs/failover/results/readings.ts'
import { failoverInputs } from '../../../src/labs/failover/scenario/inputs.ts'
import { simulateFailover } from '../../../src/simulation/cluster/simulation.ts'
import { QUORUM, SESSION } from '../../../src/simulation/cluster/trace/events.ts'
import { causesOf } from '../../support/results.ts'
import '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { fault, read, run } from './run.ts'

const ELECTION = { electionTime: 2000, electionSpread: 0 }
const kill = (fields = {}) => ({ kind: 'kill controller', at: 5000, ...fields })
const cut = (fields = {}) => ({ kind: 'cut controller', at: 5000, ...fields })
const scenarioOf = (setup) => read(setup).scenario

// biome-ignore format: a case is one line.
test.each([
  ['the active one is killed', {}, [kill()], '5000 election, 7000 controller 2'],
  ['another one is active at the start', { activeController: 3 }, [kill()], '5000 election, 7000 controller 1'],
  ['a standby is killed', {}, [kill({ controller: 2 })], ''],
  ['the active one is back before the election', {}, [cut({ until: 6000 })], '5000 election, 6000 controller 1'],
  ['2 are killed, and 1 restarts', {}, [kill({ until: 20_000 }), kill({ controller: 3 })], '5000 no majority, 23000 election, 25000 controller 1'],
  ['a combined node is cut off', { combinedNodes: true, activeController: 2 }, [cut()], '5000 election, 7000 on broker 1'],
])('the controllers if %s', (_, workload, faults, expected) => {
  const states = controllerStatesOf(run({ workload: { ...ELECTION, ...workload }, faults }))
  expect(states.slice(1).map(({ at, label }) => `${at} ${label}`).join(', ')).toBe(expected)
})

test('writes continue without a controller', () => {
  const { outages, values } = run({ faults: [kill()] })
  expect([outages.length, values.expired]).toEqual([0, 0])
})

test('a broker that is killed with the controller is fenced a whole session after the election', () => {
  const { sessions, trace } = run({ workload: ELECTION, faults: [fault('kill', 0, 5000), kill()] })
  expect(sessions('fenced')).toEqual([16_001])
  expect(eventsOfKind(trace, FAULT).map((event) => subjectAt(trace, event).kind)).toEqual(['broker', 'controller'])
  const fencing = eventsOfKind(trace, SESSION).find((event) => timeOf(trace, event) === 16_001)
  expect(causesOf(trace, fencing).map(({ text }) => text)).toContainEqual(expect.stringMatching(/active/))
})

test.each([
  [kill({ controller: 2, until: 20_000 }), fault('kill', 1, 5000, 20_000)],
  [cut(), fault('black hole', 0, 5000)],
])('with combined nodes, %o is the fault of that node', (ofController, ofBroker) => {
  const [a, b] = [ofController, ofBroker].map((each) => run({ workload: { combinedNodes: true }, faults: [each] }))
  expect(a.trace.digest).toBe(b.trace.digest)
})

test.each([false, true])('with ZooKeeper and combinedNodes=%s, the fault changes nothing', (combinedNodes) => {
  const [a, b] = [[kill()], []].map((faults) => run({ kafka: '2.8', workload: { combinedNodes }, faults }))
  expect(a.trace.digest).toBe(b.trace.digest)
})

// biome-ignore format: a case is one line.
test.each([
  [{ kafka: '2.8', faults: [kill()] }, 'a cluster with ZooKeeper has no KRaft controllers'],
  [{ nodes: 2, workload: { combinedNodes: true, replicas: 2 }, faults: [kill({ controller: 2 })] }, 'controller 2 does not exist'],
  [{ faults: [kill({ controller: 1, at: 1000 }), cut()] }, 'controller 1 is already down at 5 s'],
  [{ workload: { combinedNodes: true }, faults: [fault('kill', 0, 1000), kill({ at: 5000 })] }, 'controller 1 is already down at 5 s'],
  // The host of the killed broker refuses connections until it is cut off.
  [{ workload: { combinedNodes: true }, faults: [fault('kill', 0, 1000), cut()] }, undefined],
  [{ faults: [kill({ controller: 2, at: 1000 }), cut()] }, undefined],
  [{ faults: [kill(), kill()] }, 'controller 1 is already down at 5 s'],
  [{ faults: [kill(), cut()] }, 'controller 1 is already down at 5 s'],
  [{ faults: [cut(), kill()] }, 'controller 1 is already down at 5 s'],
  [{ faults: [cut({ at: 1000 }), cut({ controller: 1 })] }, 'controller 1 is already offline at 5 s'],
  [{ workload: { combinedNodes: true, activeController: 2 }, faults: [kill({ controller: 2 }), kill()] }, 'controller 2 is already down at 5 s'],
  [{ faults: [kill(), kill({ controller: 2 })] }, undefined],
])('why a fault has no effect, case %#', (setup, because) =>
  expect(model.faultRemarks(scenarioOf(setup)).at(-1)?.noEffect?.because).toBe(because))

test('faults of the same controller in different variants do not hide each other', () => {
  const shared = scenarioOf({ faults: [kill(), cut({ on: false })] })
  const [variant] = shared.variants
  const swapped = {
    ...variant,
    world: {
      faults: [
        [0, false],
        [1, true],
      ],
    },
  }
  expect(model.faultRemarks({ ...shared, variants: [variant, swapped] })).toEqual([])
})

test('of two equal faults, only the second has no effect', () =>
  expect(model.faultRemarks(scenarioOf({ faults: [kill(), kill()] })).map(({ fault }) => fault)).toEqual([1]))

test.each([[kill({ at: 1000 })], [kill({ at: 1000, until: 2000 })]])(
  'a second fault without a number says that it does not follow the election: %o',
  (first) =>
    expect(model.faultRemarks(scenarioOf({ faults: [first, cut()] })).at(-1)?.text).toContain(
      'A fault without a number hits controller 1, even if another controller is active by then.',
    ),
)

test('the fault of a controller that is said to have no effect changes no result', () => {
  const anyFault = fc.record({
    kind: fc.constantFrom('kill controller', 'cut controller'),
    controller: fc.constantFrom(undefined, 1, 2),
    at: fc.constantFrom(3000, 5000),
    until: fc.constantFrom(undefined, 8000, 20_000),
  })
  fc.assert(
    fc.property(fc.array(anyFault, { minLength: 2, maxLength: 3 }), fc.boolean(), (ofControllers, combinedNodes) => {
      const faults = JSON.parse(JSON.stringify([fault('kill', 2, 6000), ...ofControllers]))
      const workload = { ...ELECTION, combinedNodes, partitions: 3, recordEvery: 1000 }
      const withAll = run({ workload, faults })
      const idle = model.faultRemarks(withAll.scenario).filter(({ noEffect }) => noEffect)
      const others = faults.filter((_, index) => !idle.some((remark) => remark.fault === index))
      expect(run({ workload, faults: others }).values).toEqual(withAll.values)
    }),
    { numRuns: sampledRuns(100), endOnFailure: true },
  )
})

test('a fault names its controller, and makes the election an input', () => {
  const scenario = scenarioOf({ faults: [kill(), cut({ controller: 2, until: 9000 })] })
  const { faults, nodes } = scenario.world
  expect(faults.map((each) => describeFault(each, nodes, 'failover'))).toEqual([
    'the initially active controller is killed at 5 s',
    'controller 2 is offline from 5 s to 9 s',
  ])
  expect(failoverInputs(scenario).map(({ id }) => id)).toEqual(
    expect.arrayContaining(['activeController', 'electionTime']),
  )
  expect(read({ faults: [kill({ controller: 6 })] }).problems[0].path).toBe('world.faults.0.controller')
})

test('a real run kills a separate controller, but cannot drop its packets', () => {
  const [killed, cutOff] = [kill({ until: 9000 }), cut()].map((each) => {
    const scenario = scenarioOf({ latency: 1, service: 1, workload: { activeController: 2 }, faults: [each] })
    const plan = realFailover.planOf(scenario, 0, 30_000)
    return { plan, obstacles: listRealRunObstacles(scenario, 0, realFailover, plan, '4.4.0') }
  })
  expect(killed.plan.controllers).toEqual({ count: 3, active: 1, areCombined: false })
  expect(killed.plan.steps).toEqual([
    { at: 5000, process: 'controller-1', does: 'SIGKILL' },
    { at: 9000, process: 'controller-1', does: 'start' },
  ])
  expect(killed.obstacles).toEqual([])
  expect(cutOff.obstacles).toEqual([
    expect.stringContaining('"the initially active controller is offline from 5 s" needs root'),
  ])
})

test('a run ends early only after the fault of a controller', () => {
  const scenario = scenarioOf({ until: 300_000, faults: [kill({ at: 60_000 })] })
  const input = model.compile(scenario, 0)
  const { trace } = runToEnd(simulateFailover(input, scenario.until, true))
  expect(eventsOfKind(trace, QUORUM)).toHaveLength(2)
  expect(timeOf(trace, trace.eventCount - 1)).toBeLessThan(80_000)
})

test('a run without a majority says why its result is not final', () =>
  expect(progressOf(run({ faults: [kill(), kill({ controller: 2 })] }), 5000)).toMatchObject({
    ongoing: 'the controllers still have no majority',
  }))

test('a link keeps the controller', () => {
  const scenario = scenarioOf({ faults: [kill(), cut({ controller: 3, until: 9000 })] })
  expect(fromLink(toLink(scenario)).world.faults).toEqual(scenario.world.faults)
})

const onlyNode = (fields) => ({ nodes: 1, workload: { replicas: 1, combinedNodes: true }, until: 90_000, ...fields })

// Real nodes of 3.7.2 did so after 11 of 11 freezes of 12 s or 40 s, and those of 4.4.0 after 8 of 11.
test.each(['pause', 'black hole', 'isolate'])('the only node fences itself only after a long freeze: %s', (kind) => {
  const lengths = fc.oneof(fc.integer({ min: 100, max: 6900 }), fc.integer({ min: 9100, max: 60_000 }))
  const releases = fc.constantFrom('3.7', '4.1', '4.4')
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 1000 }), releases, lengths, (seed, kafka, length) => {
      const until = 6000 + length
      const { sessions } = run(onlyNode({ seed, kafka, faults: [fault(kind, 0, 6000, until)] }))
      // A node that only loses its network still reaches its own controller.
      const expected = kind === 'pause' && length > 9000 ? [until] : []
      expect([sessions('fenced'), sessions('unfenced')]).toEqual([expected, expected])
    }),
    { numRuns: sampledRuns(60), endOnFailure: true },
  )
})

test.each([
  ['is offline for 12 s', 3, cut({ until: 17_000 })],
  ['is offline for 5 s', 0, cut({ until: 10_000 })],
  ['restarts', 0, kill({ until: 25_000 })],
])('if the only controller %s, %i sessions expire', (_, expired, ofController) => {
  for (const kafka of ['3.7', '4.4'])
    expect(run({ kafka, workload: { controllers: 1 }, faults: [ofController] }).values.expired).toBe(expired)
})
