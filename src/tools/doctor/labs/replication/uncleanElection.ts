// Checks whether a replica outside the ISR can become the leader.

import { code } from '../../../../base/core/text/richText.ts'
import { valueIn } from '../../../../base/kafka/verdicts/verdict.ts'
import { replicationBehaviorOf } from '../../../../labs/replication/behavior/ofRelease.ts'
import { replicas } from '../../../../labs/replication/scenario/types.ts'
import type { Check, Configuration } from '../../check.ts'
import { MIN_ISR, minIsrOf, topicSettings } from '../../cluster.ts'
import { evidenceOf } from '../../sentences.ts'
import { changeTo, runTrial } from '../../trial.ts'
import {
  evidenceWithoutRun,
  factorOf,
  formatLost,
  hasBrokersForRun,
  lossTrial,
  NOT_SIMULATED,
  partitionSetup,
  storesPartitions,
} from './setup.ts'

export const UNCLEAN = 'unclean.leader.election.enable'

const valueInForce = (config: Configuration): string | undefined =>
  valueIn({ ...config, given: topicSettings(config) }, UNCLEAN)?.toLowerCase()

export const allowsUncleanElection = (config: Configuration): boolean => valueInForce(config) === 'true'

export const uncleanElectionCheck: Check = {
  id: 'unclean',
  title: 'Unclean leader election',
  problem: 'A lagging replica can become the leader and lose records',
  rule: 'If no in-sync replica is running, an unclean election makes another replica the leader. The records that the new leader does not have are lost.',
  source: 'KAFKA-1028',
  components: ['broker', 'topic'],
  *examine(config) {
    if (!storesPartitions(config) || !replicationBehaviorOf(config.kafka).uncleanSetting) return undefined
    const start = ['With ', code(`${UNCLEAN}=${valueInForce(config)}`)]
    if (!allowsUncleanElection(config))
      return {
        severity: 'fine',
        keys: [UNCLEAN],
        sentence: [...start, ', a replica that has fallen behind does not become the leader.'],
      }
    // No replica can miss an acknowledged record if every write needs them all.
    if (factorOf(config) === 1) return undefined
    if (minIsrOf(config) >= factorOf(config))
      return {
        severity: 'notable',
        keys: [UNCLEAN],
        sentence: [
          ...start,
          ', a lagging replica can become the leader. Records written with acks=1 can then be lost. Records written with acks=all have the same risk once the topic has more replicas than min.insync.replicas.',
        ],
        noRun:
          'This is not simulated, because the simulation uses acks=all, and each write then needs all replicas of this topic.',
      }
    const minIsr = Math.min(minIsrOf(config), 2)
    const schedule = minIsr === 1 ? 'p; s B; s C; c A; d A' : 'c C; d C; p; f B; f B; c B; d B; r C; c A; d A'
    const setup = partitionSetup('No in-sync replica is running', schedule, () => minIsr)
    const changes = [changeTo(UNCLEAN, 'false')]
    const canRun = hasBrokersForRun(config)
    const result = canRun ? yield* runTrial(config, lossTrial(setup, [changes])) : undefined
    return {
      severity: 'risky',
      keys: [UNCLEAN],
      sentence: [
        ...start,
        `, a lagging replica becomes the leader when the last in-sync replica crashes. The partition loses ${result ? formatLost(result.before) : 'acknowledged records'}.`,
        result && factorOf(config) !== replicas.length
          ? ` The simulation has three replicas and ${MIN_ISR}=${minIsr}.`
          : '',
      ],
      ...(canRun
        ? evidenceOf(result, NOT_SIMULATED, (after) => `The partition loses ${formatLost(after)}.`)
        : {
            ...evidenceWithoutRun(changes),
            caveat: 'The partition is then offline until an in-sync replica returns.',
          }),
    }
  },
}
