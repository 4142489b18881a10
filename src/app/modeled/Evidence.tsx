import { formatCount } from '../../core/text/grammar.ts'
import { formatNumber } from '../../core/text/number.ts'
import type { EvidenceKind } from '../../results/modeled.ts'
import {
  brokerCases,
  callerCases,
  countedSearches,
  doubtedStretches,
  measuredAttempts,
  measuredKernels,
  playedSchedules,
  producerReleases,
  producerRuns,
  quorumCases,
  recordedCases,
  senderCases,
  settingsReleases,
} from './recordingCounts.ts'

const cases = totalCases(recordedCases)
const quorums = totalCases(quorumCases)
const senders = totalCases(senderCases)
const brokers = totalCases(brokerCases)

type Counts = { readonly [release: string]: number }

function totalCases(cases: Counts): number {
  return Object.values(cases).reduce((sum, count) => sum + count, 0)
}

/** Case counts by release, such as `3.9.1: 262, 4.4.0: 262`. */
function ByRelease({ cases: counts }: { readonly cases: Counts }) {
  const texts = Object.entries(counts).map(([release, count]) => `${release}: ${formatNumber(count)}`)
  return <span className="quiet">{texts.join(', ')}.</span>
}

/** Lists the recordings and measurements that the simulations are tested against. */
export function Evidence() {
  return (
    <ul>
      <li>
        <strong>{formatNumber(cases)} recorded cases</strong> of Kafka’s own NetworkClient on a scripted selector and
        clock, from {Object.keys(recordedCases).length} releases: event for event, draw for draw, and the state at the
        end. <ByRelease cases={recordedCases} />
      </li>
      <li>
        <strong>{formatNumber(senders)} recorded producers</strong>: Kafka’s own Sender with its accumulator, and{' '}
        {callerCases} callers of KafkaProducer. <ByRelease cases={senderCases} />
      </li>
      <li>
        <strong>{formatNumber(quorums)} recorded quorums</strong> of Kafka’s own KafkaRaftClient, one thread a node on
        one virtual clock: event for event, draw for draw, and the state at the end. <ByRelease cases={quorumCases} />
      </li>
      <li>
        <strong>{playedSchedules} schedules of a partition</strong>, each state of each step, as two other models have
        them; <strong>{countedSearches} searches</strong> through all histories, state by state;{' '}
        <strong>{brokers} schedules</strong> that real brokers were led through, of which it is told where they part.{' '}
        <ByRelease cases={brokerCases} />
      </li>
      <li>
        <strong>{formatNumber(measuredAttempts)} measured attempts</strong> of a Linux 6.18 kernel under{' '}
        {measuredKernels} settings of its sysctls: their nominal times exactly, and with its timer wheel each sample
        within 15 ms.
      </li>
      <li>
        <strong>{producerRuns} runs of real producers</strong> ({producerReleases.join(', ')}) in front of black holes
        and a real kernel: how long each of their attempts lasted, and each pause before the next.{' '}
        {doubtedStretches > 0 &&
          `In ${formatCount(doubtedStretches, 'place')} the recording contradicts itself; they are left out, with the reason.`}
      </li>
      <li>
        <strong>Defaults and ranges of {settingsReleases} releases</strong>, read out of their own configuration
        classes.
      </li>
      <li>
        Tables and stories for the rest: each fault against a SYN, a connection, a request and an answer; laws that hold
        for any question and seed.
      </li>
    </ul>
  )
}

/** Describes one kind of evidence, with its number of cases. */
export function describeEvidence(held: EvidenceKind): string {
  if (held === 'recordings of NetworkClient') return `${formatNumber(cases)} recorded cases`
  if (held === 'recordings of the Sender') return `${formatNumber(senders)} recorded producers`
  if (held === 'recordings of KafkaRaftClient') return `${formatNumber(quorums)} recorded quorums`
  if (held === 'schedules of two models') return `${playedSchedules} schedules, each played by two other models`
  if (held === 'schedules of real brokers') return `${brokers} schedules of real brokers`
  if (held === 'searches of two models') return `${countedSearches} searches whose states two other models had counted`
  if (held === 'measured attempts') return `${formatNumber(measuredAttempts)} measured attempts`
  return 'tables of tests, after the sources and after measurements'
}
