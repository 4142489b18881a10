// Replication scenarios: parsing, validation and links.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { partitionReleases } from '../../../src/base/kafka/releases.ts'
import { validateWithMessages } from '../../../src/base/kafka/settings/messages.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { parse, salvage } from '../../../src/base/scenario/parse/parse.ts'
import { parseSetting } from '../../../src/base/scenario/parse/settingValues.ts'
import type { Scenario, Variant } from '../../../src/base/scenario/scenario.ts'
import { changedSwitches, setSwitch, switchValue } from '../../../src/base/scenario/switches.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { formatSchedule } from '../../../src/simulation/replication/input/schedule.ts'
import {
  assignments,
  type PartitionInput,
  type PartitionSpec,
} from '../../../src/simulation/replication/input/world.ts'
import { presetScenario, runInputOf } from '../../support/run.ts'

const start = presetScenario('kip-101-two-crashes')

/** The problems of a schedule. */
function wrong(schedule: unknown): string[] {
  const { world, ...scenario } = start
  const parsed = parse({ ...scenario, world: { ...world, workload: { kind: 'replication', order: 'ABC', schedule } } })
  return 'problems' in parsed ? parsed.problems.map(({ path, what }) => `${path}: ${what}`) : []
}

describe('a schedule is read', () => {
  // biome-ignore format: a case is one line.
  test.each<[statement: string, schedule: unknown, problem: string | undefined]>([
    ['as it is written', 'p; f B; c A[h=0,k=1]', undefined],
    ['with line ends and blanks', 'p\n  f B ;; d A', undefined],
    ['with no step at all', '', undefined],
    ['a kind of step that there is none of', 'p; x B', 'Step 2, column 4: "x" is not a known step.'],
    ['a broker that there is none of', 'p; f B; f D', 'Step 3, column 11: The broker must be A, B or C.'],
    ['an error after commas', 'p, c A[h=0,k=1], c B[h=0,x]', 'Step 3, column 25: Expected "]". Write "h=" before "k=".'],
    ['no broker', 'f', 'Step 1, column 2: Expected a space and a broker after "f".'],
    ['something behind a step', 'p; f B x', 'Step 2, column 7: Expected ";" after the broker.'],
    ['a crash that keeps what no log has', 'p\nc A[k=9]', 'Step 2, column 9: The offset must be between 0 and 6.'],
    ['more steps than there may be', 'p;'.repeat(101), 'The schedule has 101 steps, but the limit is 100.'],
    ['a text that nobody writes', 'p;'.repeat(5000), 'The schedule has 10000 characters, but the limit is 6000.'],
    ['what is no text', 7, 'The value must be a string, not a number.'],
  ])('%s', (_, schedule, problem) =>
    expect(wrong(schedule)).toEqual(problem === undefined ? [] : [`world.workload.schedule: ${problem}`]),
  )

  test('into the short form, and the run ends 1 step after it', () => {
    const parsed = parse(setReplication(start, { schedule: 'p\n f B;;c A[h=0]' }))
    expect(parsed).toMatchObject({ scenario: { until: 4000, world: { workload: { schedule: 'p; f B; c A[h=0]' } } } })
  })

  test('and replaces the given end of the run', () => {
    expect(parse({ ...start, until: 5 })).toEqual({ scenario: start })
  })

  test('and the variants are salvaged if it is invalid', () => {
    const broken = setReplication(start, { schedule: 'p; nonsense' })
    expect(salvage(broken)?.variants).toEqual(start.variants)
  })
})

describe('a partition has three replicas, and nothing else of a world', () => {
  const { world, ...scenario } = start
  const problems = (change: object): string[] => {
    const parsed = parse({ ...scenario, world: { ...world, ...change } })
    return 'problems' in parsed ? parsed.problems.map(({ path }) => path) : []
  }

  test('the replicas can be omitted, but not changed', () => {
    const { nodes, latency, faults, kernel, service, jitter, selectOvershootMs, workload } = world
    expect([nodes, latency, faults, kernel, service, jitter, selectOvershootMs].includes(undefined as never)).toBe(
      false,
    )
    expect(parse({ ...scenario, world: { workload } })).toEqual({ scenario: start })
    expect(problems({ nodes: nodes.slice(1) })).toContain('world.nodes')
    expect(problems({ nodes: [{ ...nodes[0], name: 'Z' }, nodes[1], nodes[2]] })).toEqual(['world.nodes.0.name'])
  })

  test('faults are rejected', () =>
    expect(problems({ faults: [{ at: 0, kind: 'stop', node: 0, on: true }] })).not.toEqual([]))

  test('a variant has no world of its own', () => {
    const variants = start.variants.map((variant, i) => (i === 0 ? { ...variant, world: { latency: 5 } } : variant))
    expect(parse({ ...start, variants })).toHaveProperty('problems')
  })

  test('another lab rejects the workload', () =>
    expect(parse({ ...start, lab: 'quorum' })).toMatchObject({ problems: [{ path: 'world.workload.kind' }] }))
})

const variant = (kafka: string, topic: NonNullable<Variant['config']['topic']> = {}): Variant => ({
  name: kafka,
  kafka,
  config: { topic },
})

/** The state machine input that a variant compiles to. */
function questionOf(...of: Parameters<typeof variant>): PartitionSpec {
  const input = runInputOf({ ...start, variants: [variant(...of)] }, 0) as PartitionInput
  if (!('partition' in input)) throw new Error('no partition')
  return input.partition.question
}

describe('a variant compiles to a partition spec', () => {
  // biome-ignore format: a case is one line.
  test.each<[statement: string, asked: Parameters<typeof variant>, config: object]>([
    ['0.8.1 has neither setting', ['0.8.1'], { acks: 0, 'min.insync.replicas': 1, 'unclean.leader.election.enable': true, 'replica.lag.max.messages': 4000 }],
    ['0.8.1 takes any acks', ['0.8.1', { 'request.required.acks': 3 }], { acks: 3 }],
    ['so does the producer of 0.8.2', ['0.8.2', { acks: '2' }], { acks: 2, 'unclean.leader.election.enable': true }],
    ['all is -1', ['0.9', { acks: 'all' }], { acks: -1 }],
    ['unclean election is off since 0.11', ['0.11'], { acks: 1, 'unclean.leader.election.enable': false }],
    ['acks is all since 3.0', ['3.6'], { acks: -1, 'min.insync.replicas': 1 }],
    ['more than three replicas are never in sync', ['2.1', { 'min.insync.replicas': 4 }], { 'min.insync.replicas': 4 }],
  ])('%s', (_, asked, config) => expect(questionOf(...asked).config).toMatchObject(config))

  test('ELR needs 4.0 and its feature flag', () => {
    const isOn = (...of: Parameters<typeof variant>) => questionOf(...of).knobs?.eligibleLeaders
    const feature = 'eligible.leader.replicas.version'
    expect([isOn('3.9'), isOn('4.0'), isOn('4.1')]).toEqual([false, false, true])
    expect([isOn('4.0', { [feature]: '1' }), isOn('4.1', { [feature]: '0' })]).toEqual([true, false])
  })

  test('a changed behavior switch is applied', () => {
    const turned = setSwitch(start, 1, 'truncation', 'common prefix')
    expect(parse(turned)).toEqual({ scenario: turned })
    expect(runInputOf(turned, 1)).toMatchObject({ partition: { question: { knobs: { truncation: 'common prefix' } } } })
    expect([
      switchValue(turned.variants[1] as Variant, 'truncation'),
      changedSwitches(turned.variants[1] as Variant),
    ]).toEqual(['common prefix', ['truncation']])
    expect(setSwitch(turned, 1, 'truncation', 'high watermark')).toEqual(start)
  })
})

describe('messages about setting values', () => {
  // biome-ignore format: a case is one line.
  test.each<[kafka: string, key: string, text: string, statement: string]>([
    ['2.1', 'min.insync.replicas', '4', 'Kafka does not validate this value against the replication factor. With 3 replicas, every write with acks=all fails with NOT_ENOUGH_REPLICAS. The leader checks this setting only for writes with acks=all, and not with acks=1.'],
    ['3.7', 'min.insync.replicas', '4', 'Kafka accepts this value but uses 3, the number of replicas (KAFKA-15583).'],
    ['0.9', 'min.insync.replicas', '2', 'The leader checks this setting only for writes with acks=all, and not with acks=1.'],
    ['2.1', 'min.insync.replicas', '0', 'Kafka rejects values below 1.'],
    ['0.8.1', 'min.insync.replicas', '2', 'min.insync.replicas is not in Kafka 0.8.1 (added in Kafka 0.8.2).'],
    ['0.9', 'replica.lag.max.messages', '5', 'only up to Kafka 0.8.2'],
    ['0.9', 'acks', '2', 'Kafka accepts only these values: all, -1, 0, 1.'],
    ['0.8.1', 'request.required.acks', '40000', 'This value is out of range for Kafka’s type short. The maximum is 32767.'],
    ['0.8.1', 'request.required.acks', '-5', 'the same as -1'],
    ['2.1', 'replica.lag.time.max.ms', '499', 'A broker does not start with a value below replica.fetch.wait.max.ms (500).'],
    ['3.7', 'unclean.leader.election.enable', 'true', 'This setting applies with ZooKeeper. A KRaft controller before 3.9 accepts it but never holds an unclean election.'],
    ['2.1', 'unclean.leader.election.enable', 'yes', 'Kafka accepts only these values: true, false.'],
  ])('%s, %s=%s', (kafka, key, text, statement) => {
    const parsed = parseSetting(variant(kafka), key, text, key, 'topic')
    const notes = validateWithMessages(kafka, { [key]: text }, 'topic').fields.map(({ says }) => says)
    expect('problem' in parsed ? parsed.problem.what : notes.join(' ')).toContain(statement)
  })

  test.each([
    ['0.8.2', 'acks', '3', '3'],
    ['0.8.1', 'request.required.acks', '2', 2],
  ])('%s takes %s=%s', (kafka, key, text, value) =>
    expect(parseSetting(variant(kafka), key, text, key, 'topic')).toEqual({ value }),
  )
})

const steps = fc.oneof(
  fc.constant('p'),
  fc
    .tuple(fc.constantFrom('f', 'fl', 'm', 's', 'd', 'r', 'pl', 'c'), fc.constantFrom('A', 'B', 'C'))
    .map((of) => of.join(' ')),
  fc
    .tuple(fc.constantFrom('A', 'B', 'C'), fc.constantFrom('h=0', 'k=1', 'h=0,k=2'))
    .map(([b, kept]) => `c ${b}[${kept}]`),
)

const asked: fc.Arbitrary<Scenario> = fc
  .record({
    order: fc.constantFrom(...assignments),
    schedule: fc.array(steps, { maxLength: 30 }).map((all) => all.join('; ')),
    kafka: fc.constantFrom(...partitionReleases.map(({ id }) => id)),
    minIsr: fc.integer({ min: 1, max: 4 }),
  })
  .map(({ kafka, minIsr, ...change }) => {
    const scenario = edit.setKafkaRelease(setReplication(start, change), 0, kafka)
    return kafka === '0.8.1' ? scenario : edit.setSetting(scenario, 0, 'min.insync.replicas', minIsr)
  })

describe('serialization', () => {
  test('every scenario survives parsing and a link', () =>
    fc.assert(
      fc.property(asked, (scenario) => {
        expect(parse(scenario)).toEqual({ scenario })
        expect(decode(encode(scenario))).toEqual({ scenario })
      }),
    ))

  test('a schedule can be read in a link', () => {
    const edited = setReplication(start, { order: 'BCA', schedule: 'p; f B; c A[h=0,k=1]; pl B' })
    expect(encode(edited)).toContain('&order=BCA&schedule=p.f+B.c+A:h0,k1.pl+B')
    expect(decode(encode(edited))).toEqual({ scenario: edited })
  })

  test('steps are written as they are read', () => {
    const input = runInputOf(setReplication(start, { schedule: 'p; fl B; c A[k=1]; pl C' }), 0) as PartitionInput
    expect('partition' in input && formatSchedule(input.partition.steps)).toBe('p; fl B; c A[k=1]; pl C')
  })
})
