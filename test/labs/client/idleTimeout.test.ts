import { expect, test } from 'vitest'
import type { Scenario, World } from '../../../src/base/scenario/scenario.ts'
import { variant, world } from '../../../src/labs/client/presets/world.ts'
import { produceWorkload, produceWorld, sendAt } from '../../../src/labs/client/requests/presets/parts.ts'
import { CLOSE } from '../../../src/simulation/client/trace/events.ts'
import { eventTexts, traceOf } from '../../support/run.ts'

const scenarioOf = (world: World, kafka: string, idle: number | undefined, until: number): Scenario => ({
  v: 1,
  lab: world.workload.kind === 'produce' ? 'requests' : 'client',
  title: '',
  seed: 1,
  until,
  world: { ...world, latency: 0, selectOvershootMs: 0 },
  variants: [variant('A', kafka, idle === undefined ? {} : { 'connections.max.idle.ms': idle })],
})

const sending = (...times: number[]): World => produceWorld(1, produceWorkload(times.map((at) => sendAt(at))), [])
const stalled = world(1, 0, { faults: [{ at: 0, kind: 'stall', node: 0, on: true }] })
const twoLeaders = produceWorld(2, produceWorkload([sendAt(), sendAt()], { partitions: 2 }), [])

test.for<[string, Scenario, number[]]>([
  ['only a poll that returns closes an idle connection', scenarioOf(sending(0), '3.9', 1000, 40_000), [30_000]],
  ['a send() wakes the poll, which closes it first', scenarioOf(sending(0, 1001), '3.9', 1000, 2000), [1001]],
  ['exactly the timeout is not too long', scenarioOf(sending(0, 1000), '3.9', 1000, 2000), []],
  ['each request restarts the timer', scenarioOf(sending(0, 900, 1800), '3.9', 1000, 2000), []],
  ['a poll closes only 1 connection', scenarioOf(twoLeaders, '3.9', 1000, 30_000), [30_000]],
  ['it ends a stalled handshake', scenarioOf(stalled, '2.7', 45_000, 70_000), [60_000]],
  ['it ends a connection attempt', scenarioOf(world(1, 1), '2.6', 1000, 1500), [1050]],
  ['a negative value disables it', scenarioOf(stalled, '2.7', -1, 600_000), []],
  ['the default is 9 min', scenarioOf(stalled, '2.7', undefined, 600_000), [570_000]],
  ['0.8.2 has none', scenarioOf(sending(0, 550_000), '0.8.2', undefined, 600_000), []],
])('connections.max.idle.ms: %s', ([, scenario, closedAt]) => {
  const trace = traceOf(scenario)
  expect(eventTexts(trace, [CLOSE]).map((text) => Number.parseInt(text, 10))).toEqual(closedAt)
})

test.each(['0.9', '2.6', '4.4'])('in %s, writing out the default changes nothing', (kafka) => {
  const [implicit, explicit] = [undefined, 540_000].map((idle) => traceOf(scenarioOf(stalled, kafka, idle, 600_000)))
  expect(implicit.digest).toBe(explicit.digest)
})
