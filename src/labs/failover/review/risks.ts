// Writes what a review says beyond its runs. A review tests a system, which is a scenario without faults, against one
// failure at a time. So it can pass a system that is still at risk. For example, with min.insync.replicas=1, one crash
// loses no record, but a second one can. The failure then gets a caveat that says so, and the system gets the
// recommendation to set 2.
//
// A caveat needs a second failure or more load, or it explains a result. What can change a verdict without those is in
// results/hiddenRisks.ts.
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

const RECOMMENDED_REPLICAS = 3

/** Returns the changes that are good practice for a system, whatever its runs show. */
export function recommendedFor(system: Scenario): string[] {
  const { replicas, consumers } = failoverOf(system)
  const advice: string[] = []

  if (Number(readSetting(system, keys.offsetsReplicas)) < RECOMMENDED_REPLICAS)
    advice.push(recommendOffsetsReplicas(system))

  // `openOf` lists the settings of the user’s files that could change a result, but are not simulated. This one is
  // among them if a file turns it off.
  const disablesControlledShutdown = openOf(system).some(({ key }) => key === 'controlled.shutdown.enable')
  if (disablesControlledShutdown) advice.push('Set controlled.shutdown.enable=true, which is the default.')

  const benefit = 'Each acknowledged record then has 2 copies, and 1 broker can fail.'
  if (replicas < RECOMMENDED_REPLICAS) advice.push(`Give the topic 3 replicas and ${keys.minIsr}=2. ${benefit}`)
  else if (readSetting(system, keys.minIsr) === '1') advice.push(`Give the topic ${keys.minIsr}=2. ${benefit}`)

  if (readSetting(system, keys.unclean) === 'true')
    advice.push(`Set ${keys.unclean}=false, unless availability matters more than acknowledged records.`)

  if (consumers === 1)
    advice.push('Run at least 2 consumers. Nobody takes over from the only one, whatever its timeouts are.')

  if (exceedsPollInterval(system)) advice.push(recommendSmallerBatches(system))

  // librdkafka’s auto-commit can include the record in progress, and `SKIP_CURE` says how to prevent that. The advice
  // does not fit a wrapper, which is a library on top of librdkafka that decides itself when offsets are stored.
  if (commitsUnfinishedIn(system) && !wrapperIn(system, 'consumers'))
    advice.push(`${SKIP_CURE} A crash then repeats the record in progress, and does not skip it.`)
  return advice
}

function recommendOffsetsReplicas(system: Scenario): string {
  const warning = 'An offsets topic that exists already needs a reassignment to get 3 replicas.'
  if (system.world.nodes.length < RECOMMENDED_REPLICAS)
    return `Run 3 brokers, and set ${keys.offsetsReplicas}=3. ${warning}`
  return `Set ${keys.offsetsReplicas}=3. ${warning}`
}

function recommendSmallerBatches(system: Scenario): string {
  const maxBatchMs = Number(readSetting(system, 'max.poll.interval.ms')) / BATCHES_PER_INTERVAL
  const maxRecords = Math.floor(maxBatchMs / failoverOf(system).timePerRecord)
  if (maxRecords < 1)
    return `Set max.poll.records=1, and max.poll.interval.ms to at least ${BATCHES_PER_INTERVAL} times the time of a record.`
  return `Set max.poll.records to ${maxRecords} or less. Then ${BATCHES_PER_INTERVAL} full batches fit into max.poll.interval.ms.`
}

/**
 * Returns a warning if a crash can skip a record, and `skipped` is not among the measures that the user has a
 * requirement for.
 */
export function unrequiredRisksOf(system: Scenario, requiredMeasures: readonly string[]): string[] {
  if (!commitsUnfinishedIn(system) || requiredMeasures.includes('skipped')) return []
  return [`${SKIP_RISK} To count that, require skipped = 0.`]
}

/** Returns the caveats about one failure. `scenario` is the system with the faults of that failure. */
export function caveatsAbout(scenario: Scenario): string[] {
  const caveats: string[] = []
  if (exceedsPollInterval(scenario)) {
    caveats.push(
      'A full batch takes longer than max.poll.interval.ms. So a large backlog removes a consumer from the group again and again.',
    )
  }
  if (losesBroker(scenario)) caveats.push(...listCaveatsAboutLostBroker(scenario))
  return caveats
}

function listCaveatsAboutLostBroker(scenario: Scenario): string[] {
  const { consumers, zones, replicas } = failoverOf(scenario)
  const losesZone = scenario.world.faults.some(isZoneFault)
  const caveats: string[] = []

  if (losesZone && consumers === 1)
    caveats.push('The only consumer is in the zone that fails, so nobody reads until it is replaced.')

  if (hasConsumers(scenario) && readSetting(scenario, keys.offsetsReplicas) === '1') {
    caveats.push(
      `With ${keys.offsetsReplicas}=1, the coordinator cannot move. While its broker is down, no commit succeeds, and no consumer can join or take over.`,
    )
  }

  // `targets.brokers` is the platform that the user’s files have shown.
  const hasMskControllers = scenario.targets?.brokers === 'msk' && modeOf(scenario.variants[0]) === 'KRaft'
  if (losesZone && zones === 2 && hasMskControllers) {
    caveats.push(
      'It is an assumption that this zone has the majority of the controllers. AWS places those of MSK, so ask AWS where they are.',
    )
  }

  if (replicas > 1 && readSetting(scenario, keys.minIsr) === '1')
    caveats.push(`With ${keys.minIsr}=1, an acknowledged record can have a single copy, and a second failure loses it.`)

  if (trialInputOf(scenario).config.allowsUnclean) {
    caveats.push(
      `With ${keys.unclean}=true, a leader that fails while it is the only in-sync replica loses records. That takes a second failure.`,
    )
  }
  return caveats
}

/** Returns whether the producer of the first variant has acks=all. */
export function waitsForIsrIn(scenario: Scenario): boolean {
  return trialInputOf(scenario).config.waitsForIsr
}

/** Returns whether a consumer takes longer than max.poll.interval.ms for a full batch. */
function exceedsPollInterval(scenario: Scenario): boolean {
  return hasLongBatches({ scenario, setting: (key) => Number(readSetting(scenario, key)) })
}

/** Returns the value of a setting in the first variant, as text. */
function readSetting(scenario: Scenario, key: string): string {
  return String(inputOf(scenario, key)?.get(scenario, 0))
}
