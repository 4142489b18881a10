// The incidents in which a librdkafka client is simulated. All run in the failover lab, which has librdkafka's producer
// and its consumer. Times are in ms.
//
// The cluster has 3 brokers with default settings, and 1 partition. For example, a producer with message.timeout.ms=5000
// writes to it while the leader is killed, and the run counts the records that fail.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { ceilToSeconds } from '../../../base/core/time.ts'
import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { NativeVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../base/kafka/librdkafka/versions.ts'
import { clusterReleases, listedRelease } from '../../../base/kafka/releases.ts'
import { consumerKey } from '../../../base/kafka/settings/consumerKeys.ts'
import { settingOf } from '../../../base/kafka/settings/settings.ts'
import { fromValue } from '../../../base/scenario/file.ts'
import { NOTICED_MS } from '../../trials/fix.ts'
import type { AllReadings, CheckRunner, Configuration, SettingChange } from '../check.ts'
import { type FixResult, runTrial, withChanges } from '../trial.ts'
import { inputIdOf, simulatedTextOf } from './inputIds.ts'
import { MAX_SESSION, MIN_SESSION } from './risks.ts'

export type Incident = {
  readonly title: string
  /** The start of the sentence about the run, such as `If the leader is killed`. */
  readonly condition: string
  /** As in a scenario file. */
  readonly faults: readonly object[]
  /** The id of the measure whose problem must not occur. */
  readonly measure: string
  /** How long the run lasts after the start of the faults. `numberOf` gives a setting of the client. */
  lasts(numberOf: (id: string) => number): number
  /** What happens in a run, as a clause. */
  describe(readings: AllReadings): string
}

/** When the faults start. The clients are connected and working by then. */
const FAULT_AT = 5000
/** Time for the end of a broker's session, an election and the client's backoffs. */
const RECOVERY = 25_000
const LONGEST_RUN = 900_000
/** A run that would send more records than this, at 1 every 200 ms, sends only 1 a second. */
const MAX_RECORDS = 300

function describeWrites({ outage, failed }: AllReadings): string {
  const failures = failed.value > 0 ? formatCount(failed.value, 'record fails', 'records fail') : 'no record fails'
  if (outage.value < NOTICED_MS) return failures
  return `writes stop for ${outage.atLeast ? 'at least ' : ''}${formatDuration(outage.value)}, and ${failures}`
}

const ofWrites = { measure: 'failed', describe: describeWrites }
const healthy = { title: 'A healthy cluster', condition: 'Without any fault', faults: [] }

export const healthyWrites: Incident = { ...healthy, ...ofWrites, lasts: () => FAULT_AT }

export const leaderKilled: Incident = {
  ...ofWrites,
  title: 'The leader is killed',
  condition: 'If the leader is killed',
  faults: [{ kind: 'kill', node: 0, at: FAULT_AT }],
  lasts: () => RECOVERY,
}

export const leaderUnreachable: Incident = {
  ...ofWrites,
  title: 'The leader drops all packets',
  condition: 'If the leader drops all packets',
  faults: [{ kind: 'black hole', node: 0, at: FAULT_AT }],
  lasts: (numberOf) => numberOf('request.timeout.ms') + numberOf('socket.connection.setup.timeout.ms') + RECOVERY,
}

export const followersBehind: Incident = {
  title: 'The leader crashes before its followers fetch',
  condition: 'If its followers are 1 s behind',
  faults: [
    { kind: 'kill', node: 0, at: FAULT_AT + 1000 },
    ...[1, 2].map((node) => ({ kind: 'cut replication', node, at: FAULT_AT, until: FAULT_AT + 1000 })),
  ],
  measure: 'lost',
  lasts: () => RECOVERY,
  describe: ({ lost }) =>
    `a crash of the leader loses ${lost.value > 0 ? `${formatCount(lost.value, 'record')} that the producer counts as sent` : 'no record'}`,
}

const healthyConsumer = {
  ...healthy,
  lasts: (numberOf) => 3 * numberOf('session.timeout.ms') + RECOVERY,
} satisfies Partial<Incident>

export const healthyReads: Incident = {
  ...healthyConsumer,
  measure: 'readGap',
  describe: ({ readGap: { severity, atLeast, value } }) =>
    severity === 'none'
      ? 'reads do not stop'
      : atLeast
        ? 'reads stop, and do not resume'
        : `reads stop for ${formatDuration(value)}`,
}

export const healthyGroup: Incident = {
  ...healthyConsumer,
  measure: 'rebalances',
  describe: ({ rebalances: { value } }) =>
    value > 0 ? `the group has ${formatCount(value, 'rebalance')}` : 'the group does not rebalance',
}

const verdictFor = ({ component, given }: Configuration): NativeVerdict =>
  verdictOf({
    client: component === 'consumer' ? 'consumer' : 'producer',
    version: newestLibrdkafka,
    // A value that is left out of the report is empty.
    given: Object.entries(given).map(([name, text]) => [name, text || undefined]),
  })

export const isAccepted = (config: Configuration): boolean => verdictFor(config).rejections.length === 0

/** The value that librdkafka uses. `key` is a main name. */
export const valueFor = (config: Configuration, key: string): string | undefined =>
  verdictFor(config).effective.get(key) ?? definitionOf(key)?.default

/** The release of the brokers, and librdkafka as the client of the file's role. */
const clientChoiceOf = ({ component, kafka }: Configuration) => ({
  kafka: listedRelease(clusterReleases, kafka) ? kafka : clusterReleases[clusterReleases.length - 1].id,
  clients: { [component === 'consumer' ? 'consumers' : 'producer']: 'librdkafka' } as const,
})

const rowOf = (config: Configuration, id: string) =>
  settingOf(clientChoiceOf(config), config.component === 'consumer' ? consumerKey(id) : id, 'cluster')

/** The key under which a run has a setting of the file. Undefined if it is not simulated. */
export function simulatedKeyOf(config: Configuration, name: string): string | undefined {
  const id = inputIdOf(name)
  const isOwn = (definitionOf(name)?.client ?? config.component) === config.component
  return id && isOwn ? rowOf(config, id)?.key : undefined
}

/** The values that librdkafka reads or adjusts, under the keys of a scenario. */
const settingsOf = (config: Configuration): Configuration['given'] =>
  Object.fromEntries(
    [...verdictFor(config).effective].flatMap(([name, text]) => {
      const key = simulatedKeyOf(config, name)
      return key && text !== undefined ? [[key, simulatedTextOf(name, text)]] : []
    }),
  )

/** The lab applies the broker's limits only if they are given. */
const sessionLimits = {
  'group.min.session.timeout.ms': String(MIN_SESSION),
  'group.max.session.timeout.ms': String(MAX_SESSION),
}

/** Runs the file in an incident, and finds the first candidate that helps. Undefined if the file cannot be simulated. */
export function tryIncident(
  config: Configuration,
  run: CheckRunner,
  { title, faults, measure, lasts }: Incident,
  candidates: readonly (readonly SettingChange[])[],
): Promise<FixResult | undefined> {
  const accepted = candidates.filter((changes) => isAccepted(withChanges(config, changes)))
  const lengthFor = (each: Configuration): number =>
    lasts((id) => Number(settingsOf(each)[rowOf(each, id)?.key ?? id] ?? rowOf(each, id)?.default))
  const longest = Math.max(...[[], ...accepted].map((changes) => lengthFor(withChanges(config, changes))))
  const until = Math.min(ceilToSeconds(FAULT_AT + longest), LONGEST_RUN)
  const recordEvery = until > 200 * MAX_RECORDS ? 1000 : 200
  const workload = { recordEvery, ...(config.component === 'consumer' && { consumers: 1 }) }
  const read = fromValue({ lab: 'failover', until, world: { latency: config.assumed.latency, workload, faults } })
  if (!('scenario' in read)) return Promise.resolve(undefined)
  const { lab, seed, world } = read.scenario
  const { kafka, clients } = clientChoiceOf(config)
  return runTrial({ ...config, kafka, clients }, run, {
    ...{ lab, title, seed, until, world },
    comparedOn: measure,
    avoids: [measure],
    isGood: (readings) => readings[measure].severity === 'none',
    settings: (each) => ({ ...(config.component === 'consumer' && sessionLimits), ...settingsOf(each) }),
    candidates: accepted,
  })
}
