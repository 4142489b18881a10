// The result, differences and causes of a replication run.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { type EventIndex, kindOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { ACKED_LOST, ACKNOWLEDGED, ELECTED, WRITE_REFUSED } from '../../../src/simulation/replication/trace/events.ts'
import { causesOf, decidedBy, sentence, variantResult } from '../../support/results.ts'
import { presetScenario, tracesOf } from '../../support/run.ts'

const runPreset = (id: string) => {
  const scenario = presetScenario(id)
  const traces = tracesOf(scenario)
  return { scenario, traces }
}

const eventsOf = ({ eventCount }: Trace): EventIndex[] => Array.from({ length: eventCount }, (_, event) => event)

const eventOf = (trace: Trace, kind: number): EventIndex =>
  Array.from({ length: trace.eventCount }, (_, event) => event).find((event) => kindOf(trace, event) === kind) ?? -1

const verdict = (id: string, variant: number) => {
  const { scenario, traces } = runPreset(id)
  return variantResult(traces[variant] as Trace, scenario, variant)
}

describe('a result counts lost acknowledged records', () => {
  test('a loss has a step and a cause', () => {
    const {
      headline,
      unit,
      of,
      event,
      facts: [sentence],
    } = verdict('kip-101-two-crashes', 1)
    expect([headline, unit, of]).toEqual([1, 'of 1 acknowledged', 'lost'])
    expect(toPlainText(sentence)).toBe(
      'm0 is acknowledged at step 5. m0 is lost at step 9. C is elected without it in a clean election. C truncated m0 at step 8.',
    )
    expect(event).toBe(eventOf(runPreset('kip-101-two-crashes').traces[1] as Trace, ACKED_LOST))
  })

  test('with acks=0 records are called sent', () => {
    const {
      unit,
      facts: [description],
    } = verdict('kafka-1555-case-1', 0)
    expect(unit).toBe('of 2 sent')
    expect(toPlainText(description)).toMatch(/^m0 is sent at step 1\. .* m0 is lost at step 3\./)
    const [trace] = runPreset('kafka-1555-case-1').traces
    for (const event of eventsOf(trace)) expect(sentence(trace, event)).not.toContain('acknowledged')
  })

  test('the count is 0 if nothing is lost and writes continue', () => {
    expect(verdict('kip-101-two-crashes', 0)).toMatchObject({ headline: 0 })
    expect(verdict('kip-101-two-crashes', 0).word).toBeUndefined()
  })

  test('blocked writes or no acknowledgments replace the count', () => {
    expect(verdict('kip-101-two-crashes', 3)).toMatchObject({
      word: 'blocked',
      of: 'from step 7',
    })
    expect(verdict('kafka-1555-case-2', 2)).toMatchObject({ word: '0', of: 'acknowledged' })
  })

  // biome-ignore format: a case is one line.
  test.each<[id: string, variant: number, caller: string]>([
    ['min-isr-rejects', 2, 'A write is rejected at step 5. Writes are blocked from step 3 to step 6 and from step 7 to the end.'],
    ['not-enough-after-append', 0, 'm0 is appended, but the producer gets an error.'],
    ['zombie-leader', 2, 'The producer does not know the outcome of m1.'],
    ['min-isr-is-not-enough', 0, 'm1 is appended, but the producer gets an error. m1 is lost after consumers could read it.'],
    ['kafka-1555-case-1', 2, 'Writes are blocked from step 2 to the end. The producer does not know the outcome of m0. m1 is still in flight.'],
    ['unclean-election', 1, 'A write does not find a leader at step 6. Writes are blocked from step 4 to step 9. This variant skips 3 steps, starting with step 7.'],
    ['kafka-1555-case-1', 0, ''],
    ['kip-101-two-crashes', 0, ''],
  ])('%s, variant %i: what its producer sees', (id, variant, caller) =>
    expect(toPlainText(verdict(id, variant).facts[1])).toBe(caller))
})

test('a result mentions real brokers that differ', () => {
  const scenario = presetOfLink('k1555-32', 1)!.scenario
  const [trace] = tracesOf(scenario)
  expect(toPlainText(variantResult(trace!, scenario, 0).facts[1])).toBe(
    'Real Kafka 0.8.1.1 loses nothing with this schedule.',
  )
  expect(toPlainText(verdict('kafka-1555-case-3-2', 0).facts[1])).toBe('')
  expect(toPlainText(verdict('eligible-leader-replicas', 3).facts[1])).toMatch(
    /Real Kafka 4\.3\.1 has the ELR \[B, C\] and elects B at step 5\.$/,
  )
})

describe('the setting that decides, by its name in the release', () => {
  // biome-ignore format: a case is one line.
  test.each<[id: string, variant: number, kind: number, setting: string | undefined, value: string | undefined]>([
    ['kafka-1555-case-1', 0, ACKNOWLEDGED, 'request.required.acks', '0'],
    ['kafka-1555-case-1', 1, ACKNOWLEDGED, 'request.required.acks', '1'],
    ['kafka-1555-case-1', 3, ACKNOWLEDGED, 'request.required.acks', '-1'],
    ['kafka-1555-case-2', 0, ACKNOWLEDGED, 'request.required.acks', '2'],
    ['kafka-1555-case-2', 1, ACKNOWLEDGED, 'acks', '2'],
    ['kafka-1555-case-2', 1, ACKED_LOST, 'acks', '2'],
    ['kafka-1555-case-3-2', 0, ELECTED, undefined, undefined],
    ['kafka-1555-case-3-2', 1, ELECTED, 'unclean.leader.election.enable', 'true'],
    ['eligible-leader-replicas', 3, ELECTED, 'eligible.leader.replicas.version', '1'],
    ['kafka-1555-case-3-2', 0, ACKED_LOST, undefined, undefined],
    ['min-isr-rejects', 2, WRITE_REFUSED, 'min.insync.replicas', '2'],
  ])('%s, variant %i, kind %i', (id, variant, kind, setting, value) => {
    const { scenario, traces } = runPreset(id)
    const trace = traces[variant]!
    expect(decidedBy(trace, eventOf(trace, kind), scenario, variant)).toBe(setting && `${setting}=${value}`)
  })
})

describe('why', () => {
  test('the causes of a loss include the election, truncation, crashes and acknowledgment', () => {
    const trace = runPreset('kip-101-two-crashes').traces[1] as Trace
    const description = causesOf(trace, eventOf(trace, ACKED_LOST)).map(({ text }) => text)
    const expected = [
      'The acknowledged record m0 is lost because the new leader C lacks it.',
      'C becomes the leader with an empty log.',
      'The controller marks B as failed.',
      'C truncates its log to offset 0, which removes m0.',
      'B becomes the leader with m0 in its log, although it is down.',
      'The controller marks A as failed.',
      'B crashes.',
      'A crashes.',
      'm0 is acknowledged.',
    ]
    expect(description).toEqual(expected)
  })
})
