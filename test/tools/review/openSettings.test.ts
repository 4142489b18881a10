// A setting must be applied, or known to be harmless, before a failure holds.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { librdkafkaNames, mainNameOf } from '../../../src/base/kafka/librdkafka/definitions.ts'
import { effectOfSetting } from '../../../src/base/kafka/settings/effects.ts'
import { settingKeys } from '../../../src/base/kafka/settings/form.ts'
import { javaEquivalents } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { keysOf } from '../../../src/base/kafka/verdicts/definitions.ts'
import { configComponents } from '../../../src/base/kafka/verdicts/types.ts'
import { fromLink, toLink } from '../../../src/entry/library/index.ts'
import { sampledRuns } from '../../support/sample.ts'
import { command, review, verify } from '../../support/smallBudgetEntries.ts'
import { smallSystem, systemFile } from '../../support/smallSystem.ts'

function reviewOf(failure, text, { kafka = '3.9', requirements = ['failed = 0'], workload = {}, ...rest } = {}) {
  const world = { workload: { recordEvery: 1000, ...workload } }
  const system = smallSystem([failure], { world, variants: [{ kafka }], requirements, ...rest })
  return review(system, { configs: [{ name: 'application.properties', text }] })
}

test('each key that we know is simulated, or has a row in the table of effects', () => {
  const keys = [...configComponents.flatMap(keysOf), ...librdkafkaNames.map(mainNameOf)]
  expect(
    keys.filter((key) => !settingKeys.includes(key) && !javaEquivalents.has(key) && !effectOfSetting(key)),
  ).toEqual([])
})

const BROKER = 'process.roles=broker\nnode.id=1\ncontroller.listener.names=CONTROLLER\ncontroller.quorum.voters=7@a:1'
const reads = { workload: { partitions: 2, consumers: 2 }, requirements: ['readGap <= 80 s'] }

// biome-ignore format: a case is one line.
test.each([
  ['harmless settings', 'holds', 'broker-crashes', 'acks=all\nclient.id=a\nssl.protocol=TLSv1.3\ncompression.type=lz4', {}],
  ['an open setting of another failure', 'holds', 'broker-crashes', '# broker\ncontrolled.shutdown.enable=false', {}],
  ['an open setting of this failure', 'not tested', 'brokers-restart', '# broker\ncontrolled.shutdown.enable=false', {}],
  ['a placeholder', 'not tested', 'broker-crashes', `acks=all\ndelivery.timeout.ms=\${DELIVERY}`, {}],
  ['a second producer', 'not tested', 'broker-crashes', '# producer\nrequest.timeout.ms=9000\n# producer\nrequest.timeout.ms=8000', {}],
  ['the timeout of librdkafka', 'fails', 'broker-crashes', 'message.timeout.ms=5000\nqueue.buffering.max.ms=5', {}],
  ['fetching from a follower', 'not tested', 'follower-stalls', 'group.id=a\nclient.rack=b', reads],
  ['a minimum that only a broker has', 'not tested', 'broker-crashes', `${BROKER},8@b:1,9@c:1\nmin.insync.replicas=2`, { kafka: '4.1' }],
  ['replicas that only a broker has', 'not tested', 'broker-crashes', `${BROKER},8@b:1,9@c:1\ndefault.replication.factor=3`, {}],
  ['a single voter', 'fails', 'controller-crashes', BROKER, {}],
  ['a short transaction', 'fails', 'follower-stalls', 'transactional.id=a\ntransaction.timeout.ms=10000', {}],
  ['compaction without keys', 'not tested', 'broker-crashes', '# topic\ncleanup.policy=compact', { workload: { keys: false } }],
  ['a topic that the code creates', 'fails', 'broker-crashes', 'return new NewTopic("a", 1, (short) 1);', {}],
  ['a pause between polls', 'not tested', 'broker-crashes', 'spring.kafka.consumer.max-poll-records=9\nspring.kafka.listener.idle-between-polls=30s', reads],
  ['a binding without a property of the binder', 'fails', 'broker-crashes', 'spring.cloud.stream.bindings.a-out-0.destination=a\nspring.kafka.bootstrap-servers=b:1', { requirements: ['lost = 0'], workload: { recordEvery: 100 } }],
  ['a limit on timestamps below the outage', 'not tested', 'broker-crashes', '# topic\nmessage.timestamp.before.max.ms=5000', {}],
  ['a limit on timestamps above it', 'holds', 'broker-crashes', '# topic\nmessage.timestamp.before.max.ms=60000\nretention.ms=86400000', {}],
  ['a retention below the unread time', 'not tested', 'consumer-crashes', '# topic\nretention.ms=10000', reads],
  ['the values of the system in another file', 'holds', 'broker-crashes', '# producer\nacks=all\nreplication.factor=3\nunclean.leader.election.enable=false', {}],
  ['ZooKeeper in 2 zones', 'not tested', 'zone-killed', 'acks=all', { kafka: '2.8', workload: { zones: 2 } }],
  ['a random instance ID', 'not tested', 'consumers-deployed', `spring.kafka.consumer.properties.group.instance.id=a-\${random.uuid}`, reads],
  ['commits by time', 'not tested', 'consumer-crashes', 'spring.kafka.consumer.max-poll-records=9\nspring.kafka.listener.ack-mode=time', reads],
  ['a placeholder that the file defines', 'not tested', 'broker-crashes', `spring.kafka.producer.acks=\${app.acks:all}\napp.acks=1`, {}],
  ['Kafka Streams', 'not tested', 'consumers-deployed', 'application.id=a\nnum.stream.threads=1', reads],
  ['Quarkus', 'not tested', 'consumer-hangs', 'mp.messaging.incoming.a.connector=smallrye-kafka\nmp.messaging.incoming.a.max.poll.interval.ms=30000', reads],
])('with %s, the status is "%s"', (_, status, failureId, text, options) => {
  expect(reviewOf(failureId, text, options).failures[1]).toMatchObject({ id: failureId, status })
})

test('an assumption or a value settles an open setting, and --quick never holds', async () => {
  const { link } = reviewOf('broker-crashes', `acks=all\ndelivery.timeout.ms=\${DELIVERY}`)
  const reviewWith = (...options) => command(['review', link, '--format', 'json', ...options])
  const assumed = await reviewWith('--assume', 'delivery.timeout.ms')
  expect([assumed.code, JSON.parse(assumed.stdout).assumed.join(' ')]).toEqual([
    0,
    expect.stringContaining('delivery.timeout.ms'),
  ])
  expect((await reviewWith('--set', 'delivery.timeout.ms=60s')).code).toBe(0)
  expect((await reviewWith('--set', 'delivery.timeout.ms=60s', '--quick')).code).toBe(2)
})

test('a default for new topics does not replace a stated size', () => {
  const { link } = reviewOf('no-failure', '# broker\nnum.partitions=1', { workload: { partitions: 3 } })
  expect(fromLink(link).world.workload.partitions).toBe(3)
})

test('a report has no secret, and opens again with its title', async () => {
  const title = 'Orders in the EU region'
  const report = JSON.stringify(reviewOf('no-failure', 'acks=all\nssl.key.passwordhunter2', { title }))
  expect(report).not.toContain('hunter2')
  expect((await command('review - --quick', report)).stdout).toContain(title)
})

test('consumers that never catch up do not pass', () => {
  const { status, failures } = review(systemFile('survivors-too-slow'))
  expect([status, JSON.stringify(failures)]).toEqual(['not tested', expect.stringContaining('never catch up')])
})

test('a failure agrees with verify on its link, and a shared link has the author’s status', () => {
  const results = fc.constantFrom('broker-crashes', 'broker-drops-packets', 'brokers-restart')
  const lines = fc.subarray(
    [
      'request.timeout.ms=5000\ndelivery.timeout.ms=10500',
      'compression.type=zstd',
      `linger.ms=\${A}`,
      'partitioner.class=a.B',
    ],
    { maxLength: 2 },
  )
  fc.assert(
    fc.property(results, lines, fc.integer({ min: 1, max: 99 }), (failureId, settings, seed) => {
      const { status, link, failures } = reviewOf(failureId, ['acks=all', ...settings].join('\n'), { seed })
      expect(verify(fromLink(failures[1].link)).status).toBe(failures[1].status)
      expect(review(fromLink(toLink(fromLink(link)))).status).toBe(status)
    }),
    { numRuns: sampledRuns(6) },
  )
})

test.each([
  ['delivery.timeout.ms=120000', 'delivery.timeout.ms=4000', 'fails'],
  ['delivery.timeout.ms=4000', 'delivery.timeout.ms=120000', 'holds'],
  [`delivery.timeout.ms=\${A}`, 'linger.ms=10', 'not tested'],
])('with %s in an application and %s in its profile, the status is "%s"', (base, profile, status) => {
  const fileOf = (name, ...lines) => ({
    name,
    text: lines.map((line) => `spring.kafka.producer.properties.${line}`).join('\n'),
  })
  const configs = [
    fileOf('application.properties', 'request.timeout.ms=2000', base),
    fileOf('application-prod.properties', profile),
  ]
  expect(
    review(smallSystem(['broker-crashes'], { requirements: ['failed = 0'] }), { configs }).failures[1].status,
  ).toBe(status)
})

const strimzi = (...lines) =>
  ['kind: Kafka', 'spec:', '  kafka:', '    replicas: 3', '    config: {min.insync.replicas: 2}', ...lines].join('\n')
const rack = (name) => `node.id=1\nbroker.rack=${name}`

test.each([
  ['quotas', [strimzi('---', 'kind: KafkaUser', 'spec:', '  quotas:', '    producerByteRate: 1024')]],
  ['storage', [strimzi('    storage:', '      type: ephemeral')]],
  ['zookeeper.replicas', [strimzi('  zookeeper:', '    replicas: 1')]],
  ['broker.rack', [rack('a'), rack('a'), rack('b')]],
])('%s of a deployment is open', (key, texts) => {
  const configs = texts.map((text, n) => ({ name: `file${n}`, text }))
  const { link } = review(smallSystem([], { world: { workload: { zones: 3 } } }), { configs })
  expect(fromLink(link).unsimulated).toContain(`${key} of the deployment`)
})

test.each([
  [[], 'kafka without racks'],
  [['    rack: {topologyKey: zone}'], 'kafka'],
])('a cluster of Strimzi with %j has the placement %j', (lines, placement) => {
  const configs = [{ name: 'kafka.yaml', text: strimzi(...lines) }]
  const { link } = review(smallSystem([], { world: { workload: { zones: 3, placement: 'kafka' } } }), { configs })
  expect(fromLink(link).world.workload.placement).toBe(placement)
})

test('a consumer that the code builds does not get the properties of Spring Boot', () => {
  const configs = [
    { name: 'application.properties', text: 'spring.kafka.consumer.properties.session.timeout.ms=10000' },
    {
      name: 'Config.java',
      text: 'p.put(ConsumerConfig.GROUP_ID_CONFIG, "a");\np.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "b:1");',
    },
  ]
  expect(fromLink(review(smallSystem([]), { configs }).link).unsimulated).toContain(
    'session.timeout.ms of another consumer',
  )
})

test('a topic that a chart provisions has its replicas', () => {
  const text =
    'extraConfig: |\n  min.insync.replicas=1\nprovisioning:\n  enabled: true\n  topics:\n    - name: a\n      replicationFactor: 1'
  expect(
    fromLink(review(smallSystem([]), { configs: [{ name: 'values.yaml', text }] }).link).world.workload.replicas,
  ).toBe(1)
})

test('a failure that misses a requirement by a rule does not explain a count of 0', () => {
  const keep = ['producer', 'brokers', 'controllers']
  const { failures } = reviewOf('broker-crashes', 'transactional.id=a\ntransaction.timeout.ms=5000', { keep })
  expect(failures[1].status).toBe('fails')
  expect(JSON.stringify(failures[1])).not.toContain('fails to send no records')
})

test('a described topic holds only if each of its replicas is in sync', () =>
  fc.assert(
    fc.property(fc.array(fc.shuffledSubarray([1, 2, 103]), { minLength: 1, maxLength: 2 }), (isrs) => {
      const text = [
        `Topic: a\tPartitionCount: ${isrs.length}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2`,
        ...isrs.map((isr, n) => `\tTopic: a\tPartition: ${n}\tLeader: 1\tReplicas: 1,2,103\tIsr: ${isr}\tElr: `),
      ].join('\n')
      const { status } = reviewOf('broker-crashes', text).failures[1]
      expect(status).toBe(isrs.every(({ length }) => length === 3) ? 'holds' : 'not tested')
    }),
    { numRuns: sampledRuns(6), examples: [[[[2, 103, 1]]]] },
  ))
