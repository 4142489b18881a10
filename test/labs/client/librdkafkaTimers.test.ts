// The laws of timers and waits, for the connections and metadata requests of librdkafka.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { fromLink, run } from '../../../src/entry/library/index.ts'
import { lanesOf } from '../../support/client/lanes.ts'
import { librdkafkaCases, scenarioWith } from '../../support/client/librdkafkaCases.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledInputs } from '../../support/sample.ts'
import { expectTimerLaws } from '../../support/timerLaws.ts'

const cases = sampledInputs([...fc.sample(librdkafkaCases, { seed: SEED, numRuns: 40 }).entries()])

test.each(cases)(
  'case %i has valid periods, its waits add up, and an automatic run settles',
  (_, { scenarioUntil }) => {
    const scenario = scenarioUntil('auto')
    expectTimerLaws(scenario)
    for (const [id, { value, parts, atLeast }] of Object.entries(run(scenario).variants[0].measures)) {
      if (parts)
        expect
          .soft(
            parts.reduce((sum, { ms }) => sum + ms, 0),
            id,
          )
          .toBe(value)
      expect.soft(atLeast, id).toBeFalsy()
    }
    expect(runScenario(scenario).traces[0].until).toBeLessThan(400_000)
  },
)

const frozen = { faults: [0, 1, 2].map((node) => ({ kind: 'pause', node })) }

test.each([
  ['api-versions', {}, 10_000],
  ['request', { 'socket.timeout.ms': 4000 }, 4000],
  ['setup', { 'socket.connection.setup.timeout.ms': 3000 }, 3000],
  ['delivery', { 'message.timeout.ms': 2000 }, 2000],
])('with frozen bootstrap servers, the timer %s expires first with %j', (timer, config, length) => {
  const { periods } = lanesOf(scenarioWith('client', 1, 20_000, frozen, config))
  const [first] = periods
    .filter((each) => each.end === 'expired' && !each.timer.endsWith('backoff'))
    .sort((a, b) => a.endedAt - b.endedAt)
  expect([first.timer, first.deadline - first.armedAt]).toEqual([timer, length])
})

// biome-ignore format: a case is one line.
test.each([
  ['a rebootstrap', '#c1.z.I1AcYSlrlBJLgaUxVcoaHIUA6fkY2I6kYj6GZEzUPIGZsrGnVEgShFbzTpD8BS6wsCXJnMykohRwVAGjGnfsgSMF3GRDRB-SXpB12GMYWIpkJushNZvTgGGfAWyYA0OnLDEH0iqEVh3QfiO2bkJiQaYeKPBAzUpsjV0jkDJgakIkRWweA1UKCI-BeOR7jJCLLMHuia0FAA.86faf845'],
  ['the first metadata', '#c1.z.I1AcwcsaS0tjeFpVSiwFlseDtbTB3ukajOWFqaEZMFBRsxfeLATVaGxpbAk0mLgMhaHb0NjEDFhGYLUWKE5GTsSW23Iyk4pSIKkQI9GDExm4CYpIjsgagEZiT7HEtHLNjSyBsQhVidbnAYYLsGDNTNZD6kmkAZNJBrCvAozIssQciBHQvgO4I43ZrAfKJRZk6oGiGeQEbM1_UwMLcO4CAA.ba53b057'],
])('a reconnect backoff that %s drops does not end a part of the wait', (_, link) => {
  expectTimerLaws(fromLink(link))
})
