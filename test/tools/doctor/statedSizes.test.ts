// The law that no finding rests on a run with more brokers, voters or bootstrap servers than its file states.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { failoverOf } from '../../../src/labs/failover/scenario/types.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { splitMergedFinding } from '../../../src/tools/doctor/findingPicture.ts'
import type { Report } from '../../../src/tools/doctor/report.ts'
import { runDirectly } from '../../support/doctor.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'

type Sizes = { readonly brokers?: number; readonly voters?: number; readonly servers?: number }

/** `chosenBrokers` is the number that the user gives as an option. */
type SizedFile = { readonly text: string; readonly stated: Sizes; readonly chosenBrokers?: number }

const serverLines = [
  'controller.quorum.fetch.timeout.ms=400',
  'controller.quorum.election.timeout.ms=30000',
  'broker.session.timeout.ms=60000',
  'broker.heartbeat.interval.ms=6000',
  'replica.lag.time.max.ms=3000',
  'min.insync.replicas=2',
  'unclean.leader.election.enable=true',
]
const producerLines = [
  'max.block.ms=3000',
  'retries=0',
  'acks=0',
  'request.timeout.ms=3000',
  'reconnect.backoff.ms=2000',
  'socket.connection.setup.timeout.ms=30000',
  'min.insync.replicas=2',
]

const someOf = (lines: string[]) => fc.subarray(lines, { minLength: 1, maxLength: 3 }).map((some) => some.join('\n'))
const listOf = (count: number, item: (n: number) => string): string => [1, 2].slice(0, count).map(item).join()
const size = fc.constantFrom(1, 2)

function serverFile(voters: number, lines: string): string {
  const quorum = listOf(voters, (n) => `${n}@node${n}:9093`)
  return `node.id=1\nprocess.roles=broker,controller\ncontroller.listener.names=CONTROLLER\ncontroller.quorum.voters=${quorum}\n${lines}`
}

const clientFile = (servers: number, lines: string): string =>
  `bootstrap.servers=${listOf(servers, (n) => `192.0.2.${n}:9092`)}\n${lines}`

const kinds: { readonly [kind: string]: fc.Arbitrary<SizedFile> } = {
  voters: fc.tuple(size, someOf(serverLines)).map(([voters, lines]) => ({
    text: serverFile(voters, lines),
    stated: voters === 1 ? { voters, brokers: 1 } : { voters },
  })),
  'brokers for a server': fc.tuple(size, someOf(serverLines)).map(([brokers, lines]) => ({
    text: serverFile(brokers, lines),
    stated: { brokers, voters: brokers },
    chosenBrokers: brokers,
  })),
  'brokers for a producer': fc.tuple(size, someOf(producerLines)).map(([brokers, lines]) => ({
    text: `# producer\nlinger.ms=5\n${lines}`,
    stated: { brokers },
    chosenBrokers: brokers,
  })),
  'bootstrap addresses': fc
    .tuple(size, fc.constantFrom('max.block.ms=3000', 'group.id=g\ndefault.api.timeout.ms=5000'))
    .map(([servers, lines]) => ({ text: clientFile(servers, lines), stated: { servers } })),
}

/** The nodes of Consumer groups are consumers. */
function sizesOf(scenario: Scenario): Sizes {
  const nodes = scenario.world.nodes.length
  if (scenario.lab === 'groups') return {}
  if (scenario.lab === 'quorum') return { voters: nodes }
  if (scenario.lab === 'failover') return { brokers: nodes, voters: failoverOf(scenario).controllers }
  return scenario.title.includes('bootstrap') ? { brokers: nodes, servers: nodes } : { brokers: nodes }
}

const reportOf = (text: string, brokers?: number): Promise<Report> =>
  fullReport(readInput(text, { brokers }), {}, runDirectly)

const findingsOf = ({ sections }: Report) => sections.flatMap(({ findings }) => findings).flatMap(splitMergedFinding)

async function oversizedRunsOf({ text, stated, chosenBrokers }: SizedFile): Promise<string[]> {
  const report = await reportOf(text, chosenBrokers)
  expect(report.failures).toEqual([])
  const runs = [...findingsOf(report).map(({ scenario }) => scenario), report.review?.system]
  const isOversized = (scenario: Scenario): boolean =>
    Object.entries(sizesOf(scenario)).some(([name, count]) => count > (stated[name as keyof Sizes] ?? Infinity))
  return runs
    .filter((scenario) => scenario !== undefined)
    .filter(isOversized)
    .map(({ title }) => title)
}

test.each(Object.keys(kinds))('no run has more nodes than the stated %s', { timeout: 300_000 }, async (kind) => {
  for (const file of fc.sample(kinds[kind], { numRuns: sampledRuns(20), seed: SEED }))
    expect(await oversizedRunsOf(file), file.text).toEqual([])
})

const problemsOf = async (text: string, brokers?: number) =>
  findingsOf(await reportOf(text, brokers)).filter(({ severity }) => severity !== 'fine')

test('the only voter sends no Fetch, so none is lost', async () => {
  const problems = await problemsOf(serverFile(1, 'controller.quorum.fetch.timeout.ms=1500'))
  expect(problems.map(({ sentence }) => toPlainText(sentence)).join()).not.toContain('Fetch')
})

test.each([
  ['max.block.ms=3000', 1, []],
  ['max.block.ms=0', 1, ['notable']],
  ['max.block.ms=3000', 2, ['risky']],
  ['group.id=g\ndefault.api.timeout.ms=5000', 2, ['risky']],
])('%j with %i IP addresses has findings about them that are %j', async (lines, servers, severities) => {
  const problems = await problemsOf(clientFile(servers, lines))
  expect(problems.filter(({ id }) => id === 'M18' || id === 'conflict').map(({ severity }) => severity)).toEqual(
    severities,
  )
})

test.each([
  ['# producer\nretries=0', 1, 'M3', 'run'],
  ['# producer\nreconnect.backoff.ms=2000', 1, 'M7', 'verdict'],
  ['# producer\nacks=1', 2, 'M14', 'verdict'],
  ['# topic\nunclean.leader.election.enable=true', 2, 'unclean', 'verdict'],
  [serverFile(2, 'controller.quorum.fetch.timeout.ms=400'), 2, 'M8', 'run'],
  [serverFile(2, 'broker.session.timeout.ms=200000'), 2, 'broker-session', 'run'],
  [serverFile(1, 'broker.heartbeat.interval.ms=6000'), 1, 'M19', 'run'],
])('%j with %i brokers still has the finding %s, with a fix', async (text, brokers, id, verifiedBy) => {
  const problems = await problemsOf(text, brokers)
  expect(problems.find((each) => each.id === id)?.fix).toMatchObject({ verifiedBy })
})
