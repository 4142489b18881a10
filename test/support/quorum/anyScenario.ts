// Generates valid quorum scenarios for property tests.

import fc from 'fast-check'
import { controllerReleases } from '../../../src/base/kafka/releases.ts'
import { settingKeysIn } from '../../../src/base/kafka/settings/form.ts'
import { faultFieldsOf, faultKindsIn, normalizeFault } from '../../../src/base/scenario/faultFields.ts'
import { type Fault, linkDirections } from '../../../src/base/scenario/faults.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { switchNamed } from '../../../src/base/scenario/switches.ts'
import { quorumStarts } from '../../../src/labs/quorum/scenario/types.ts'

const LAB = { lab: 'quorum' }

const length = (max: number) => fc.oneof(fc.nat({ max: Math.min(max, 3000) }), fc.nat({ max }))

const fault = (nodes: number, until: number): fc.Arbitrary<Fault> =>
  fc
    .record(
      {
        at: fc.nat({ max: until }),
        lasts: fc.integer({ min: 1, max: until }),
        kind: fc.constantFrom(...faultKindsIn(LAB)),
        node: fc.nat({ max: nodes }),
        peer: fc.nat({ max: nodes }),
        way: fc.constantFrom(...linkDirections),
        slower: fc.integer({ min: 1, max: 3000 }),
        message: fc.constantFrom(...faultFieldsOf(labOf(LAB)).message.choices.map(([type]) => type)),
        nth: fc.integer({ min: 1, max: 9 }),
        toldAfter: fc.nat({ max: 3000 }),
        resumes: fc.constantFrom('timers', 'inbox'),
        on: fc.boolean(),
      },
      { requiredKeys: ['at', 'kind', 'node', 'on'] },
    )
    .map(({ lasts, peer, toldAfter, ...rest }) =>
      normalizeFault(labOf(LAB), {
        ...rest,
        ...(lasts !== undefined && { until: rest.at + lasts }),
        ...(peer !== undefined && peer !== rest.node && { peer }),
        ...(toldAfter !== undefined && !rest.message?.endsWith(' answer') && { toldAfter }),
      }),
    )

const variant = (faults: number) =>
  fc
    .record({
      kafka: fc.constantFrom(...controllerReleases.map(({ id }) => id)),
      values: fc
        .subarray([...settingKeysIn(LAB)])
        .chain((keys) => fc.tuple(...keys.map((key) => fc.tuple(fc.constant(key), length(20_000))))),
      turned: fc
        .subarray(Object.keys(labOf(LAB).switches), { maxLength: 3 })
        .chain((knobs) =>
          fc.tuple(...knobs.map((knob) => fc.tuple(fc.constant(knob), fc.constantFrom(...switchNamed(knob).values)))),
        ),
      world: fc.record(
        {
          latency: length(limits.latencyMs),
          seed: length(limits.seed),
          faults: fc
            .subarray(Array.from({ length: faults }, (_, i) => i))
            .chain((indices) => fc.tuple(...indices.map((index) => fc.tuple(fc.constant(index), fc.boolean())))),
        },
        { requiredKeys: [] },
      ),
    })
    .map(({ kafka, values, turned, world }) => ({
      kafka,
      knobs: Object.fromEntries(turned),
      config: { controller: Object.fromEntries(values) },
      world,
    }))

/** Any valid quorum scenario, as normalized by `parse`. */
export const anyQuorumScenario: fc.Arbitrary<Scenario> = fc
  .record({
    voters: fc.integer({ min: 1, max: limits.voters }),
    observers: fc.nat({ max: 3 }),
    until: fc.integer({ min: 1, max: 20_000 }),
  })
  .chain(({ voters, observers, until }) => {
    const nodes = voters + observers
    return fc.record({ faults: fc.array(fault(nodes, until), { maxLength: 8 }) }).chain(({ faults }) =>
      fc.record({
        v: fc.constant(1),
        lab: fc.constant('quorum'),
        seed: length(limits.seed),
        until: fc.constant(until),
        world: fc.record({
          nodes: fc
            .shuffledSubarray(
              Array.from({ length: nodes }, (_, i) => i >= voters),
              { minLength: nodes },
            )
            .map((roles) => roles.map((observer) => (observer ? { observer } : {}))),
          latency: length(limits.latencyMs),
          faults: fc.constant(faults),
          workload: fc.record(
            {
              kind: fc.constant('quorum'),
              start: fc.constantFrom(...quorumStarts),
              links: fc.uniqueArray(
                fc
                  .record({ from: fc.nat({ max: nodes - 1 }), to: fc.nat({ max: nodes - 1 }), latency: length(2000) })
                  .filter(({ from, to }) => from !== to),
                { maxLength: nodes === 1 ? 0 : 6, selector: ({ from, to }) => `${from}-${to}` },
              ),
              proposedBound: fc.constant(true),
            },
            { requiredKeys: ['kind', 'start'] },
          ),
        }),
        variants: fc.array(variant(faults.length), { minLength: 1, maxLength: limits.variants }),
      }),
    )
  })
  .map((input) => {
    const parsed = parse(input)
    if ('problems' in parsed) throw new Error(`not valid: ${JSON.stringify(parsed.problems)}`)
    return parsed.scenario
  })
