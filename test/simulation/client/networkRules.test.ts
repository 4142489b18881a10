// Rules of NetworkClient that need an exact coincidence, on a scripted network. A connection takes 1 ms, and a response
// takes 10 ms.

import { describe, expect, test } from 'vitest'
import { FOREVER, instant, ms } from '../../../src/base/core/time.ts'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import { parallelBroker } from '../../../src/entry/cli/replay/client/parallelBroker.ts'
import { compileConnections } from '../../../src/labs/shared/client/compile/compile.ts'
import { healthyCondition } from '../../../src/labs/shared/client/compile/hostConditions.ts'
import { absentConnection } from '../../../src/simulation/client/connection.ts'
import { type BehaviorId, clientBehaviors, networkBehaviors } from '../../../src/simulation/client/input/behavior.ts'
import type { Call, ClientWorld, HostCondition } from '../../../src/simulation/client/input/world.ts'
import { leastLoadedNode, type NodeSelectionContext } from '../../../src/simulation/client/leastLoadedNode.ts'
import { CLOSE, CONNECT, POLL, RECEIVE, SEND, STATE } from '../../../src/simulation/client/trace/events.ts'
import { clientScenario } from '../../support/client/scenario.ts'
import { eventTexts, run } from '../../support/run.ts'

const input = compileConnections(clientScenario(2, 900, [['3.9']], { workload: { kind: 'leader', node: 0 } }), 0)
const { config, metadata } = input.world

/** Runs a client with fresh metadata against 2 brokers in the same condition. */
function scripted(id: BehaviorId, change: Partial<ClientWorld>, broker: Partial<HostCondition> = {}): Trace {
  const condition = { ...healthyCondition(ms(0), ms(10)), connect: ms(1), ...broker }
  const world: ClientWorld = {
    ...input.world,
    behavior: networkBehaviors[id],
    scripted: parallelBroker,
    selectOvershoot: ms(0),
    caller: { pollTimeout: FOREVER, leader: undefined, maxBlock: undefined },
    hosts: input.world.hosts.map((host) => ({ ...host, conditions: [[condition]] })),
    ...change,
  }
  return run({ ...input, world }).trace
}

const timesOf = (trace: Trace, kind: number): number[] =>
  eventTexts(trace, [kind]).map((text) => Number.parseInt(text, 10))
const call = (at: number, what: 'ready' | 'close' | 'disconnect', node = 1): Call => ({ at: instant(at), what, node })
const send = (timeout: number): Call => ({ at: instant(0), what: 'send', node: 1, timeout: ms(timeout) })

describe.each(Object.keys(clientBehaviors) as BehaviorId[])('%s waits in the next poll', (id) => {
  test.each(['close', 'disconnect'] as const)('after %s() discards an unsent request', (what) => {
    const trace = scripted(id, { calls: [call(0, 'ready'), call(1, what)] })
    expect(timesOf(trace, SEND)).toEqual([1])
    expect(timesOf(trace, POLL)).toEqual([0, 1])
  })

  test('after a timeout discards an unread response', () => {
    const trace = scripted(id, { calls: [send(5), send(5)], until: instant(50) })
    expect(timesOf(trace, RECEIVE)).toEqual([11, 21])
    expect(timesOf(trace, CLOSE)).toEqual([21])
    expect(timesOf(trace, POLL).filter((at) => at === 21)).toHaveLength(1)
  })
})

test.each<[BehaviorId, number, number[]]>([
  ['current', 3, [1, 211]],
  ['current', 2, [1, 11, 221]],
  ['current', 1, [1, 11, 21]],
  ['client-2.3.1', 2, [1, 211]],
  ['client-2.3.1', 1, [1, 11, 21]],
])('%s with a throttling broker that has API_VERSIONS v%i sends at %j', (id, apiVersionsMax, times) => {
  expect(timesOf(scripted(id, { calls: [send(500)] }, { apiVersionsMax, throttle: ms(200) }), SEND)).toEqual(times)
})

test.each<[BehaviorId, string, number[]]>([
  ['no-request-timeout', 'metadata.max.age.ms', [300, 600]],
  ['kip-19-shipped', 'retry.backoff.ms', [300, 410]],
])('after a response without brokers, %s repeats a periodic update after %s', (id, _, times) => {
  const trace = scripted(id, {
    calls: [call(0, 'ready')],
    config: { ...config, metadataMaxAge: ms(300) },
    metadata: { ...metadata, answers: [{ at: instant(0), brokers: [], rebootstrapRequired: false }] },
  })
  expect(timesOf(trace, SEND).slice(0, 2)).toEqual(times)
})

test.each<[BehaviorId, number[]]>([
  ['client-0.10.2.2', [0, 51, 102, 153]],
  ['client-0.11.0.3', [0, 51, 102, 153]],
  ['client-1.0.2', [0, 51, 152, 353]],
])('%s connects to a broker that refuses connections at %j', (id, times) => {
  const trace = scripted(id, { calls: [send(500)], metadata: { ...metadata, order: [1] } }, { listener: 'refuses' })
  expect(timesOf(trace, CONNECT).slice(0, 4)).toEqual(times)
})

test.each<[BehaviorId, string]>([
  ['client-0.10.2.2', 'broker 2'],
  ['client-0.11.0.3', 'broker 1'],
])('if brokers 2 and 1 disconnect in one poll, %s handles %s first', (id, first) => {
  const trace = scripted(id, { calls: [call(0, 'ready', 2), call(0, 'ready', 1)] }, { listener: 'refuses' })
  expect(eventTexts(trace, [STATE], 2).find((text) => text.endsWith('DISCONNECTED'))).toContain(first)
})

test.each([
  ['client-0.10.2.2', 'prefers', 'due'],
  ['client-2.2.2', 'ignores', 'due'],
  ['client-2.2.2', 'prefers', 'not due'],
  ['client-2.3.1', 'prefers', 'due'],
] as const)('%s %s an idle connection while an update is %s', (id, choice, update) => {
  const client: NodeSelectionContext = {
    behavior: clientBehaviors[id],
    network: { isChannelReady: (node) => node === 2 },
    updater: { isUpdateDue: () => update === 'due' },
    connection: (node) => ({ ...absentConnection(node, 1), state: node === 2 ? 'READY' : 'ABSENT' }),
    sendable: (node) => node === 2,
    inFlightTo: () => 0,
  }
  expect(leastLoadedNode(client, [1, 2], 0, instant(0)).node).toBe(choice === 'prefers' ? 2 : 1)
})
