import type { EvidenceKind } from '../../analysis/results/modeled.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { LIBRDKAFKA_NAME } from '../../base/kafka/clients.ts'
import {
  brokerCases,
  callerCases,
  countedSearches,
  excludedIntervals,
  failoverRuns,
  groupCases,
  incidentCases,
  librdkafkaRuns,
  lostFetches,
  measuredAttempts,
  measuredKernels,
  playedSchedules,
  producerReleases,
  producerRuns,
  quorumCases,
  realCallCases,
  recordedCases,
  senderCases,
  settingsReleases,
  steadyQuorums,
} from './recordingCounts.ts'

const cases = totalCases(recordedCases)
const quorums = totalCases(quorumCases)
const senders = totalCases(senderCases)
const calls = totalCases(realCallCases)
const incidents = totalCases(incidentCases)
const groups = totalCases(groupCases)
const failovers = totalCases(failoverRuns)
const brokers = totalCases(brokerCases)

type Counts = { readonly [release: string]: number }

function totalCases(cases: Counts): number {
  return Object.values(cases).reduce((sum, count) => sum + count, 0)
}

/** Case counts by release, such as `3.9.1: 262, 4.4.0: 262`. */
function ByRelease({ cases: counts }: { readonly cases: Counts }) {
  const texts = Object.entries(counts).map(([release, count]) => `${release}:\u00a0${formatNumber(count)}`)
  return <span className="aside">By release ({texts.join(', ')})</span>
}

/** Lists the recordings and measurements that the simulations are tested against. */
export function Evidence() {
  return (
    <ul>
      <li>
        <strong>{formatNumber(cases)} recorded cases</strong> of Kafka’s NetworkClient from{' '}
        {Object.keys(recordedCases).length} releases, with a scripted selector and clock. Tests compare every event,
        every random number and the final state. <ByRelease cases={recordedCases} />
      </li>
      <li>
        <strong>{formatNumber(senders)} recorded producer runs</strong> of Kafka’s Sender and accumulator, and{' '}
        {callerCases} recordings of calls to KafkaProducer. <ByRelease cases={senderCases} />
      </li>
      <li>
        <strong>{calls} calls of real consumers and admin clients</strong>, in real time. Requests match within 350 ms
        on the first connection, and within 30 ms after that. <ByRelease cases={realCallCases} />
      </li>
      <li>
        <strong>{incidents} incidents with a real broker</strong>, in real time. Times match within 300 ms, or within 1
        s where jitter matters. The number of records differs by at most 1. <ByRelease cases={incidentCases} />
      </li>
      <li>
        <strong>{formatNumber(quorums)} recorded quorum runs</strong> of KafkaRaftClient, with one thread per node and a
        shared virtual clock. Tests compare every event, every random number and the final state.{' '}
        <ByRelease cases={quorumCases} />
      </li>
      <li>
        <strong>{playedSchedules} replication schedules</strong> and{' '}
        <strong>{countedSearches} exhaustive searches</strong>, compared state by state with two independent models.
      </li>
      <li>
        <strong>{brokers} schedules run on real brokers</strong>. Their differences from the simulation are documented.{' '}
        <ByRelease cases={brokerCases} />
      </li>
      <li>
        <strong>{groups} runs of real consumer groups</strong>, in real time. Tests compare each member’s events, within
        150 ms, and the records that are processed twice. With long batches, they compare who is removed and when a new
        member gets partitions. <ByRelease cases={groupCases} />
      </li>
      <li>
        <strong>{failovers} runs of real clusters</strong> in which a broker fails, in real time. Tests compare the new
        leader, the ISR, the longest time without an acknowledgment and what happens to records. A few cases differ.{' '}
        <ByRelease cases={failoverRuns} />
      </li>
      <li>
        <strong>{formatNumber(measuredAttempts)} measured connection attempts</strong> on Linux 6.18, with{' '}
        {measuredKernels} combinations of sysctls. The nominal times match exactly. With the timer wheel, each sample
        matches within 15 ms.
      </li>
      <li>
        <strong>{producerRuns} runs of real producers</strong> ({producerReleases.join(', ')}) on a real kernel, against
        brokers that drop all packets. Tests compare the duration of each attempt and each backoff.{' '}
        {excludedIntervals > 0 &&
          `They exclude ${formatCount(excludedIntervals, 'interval')} in which the recording contradicts itself, and document why.`}
      </li>
      <li>
        <strong>
          {librdkafkaRuns} runs of the real {LIBRDKAFKA_NAME}
        </strong>{' '}
        while a broker fails, in real time. Times match within 2 s or 10%, and counts within 2 and 20%. A few cases
        differ.
      </li>
      <li>
        <strong>Defaults and ranges of {settingsReleases} releases</strong>, read from Kafka’s configuration classes.
      </li>
      <li>
        Unit tests cover the rest, including the effect of each fault on a SYN, a connection, a request and a response.
        Property tests check what must be true for any scenario and random seed.
      </li>
    </ul>
  )
}

/** Describes one kind of evidence, with its number of cases. */
export function describeEvidence(held: EvidenceKind): string {
  if (held === 'recordings of NetworkClient') return `${formatNumber(cases)} recorded cases`
  if (held === 'recordings of the Sender') return `${formatNumber(senders)} recorded producer runs`
  if (held === 'recordings of KafkaRaftClient') return `${formatNumber(quorums)} recorded quorum runs`
  if (held === 'recordings of librdkafka') return `${librdkafkaRuns} runs of the real ${LIBRDKAFKA_NAME}`
  if (held === 'real calls') return `${calls} calls of real consumers and admin clients`
  if (held === 'real incidents') return `${incidents} incidents with a real broker`
  if (held === 'real groups') return `${groups} runs of real consumer groups`
  if (held === 'real failovers') return `${failovers} runs of real clusters in which a broker fails`
  if (held === 'real lost Fetches') return `${lostFetches} lost Fetch responses between real controllers`
  if (held === 'real steady quorums') return `${steadyQuorums} runs of real controllers without a fault`
  if (held === 'schedules of two models') return `${playedSchedules} schedules, each run by 2 independent models`
  if (held === 'schedules of real brokers') return `${brokers} schedules run on real brokers`
  if (held === 'searches of two models')
    return `${countedSearches} searches with state counts from 2 independent models`
  if (held === 'measured attempts') return `${formatNumber(measuredAttempts)} measured connection attempts`
  return 'table tests based on source code and measurements'
}
