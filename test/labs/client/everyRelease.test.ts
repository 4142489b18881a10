// Runs random worlds with every client release and every kind of application.

import fc from 'fast-check'
import { test } from 'vitest'
import { clientReleases } from '../../../src/base/kafka/releases.ts'
import { missingClientProblem, settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario, Workload } from '../../../src/base/scenario/scenario.ts'
import { world } from '../../../src/labs/client/presets/world.ts'
import { clientInputOf } from '../../../src/labs/client/requests/compile.ts'
import type { ProduceCall } from '../../../src/labs/shared/client/scenario/types.ts'
import { fault } from '../../support/client/scenario.ts'
import { sampledRuns } from '../../support/sample.ts'
import { expectCausalAndRepeatable } from '../../support/traceProperties.ts'

const EVENTS = 1_500
const time = fc.oneof(fc.constant(0), fc.nat({ max: 4_000 }))

const anyFault = fc
  .tuple(
    fc.constantFrom(1, 2),
    fc.constantFrom('mute', 'black hole', 'refuse', 'pause', 'stop', 'forget connections'),
    time,
    time,
  )
  .map(([broker, kind, at, lasts]) => fault(broker, kind, at, at + lasts + 500))

const anyWorld = fc.record({
  seed: fc.nat({ max: 1_000 }),
  faults: fc.array(anyFault, { minLength: 1, maxLength: 5 }),
  latency: fc.nat({ max: 80 }),
  known: fc.boolean(),
  sends: fc.array(time, { minLength: 1, maxLength: 6 }),
  settings: fc.record({
    'request.timeout.ms': fc.integer({ min: 100, max: 2_000 }),
    'retry.backoff.ms': fc.integer({ min: 20, max: 300 }),
    'metadata.max.age.ms': fc.constantFrom(700, 300_000),
    retries: fc.constantFrom(1, 5),
  }),
})

function workloadsOf(known: boolean, sends: readonly number[]): Workload[] {
  const calls = [...sends].sort((a, b) => a - b).map((at): ProduceCall => ({ at, what: 'send', partition: at % 2 }))
  return [
    { kind: 'send' },
    { kind: 'produce', partitions: 2, topicKnown: known, calls },
    { kind: 'consumer', known },
    { kind: 'admin', known },
  ]
}

test.each(clientReleases.map(({ id }) => id))(
  '%s: no effect comes before its cause, and a run repeats exactly',
  (kafka) => {
    fc.assert(
      fc.property(anyWorld, ({ seed, faults, latency, known, sends, settings }) => {
        for (const workload of workloadsOf(known, sends)) {
          const client = componentOf(workload)
          if (missingClientProblem(kafka, client) !== undefined) continue
          const values = Object.entries(settings).filter(([key]) => settingOf(kafka, key, client))
          const scenario: Scenario = {
            v: 1,
            lab: workload.kind === 'send' ? 'client' : 'requests',
            title: '',
            seed,
            until: 8_000,
            world: world(2, 0, { faults, latency, jitter: true, workload }),
            variants: [{ name: kafka, kafka, config: { [client]: Object.fromEntries(values) } }],
          }
          expectCausalAndRepeatable(clientInputOf(scenario, 0, EVENTS))
        }
      }),
      { numRuns: sampledRuns(6) },
    )
  },
)
