import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { causes } from '../../../src/tools/diagnose/causes.ts'
import { diagnosisOf, withRuns } from '../../../src/tools/diagnose/diagnosis.ts'
import { toJson, toMarkdown } from '../../../src/tools/diagnose/formats.ts'
import { messages } from '../../../src/tools/diagnose/messages.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'
import { reproduce } from '../../../src/tools/diagnose/reproduce.ts'
import { examples } from '../../../src/tools/doctor/examples.ts'
import { command } from '../../support/command.ts'
import { errors, logOf } from './samples.ts'

const run = async (scenario) => runScenario(scenario, { extend: false })
const diagnose = (text) => withRuns(diagnosisOf(readLog(text)), run)
const runsOf = ({ causes }) => causes.flatMap(({ attempt }) => (attempt.scenario ? attempt : []))

describe.each(errors)('$id', ({ text, kafkaClass, setting, values }) => {
  test('has its settings and values', () => {
    const { matches } = diagnosisOf(readLog(text))
    expect(matches).toHaveLength(kafkaClass ? 1 : 0)
    for (const match of matches) {
      expect(match.message.settings).toEqual(setting)
      const rangesOf = (of) => Object.entries(of).map(([key, { min, max }]) => [key, min, max])
      expect(rangesOf(match.values)).toEqual(rangesOf(values))
    }
  })

  test('has links that open at the error, with its numbers and without its names', async () => {
    const diagnosis = await diagnose(text)
    for (const match of diagnosis.matches)
      for (const { scenario, sentence } of runsOf(match)) {
        const opened = decode(encode(scenario)).scenario
        const { traces, model } = await run(opened)
        expect(model.events.sentence(traces[0], opened.view.selected[1])).toBe(sentence)
        const [config] = Object.values(opened.variants[0].config)
        for (const [key, { likely }] of Object.entries(match.values)) expect(config?.[key] ?? likely, key).toBe(likely)
      }
    expect(toJson(diagnosis, '') + toMarkdown(diagnosis, '')).not.toMatch(/invoices|billing|example\.net|3f9c2b/)
  })
})

test('each cause of each message ends in the event that is listed', async () => {
  const lines = []
  for (const message of new Map(
    messages.filter(({ client, run }) => client === 'java' || run).map((each) => [each.id, each]),
  ).values()) {
    lines.push(message.id)
    for (const id of message.causes) {
      const occurrence = { message, alternatives: [], process: message.process ?? 'producer' }
      const attempt = await reproduce(occurrence, causes[id], { config: {} }, run)
      lines.push(
        `  ${id}: ${attempt.scenario ? `${attempt.scenario.lab}, ${attempt.at} ms: ${attempt.sentence}` : attempt}`,
      )
    }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('runs.txt')
})

test('a run fails after the time in the message', async () => {
  const { matches } = await diagnose('Topic t not present in metadata after 7300 ms.')
  expect(runsOf(matches[0]).map(({ at }) => at)).toEqual(expect.arrayContaining([7300]))
})

test('a cause that the logged settings prevent has no link', async () => {
  const idleCause = async (setting) => {
    const log = `Kafka version: 3.9.1\nProducerConfig values:\n\t${setting}\nDisconnecting from node 1 due to request timeout.`
    return (await diagnose(log)).matches[0].causes.find(({ id }) => id === 'idle-dropped').attempt
  }
  expect(await idleCause('connections.max.idle.ms = 540000')).toHaveProperty('scenario')
  expect(await idleCause('connections.max.idle.ms = 180000')).toBe('differs')
})

test.each([
  [1, 'broker-down'],
  [2, 'broker-paused'],
  [3, 'follower'],
  [4, 'broker-down'],
])('in log %i, what happened is the first cause, and has a run', async (number, id) => {
  const { headline, matches } = await diagnose(logOf(number))
  expect(headline.toLowerCase()).toContain(causes[id].text.toLowerCase())
  expect(matches[0].causes[0]).toMatchObject({ id, attempt: { scenario: { lab: 'failover' } } })
})

describe('the command', () => {
  const EXPIRING = errors.find(({ id }) => id === 'expiring-linger').text

  test('prints the settings, values, causes and count of each match', async () => {
    const { code, stdout } = await command('diagnose - --format json', EXPIRING)
    expect(code).toBe(0)
    expect(JSON.parse(stdout).matches).toMatchObject([
      { settings: ['request.timeout.ms'], values: { 'request.timeout.ms': { likely: 30_000 } }, count: 1 },
    ])
    expect((await command('diagnose -', EXPIRING)).stdout).toMatch(/To confirm: .*#c1\..*most likely 30 s/s)
    expect((await command('diagnose - --format md', EXPIRING)).stdout).toContain('[Show the run](')
  })

  test.each(['Nothing is wrong', 'Read timed out'])('has no match for "%s"', async (text) =>
    expect(JSON.parse((await command('diagnose - --format json', text)).stdout).matches).toEqual([]),
  )

  test.each([
    ['is empty', ' \n'],
    ['is a zip file', 'PK\x03\x04abc'],
    ['has binary data', 'ab\x01\x02\x03\x04'],
    ['ends early', gzipSync(EXPIRING).subarray(0, 30)],
  ])('says that its input %s', async (cause, input) =>
    expect(await command('diagnose -', input)).toMatchObject({ code: 2, stderr: expect.stringContaining(cause) }),
  )

  test('reads gzip', async () =>
    expect(await command('diagnose -', gzipSync(EXPIRING))).toEqual(await command('diagnose -', EXPIRING)))

  test('names a file that it cannot read', async () =>
    expect(await command('diagnose missing.log')).toMatchObject({
      code: 2,
      stderr: "The file 'missing.log' cannot be read. It does not exist.",
    }))

  test('is named by doctor', async () =>
    expect((await command('doctor -', EXPIRING)).stderr).toContain('timeout-lab diagnose'))
})

describe('the order of the causes', () => {
  const firstCause = (text) => diagnosisOf(readLog(text)).matches[0].causes[0].id
  const expiringAt = (time) =>
    `11:00:00 ProducerConfig values:\n\tacks = -1\n${time} Expiring 1 record(s) for t-0:120001 ms has passed since batch creation`

  test('a client that fails hours after its start has no mistake in its setup', () =>
    expect(['11:02:01', '15:00:00'].map(expiringAt).map(firstCause)).toEqual(['advertised', 'too-fast']))

  test('an admin call that reached a broker does not blame the bootstrap servers', () =>
    expect(
      firstCause(`Call(callName=createTopics, deadlineMs=1, tries=1) timed out at 2 after 1 attempt(s)
Caused by: DisconnectException: Cancelled createTopics request with correlation id 3 due to node 1 being disconnected`),
    ).toBe('no-majority'))

  test('a controller’s connection does not depend on advertised.listeners', () =>
    expect(firstCause('[RaftManager id=1] Connection to node 2 (c2/10.0.0.2:9093) could not be established.')).toBe(
      'controller-stopped',
    ))
})

test.each([
  [120_847, 120_000],
  [45_203, 45_000],
  [1503, 1500],
])('%i ms since batch creation means a timeout of %i ms', (ms, likely) => {
  const [{ values }] = diagnosisOf(readLog(`${ms} ms has passed since batch creation`)).matches
  expect(values['delivery.timeout.ms']).toMatchObject({ likely, max: ms, min: Math.min(likely, ms - 1000) })
})

test.each([131_877, 3_605_123, 3_607_123])(
  '%i ms is not just above a usual value, so it is only an upper bound',
  (ms) => {
    const [{ values }] = diagnosisOf(readLog(`${ms} ms has passed since batch creation`)).matches
    expect(values['delivery.timeout.ms']).toMatchObject({ likely: 120_000, max: ms, min: 0 })
  },
)

test('a timeout in unknown words is named by its line', () => {
  const text =
    '12:00:00 INFO started\n12:00:01 ERROR Read timed out\n12:00:02 ERROR Call timed out\nCaused by: Shrinking ISR'
  expect(diagnosisOf(readLog(text)).summary).toContain('1 timeout message is not recognized (line 2).')
})

test('the example of the page has a stopped broker as its first cause, with a run', async () => {
  const { causes: listed } = await diagnose(examples.find(({ id }) => id === 'log').text)
  expect(listed[0]).toMatchObject({
    text: expect.stringMatching(/^A broker stopped/),
    attempt: { scenario: { lab: expect.any(String) } },
  })
})

test('a connection to localhost has a wrong advertised address, with a run for each message', async () => {
  const { matches } = await diagnose(`09:14:02.118 INFO Kafka version: 3.9.1
09:14:02.431 WARN [Producer clientId=orders] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Node may not be available.
09:16:02.402 ERROR Send failed
org.apache.kafka.common.errors.TimeoutException: Expiring 3 record(s) for orders-0:120001 ms has passed since batch creation`)
  const first = { id: 'advertised', attempt: { scenario: { lab: 'requests' } } }
  expect(matches.map(({ causes }) => causes[0])).toMatchObject([first, first])
})

test.each([
  [100, 'the timeout is too short'],
  [1000, 'bootstrap.servers is wrong'],
])('with max.block.ms=%i, the first cause is that %s', async (ms, cause) =>
  expect((await diagnose(`Topic t not present in metadata after ${ms} ms.`)).headline).toContain(cause),
)

test('a cause that a line names stays before a timeout that is too short', async () => {
  const { headline, matches } = await diagnose(
    '12:00:00 Topic t not present in metadata after 100 ms.\n12:00:01 java.net.UnknownHostException: kafka',
  )
  expect(headline).toContain('does not resolve')
  expect(matches[0].causes.slice(0, 2).map(({ id }) => id)).toEqual(['dns', 'too-short'])
})

describe('the attempts that are left', () => {
  const logWith = (...left) =>
    left
      .map(
        (n) =>
          `WARN Got error produce response on topic-partition a-1, retrying (${n} attempts left). Error: NOT_ENOUGH_REPLICAS`,
      )
      .join('\n')

  test('give the runs a limit on retries, and the summary says that it was reached', async () => {
    const { summary, matches } = await diagnose(logWith(2, 1, 0))
    expect(summary).toContain('allow at least 3 retries, and a batch used its last retry')
    expect(Object.values(runsOf(matches[0])[0].scenario.variants[0].config)[0]).toMatchObject({ retries: 3 })
  })

  test('are no limit with the default', () => {
    const { summary, matches } = diagnosisOf(readLog(logWith(2_147_483_646)))
    expect([summary.includes('retries'), matches[0].settings]).toEqual([false, {}])
  })
})

test('the assignor and a static member are taken from the logged settings, without the member’s name', () => {
  const { occurrences } = readLog(`ConsumerConfig values:
\tgroup.instance.id = billing-0
\tpartition.assignment.strategy = [class org.apache.kafka.clients.consumer.CooperativeStickyAssignor]

WARN consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer`)
  expect(occurrences[0].settings).toEqual({
    'group.instance.id': 'per-consumer',
    'partition.assignment.strategy': 'CooperativeStickyAssignor',
  })
})

test('a retriable commit failure does not mean that the consumer has left its group', () => {
  const { matches } = diagnosisOf(
    readLog('RetriableCommitFailedException: Offset commit failed with a retriable exception.'),
  )
  expect(matches.map(({ message }) => message.id)).toEqual(['commit-retriable'])
})

test('a message late in a log shows the version of its client', async () => {
  const log = `${'12:00:00 working\n'.repeat(2100)}12:00:01 librdkafka v1.9.2: Local: Message timed out`
  expect((await command('diagnose -', log)).stdout).toContain('librdkafka 1.9.2')
})

test('the page starts with the message that has the cause in the headline', () => {
  const diagnosis = diagnosisOf(
    readLog(`org.apache.kafka.common.errors.TimeoutException: Expiring 14 record(s) for orders-3:120001 ms has passed since batch creation
WARN [Consumer clientId=a, groupId=b] consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the configured max.poll.interval.ms`),
  )
  const [, poll] = diagnosis.matches
  expect(diagnosis.headline).toContain('max.poll.interval.ms')
  expect(poll.message.settings).toContain('max.poll.interval.ms')
  expect(diagnosis.matches[diagnosis.mainMatch]).toBe(poll)
})
