// The cluster on which configurations are tried: up to 3 brokers, 1 partition and a producer with acks=all. Times are in ms.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { ceilToSeconds } from '../../../../base/core/time.ts'
import type { Settings } from '../../../../base/kafka/verdicts/types.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { releaseBehavior } from '../../../../labs/failover/behavior/releases.ts'
import { lab } from '../../../../labs/failover/lab.ts'
import { worldWith } from '../../../../labs/failover/presets.ts'
import { compile } from '../../../../labs/failover/scenario/compile.ts'
import { defaultFailover } from '../../../../labs/failover/scenario/types.ts'
import { seededPhases } from '../../../../simulation/cluster/input/phases.ts'
import type { ClusterConfig, Phases } from '../../../../simulation/cluster/input/world.ts'
import { failuresOf } from '../../../review/labs/failover/failures.ts'
import type { AllReadings, Configuration, Setup } from '../../check.ts'
import { brokersInRun, givenFactor, MIN_ISR, minIsrOf, votersInRun } from '../../cluster.ts'
import { repair } from '../../repair.ts'
import { GIVEN, scenarioOf } from '../../trial.ts'
import { modeIn } from './timers.ts'

export const NOT_SIMULATED = 'These values are outside the range that the Broker failover lab can simulate.'

/** The producer is connected and writing by then. */
export const WARM_UP = 3000
export const LONGEST_RUN = 3_600_000

/** A long run sends records less often. */
const MAX_RECORDS = 1500

/** The producer of the same file, or else a default one. */
export function producerOf(config: Configuration): Configuration {
  const own = config.others.find(({ component }) => component === 'producer')
  return repair({ ...config, component: 'producer', defaults: [], given: { ...own?.given, acks: 'all' } }).config
}

/** What the runs of one check have in common. */
export type CheckedCluster = { readonly config: Configuration; settings(config: Configuration): Settings }

export function clusterSetup(
  { config, settings }: CheckedCluster,
  title: string,
  lasts: number,
  faults: readonly Fault[] = [],
): Setup {
  const until = Math.min(ceilToSeconds(lasts), LONGEST_RUN)
  const recordEvery = Math.max(defaultFailover.recordEvery, Math.ceil(until / MAX_RECORDS))
  const mode = modeIn(config)
  const brokers = brokersInRun(config)
  const world = worldWith(faults, { recordEvery, replicas: brokers, controllers: votersInRun(config) })
  return {
    lab: 'failover',
    title,
    seed: 1,
    until,
    world: { ...world, nodes: world.nodes.slice(0, brokers), latency: config.assumed.latency },
    settings,
    adapt: ({ kafka }) => (mode === releaseBehavior(kafka).mode ? {} : { knobs: { mode } }),
  }
}

/** The faults of a failure of the review in this cluster. They start at `at`, and have no end. */
export const listReviewFaults = (id: string, at: number): Fault[] =>
  failuresOf(lab.blank, new Map([[id, Infinity]])).flatMap((failure) =>
    failure.id === id ? failure.faults.map((fault) => ({ ...fault, at })) : [],
  )

/** With heartbeats more frequent than this in a run, it could reach the event limit. */
const MAX_HEARTBEATS = 20_000

/**
 * The periods of the first broker's timers and when they fire, so that a fault can start at the worst moment. Undefined
 * if the lab cannot simulate the values.
 */
export function timersIn(cluster: CheckedCluster): (ClusterConfig & Phases) | undefined {
  const scenario = scenarioOf(clusterSetup(cluster, '', WARM_UP), { [GIVEN]: cluster.config })
  if (!scenario) return undefined
  const input = compile(scenario, 0)
  const { sessionTimeout, heartbeatInterval } = input.config
  const longest = Math.min(2 * sessionTimeout + 10 * WARM_UP, LONGEST_RUN)
  return longest / heartbeatInterval > MAX_HEARTBEATS ? undefined : { ...input.config, ...seededPhases(input, 0) }
}

/** `10.4 s`, or `at least 10.4 s`. */
export const formatOutage = ({ outage }: AllReadings): string =>
  `${outage.atLeast ? 'at least ' : ''}${formatDuration(outage.value)}`

/** A sentence to append. Empty if no record fails. */
export function describeFailed({ failed: { value: failed } }: AllReadings, { others }: Configuration): string {
  if (failed === 0) return ''
  const isOwn = others.some(({ component }) => component === 'producer')
  return ` ${isOwn ? 'The producer in this file' : 'A producer with default timeouts'} fails to send ${formatCount(failed, 'record')}.`
}

/** A sentence to append if the file's topics cannot lose a replica. The runs have the default minimum. */
export function describeNoSpareReplica(config: Configuration): string {
  const minIsr = minIsrOf(config)
  return minIsr > 1 && minIsr >= (givenFactor(config) ?? brokersInRun(config))
    ? ` This assumes that the topic has a replica to spare. With ${MIN_ISR}=${minIsr}, writes stop until the broker is back in the ISR.`
    : ''
}
