// Causes and advice follow from what the runs found, and say no more than that.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { fromLink, parse, run } from '../../../src/entry/library/index.ts'
import { analyzeWithoutTables, ownCostOf, ownGainOf } from '../../support/advice.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { analyzed } from '../../support/results.ts'
import { transcript } from '../../support/transcript.ts'

const read = (name: string) => JSON.parse(readFileSync(new URL(`advice/${name}.json`, import.meta.url), 'utf8'))
const textOf = (file: object) => transcript(analyzed(runScenario(parse(file)))).replace(/\s+/g, ' ')
const changesOf = (file: object) => analyzeWithoutTables(file).variants[0].changes
const tableOf = ({ table }) => ({ comparison: decode(table).scenario })
const gainOf = (change) => (change.table ? ownGainOf(tableOf(change)) : change.gain)
const withWorld = (file, world: object) => ({ ...file, world: { ...file.world, ...world } })

/** The table would choose a usual run in place of the rare one. */
const FIRST_RUN = { drawnRun: 0 }
const SETUP = 'socket.connection.setup.timeout.ms'

describe('causes', () => {
  test.each(['auto', '600 s'])('a producer that keeps reconnecting to its old leader, in a run of %s', (until) => {
    const { reason, variants } = analyzeWithoutTables({
      ...read('reconnect-race'),
      until,
      requirements: [],
      view: FIRST_RUN,
    })
    expect(variants[0].cause.inputs[0]).toBe('reconnect.backoff.ms')
    expect(reason).toContain('already reconnecting to the old leader when its metadata request is due')
    expect(variants[0].changes[0]).toMatchObject({ set: { 'reconnect.backoff.ms': 250 } })
  })

  test('a producer that keeps reconnecting to a paused leader', () => {
    const [{ cause, changes }] = analyzeWithoutTables({
      ...fromLink(
        'c1.e.broker-dies.1&title=Worst+run:+Request+timeout+30,000+ms&seed=34&until=150000&latency=3&f1=pause,1,4800&measure=outage.ca36a0ae',
      ),
      view: FIRST_RUN,
    }).variants
    expect(cause.inputs[0]).toBe('reconnect.backoff.ms')
    expect(changes[0].set).toMatchObject({ 'reconnect.backoff.ms': 250 })
  })

  test('a long backoff that outlasts the fault is the cause of the wait and of the failure', () => {
    const { metadata, blocked } = analyzeWithoutTables(read('late-brokers')).variants[0].measures
    expect(metadata.cause.inputs).toEqual(['reconnect.backoff.max.ms'])
    expect(blocked.cause.inputs).toEqual(['reconnect.backoff.max.ms', 'max.block.ms'])
  })

  test('a broker that starts behind a firewall exits, and the result names the assumed restart', () =>
    expect(run(read('start-behind-firewall')).caveats.join()).toMatch(
      /initial.broker.registration.timeout.ms=60000, and exits. The run assumes/,
    ))
})

describe('advice', () => {
  test('a session that avoids an unnecessary removal is offered, with the longer wait as its cost', () => {
    const [first] = changesOf(read('long-consumer-pause'))
    expect(first.set).toEqual({ 'session.timeout.ms': 30_000 })
    expect(gainOf(first)).toMatch(/^Other consumers stop: .* → none/)
    expect(ownCostOf(tableOf(first))).toMatch(/→ 1\d s/)
  })

  test.each([
    ['black hole', '5 s', { [SETUP]: 1000 }],
    ['black hole', '3 s', { [SETUP]: 500 }],
  ])('with the fault "%s", a call of %s gets %j, or more time', (kind, timeout, set) => {
    const world = { faults: [{ kind, node: 0 }], workload: { kind: 'admin', timeout } }
    const changes = changesOf(withWorld(read('health-check'), world))
    expect(changes.map((each) => each.set)).toEqual([set, { 'call.timeout': expect.any(Number) }])
    expect(changes.map(gainOf)).toEqual(
      changes.map(() => expect.stringMatching(/^Caller blocks: fails after .* → (up to )?\d/)),
    )
  })

  test('a send() of 8 s gets a request timeout that fits, if its first broker does not respond', () => {
    const world = { firstBroker: 0, faults: [{ kind: 'mute', node: 0 }] }
    const changes = changesOf({ lab: 'client', world, variants: [{ kafka: '3.8', config: { 'max.block.ms': 8000 } }] })
    expect(changes[0]).toMatchObject({ set: { 'request.timeout.ms': 2000 } })
    expect(gainOf(changes[0])).toMatch(/fails after 8 s.* →/)
  })

  test('the release of another variant comes first if it does best', () => {
    const changes = changesOf(read('tls-stall'))
    expect(changes.map(({ set }) => set)).toEqual([{ kafka: '3.6' }, { 'connections.max.idle.ms': 30_000 }])
    expect(gainOf(changes[0])).toMatch(/fails after 60 s.* → .*\b1\d s/)
  })

  test.each([
    [
      'does not help with this variant’s settings',
      { [SETUP]: 600_000, 'socket.connection.setup.timeout.max.ms': 600_000 },
      '3.6',
    ],
    ['has not shipped', {}, '9.0'],
  ])('a release that %s is not offered', (_, config, kafka) => {
    const changes = changesOf({ ...read('tls-stall'), variants: [{ kafka: '2.8', config }, { kafka }] })
    expect(changes.map(({ set }) => set)).toEqual([{ 'connections.max.idle.ms': 30_000 }])
  })

  test('a harmless expiry during a pause gets no advice, and a wait of 1 ms no cause', () => {
    const [withElection, without] = analyzeWithoutTables(read('standby-pauses')).variants
    expect([withElection.changes.length, without.changes.length]).toEqual([2, 0])
    expect(withElection.measures.leaderless.value).toBe(1)
    expect(withElection.measures.leaderless.cause).toBeUndefined()
  })

  test('a harmless expiry that keeps repeating gets advice', () => {
    const faults = [{ kind: 'slow link', node: 2, at: '2 s', slower: 850 }]
    const [{ measures, changes }] = analyzeWithoutTables({
      lab: 'quorum',
      until: '40 s',
      world: { faults },
      variants: [{ config: IDLE_LOG }],
    }).variants
    expect(measures.elections.value).toBe(0)
    expect(changes[0]).toMatchObject({
      change: expect.stringMatching(/timeout/),
      advice: expect.stringMatching(/^Verified/),
    })
  })

  test('a run that does not settle gets advice', () =>
    expect(
      changesOf(read('slow-api'))
        .map(({ set }) => Object.keys(set)[0])
        .sort(),
    ).toEqual(['max.poll.interval.ms', 'max.poll.records']))
})

describe('sentences', () => {
  test('a change that is not verified has no claim about other timings', () =>
    expect(changesOf(read('wan-backlog')).find(({ set }) => set['batch.size'] === 131_072)).not.toHaveProperty(
      'advice',
    ))

  test('waits that differ by 6 ms in 90 s are a tie, and the text names the real difference', () => {
    const text = textOf(read('scale-out'))
    expect(text).toContain('Other consumers stop for 79 s in “classic”, and never stop in “KIP-848”')
    expect(text).not.toMatch(/due to chance|Better in|Other consumers stop: decided by/)
    expect(text).toContain('Consumer 1 can join only after it has finished its batch')
    expect(text).toContain('Consumer 1 does not read new records until it has finished its batch')
    expect(text).toContain('Cause (setting): partition.assignment.strategy')
    expect(text).toContain('Cause: the slow batch of consumer 1')
  })

  test.each([
    [false, 'in 50 runs with different random seeds, with jitter on: 25 to 36 s'],
    [true, 'in 50 runs with different random seeds: 25 to 36 s'],
  ])('with jitter=%s, the range is "%s"', (jitter, range) =>
    expect(analyzeWithoutTables(withWorld(read('dead-addresses'), { jitter })).chance).toContain(range),
  )

  test('a step that the release lacks names the one that it has', () => {
    const file = read('lagging-followers')
    expect(run(file).caveats.join()).toContain('Use the step "remove slow follower"')
    const schedule = file.world.workload.schedule.replaceAll('lagging', 'slow')
    expect(run(withWorld(file, { workload: { schedule } })).variants[0].measures.lost.value).toBe(2)
  })
})
