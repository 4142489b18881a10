// The queue of librdkafka, and what a review says about its changes. What the tests expect is model-labelled.

import { expect, test } from 'vitest'
import { candidatesIn } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { FULL_BUDGET } from '../../../src/analysis/trials/budget.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { command } from '../../support/command.ts'
import { modelOf } from '../../support/run.ts'
import { SMALL_BUDGET } from '../../support/smallBudget.ts'
import { smallSystem } from '../../support/smallSystem.ts'
import { python, spring, strimzi, textOf } from '../../support/targetFiles.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

const IN_SPRING = '# In application.properties, or at the top level of application.yml. Remove any earlier value.'
const RECORDS = 'queue.buffering.max.messages'
const producer = (settings) => textOf(python('Producer', settings))

function read(file, workload = {}) {
  const world = { workload: { zones: 3, partitions: 3, rate: 3, ...workload } }
  return withConfigurations(parse(smallSystem(['follower-stalls'], { world, requirements: ['failed = 0'] })), [file])
    .system
}

const reviewed = async (system, flags: string, budget = SMALL_BUDGET) =>
  await command(`review - ${flags}`, JSON.stringify(system), budget).then(({ stdout, stderr }) => stdout || stderr)

const offeredFor = (system) =>
  candidatesIn(modelOf(system), system)
    .flatMap(({ changes }) => changes)
    .flatMap(({ scenario, settings }) => appliedOf(scenario, settings))

// biome-ignore format: a case is one line.
wholeRunTest.each([
  [{ [RECORDS]: 20 }, { recordSize: 500 }, [`${RECORDS}=100000`]],
  [{ [RECORDS]: 2000 }, { recordSize: 0, rate: 500 }, [`${RECORDS}=100000`]],
  [{ [RECORDS]: 200 }, { recordSize: 0 }, []],
  [{ [RECORDS]: 0 }, { recordSize: 500 }, []],
  [{ [RECORDS]: 200, 'queue.buffering.max.kbytes': 10 }, { recordSize: 500 }, ['queue.buffering.max.kbytes=32768']],
])('a change raises the limit that binds: %j, %j', async (settings, workload, lines) => {
  const system = read(producer(settings), workload)
  expect(system.unsimulated).toBeUndefined()
  const { changes, failures } = JSON.parse(await reviewed(system, '--quick --format json', FULL_BUDGET))
  expect(changes.flatMap(({ applied }) => applied.flatMap((each) => each.lines))).toEqual(lines)
  for (const line of lines) expect(JSON.stringify(failures)).toContain(line.split('=')[0])
})

test('a limit that a link has as an open setting stays open, and changes that reach it have a warning', async () => {
  const system = smallSystem(['follower-stalls', 'broker-crashes'], {
    variants: [{ kafka: '3.9', config: { acks: 1 } }],
    requirements: ['lost = 0', 'failed = 0'],
    unsimulated: [RECORDS],
    unsimulatedValues: [`${RECORDS}=120`],
  })
  const text = await reviewed(system, '--format md')
  expect(text).toMatch(/^## .*With the changes, the result is no longer certain if a follower stalls/)
  expect(text).toMatch(/may not be safe.*if a follower stalls/)
})

test.each([20, 0])('with linger.ms=%i, a review lists only the settings of the file', async (linger) => {
  const system = read(producer({ acks: 1, 'message.timeout.ms': 30_000, 'linger.ms': linger }))
  expect(offeredFor(system).map(({ steps }) => steps.replace(/\s/g, ' '))).toContainEqual(
    expect.stringMatching(/^\w+ timeout 30 s → 60 s$/),
  )
  expect(await reviewed(system, '--quick --format md')).toMatch(
    /^- Settings of the producer: (`(acks=1|message.timeout.ms=30000|linger.ms=\d+)`(, |$)){3}/m,
  )
})

const topic =
  'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nspec:\n  replicas: 3\n  config:\n    min.insync.replicas: 3\n'

// biome-ignore format: a case is one line.
test.each([
  ['yaml', [IN_SPRING, 'spring.kafka.producer.properties.delivery.timeout.ms: 180000'], textOf(spring('producer', { acks: 'all' }))],
  ['properties', ['SPRING_KAFKA_PRODUCER_PROPERTIES_DELIVERY_TIMEOUT_MS=180000'], { name: '.env', text: 'SPRING_KAFKA_PRODUCER_ACKS=all\n' }],
  ['yaml', [IN_SPRING, 'spring.kafka.consumer.properties.session.timeout.ms: 30000'], { name: 'application.yml', text: 'spring:\n  kafka:\n    consumer:\n      group-id: g\n' }],
  ['yaml', ['# Under spec.kafka.config of the Kafka resource:', 'replica.lag.time.max.ms: 15000'], textOf(strimzi('3.9.0'))],
  ['yaml', ['# Under spec.config of the KafkaTopic:', 'min.insync.replicas: 2'], { name: 'topic.yaml', text: topic }],
])('a change says where it goes: %s %j', (syntax, lines, file) => {
  expect(offeredFor(read(file)).map((each) => [each.syntax, ...each.lines].join())).toContain([syntax, ...lines].join())
})
