// A run that did not test the risk gives no all-clear, in any output.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { tableOf } from '../../../src/analysis/results/table.ts'
import { fromLink, parse, run, toLink } from '../../../src/entry/library/index.ts'
import { withTable } from '../../support/results.ts'
import { editedPreset, latestScenario } from '../../support/run.ts'
import { command, sweep, verify } from '../../support/smallBudgetEntries.ts'

const read = (input) => parse(input, { onWarning() {} })
const file = (name) => read(readFileSync(new URL(`untested/${name}.json`, import.meta.url)))
const tested = (scenario) => reportOf(withTable(runScenario(read(scenario))))
const withFaults = (lab, faults, workload?, more = {}) => ({ lab, world: { faults, workload }, ...more })

const toFirstPartition = { partitions: 3, calls: [{ what: 'send', count: 20, every: 1000, partition: 0 }] }

const idle = [
  ['ends with the first metadata', 'metadata < 1 s', withFaults('client', [{ kind: 'wrong address', node: 0 }])],
  ['zone B does not exist', 'lost = 0', withFaults('failover', [{ kind: 'stop zone', zone: 'B', at: 5000 }])],
  [
    'consumer 3 does not exist',
    'lost = 0',
    withFaults('failover', [{ kind: 'crash', consumer: 3, at: 5000 }], { consumers: 2 }),
  ],
  ['broker 4 does not exist', 'lost = 0', withFaults('failover', [{ kind: 'kill', node: 3, at: 5000 }])],
  [
    'broker 3 has no replica',
    'lost = 0',
    withFaults('failover', [{ kind: 'kill', node: 2, at: 5000 }], { replicas: 2 }),
  ],
  ['only new connections', 'failed = 0', withFaults('failover', [{ kind: 'backlog full', node: 0, at: 5000 }])],
  ['controller 6 does not exist', 'elections = 0', withFaults('quorum', [{ kind: 'cut link', node: 0, peer: 5 }])],
  [
    'controller 2 is not the leader at 1 s',
    'elections = 0',
    withFaults('quorum', [{ kind: 'resign', node: 1, at: 1000 }]),
  ],
  ['partition 7 does not exist', 'failed = 0', withFaults('requests', [{ kind: 'take over', node: 1, partition: 7 }])],
  ['the client is already done', 'failed = 0', withFaults('requests', [{ kind: 'stop', node: 0, at: 5000 }])],
  ['the client is already done', 'metadata < 1 s', withFaults('client', [{ kind: 'black hole', node: 0, at: 5000 }])],
  [
    'broker 2 does not lead a partition that gets records',
    'failed = 0',
    withFaults('requests', [{ kind: 'stop', node: 1, at: 2000 }], toFirstPartition),
  ],
  ['never idle for 350 s', 'failed = 0', withFaults('requests', [{ kind: 'drop idle', node: 0, idleFor: 350_000 }])],
  [
    'consumer 1 is not running at 5 s',
    'removals = 0',
    withFaults('groups', [
      { kind: 'crash', node: 0, at: 5000 },
      { kind: 'start', node: 0, at: 60_000 },
    ]),
  ],
]

describe.each(idle)('%s (%s)', (reason, requirement, scenario) => {
  test('is the answer of a run, which does not say that the fault happens', () => {
    const report = run(scenario)
    // A late fault does happen.
    const isLate = reason === 'the client is already done'
    expect(report.headline).toMatch(
      isLate ? /^Not tested: the run ends before any fault starts$/ : /^Not tested: the fault (“.+” )?has no effect$/,
    )
    expect(report.caveats.join(' ')).toContain(reason)
    expect(report.variants[0].untested.join(' ')).toContain(reason)
    if (!isLate)
      expect(report.reason.replace(/“.+” has no effect/, '')).not.toMatch(
        /is killed|crashes|resigns|stops from|drops all/,
      )
  })

  test('does not pass', () => {
    const report = verify(scenario, { requirements: [requirement] })
    expect(report).toMatchObject({ holds: false, status: 'not tested' })
    expect(report.variants[0].untested.join(' ')).toContain(reason)
  })
})

describe('the outputs', () => {
  const input = JSON.stringify(idle[1][2])

  test.each(['text', 'json', 'csv', 'md', 'svg'])('%s has the caveat', async (format) => {
    const { stdout } = await command(`run - --quick --format ${format}`, input)
    expect(stdout).toContain('zone B does not exist')
    // Only the fault's bar in the picture may name it.
    const mentions = stdout.match(/zone B is killed/gi) ?? []
    if (format === 'md') expect(mentions).toHaveLength(0)
    if (format === 'svg') expect(mentions).toHaveLength(1)
  })

  test('verify exits with 2, unless a requirement fails', async () => {
    const untested = await command('verify - --require outage<=1s', input)
    expect(untested).toMatchObject({ code: 2, stdout: expect.stringMatching(/NOT TESTED.*The scenario has 1 zone/s) })
    expect((await command('verify - --require outage<=1ms', input)).code).toBe(1)
  })

  test('a measure that the scenario does not have is not tested', () =>
    expect(verify(withFaults('failover', []), { requirements: ['readGap < 1 s'] }).status).toBe('not tested'))

  test('a sweep marks such values, and exits with 2 only if it has no other', async () => {
    const late = withFaults('requests', [{ kind: 'pause', node: 0, at: 500, until: 1500 }], {
      calls: [{ what: 'send', count: 4, every: 1000 }],
      partitions: 1,
    })
    const { variants, safe } = sweep(late, { vary: ['fault.1.start=0..10s'], requirements: ['failed = 0'] })
    expect(variants[0].points.at(-1)).toMatchObject({ verdict: 'not tested', requirements: [{ failed: 0 }] })
    expect(safe.at(-1).to).toBeLessThan(3100)
    expect((await command('sweep - --vary fault.1.start=0..10s --require failed=0', JSON.stringify(late))).code).toBe(0)
    expect((await command('sweep - --vary fault.1.start=5s..10s --require failed=0', JSON.stringify(late))).code).toBe(
      2,
    )
  })
})

test('a fault that only some seeds meet is tested', () => {
  const scenario = { lab: 'client', world: { nodes: 12, faults: [{ kind: 'black hole', node: 7 }] } }
  expect(verify(scenario, { requirements: ['metadata <= 40 s'] }).status).toBe('holds')
})

test('a broker without records is tested while the producer can still ask it for metadata', () => {
  const scenario = withFaults('requests', [{ kind: 'stop', node: 1, at: 0 }], toFirstPartition)
  expect(verify(scenario, { requirements: ['failed = 0'] }).status).toBe('holds')
})

test('a group whose batches will outgrow the poll interval does not pass', () => {
  const slow = (maxPollRecords) => ({
    lab: 'groups',
    world: { nodes: 2, workload: { partitions: 2, timePerRecord: 1050, recordEvery: 1000 } },
    variants: [{ config: { 'max.poll.records': maxPollRecords } }],
  })
  const [full, small] = [500, 100].map((size) => verify(slow(size), { requirements: ['removals = 0'] }))
  expect([full.status, small.status]).toEqual(['not tested', 'holds'])
  expect(full.variants[0].untested.join(' ')).toContain('A full batch takes longer than max.poll.interval.ms.')
})

test('a schedule without an acknowledgment says that nothing can be lost', () => {
  const schedule = 'produce a record; crash A; mark A as failed'
  expect(run({ lab: 'replication', world: { workload: { schedule } } }).caveats).toContain(
    'Nothing is lost, but no write succeeds.',
  )
})

test('a client that avoids the idle limit has passed the test', () => {
  const { variants } = verify(latestScenario('idle-connection'), { requirements: ['slowest < 1 s'] })
  expect(variants.map(({ status }) => status)).toEqual(['fails', 'holds'])
})

describe('an unfinished run', () => {
  const scenario = read(
    withFaults('failover', [{ kind: 'black hole', node: 0, at: 5000 }], undefined, {
      until: 8000,
      variants: [{ config: { 'delivery.timeout.ms': 20_000, 'request.timeout.ms': 19_000 } }],
    }),
  )

  test('shows a count that can still grow as open', () => {
    const { rows } = tableOf(
      runScenario({ ...scenario, variants: [{ ...scenario.variants[0], config: { cluster: { retries: 0 } } }] }),
    )
    const cells = Object.fromEntries(rows[0].cells.map(({ id, value }) => [id, value]))
    expect(cells).toMatchObject({ failed: 'open', lost: '0' })
  })

  test('that reaches its limit says so in its caveats', () => {
    const { caveats, variants } = reportOf(runScenario({ ...scenario, until: 3_600_000 }, { eventLimit: 500 }))
    expect(caveats.join(' ')).toContain('The run stops early')
    expect(variants[0].measures.failed).toMatchObject({ value: 0, atLeast: true })
  })

  test('names what a rolling restart waits for', () => {
    const stuck = withFaults('failover', [
      { kind: 'kill', node: 1, at: 1000 },
      { kind: 'rolling restart', at: 15_000 },
    ])
    expect(run(stuck).caveats.join(' ')).toContain(
      'rolling restart at 15 s” cannot finish, because the rolling restart waits until broker 2',
    )
  })
})

describe('faults that Kafka does not ignore', () => {
  test('a restart starts a broker that is down', () => {
    const faults = [
      { kind: 'kill', node: 0, at: 5000 },
      { kind: 'restart', node: 0, at: 10_000 },
    ]
    const ended = [{ kind: 'kill', node: 0, at: 5000, until: 10_000 }]
    const [restarted, returned] = [faults, ended].map(
      (each) => run(withFaults('failover', each, { replicas: 1 })).variants[0],
    )
    expect(restarted.measures.outage).toEqual(returned.measures.outage)
    expect(restarted.untested).toBeUndefined()
  })

  test('a paused node shuts down when it resumes', () => {
    const faults = [
      { kind: 'pause', node: 0, at: 1000, until: 1500 },
      { kind: 'shut down', node: 0, at: 1200 },
    ]
    expect(run(withFaults('quorum', faults)).variants[0].measures.elections.value).toBe(1)
  })
})

describe('a client that Kafka does not start', () => {
  test('leads the answer, and fails', () => {
    const scenario = file('rejected-consumer-config')
    const report = run(scenario)
    expect(report.headline).toBe('The consumer does not start')
    expect(report.caveats[0]).toContain(
      'ConfigException: session.timeout.ms must not be set with group.protocol=consumer',
    )
    expect(verify(scenario)).toMatchObject({ holds: false, status: 'fails' })
  })

  test.each([
    [{ 'session.timeout.ms': 4000 }, 'The consumer cannot join its group'],
    [
      { 'group.protocol': 'consumer', 'partition.assignment.strategy': 'CooperativeStickyAssignor' },
      'The consumer does not start',
    ],
    [{ 'partition.assignment.strategy': 'CooperativeStickyAssignor', 'group.instance.id': 'a' }, undefined],
  ])('the consumers of a failover with %j', (consumer, verdict) => {
    const { variants } = run(withFaults('failover', [], { consumers: 1 }, { variants: [{ config: { consumer } }] }))
    expect(variants[0].rejection?.split('.')[0]).toBe(verdict)
  })
})

describe('a setting that is not simulated', () => {
  test('is no spelling mistake, and reaches the result through a link', () => {
    const hints = []
    const scenario = parse(readFileSync(new URL('untested/transaction-settings.json', import.meta.url)), {
      onWarning: ({ hint }) => hints.push(hint),
    })
    expect(new Set(hints)).toEqual(new Set(['Transactions are not simulated, so a real run can differ.']))
    expect(run(fromLink(toLink(scenario))).caveats.join(' ')).toMatch(
      /Transactions are not simulated.*fewer than three brokers/,
    )
  })

  test('is a caveat only if it could change the outcome', () => {
    const config = { 'compression.type': 'lz4', 'client.id': 'a', 'ssl.keystore.password': 'secret' }
    expect(run(read({ lab: 'requests', variants: [{ config }] })).caveats).toEqual([
      expect.stringMatching(/^compression.type is not simulated/),
    ])
  })
})

describe('a lucky run', () => {
  test.each([
    ['dead-bootstrap-server', /[Ii]n 3\d of 100 runs,? the client waits \d+ s for its producer ID/, 'producerId'],
    ['scale-out-in-backlog', /In \d of \d+ runs, reading stops for \d+ s/, 'unread'],
  ])('%s says how often it has the problem, and links to such a run', (name, warning, measure) => {
    const report = tested(file(name))
    expect(`${report.headline}. ${report.caveats[0]}`).toMatch(warning)
    expect(run(fromLink(report.variants[0].sometimes.link)).variants[0].measures[measure].value).toBeGreaterThan(5000)
  })

  test('a run that has the problem keeps it, and the table says how often it occurs', () => {
    const { variants, outcomes } = tested(file('typically-6-ms'))
    expect(variants[0].measures.blocked.value).toBe(5000)
    expect(outcomes.rows.find(({ measure }) => measure === 'blocked').cells[0].text).toContain(
      'fails after 5 s in 12 of 100 runs',
    )
  })
})

describe('a near miss', () => {
  const kill = (delivery) =>
    withFaults('failover', [{ kind: 'kill', node: 0, at: 5000 }], undefined, {
      variants: [{ config: { 'delivery.timeout.ms': delivery, 'request.timeout.ms': 5000 } }],
    })

  test('of a fault has its setting and its margin', () => {
    const { variants, caveats } = tested(kill(12_000))
    const [{ key, margin }] = variants[0].nearMisses
    expect(key).toBe('delivery.timeout.ms')
    expect(Math.abs(margin - (12_000 - variants[0].measures.outage.range.max))).toBeLessThan(500)
    expect(caveats.join(' ')).toContain('Near miss: delivery.timeout.ms (12 s)')
    expect(tested(kill(20_000)).variants[0].nearMisses).toBeUndefined()
  })

  test('of a batch is in the notes of verify', () => {
    const slow = withFaults('groups', [{ kind: 'slow batch', node: 0, at: 5000, length: 280_000 }])
    const { holds, variants } = verify(slow, { requirements: ['removals = 0'] })
    expect(holds).toBe(true)
    expect(variants[0].remarks.join(' ')).toMatch(
      /max.poll.interval.ms \(300 s\) is only just enough. If it is about 2\d s lower/,
    )
  })
})

describe('the questions', () => {
  test.each([60_000, 240_000, 350_000, 500_000])('an idle limit of %i ms is tested', (limit) => {
    const { variants, answer } = run(editedPreset('idle-connection', { 'fault.1.idleFor': limit }))
    expect(variants[0].measures.slowest.value).toBeGreaterThan(29_000)
    expect(answer).toContain('the producer keeps it for 540 s (connections.max.idle.ms)')
  })

  test.each(['broker-dies', 'zone-fails'])('%s has hosts that reset connections and hosts that drop packets', (id) => {
    const [reset, dropped] = run(latestScenario(id)).variants.map(({ measures }) => measures.outage.value)
    expect([reset < 15_000, dropped > 29_000]).toEqual([true, true])
  })

  test.each([
    [
      'broker-roll',
      {},
      'Yes. Each broker hands over its partitions before it stops. The producer may have to retry, but no record fails or is lost.',
    ],
    [
      'broker-roll',
      { replicas: 2, retries: 0 },
      'No. The producer reports some records as failed while the brokers restart.',
    ],
    ['two-fail', {}, 'With these steps, an acknowledged record is lost.'],
    [
      'two-fail',
      { 'min.insync.replicas': 2 },
      'With these steps, no record is acknowledged, so there is none to lose.',
    ],
    ['slow-poll', {}, 'A batch of 500 records at 700 ms each takes longer than max.poll.interval.ms, which is 300 s.'],
    ['slow-poll', { 'max.poll.records': 100 }, 'The consumer calls poll() in time.'],
  ])('%s with %j: %s', (id, values, answer) => expect(run(editedPreset(id, values)).answer).toBe(answer))

  test('a count that is above 0 has a reason', async () => {
    const input = JSON.stringify(file('expired-session-no-problem'))
    expect((await command('run -', input)).stdout.replace(/\s+/g, ' ')).toContain(
      'The session of a broker expires, because none of its heartbeats arrives for broker.session.timeout.ms=9000',
    )
  })
})

test.each([
  [withFaults('failover', [{ kind: 'kill', node: 0, duration: '5 s' }]), 'Did you mean "length"?'],
  [{ lab: 'quorum', variants: [{ kafka: '\u001b[31m' }] }, '"[31m" is not known'],
])('the mistake in %j is named', async (scenario, message) =>
  expect((await command('run - --quick', JSON.stringify(scenario))).stderr).toContain(message),
)

test('the fault of a zone with a node is that of the node’s zone', () =>
  expect(read(withFaults('failover', [{ kind: 'stop zone', node: 1 }], { zones: 3 })).world.faults[0].zone).toBe('B'))

test.each([
  [withFaults('failover', [{ kind: 'kill', node: 1, at: 5000 }]), 'lost = 0', 'Broker 2 does not lead any partition'],
  [
    withFaults('failover', [{ kind: 'kill', node: 0, at: 5000 }], undefined, { variants: [{ config: { acks: 1 } }] }),
    'lost <= 100',
    'Without acks=all',
  ],
  [
    withFaults('failover', [{ kind: 'stop zone', zone: 'B', at: 5000 }], { zones: 2 }),
    'lost = 0',
    'Zone A has the majority of the controllers',
  ],
  [
    withFaults('failover', [], undefined, { variants: [{ config: { 'buffer.memory': 100_000 } }] }),
    'failed = 0',
    'only if records have a size',
  ],
  [
    withFaults('quorum', [{ kind: 'pause', node: 1, at: 1000, until: 1200 }]),
    'elections = 0',
    'Controller 2 is not the leader',
  ],
  [
    { lab: 'quorum', variants: [{ config: { KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS: 500 } }] },
    'elections = 0',
    'The run ignores KAFKA_',
  ],
  [
    { lab: 'failover', variants: [{ config: { producer: { 'min.insync.replicas': 3 } } }] },
    'failed = 0',
    'We do not know which value of min.insync.replicas',
  ],
  [withFaults('groups', [{ kind: 'pause', node: 0, at: 5000, length: 30 }]), 'removals = 0', 'lasts only 30 ms'],
  [
    { lab: 'groups', variants: [{ config: { 'group.instance.id': 'orders' } }] },
    'removals = 0',
    'force each other out of the group',
  ],
  [
    withFaults(
      'requests',
      [{ kind: 'black hole', node: 0, at: 500 }],
      { calls: [{ what: 'send', count: 9, every: 200 }] },
      { variants: [{ config: { acks: 0 } }] },
    ),
    'failed = 0',
    'Your requirements do not check the measure “unwritten”',
  ],
])('a pass of %j with %s says: %s', (scenario, requirement, remark) => {
  const { holds, variants } = verify(read(scenario), { requirements: [requirement] })
  expect([holds, variants[0].remarks.join(' ')]).toEqual([true, expect.stringContaining(remark)])
})

test.each([
  ['p; c A', 'no step replaces the crashed leader A'],
  ['c A; d A', 'it does not send a record'],
])('the schedule %s is not tested', (schedule, reason) => {
  const { status, variants } = verify(
    { lab: 'replication', world: { workload: { schedule } } },
    { requirements: ['lost = 0'] },
  )
  expect([status, variants[0].untested[0]]).toEqual(['not tested', expect.stringContaining(reason)])
})
