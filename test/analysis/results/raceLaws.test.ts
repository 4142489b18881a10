// A period says what has ended it, and its exchange agrees with that.

import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { fromLink, parse } from '../../../src/entry/library/index.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { randomEditsOf, timedExamples } from '../../support/editedExamples.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { sampledInputs } from '../../support/sample.ts'

function racesOf(scenario) {
  const { traces, model } = runScenario(scenario)
  return traces.flatMap((trace, variant) => {
    const { builder } = partOf(scenario.lab, 'engine').lanes(trace, model.compile(scenario, variant))
    const { periods = [] } = buildLanes(builder)
    const isLibrdkafka = scenario.variants[variant].clients?.producer === 'librdkafka'
    return periods.map((period) => ({
      ...period,
      isLibrdkafka,
      exchange: model.exchangeOf?.(trace, period, scenario, variant),
    }))
  })
}

function checkRaces(scenario, applies = (_law) => {}) {
  const broken = []
  for (const race of racesOf(scenario)) {
    const { end, stoppedBy, armedAt, endedAt, deadline, exchange } = race
    const law = (name, holds) => {
      applies(name)
      if (!holds) broken.push({ name, ...race })
    }
    if (stoppedBy) law('only a stopped period has a reason', end === 'stopped' || end === 'reset')
    if (end === 'expired' && ['delivery', 'max-block'].includes(race.timer))
      law('a failure names its exception', (race.isLibrdkafka ? /_MSG_TIMED_OUT$/ : /\wException$/).test(race.outcome))
    if (
      ['setup', 'request'].includes(race.timer) &&
      ['response', 'connection'].includes(stoppedBy) &&
      endedAt > armedAt
    )
      law('a response has a request', exchange || scenario.lab === 'quorum')
    if (!exchange) continue
    const steps = [exchange.sentAt, exchange.arrivedAt, exchange.respondedAt, exchange.receivedAt]
    const times = [armedAt, ...steps.map((at) => at ?? Infinity)]
    law(
      'the steps are in order',
      times.slice(1).every((at, n) => at >= times[n]),
    )
    if (['response', 'connection', 'refusal'].includes(stoppedBy))
      law('a response is back when it stops the timer', exchange.receivedAt <= endedAt)
    if (end === 'expired') law('an expired timer has no response in time', times.at(-1) >= deadline)
  }
  expect(broken.slice(0, 2)).toEqual([])
}

const minimums = {
  'a failure names its exception': 1,
  'a response has a request': 4,
  'only a stopped period has a reason': 4,
  'a response is back when it stops the timer': 4,
  'an expired timer has no response in time': 2,
}
// Few scenarios have a record that times out. Seed 52003 has none among its first 90.
conditionalLaws('each timer agrees with its request', { cases: 50, further: 250, minimums }, checkRaces)

test.each(sampledInputs(timedExamples))('each timer of $id agrees with its request, also after edits', (preset) => {
  checkRaces(preset.scenario)
  for (const [, scenario] of randomEditsOf(preset, 20_000)) checkRaces(scenario)
})

test('the refusal of a repeated SYN is no response to a request', () =>
  checkRaces(fromLink('#c1.e.silent.1&latency=560&f1=refuse,1,1300,off&f2=black-hole,1,1300,off.95ff2ac9')))

test('an established connection ignores the RST for a repeated SYN, and ends at the RST for its request', () => {
  const world = { nodes: 1, latency: 560, faults: [{ kind: 'refuse', node: 0, at: 1300 }] }
  const races = racesOf(parse({ lab: 'client', until: 4000, world, variants: [{ kafka: '3.9' }] }))
  // The SYN is repeated at 1000 ms, so its RST arrives at 2120 ms.
  expect(races.find(({ timer }) => timer === 'request')).toMatchObject({
    armedAt: 1120,
    endedAt: 2240,
    stoppedBy: 'connection reset',
  })
})

const firstExpiry = (file, id) => racesOf(parse(file)).find(({ timer, end }) => timer === id && end === 'expired')

test('a Fetch that the leader holds for 500 ms is too late for a fetch timeout of 500 ms', () => {
  const variants = [{ kafka: '3.9', config: { 'controller.quorum.fetch.timeout.ms': 500, ...IDLE_LOG } }]
  const { armedAt: at, exchange } = firstExpiry(
    { lab: 'quorum', until: 4000, world: { latency: 20 }, variants },
    'fetch',
  )
  expect(exchange).toEqual({
    request: 'Fetch',
    sentAt: at,
    arrivedAt: at + 20,
    respondedAt: at + 520,
    receivedAt: at + 540,
  })
})

test('a SYN-ACK is too late on a link whose round trip is longer than the setup timeout', () => {
  const variants = [{ kafka: '3.9', config: { 'socket.connection.setup.timeout.ms': 100 } }]
  const { armedAt: at, exchange } = firstExpiry(
    { lab: 'client', until: 4000, world: { latency: 200 }, variants },
    'setup',
  )
  expect(exchange).toEqual({
    request: 'SYN',
    sentAt: at,
    arrivedAt: at + 200,
    respondedAt: at + 200,
    receivedAt: at + 400,
  })
})

test('the response of a paused broker is followed beyond the request timeout', () => {
  const world = { nodes: 1, latency: 10, faults: [{ kind: 'pause', node: 0, at: 0, until: 40_000 }] }
  const { exchange } = firstExpiry({ lab: 'client', until: 50_000, world, variants: [{ kafka: '3.9' }] }, 'request')
  expect(exchange).toEqual({
    request: 'ApiVersions',
    sentAt: 20,
    arrivedAt: 30,
    respondedAt: 40_000,
    receivedAt: 40_010,
  })
})

test('the timer that closes a connection names the error of its record', () => {
  const failures = racesOf(presetOf('unanswered-request').scenario).filter(({ outcome }) => outcome)
  expect(failures.slice(0, 2)).toMatchObject([
    { timer: 'tcp-retries', outcome: 'the record fails with NetworkException' },
    { timer: 'request', outcome: 'the record fails with NetworkException' },
  ])
})
