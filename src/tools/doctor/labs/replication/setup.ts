// The partition on which configurations are tried.

import { mayHaveRole } from '../../../../analysis/configFiles/serverRoles.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import { compareVersions } from '../../../../base/kafka/versions.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { lostRecords, successWord } from '../../../../labs/replication/results/recordOutcomes.ts'
import { endOfSchedule } from '../../../../labs/replication/scenario/scheduleField.ts'
import { type Replication, replicas } from '../../../../labs/replication/scenario/types.ts'
import type { CheckResult, Configuration, SettingChange, Setup } from '../../check.ts'
import { brokersInRun, countBrokersForFindings, givenFactor, MIN_ISR, minIsrOf, topicSettings } from '../../cluster.ts'
import type { CheckPlan } from '../../trial.ts'

export const NOT_SIMULATED = 'These values are outside the range that we can simulate for a partition.'

export const ALWAYS_THREE = 'This is not simulated, because the simulation of a partition always has three brokers.'

export const hasBrokersForRun = (config: Configuration): boolean => brokersInRun(config) >= replicas.length

/** What a finding has in place of a run, if the cluster is smaller than that of the lab. */
export const evidenceWithoutRun = (
  changes: readonly SettingChange[] | undefined,
): Pick<CheckResult, 'noRun' | 'needsMoreBrokers' | 'fix'> => ({
  noRun: ALWAYS_THREE,
  needsMoreBrokers: true,
  fix: changes && { changes, verifiedBy: 'verdict' },
})

export const storesPartitions = (config: Configuration): boolean =>
  config.component === 'topic' || (config.component === 'broker' && mayHaveRole(config, 'broker'))

/** The replicas that a partition can have. Without a factor in the file, it is that of the lab. */
export const factorOf = (config: Configuration): number =>
  Math.min(givenFactor(config) ?? replicas.length, countBrokersForFindings(config) ?? Number.POSITIVE_INFINITY)

/** Whether a higher min ISR counts as the replication factor (Partition.effectiveMinIsr, KAFKA-15583). */
export const limitsMinIsr = ({ kafka }: Configuration): boolean => compareVersions(kafka, '3.7') >= 0

/** The producer uses acks=all. `minIsr` returns the value to simulate. */
export function partitionSetup(title: string, schedule: string, minIsr = minIsrOf): Setup {
  const { lab, seed, world } = labOf({ lab: 'replication' }).blank
  const workload: Replication = { kind: 'replication', order: 'ABC', schedule }
  return {
    lab,
    title,
    seed,
    until: endOfSchedule(workload),
    world: { ...world, workload },
    uses: (key) => !key.startsWith('replica.lag.'),
    settings: (config) => ({
      ...topicSettings(config),
      acks: 'all',
      'request.required.acks': '-1',
      [MIN_ISR]: String(minIsr(config)),
    }),
  }
}

export const lastReplicaLosesLog = (): Setup =>
  partitionSetup('The last in-sync replica loses its log', 'p; s B; s C; c A[k=0]; d A; r A')

/** A trial that is good if it loses no record that the producer considers written. */
export const lossTrial = (setup: Setup, candidates: CheckPlan['candidates']): CheckPlan<Trace> => ({
  ...setup,
  measure: (trace) => trace,
  avoids: ['lost'],
  candidates,
})

/** `1 acknowledged record`. */
export const formatLost = (trace: Trace): string =>
  formatCount(lostRecords(trace).length, `${successWord(trace)} record`)
