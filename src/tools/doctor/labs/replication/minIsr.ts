// Checks a user's min.insync.replicas against the replication factor, and writes the finding.
//
// A write with acks=all needs that many replicas in sync. With a factor of 3, a minimum of 2 is both safe and available.
// With a minimum of 3, writes fail while 1 broker is down, and with a minimum of 1, a record can have a single copy.
//
// A cluster of 3 or more brokers is judged by runs, in minIsrRuns.ts. The lab cannot simulate a smaller cluster, so that
// is judged here, from the values alone.

import { formatCount } from '../../../../base/core/text/grammar.ts'
import { code } from '../../../../base/core/text/richText.ts'
import type { Experiment } from '../../../../base/runs/trial.ts'
import { replicationBehaviorOf } from '../../../../labs/replication/behavior/ofRelease.ts'
import type { Check, CheckResult, Configuration } from '../../check.ts'
import {
  countBrokersForFix,
  DEFAULT_FACTOR,
  describeGuess,
  factorKey,
  givenFactor,
  MIN_ISR,
  minIsrOf,
} from '../../cluster.ts'
import { changeTo, withChanges } from '../../trial.ts'
import { describeFailingWrites, isNeverWritable, judgeByRuns, type MinIsrOutcome } from './minIsrRuns.ts'
import {
  ALWAYS_THREE,
  evidenceWithoutRun,
  factorOf,
  hasBrokersForRun,
  limitsMinIsr,
  storesPartitions,
} from './setup.ts'
import { createsSingleReplicas } from './singleReplica.ts'

export const minIsrCheck: Check = {
  id: 'M13',
  title: 'Replication factor and min.insync.replicas',
  problem: 'An acknowledged record may be stored on only one broker',
  rule: 'With three replicas and min.insync.replicas=2, a write with acks=all needs two in-sync replicas. So one replica may stop, and only two are sure to have each record. Since Kafka 3.7, a value above the replication factor counts as the replication factor.',
  source: 'Partition.appendRecordsToLeader, Partition.effectiveMinIsr; KAFKA-1555',
  components: ['broker', 'topic'],
  *examine(config) {
    if (!exceedsDefaultFactor(config)) return yield* judge(config)
    const finding = yield* judge(withChanges(config, [changeTo(DEFAULT_FACTOR, 1)]))
    // It is at most risky, because the user may create each topic with more replicas.
    return finding && { ...finding, severity: 'risky', sentence: [...finding.sentence, ABOUT_DEFAULT_FACTOR] }
  },
}

const ABOUT_DEFAULT_FACTOR = ` The file does not set ${DEFAULT_FACTOR}, so a topic that is created automatically has only one replica.`

/** Returns whether the cluster has enough brokers for the minimum, but its new topics do not have enough replicas. */
function exceedsDefaultFactor(config: Configuration): boolean {
  const minIsr = minIsrOf(config)
  // Since 3.7, writes to such a topic succeed. It then matters more if the minimum leaves the usual topics no spare replica.
  if (limitsMinIsr(config) && minIsr >= factorOf(config)) return false
  return minIsr > 1 && minIsr <= countBrokers(config) && createsSingleReplicas(config)
}

function* judge(config: Configuration): Experiment<CheckResult | undefined> {
  if (!canBeJudged(config)) return undefined
  const outcome = hasBrokersForRun(config) ? yield* judgeByRuns(config) : judgeSmallCluster(config)
  return outcome && completeFinding(config, outcome)
}

/** Returns whether the check applies: the node stores partitions, its release has the setting, and enough is known. */
function canBeJudged(config: Configuration): boolean {
  if (!storesPartitions(config) || !replicationBehaviorOf(config.kafka).minInsyncReplicas) return false
  const minIsr = minIsrOf(config)
  // For example, 5 brokers set a minimum of 4 and no factor. That exceeds the assumed factor of 3, but the real topics
  // may have 5 replicas. A finding would be a guess.
  const mayHaveHigherFactor = isFactorAssumed(config) && factorOf(config) < minIsr && minIsr <= countBrokers(config)
  if (mayHaveHigherFactor) return false
  // If nothing in the file shows a second broker, 1 copy is all that it can have, so a minimum of 1 is no finding.
  return minIsr !== 1 || !showsOnlyOneBroker(config)
}

/** Returns the number of brokers, or Infinity if it is unknown. */
const countBrokers = ({ brokers }: Configuration): number => brokers?.value ?? Number.POSITIVE_INFINITY

const isFactorAssumed = (config: Configuration): boolean => givenFactor(config) === undefined

/** Returns whether the user's input has the settings of a broker next to those that are checked. */
const includesBroker = ({ others }: Configuration): boolean => others.some(({ component }) => component === 'broker')

/**
 * Returns whether the cluster seems to have a single broker. If a broker's file does not give the size of the cluster,
 * its highest replication factor stands in for that.
 */
function showsOnlyOneBroker(config: Configuration): boolean {
  if (config.component === 'broker' && !config.brokers) return countBrokersForFix(config) === 1
  return !hasBrokersForRun(config) && countBrokers(config) === 1
}

/** Starts the sentence of an outcome with the values that it is about, and ends it with what has been assumed. */
function completeFinding(config: Configuration, outcome: MinIsrOutcome): CheckResult {
  const namesBrokers = isLimitedByBrokers(config)
  const brokers = countBrokers(config)
  const cluster = namesBrokers ? formatCount(brokers, 'broker') : describeFactor(config)
  const doubt = mayInheritMinimum(config)
    ? 'This assumes that the brokers do not set a higher min.insync.replicas.'
    : ''
  return {
    ...outcome,
    keys: [MIN_ISR, factorKey(config)],
    ...(namesBrokers && { brokers }),
    doubt,
    sentence: [
      'With ',
      code(`${MIN_ISR}=${minIsrOf(config)}`),
      ` and ${cluster}, `,
      ...outcome.sentence,
      doubt ? ` ${doubt}` : '',
      namesBrokers ? '' : warnOfDefaultFactor(config, outcome),
    ],
  }
}

/** Returns whether the number of brokers, and not the replication factor, decides how many replicas a partition has. */
function isLimitedByBrokers(config: Configuration): boolean {
  const factorInFile = givenFactor(config)
  if (hasBrokersForRun(config)) return factorInFile !== undefined && factorOf(config) < factorInFile
  return factorInFile === undefined || factorInFile >= countBrokers(config)
}

function describeFactor(config: Configuration): string {
  if (isFactorAssumed(config)) return `an assumed replication factor of ${factorOf(config)}`
  return `a replication factor of ${factorOf(config)}`
}

/** Returns whether a topic gets its minimum from brokers whose settings are unknown, and that can change the outcome. */
function mayInheritMinimum(config: Configuration): boolean {
  if (config.component !== 'topic' || MIN_ISR in config.given || includesBroker(config)) return false
  return hasBrokersForRun(config) && factorOf(config) > 1
}

/** Returns a sentence to append if a broker does not set default.replication.factor. Otherwise returns ''. */
function warnOfDefaultFactor(config: Configuration, { severity, fix }: MinIsrOutcome): string {
  if (config.component !== 'broker' || !isFactorAssumed(config) || severity === 'fine') return ''
  // The warning is left out if there is a fix that does not touch the factor.
  const hasFixWithoutFactor = fix?.changes.every(({ key }) => key !== factorKey(config))
  if (hasFixWithoutFactor) return ''
  return ' Unless something else sets default.replication.factor, a topic that is created without a replication factor has only one replica.'
}

const NEEDS_BROKERS = 'You need three brokers to keep two copies of each record while one broker is down.'

/** Judges a cluster of 1 or 2 brokers. No setting makes that both safe and available. */
function judgeSmallCluster(config: Configuration): MinIsrOutcome | undefined {
  // Since 3.7, Kafka lowers the minimum to the replication factor, so writes to a single replica succeed.
  const needsSecondReplica = minIsrOf(config) > 1 && (factorOf(config) > 1 || isNeverWritable(config))
  return needsSecondReplica ? reportFailingWrites(config) : reportSingleCopy(config)
}

/**
 * Returns the outcome for a small cluster in which writes fail, always or while a broker is down. A fix is offered only
 * if they always fail: it lowers the minimum to the number of replicas.
 */
function reportFailingWrites(config: Configuration): MinIsrOutcome {
  const guessNote = describeGuess(config)
  const isBrokerCountGuessed = guessNote !== ''
  const canLowerMinimum = isNeverWritable(config) && !isBrokerCountGuessed && MIN_ISR in config.given
  const failure = describeFailingWrites(config)
  const outcome: MinIsrOutcome = {
    ...failure,
    severity: isBrokerCountGuessed ? 'risky' : failure.severity,
    sentence: [...failure.sentence, guessNote],
    ...evidenceWithoutRun(canLowerMinimum ? [changeTo(MIN_ISR, factorOf(config))] : undefined),
  }
  if (!canLowerMinimum) return { ...outcome, noFix: NEEDS_BROKERS }
  const caveat = `The write is acknowledged with only ${formatCount(factorOf(config), 'copy', 'copies')}. ${NEEDS_BROKERS}`
  return { ...outcome, withFix: [], caveat }
}

/**
 * Returns the outcome for a small cluster in which a record can have a single copy. Returns undefined for a topic if
 * the finding of its broker already says the same.
 */
function reportSingleCopy(config: Configuration): MinIsrOutcome | undefined {
  // A minimum above 1 gets here only if there is a single replica, and Kafka lowers the minimum to that.
  const isMinimumLowered = minIsrOf(config) > 1
  const isOwnMinimumLowered = isMinimumLowered && MIN_ISR in config.given
  if (config.component === 'topic' && includesBroker(config) && !isOwnMinimumLowered) return undefined
  const effect =
    factorOf(config) > 1
      ? 'the leader may acknowledge a record that no other broker has, even with acks=all. That can happen while the follower lags or is down. If the leader then fails, acknowledged records can be lost.'
      : 'each record has only one copy. A partition is offline while its broker is down, and its records are lost if the disk fails.'
  return {
    severity: isMinimumLowered ? 'risky' : 'notable',
    sentence: [isMinimumLowered ? 'Kafka lowers the minimum to 1, so ' : '', effect, describeGuess(config)],
    noRun: ALWAYS_THREE,
    noFix: NEEDS_BROKERS,
  }
}
