// The cards, links and activity of Connections and Requests.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { eventsOfKind, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { addFault, setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { StorySoFar } from '../../../src/drawing/cluster/live/storySoFar.ts'
import { brokerFaults } from '../../../src/labs/shared/client/faults.ts'
import { ASKED, CALLBACK, THREW } from '../../../src/simulation/client/trace/producerEvents.ts'
import { cardLaws, clusterIn } from '../../support/cardLaws.ts'
import { editedPreset, latestScenario, runOf, withLanes } from '../../support/run.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

const presets = allPresets().filter(({ scenario }) => ['client', 'requests'].includes(scenario.lab))
const example = (link) => presets.find((each) => each.link === link).scenario
const withWorkload = (kind) => presets.find(({ scenario }) => scenario.world.workload.kind === kind).scenario
const producer = example('break-send')
const broken = (fault, until = 100_000) =>
  addFault({ ...producer, until }, { kind: 'black hole', node: 0, at: 4000, on: true, ...fault })

// A broker has a row for an idle limit from the start of the run, so these faults are part of a base scenario.
const kinds = Object.keys(brokerFaults).filter((kind) => !kind.endsWith(' idle'))

cardLaws('the running producer', producer, { until: 150_000, cases: 8 })
cardLaws('a producer with any fault', producer, { kinds, cases: 16 })
cardLaws('30 brokers', setNodeCount(producer, 30), { cases: 2 })
cardLaws('a client that connects', example('offline'), { kinds })
cardLaws('a consumer', withWorkload('consumer'), { kinds })
cardLaws('an admin client', withWorkload('admin'), { kinds })
cardLaws('idle connections', example('idle'), { until: 700_000, cases: 2 })

const rowsAt = (cluster, at, node = 0) => cluster.nodes[node].cardAt(at).sections.flatMap(({ rows }) => rows)
const textsAt = (...args) =>
  rowsAt(...args).flatMap(({ text, instead, label }) => [text ?? instead ?? label ?? []].flat())
const timersAt = (...args) => rowsAt(...args).flatMap(({ running }) => running ?? [])
const activityAt = (cluster, at) => cluster.activities[0].stateAt(at)

function expectAllRecords(scenario, variant, shares) {
  const [trace, cluster] = [runOf(scenario).traces[variant], clusterIn(scenario, variant)]
  const sent = eventsOfKind(trace, ASKED).filter((event) => wordAt(trace, event, 'what') === 'send')
  const failures = eventsOfKind(trace, CALLBACK, THREW).filter((event) => wordAt(trace, event, 'outcome') !== 'ok')
  const successes = eventsOfKind(trace, CALLBACK).filter((event) => wordAt(trace, event, 'outcome') === 'ok')
  for (const at of shares.map((share) => Math.floor(share * trace.until))) {
    const [succeeded, failed] = cluster.nodes[0].cardAt(at).facts.map((fact) => Number(fact.replace(/\D/g, '')))
    const { count } = rowsAt(cluster, at).find(({ kind }) => kind === 'records')
    expect([succeeded + failed + count, succeeded, failed]).toEqual(
      [sent, successes, failures].map((events) => events.filter((event) => timeOf(trace, event) <= at).length),
    )
  }
}

describe('the records that were sent are those that succeeded, failed or wait', () => {
  test('with any fault', () => {
    const fault = fc.record({
      kind: fc.constantFrom(...kinds.filter((kind) => kind !== 'no coordinator')),
      node: fc.nat(2),
      at: fc.nat(20_000),
      until: fc.integer({ min: 20_001, max: 200_000 }),
    })
    const shares = fc.array(
      fc.nat(1000).map((n) => n / 1000),
      { minLength: 20 },
    )
    fc.assert(
      fc.property(fault, fc.nat(1), shares, (each, variant, at) =>
        expectAllRecords(broken(each, 160_000), variant, at),
      ),
      { numRuns: sampledRuns(10) },
    )
  })

  test.each(sampledInputs(presets.filter(({ scenario }) => scenario.world.workload.kind === 'produce')))(
    'in $id',
    ({ scenario }) => expectAllRecords(scenario, 0, [0, 0.01, 0.1, 0.5, 0.9, 1]),
  )
})

describe('a broker of the running producer drops all packets', () => {
  const [old, recent] = [0, 1].map((variant) => clusterIn(broken({}, 620_000), variant))

  test('the old release waits for the kernel, and the new one for its request timeout', () => {
    expect(timersAt(old, 28_000).map(({ id }) => id)).toEqual(['tcp-retries'])
    expect(textsAt(old, 28_000)).toContain('No request timeout in this release')
    expect(timersAt(recent, 28_000).map(({ id }) => id)).toEqual(['delivery', 'request', 'tcp-retries'])
    expect([old, recent].map((each) => activityAt(each, 28_000).tone)).toEqual(['kernel', 'setting'])
    expect(old.links[0].stateAt(28_000)).toEqual({ state: 'no response', tone: 'failed', isDashed: true })
    expect(old.nodes.map((node) => !!node.cardAt(28_000).fault)).toEqual([false, true, false, false])
  })

  test('the count is that of the instant', () => {
    for (const each of [old, recent]) expect(textsAt(each, 28_000)).toContain('8 records wait for broker 1')
    expect(textsAt(old, 585_000)).toContain('194 records wait for broker 1')
  })

  test('the request timeout is that of the oldest request, until it expires', () => {
    const deadlineAt = (at) => timersAt(recent, at).find(({ id }) => id === 'request').deadline
    expect([8400, 18_500, 36_006].map(deadlineAt)).toEqual([36_006, 36_006, 36_006])
  })

  test('a repair leaves the past, and the old release waits for the next retransmission', () => {
    const repaired = [0, 1].map((variant) => clusterIn(broken({ until: 600_000 }, 700_000), variant))
    for (const at of [28_000, 300_000, 599_999])
      expect(repaired.map((each) => activityAt(each, at))).toEqual([old, recent].map((each) => activityAt(each, at)))
    const { timer } = activityAt(repaired[0], 600_000).wait
    expect(timer.id).toBe('retransmission')
    expect(activityAt(repaired[0], timer.deadline + 1000).tone).toBe('healthy')
    expect(activityAt(repaired[1], 620_000).tone).toBe('healthy')
  })
})

test('healthy traffic changes neither the activity nor the texts of the Kafka client and the kernel', () => {
  const cluster = clusterIn({ ...producer, until: 30_000 }, 1)
  const layersAt = (at) => cluster.nodes[0].cardAt(at).sections.slice(1)
  expect(cluster.activities[0].changes()).toEqual([0])
  for (let at = 5000; at < 9000; at += 37) expect(layersAt(at)).toEqual(layersAt(5000))
})

test.each([
  ['a request is lost', latestScenario('unanswered-request'), 240_000, 'kernel'],
  ['the fault has ended', editedPreset('unanswered-request', { 'fault.1.end': 220_000 }), 240_000, 'kernel'],
  ['a response is lost', example('twice'), 10_000, 'setting'],
])('a wait has the color of its timer if %s', (_, scenario, at, tone) => {
  const cluster = clusterIn(scenario)
  expect(activityAt(cluster, at).tone).toBe(tone)
  expect(timersAt(cluster, at)).toContainEqual(activityAt(cluster, at).wait.timer)
})

test('a timeout stays on the card when it has expired', () => {
  const [old, recent] = [0, 1].map((variant) => clusterIn(example('offline'), variant))
  expect(textsAt(old, 127_000)).toEqual(expect.arrayContaining(['Gave up on broker 1', 'expired at 127 s']))
  expect(old.links[0].stateAt(127_000).state).toBe('timed out')
  expect(textsAt(recent, 127_000)).toContain('expired at 20 s')
})

test('the kernel has no timer for a packet that is not lost yet', () => {
  const { runningAt } = clusterIn(broken({ at: 6020 }, 10_000))
  expect([6010, 6050].map((at) => runningAt(at, { ids: ['tcp-retries'] }).length)).toEqual([0, 1])
})

test('the ARP timeout runs even if the run ends before it', () => {
  const cluster = clusterIn(broken({ kind: 'unreachable', by: 'ARP', at: 0 }, 2000))
  expect(timersAt(cluster, 1500)).toMatchObject([{ id: 'arp', deadline: 3000 }])
})

test('of 30 brokers, the one with a fault has its own card', () => {
  const scenario = addFault(setNodeCount({ ...producer, until: 5000 }, 30), { kind: 'stop', node: 16, at: 0, on: true })
  const { nodes } = clusterIn(scenario)
  expect(nodes.map(({ name }) => name)).toEqual(['client', 'broker 1', 'broker 2', 'broker 17', '27 more brokers'])
  expect(nodes.at(-1).members).toHaveLength(27)
})

test('the story so far goes from the fault to the recovery, without routine events', () => {
  const storyOf = (kind, variant) => {
    const scenario = broken({ kind, until: 140_000 }, 300_000)
    const story = new StorySoFar(withLanes(runOf(scenario)), variant, clusterIn(scenario, variant).activities)
    return story.stepsAt(300_000, 20).map(({ text }) => text)
  }
  expect([
    storyOf('black hole', 0),
    storyOf('black hole', 1),
    storyOf('stop', 0),
    storyOf('pause', 1),
  ]).toMatchInlineSnapshot(`
    [
      [
        "Broker 1 is offline.",
        "A request to broker 1 is lost.",
        "Broker 1 is back online.",
        "No record is delayed, after a wait of 154 s.",
      ],
      [
        "Broker 1 is offline.",
        "A request to broker 1 is lost.",
        "The request timeout of 30 s expires, so the producer disconnects from broker 1.",
        "A SYN to broker 1 gets no response.",
        "The setup timeout of 10 s expires for broker 1.",
        "The delivery timeout of 120 s expires, so the producer gives up.",
        "A record fails with a TimeoutException.",
        "Broker 1 is back online.",
        "The delivery timeout of 120 s expires, so the producer gives up.",
        "A record fails with a TimeoutException.",
        "No record is delayed, after a wait of 120 s.",
      ],
      [
        "Broker 1 is killed.",
        "Broker 1 resets the connection.",
        "A connection to broker 1 is refused.",
        "Broker 1 starts again.",
        "A connection to broker 1 is refused.",
        "No record is delayed, after a wait of 134 s.",
      ],
      [
        "Broker 1 freezes.",
        "A request reaches broker 1, which does not respond.",
        "The request timeout of 30 s expires, so the producer disconnects from broker 1.",
        "The delivery timeout of 120 s expires, so the producer gives up.",
        "A record fails with a TimeoutException.",
        "Broker 1 resumes.",
        "No record is delayed, after a wait of 120 s.",
      ],
    ]
  `)
})
