// The law that the check and the review agree on the value of a setting, and the systems whose trap a review must name.
// What the tests expect of those systems is model-labelled.

import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { settingsOf } from '../../../src/analysis/results/applied.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { reviewWithin } from '../../../src/entry/library/withinBudget.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { splitMergedFinding } from '../../../src/tools/doctor/findingPicture.ts'
import { rewrite } from '../../../src/tools/doctor/rewrite/rewrite.ts'
import { exampleOf, withFiles } from '../../../src/tools/review/example.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { runDirectly } from '../../support/doctor.ts'
import { sampledSlowRuns } from '../../support/sample.ts'
import { readSmallReview, SMALL_BUDGET } from '../../support/smallBudget.ts'
import { smallSystem, systemFile } from '../../support/smallSystem.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

const SERVERS = { 'bootstrap.servers': 'a:9092,b:9092,c:9092' }

const writeProperties = (settings) =>
  Object.entries(settings)
    .map(([key, value]) => `${key}=${value}`)
    .join('\n')
const writePython = (client) => (settings) =>
  `from confluent_kafka import ${client}\nclient = ${client}(${JSON.stringify(settings)})`

const consumerChoices = {
  'session.timeout.ms': [6000, 30_000, 120_000, 280_000],
  'heartbeat.interval.ms': [1000, 5000],
  'max.poll.interval.ms': [300_000, 900_000],
}
const CLIENTS = [
  {
    name: 'producer.properties',
    write: writeProperties,
    start: { ...SERVERS, 'linger.ms': 5 },
    choices: {
      acks: ['1', 'all'],
      retries: [0, 3, 30],
      'request.timeout.ms': [1000, 5000, 14_000, 60_000, 150_000],
      'delivery.timeout.ms': [15_000, 35_000, 65_000],
      'max.block.ms': [500, 2000, 10_000],
      'socket.connection.setup.timeout.ms': [3000, 30_000],
    },
  },
  {
    name: 'consumer.properties',
    write: writeProperties,
    start: { ...SERVERS, 'group.id': 'orders' },
    choices: { ...consumerChoices, 'max.poll.records': [100, 5000], 'default.api.timeout.ms': [5000, 400_000] },
  },
  {
    name: 'producer.py',
    write: writePython('Producer'),
    start: { ...SERVERS, 'linger.ms': 5 },
    choices: {
      acks: ['1', 'all'],
      retries: [0, 3],
      'message.timeout.ms': [5000, 15_000, 40_000],
      'socket.timeout.ms': [10_000, 120_000],
      'enable.idempotence': ['true'],
    },
  },
  {
    name: 'consumer.py',
    write: writePython('Consumer'),
    start: { ...SERVERS, 'group.id': 'orders' },
    choices: consumerChoices,
  },
]

const files = fc.constantFrom(...CLIENTS).chain((client) => {
  const values = Object.entries(client.choices).map(([key, choices]) => [key, fc.constantFrom(...choices)])
  return fc.record(Object.fromEntries(values), { requiredKeys: [] }).map((settings) => ({ client, settings }))
})

/** Returns the report of the check, and the text that has its combined fix. */
async function checkFile(name, text) {
  const rewritten = []
  const report = await fullReport(readInput(text, { name }), {}, runDirectly, async (edits) => {
    rewritten.push(rewrite(text, { name }, edits))
    return rewritten.at(-1)
  })
  return { report, fixed: rewritten.findLast(({ diff }) => diff === report.fix?.diff)?.input }
}

const listProblems = (report) =>
  report.sections
    .flatMap(({ findings }) => findings.flatMap(splitMergedFinding))
    .filter(({ severity }) => severity !== 'fine')

/** Returns what the review of a fixed file has against the fixes of the check, or undefined if nothing is fixed. */
async function listDisagreements(name, text) {
  const { report, fixed } = await checkFile(name, text)
  const fixedReport = fixed && (await fullReport(fixed, {}, runDirectly))
  if (!fixedReport?.review) return undefined

  const remainingIds = listProblems(fixedReport).map(({ id }) => id)
  const solved = listProblems(report).filter(({ id, fix }) => fix && !remainingIds.includes(id))
  const fixedKeys = solved.flatMap(({ fix }) => fix.changes.map(({ key }) => key))

  if (fixedKeys.length === 0) return undefined

  const [variant] = perform(reviewOf(readSmallReview(fixedReport.review.system))).variants
  const changedKeys = variant.changes.advice.flatMap(({ settings }) =>
    Object.keys(settingsOf(variant.changes.system, settings)),
  )
  const repeated = (variant.findings ?? []).filter(({ id }) => solved.some((finding) => finding.id === id))
  return [...changedKeys.filter((key) => fixedKeys.includes(key)), ...repeated.map(({ id }) => id)]
}

const readTrap = (name) => ({ name, text: readFileSync(`test/tools/review/files/traps/${name}`, 'utf8') })

test('the review keeps the check’s values for a short delivery timeout', async () => {
  const { name, text } = readTrap('short-delivery.properties')
  expect(await listDisagreements(name, text)).toEqual([])
})

wholeRunTest(
  'the review neither changes a key that the check has fixed, nor reports its problem',
  () =>
    expectLawWhereItApplies(files, { runs: 40, minimum: 15, sample: sampledSlowRuns }, async ({ client, settings }) => {
      const text = client.write({ ...client.start, ...settings })
      const disagreements = await listDisagreements(client.name, text)
      expect(disagreements ?? [], text).toEqual([])
      return disagreements !== undefined
    }),
  1_800_000,
)

/** Reviews a system with a trap in its files. A finding of the check needs none of the review's own failures. */
const reviewTrap = (name, failureIds = ['broker-crashes'], { review, ...rest } = {}) =>
  reviewWithin(
    SMALL_BUDGET,
    { ...systemFile('three-brokers'), review: { ...smallSystem(failureIds).review, ...review }, ...rest },
    { configs: [readTrap(name)] },
  )
const linesOf = ({ changes }) => JSON.stringify(changes)

test('a long session is a warning with a tested fix, and the requirements still hold', () => {
  const report = reviewTrap('long_session.py', ['consumer-crashes'])
  expect(report.headline).toMatch(
    /^In the tested failures, no record fails or is lost, and reads and writes resume, but reads stop for .* if a consumer crashes\. To fix that, set session\.timeout\.ms=/,
  )
  expect([report.status, report.holdsWithChanges]).toEqual(['holds', true])
  expect(report.findings).toMatchObject([{ id: 'crash', severity: 'notable', isFixedByChanges: true }])
})

test('a topic that allows a loss gets the failure of two brokers as a warning', () => {
  const report = reviewTrap('one-copy.properties', ['broker-crashes', 'two-brokers-fail'])
  expect(report.headline).toMatch(
    /^In the tested failures, no record fails or is lost, and reads and writes resume, but [\d,]+ records are lost if two brokers fail in turn\. To fix that/,
  )
  expect(report.status).toBe('holds')
  expect(report.failures.map(({ id }) => id)).not.toContain('two-brokers-fail')
  expect(linesOf(report)).toContain('unclean.leader.election.enable')
})

test('the failure of two brokers counts if the user has added it', () => {
  const report = reviewTrap('one-copy.properties', ['two-brokers-fail'], { review: { with: ['two-brokers-fail'] } })
  expect(report.status).toBe('fails')
  expect(report.findings.map(({ id }) => id)).not.toContain('two-brokers-fail')
})

test('short timeouts of the servers get the findings of the check', async () => {
  const { name, text } = readTrap('short-timeouts.properties')
  const checked = await fullReport(readInput(text, { name }), { kafka: '3.9' }, runDirectly)
  const report = reviewTrap(name)
  expect(report.headline).toContain('reads and writes resume, but a short pause can get a broker fenced')
  expect(report.findings.map(({ id }) => id).sort()).toEqual(
    listProblems(checked)
      .map(({ id }) => id)
      .sort(),
  )
})

test('a fix of the check is not proposed if it breaks a requirement', () => {
  const report = reviewTrap('short-timeouts.properties', ['follower-stalls'], { requirements: ['outage <= 20 s'] })
  expect([report.status, report.holdsWithChanges]).toEqual(['holds', true])
  const finding = report.findings.find(({ id }) => id === 'short-replica-lag')
  expect(finding.isFixedByChanges).toBe(false)
  expect(finding.fix).toContain('replica.lag.time.max.ms=20000')
})

test('the check’s link has the system that the page assumes for the file', async () => {
  const file = readTrap('short-delivery.properties')
  const { report } = await checkFile(file.name, file.text)
  const { system } = withFiles(
    exampleOf(partOf('failover', 'review')),
    [file],
    partOf('failover', 'withConfigurations'),
  )
  expect(report.review.system.world).toEqual(system.world)
})

test('a broker’s minimum that the topic overrides is no finding about the topic', () => {
  const configs = [
    { name: 'server.properties', text: '# broker\nmin.insync.replicas=1' },
    { name: 'topic.properties', text: '# topic\nmin.insync.replicas=2' },
  ]
  expect(reviewWithin(SMALL_BUDGET, smallSystem([]), { configs }).findings).toEqual([])
})

test('a change is dropped if the check’s larger value makes it unnecessary', () => {
  const text = writePython('Producer')({ ...SERVERS, 'message.timeout.ms': 5000 })
  const system = smallSystem(['broker-drops-packets', 'follower-stalls'])
  const { changes, holdsWithChanges } = reviewWithin(SMALL_BUDGET, system, { configs: [{ name: 'producer.py', text }] })
  expect([changes.map(({ set }) => set), holdsWithChanges]).toEqual([[{ 'message.timeout.ms': 300_000 }], true])
})

test('the headline names the design if a setting fixes only a part', () => {
  const world = { faults: [], workload: { controllers: 1 } }
  const variants = [{ kafka: '3.9', config: { 'delivery.timeout.ms': 8000, 'request.timeout.ms': 5000 } }]
  const { headline } = reviewWithin(
    SMALL_BUDGET,
    smallSystem(['broker-crashes', 'controller-crashes'], { world, variants }),
  )
  expect(headline).toMatch(/To fix that in part, .*\. For the rest, change the design: controllers 1 → 3$/)
})
