// Sentences and figures that no preset has.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { curveQuestionOf, describePoint } from '../../../src/analysis/sweep/curve.ts'
import { differsOnlyInOwnValue, readQuestion } from '../../../src/analysis/sweep/question.ts'
import { worstRequirementOf } from '../../../src/analysis/sweep/runs.ts'
import { kindOf } from '../../../src/base/core/trace/trace.ts'
import { setSysctl, sysctlNames } from '../../../src/base/kafka/kernel/sysctls.ts'
import { minorOf } from '../../../src/base/kafka/versions.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { worstCaseOf } from '../../../src/labs/client/requests/results/worstCase.ts'
import { unmetFaults } from '../../../src/labs/failover/results/unmetFaults.ts'
import { sysctlInForce } from '../../../src/labs/shared/client/events/sysctlValue.ts'
import { command } from '../../support/command.ts'
import { reasonsIn } from '../../support/reasons.ts'
import { modelOf, run, runInputOf, runOf } from '../../support/run.ts'

function scenarioOf(file) {
  const { scenario, problems } = fromValue(file)
  expect(problems).toBeUndefined()
  return scenario
}

function sentencesOf(file, eventLimit?: number): string {
  const {
    model,
    traces: [trace],
  } = runOf(scenarioOf(file), eventLimit)
  return Array.from({ length: trace.eventCount }, (_, event) => model.events.sentence(trace, event)).join('\n')
}

const crash = { kind: 'crash', node: 0, at: 20_000 }
const skipping = {
  lab: 'groups',
  until: 90_000,
  world: { faults: [{ kind: 'slow batch', node: 0, at: 5000, until: 60_000 }, crash] },
  variants: [{ clients: 'librdkafka' }],
}

test('a group tells a skipped record, a skipped time and its limit of events', () => {
  expect(sentencesOf(skipping)).toContain('so the group skips that record')
  expect(sentencesOf({ lab: 'groups', until: '24 h', world: { faults: [] } })).toContain('Nothing changes for')
  expect(sentencesOf(skipping, 50)).toMatch(/limit/)
})

test('a crash can skip a record of librdkafka, even if no tested run shows it', async () => {
  const file = { ...skipping, world: { faults: [crash] }, requirements: ['skipped = 0'] }
  expect((await command('verify -', JSON.stringify(file))).code).not.toBe(0)
})

test('each event of a failover with consumers is in one of its filters', () => {
  const world = { workload: { consumers: 2 }, faults: [{ kind: 'kill', node: 0, at: 1000 }] }
  const {
    model: { events },
    traces: [trace],
  } = runOf(scenarioOf({ lab: 'failover', until: 15_000, world }))
  const topics = new Set(Array.from({ length: trace.eventCount }, (_, event) => events.topicOf(kindOf(trace, event))))
  expect(topics).toContain('consumers')
  expect(events.topics).toEqual(expect.arrayContaining([...topics]))
})

test('a restart during a shutdown has an effect, but not one during a restart', () => {
  const remarksAfter = (kind) => {
    const faults = [
      { kind, node: 0, at: 5000 },
      { kind: 'restart', node: 0, at: 5001 },
    ]
    const scenario = scenarioOf({ lab: 'failover', until: 30_000, world: { faults } })
    return JSON.stringify(unmetFaults(runOf(scenario).traces[0], scenario))
  }
  expect(remarksAfter('shut down')).toBe('[]')
  expect(remarksAfter('restart')).toContain('already shutting down')
})

test('a batch that ends frees its memory for a blocked send()', () => {
  const workload = { kind: 'produce', recordSize: 10_000, calls: [{ what: 'send', at: 0, count: 4, every: 1 }] }
  expect(
    sentencesOf({
      lab: 'requests',
      world: { workload, faults: [] },
      variants: [{ config: { 'buffer.memory': 20_000 } }],
    }),
  ).toMatch(/Batch 0 frees .* of buffer.memory/)
})

test.for([
  [9000, true],
  [0, false],
])('a record of librdkafka with message.timeout.ms=%i ends: %s', ([total, ends]) => {
  const scenario = scenarioOf({
    lab: 'requests',
    variants: [{ clients: 'librdkafka', config: { 'message.timeout.ms': total } }],
  })
  expect(worstCaseOf(scenario, 0)).toMatchObject({ total, ends })
})

test('the logged settings show a release that the log does not name', () => {
  const text = readFileSync('test/tools/diagnose/logs/producer-1.txt', 'utf8')
  const [named, guessed] = [text, text.replace(/.*(Kafka version|kafka-clients).*/g, '')].map(
    (each) => readInput(each).context.kafka,
  )
  expect([guessed.basis, minorOf(guessed.value)]).toEqual(['guess', minorOf(named.value)])
})

test('a member that needs several batches to join again misses the rebalance timeout', () => {
  const world = {
    nodes: 2,
    workload: { partitions: 2, timePerRecord: 100, recordEvery: 400, backlog: 20_000 },
    faults: [{ kind: 'start', node: 1, at: 100_000 }],
  }
  const scenario = scenarioOf({
    lab: 'groups',
    until: 400_000,
    world,
    variants: [{ kafka: '4.0', config: { 'group.protocol': 'consumer', 'max.poll.interval.ms': 60_000 } }],
  })
  expect(JSON.stringify(reasonsIn(runOf(scenario), 'removals'))).toContain('misses the rebalance timeout')
})

const FETCH = 'controller.quorum.fetch.timeout.ms'
function questionWith(timeout: number, latency = 5) {
  const scenario = scenarioOf({
    lab: 'quorum',
    world: { latency },
    variants: [{ config: { [FETCH]: timeout } }],
    vary: [`${FETCH}=600..3000`],
    requirements: ['elections = 0'],
  })
  return readQuestion(modelOf(scenario), scenario)
}

test('a sweep stays the same if only the swept value is edited', () => {
  expect(differsOnlyInOwnValue(questionWith(900), questionWith(1500))).toBe(true)
  expect(differsOnlyInOwnValue(questionWith(900), questionWith(900, 50))).toBe(false)
})

test('a point of a sweep tells its rejection, and the requirement that fails most often', () => {
  const { scenario, axes } = questionWith(900)
  expect(
    describePoint(curveQuestionOf(scenario, axes[0], 'elections'), { at: 700, rejection: 'Why.', results: [] }, 0),
  ).toMatch(/^700.ms is rejected. Why.$/)
  expect(
    worstRequirementOf({
      tallies: [
        { runs: 10, failed: 9, untested: 8 },
        { runs: 4, failed: 2, untested: 0 },
      ],
    }),
  ).toBe(1)
})

test('TCP_USER_TIMEOUT decides the end of an idle connection if it changes that time', () => {
  const keyWith = (userTimeout: number) => {
    const scenario = scenarioOf({ lab: 'requests' })
    const kernel = setSysctl(scenario.world.kernel, 'userTimeout', userTimeout)
    return sysctlInForce(withWorld(scenario, { kernel }), 0, 'tcp_keepalive_time').key
  }
  expect([keyWith(0), keyWith(30_000)]).toEqual(['tcp_keepalive_time', sysctlNames.userTimeout])
})

test('a reduced group counts about as many repeated records as the real one', () => {
  const [exact, reduced] = ['exact', 'reduced'].map((detail) => {
    const workload = { partitions: 48, consumers: 48, recordEvery: 500, detail }
    const world = { workload, faults: [{ kind: 'crash', consumer: 1, at: 14_000 }] }
    const variants = [{ config: { 'session.timeout.ms': 10_000, 'auto.commit.interval.ms': 60_000 } }]
    const run = runOf(scenarioOf({ lab: 'failover', until: 35_000, world, variants }))
    return run.readings[0].processedTwice.value
  })
  expect(exact).toBeGreaterThan(0)
  expect(Math.abs(reduced - exact)).toBeLessThanOrEqual(exact / 4)
})

test('a close during the setup of a connection stops a client of Kafka 2.7', () => {
  const scenario = scenarioOf({ lab: 'client', until: 5000, world: { faults: [] }, variants: [{ kafka: '2.7.0' }] })
  const input = runInputOf(scenario, 0)
  const calls = ['ready', 'close'].map((what) => ({ at: 0, what, node: -1 }))
  const { trace } = run({ ...input, world: { ...input.world, calls } })
  const { sentence } = modelOf(scenario).events
  const text = Array.from({ length: trace.eventCount }, (_, event) => sentence(trace, event)).join('\n')
  expect(text).toMatch(/The caller closes the connection.*poll\(\) throws IllegalStateException/s)
})
