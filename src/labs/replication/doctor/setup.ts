// The partition on which configurations are tried.

import { formatCount } from '../../../core/text/grammar.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import type { Change, Configuration, Setup } from '../../../doctor/check.ts'
import { brokerFor, mayHaveRole } from '../../../doctor/cluster.ts'
import type { Trial } from '../../../doctor/trial.ts'
import type { Settings } from '../../../kafka/verdicts/types.ts'
import { labOf } from '../../index.ts'
import { lostRecords, successWord } from '../results/recordOutcomes.ts'
import { endOfSchedule, replicas } from '../scenario/read.ts'
import type { Replication } from '../scenario/types.ts'

export const MIN_ISR = 'min.insync.replicas'

export const NOT_SIMULATED = 'These values are outside the limits of the replication lab.'

export const storesPartitions = (config: Configuration): boolean =>
  config.component === 'topic' || (config.component === 'broker' && mayHaveRole(config, 'broker'))

/** A topic inherits the settings of the broker. */
export const topicSettings = (config: Configuration): Settings => ({
  ...(config.component === 'topic' && brokerFor(config).given),
  ...config.given,
})

export const minIsrOf = (config: Configuration): number => Number(topicSettings(config)[MIN_ISR] ?? 1)

export const factorKey = ({ component }: Configuration): string =>
  component === 'topic' ? 'replication.factor' : 'default.replication.factor'

/** The replication factor, if the file has one. -1 stands for the broker's default. */
export function givenFactor(config: Configuration): number | undefined {
  const settings = topicSettings(config)
  return [settings[factorKey(config)], settings['default.replication.factor']].map(Number).find((factor) => factor > 0)
}

export const factorOf = (config: Configuration): number => givenFactor(config) ?? replicas.length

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
export const lossTrial = (setup: Setup, changes: readonly Change[]): Trial<Trace> => ({
  ...setup,
  measure: (trace) => trace,
  isGood: (trace) => lostRecords(trace).length === 0,
  candidates: [changes],
})

/** `1 acknowledged record`. */
export const formatLost = (trace: Trace): string =>
  formatCount(lostRecords(trace).length, `${successWord(trace)} record`)
