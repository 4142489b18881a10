// Properties that hold for the lanes of every producer run.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { innerLanesOf } from '../../../../src/base/core/lanes/innerLanes.ts'
import type { Lane, LaneGroup } from '../../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../../src/base/core/lanes/laneBuilder.ts'
import { ms } from '../../../../src/base/core/time.ts'
import { declarationOf, type Trace, timeOfRow } from '../../../../src/base/core/trace/trace.ts'
import type { ClientInput } from '../../../../src/simulation/client/input/world.ts'
import { close, flush, producerOrder, send } from '../../../support/client/producer.ts'
import { fault } from '../../../support/client/scenario.ts'
import { writeLabel } from '../../../support/lanes.ts'
import { engineFor, run } from '../../../support/run.ts'
import { sampledRuns } from '../../../support/sample.ts'

type Drawn = { readonly trace: Trace; readonly group: LaneGroup }

async function drawn(input: ClientInput): Promise<Drawn> {
  const { trace } = run(input)
  return { trace, group: buildLanes(engineFor(input).lanes(trace, input).builder) }
}

const releases = ['0.8.2', 'kip-19-draft', '0.9', '0.10.2', '1.1', '2.0', '2.1', '2.4', '3.4', '3.9', '4.4'] as const

const anyCalls = fc.array(
  fc.oneof(
    fc
      .tuple(fc.nat(4_000), fc.integer({ min: 1, max: 30 }), fc.nat(60))
      .map(([at, count, every]) => send(at, { count, every })),
    fc.nat(4_000).map(flush),
    fc.tuple(fc.nat(9_000), fc.nat(3_000)).map(([at, timeout]) => close(at, timeout)),
  ),
  { minLength: 1, maxLength: 4 },
)

const orders = fc
  .record({
    release: fc.constantFrom(...releases),
    calls: anyCalls,
    partitions: fc.integer({ min: 1, max: 4 }),
    topicKnown: fc.boolean(),
    isNew: fc.boolean(),
    linger: fc.nat(30),
    timeout: fc.integer({ min: 100, max: 2_000 }),
    retries: fc.constantFrom(0, 1, 5, 2_147_483_647),
    muteFrom: fc.nat(3_000),
    muteFor: fc.nat(4_000),
    kind: fc.constantFrom('mute' as const, 'black hole' as const, 'stop' as const, 'pause' as const),
  })
  .map(({ release, calls, partitions, topicKnown, isNew, linger, timeout, retries, muteFrom, muteFor, kind }) =>
    producerOrder({
      kafka: release,
      settings: release === '0.8.2' ? {} : { 'request.timeout.ms': timeout },
      brokers: 2,
      until: 9_000,
      faults: [fault(1, kind, muteFrom, muteFrom + muteFor + 1)],
      partitions,
      topicKnown,
      calls,
      ...(isNew && { newProducer: true }),
      producer: {
        idempotent: isNew && Number(release) >= 3,
        linger: ms(linger),
        retries,
        deliveryTimeout: ms(2 * timeout),
        maxBlock: ms(timeout),
      },
    }),
  )

const batchLanes = ({ lanes }: LaneGroup): Lane[] =>
  lanes.flatMap((lane) => (lane.inside ? innerLanesOf(lane, 0, lane.inside.names.length) : [lane]))

describe('laws', () => {
  test('the spans of a batch neither overlap nor leave a gap, and all marks lie within the run, in order', async () => {
    await fc.assert(
      fc.asyncProperty(orders, async (input) => {
        const { group, trace } = await drawn(input)
        for (const lane of batchLanes(group)) {
          const isLife = /^(batch|record) /.test(lane.id)
          for (const { mark, from, to, label, row } of lane.tracks) {
            for (let i = 0; i < from.length; i++) {
              if (i > 0) expect(from[i]).toBeGreaterThanOrEqual(from[i - 1] as number)
              if (i > 0 && mark === 'span' && isLife) expect(from[i]).toBe(to[i - 1])
              if (i > 0 && mark === 'span') expect(from[i]).toBeGreaterThanOrEqual(to[i - 1] as number)
              expect(to[i]).toBeGreaterThanOrEqual(from[i] as number)
              expect(to[i]).toBeLessThanOrEqual(trace.until)
              expect(writeLabel(lane.labels[label[i] as number])).toMatch(/\S/)
              expect(row[i]).toBeGreaterThanOrEqual(0)
            }
          }
        }
      }),
      { numRuns: sampledRuns(80) },
    )
  })

  test('every batch and every record is somewhere, and ends where its callback is called or its send() throws', async () => {
    await fc.assert(
      fc.asyncProperty(orders, async (input) => {
        const { group, trace } = await drawn(input)
        const lanes = batchLanes(group).filter(({ id }) => /^(batch|record) /.test(id))
        const told = new Set<string>()
        for (let row = 0; row < trace.rows; row++) {
          if (['CALLBACK', 'THREW'].includes(declarationOf(trace, row).name)) told.add(`${timeOfRow(trace, row)}`)
        }
        for (const lane of lanes) {
          const end = lane.tracks.find(({ mark, refers }) => mark === 'dot' && !refers)
          const spans = lane.tracks.find(({ mark }) => mark === 'span')
          if (end === undefined) expect(spans?.to.at(-1)).toBe(trace.until)
          else {
            expect(told).toContain(`${end.from[0]}`)
            if (spans) expect(spans.to.at(-1)).toBe(end.from[0])
          }
        }
      }),
      { numRuns: sampledRuns(60) },
    )
  })
})
