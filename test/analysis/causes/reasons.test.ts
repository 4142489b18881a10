// What the labs say about a run, which inputs they suspect, and how an explanation uses that.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { writeCauseExplanation } from '../../../src/analysis/causes/explanation.ts'
import { prepareBaseRun, subjectsOf } from '../../../src/analysis/causes/subject.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fromLink, parse } from '../../../src/entry/library/index.ts'
import { reasonsIn } from '../../support/reasons.ts'
import { editedPreset, latestScenario } from '../../support/run.ts'

const file = (name: string, folder = 'cases') =>
  parse(readFileSync(new URL(`${folder}/${name}.json`, import.meta.url)), { onWarning() {} })

const reasonsOf = (scenario, measure: string) => reasonsIn(runScenario(scenario), measure)

const suspectsOf = (scenario, measure: string) => [
  ...new Set(reasonsOf(scenario, measure).flatMap(({ suspects }) => suspects)),
]

describe('the first reason', () => {
  test.each([
    ['hang-blames-minimum-session', 'removals', 'max.poll.interval.ms', /never finishes its batch/],
    ['idle-drop-blames-metadata-age', 'slowest', 'tcp_retries2', /drops an idle connection.*next request is lost/],
    ['burst-after-stall', 'readGap', 'max.poll.interval.ms', /does not poll within/],
    [
      'stalled-follower',
      'outage',
      'replica.lag.time.max.ms',
      /waits for all in-sync replicas.*Broker 3 still sends heartbeats/,
    ],
    [
      'stalled-follower',
      'failed',
      'delivery.timeout.ms',
      /^A leader still waits for its follower, broker 3\. Records fail/,
    ],
    [
      'stalled-last-follower',
      'failed',
      'delivery.timeout.ms',
      /^Too few replicas are in sync[^.]*\.insync\.replicas=\d, so the leader rejects writes\. Records fail/,
    ],
    ['frozen-broker-full-buffer', 'outage', 'request.timeout.ms', /notices .* too late/],
    ['frozen-broker-full-buffer', 'blocked', 'buffer.memory', /fill buffer.memory/],
    [
      'killed-during-patching',
      'outage',
      'min.insync.replicas',
      /too few replicas are in sync for min.insync.replicas=2/,
    ],
    ['no-spare-consumer', 'lagGrowth', 'nodes', /cannot keep up.*7 consumers/],
    ['two-data-centers', 'failed', 'delivery.timeout.ms', /The controllers have no majority/],
  ])('of %s about %s suspects %s', (name, measure, suspect, text) => {
    const [first] = reasonsOf(file(name), measure)
    expect(first.suspects[0]).toBe(suspect)
    expect(first.text).toMatch(text)
  })

  test('is about the whole batch if the only consumer hangs', () => {
    const [{ suspects, text }] = reasonsOf(file('only-consumer-hangs'), 'readGap')
    expect(text).toBe('Consumer 1 processes a batch for 360 s, and does not poll for new records in that time.')
    expect(suspects[0]).not.toBe('max.poll.interval.ms')
  })

  test('ends that batch if the only consumer crashes', () => {
    const hangs = JSON.parse(readFileSync(new URL('cases/only-consumer-hangs.json', import.meta.url), 'utf8'))
    const faults = [...hangs.world.faults, { kind: 'crash', consumer: 1, at: '330 s', until: '340 s' }]
    const [{ text }] = reasonsOf(parse({ ...hangs, world: { ...hangs.world, faults } }), 'readGap')
    expect(text).toBe('Consumer 1 processes a batch for 320 s, and does not poll for new records in that time.')
  })

  test('is about a dropped connection, also if a rebootstrap follows', () => {
    const scenario = fromLink('#c1.idle.2')
    const [{ suspects, text }] = reasonsOf(scenario, 'slowest')
    expect([suspects, text]).toEqual([['request.timeout.ms'], expect.stringContaining('drops an idle connection')])
    const { model, traces } = runScenario(scenario)
    const long = model.waits(traces[0], scenario, 0)[0].parts.filter(({ from, to }) => to - from > 1000)
    expect(long.map(({ label, rule }) => `${label}: ${rule.setting}`)).toEqual([
      'a response: request.timeout.ms',
      'metadata: request.timeout.ms',
    ])
  })

  test.each([
    [100, /waits 500 ms before it answers a Fetch\..*on any network/],
    [250, /^A round trip between a follower and the leader takes 500 ms/],
  ])('with a latency of %i ms matches %s', (latency, text) =>
    expect(reasonsOf(editedPreset('kip-1236-readings', { latency }), 'timeouts')[0].text).toMatch(text),
  )
})

describe('the suspects', () => {
  test.each([
    ['hang-blames-minimum-session', 'rebalances', 'group.min.session.timeout.ms'],
    ['idle-drop-blames-metadata-age', 'slowest', 'metadata.max.age.ms'],
    ['no-spare-consumer', 'lagGrowth', 'session.timeout.ms'],
  ])('of %s for %s lack %s', (name, measure, key) => expect(suspectsOf(file(name), measure)).not.toContain(key))

  test('of a rebalance include the size of a batch', () =>
    expect(suspectsOf(file('scale-out-in-backlog', 'untested'), 'unread')).toContain('max.poll.records'))

  test.each([
    ['crash', 'crash', ['session.timeout.ms']],
    ['pause', 'pause consumer', ['session.timeout.ms', 'heartbeat.interval.ms']],
    ['slow batch', 'slow batch', ['max.poll.interval.ms', 'max.poll.records', 'timePerRecord']],
  ])('of the consumer fault "%s" are the same in both labs', (inGroup, inFailover, expected) => {
    const common = { until: 90_000, variants: [{ kafka: '3.9', config: { 'max.poll.interval.ms': 50_000 } }] }
    const scenarios = [
      { lab: 'groups', world: { faults: [{ kind: inGroup, node: 0, at: 5000 }] } },
      { lab: 'failover', world: { workload: { consumers: 2 }, faults: [{ kind: inFailover, consumer: 1, at: 5000 }] } },
    ].map((each) => parse({ ...common, ...each }))
    for (const scenario of scenarios)
      for (const measure of ['unread', 'rebalances'])
        expect(suspectsOf(scenario, measure).slice(0, expected.length)).toEqual(expected)
  })
})

describe('an explanation', () => {
  /** With a given result of the search. */
  function explain(scenario, found, variant = 0) {
    const run = runScenario(scenario)
    const [subject] = subjectsOf(run, perform(prepareBaseRun(run, variant))).values()
    const finding = {
      cause: { kind: 'none', inputs: [] },
      factors: [],
      faults: [],
      isComplete: true,
      ...found,
    }
    const { sentence, decidingInputs, fault } = writeCauseExplanation(run.model, subject, finding)
    return { fault, text: toPlainText(sentence), decider: decidingInputs[0]?.text }
  }
  const ofFault = { cause: { kind: 'fault', inputs: [] }, faults: [0] }

  test.each([
    [true, 'The cause was not found: none of the tested changes explains this result.'],
    [false, 'The cause was not found: none of the tested changes explains this result. Not all changes were tested.'],
  ])('blames nothing if a search with isComplete=%s finds nothing', (isComplete, text) =>
    expect(explain(latestScenario('killed-or-frozen'), { isComplete })).toEqual({ text }),
  )

  test('does not deny a value that is above 0', () =>
    expect(explain(latestScenario('killed-or-shut-down'), {}, 1).text).toMatch(
      /^A broker that shuts down tells the controller/,
    ))

  test('names the fault behind a count that is no problem', () =>
    expect(explain(file('expired-session-no-problem', 'untested'), {})).toMatchObject({
      fault: 'Broker 1 is offline from 10 s.',
      text: 'The session of a broker expires, because none of its heartbeats arrives for broker.session.timeout.ms=9000.',
    }))

  test.each([
    ['broker-gc-pause', 'the freeze of broker 1 (6 s)'],
    ['broker-rolling-restart', 'the rolling restart'],
  ])('names the fault of %s as "%s"', (id, name) => expect(explain(latestScenario(id), ofFault).decider).toBe(name))
})

test('a consumer is removed after its session, even if its heartbeats are the first suspect', () => {
  const scenario = parse({
    lab: 'failover',
    until: 40_000,
    world: { workload: { consumers: 2 }, faults: [{ kind: 'pause consumer', consumer: 1, at: 5000, until: 25_000 }] },
    variants: [{ kafka: '3.9', config: { 'session.timeout.ms': 8000, 'heartbeat.interval.ms': 5000 } }],
  })
  const [{ suspects, text }] = reasonsOf(scenario, 'rebalances')
  expect(suspects[0]).toBe('heartbeat.interval.ms')
  expect(text).toBe(
    'The coordinator removes consumer 1 after session.timeout.ms=8000 without a heartbeat. The group then has to rebalance.',
  )
})
