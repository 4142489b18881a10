// The lanes of a producer run: the application, and each batch from its first wait to completion.

import { describe, expect, test } from 'vitest'
import { firstInnerLaneAt, innerLanesOf, MAX_INNER_LANES } from '../../../../src/base/core/lanes/innerLanes.ts'
import {
  type Lane,
  type LaneGroup,
  laneBuffers,
  type Mark,
  type Track,
  tones,
} from '../../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../../src/base/core/lanes/laneBuilder.ts'
import { ms } from '../../../../src/base/core/time.ts'
import { declarationOf, type Trace, timeOfRow } from '../../../../src/base/core/trace/trace.ts'
import type { ProduceCall } from '../../../../src/labs/shared/client/scenario/types.ts'
import type { ClientInput } from '../../../../src/simulation/client/input/world.ts'
import { close, flush, type ProducerOptions, producerOrder, send } from '../../../support/client/producer.ts'
import { fault } from '../../../support/client/scenario.ts'
import { periodLines, writeLabel } from '../../../support/lanes.ts'
import { engineFor, run } from '../../../support/run.ts'

type Drawn = { readonly trace: Trace; readonly group: LaneGroup }

async function drawn(input: ClientInput): Promise<Drawn> {
  const { trace } = run(input)
  return { trace, group: buildLanes(engineFor(input).lanes(trace, input).builder) }
}

function linesOf(lane: Lane, track: Track): string[] {
  return Array.from(track.from, (from, i) => {
    const moment = track.mark === 'dot' ? `${from}` : `${from}-${track.to[i]}`
    return `${moment} ${tones[track.tone[i] as number]} ${writeLabel(lane.labels[track.label[i] as number])}`
  })
}

function laneOf({ lanes }: LaneGroup, id: string): Lane {
  const lane = lanes.find((each) => each.id === id)
  if (!lane) throw new Error(`no lane ${id} among ${lanes.map((each) => each.id)}`)
  return lane
}

const marksOf = (lane: Lane, mark: Mark): string[] =>
  lane.tracks.filter((track) => track.mark === mark).flatMap((track) => linesOf(lane, track))

const marks = (group: LaneGroup, id: string, mark: Mark): string[] => marksOf(laneOf(group, id), mark)

const impatient = { 'request.timeout.ms': 1_000 }
const mute = (from: number, until?: number) => fault(1, 'mute', from, until)

/** The first send() opens the connection. The broker stops responding before the calls that follow. */
const muteAfterFirstSend = ({ calls = [], ...options }: ProducerOptions): ClientInput =>
  producerOrder({ ...options, until: 6_000, calls: [send(0), ...calls], faults: [mute(50)] })

describe('a batch', () => {
  test.each<readonly [name: string, order: ClientInput, id: string, spans: readonly string[]]>([
    [
      'lingers and waits for its connection before it is sent, once its records have waited for metadata',
      producerOrder({ kafka: '3.9', until: 100, topicKnown: false, producer: { linger: ms(5) } }),
      'batch 0',
      [
        '0-6 pending waits for metadata · max.block.ms',
        '6-12 setting waits · linger.ms',
        '12-16 plain waits for the connection',
        '16-18 healthy attempt 1',
      ],
    ],
    [
      'whose request times out is backed off, and fails by its delivery timeout in the accumulator',
      muteAfterFirstSend({
        kafka: '3.9',
        settings: impatient,
        producer: { deliveryTimeout: ms(3_500) },
        calls: [send(60)],
      }),
      'batch 1',
      [
        '60-1061 setting attempt 1 · request.timeout.ms',
        '1061-1162 backoff backoff · retry.backoff.ms',
        '1162-3561 plain waits for the connection',
      ],
    ],
    [
      'waits for a connection that gets no response',
      producerOrder({ kafka: '3.9', until: 500, faults: [fault(1, 'black hole')] }),
      'batch 0',
      ['0-500 plain waits for the connection'],
    ],
    [
      'that the broker refuses has an attempt that failed',
      producerOrder({ kafka: '3.9', until: 100, errors: [{ from: 0 as never, to: 99 as never, broker: 1, code: 17 }] }),
      'batch 0',
      ['0-4 plain waits for the connection', '4-6 failed attempt 1 · INVALID_TOPIC_EXCEPTION'],
    ],
    [
      'times out alone in the draft of KIP-19',
      muteAfterFirstSend({ kafka: 'kip-19-draft', settings: impatient, calls: [send(60), send(700)] }),
      'batch 2',
      [
        '700-1701 setting attempt 1 · request.timeout.ms',
        '1701-1802 backoff backoff · retry.backoff.ms',
        '1802-2803 setting attempt 2 · request.timeout.ms',
        '2803-2904 backoff backoff · retry.backoff.ms',
        '2904-3905 setting attempt 3 · request.timeout.ms',
        '3905-4006 backoff backoff · retry.backoff.ms',
        '4006-5007 setting attempt 4 · request.timeout.ms',
        '5007-5108 backoff backoff · retry.backoff.ms',
        '5108-6000 pending attempt 5 · in flight',
      ],
    ],
    [
      'that a forced close() aborts ends there',
      muteAfterFirstSend({ kafka: '3.9', calls: [send(60), close(200, 300)] }),
      'batch 1',
      ['60-500 failed attempt 1 · close() timed out'],
    ],
    [
      'is in flight to the end of the run where nothing ends it (0.8.2)',
      producerOrder({ kafka: '0.8.2', until: 900, calls: [send(0), send(300)], faults: [mute(290)] }),
      'batch 1',
      ['300-900 pending attempt 1 · in flight'],
    ],
  ])('%s', async (_, input, id, spans) => {
    const { group } = await drawn(input)
    expect(marks(group, id, 'span')).toEqual(spans)
  })

  test('that another request’s timeout disconnects links to that timeout', async () => {
    const input = muteAfterFirstSend({ kafka: '3.9', settings: impatient, calls: [send(60), send(700), send(1_100)] })
    const { group, trace } = await drawn(input)
    const [own, taken] = [laneOf(group, 'batch 1'), laneOf(group, 'batch 2')]
    expect(marksOf(own, 'span')[0]).toMatch(/setting attempt 1 · request\.timeout\.ms$/)
    expect(marksOf(own, 'dot')[0]).toMatch(/failed request timeout$/)
    expect(marksOf(taken, 'span')[0]).toMatch(/collateral attempt 1 · disconnected · batch 1 timed out$/)
    expect(marksOf(taken, 'dot')[0]).toMatch(/collateral disconnected · batch 1 timed out$/)
    const refers = taken.tracks.find((track) => track.refers)
    const row = refers?.row[0] as number
    expect(declarationOf(trace, row).name).toBe('CLOSE')
    expect(timeOfRow(trace, row)).toBe(refers?.from[0])
  })

  // Matches the recording of an unresponsive broker, with no API versions request and an exact clock.
  test('can be disconnected by an older metadata request', async () => {
    const constant = { ...impatient, 'retry.backoff.max.ms': 100 }
    const input = producerOrder({
      kafka: '3.9',
      settings: constant,
      until: 4_000,
      faults: [mute(0)],
      world: { latency: 0, selectOvershootMs: 0 },
      producer: { deliveryTimeout: ms(3_500) },
      asksApiVersions: false,
    })
    const { group } = await drawn(input)
    expect(marks(group, 'batch 0', 'span')).toEqual([
      '0-2000 setting attempt 1 · request.timeout.ms',
      '2000-2100 backoff backoff · retry.backoff.ms',
      '2100-3100 collateral attempt 2 · disconnected · Metadata timed out',
      '3100-3200 backoff backoff · retry.backoff.ms',
      '3200-3500 setting attempt 3 · delivery.timeout.ms',
    ])
    expect(marks(group, 'batch 0', 'dot')).toEqual([
      '2000 failed request timeout',
      '3500 failed TimeoutException · delivery.timeout.ms',
      '3100 collateral disconnected · Metadata timed out',
    ])
  })

  test('has one timer over all its attempts since 2.1, and a request timeout under each', async () => {
    const { group } = await drawn(
      muteAfterFirstSend({
        kafka: '3.9',
        settings: impatient,
        producer: { deliveryTimeout: ms(3_500) },
        calls: [send(60)],
      }),
    )
    const lane = laneOf(group, 'batch 1')
    expect(periodLines(group, 'request')).toContain('60-1061 of 1000')
    expect(periodLines(group, 'delivery')).toContain('60-3561 of 3500')
    expect(marksOf(lane, 'dot')).toContain('3561 failed TimeoutException · delivery.timeout.ms')
  })

  test('of 1.1 has a timer only while it is unsent', async () => {
    const { group } = await drawn(
      muteAfterFirstSend({ kafka: '1.1', settings: impatient, producer: { retries: 1 }, calls: [send(60)] }),
    )
    expect(periodLines(group, 'delivery')).toContainEqual(expect.stringMatching(/^1061-\d+ of 1100$/))
  })

  test('is named after its number, and says how many records share it', async () => {
    const { group } = await drawn(
      producerOrder({ kafka: '3.9', until: 100, producer: { linger: ms(5) }, calls: [send(0, { count: 3 })] }),
    )
    expect(laneOf(group, 'batch 0')).toMatchObject({ name: 'Batch 0', about: '3 records' })
  })

  test('is named beside the arrow of its request, and where the broker writes it', async () => {
    const { group } = await drawn(producerOrder({ kafka: '3.9', until: 100 }))
    expect(marks(group, 'broker 1', 'message')).toContain('4-5 plain Produce · batch 0')
    expect(marks(group, 'broker 1', 'message')).toContain('5-6 plain Produce response')
    expect(marks(group, 'log', 'span')).toEqual(['5-100 healthy batch 0 · offset 0'])
  })

  test('that a broker writes again after a pause is a duplicate', async () => {
    const input = producerOrder({
      kafka: '3.9',
      settings: impatient,
      until: 6_000,
      calls: [send(0), send(60)],
      faults: [fault(1, 'pause', 50, 2_000)],
    })
    const appended = marks((await drawn(input)).group, 'log', 'span')
    expect(appended.map((line) => line.replace(/^\S+ /, ''))).toEqual([
      'healthy batch 0 · offset 0',
      'healthy batch 1 · offset 1',
      'failed duplicate · batch 1 · offset 2',
    ])
  })
})

describe('records without a batch', () => {
  const input = producerOrder({
    kafka: '3.9',
    until: 5_000,
    topicKnown: false,
    producer: { maxBlock: ms(3_000) },
    calls: [send(0, { count: 3 }), send(60)],
    faults: [fault(1, 'black hole')],
  })

  test('have a lane for as long as they wait for metadata', async () => {
    const { group } = await drawn(input)
    expect(laneOf(group, 'record 0').about).toBe('3 records')
    expect(laneOf(group, 'record 3').about).toBe('')
    expect(marks(group, 'record 0', 'span')).toEqual(['0-3000 setting waits for metadata · max.block.ms'])
    expect(periodLines(group, 'max-block')).toContain('0-3000 of 3000')
    expect(marks(group, 'record 3', 'dot')).toEqual(['3060 failed TimeoutException · max.block.ms'])
  })

  test('name metadata.fetch.timeout.ms in 0.8.2, which has no max.block.ms', async () => {
    const early = { kafka: '0.8.2', until: 5_000, topicKnown: false, producer: { maxBlock: ms(3_000) } }
    const { group } = await drawn(producerOrder({ ...early, faults: [fault(1, 'black hole')] }))
    expect(periodLines(group, 'max-block')).toContain('0-3000 of 3000')
    expect((['span', 'dot'] as const).flatMap((mark) => marks(group, 'record 0', mark))).toEqual([
      '0-3000 setting waits for metadata · metadata.fetch.timeout.ms',
      '3000 failed TimeoutException · metadata.fetch.timeout.ms',
    ])
  })

  test('are blocked calls that end in an exception', async () => {
    const { group } = await drawn(input)
    expect(marks(group, 'caller', 'span')).toEqual(['0-3000 setting send() ×3 blocks', '60-3060 setting send() blocks'])
  })
})

describe('the application', () => {
  test.each<readonly [name: string, calls: readonly ProduceCall[], spans: readonly string[], about: string]>([
    ['sends that share a batch are one mark', [send(0, { count: 3 })], ['0-6 pending 3 records pending'], '3 records'],
    [
      'flush() returns when what it waits for is done',
      [send(0), flush(1)],
      ['0-6 pending record pending', '1-6 pending flush() blocks'],
      '',
    ],
    [
      'close() returns when the Sender has ended',
      [send(0), close(2)],
      ['0-6 pending record pending', '2-6 pending close() blocks'],
      '',
    ],
    ['a send() after close() throws', [close(0), send(10)], ['0-0 plain close()', '10-10 plain send()'], ''],
  ])('%s', async (_, calls, spans, about) => {
    const { group } = await drawn(producerOrder({ kafka: '3.9', until: 100, calls }))
    const caller = laneOf(group, 'caller')
    expect(marksOf(caller, 'span').sort()).toEqual([...spans].sort())
    expect(caller.about).toBe(about)
  })

  test('a close() whose time is up says so', async () => {
    const { group } = await drawn(muteAfterFirstSend({ kafka: '3.9', calls: [send(60), close(200, 300)] }))
    expect(marks(group, 'caller', 'dot')).toContain('500 failed close() timed out')
  })

  test('more calls of flush() at once than can lie beside one another are stacked, too', async () => {
    const flushes = [61, 62, 63, 64, 65, 66].map((at) => flush(at))
    const { group } = await drawn(
      muteAfterFirstSend({ kafka: '3.9', calls: [send(60, { count: 8, every: 20 }), ...flushes] }),
    )
    const caller = laneOf(group, 'caller')
    expect(marksOf(caller, 'span').filter((line) => line.includes('flush()'))).toHaveLength(4)
    expect(marksOf(caller, 'density').filter((line) => line.includes('flush()'))).toHaveLength(2)
  })

  test('more sends at once than can lie beside one another are stacked', async () => {
    const { group } = await drawn(muteAfterFirstSend({ kafka: '3.9', calls: [send(60, { count: 8, every: 20 })] }))
    expect(laneOf(group, 'caller').tracks.map(({ mark }) => mark)).toContain('density')
  })
})

describe('more than fifty batches', () => {
  const input = producerOrder({
    kafka: '3.9',
    brokers: 2,
    until: 4_000,
    partitions: 2,
    calls: [send(0, { count: 160, every: 20 })],
  })

  test('are one lane a partition, with every batch inside', async () => {
    const { group } = await drawn(input)
    expect(group.lanes.map(({ id }) => id)).toEqual([
      'caller',
      'partition 0',
      'partition 1',
      'log',
      'poll loop',
      'broker 1',
      'broker 2',
    ])
    const lane = laneOf(group, 'partition 0')
    expect(lane.about).toBe('80 batches, up to 1 at once')
    expect(lane.inside?.names).toHaveLength(80)
    const opened = innerLanesOf(lane, 0)
    expect(opened).toHaveLength(MAX_INNER_LANES)
    expect(opened[1]?.id).toBe('batch 2')
    expect(opened[1]?.about).toBe('partition 0')
    expect(marksOf(opened[1] as Lane, 'span')).toEqual(['40-42 healthy attempt 1'])
  })

  test('are opened at the first that the view shows', async () => {
    const lane = laneOf((await drawn(input)).group, 'partition 0')
    const first = firstInnerLaneAt(lane, 1_990)
    const [opened] = innerLanesOf(lane, first, 1)
    expect(opened && marksOf(opened, 'span')).toEqual(['2000-2002 healthy attempt 1'])
    expect(innerLanesOf(lane, 75)).toHaveLength(5)
    // An offset beyond the end shows the last 50.
    expect(innerLanesOf(lane, 80).map(({ id }) => id)).toEqual(innerLanesOf(lane, 30).map(({ id }) => id))
    expect(firstInnerLaneAt(lane, 4_000)).toBe(79)
  })

  test('fifty are still shown one by one', async () => {
    const { group } = await drawn(
      producerOrder({ kafka: '3.9', until: 4_000, calls: [send(0, { count: 50, every: 20 })] }),
    )
    expect(group.lanes.filter(({ id }) => id.startsWith('batch'))).toHaveLength(50)
    expect(group.lanes.filter(({ id, role }) => id.startsWith('batch') && role !== 'detail')).toHaveLength(4)
  })

  test('can be transferred from the worker', async () => {
    const { group } = await drawn(input)
    const buffers = laneBuffers(group)
    expect(new Set(buffers).size).toBe(buffers.length)
    const moved = structuredClone(group, { transfer: buffers })
    expect(innerLanesOf(laneOf(moved, 'partition 1'), 0)).toHaveLength(MAX_INNER_LANES)
  })
})
