// Which settings each binding of Spring Cloud Stream gets.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'

const SHARED = 'kafka.binder.configuration.request.timeout.ms: 1'
const own = (binding: string, setting: string): string => `kafka.bindings.${binding}.consumer.configuration.${setting}`
const binder = (name: string, ms: number): string =>
  `binders.${name}: { type: kafka, environment.spring.cloud.stream.kafka.binder.configuration.request.timeout.ms: ${ms} }`

// biome-ignore format: one line a case
test.each([
  ['an input and an output', [SHARED, 'bindings.a-in-0.group: a', 'bindings.a-out-0.destination: b'], ['consumer 1', 'producer 1']],
  ['a binding without the override of another', [SHARED, 'bindings.a-in-0.group: a', own('b-in-0', 'request.timeout.ms: 2')], ['consumer 1', 'consumer 2']],
  ['a binding of another product', [SHARED, 'bindings.a-in-0.group: a', 'bindings.a-out-0.binder: rabbit'], ['consumer 1']],
  ['a freely named input', [SHARED, 'bindings.orders.consumer.concurrency: 2'], ['consumer 1']],
  ['a freely named output', [SHARED, 'bindings.orders.producer.partition-count: 2'], ['producer 1']],
  ['a binding whose direction is unknown', [SHARED, 'bindings.a-in-0.group: a', 'bindings.orders.destination: b'], ['consumer 1']],
  ['an output with transactions', [SHARED, 'kafka.binder.transaction.producer.configuration.retries: 7', 'bindings.a-in-0.group: a', 'bindings.a-out-0.destination: b'], ['consumer 1', 'producer 1,7']],
  ['named binders', [binder('x', 1), binder('y', 2), 'default-binder: x', 'bindings.b-in-0.binder: y', own('a-in-0', 'max.poll.records: 3'), own('b-in-0', 'max.poll.records: 4')], ['consumer 1,3', 'consumer 2,4']],
])('the clients of %s', (_, lines, expected) => {
  const { sections } = readInput(['spring.cloud.stream:', ...lines].join('\n  '), { name: 'application.yml' })
  const clients = sections.map(({ component, entries }) => `${component} ${entries.map(({ value }) => value)}`)
  expect(clients.sort()).toEqual(expected)
})
