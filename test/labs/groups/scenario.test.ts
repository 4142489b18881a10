// Consumer group scenarios: files, links, edits and the input of a run.

import { describe, expect, test } from 'vitest'
import { comparedVariant } from '../../../src/base/scenario/edit/compareRelease.ts'
import { setNodeCount, updateFault } from '../../../src/base/scenario/edit/edit.ts'
import { accessibleFaultLabel } from '../../../src/base/scenario/faultTexts.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { linkParamsOf } from '../../../src/base/scenario/link/params.ts'
import { inputFromParams } from '../../../src/base/scenario/link/readParams.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { describeProblem, Reader } from '../../../src/base/scenario/parse/reader.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withInputs } from '../../../src/entry/cli/setOption.ts'
import { lab } from '../../../src/labs/groups/lab.ts'
import { groupWorldOf } from '../../../src/labs/groups/scenario/compile.ts'

const ASSIGNOR = 'partition.assignment.strategy'
const SESSION = 'session.timeout.ms'
const RANGE = 'org.apache.kafka.clients.consumer.RangeAssignor'
const COOPERATIVE = 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor'
const consumerProtocol = { 'group.protocol': 'consumer' }

function read(file: object): Scenario {
  const result = fromValue({ lab: 'groups', ...file })
  if ('problems' in result) throw new Error(result.problems.map(describeProblem).join('\n'))
  expect(result.warnings ?? []).toEqual([])
  return result.scenario
}

const withConfig = (config: object, kafka = '4.4'): object => ({ variants: [{ kafka, config }] })

describe('settings', () => {
  // biome-ignore format: one case per line.
  test.each([
    ['0.9 limits a batch by its session timeout', '0.9', {}, { maxPollInterval: 30_000, maxPollRecords: Infinity, initialRebalanceDelay: 0 }],
    ['0.10.1 has a poll interval', '0.10.1', {}, { sessionTimeout: 10_000, maxPollInterval: 300_000, maxPollRecords: 500 }],
    ['3.0 has a longer session', '3.0.1', {}, { protocol: 'eager', sessionTimeout: 45_000, initialRebalanceDelay: 3000 }],
    ['an assignor can have its package', '2.4', { [ASSIGNOR]: COOPERATIVE }, { protocol: 'cooperative' }],
    ['the default list of assignors is eager', '3.9', { [ASSIGNOR]: `[class ${RANGE}, class ${COOPERATIVE}]` }, { protocol: 'eager' }],
    ['a list with an eager assignor is eager', '3.9', { [ASSIGNOR]: [COOPERATIVE, RANGE] }, { protocol: 'eager' }],
    ['the consumer protocol uses the timeouts of the broker', '4.0', { consumer: { 'group.protocol': 'CONSUMER' }, broker: { [`group.consumer.${SESSION}`]: '50 s' } }, { protocol: 'consumer', sessionTimeout: 50_000, heartbeatInterval: 5000 }],
  ])('%s', (_, kafka, config, expected) => {
    expect(groupWorldOf(read(withConfig(config, kafka)), 0).config).toMatchObject(expected)
  })

  test('any instance ID makes each consumer a static member', () => {
    const scenario = read(withConfig({ 'group.instance.id': 'orders-1', 'enable.auto.commit': false }))
    expect(groupWorldOf(scenario, 0).consumers).toEqual([0, 1, 2].map((instance) => ({ instance, commitsSync: true })))
  })

  test.each([
    [withConfig({}, '0.8.2'), 'too old for this lab'],
    [withConfig(consumerProtocol, '3.9'), 'its preview in 3.7 to 3.9 is not simulated'],
    [withConfig({ [ASSIGNOR]: COOPERATIVE }, '2.3'), 'the simulator supports only RangeAssignor.'],
    [withConfig({ [SESSION]: 3000 }), 'must be less than session.timeout.ms'],
    [withConfig({ ...consumerProtocol, [`group.consumer.${SESSION}`]: 5000 }), 'must be less than group.consumer.'],
    [withConfig({ 'heartbeat.interval.ms': 0 }), 'at least 1'],
    [withConfig({ consumer: { [SESSION]: '5m' } }), `config.consumer.${SESSION}`],
    [withConfig({ consumer: { 'heartbeat.interval.ms': '1h' } }), 'config.consumer.heartbeat.interval.ms'],
    [{ world: { nodes: 201 } }, 'The number of consumers must be at most 200.'],
    [{ world: { workload: { partitions: 1001 } } }, 'at most 1000'],
    [{ world: { faults: [{ kind: 'crash' }] } }, 'world.faults.0.node'],
  ])('%j is rejected', (file, message) => {
    expect(() => read(file)).toThrow(message)
  })

  test.each([
    ['group', 'consumer.request.timeout.ms'],
    ['consumer', 'consumer.max.poll.records'],
  ])('a %s workload warns about the consumer settings of the other lab', (kind, ignored) => {
    const consumer = { 'request.timeout.ms': 5000, 'max.poll.records': 10 }
    expect(fromValue({ world: { workload: { kind } }, ...withConfig({ consumer }) })).toMatchObject({
      scenario: {},
      warnings: [{ path: `variants.0.config.${ignored}` }],
    })
  })
})

describe('variants of both protocols', () => {
  const mixed = read({ variants: [{ kafka: '3.9', config: { [SESSION]: 9000 } }, { config: consumerProtocol }] })

  test('one input edits the session timeout of each', () => {
    const edited = inputOf(mixed, SESSION)!.set(mixed, [0, 1], 20_000)
    expect([0, 1].map((variant) => groupWorldOf(edited, variant).config.sessionTimeout)).toEqual([20_000, 20_000])
  })

  test('another release gets the classic protocol with its settings', () => {
    expect(comparedVariant(mixed, '4.0').config).toEqual({ group: { [SESSION]: 9000 } })
  })

  test.each([[[]], [['group.protocol=classic']]])('--set changes the session timeout of each, before %j', (more) => {
    const edited = withInputs(mixed, [`${SESSION}=20s`, ...more], new Reader(), () => undefined)
    expect([0, 1].map((variant) => groupWorldOf(edited, variant).config.sessionTimeout)).toEqual([20_000, 20_000])
  })

  test('--set names the setting that the consumer protocol uses', () => {
    const warnings: string[] = []
    withInputs(mixed, [`${SESSION}=20s`], new Reader(), (text) => warnings.push(text))
    expect(warnings).toEqual([expect.stringContaining(`sets the broker's group.consumer.${SESSION}`)])
  })
})

describe('faults', () => {
  // biome-ignore format: one case per line.
  test.each([
    [{ kind: 'crash', node: 1 }, 'consumer 2 is killed at 0 s'],
    [{ kind: 'close', node: 1, at: 6000, until: 9000 }, 'consumer 2 closes at 6 s and restarts at 9 s'],
    [{ kind: 'slow batch', node: 1, at: 6000, until: 11_000 }, 'consumer 2 needs 5 s for one batch at 6 s'],
    [{ kind: 'move coordinator', at: 6000, until: 9000 }, 'the coordinator moves to another broker at 6 s and is ready at 9 s'],
  ])('%j reads as "%s" and survives a link', (fault, text) => {
    const scenario = read({ world: { faults: [fault] } })
    const { faults, nodes } = scenario.world
    expect(accessibleFaultLabel(faults[0], nodes, 'groups').replace(/\s/g, ' ')).toBe(text)
    expect(parse(inputFromParams(linkParamsOf(scenario)).input)).toEqual({ scenario })
  })

  test('removing consumers disables their faults, but not a coordinator move', () => {
    const crash = { kind: 'crash', node: 2 }
    const scenario = updateFault(read({ world: { faults: [crash, crash] } }), 1, { kind: 'move coordinator' })
    const fewer = setNodeCount(scenario, 1)
    expect(groupWorldOf(fewer, 0).faults).toMatchObject([{ index: 1, kind: 'move coordinator' }])
    expect(setNodeCount(fewer, 3)).toEqual(scenario)
  })
})

test.each([
  ['no limit is set', {}, false],
  ['it is below the minimum that is set', { 'group.min.session.timeout.ms': 5001 }, true],
  ['it equals that minimum', { 'group.min.session.timeout.ms': 5000 }, false],
  ['it is above the maximum that is set', { 'group.max.session.timeout.ms': 4999 }, true],
])('whether the broker rejects a session of 5 s if %s', (_, limits, rejects) => {
  const variants = [{ name: 'A', kafka: '4.0', config: { group: { 'session.timeout.ms': 5000, ...limits } } }]
  expect(groupWorldOf({ ...lab.blank, variants }, 0).rejectsSession).toBe(rejects)
})
