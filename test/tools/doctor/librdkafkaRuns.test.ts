// The runs of the findings for a client of librdkafka. findingPictures.test.ts has the laws of their pictures.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { splitMergedFinding } from '../../../src/tools/doctor/findingPicture.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { formatChanges, runDirectly } from '../../support/doctor.ts'
import { anyLibrdkafkaCase } from './findingCases.ts'

async function checked(given: string, options: object = {}) {
  const input = readInput(`bootstrap.servers=k:9092 ${given}`.replaceAll(' ', '\n'), {
    library: 'librdkafka',
    ...options,
  })
  const report = await fullReport(input, {}, runDirectly)
  expect(report.failures).toEqual([])
  return report.sections[0].findings.flatMap(splitMergedFinding)
}

test('each run has this client, and its fix resolves its finding', () =>
  expectLawWhereItApplies(anyLibrdkafkaCase, { runs: 6, minimum: 3 }, async ([component, given]) => {
    let hasFix = false
    const role = component === 'producer' ? 'producer' : 'consumers'
    for (const { id, keys, scenario, fix } of await checked(given, { component })) {
      // The replication lab has no client.
      for (const { clients } of scenario && scenario.lab !== 'replication' ? scenario.variants : [])
        expect(clients?.[role], id).toBe('librdkafka')
      if (fix?.verifiedBy !== 'run') continue
      hasFix = true
      const values = new Map(given.split(' ').map((pair) => pair.split('=') as [string, string]))
      for (const { key, value } of fix.changes) value === undefined ? values.delete(key) : values.set(key, value)
      const after = await checked(['client.id=a', ...[...values].map((pair) => pair.join('='))].join(' '), {
        component,
      })
      const again = after.filter((each) => each.id === id && each.keys[0] === keys[0] && each.severity !== 'fine')
      expect(again.map(({ scenario }) => scenario?.title)).not.toContain(scenario.title)
    }
    return hasFix
  }))

test.for([
  ['message.timeout.ms=5000', 'failover', /^-message.timeout.ms$/, /goes offline.*records? fails?/],
  ['delivery.timeout.ms=30000', 'failover', /^-delivery.timeout.ms$/, /goes offline.*records? fails?/],
  ['message.send.max.retries=0', 'failover', /^-message.send.max.retries$/, /records? fails?/],
  ['session.timeout.ms=3000 heartbeat.interval.ms=500', 'M16', /^session.timeout.ms=10000$/, /never joins/],
  ['acks=1', 'M14', /^acks=all$/, /loses \d+ acknowledged record/],
  ['message.timeout.ms=30', 'M21', /^message.timeout.ms=30000$/, /as 30 ms.*1 record failed/],
  ['session.timeout.ms=9000 heartbeat.interval.ms=12000', 'M15', /^heartbeat.interval.ms=3000$/, /rebalance/],
] as const)('%s has a run and a fix that a run verifies', async ([given, id, changes, sentence]) => {
  const finding = (await checked(given)).find((each) => each.id === id)
  expect(toPlainText([...finding.sentence, ...finding.withFix])).toMatch(sentence)
  expect(formatChanges(finding.fix)).toMatch(changes)
  expect([finding.fix.verifiedBy, finding.scenario.variants.length, finding.noRun]).toEqual(['run', 2, undefined])
})

test('the wait for replicas is not the wait for a response', async () => {
  const findings = await checked('request.timeout.ms=4000 socket.timeout.ms=20000', { component: 'producer' })
  const { scenario } = findings.find(({ id }) => id === 'failover')
  expect(scenario.variants[0].config.producer).toEqual({
    'topic.request.timeout.ms': 4000,
    'socket.timeout.ms': 20_000,
  })
})

test('a value that is not in the file is not replaced by its default in a run', async () => {
  const findings = await checked('message.timeout.ms=5000 socket.timeout.ms=$SOCKET')
  expect(findings.filter(({ scenario }) => scenario)).toEqual([])
})

test('nothing rests on a default if the file with the variables is missing', async () => {
  const command = (flag: string, variable: string) =>
    `docker run ${flag} -e KAFKA_BOOTSTRAP_SERVERS=k:9092 -e ${variable} app`
  const sectionOf = async (text: string, component: string) =>
    (await fullReport(readInput(text, { library: 'librdkafka', component }), {}, runDirectly)).sections[0]
  const poll = 'KAFKA_MAX_POLL_INTERVAL_MS=9000'
  expect((await sectionOf(command('', poll), 'consumer')).findings).not.toEqual([])
  const consumer = await sectionOf(command('--env-file app.env', poll), 'consumer')
  expect([consumer.findings, consumer.verdict.rejections]).toEqual([[], []])
  expect(consumer.bars.flatMap(({ bars }) => bars.map(({ origin }) => origin))).toEqual(['file'])
  const producer = await sectionOf(command('--env-file app.env', 'KAFKA_MESSAGE_TIMEOUT_MS=30000'), 'producer')
  expect(producer.findings).toEqual([])
})
