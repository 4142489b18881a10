// A variant's choice of its clients: librdkafka's settings, and the scenarios that named it only in `targets`.

import { describe, expect, test } from 'vitest'
import { clientNameOf, usesLibrdkafka } from '../../../src/base/kafka/clients.ts'
import { effectiveSettings } from '../../../src/base/kafka/settings/effective.ts'
import { ACK_TIMEOUT_KEY, documentedKeyOf } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { setClient } from '../../../src/base/scenario/edit/clients.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'

function read(data: object): Scenario {
  const result = fromValue(data)
  if ('problems' in result) throw new Error(JSON.stringify(result.problems))
  return result.scenario
}

const native = { kafka: '3.9', clients: { producer: 'librdkafka' } } as const

describe('a librdkafka producer', () => {
  test('has its own row for a Java id', () => {
    expect(settingOf(native, 'request.timeout.ms')).toMatchObject({ key: 'socket.timeout.ms', default: 60_000 })
    expect(settingOf(native, 'max.block.ms')).toBeUndefined()
    expect(settingOf(native, 'consumer.request.timeout.ms', 'cluster')?.default).toBe(30_000)
    expect(documentedKeyOf(settingOf(native, ACK_TIMEOUT_KEY)?.key ?? '')).toBe('request.timeout.ms')
  })

  test('answers to a Java id in the unit of Java', () => {
    const config = { producer: { 'message.timeout.ms': 0, 'enable.idempotence': 'true' } }
    const value = effectiveSettings({ ...native, config })
    expect(['delivery.timeout.ms', 'message.timeout.ms', 'buffer.memory'].map(value)).toEqual([2 ** 31 - 1, 0, 2 ** 30])
    expect(value('max.in.flight.requests.per.connection')).toBe(5)
  })

  test('gets the values of a Java producer under its own names', () => {
    const config = { 'request.timeout.ms': 5000, 'max.block.ms': 1000 }
    const java = read({ lab: 'failover', variants: [{ kafka: '3.9', config }] })
    const [variant] = setClient(java, 0, 'producer', 'librdkafka').variants
    expect(variant).toMatchObject({ config: { cluster: { 'socket.timeout.ms': 5000 } }, ...native })
    expect(variant.parked).toEqual({ cluster: { 'max.block.ms': 1000 } })
    expect([usesLibrdkafka(variant, 'consumers'), clientNameOf(variant, 'producer')]).toEqual([
      false,
      'librdkafka 2.16',
    ])
  })

  test('reads request.timeout.ms as Java’s only if it comes from the targets', () => {
    const config = { 'request.timeout.ms': 5000 }
    const { variants } = read({
      lab: 'failover',
      targets: { producer: 'librdkafka' },
      variants: [{ config }, { ...native, config }],
    })
    expect(variants.map((each) => each.config.cluster)).toEqual([
      { 'socket.timeout.ms': 5000 },
      { [ACK_TIMEOUT_KEY]: 5000 },
    ])
  })
})
