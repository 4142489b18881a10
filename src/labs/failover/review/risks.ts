// What a row of a review does not show. A caveat needs a second failure or more load, or it explains a result. What can
// change a verdict without those is in results/hiddenRisks.ts.
//
// Kafka       Partition.appendRecordsToLeader and checkEnoughReplicasReachOffset (min.insync.replicas);
//             PartitionChangeBuilder.electAnyLeader (unclean election); BrokerServer.shutdown (controlled shutdown);
//             DefaultAutoTopicCreationManager.creatableTopic (the replicas of the offsets topic are set only once);
//             FetchCollector.collectFetch (max.poll.records);
//             AbstractCoordinator.handlePollTimeoutExpiry (max.poll.interval.ms).

import { wrapperIn } from '../../../analysis/results/applied.ts'
import { openOf } from '../../../base/scenario/edit/openSettings.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { BATCHES_PER_INTERVAL } from '../../shared/group/remedies.ts'
import { SKIP_CURE, SKIP_RISK } from '../../shared/group/skipRisk.ts'
import { modeOf } from '../behavior/releases.ts'
import { commitsUnfinishedIn, hasLongBatches } from '../results/hiddenRisks.ts'
import { losesBroker, trialInputOf } from '../scenario/trialInput.ts'
import { failoverOf, hasConsumers } from '../scenario/types.ts'
import { isZoneFault } from '../scenario/zones.ts'

const settingIn = (scenario: Scenario, key: string): string => String(inputOf(scenario, key)?.get(scenario, 0))

const hasLongBatchesIn = (scenario: Scenario): boolean =>
  hasLongBatches({ scenario, setting: (key) => Number(settingIn(scenario, key)) })

function smallerBatchFor(system: Scenario): string {
  const time = Number(settingIn(system, 'max.poll.interval.ms')) / BATCHES_PER_INTERVAL
  const records = Math.floor(time / failoverOf(system).timePerRecord)
  return records < 1
    ? `Set max.poll.records=1, and max.poll.interval.ms to at least ${BATCHES_PER_INTERVAL} times the time of a record.`
    : `Set max.poll.records to ${records} or less. Then ${BATCHES_PER_INTERVAL} full batches fit into max.poll.interval.ms.`
}

export const recommendedFor = (system: Scenario): string[] =>
  [
    Number(settingIn(system, keys.offsetsReplicas)) < 3 &&
      `${system.world.nodes.length < 3 ? 'Run 3 brokers, and set' : 'Set'} ${keys.offsetsReplicas}=3. An offsets topic that exists already needs a reassignment to get 3 replicas.`,
    openOf(system).some(({ key }) => key === 'controlled.shutdown.enable') &&
      'Set controlled.shutdown.enable=true, which is the default.',
    (settingIn(system, keys.minIsr) === '1' || failoverOf(system).replicas < 3) &&
      `Give the topic ${failoverOf(system).replicas < 3 ? '3 replicas and ' : ''}${keys.minIsr}=2. Each acknowledged record then has 2 copies, and 1 broker can fail.`,
    settingIn(system, keys.unclean) === 'true' &&
      `Set ${keys.unclean}=false, unless availability matters more than acknowledged records.`,
    failoverOf(system).consumers === 1 &&
      'Run at least 2 consumers. Nobody takes over from the only one, whatever its timeouts are.',
    hasLongBatchesIn(system) && smallerBatchFor(system),
    commitsUnfinishedIn(system) &&
      !wrapperIn(system, 'consumers') &&
      `${SKIP_CURE} A crash then repeats the record in progress, and does not skip it.`,
  ].flatMap((text) => text || [])

export const unrequiredRisksOf = (system: Scenario, required: readonly string[]): string[] =>
  commitsUnfinishedIn(system) && !required.includes('skipped')
    ? [`${SKIP_RISK} To count that, require skipped = 0.`]
    : []

const LONG_BATCHES =
  'A full batch takes longer than max.poll.interval.ms. So a large backlog removes a consumer from the group again and again.'

export const caveatsAbout = (scenario: Scenario): string[] => [
  ...(hasLongBatchesIn(scenario) ? [LONG_BATCHES] : []),
  ...(losesBroker(scenario) ? caveatsAboutBrokers(scenario) : []),
]

function caveatsAboutBrokers(scenario: Scenario): string[] {
  return [
    failoverOf(scenario).consumers === 1 &&
      scenario.world.faults.some(isZoneFault) &&
      'The only consumer is in the zone that fails, so nobody reads until it is replaced.',
    hasConsumers(scenario) &&
      settingIn(scenario, keys.offsetsReplicas) === '1' &&
      `With ${keys.offsetsReplicas}=1, the coordinator cannot move. While its broker is down, no commit succeeds, and no consumer can join or take over.`,
    scenario.targets?.brokers === 'msk' &&
      failoverOf(scenario).zones === 2 &&
      modeOf(scenario.variants[0]) === 'KRaft' &&
      scenario.world.faults.some(isZoneFault) &&
      'It is an assumption that this zone has the majority of the controllers. AWS places those of MSK, so ask AWS where they are.',
    failoverOf(scenario).replicas > 1 &&
      settingIn(scenario, keys.minIsr) === '1' &&
      `With ${keys.minIsr}=1, an acknowledged record can have a single copy, and a second failure loses it.`,
    trialInputOf(scenario).config.allowsUnclean &&
      `With ${keys.unclean}=true, a leader that fails while it is the only in-sync replica loses records. That takes a second failure.`,
  ].flatMap((text) => text || [])
}

export const waitsForIsrIn = (scenario: Scenario): boolean => trialInputOf(scenario).config.waitsForIsr
