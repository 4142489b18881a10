// Laws of librdkafka's connection attempts: which address they take, and how a run shows that they overlap.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { eventsOfKind, fieldOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { listConnectionPhases } from '../../../src/labs/client/lanes/connectionPhases.ts'
import { stateLane } from '../../../src/labs/client/lanes/state.ts'
import { CONNECT } from '../../../src/simulation/client/trace/events.ts'
import { integer, scenarioWith, seeds } from '../../support/client/librdkafkaCases.ts'
import { writeLabel } from '../../support/lanes.ts'
import { reasonsIn } from '../../support/reasons.ts'
import { runInputOf, runOf, traceOf, withLanes } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const law = (...args: Parameters<typeof fc.property>): void =>
  fc.assert(fc.property(...args), { numRuns: sampledRuns(40), endOnFailure: true })

const silentKinds = fc.array(fc.constantFrom('black hole', 'pause', 'stall'), { minLength: 1, maxLength: 4 })

/** The last of the brokers is healthy, unless `hasHealthy` is false. */
const silentCluster = (kinds: readonly string[], hasHealthy = true) => ({
  nodes: arrayOf(kinds.length + Number(hasHealthy), () => ({})),
  faults: kinds.map((kind, node) => ({ kind, node })),
})

function stateSpansOf(scenario): { from: number; to: number; text: string }[] {
  const [trace] = runOf(scenario).traces
  const { labels, tracks } = stateLane(
    listConnectionPhases(trace, runInputOf(scenario, 0).world, []),
    trace.until,
    'client',
  )
  const [{ from: start, to: end, label }] = tracks
  return [...start].map((from, n) => ({ from, to: end[n], text: writeLabel(labels[label[n]]) }))
}

test('the attempts reach each address of a name, whether or not the client returns to its bootstrap servers', () =>
  law(seeds, integer(2, 4), fc.constantFrom('rebootstrap', 'none'), (seed, addresses, strategy) => {
    const world = { nodes: [{ addresses }], faults: [{ kind: 'black hole', node: 0 }] }
    const config = { 'socket.connection.setup.timeout.ms': 1000, 'metadata.recovery.strategy': strategy }
    const trace = traceOf(scenarioWith('client', seed, 200_000, world, config))
    const taken = eventsOfKind(trace, CONNECT).map((event) => fieldOf(trace, event, 'address'))
    expect(new Set(taken).size).toBe(addresses)
    // A list that is only rotated never has an address twice in a row.
    expect(taken.some((address, n) => address === taken[n - 1])).toBe(true)
  }))

test('attempts within a second of a lookup take the addresses in turn', () =>
  law(seeds, integer(2, 4), (seed, addresses) => {
    const world = {
      nodes: [{ addresses }],
      faults: [{ kind: 'refuse', node: 0 }],
      workload: { kind: 'leader', node: 0 },
    }
    const config = { 'metadata.recovery.strategy': 'none', 'reconnect.backoff.max.ms': 100 }
    const trace = traceOf(scenarioWith('client', seed, 1000, world, config))
    const events = eventsOfKind(trace, CONNECT).filter((event) => timeOf(trace, event) < 1000)
    expect(new Set(events.slice(0, addresses).map((event) => fieldOf(trace, event, 'address'))).size).toBe(addresses)
  }))

test('a record without metadata fails after message.timeout.ms, and no measure says that a call blocks', () =>
  law(seeds, silentKinds, integer(1000, 20_000), (seed, kinds, limit) => {
    const run = runOf(
      scenarioWith('client', seed, 25_000, silentCluster(kinds, false), { 'message.timeout.ms': limit }),
    )
    const read = Object.entries(labOf(run.scenario).measures).filter(([id]) => run.readings[0][id])
    expect(read.filter(([id, { label, column }]) => /block|send\(\)/.test(`${id} ${label} ${column}`))).toEqual([])
    const [[id]] = read.filter(([each]) => run.readings[0][each].fails)
    expect(Math.abs(run.readings[0][id].value - limit)).toBeLessThanOrEqual(1000)
    const [{ text }] = reasonsIn(run, id)
    expect(text).toContain(`until message.timeout.ms=${limit} expires, and then fails`)
  }))

test('the lane of state shows the healthy broker as ready, however many spare attempts go on', () =>
  law(seeds, silentKinds, (seed, kinds) => {
    const last = stateSpansOf(scenarioWith('client', seed, 60_000, silentCluster(kinds))).at(-1)
    expect(last.text).toBe(`Connected to broker ${kinds.length + 1}`)
    // It tries a broker each second at least: first its bootstrap servers, and then the brokers that it has learned.
    expect(last.from).toBeLessThanOrEqual(2000 * (kinds.length + 1))
  }))

test('the lane of state shows an attempt to the leader, although another broker is ready', () =>
  law(seeds, (seed) => {
    const world = { faults: [{ kind: 'black hole', node: 0 }], workload: { kind: 'leader', node: 0 } }
    expect(stateSpansOf(scenarioWith('client', seed, 20_000, world)).at(-1).text).toMatch(/^Connecting to/)
  }))

test('the story, the cause and the parts of the wait say so if, and only if, an attempt overtakes earlier ones', () =>
  law(seeds, silentKinds, fc.constantFrom(100, 600, 3000), (seed, kinds, backoff) => {
    const scenario = scenarioWith('client', seed, 20_000, silentCluster(kinds), { 'reconnect.backoff.ms': backoff })
    const run = withLanes(runOf(scenario))
    const [trace, { value }] = [run.traces[0], run.readings[0].metadata]
    const overtakes = eventsOfKind(trace, CONNECT).filter((event) => timeOf(trace, event) < value).length > 1
    const cause = reasonsIn(run, 'metadata').find(({ suspects }) => suspects.includes('reconnect.backoff.ms'))
    expect((cause?.text ?? '').includes('does not wait for a broker')).toBe(overtakes)
    expect(JSON.stringify(storyOf(run, 0, 'metadata').steps).includes('without waiting')).toBe(overtakes)
    // With an interval of 1 s, the client always wants the next attempt before it may start it.
    const { parts } = waitsIn(run, 0).find(({ measure }) => measure === 'metadata')
    const others = parts.filter(({ rule }) => rule.setting !== 'reconnect.backoff.ms')
    if (backoff === 3000) expect(others.reduce((sum, { from, to }) => sum + to - from, 0)).toBeLessThan(30)
  }))
