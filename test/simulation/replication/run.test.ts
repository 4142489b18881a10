// Compares the events of a schedule's run with the states after the same steps.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { instant } from '../../../src/base/core/time.ts'
import {
  armedByOf,
  causeOf,
  declarationOf,
  type EventIndex,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../src/base/core/trace/trace.ts'
import { partitionOutcomes } from '../../../src/labs/replication/results/recordOutcomes.ts'
import { fullText } from '../../../src/labs/replication/results/sentences.ts'
import { readSchedule } from '../../../src/labs/replication/scenario/scheduleText.ts'
import { type ReplicationBehaviorId, replicationBehaviors } from '../../../src/simulation/replication/input/behavior.ts'
import { assignments, type PartitionSpec, STEP_MS, unbounded } from '../../../src/simulation/replication/input/world.ts'
import { recordIdSet } from '../../../src/simulation/replication/log.ts'
import { Partition } from '../../../src/simulation/replication/partition.ts'
import { impossibleReason } from '../../../src/simulation/replication/possibleSteps.ts'
import { isLeaderUp } from '../../../src/simulation/replication/state.ts'
import { idsIn } from '../../../src/simulation/replication/stateText.ts'
import * as kind from '../../../src/simulation/replication/trace/events.ts'
import { partitionRuleText } from '../../../src/simulation/replication/trace/rules.ts'
import { sentence } from '../../support/results.ts'
import { run } from '../../support/run.ts'

const stepsOf = (schedule: string) => {
  const read = readSchedule(schedule)
  if ('what' in read) throw new Error(read.what)
  return read.steps
}

const played = (question: PartitionSpec, schedule: string, eventLimit = 100_000): Trace => {
  const steps = stepsOf(schedule)
  const until = instant((steps.length + 1) * STEP_MS)
  return run({ partition: { question, steps, until, eventLimit } }).trace
}

const ids = Object.keys(replicationBehaviors) as ReplicationBehaviorId[]

const questions: fc.Arbitrary<PartitionSpec> = fc
  .record({
    variant: fc.constantFrom(...ids),
    acks: fc.constantFrom(-1, -1, -1, 0, 1, 2, 3),
    minIsr: fc.integer({ min: 1, max: 3 }),
    unclean: fc.boolean(),
    lagMax: fc.option(fc.integer({ min: 0, max: 2 }), { nil: undefined }),
    order: fc.constantFrom(...assignments),
  })
  .map(({ variant, acks, minIsr, unclean, lagMax, order }) => ({
    variant,
    config: {
      acks,
      'min.insync.replicas': minIsr,
      'unclean.leader.election.enable': unclean,
      ...(lagMax !== undefined && { 'replica.lag.max.messages': lagMax }),
    },
    order,
    bounds: unbounded,
  }))

const step = fc.oneof(
  fc.constant('p'),
  fc
    .tuple(fc.constantFrom('f', 'f', 'f', 'fl', 'm', 's', 'c', 'd', 'r', 'pl'), fc.constantFrom('A', 'B', 'C'))
    .map((of) => of.join(' ')),
  fc.constantFrom('c A[k=0]', 'c B[h=0]', 'c C[h=0,k=1]'),
)
const schedules = fc.array(step, { maxLength: 40 }).map((all) => all.join('; '))

const everywhere = (check: (trace: Trace, spec: PartitionSpec, schedule: string) => void): void =>
  fc.assert(fc.property(questions, schedules, (spec, schedule) => check(played(spec, schedule), spec, schedule)))

const eventsOf = ({ eventCount }: Trace): EventIndex[] => Array.from({ length: eventCount }, (_, event) => event)

describe('for any schedule', () => {
  test('each event has a sentence, a rule with its words, and causes before it', () =>
    everywhere((trace) => {
      for (const event of eventsOf(trace)) {
        expect(sentence(trace, event)).toMatch(/^[A-Z m].*\.$/)
        expect(sentence(trace, event)).not.toMatch(/undefined|NaN|Infinity/)
        if (event > 0) expect(partitionRuleText(ruleOf(trace, event)).description).not.toBe('')
        expect(causeOf(trace, event)).toBeLessThan(event)
        expect(armedByOf(trace, event)).toBeLessThan(event)
        const isStep = [kind.STEP, kind.SKIPPED].includes(kindOf(trace, event))
        if (event > 0) expect([event, causeOf(trace, event) >= 0]).toEqual([event, !isStep])
      }
    }))

  test('each step has 1 event at its instant, and is skipped as in the snapshots', () =>
    everywhere((trace, spec, schedule) => {
      const steps = stepsOf(schedule)
      const events = eventsOf(trace).filter((event) => [kind.STEP, kind.SKIPPED].includes(kindOf(trace, event)))
      expect(events.map((event) => [fieldOf(trace, event, 'nth'), timeOf(trace, event)])).toEqual(
        steps.map((_, i) => [i + 1, (i + 1) * STEP_MS]),
      )
      const partition = new Partition(spec, true)
      const s = partition.initialState()
      steps.forEach((taken, i) => {
        const refusal = impossibleReason(partition, s, taken)
        const event = events[i] as number
        // A step in which Kafka rejects a record is still a valid step.
        const isRefused = refusal?.includes('too small for min.insync.replicas') ?? false
        expect(kindOf(trace, event)).toBe(refusal === undefined || isRefused ? kind.STEP : kind.SKIPPED)
        if (refusal === undefined) partition.apply(s, taken)
        else expect(fullText(trace, isRefused ? event + 1 : event)).toContain(refusal)
      })
    }))

  test('the outcomes of the records match the snapshots', () =>
    everywhere((trace, spec, schedule) => {
      const partition = new Partition(spec, true)
      const s = partition.initialState()
      const inAnyLog = () => [0, 1, 2].reduce((ids, broker) => ids | recordIdSet(s.log[broker] as number), 0)
      let lost = 0
      let written = 0
      for (const taken of stepsOf(schedule)) {
        if (impossibleReason(partition, s, taken) !== undefined) continue
        partition.apply(s, taken)
        written |= inAnyLog()
        if (isLeaderUp(s)) lost = s.acked & ~recordIdSet(s.log[s.leader] as number)
      }
      lost |= s.acked & written & ~inAnyLog()
      const { records } = partitionOutcomes(trace)
      expect(records.length).toBe(s.nextRecordId)
      expect(records.filter(({ acked }) => acked !== undefined).map(({ id }) => id)).toEqual(idsIn(s.acked))
      expect(records.filter((record) => record.lost !== undefined).map(({ id }) => id)).toEqual(idsIn(lost))
    }))

  test('the run is deterministic', () =>
    everywhere((trace, spec, schedule) => {
      expect(played(spec, schedule).digest).toBe(trace.digest)
    }))
})

const recipe: PartitionSpec = {
  variant: 'kafka-0.9',
  config: { acks: -1, 'min.insync.replicas': 2, 'unclean.leader.election.enable': false },
  order: 'ABC',
  bounds: unbounded,
}

const textOf = (trace: Trace): string[] =>
  eventsOf(trace).map((event) => `${trace.subjects[subjectOf(trace, event)]?.name} ${declarationOf(trace, event).name}`)

test('the events of 2 detected crashes are in causal order', () => {
  const trace = played(recipe, 'p; f B; f B; f C; f C; c A; c B; d A; d B')
  expect(textOf(trace).slice(-10)).toEqual([
    'controller STEP',
    'controller DETECTED',
    'B ELECTED',
    'C LOG_CUT',
    'controller IN_SYNC',
    'controller STEP',
    'controller DETECTED',
    'C ELECTED',
    'controller IN_SYNC',
    'producer ACKED_LOST',
  ])
})

test('a refused record is the producer’s step, and the setting that refuses it decides', () => {
  const trace = played(recipe, 'c B; d B; c C; d C; p')
  expect(textOf(trace).slice(-2)).toEqual(['producer STEP', 'producer WRITE_REFUSED'])
  expect(ruleOf(trace, trace.eventCount - 1)).toMatchObject({ owner: 'setting', setting: 'min.insync.replicas' })
})

test('a write without a leader is not rejected', () => {
  const trace = played(recipe, 'c A; p')
  expect(ruleOf(trace, trace.eventCount - 1).id).toBe('no-leader-found')
  expect(sentence(trace, trace.eventCount - 1)).toBe(
    'Step 2: The producer waits for a leader, and does not send the record. The leader is down, and the controller has not detected a crash yet.',
  )
})

test('a min ISR above 3 blocks writes from the start', () => {
  const config = { ...recipe.config, 'min.insync.replicas': 4 }
  expect(textOf(played({ ...recipe, config }, 'p')).slice(0, 2)).toEqual(['run RUN', 'producer WRITES_BLOCKED'])
})

test('since 3.7, a min ISR above 3 counts as 3', () => {
  const config = { ...recipe.config, 'min.insync.replicas': 4 }
  const trace = played({ ...recipe, variant: 'kafka-3.7', config }, 'p; c B; d B')
  expect(textOf(trace).indexOf('producer WRITES_BLOCKED')).toBeGreaterThan(textOf(trace).indexOf('B CRASHED'))
})

test('a run stops at its event limit', () => {
  const trace = played(recipe, 'p; f B; f B; f C; f C', 5)
  expect(trace.ended).toBe('rows')
  expect(sentence(trace, trace.eventCount - 1)).toBe('The run stops at its limit of 5 events.')
})
