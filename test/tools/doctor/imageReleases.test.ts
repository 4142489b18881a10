// A file with several images is judged with the release of each.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { command } from '../../support/command.ts'

const broker = (id: number, tag: string): string => `
  broker${id}:
    image: confluentinc/cp-kafka:${tag}
    environment:
      KAFKA_BROKER_ID: ${id}
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1`

/** The default session is 10 s before Kafka 3.0, and 45 s since then. */
const worker = (tag: string): string => `
  worker:
    image: confluentinc/cp-kafka-connect:${tag}
    environment:
      CONNECT_BOOTSTRAP_SERVERS: broker1:9092
      CONNECT_GROUP_ID: sinks
      CONNECT_CONSUMER_HEARTBEAT_INTERVAL_MS: 12000`

const olderWorker = `services:${broker(1, '7.4.0')}${worker('6.2.1')}`

test.each([
  ['an older worker', olderWorker, undefined, ['3.4 accepts', '2.8 rejects']],
  ['a newer worker', `services:${broker(1, '6.2.1')}${worker('7.4.0')}`, undefined, ['2.8 accepts', '3.4 accepts']],
  ['two brokers', `services:${broker(1, '7.4.0')}${broker(2, '6.2.1')}`, undefined, ['3.4 accepts', '2.8 accepts']],
  ['a chosen release', olderWorker, '3.4', ['3.4 accepts', '3.4 accepts']],
])('%s', (_, text, kafka, verdicts) => {
  const { sections } = quickReport(readInput(text, { kafka }), { kafka })
  expect(sections.map(({ headline }) => headline.split(' ').slice(1, 3).join(' '))).toEqual(verdicts)
})

test('the command names both releases, and checks the fix with that of the worker', async () => {
  const { stdout } = await command('doctor -', olderWorker)
  expect(stdout.replace(/\s+/g, ' ')).toContain('Kafka 3.4, Kafka 2.8')
  expect(stdout).toMatch(/\+\s+CONNECT_CONSUMER_/)
})
