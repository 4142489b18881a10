// What source code does beside its settings.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'

const JAVA = 'import org.apache.kafka.clients.consumer.KafkaConsumer;\nprops.put("max.poll.records", 5);'
const randomId = { kind: 'behavior', behavior: 'random.uuid', line: 3 }
const newTopic = (replicas) => ({ kind: 'new topic', replicas, line: 3 })

// biome-ignore format: one line a case
test.each([
  ['a random value after the key of the group is a random id', 'props.put("group.id", UUID.randomUUID().toString());', [randomId]],
  ['a random client id is no fact', 'props.put("client.id", UUID.randomUUID().toString());', []],
  ['a named argument is not the key of the next one', 'listen(groupId = "a", id = UUID.randomUUID());', []],
  ['a listener can have its own properties', '@KafkaListener(topics = "a", properties = "x")', [{ kind: 'behavior', behavior: 'KafkaListener.properties', line: 3 }]],
  ['the name of a quota shows a quota', 'alter(new Op("producer_byte_rate", 1024.0));', [{ kind: 'quota', line: 3 }]],
  ['a new topic has its replicas', 'create(new NewTopic("a", 6, (short) 2));', [newTopic(2)]],
  ['computed replicas are unknown', 'create(new NewTopic("a", 6, replicas));', [newTopic(undefined)]],
  ['a topic with the default of the cluster is no fact', 'create(new NewTopic("a", 6, (short) -1));', []],
])('%s', (_, line, expected) => {
  const { facts } = readInput(`${JAVA}\n${line}`, { name: 'App.java' })
  expect(facts.filter(({ kind }) => ['behavior', 'quota', 'new topic'].includes(kind))).toEqual(expected)
})
