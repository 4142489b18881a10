// Compares min.insync.replicas with the replication factor. The lab always has 3 replicas, so other replication
// factors get an equivalent run.

import type { Check, CheckResult, CheckRunner, Configuration, SettingChange } from '../../../analysis/doctor/check.ts'
import {
  describeGuess,
  factorKey,
  givenFactor,
  MIN_ISR,
  minIsrOf,
  shownBrokers,
} from '../../../analysis/doctor/cluster.ts'
import { evidenceOf } from '../../../analysis/doctor/sentences.ts'
import { changeTo, objectionTo, runTrial, withChanges } from '../../../analysis/doctor/trial.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { code } from '../../../base/core/text/richText.ts'
import { replicationBehaviorOf } from '../behavior/ofRelease.ts'
import { lostRecords } from '../results/recordOutcomes.ts'
import { replicas } from '../scenario/types.ts'
import {
  ALWAYS_THREE,
  evidenceWithoutRun,
  factorOf,
  formatLost,
  hasBrokersForRun,
  lastReplicaLosesLog,
  limitsMinIsr,
  lossTrial,
  NOT_SIMULATED,
  partitionSetup,
  storesPartitions,
} from './setup.ts'
import { allowsUncleanElection, UNCLEAN } from './uncleanElection.ts'

export const minIsrCheck: Check = {
  id: 'M13',
  title: 'Replication factor and min.insync.replicas',
  problem: 'An acknowledged record can have only 1 copy',
  rule: 'A write with acks=all needs min.insync.replicas replicas in the ISR. Only the replicas beyond that number may stop, and only that number is sure to have a record. Since 3.7, a value above the replication factor counts as the replication factor.',
  source: 'Partition.appendRecordsToLeader, Partition.effectiveMinIsr; KAFKA-1555',
  components: ['broker', 'topic'],
  async examine(config, run) {
    if (!storesPartitions(config) || !replicationBehaviorOf(config.kafka).minInsyncReplicas) return undefined
    const brokers = config.brokers?.value ?? Number.POSITIVE_INFINITY
    const isLimited = !hasBrokersForRun(config)
    const isAssumed = givenFactor(config) === undefined
    if (isAssumed && spareReplicas(config) < 0 && minIsrOf(config) <= brokers) return undefined
    // Nothing in the file shows a second broker, so 1 copy is all that it can have.
    const isSingle =
      config.component === 'broker' && !config.brokers ? shownBrokers(config) === 1 : isLimited && brokers === 1
    if (isSingle && minIsrOf(config) === 1) return undefined
    const outcome = isLimited ? smallCluster(config) : await tolerance(config, run)
    if (!outcome) return undefined
    const namesBrokers = isLimited
      ? !(Number(givenFactor(config)) < brokers)
      : factorOf(config) < Number(givenFactor(config))
    const isInherited =
      !isLimited &&
      factorOf(config) > 1 &&
      !(MIN_ISR in config.given) &&
      config.component === 'topic' &&
      !hasBroker(config)
    const doubt = isInherited ? 'This assumes that the brokers set no higher minimum.' : ''
    const leavesFactor = outcome.fix?.changes.every(({ key }) => key !== factorKey(config))
    const cluster = namesBrokers
      ? formatCount(brokers, 'broker')
      : `${isAssumed ? 'an assumed' : 'a'} replication factor of ${factorOf(config)}`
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
        doubt && ` ${doubt}`,
        isAssumed && !namesBrokers && config.component === 'broker' && outcome.severity !== 'fine' && !leavesFactor
          ? ' Unless something else sets default.replication.factor, a topic that is created without a factor has only 1 replica.'
          : '',
      ],
    }
  },
}

/** Its sentence continues after the settings. */
type Tolerance = Omit<CheckResult, 'keys'>

const hasBroker = ({ others }: Configuration): boolean => others.some(({ component }) => component === 'broker')

const spareReplicas = (config: Configuration): number => factorOf(config) - minIsrOf(config)

const isNeverWritable = (config: Configuration): boolean => spareReplicas(config) < 0 && !limitsMinIsr(config)

const NEEDS_BROKERS = 'It takes 3 brokers to keep 2 copies of a record while 1 broker is down.'

/** No setting makes 1 or 2 brokers both safe and available. Undefined for a topic whose broker says so. */
function smallCluster(config: Configuration): Tolerance | undefined {
  const guess = describeGuess(config)
  if (minIsrOf(config) > 1 && (factorOf(config) > 1 || isNeverWritable(config))) {
    const isFixable = isNeverWritable(config) && !guess && MIN_ISR in config.given
    const outcome = {
      ...failingWrites(config),
      ...evidenceWithoutRun(isFixable ? [changeTo(MIN_ISR, factorOf(config))] : undefined),
    }
    return {
      ...outcome,
      sentence: [...outcome.sentence, guess],
      ...(guess && { severity: 'risky' }),
      ...(outcome.fix
        ? {
            withFix: [],
            cost: `The write is acknowledged with only ${formatCount(factorOf(config), 'copy', 'copies')}. ${NEEDS_BROKERS}`,
          }
        : { noFix: NEEDS_BROKERS }),
    }
  }
  const isLowered = minIsrOf(config) > 1
  if (config.component === 'topic' && hasBroker(config) && !(isLowered && MIN_ISR in config.given)) return undefined
  const effect =
    factorOf(config) > 1
      ? 'acks=all can mean a single copy while the follower lags or is down. A failure of the leader can then lose acknowledged records.'
      : 'a record has 1 copy. Its partition is offline while the broker is down, and is lost with the disk.'
  return {
    severity: isLowered ? 'risky' : 'notable',
    sentence: [isLowered ? 'Kafka lowers the minimum to 1, so ' : '', effect, guess],
    noRun: ALWAYS_THREE,
    noFix: NEEDS_BROKERS,
  }
}

async function tolerance(config: Configuration, run: CheckRunner): Promise<Tolerance> {
  // While each write needs all replicas, an unclean election loses none. With a spare replica, it does.
  const needsClean = factorOf(config) > 1 && spareReplicas(config) <= 0 && allowsUncleanElection(config)
  const changes = [...tolerantSettings(config), ...(needsClean ? [changeTo(UNCLEAN, 'false')] : [])]
  const noFix = objectionToTolerance(config, changes)
  const outcome = await judge(config, run, noFix ? [] : [changes])
  if (outcome.severity === 'fine') return outcome
  if (!outcome.fix) return { ...outcome, ...(noFix && { noFix }) }
  // A new replication factor does not change existing topics, but a new minimum does.
  const addsReplicas = needsReplicas(config, minIsrOf(withChanges(config, changes)))
  const action = `First give ${config.component === 'topic' ? 'the topic' : 'each existing topic'} 3 replicas with a partition reassignment.`
  const why = needsClean ? [' With a spare replica, an unclean election could lose acknowledged records.'] : []
  return {
    ...outcome,
    fix: { ...outcome.fix, ...(addsReplicas && { action }) },
    withFix: [...(outcome.withFix ?? []), ...why],
  }
}

type Candidates = readonly (readonly SettingChange[])[]

async function judge(config: Configuration, run: CheckRunner, candidates: Candidates): Promise<Tolerance> {
  if (factorOf(config) === 1 && !isNeverWritable(config)) return singleReplica(config, run, candidates)
  if (spareReplicas(config) <= 0) return noSpareReplica(config, run, candidates)
  if (minIsrOf(config) === 1) return singleCopy(config, run, candidates)
  const sentence = `writes continue with ${formatCount(spareReplicas(config), 'broker')} down. A record written with acks=all is on at least ${minIsrOf(config)} brokers.`
  return { severity: 'fine', sentence: [sentence] }
}

/** Kafka's default replication factor is 1, so a higher minimum cannot rely on the assumed one. */
const needsReplicas = (config: Configuration, minIsr: number): boolean =>
  factorOf(config) < 3 || (givenFactor(config) === undefined && minIsr > minIsrOf(config))

/** The changes that give at least 2 copies and 1 spare replica. */
function tolerantSettings(config: Configuration): SettingChange[] {
  const factor = Math.max(factorOf(config), 3)
  const minIsr = Math.min(Math.max(minIsrOf(config), 2), factor - 1)
  const toFactor = [changeTo(factorKey(config), factor)]
  // New topics get the assumed factor only if the brokers set it.
  const setsDefault =
    config.component === 'broker' && givenFactor(config) === undefined && !objectionTo(config, toFactor)
  return [
    ...(needsReplicas(config, minIsr) || setsDefault ? toFactor : []),
    ...(minIsr === minIsrOf(config) ? [] : [changeTo(MIN_ISR, minIsr)]),
  ]
}

function objectionToTolerance(config: Configuration, changes: readonly SettingChange[]): string | undefined {
  // The replication factor is not a topic setting, so a fix cannot add it to the others.
  const addsFactor = changes.some(({ key }) => key === 'replication.factor' && !(key in config.given))
  return addsFactor || objectionTo(config, changes)
    ? `Use ${MIN_ISR}=2 with 3 replicas of each topic${config.component === 'broker' ? ', including the offsets topic' : ''}. The file does not show that many.`
    : undefined
}

function failingWrites(config: Configuration): Tolerance {
  const isBroken = isNeverWritable(config)
  return {
    severity: isBroken ? 'broken' : 'risky',
    problem: isBroken ? 'Every write with acks=all fails' : 'Writes with acks=all fail while 1 broker is down',
    sentence: [
      `every write with acks=all fails with NOT_ENOUGH_REPLICAS${isBroken ? ', even with all brokers running' : ' while 1 broker is down that has a replica of its partition'}.`,
    ],
  }
}

/** Whether a write is accepted depends only on the number of spare replicas, so the run keeps that number. */
async function noSpareReplica(config: Configuration, run: CheckRunner, candidates: Candidates): Promise<Tolerance> {
  const isBroken = isNeverWritable(config)
  const isExact = factorOf(config) === replicas.length
  const [title, schedule] = isBroken
    ? ['A write with all replicas in sync', 'p; f B; f C; f B; f C']
    : ['A write with 1 broker down', 'c C; d C; p; f B; f B']
  const minIsr = (each: Configuration): number => replicas.length - spareReplicas(each)
  const label = ` (3 replicas with min ISR ${minIsr(config)} stand for your ${factorOf(config)} with ${minIsrOf(config)})`
  const result = await runTrial(config, run, {
    ...partitionSetup(title + (isExact ? '' : label), schedule, minIsr),
    adapt: (each) => (each === config && !isExact ? { name: 'the equivalent configuration' } : {}),
    isGood: ({ acked }) => acked.value > 0,
    candidates,
  })
  const failing = failingWrites(config)
  return {
    ...failing,
    sentence: [
      ...failing.sentence,
      result && !isExact ? ` The run shows the equivalent for 3 replicas, ${MIN_ISR}=${minIsr(config)}.` : '',
    ],
    ...evidenceOf(
      result,
      NOT_SIMULATED,
      () => `The write is acknowledged, and needs ${minIsrOf(withChanges(config, candidates[0]))} replicas.`,
    ),
  }
}

/** Variants share their schedule, so the fix, in which B and C take part, needs a run of its own. */
async function singleReplica(config: Configuration, run: CheckRunner, [changes]: Candidates): Promise<Tolerance> {
  const lossOfLog = 'c A[k=0]; d A; r A'
  const title = 'The only replica loses its log (B and C stop first, to leave 1 replica)'
  const alone = partitionSetup(title, `c B; d B; c C; d C; p; ${lossOfLog}`, () => 1)
  const replicated = partitionSetup('The leader loses its log', `p; f B; f C; f B; f C; ${lossOfLog}`)
  const result = await runTrial(config, run, lossTrial(alone, []))
  const fixed = changes && (await runTrial(withChanges(config, changes), run, lossTrial(replicated, [])))
  const offline = 'a partition is offline while its broker is down.'
  if (!result) return { severity: 'risky', sentence: [offline], noRun: NOT_SIMULATED }
  return {
    severity: 'risky',
    sentence: [
      `${offline} A crash that damages the log loses ${formatLost(result.before)}. The lab always has 3 replicas, so the run first stops 2 of them.`,
    ],
    scenario: result.scenario,
    ...(fixed &&
      lostRecords(fixed.before).length === 0 && {
        fix: { changes, verifiedBy: 'run' },
        withFix: [`In a separate run, the same crash loses ${formatLost(fixed.before)}.`],
      }),
  }
}

async function singleCopy(config: Configuration, run: CheckRunner, candidates: Candidates): Promise<Tolerance> {
  const result = await runTrial(config, run, lossTrial(lastReplicaLosesLog(), candidates))
  return {
    severity: 'notable',
    sentence: [
      'acks=all can mean a single copy.',
      result
        ? ` When the followers lag and the leader loses its log, the partition loses ${formatLost(result.before)}.`
        : '',
      result && factorOf(config) !== replicas.length ? ' The run has 3 replicas.' : '',
    ],
    ...evidenceOf(result, NOT_SIMULATED, () => 'The leader alone does not acknowledge the record.'),
  }
}
