// The finding about a quorum that cannot lose a controller: 1 for several brokers, or 2.

import type { Section } from '../../analysis/configFiles/types.ts'
import type { Configuration } from './check.ts'
import { describeGuess, usesZooKeeper, voterCountOf } from './cluster.ts'
import { isSetByFile } from './frameworkDefaults.ts'
import type { ReportedFinding } from './report.ts'

const VOTERS = 'controller.quorum.voters'

/** It rests on the nodes that the file deploys, so it holds even if the settings of the section do not reach Kafka. */
export function smallQuorumFindings({ entries, unresolved }: Section, config: Configuration): ReportedFinding[] {
  const brokers = config.brokers?.value ?? 1
  const voters = voterCountOf(config)
  const isPair = voters === 2
  const isTooSmall = isPair || (voters === 1 && brokers > 1)
  const isShown = config.controllers === voters || (isSetByFile(config, VOTERS) && !unresolved?.includes(VOTERS))
  if (config.component !== 'broker' || !isTooSmall || !isShown || usesZooKeeper(config)) return []
  const line = entries.find(({ key }) => key === VOTERS)?.line
  return [
    {
      id: 'M9',
      title: 'Controller failover',
      problem: `No partition gets a new leader while ${isPair ? 'either' : 'the only'} controller is down`,
      rule: 'An active controller needs a majority of the voters. Only the active controller can change the leader or the ISR of a partition.',
      source: 'KafkaRaftClient; KIP-595',
      severity: 'notable',
      keys: [VOTERS],
      ...(line && { line }),
      sentence: [
        isPair
          ? 'With two controllers, a majority needs both. While either is down, partitions cannot get a new leader or change their in-sync replicas.'
          : `The ${brokers} brokers have only one controller. While it is down, partitions cannot get a new leader or change their in-sync replicas.${describeGuess(config)}`,
      ],
      noRun: 'There is no failover to simulate with fewer than three controllers.',
      noFix: 'You need three controllers to keep a majority while one is down.',
    },
  ]
}
