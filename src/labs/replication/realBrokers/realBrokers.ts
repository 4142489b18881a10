// Looks up recorded runs on three real brokers, so that the page can say whether real Kafka did what the model does.
//
// In these runs, replica fetches were let through one at a time, and brokers were killed and restarted according to a
// schedule. For example, `p; f B; c A; r A` produces a record, lets B fetch, crashes A, and restarts it. `order` is the
// order of the brokers in the partition's assignment. An era is a range of releases that replicate by the same rules.
//
// The field `variant` of a run or a spec is the id of its era, and not a variant of a scenario. A few releases are
// exceptions that deviate from their era, which `differsFromEra` reports. Bounds limit a search through all possible
// schedules, for example to 2 records and 1 crash.

import { isEqual } from '../../../base/core/isEqual.ts'
import { minorOf, substituteOf } from '../../../base/kafka/versions.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { ReplicationBehaviorId } from '../../../simulation/replication/input/behavior.ts'
import {
  type Assignment,
  effectiveBehavior,
  type PartitionBounds,
  type PartitionConfig,
} from '../../../simulation/replication/input/world.ts'
import { differsFromEra, replicationBehaviorOf } from '../behavior/ofRelease.ts'
import { partitionSpecOf } from '../scenario/compile.ts'
import type { RealRun } from './realRun.ts'
import { realRuns } from './recorded.ts'

/** An era and its settings, used to match table cells with real runs. `variant` is the id of the era. */
export type EraConfig = { readonly variant: ReplicationBehaviorId; readonly config: PartitionConfig }

/** No schedule lets a follower fall behind by more records than this. */
const MAX_REACHABLE_LAG = 6

/**
 * Returns the real runs of a variant's schedule, or of its first steps. A run applies to all releases of its era, unless
 * either release differs from the era. A variant with overridden switches has no real runs.
 */
export function realRunsOfVariant(scenario: Scenario, variantIndex: number): RealRun[] {
  const { workload } = scenario.world
  const variant = scenario.variants[variantIndex]
  if (workload.kind !== 'replication' || variant === undefined) return []
  const spec = partitionSpecOf(variant, workload)
  const behavesLikeRelease = isEqual(effectiveBehavior(spec), replicationBehaviorOf(variant.kafka))
  if (!behavesLikeRelease) return []

  // An unknown version runs as a known one.
  const wantedRelease = substituteOf(variant.kafka) ?? variant.kafka
  const runs = runsOfSchedule(spec, workload.order, workload.schedule)
  return runs.filter((run) => canStandForRelease(run.release, wantedRelease))
}

/**
 * Returns whether a recording applies to a release of the same era: it has the same minor version, or neither is an
 * exception.
 */
function canStandForRelease(recordedRelease: string, wantedRelease: string): boolean {
  if (minorOf(recordedRelease) === minorOf(wantedRelease)) return true
  return !differsFromEra(recordedRelease) && !differsFromEra(wantedRelease)
}

/** Returns the real runs of a schedule or of its first steps: the longest of each release, in the order of releases. */
export function runsOfSchedule(wanted: EraConfig, order: Assignment, schedule: string): RealRun[] {
  // The separator at the end keeps a step from matching the start of a longer one, such as `p` and `pl`.
  const steps = `${normalizeSchedule(schedule)}; `
  const runs = realRuns.filter(
    (run) => matchesEraConfig(run, wanted) && run.order === order && steps.startsWith(`${run.schedule}; `),
  )
  const hasLongerRun = (run: RealRun): boolean =>
    runs.some((other) => other.release === run.release && realStepCount(other) > realStepCount(run))
  return runs.filter((run) => !hasLongerRun(run))
}

export const realStepCount = ({ schedule }: RealRun): number => schedule.split('; ').length

/** Returns whether a real run has all steps of the schedule. */
export const coversSchedule = (run: RealRun, schedule: string): boolean => run.schedule === normalizeSchedule(schedule)

/** Returns the real runs within the bounds that lost an acknowledged record, or in which writes stayed blocked. */
export function violatingRuns(wanted: EraConfig, bounds: PartitionBounds, breaks: 'ackedLoss' | 'blocked'): RealRun[] {
  return realRuns.filter((run) => {
    const isViolation = breaks === 'ackedLoss' ? run.loss : run.blocked
    return isViolation && matchesEraConfig(run, wanted) && isWithinBounds(run.schedule, bounds)
  })
}

function matchesEraConfig(run: RealRun, { variant, config }: EraConfig): boolean {
  const [acks, minIsr, allowsUncleanElection, lagLimit] = run.config
  return (
    run.variant === variant &&
    acks === config.acks &&
    minIsr === config['min.insync.replicas'] &&
    allowsUncleanElection === config['unclean.leader.election.enable'] &&
    normalizeLagLimit(lagLimit) === normalizeLagLimit(config['replica.lag.max.messages'])
  )
}

/** Returns undefined for a lag limit that no schedule can reach, because that is the same as no limit. */
const normalizeLagLimit = (limit: number | undefined): number | undefined =>
  limit === undefined || limit > MAX_REACHABLE_LAG ? undefined : limit

/** Writes a schedule as the recordings do. For example, `p;f B\n c A` becomes `p; f B; c A`. */
function normalizeSchedule(schedule: string): string {
  const steps = schedule.split(/[;\n]/).map((step) => step.trim())
  return steps.filter((step) => step !== '').join('; ')
}

/** Returns whether a schedule has only as many records and faults as a search within these bounds may use. */
function isWithinBounds(schedule: string, bounds: PartitionBounds): boolean {
  const steps = schedule.split('; ')
  const countSteps = (keyword: string): number => steps.filter((step) => step.split(' ')[0] === keyword).length
  const crashes = countSteps('c')
  const restarts = countSteps('r')
  // A crash such as `c A[k=0]` says how much of the log it keeps.
  const losesLog = schedule.includes('k=')

  if (countSteps('p') > bounds.records) return false
  // The step `s` removes a slow follower from the ISR, and `pl` is an election of the preferred leader.
  if (countSteps('s') > bounds.slowDrops) return false
  if (countSteps('pl') > bounds.preferredMoves) return false
  if (crashes > bounds.crashes) return false
  // These bounds demand a full recovery between two crashes, which cannot be read from the schedule alone.
  if (crashes > 1 && bounds.repairBeforeNextCrash) return false
  if (restarts > 0 && !bounds.restarts) return false
  if (losesLog && !bounds.crashMayLoseLog) return false
  return countMostDownAtOnce(steps) <= bounds.downAtOnce
}

function countMostDownAtOnce(steps: readonly string[]): number {
  let brokersDown = 0
  let mostBrokersDown = 0
  for (const step of steps) {
    if (step.startsWith('c ')) brokersDown++
    if (step.startsWith('r ')) brokersDown--
    mostBrokersDown = Math.max(mostBrokersDown, brokersDown)
  }
  return mostBrokersDown
}
