// The forms of a headline, and the words around it: causes, faults, measures and inputs.

import { assert, describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { tableTextOf } from '../../../src/analysis/results/text/tableText.ts'
import { groupBy } from '../../../src/base/core/groupBy.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { describeFaults } from '../../../src/base/scenario/faultTexts.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf, inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { headFiguresIn, headlineTextsOf, withTable } from '../../support/results.ts'
import { latestScenario, runOf } from '../../support/run.ts'

function fromJson(input: object): Scenario {
  const read = fromFile(JSON.stringify(input))
  assert('scenario' in read, JSON.stringify(read))
  return read.scenario
}

const withNames = (scenario: Scenario, ...names: string[]): Scenario => ({
  ...scenario,
  variants: scenario.variants.map((variant, n) => ({ ...variant, name: names[n] })),
})

describe('a headline', () => {
  // biome-ignore format: a case is one line.
  test.each([
    [['Kafka 2.6', 'Kafka 4.4'], 'The client waits 262 s for metadata with Kafka 2.6, and 10 s with Kafka 4.4'],
    [['Prod, EU', 'Prod, US'], 'The client waits 262 s for metadata in “Prod, EU”, and 10 s in “Prod, US”'],
    [['Kafka 2.6', 'we upgrade with care'], 'The client waits 262 s for metadata with Kafka 2.6, and 10 s in “we upgrade with care”'],
  ])('has the names %j', (names, expected) =>
    expect(headlineTextsOf(withNames(latestScenario('two-dead-of-three'), ...names)).sentence).toBe(expected),
  )

  test('is about the compared ones of 4 variants that are named after their faults', () => {
    const { scenario } = decode(
      'c1.e.zone-fails.1&faults=4&f2=rolling-restart,1,0&f3=pause,2,0-12000&f4=crash,1,0&variants=4&v1.faults=2-off,3-off,4-off&v2.kafka=4.4&v2.min.insync.replicas=2&v2.faults=1-off,3-off,4-off&v3.kafka=4.4&v3.min.insync.replicas=2&v3.faults=1-off,2-off,4-off&v4.kafka=4.4&v4.min.insync.replicas=2&v4.faults=1-off,2-off,3-off&preset=zone-fails&from=0&to=60788&compared=1,4.bf932da2',
    )
    const run = runOf(scenario)
    expect(headlineTextsOf(scenario, comparedOf(run)).sentence).toBe(
      'Reads stop for 48 s with a killed zone, and for 46 s with a killed consumer',
    )
    expect(headFiguresIn(run, 0)).toContain('no writes for 13 s')
    expect(headFiguresIn(run, 3)).toContain('1 of 3 partitions affected')
    expect(headlineTextsOf(scenario, [1, 2]).sentence).not.toContain('killed zone')
  })
})

test('a headline does not credit the protocol if a timeout differs too', () => {
  const preset = latestScenario('slow-batch')
  const run = runOf(inputOf(preset, 'max.poll.interval.ms').set(preset, [0], 200_000))
  expect(headlineText(headlineOf(run, [0, 1]))).toMatch(/in “eager rebalancing”, and for .* in “consumer protocol”$/)
})

test('the result of a large system has its scope', () => {
  const world = {
    nodes: 30,
    faults: [{ kind: 'pause', node: 0, at: '5s' }],
    workload: { partitions: 300, rate: '20000/s' },
  }
  const run = runOf(fromJson({ lab: 'failover', until: '60s', world }))
  expect(run.readings[0].outage.scope).toMatchObject({ longest: 10, shorter: 20, total: 300 })
  expect(headFiguresIn(run, 0)).toContain('30 of 300 partitions affected')
})

describe('"Decided by"', () => {
  const causesOf = (id: string): string[] => {
    const [header, ...rows] = tableTextOf(withTable(runOf(latestScenario(id)))).map((row) => row.map(toPlainText))
    return rows.map((row) => row[header.indexOf('Decided by')])
  }

  test('names each cause once, with its problems and with the key that Kafka knows', () =>
    expect(causesOf('consumers-frozen-leader')[0]).toBe(
      'The values of “Reads stop” and “Unread” depend on request.timeout.ms (30 s). The value of “Writes stop” depends on request.timeout.ms (15 s).',
    ))
})

test('each of several faults has a sentence of its own', () => {
  const kill = (node: number) => ({ kind: 'kill', node, at: '8s' })
  const faults = [kill(1), kill(2), { kind: 'pause', node: 0, at: '9s' }, { kind: 'restart', node: 0, at: '1s' }]
  expect(describeFaults(fromJson({ lab: 'failover', world: { faults } }), [0, 1, 2, 3])).toBe(
    'broker 2 is killed at 8 s. The same happens to broker 3. Broker 1 freezes from 9 s. The run has 1 more fault',
  )
})

describe('a measure', () => {
  const labs = [...new Set(allPresets().map(({ scenario }) => scenario.lab))].map((lab) => labOf({ lab }))

  test.each([
    ['Duplicated', ['requests duplicated', 'failover duplicates']],
    ['Processed twice', ['failover processedTwice', 'groups duplicates']],
    ['Unread', ['failover unread']],
    ['Reading stops', ['groups unread']],
  ])('is called "%s" in each lab that has it', (name, expected) => {
    const found = labs.flatMap((lab) =>
      Object.entries(lab.measures).flatMap(([id, { column }]) => (column === name ? `${lab.name} ${id}` : [])),
    )
    expect(found.sort()).toEqual(expected.sort())
  })

  test('with the same definition has the same name', () => {
    const all = labs.flatMap(({ measures }) => Object.values(measures))
    for (const [label, same] of groupBy(all, ({ label }) => label))
      expect(new Set(same.map(({ column }) => column)).size, label).toBe(1)
  })
})

describe('the inputs of faults and calls', () => {
  test.each([
    ['broker-gc-pause', 'fault.1.length', 'Freeze length'],
    ['consumer-gc-pause', 'fault.2.start', 'Second freeze start'],
    ['idle-connection', 'fault.1.idleFor', 'Idle limit'],
    ['idle-connection', 'call.2.at', 'Second send() at'],
  ])('in %s, %s is "%s"', (preset, id, label) =>
    expect(inputsOf(latestScenario(preset)).find((input) => input.id === id)?.label).toBe(label),
  )

  test('call a send() with 1 record a record', () => {
    const calls = [0, 9000].map((at) => ({ what: 'send', at }))
    const inputs = inputsOf(fromJson({ lab: 'requests', world: { workload: { calls } } }))
    expect(inputs.find(({ id }) => id === 'call.2.at')?.label).toBe('Second record at')
  })

  test('have different names in each preset', () => {
    for (const { id, scenario } of allPresets()) {
      const labels = inputsOf(scenario).flatMap((input) => (/^(fault|call)\./.test(input.id) ? input.label : []))
      expect(labels, id).toEqual([...new Set(labels)])
    }
  })
})
