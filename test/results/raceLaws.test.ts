// A period says what has ended it, and its exchange agrees with that.

import { expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import { parse } from '../../src/entry/library/index.ts'
import { conditionalLaws } from '../support/conditionalLaws.ts'

function racesOf(scenario) {
  const { traces, model } = runScenario(scenario)
  return traces.flatMap((trace, variant) => {
    const { builder } = partOf(scenario.lab, 'engine').lanes(trace, model.compile(scenario, variant), 'main')
    const { periods = [] } = buildLanes(builder)
    return periods.map((period) => ({ ...period, exchange: model.exchangeOf?.(trace, period, scenario, variant) }))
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
  'only a stopped period has a reason': 4,
  'a response is back when it stops the timer': 4,
  'an expired timer has no response in time': 2,
}
conditionalLaws('each timer agrees with its request', { cases: 50, minimums }, checkRaces)

const firstExpiry = (file, id) => racesOf(parse(file)).find(({ timer, end }) => timer === id && end === 'expired')

test('a Fetch that the leader holds for 500 ms is too late for a fetch timeout of 500 ms', () => {
  const variants = [{ kafka: '3.9', config: { 'controller.quorum.fetch.timeout.ms': 500 } }]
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
