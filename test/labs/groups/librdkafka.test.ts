// librdkafka's commits, in both labs that have consumers.

import { effectOfSetting } from '../../../src/base/kafka/settings/effects.ts'
import { headlineNotesOf } from '../../../src/tools/review/headline/notes.ts'
import { reasonsOfTrace } from '../../support/reasons.ts'
import { causesOf } from '../../support/results.ts'
import '../../support/smallReview.ts'
import { describe, expect, test } from 'vitest'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import * as library from '../../../src/entry/library/index.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { command } from '../../support/command.ts'
import { sampledRuns } from '../../support/sample.ts'
import { smallSystem } from '../../support/smallSystem.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import { dice, seeds } from '../failover/random.ts'

const STORE = 'enable.auto.offset.store'

const fileOf = (lab, faults, config = {}, { client = 'librdkafka', seed = 1, ...workload } = {}) => ({
  lab,
  seed,
  until: '150 s',
  world: {
    ...(lab === 'groups' && { nodes: 2 }),
    workload: { partitions: 1, recordEvery: 1000, ...(lab === 'failover' && { consumers: 2 }), ...workload },
    faults: faults.map((fault) => (lab === 'groups' ? { node: 0, ...fault } : fault)),
  },
  variants: [{ client, config }],
})

function outcomeOf(...setup) {
  const [{ skipped, processedTwice, duplicates }] = runScenario(library.parse(fileOf(...setup))).readings
  return { skipped: skipped.value, twice: (processedTwice ?? duplicates).value }
}

const crashInRecord = (at = 30_000) => [
  { kind: 'slow batch', at: 12_000, until: 100_000 },
  { kind: 'crash', at },
]

describe.each(['groups', 'failover'])('%s', (lab) => {
  // In Consumer groups, the seed decides who has the only partition.
  const each = { partitions: 2 }

  test.each(seeds(sampledRuns(30)))(
    'case %i: a crash skips a committed record, unless it is stored after the work',
    (seed) => {
      const { below, pick } = dice(seed)
      const interval = pick([500, 5000])
      const faults = crashInRecord(14_000 + interval + below(50_000))
      const config = {
        'auto.commit.interval.ms': interval,
        'session.timeout.ms': 10_000,
        'max.poll.interval.ms': pick([20_000, 300_000]),
        'partition.assignment.strategy': pick(['range,roundrobin', 'cooperative-sticky']),
      }
      const rest = { seed, partitions: 2 + below(4), timePerRecord: pick([0, 1, 150]) }
      expect(outcomeOf(lab, faults, config, rest)).toEqual({ skipped: 1, twice: 0 })
      expect(outcomeOf(lab, faults, { ...config, [STORE]: false }, rest).skipped).toBe(0)
      expect(outcomeOf(lab, faults, { ...config, 'enable.auto.commit': false }, rest).skipped).toBe(0)
      expect(outcomeOf(lab, faults.slice(0, 1), config, rest).skipped).toBe(0)
    },
  )

  test('a record is also skipped after a pause, and in a hang without an end', () => {
    const pause = { kind: lab === 'groups' ? 'pause' : 'pause consumer', at: 20_000 }
    const paused = [{ kind: 'slow batch', at: 10_000, until: 30_000 }, pause, { kind: 'crash', at: 40_000 }]
    for (const faults of [paused, [{ kind: 'slow batch', at: 10_000 }]])
      expect(outcomeOf(lab, faults, { 'max.poll.interval.ms': 60_000 }, each).skipped).toBe(1)
  })

  test('the Java consumer skips nothing', () => {
    expect(outcomeOf(lab, crashInRecord(), {}, { client: 'java', ...each }).skipped).toBe(0)
  })

  test('auto.commit.interval.ms=0 turns periodic commits off', () => {
    const { skipped, twice } = outcomeOf(lab, crashInRecord(), { 'auto.commit.interval.ms': 0 }, each)
    expect(skipped).toBe(0)
    expect(twice).toBeGreaterThanOrEqual(11)
  })

  test('the setting is offered with the code that it needs', async () => {
    const { stdout } = await command('run -', JSON.stringify(fileOf(lab, crashInRecord(), {}, each)))
    expect(stdout).toMatch(
      /# Only with code that stores each offset after its work\.\s+enable\.auto\.offset\.store=false/,
    )
    expect(stdout).toContain('Your code must store')
  })
})

test.each(seeds(sampledRuns(120)))('group %i recovers, and its texts name nothing that only Java has', async (seed) => {
  const { below, pick } = dice(seed)
  const kinds = ['crash', 'close', 'pause', 'slow batch', 'cut link', 'slow link', 'move coordinator']
  const faults = seeds(1 + below(2)).map(() => ({ kind: pick(kinds), at: below(20_000), length: 1 + below(40_000) }))
  const config = {
    'enable.auto.commit': pick([true, false]),
    'auto.commit.interval.ms': pick([0, 5000]),
    'max.poll.interval.ms': 20_000,
    ...pick([
      { 'session.timeout.ms': 8000 },
      { 'session.timeout.ms': 8000, 'partition.assignment.strategy': 'cooperative-sticky' },
      { 'group.protocol': 'consumer' },
    ]),
  }
  const file = fileOf('groups', faults, config, { seed, partitions: 3, timePerRecord: pick([1, 100]) })
  const { model, scenario, traces, readings } = runScenario(library.parse(file))
  const [[trace], [{ unread, lag }]] = [traces, readings]
  expect([trace.ended, Boolean(unread.atLeast), lag.isHealthy]).toEqual(['until', false, true])
  const texts = JSON.stringify([
    seeds(trace.eventCount - 1).map((event) => [model.events.sentence(trace, event), causesOf(trace, event)]),
    Object.keys(readings[0]).map((id) =>
      reasonsOfTrace({ trace, scenario, readings: readings[0] }, id).map(({ text }) => text),
    ),
    model.timers(scenario, 0).map(({ absence }) => absence),
    (await command('run - --quick', JSON.stringify(file))).stdout,
  ])
  expect(
    texts.match(/.{0,80}(undefined|NaN|Infinity|max\.poll\.records|commitSync|Exception).{0,30}/)?.[0],
  ).toBeUndefined()
})

test('a skipped record does not count as processed', async () => {
  const { stdout } = await command(
    'run - --quick',
    JSON.stringify(fileOf('groups', crashInRecord(), {}, { partitions: 2 })),
  )
  const [, processed, all, lag] = /processes (\d+) of (\d+) records.*lag=(\d+)/s.exec(stdout).map(Number)
  expect(processed).toBe(all - lag - 1)
})

wholeRunTest('a review names the risk, and fails only if the user requires it', () => {
  const reviewWith = (...requirements) => {
    const { world, variants } = fileOf('failover', [], { 'session.timeout.ms': 10_000 })
    const system = library.parse(smallSystem(['consumer-crashes'], { world, variants, requirements }))
    return perform(reviewOf(readReview(system)))
  }
  const statusesOf = ({ failures }) => failures.map(({ status }) => status)
  const usual = reviewWith('lost = 0')
  expect(statusesOf(usual.variants[0])).toEqual(['holds', 'holds'])
  expect(headlineNotesOf(usual)).toEqual([
    expect.stringContaining('producer is not idempotent by default'),
    expect.stringContaining('can skip a record'),
  ])
  const [strict] = reviewWith('skipped = 0').variants
  expect([strict, strict.changes].map(statusesOf)).toEqual([
    ['holds', 'fails'],
    ['holds', 'holds'],
  ])
  expect(strict.changes.proposal).toEqual([{ id: STORE, value: 'false' }])
})

test.each([
  ['auto.commit.interval.ms=0', true],
  ['auto.commit.interval.ms=0\nenable.auto.commit=false', false],
  ['auto.commit.interval.ms=1000', false],
])('the check of %j says that periodic commits are off: %s', async (text, isOff) => {
  const { stdout } = await command('doctor - --library librdkafka', `group.id=a\n${text}`)
  expect(stdout.includes('turns periodic commits off')).toBe(isOff)
})

test.each(['enable.sparse.connections', 'coordinator.query.interval.ms'])('%s can matter if a broker fails', (key) => {
  expect(effectOfSetting(key).when).toBe('broker fails')
})
