// Edits of an application's calls.

import { describe, expect, test } from 'vitest'
import { limits } from '../../../../src/base/scenario/limits.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import {
  addCall,
  callIndicesByTime,
  copyCall,
  findProducerWorkload,
  moveCall,
  removeCall,
  setProduce,
  totalRecordCount,
  updateCall,
} from '../../../../src/labs/client/requests/scenario/editCalls.ts'
import { convertToLab } from '../../../../src/labs/client/scenario/convert.ts'
import type { ProduceCall } from '../../../../src/labs/shared/client/scenario/types.ts'
import { firstRevision } from '../../../support/firstPreset.ts'

const three: readonly ProduceCall[] = [
  { at: 100, what: 'flush' },
  { at: 0, what: 'send', count: 10 },
  { at: 500, what: 'close', timeout: 50 },
]

function asking(calls: readonly ProduceCall[]): Scenario {
  const scenario = convertToLab(firstRevision.scenario, 'requests')
  const workload = { kind: 'produce', partitions: 3, topicKnown: true, calls } as const
  return { ...scenario, world: { ...scenario.world, workload } }
}

const callsOf = (scenario: Scenario): readonly ProduceCall[] => findProducerWorkload(scenario)?.calls ?? []

// biome-ignore format: a case is one line.
test.each<[string, (scenario: Scenario) => Scenario, readonly ProduceCall[]]>([
  ['a call is added at the end of the list', (s) => addCall(s, { at: 7, what: 'flush' }), [...three, { at: 7, what: 'flush' }]],
  ['defaults are omitted', (s) => addCall(s, { at: 7, what: 'send', count: 1, every: 0 }), [...three, { at: 7, what: 'send' }]],
  ['a flush() has neither records nor a timeout', (s) => updateCall(s, 1, { what: 'flush' }), three.with(1, { at: 0, what: 'flush' })],
  ['a close() has no records', (s) => updateCall(s, 1, { what: 'close', timeout: 5 }), three.with(1, { at: 0, what: 'close', timeout: 5 })],
  ['a field is taken away', (s) => updateCall(s, 1, { count: undefined }), three.with(1, { at: 0, what: 'send' })],
  ['a copy is the last', (s) => copyCall(s, 1), [...three, { at: 0, what: 'send', count: 10 }]],
  ['a call is removed', (s) => removeCall(s, 0), three.slice(1)],
  ['what is not there cannot be changed', (s) => removeCall(copyCall(updateCall(s, 9, { at: 1 }), 9), 9), three],
  ['a call goes before the one before it, and takes its instant', (s) => moveCall(s, 0, -1), [{ at: 0, what: 'flush' }, { at: 0, what: 'send', count: 10 }, { at: 500, what: 'close', timeout: 50 }]],
  ['a call goes after the one after it', (s) => moveCall(s, 0, 1), [{ at: 0, what: 'send', count: 10 }, { at: 500, what: 'close', timeout: 50 }, { at: 500, what: 'flush' }]],
  ['the first cannot go further up', (s) => moveCall(s, 1, -1), three],
  ['the last cannot go further down', (s) => moveCall(s, 2, 1), three],
])('%s', (_, edit, expected) => {
  expect(callsOf(edit(asking(three)))).toEqual(expected)
})

test('calls come by time, and at one instant as they are listed', () => {
  expect(callIndicesByTime([...three, { at: 0, what: 'flush' }])).toEqual([1, 3, 0, 2])
})

test('a call cannot exceed the record limit', () => {
  const full = asking([{ at: 0, what: 'send', count: limits.records }])
  expect(addCall(full, { at: 1, what: 'send' })).toBe(full)
  const flushed = findProducerWorkload(addCall(full, { at: 1, what: 'flush' }))
  expect(flushed?.calls).toHaveLength(2)
  expect(flushed && totalRecordCount(flushed)).toBe(limits.records)
})

test('the topic is set field by field; defaults are omitted', () => {
  const set = setProduce(asking(three), { partitions: 5, recordsPerBatch: 4, metadataLag: 200, topicKnown: false })
  expect(set.world.workload).toEqual({
    kind: 'produce',
    partitions: 5,
    recordsPerBatch: 4,
    metadataLag: 200,
    topicKnown: false,
    calls: three,
  })
  const back = setProduce(set, { recordsPerBatch: undefined, metadataLag: 0 })
  expect(back.world.workload).toEqual({ kind: 'produce', partitions: 5, topicKnown: false, calls: three })
})

test('a scenario of the Connections lab has no calls to edit', () => {
  const { scenario } = firstRevision
  expect([addCall(scenario, { at: 0, what: 'flush' }), setProduce(scenario, { partitions: 2 })]).toEqual([
    scenario,
    scenario,
  ])
})

describe('a scenario converted to the other lab', () => {
  const { scenario } = firstRevision
  const { nodes } = scenario.world

  test('has the same brokers, faults and variants', () => {
    const turned = convertToLab(scenario, 'requests')
    expect(turned.lab).toBe('requests')
    expect(turned.world).toEqual({ ...scenario.world, workload: turned.world.workload })
    expect(turned.variants).toBe(scenario.variants)
  })

  test('sends one record to each broker, of a topic that the client has yet to learn of', () => {
    expect(convertToLab(scenario, 'requests').world.workload).toEqual({
      kind: 'produce',
      partitions: nodes.length,
      topicKnown: false,
      calls: [{ at: 0, what: 'send', count: nodes.length }],
    })
  })

  test('sends one record to the leader that was asked for, and knows the topic', () => {
    const asksFor: Scenario = { ...scenario, world: { ...scenario.world, workload: { kind: 'leader', node: 1 } } }
    const turned = convertToLab(asksFor, 'requests')
    expect(turned.world.workload).toMatchObject({ topicKnown: true, calls: [{ at: 0, what: 'send', partition: 1 }] })
    expect(convertToLab(turned, 'client').world.workload).toEqual({ kind: 'leader', node: 1 })
  })

  test('asks for metadata again where the topic was not known', () => {
    expect(convertToLab(convertToLab(scenario, 'requests'), 'client')).toEqual(scenario)
  })

  test('is unchanged if it is in that lab already', () => {
    expect(convertToLab(scenario, 'client')).toBe(scenario)
  })
})
