// The options of librdkafka's socket, and the names of its states.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { eventsOfKind } from '../../../src/base/core/trace/trace.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { DROPPED, STALLED, STATE } from '../../../src/simulation/client/trace/events.ts'
import { integer, scenarioWith, seeds } from '../../support/client/librdkafkaCases.ts'
import { command } from '../../support/command.ts'
import { modelOf, runOf, traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const KEEPALIVE = 'socket.keepalive.enable'

const idleConnection = (keepalive: object) => ({
  kernel: { release: '6.5', keepalive },
  faults: [{ kind: 'black hole', node: 0, at: 5000, until: 30_000 }],
  workload: { kind: 'leader', node: 0 },
})

test('the kernel finds a dead idle connection only with socket.keepalive.enable=true', () => {
  const timers = fc.record({ idle: integer(1000, 5000), interval: integer(1000, 2000), probes: integer(1, 5) })
  fc.assert(
    fc.property(seeds, timers, fc.constantFrom(undefined, false, true), (seed, keepalive, isOn) => {
      const config = isOn === undefined ? {} : { [KEEPALIVE]: isOn }
      const trace = traceOf(scenarioWith('client', seed, 40_000, idleConnection(keepalive), config))
      expect(eventsOfKind(trace, DROPPED).length).toBe(isOn ? 1 : 0)
    }),
    { numRuns: sampledRuns(30), endOnFailure: true },
  )
})

test.each([false, true])('the answer names the setting if it is %s and the kernel is tuned', async (isOn) => {
  const world = idleConnection({ idle: 2000, interval: 1000, probes: 3 })
  const scenario = scenarioWith('client', 1, 40_000, world, { [KEEPALIVE]: isOn })
  const { stdout } = await command('run - --quick --format json', JSON.stringify(scenario))
  expect(JSON.parse(stdout).answer).toContain(`${KEEPALIVE}=${isOn}`)
})

test.each([
  ['client', { [KEEPALIVE]: 'yes' }],
  ['requests', { producer: { [KEEPALIVE]: 7 } }],
  ['failover', { [KEEPALIVE]: 'yes', consumer: { [KEEPALIVE]: 'yes' } }],
])('a file of the lab %s opens with a value that librdkafka rejects', (lab, config) => {
  const world = lab === 'failover' ? { workload: { consumers: 1 } } : {}
  const file = { lab, world, variants: [{ client: 'librdkafka', config }] }
  expect(() => parse(file, { onWarning: () => {} })).not.toThrow()
})

function machineWith(kind: string, config = {}) {
  const world = { faults: [{ kind, node: 0 }], workload: { kind: 'leader', node: 0 } }
  const scenario = scenarioWith('client', 1, 35_000, world, config)
  const [model, trace] = [modelOf(scenario), runOf(scenario).traces[0]]
  return { model, trace, ...model.machines(trace, scenario, 0)[0] }
}

test.each([
  ['black hole', {}, 'ApiVersions timeout'],
  ['pause', {}, 'ApiVersions timeout'],
  ['pause', { 'socket.timeout.ms': 3000 }, 'socket timeout'],
])('with the fault %s and %j, the arrow from APIVERSION_QUERY to DOWN is the %s', (kind, config, label) =>
  expect(machineWith(kind, config).diagram.APIVERSION_QUERY.DOWN).toBe(label),
)

test('a stalled handshake waits in SSL_HANDSHAKE', () => {
  const { model, trace, steps } = machineWith('stall')
  expect(steps.slice(1, 4).map(({ from, state, label }) => `${from} ${state} ${label}`)).toEqual([
    'DOWN CONNECT connect',
    'CONNECT SSL_HANDSHAKE SYN-ACK',
    'SSL_HANDSHAKE DOWN setup timeout',
  ])
  const sentences = eventsOfKind(trace, STATE, STALLED).map((event) => model.events.sentence(trace, event))
  expect(sentences.join(' ')).toMatch(/stays in SSL_HANDSHAKE.*from SSL_HANDSHAKE to DOWN/)
})
