import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../../src/analysis/configFiles/read.ts'
import { figureInputOf } from '../../../../src/analysis/learn/figures/figure.ts'
import { editedFigure, openedFigure } from '../../../../src/analysis/learn/figures/state.ts'
import { quickReport } from '../../../../src/tools/doctor/buildReport.ts'
import { timerFiguresOf } from '../../../../src/tools/doctor/timerFigures.ts'
import { runOf } from '../../../support/run.ts'

function figuresOf(text: string, options = {}) {
  const report = quickReport(readInput(text, options), {})
  return report.sections.flatMap((section) => timerFiguresOf(section, report))
}

const scenarioIn = (figure, situation = openedFigure(figure).situation) =>
  editedFigure({ ...openedFigure(figure), situation }).scenario
const between = (min: number, max: number) => fc.integer({ min, max })
const files = {
  producer: {
    'request.timeout.ms': between(1000, 40_000),
    'delivery.timeout.ms': between(50_000, 200_000),
    'max.block.ms': between(1000, 90_000),
    'linger.ms': between(0, 500),
    'socket.connection.setup.timeout.ms': between(500, 9000),
    retries: between(1, 9),
  },
  consumer: {
    'session.timeout.ms': between(7000, 29_000),
    'heartbeat.interval.ms': between(500, 2000),
    'max.poll.interval.ms': between(30_000, 200_000),
  },
  broker: {
    'replica.lag.time.max.ms': between(5000, 40_000),
    'broker.session.timeout.ms': between(6000, 20_000),
    'controller.quorum.fetch.timeout.ms': between(1500, 5000),
  },
}
const RELEASES = ['0.8.2', '0.9', '0.10.1', '1.1', '2.1', '2.8', '3.3', '3.5.1', '3.9', '4.0', '4.4']

test.each(Object.keys(files))('each value of a %s is in each run of its figure, or is named as unused', (component) => {
  let used = 0
  fc.assert(
    fc.property(fc.record(files[component]), fc.constantFrom(...RELEASES), (given, kafka) => {
      const text = Object.entries(given).map(([key, value]) => `${key}=${value}`)
      for (const { figure, unused } of figuresOf(text.join('\n'), { component, kafka }))
        for (const situation of figure.situations) {
          const scenario = scenarioIn(figure, situation)
          expect(scenario.variants[0].kafka).toBe(kafka)
          for (const [key, value] of Object.entries(given)) {
            if (unused.some(({ keys }) => keys.includes(key))) continue
            expect(figureInputOf(scenario, key)?.get(scenario, 0), key).toBe(value)
            used++
          }
        }
    }),
    { numRuns: 30 },
  )
  expect(used).toBeGreaterThan(50)
})

test('the record of a file fails at its delivery timeout', () => {
  const [{ figure, unused }] = figuresOf('acks=all\nrequest.timeout.ms=7000\ndelivery.timeout.ms=23000')
  expect(unused).toEqual([])
  expect(runOf(scenarioIn(figure)).readings[0].slowest.value).toBeCloseTo(23_000, -2)
})

test('each value of a producer of librdkafka is in each run of its figure, under any of its names', () => {
  const values = fc.tuple(between(50_000, 200_000), between(1000, 40_000), between(1000, 40_000), between(0, 500))
  const names = fc.constantFrom(['message.timeout.ms', 'linger.ms'], ['delivery.timeout.ms', 'queue.buffering.max.ms'])
  fc.assert(
    fc.property(values, names, ([message, socket, ack, linger], [messageKey, lingerKey]) => {
      const text = `${messageKey}=${message}\nsocket.timeout.ms=${socket}\nrequest.timeout.ms=${ack}\n${lingerKey}=${linger}`
      const [{ figure }] = figuresOf(text, { library: 'librdkafka' })
      for (const situation of figure.situations)
        expect(scenarioIn(figure, situation).variants).toMatchObject([
          {
            clients: { producer: 'librdkafka' },
            config: { producer: { 'message.timeout.ms': message, 'socket.timeout.ms': socket } },
          },
        ])
    }),
    { numRuns: 10 },
  )
})

test('the request timeout of a broker is not that of the producer in its figure', () => {
  const [{ figure, unused }] = figuresOf('process.roles=broker\nnode.id=1\nrequest.timeout.ms=7000')
  const scenario = scenarioIn(figure)
  expect(figureInputOf(scenario, 'request.timeout.ms')?.get(scenario, 0)).toBe(30_000)
  expect(unused.flatMap(({ keys }) => keys)).toContain('request.timeout.ms')
})

test.each([
  ['a rejected file', 'acks=all\nlinger.ms=-1', {}, []],
  ['an admin client', 'request.timeout.ms=5000', { component: 'admin' }, []],
  ['a topic', 'min.insync.replicas=2', { component: 'topic' }, []],
  ['librdkafka', 'acks=all\nmessage.timeout.ms=5000', { library: 'librdkafka' }, ['producer']],
  ['a consumer of librdkafka', 'group.id=a\nsession.timeout.ms=9000', { library: 'librdkafka' }, []],
  ['a consumer of the new protocol', 'group.id=a\ngroup.protocol=consumer', {}, []],
  ['a controller', 'process.roles=controller\nnode.id=1', {}, ['controllers']],
  ['a combined node', 'process.roles=broker,controller\nnode.id=1', {}, ['brokers', 'controllers']],
  ['a broker with ZooKeeper', 'zookeeper.connect=a:2181\nbroker.id=1', { kafka: '3.5' }, ['brokers']],
])('the figures of %s', (_, text, options, ids) => {
  expect(figuresOf(text, options).map(({ figure }) => figure.id)).toEqual(ids)
})

const ofProducer = { component: 'producer', library: 'java' }
const ofLibrdkafka = { component: 'producer', library: 'librdkafka' }

test.each([
  ['a setting that is no timer is unused', 'compression.type=lz4', ofProducer, 'not part of this figure'],
  [
    'a setting that the figure fixes is unused',
    'enable.auto.commit=true',
    { component: 'consumer' },
    'this figure needs false',
  ],
  ['a key of a consumer is unused in librdkafka', 'session.timeout.ms=9000', ofLibrdkafka, 'not read by a producer'],
])('%s', (_, text, options, why) => {
  expect(figuresOf(text, options)[0].unused).toEqual([{ why, keys: [text.split('=')[0]] }])
})

test.each([
  ['the queue of librdkafka is given in bytes', 'queue.buffering.max.kbytes=2048', ofLibrdkafka, 2_097_152],
  [
    'a broker has its own session timeout',
    'broker.session.timeout.ms=12000\nprocess.roles=broker\nnode.id=1',
    {},
    12_000,
  ],
])('%s', (_, text, options, expected) => {
  const values = Object.values(figuresOf(text, options)[0].figure.given)
  expect(values.filter((value) => value === expected)).toHaveLength(1)
})
