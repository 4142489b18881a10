// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders
// What a file says counts, and not how it is typed. The expectations are model-labelled.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { failoverOf } from '../../../src/labs/failover/scenario/types.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { review } from '../../../src/tools/review/labs/failover/system.ts'
import { SEED } from '../../support/propertySeed.ts'
import { retypings } from '../../support/retyped.ts'
import { sampledInputs } from '../../support/sample.ts'
import checked from '../doctor/files.json' with { type: 'json' }

const configure = (...files) => withConfigurations(review.usualSystem, files)

const PLACEHOLDER = 'placeholders of the deployment'
const DELIVERY = 'spring.kafka.producer.properties.delivery.timeout.ms'
const CONSUMER = 'spring.kafka.consumer.max-poll-records=9\n'
const CODE = 'p.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 9);\n'
const strimzi = (rest) =>
  `kind: Kafka\nspec:\n  kafka:\n    replicas: 3\n    config: {min.insync.replicas: 2, default.replication.factor: 3}\n${rest}\n`
const compose = (options) =>
  `services:\n  a:\n    image: a\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: all\n      JAVA_TOOL_OPTIONS: "${options} -Xmx1g"\n`
const chart = (rest) => `extraConfig: |\n  log.retention.hours=100\nprovisioning:\n  ## Create the topics\n${rest}\n`

// biome-ignore format: one line a case
const open = [
  ['application.yml', 'app:\n  limit: 4000\nspring.kafka.producer.properties:\n  delivery.timeout.ms: ${app.limit:120000}\n', [PLACEHOLDER]],
  ['application.properties', 'spring.kafka.producer.acks=${LEVEL:all}\nLEVEL = 0\n', [PLACEHOLDER]],
  ['application.properties', 'spring.kafka.producer.acks=${ACKS:all}\nACKS = 0\n', [PLACEHOLDER]],
  ['application.properties', 'spring.kafka.producer.acks=${LEVEL:all}\nLEVEL=all\n', []],
  ['application.properties', `${CONSUMER}spring.kafka.listener.ack-mode   =time\n`, ['ack-mode of the application']],
  ['application.properties', `${CONSUMER}spring.kafka.listener.idle-between-polls=0\n`, []],
  ['application.properties', 'spring.kafka.properties.linger.ms=1\nspring.kafka.producer.properties.linger.ms=2\n', []],
  ['kafka.yaml', strimzi('    storage:\n      type: ephemeral\n  zookeeper:\n    # One\n    replicas: 1'), ['storage of the deployment', 'zookeeper.replicas of the deployment']],
  ['kafka.yaml', strimzi('    storage:\n      type: persistent-claim # was type: ephemeral'), []],
  ['compose.yml', compose(`-D${DELIVERY}=5000`), ['delivery.timeout.ms']],
  ['compose.yml', compose(`-D${DELIVERY}=120000`), []],
  ['compose.yml', compose('-Dspring.kafka.producer.acks=1'), ['acks']],
  ['compose.yml', compose('-Dspring.kafka.producer.acks=1').replace(/(.*ACKS.*\n)(.*\n)/, '$2$1'), ['acks']],
  ['compose.yml', compose('-Dspring.kafka.consumer.properties.request.timeout.ms=900'), ['consumer.request.timeout.ms']],
  ['compose.yml', compose('-Dspring.kafka.consumer.auto-offset-reset=earliest'), []],
  ['A.java', `${CODE}consumer\n  .pause (all);\n`, ['pause of the application']],
  ['A.java', `${CODE}log.info("consumer.pause(all)"); /* consumer.assign(all) */\n`, []],
  ['a.py', 'from confluent_kafka import Consumer\nConsumer({"bootstrap.servers": "a:1", "group.id": "a", "max.poll.interval.ms": 9000})\n', ['max.poll.interval.ms with a rejected value']],
  ['worker.properties', 'group.id=a\nkey.converter=a.B\noffset.storage.topic=o\nsession.timeout.ms=9000\nproducer.linger.ms=7\n', []],
  ['consumer.properties', 'group.id=a\nauto.offset.reset=first\n', ['auto.offset.reset with a rejected value']],
] as const

test.each(open)('%s with %j leaves %j open', (name, text, expected) => {
  const { system, problems } = configure({ name, text })
  expect([system.unsimulated?.toSorted() ?? [], problems]).toEqual([expected, []])
})

test.each(['connect-worker.properties', 'worker-setup-timeout.properties'])('%s leaves nothing open', (name) => {
  const text = checked.find(({ file }) => file === name)?.text
  expect(configure({ name, text }).system.unsimulated).toBeUndefined()
})

test('a placeholder gets 1 note', () => {
  const { notes } = configure({ name: 'producer.properties', text: 'acks=all\ndelivery.timeout.ms=${WAIT}' })
  expect(notes.filter((note) => note.includes('delivery.timeout.ms'))).toHaveLength(1)
})

// biome-ignore format: one line a case
const topics = [
  ['values.yaml', chart('  enabled: true\n  replicationFactor: 1'), 1],
  ['values.yaml', chart('  enabled: false\n  replicationFactor: 1'), 3],
  ['values.yaml', chart('  enabled: true\n  replicationFactor: 1\n  topics:\n    - name: a\n      replicationFactor: 2'), 2],
  ['A.java', 'static final int COPIES = 2;\nvar a = TopicBuilder.name("a")\n  .replicas(COPIES).build();\n', 2],
  ['A.java', 'return new NewTopic(name("a", 1), 6, (short) 2);\n', 2],
  ['a.py', 'NewTopic("a", replication_factor=2, num_partitions=1)\n', 2],
] as const

test.each(topics)('%s with %j gives %i replicas', (name, text, replicas) => {
  expect(failoverOf(configure({ name, text }).system).replicas).toBe(replicas)
})

test('another file can define a placeholder, also as a variable', () => {
  const application = { name: 'application.properties', text: `${DELIVERY}=\${app.limit:120000}` }
  const { system } = configure(application, { name: 'compose.yml', text: `${compose('')}      APP_LIMIT: 4000` })
  expect(system.unsimulated).toEqual([PLACEHOLDER])
})

test('facts have no secret or host', () => {
  const { facts } = readInput('broker.rack=hunter2\nmin.insync.replicas=${A:2}\nA=hunter2\nhunter2')
  expect(facts).toHaveLength(3)
  expect(JSON.stringify(facts)).not.toContain('hunter2')
})

/** The findings that need runs follow from the settings and the context, so those are compared in their place. */
function meaningOf(file) {
  const { system, problems } = configure(file)
  const { kafka, sections } = quickReport(readInput(file.text, { name: file.name }), {})
  // Brokers that differ only in their IDs are 1 section, which has the ID of the first.
  const shared = ({ entries, copies }) => entries.filter(({ key }) => copies.length === 0 || key !== 'node.id')
  const described = sections.map(({ section, section: { component, context, defaults, unresolved = [] }, findings }) =>
    [
      `${component} ${context.framework.value} ${context.convention.value === 'none'} ${context.brokers?.value}`,
      ...[...shared(section), ...defaults].map(({ key, value }) => `${key}=${value}`).sort(),
      ...unresolved.toSorted(),
      ...findings.map(({ id, severity, keys }) => `${severity} ${id} ${keys.toSorted()}`).sort(),
    ].join(' | '),
  )
  // The place of a change is meant to follow the file's syntax. frameworkChanges.test.ts checks it.
  const { producerPlace, consumerPlace, brokerPlace, ...targets } = system.targets ?? {}
  return {
    system: {
      ...system,
      targets: { ...targets, frameworks: [producerPlace, consumerPlace, brokerPlace].map((place) => place?.framework) },
      unsimulated: system.unsimulated?.toSorted(),
      unsimulatedValues: system.unsimulatedValues?.toSorted(),
    },
    problems: problems.length,
    kafka,
    sections: described.sort(),
  }
}

const files = [
  ...checked.map(({ file, text }) => ({ name: file, text })),
  ...[...open, ...topics].map(([name, text]) => ({ name, text })),
]

describe.each(Object.entries(retypings))('the system and the findings do not depend on %s', (_, retype) => {
  test.each(sampledInputs(files.filter((file) => retype(file, () => 0))))('$name', (file) => {
    const numbers = fc.sample(fc.noBias(fc.nat()), { seed: SEED + file.text.length, numRuns: 211 })
    let next = 0
    const copies = [1, 2].map(() => retype(file, (n) => numbers[next++ % numbers.length] % n))
    const expected = meaningOf(file)
    for (const copy of new Map(copies.map((each) => [each.text, each])).values())
      expect(meaningOf(copy)).toEqual(expected)
  })
})
