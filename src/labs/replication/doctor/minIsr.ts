// Compares min.insync.replicas with the replication factor. The lab always has 3 replicas, so other replication
// factors get an equivalent run.

import { formatCount } from '../../../core/text/grammar.ts'
import { code } from '../../../core/text/richText.ts'
import type { Change, Check, Configuration, Outcome, Runner } from '../../../doctor/check.ts'
import { evidenceOf } from '../../../doctor/sentences.ts'
import { changeTo, runTrial, withChanges } from '../../../doctor/trial.ts'
import { replicationBehaviorOf } from '../behavior/ofRelease.ts'
import { ackedRecords, lostRecords } from '../results/recordOutcomes.ts'
import { replicas } from '../scenario/read.ts'
import {
  factorKey,
  factorOf,
  formatLost,
  givenFactor,
  lastReplicaLosesLog,
  lossTrial,
  MIN_ISR,
  minIsrOf,
  NOT_SIMULATED,
  partitionSetup,
  storesPartitions,
} from './setup.ts'

export const minIsrCheck: Check = {
  id: 'M13',
  title: 'Replication factor and min.insync.replicas',
  rule: 'A write with acks=all needs min.insync.replicas replicas in the ISR. Only the replicas beyond that number may stop, and only that number is sure to have a record. Since 3.7, a value above the replication factor counts as the replication factor.',
  source: 'Partition.appendRecordsToLeader, Partition.effectiveMinIsr; KAFKA-1555',
  components: ['broker', 'topic'],
  async examine(config, run) {
    if (!storesPartitions(config) || !replicationBehaviorOf(config.kafka).minInsyncReplicas) return undefined
    const isAssumed = givenFactor(config) === undefined
    if (isAssumed && spareReplicas(config) < 0) return undefined
    const outcome = await tolerance(config, run)
    const factor = `${isAssumed ? 'an assumed' : 'a'} replication factor of ${factorOf(config)}`
    return {
      ...outcome,
      keys: [MIN_ISR, factorKey(config)],
      sentence: ['With ', code(`${MIN_ISR}=${minIsrOf(config)}`), ` and ${factor}, `, ...outcome.sentence],
    }
  },
}

/** Its sentence continues after the settings. */
type Tolerance = Omit<Outcome, 'keys'>

const spareReplicas = (config: Configuration): number => factorOf(config) - minIsrOf(config)

/** The limit at the replication factor came with the rule for the high watermark (KAFKA-15583). */
const isNeverWritable = (config: Configuration): boolean =>
  spareReplicas(config) < 0 && !replicationBehaviorOf(config.kafka).watermarkNeedsMinIsr

async function tolerance(config: Configuration, run: Runner): Promise<Tolerance> {
  if (factorOf(config) === 1 && !isNeverWritable(config)) return singleReplica(config, run)
  if (spareReplicas(config) <= 0) return noSpareReplica(config, run)
  if (minIsrOf(config) === 1) return singleCopy(config, run)
  const sentence = `writes continue with ${formatCount(spareReplicas(config), 'broker')} down. A record written with acks=all is on at least ${minIsrOf(config)} brokers.`
  return { severity: 'fine', sentence: [sentence] }
}

/** The changes that give at least 2 copies and 1 spare replica. */
function tolerantSettings(config: Configuration): Change[] {
  const factor = Math.max(factorOf(config), 3)
  const minIsr = Math.min(Math.max(minIsrOf(config), 2), factor - 1)
  return [
    ...(factor === factorOf(config) ? [] : [changeTo(factorKey(config), factor)]),
    ...(minIsr === minIsrOf(config) ? [] : [changeTo(MIN_ISR, minIsr)]),
  ]
}

function reassignmentNote(config: Configuration): string {
  if (givenFactor(config) === undefined) return ' This needs topics with 3 replicas. The default is 1.'
  return factorOf(config) < 3 ? ' This needs 3 brokers, and existing topics need a partition reassignment.' : ''
}

/** Whether a write is accepted depends only on the number of spare replicas, so the run keeps that number. */
async function noSpareReplica(config: Configuration, run: Runner): Promise<Tolerance> {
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
    measure: (trace) => ackedRecords(trace).length,
    isGood: (acknowledged) => acknowledged > 0,
    candidates: [tolerantSettings(config)],
  })
  return {
    severity: isBroken ? 'broken' : 'risky',
    sentence: [
      `every write with acks=all fails with NOT_ENOUGH_REPLICAS${isBroken ? ', even with all brokers running' : ' while 1 broker is down'}.`,
      result && !isExact ? ` The run shows the equivalent for 3 replicas, ${MIN_ISR}=${minIsr(config)}.` : '',
    ],
    ...evidenceOf(result, NOT_SIMULATED, () => `The write is acknowledged.${reassignmentNote(config)}`),
  }
}

/** Variants share their schedule, so the fix, in which B and C take part, needs a run of its own. */
async function singleReplica(config: Configuration, run: Runner): Promise<Tolerance> {
  const changes = tolerantSettings(config)
  const lossOfLog = 'c A[k=0]; d A; r A'
  const title = 'The only replica loses its log (B and C stop first, to leave 1 replica)'
  const alone = partitionSetup(title, `c B; d B; c C; d C; p; ${lossOfLog}`, () => 1)
  const replicated = partitionSetup('The leader loses its log', `p; f B; f C; f B; f C; ${lossOfLog}`)
  const result = await runTrial(config, run, { ...lossTrial(alone, []), candidates: [] })
  const fixed = await runTrial(withChanges(config, changes), run, lossTrial(replicated, []))
  const offline = 'a partition is offline while its broker is down.'
  if (!result || !fixed) return { severity: 'risky', sentence: [offline], noRun: NOT_SIMULATED }
  return {
    severity: 'risky',
    sentence: [
      `${offline} A crash that damages the log loses ${formatLost(result.before)}. The run stops 2 of its 3 replicas first.`,
    ],
    scenario: result.scenario,
    ...(lostRecords(fixed.before).length === 0 && {
      fix: { changes, verifiedBy: 'run' },
      withFix: [`In a separate run, the same crash loses ${formatLost(fixed.before)}.${reassignmentNote(config)}`],
    }),
  }
}

async function singleCopy(config: Configuration, run: Runner): Promise<Tolerance> {
  const result = await runTrial(config, run, lossTrial(lastReplicaLosesLog(), tolerantSettings(config)))
  return {
    severity: 'notable',
    sentence: [
      'acks=all can mean a single copy.',
      result
        ? ` When the followers lag and the leader loses its log, the partition loses ${formatLost(result.before)}.`
        : '',
      result && factorOf(config) !== replicas.length ? ' The run has 3 replicas.' : '',
    ],
    ...evidenceOf(
      result,
      NOT_SIMULATED,
      () => `The leader alone does not acknowledge the record.${reassignmentNote(config)}`,
    ),
  }
}
