// Computes the page's statistics about the recordings. Run `vitest -u` to regenerate them after adding recordings.

import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { controllerSettings, producerSettings, type RecordedRange } from '../../../src/base/kafka/settings/recorded.ts'
import type { Incident } from '../../../src/entry/cli/replay/incidents/incident.ts'
import { incidentKinds } from '../../../src/entry/cli/replay/incidents/layer.ts'
import doubted from '../../golden/doubted.json' with { type: 'json' }
import { readGolden } from '../../support/golden.ts'

type Recorded = {
  readonly id: string
  readonly input: {
    readonly settings: Readonly<Record<string, number | string>>
    readonly maxInFlight: number
    readonly hosts: readonly { readonly ips: number }[]
  }
}
type Verdict = { readonly input: { readonly props?: Readonly<Record<string, string>> } }
type Measured = { readonly syn: readonly { readonly samples: readonly unknown[] }[] }

const folder = new URL('../../golden', import.meta.url)
const recordings = linesLike<Recorded>(/^client-network\./)
const senders = linesLike<Pick<Recorded, 'id'>>(/^client-producer\./)
const callers = linesLike(/^client-producer-caller\./)
const realCalls = linesLike<Pick<Recorded, 'id'>>(/^client-calls\./)
const incidents = linesLike<Incident>(/^incidents\./).filter((incident) => {
  const kind = incidentKinds.get(incident.kind)
  return kind && !kind.leftOut?.(incident)
})
const groups = linesLike<Pick<Recorded, 'id'>>(/^groups\./)
const failovers = linesLike<Pick<Recorded, 'id'>>(/^failover\./)
const verdicts = linesOf<Verdict>('config-verdicts.client.jsonl')
const quorumVerdicts = linesOf<Verdict>('config-verdicts.quorum.jsonl')
const quorums = linesLike<Pick<Recorded, 'id'> & { readonly source: { readonly what: string } }>(/^quorum\./)
const schedules = linesLike(/^replication\.(schedules|random)\./)
const realBrokers = linesLike<Pick<Recorded, 'id'> & { readonly agrees?: object }>(/^replication\.real\./)
const searched: { readonly counts: readonly unknown[] } = JSON.parse(readGolden('replication.verdicts.json'))
const releases: readonly string[] = JSON.parse(readGolden('settings.json')).releases
const measured: Measured = JSON.parse(readGolden('tcp-syn.json'))

function linesOf<Line>(name: string): Line[] {
  return readGolden(name)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
}

/** The lines of all recordings whose file name matches. */
function linesLike<Line>(name: RegExp): Line[] {
  const files = readdirSync(folder).filter((file) => name.test(file) && file.endsWith('.jsonl.gz'))
  return files.flatMap((file) => {
    // A file from `test:classes` has its release in its name.
    const ofFile = /classes-([\d.]+)\.jsonl/.exec(file)?.[1]
    return linesOf<Line>(file.slice(0, -'.gz'.length)).map((line) => ({ ...line, ofFile }))
  })
}

/** The release in an id such as `client-network/2.6.0/random-0000`. */
const releaseOf = ({ id, ofFile }): string => ofFile ?? id.split('/')[1] ?? ''

/** Compares versions numerically, so 2.10 comes after 2.9. */
function compare(a: string, b: string): number {
  const [left, right] = [a.split('.').map(Number), b.split('.').map(Number)]
  const at = Array.from({ length: 4 }, (_, i) => i).find((i) => (left[i] ?? 0) !== (right[i] ?? 0)) ?? 0
  return (left[at] ?? 0) - (right[at] ?? 0)
}

const has = ({ from, to }: RecordedRange, release: string): boolean =>
  compare(from, release) <= 0 && compare(release, to) <= 0

/** The value of a setting in a recording of a release that has it. */
function valueIn(recording: Recorded, key: string): unknown {
  const known = (producerSettings[key] ?? []).some((range) => has(range, releaseOf(recording)))
  if (!known) return undefined
  const { settings, maxInFlight } = recording.input
  return key === 'max.in.flight.requests.per.connection' ? maxInFlight : settings[key]
}

/** Quotes a key the way the formatter does. */
const quoted = (key: string): string => (/^[a-z]+$/.test(key) ? key : `'${key}'`)

function byRelease<Case>(cases: readonly Case[], releaseIn: (each: Case) => string): string[] {
  const found = [...new Set(cases.map(releaseIn))].sort(compare)
  return found.map((release) => `  '${release}': ${cases.filter((each) => releaseIn(each) === release).length},`)
}

function bySetting(): string[] {
  return Object.keys(producerSettings).flatMap((key) => {
    const values = recordings.map((each) => valueIn(each, key)).filter((value) => value !== undefined)
    if (values.length === 0) return []
    return [`  ${quoted(key)}: { cases: ${values.length}, values: ${new Set(values).size} },`]
  })
}

/** `kafka-raft 4.1.1, KafkaRaftClient x2 ...` */
const raftOf = ({ source, ofFile }): string => ofFile ?? /kafka-raft ([\d.]+)/.exec(source.what)?.[1] ?? ''

function byVerdict(): string[] {
  const counted = (keys: readonly string[], asked: readonly Verdict[]): string[] =>
    keys.flatMap((key) => {
      const count = asked.filter(({ input }) => Object.hasOwn(input.props ?? {}, key)).length
      return count === 0 ? [] : [`  ${quoted(key)}: ${count},`]
    })
  return [
    ...counted(Object.keys(producerSettings), verdicts),
    ...counted(Object.keys(controllerSettings), quorumVerdicts),
  ]
}

/**
 * Recordings of real producers whose brokers drop all packets. blackhole.test.ts replays those of supported releases.
 */
const producers: readonly { client: string }[] = JSON.parse(readGolden('clients-blackhole.json')).traces
const replayed = producers.filter(({ client }) => /^kafka-clients \(Java\) 2\.[67]/.test(client))
const clients = [...new Set(replayed.map(({ client }) => client.split(' ').at(-1) ?? ''))].sort(compare)

/** The recordings that followed a schedule. The others are only observations. */
const led = realBrokers.filter(({ agrees }) => agrees !== undefined)

const several = recordings.filter(({ input }) => input.hosts.some(({ ips }) => ips > 1)).length
const attempts = measured.syn.reduce((sum, { samples }) => sum + samples.length, 0)

const written = `// The number of recordings that the simulations are tested against. Written by test/base/scenario/evidence.test.ts. Do not edit.

/** Recorded cases of Kafka's NetworkClient by the release that they were recorded from. */
export const recordedCases: { readonly [release: string]: number } = {
${byRelease(recordings, releaseOf).join('\n')}
}

/** Recorded cases of Kafka's KafkaRaftClient by the release that they were recorded from. */
export const quorumCases: { readonly [release: string]: number } = {
${byRelease(quorums, raftOf).join('\n')}
}

/** Recorded cases of Kafka's Sender by the release that they were recorded from, and of what a caller of KafkaProducer sees. */
export const senderCases: { readonly [release: string]: number } = {
${byRelease(senders, releaseOf).join('\n')}
}
export const callerCases = ${callers.length}

/** Calls of real consumers and admin clients in real time, by release. */
export const realCallCases: { readonly [release: string]: number } = {
${byRelease(realCalls, releaseOf).join('\n')}
}

/** Incidents with a real broker that are simulated, by the client's release. */
export const incidentCases: { readonly [release: string]: number } = {
${byRelease(incidents, releaseOf).join('\n')}
}

/** Runs of real consumer groups, by the consumers' release. */
export const groupCases: { readonly [release: string]: number } = {
${byRelease(groups, (each) => releaseOf(each).split('-')[0]).join('\n')}
}

/** Runs of real clusters in which a broker fails, by the brokers' release. */
export const failoverRuns: { readonly [release: string]: number } = {
${byRelease(failovers, releaseOf).join('\n')}
}

/** Runs of the real librdkafka while a broker or a bootstrap server fails. */
export const librdkafkaRuns = ${linesOf('librdkafka.real.jsonl').length}

/** Fetch responses that a proxy withheld from a real controller. */
export const lostFetches = ${linesOf('lost-fetch.real.jsonl').length}
export const steadyQuorums = ${linesOf('steady.real.jsonl').length}

/** Replication schedules whose every state was recorded from two independent models. */
export const playedSchedules = ${schedules.length}

/** Schedules that were run on real brokers, by release. */
export const brokerCases: { readonly [release: string]: number } = {
${byRelease(led, releaseOf).join('\n')}
}

/** Exhaustive searches whose state counts were recorded from two independent models. */
export const countedSearches = ${searched.counts.length}

/** For each setting: the recorded NetworkClient cases that have it, and its number of distinct values. */
export const settingCases: { readonly [key: string]: { readonly cases: number; readonly values: number } } = {
${bySetting().join('\n')}
}

/** Recorded cases in which a name has several addresses. */
export const severalAddresses = ${several}

/** For each setting: the recorded validations by Kafka's configuration classes. */
export const validationCases: { readonly [key: string]: number } = {
${byVerdict().join('\n')}
}

/** Releases whose defaults, ranges and allowed values were read from their configuration classes. */
export const settingsReleases = ${releases.length}

/** Connection attempts that were measured on a Linux kernel, and under how many pairs of sysctls. */
export const measuredAttempts = ${attempts}
export const measuredKernels = ${measured.syn.length}

/** Runs of real Java producers against servers that drop all packets, and their releases. */
export const producerRuns = ${replayed.length}
export const producerReleases: readonly string[] = [${clients.map((client) => `'${client}'`).join(', ')}]

/** Recorded intervals that the recording itself contradicts; the test that leaves them out says why. */
export const excludedIntervals = ${Object.keys(doubted).filter((id) => id.startsWith('clients-blackhole/')).length}
`

test('the page’s recording counts match the recordings', async () =>
  expect(written).toMatchFileSnapshot('../../../src/app/modeled/recordingCounts.ts'))

test('the recordings are not empty', () => {
  expect(recordings.length).toBeGreaterThan(1000)
  expect(attempts).toBeGreaterThan(100)
  expect(byVerdict().length).toBeGreaterThan(5)
})
