// What real brokers did: three of them, each replica fetch let through one by one, killed and restarted as a schedule says.

import type { Scenario } from '../../../scenario/scenario.ts'
import type { ReplicationBehaviorId } from '../behavior/behavior.ts'
import { differsFromEra, replicationBehaviorOf } from '../behavior/ofRelease.ts'
import { partitionSpecOf } from '../scenario/compile.ts'
import {
  type Assignment,
  effectiveBehavior,
  type PartitionBounds,
  type PartitionConfig,
  type PartitionSpec,
} from '../scenario/world.ts'
import type { RealRun } from './realRun.ts'
import { realNotes, realRuns } from './recorded.ts'

/** A variant under its settings, as both a cell and a run of real brokers have it. */
export type EraConfig = { readonly variant: ReplicationBehaviorId; readonly config: PartitionConfig }

const matchesEraConfig = (run: RealRun, { variant, config }: EraConfig): boolean =>
  run.variant === variant &&
  run.config[0] === config.acks &&
  run.config[1] === config['min.insync.replicas'] &&
  run.config[2] === config['unclean.leader.election.enable'] &&
  effectiveLagLimit(run.config[3]) === effectiveLagLimit(config['replica.lag.max.messages'])

/** The lag limits that no schedule here ever reaches come to the same. */
const effectiveLagLimit = (lagMax: number | undefined): number | undefined =>
  lagMax === undefined || lagMax > MAX_LAG ? undefined : lagMax
const MAX_LAG = 6

/** Steps written alike, whatever stands between them. */
const normalizeSchedule = (schedule: string): string =>
  schedule
    .split(/[;\n]/)
    .map((step) => step.trim())
    .filter((step) => step !== '')
    .join('; ')

/** The runs of real brokers that took just this schedule or its beginning: of each release the longest, in the order of releases. */
export function runsOfSchedule(asked: EraConfig, order: Assignment, schedule: string): RealRun[] {
  const steps = `${normalizeSchedule(schedule)}; `
  const found = realRuns.filter(
    (run) => matchesEraConfig(run, asked) && run.order === order && steps.startsWith(`${run.schedule}; `),
  )
  const isLonger = (run: RealRun) => (other: RealRun) =>
    other.release === run.release && realStepCount(other) > realStepCount(run)
  return found.filter((run) => !found.some(isLonger(run)))
}

/** How many steps real brokers were taken through. */
export const realStepCount = ({ schedule }: RealRun): number => schedule.split('; ').length

/**
 * What real brokers did in a variant's schedule or its beginning. A release of an era speaks for the others, but for those that are unlike it;
 * nothing is known of somebody's own knobs, which are no release.
 */
export function realRunsOfVariant(scenario: Scenario, variant: number): RealRun[] {
  const { workload } = scenario.world
  const asked = scenario.variants[variant]
  if (workload.kind !== 'replication' || asked === undefined) return []
  const question = partitionSpecOf(asked, workload)
  if (!hasReleaseBehavior(question, asked.kafka)) return []
  const runs = runsOfSchedule(question, workload.order, workload.schedule)
  return runs.filter(({ release }) => representsRelease(release, asked.kafka))
}

const hasReleaseBehavior = (question: PartitionSpec, kafka: string): boolean =>
  JSON.stringify(Object.entries(effectiveBehavior(question)).sort()) ===
  JSON.stringify(Object.entries(replicationBehaviorOf(kafka)).sort())

const representsRelease = (exact: string, kafka: string): boolean =>
  exact.startsWith(`${kafka}.`) || ![exact.replace(/\.\d+$/, ''), kafka].some(differsFromEra)

/** True where real brokers took all steps of a schedule. */
export const coversSchedule = (run: RealRun, schedule: string): boolean => run.schedule === normalizeSchedule(schedule)

/** The runs of real brokers that broke a promise in the same way, within the same bounds. */
export function violatingRuns(asked: EraConfig, bounds: PartitionBounds, breaks: 'ackedLoss' | 'blocked'): RealRun[] {
  return realRuns.filter(
    (run) =>
      matchesEraConfig(run, asked) &&
      (breaks === 'ackedLoss' ? run.loss : run.blocked) &&
      isWithinBounds(run.schedule, bounds),
  )
}

/** Why the brokers and the model part there, in a sentence; undefined where they do not. */
export const differenceNote = ({ note }: RealRun): string | undefined =>
  note === undefined ? undefined : realNotes[note]

/** Whether a schedule takes no more than bounds allow. */
function isWithinBounds(schedule: string, bounds: PartitionBounds): boolean {
  const steps = schedule.split('; ')
  const count = (word: string): number => steps.filter((step) => step.split(' ')[0] === word).length
  let down = 0
  let most = 0
  for (const step of steps) {
    if (step.startsWith('c ')) down++
    if (step.startsWith('r ')) down--
    most = Math.max(most, down)
  }
  return (
    count('p') <= bounds.records &&
    count('c') <= bounds.crashes &&
    most <= bounds.downAtOnce &&
    count('s') <= bounds.slowDrops &&
    count('pl') <= bounds.preferredMoves &&
    (bounds.restarts || count('r') === 0) &&
    (bounds.crashMayLoseLog || !schedule.includes('k=')) &&
    (!bounds.repairBeforeNextCrash || count('c') <= 1)
  )
}
