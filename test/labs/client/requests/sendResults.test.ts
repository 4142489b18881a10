// The results when records can fill buffer.memory: when send() first fails, what its callers get, and what decided
// that.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../../src/base/core/text/richText.ts'
import { updateFault } from '../../../../src/base/scenario/edit/edit.ts'
import type { Fault } from '../../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../../../../src/labs/client/scenario/bufferMemory.ts'
import type { ProduceCall, ProduceWorkload } from '../../../../src/labs/shared/client/scenario/types.ts'
import { readingsText } from '../../../support/client/outcome.ts'
import { clientScenario, fault, type VariantSpec } from '../../../support/client/scenario.ts'
import { detailsText, headFiguresIn, headlineTextsOf, variantResult } from '../../../support/results.ts'
import { presetScenario, runOf, traceOf, tracesOf } from '../../../support/run.ts'

/** Batches of 1000 bytes and records of 900 bytes. A batch holds 1 record, and the buffer holds 2 batches. */
const SMALL = { 'batch.size': 1_000, 'buffer.memory': 2_000 }

function sends(
  calls: readonly ProduceCall[],
  variants: readonly VariantSpec[],
  faults: readonly Fault[],
  until = 5_000,
): Scenario {
  const workload: ProduceWorkload = { kind: 'produce', partitions: 1, topicKnown: true, recordSize: 900, calls }
  const small = variants.map(([kafka, config]): VariantSpec => [kafka, { ...SMALL, ...config }])
  return { ...clientScenario(1, until, small, { faults, workload }), lab: 'requests' }
}

const send = (at: number, count = 1): ProduceCall => ({ at, what: 'send', ...(count > 1 && { count }) })

// The first record opens the connection. Then the broker stops responding, 2 records fill the buffer, and 2 more find
// no memory.
const calls = [send(0), send(100, 2), send(200, 2)]
const mute = [fault(1, 'mute', 50)]
const paused = [fault(1, 'pause', 50, 1_000)]
const short = { 'max.block.ms': 400 }

describe('the result of send()', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, Scenario, string, string]>([
    ['it blocks without a timeout', sends(calls, [['0.8.2']], mute), 'never a record fails in send()', 'send() blocks for at least 4.8 s.'],
    ['it throws immediately', sends(calls, [['0.8.2', { 'block.on.buffer.full': 'false' }]], mute), 'immediately a record fails in send()', '(BufferExhaustedException). send() throws after 0 ms.'],
    ['it fails when max.block.ms expires', sends(calls, [['2.5', short]], mute), '400 until a record fails in send()', '(TimeoutException). send() returns a failed future after 400 ms.'],
    ['the exception is different since 2.6', sends(calls, [['3.9', short]], mute), '400 until a record fails in send()', '(BufferExhaustedException). send() returns a failed future after 400 ms.'],
    ['one has failed, one still waits', sends([...calls.slice(0, 2), send(200), send(500)], [['3.9', short]], mute, 700), '400 until a record fails in send()', '(BufferExhaustedException). send() returns a failed future after 400 ms.'],
    ['it waits and then returns', sends(calls, [['3.9']], paused), 'never a record fails in send()', 'no wait'],
    ['the buffer never fills up', sends(calls, [['3.9']], []), 'never a record fails in send()', 'no wait'],
    ['a record that is larger than all memory', sends(calls, [['3.9', { 'buffer.memory': 900 }]], []), 'immediately a record fails in send()', '(RecordTooLargeException). send() returns a failed future after 0 ms.'],
  ])('%s', (_, scenario, headline, sentence) => {
    const { word, headline: ms, of, ...result } = variantResult(traceOf(scenario), scenario, 0)
    expect(`${word ?? ms} ${of}`).toBe(headline)
    expect(readingsText(scenario).match(/(\(\w+Exception\)\. )?send\(\).*?\.(?= [A-Z]|$)/)?.[0] ?? 'no wait').toBe(sentence)
    if (/400 ms|4.8 s/.test(sentence)) expect(detailsText(scenario)).toContain('the records that fill the buffer')
    expect(toPlainText(result.facts[0])).toMatch(/records (succeed|fail|(is|are) still pending)/)
  })

  test('the result is about records if the buffer cannot fill up', () => {
    const of = (memory: number) => sends([send(0, 5)], [['3.9', { 'buffer.memory': memory }]], [])
    expect(mayExhaustBufferMemory(of(4_999))).toBe(true)
    expect(mayExhaustBufferMemory(of(5_000))).toBe(false)
    expect(variantResult(traceOf(of(5_000)), of(5_000), 0).of).toBeUndefined()
    expect(mayExhaustBufferMemory(presetScenario('mute-broker'))).toBe(false)
  })
})

describe('the difference names the setting that limits send()', () => {
  const both = (a: VariantSpec, b: VariantSpec, faults = mute) => {
    return Object.values(headlineTextsOf(sends(calls, [a, b], faults)))
  }

  // biome-ignore format: a case is one line.
  test.each<[string, string[], string, string]>([
    ['blocking and non-blocking', both(['0.8.2'], ['0.8.2', { 'block.on.buffer.full': 'false' }]), 'send() never returns in “0.8.2, block.on.buffer.full=true”, and send() throws after 0 ms in “0.8.2, block.on.buffer.full=false”',
      'Broker 1 stops responding from 50 ms. 0.8.2, block.on.buffer.full=true: The buffer is full, and with block.on.buffer.full=true, send() blocks without a timeout. The result depends on buffer.memory=2000. “Slowest record” has this value because this release has no timeout for the wait. “Pending” has this value because broker 1 stops responding. block.on.buffer.full causes the difference between the variants. 0.8.2, block.on.buffer.full=false: The buffer is full, and with block.on.buffer.full=false, send() throws instead of waiting. “Slowest record” has this value because this release has no timeout for the wait. “Pending” has this value because broker 1 stops responding.'],
    ['different timeouts', both(['3.9', short], ['3.9', { 'max.block.ms': 900 }]), 'send() returns a failed future after 400 ms in “3.9, max block time 400 ms”, and after 900 ms in “3.9, max block time 900 ms”',
      'Broker 1 stops responding from 50 ms. 3.9, max block time 400 ms: The buffer is full (buffer.memory=2000), so send() blocks and gives up after max.block.ms=400. “Slowest record” has this value because broker 1 stops responding. 3.9, max block time 900 ms: The buffer is full (buffer.memory=2000), so send() blocks and gives up after max.block.ms=900. “Slowest record” has this value because broker 1 stops responding.'],
    ['the same', both(['3.9', short], ['4.4', short]), 'In both variants, the producer fails to send 2 records (BufferExhaustedException)', 'Broker 1 stops responding from 50 ms. The buffer is full (buffer.memory=2000), so send() blocks and gives up after max.block.ms=400. “Slowest record” has this value because broker 1 stops responding.'],
    ['only one variant gets memory in time', both(['3.9', short], ['3.9'], paused), 'The producer fails to send 2 records (BufferExhaustedException) in “3.9, max block time 400 ms”, but no records fail in “3.9, max block time 60 s”', 'Broker 1 freezes from 50 ms to 1 s. 3.9, max block time 400 ms: The buffer is full (buffer.memory=2000), so send() blocks and gives up after max.block.ms=400. 3.9, max block time 60 s: The response arrives after 901 ms, within the 30 s timeout, so the producer does not retry.'],
    ['neither fails', both(['0.8.2'], ['3.9']), 'The slowest record waits forever in “0.8.2”, and is pending for at least 4.9 s in “3.9”', 'Broker 1 stops responding from 50 ms. 0.8.2: The producer relies on TCP to notice a failure. The broker never answers this request, but its kernel still acknowledges packets, so only the broker can end the wait. The value of “Caller blocks” depends on buffer.memory=2000. “Pending” has this value because broker 1 stops responding. 3.9: Broker 1 keeps the connection open, but does not answer the request. The producer keeps trying until delivery.timeout.ms=120000 expires, and then the record fails. This happens only in a longer run. The value of “Caller blocks” depends on buffer.memory=2000. KIP-91 introduced this behavior.'],
  ])('%s', (_, texts, headline, reason) => expect(texts).toEqual([headline, reason]))

  test('the heads have the records that fail or still wait', () => {
    const run = runOf(sends(calls, [['0.8.2'], ['0.8.2', { 'block.on.buffer.full': 'false' }]], mute))
    expect(headFiguresIn(run, 0).join()).toMatch(/4 records pending/)
    expect(headFiguresIn(run, 1).join()).toMatch(/Failed 2.*2 records pending/)
  })
})

test('the preset: when does send() itself begin to fail? Never, immediately, after 2 s', () => {
  const scenario = presetScenario('buffer-full')
  expect(tracesOf(scenario).map((trace, i) => variantResult(trace, scenario, i).headline)).toEqual([
    undefined,
    0,
    2000,
    2000,
  ])
  const healed = updateFault(scenario, 0, { until: 3_000 })
  expect(tracesOf(healed).map((trace, i) => variantResult(trace, healed, i).word)).toEqual([
    'never',
    'immediately',
    'never',
    'never',
  ])
})
