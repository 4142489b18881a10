import { expect, test } from 'vitest'
import { eventsOfKind, hasRule, timeOf } from '../../../src/base/core/trace/trace.ts'
import * as library from '../../../src/entry/library/index.ts'
import { PROCESS } from '../../../src/simulation/cluster/trace/events.ts'
import { REGISTRATION_TIMEOUT } from '../../../src/simulation/cluster/trace/rules.ts'
import { sampledRuns } from '../../support/sample.ts'
import { dice, seeds } from './random.ts'
import { fault, run } from './run.ts'
import withoutControllers from './startWithoutControllers.json'

const KEY = 'initial.broker.registration.timeout.ms'

test('the result names the timeout and the restart that it assumes', () =>
  expect(library.run(withoutControllers).caveats.join()).toContain(`${KEY}=60000, and exits. The run assumes`))

test.each(seeds(sampledRuns(20)))('seed %i: each process exits at its timeout, until one has registered', (seed) => {
  const { below, pick } = dice(seed)
  const [timeout, startupTime, startsAt] = [1000 + below(40_000), 500 + below(5000), 5000 + below(5000)]
  const { trace, sessions, readings } = run({
    seed,
    until: 120_000,
    kafka: pick(['3.3', '3.9', '4.0', '4.4']),
    config: { [KEY]: timeout },
    workload: { controllers: 1, replicas: 1, recordEvery: 1000, startupTime },
    faults: [fault('kill', 0, 2000, startsAt), { kind: 'kill controller', at: 3000, until: 4000 + below(60_000) }],
  })
  const exits = eventsOfKind(trace, PROCESS).filter((event) => hasRule(trace, event, REGISTRATION_TIMEOUT))
  const lifetime = startupTime + timeout
  const count = Math.floor((sessions('registered')[0] - startsAt) / lifetime)
  expect(exits.map((event) => timeOf(trace, event))).toEqual(seeds(count).map((n) => startsAt + n * lifetime))
  expect(readings.outage.atLeast).toBe(false)
})
