// The line below the headline. It collects statements that the traces support, and prefers one about a setting or
// behavior in which the variants differ.

import { formatCount } from '../../../core/text/grammar.ts'
import { letterOf } from '../../../core/text/letter.ts'
import { code, type RichTextParts } from '../../../core/text/richText.ts'
import { causeOf, fieldOf, kindOf, restFieldsOf, ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { stepName, subjectAt } from '../../../results/names.ts'
import type { PartitionMeasure } from '../measures.ts'
import { isUncleanElection, lastRowOfKind, lastRowOfRule, removalOf } from '../results/history.ts'
import { ackedRecords, idsOf, lostRecords, partitionOutcomes, stepAt } from '../results/recordOutcomes.ts'
import { sentence } from '../results/sentences.ts'
import * as kind from '../trace/events.ts'
import { type ComparedRun, describeFactors, type Factor } from './factors.ts'
import { rowsOf } from './readings.ts'

const MIN_ISR = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'
const LAG_MAX = 'replica.lag.max.messages'

/** A true statement about the runs, and the setting or switch that it depends on. */
type Reason = readonly [factor: Factor | undefined, ...description: RichTextParts]
type Reasons = Generator<Reason>

/** Explains the count of `own`. `other` is given only if its count is lower. */
export function reasonFor(measure: PartitionMeasure, own: ComparedRun, other?: ComparedRun): RichTextParts {
  for (const [factor, ...description] of reasonsFor(measure, own, other))
    if (!other || (factor && own.factors[factor] !== other.factors[factor])) return description
  return other ? describeFactors(own, other) : [sentence(own.trace, rowsOf(own.trace)[measure][0])]
}

/** `With key=value, text` */
function withSetting(run: ComparedRun, key: Factor, text: string): Reason {
  const setting = run.setting(key)
  return setting ? [key, 'With ', setting, `, ${text}`] : [key, code(key), ` is not available, so ${text}`]
}

function* reasonsFor(measure: PartitionMeasure, own: ComparedRun, other?: ComparedRun): Reasons {
  const [row] = rowsOf(own.trace)[measure]
  switch (measure) {
    case 'lost':
      return yield* lossReasons(own, other)
    case 'blocked':
    case 'paused':
      return yield* blockedReasons(own, row, other)
    case 'visible':
      if (isUncleanElection(own.trace, causeOf(own.trace, row)))
        yield withSetting(own, UNCLEAN, 'an out-of-sync replica is elected without a record that consumers could read.')
      if (other?.factors.watermarkNeedsMinIsr)
        yield [
          'watermarkNeedsMinIsr',
          'Since KAFKA-15583, consumers cannot read new records while the ISR is below ',
          code(MIN_ISR),
          '.',
        ]
      return
    case 'rejected':
    case 'failed':
      if (other && other.factors.acks !== -1)
        yield ['acks', code(MIN_ISR), ' applies only to writes with ', code('acks=all'), '.']
      yield withSetting(
        own,
        MIN_ISR,
        measure === 'failed'
          ? 'a write fails if the ISR becomes too small after the append.'
          : 'the leader rejects writes while the ISR is too small.',
      )
      if (measure === 'failed' && other?.factors.watermarkNeedsMinIsr)
        yield [
          'watermarkNeedsMinIsr',
          'The ISR shrinks below ',
          code(MIN_ISR),
          '. Since KAFKA-15583, the write waits for a follower to rejoin instead of failing.',
        ]
      return
    case 'leaderless':
      yield [undefined, `The producer sends a record at step ${stepAt(own.trace, row)}, when no leader is running.`]
      return
    case 'acked':
      return yield* acknowledgmentReasons(own)
  }
}

function* lossReasons(own: ComparedRun, other?: ComparedRun): Reasons {
  const { trace, factors } = own
  const alsoLost = other ? idsOf(lostRecords(other.trace)) : []
  const [{ id, acked, lost }] = lostRecords(trace).filter((record) => !alsoLost.includes(record.id))
  const leader = letterOf(fieldOf(trace, lost, 'leader'))
  const removal = removalOf(trace, lost, [id])
  const isUnclean = isUncleanElection(trace, causeOf(trace, lost))
  const isAckedInOther = other !== undefined && idsOf(ackedRecords(other.trace)).includes(id)
  if (factors.acks >= 0 && !isAckedInOther && (removal < 0 || other))
    yield withSetting(
      own,
      'acks',
      `${describeAcks(factors.acks)}. The new leader ${leader} ${removal < 0 ? 'never received' : 'no longer has'} m${id}.`,
    )
  if (other && !isAckedInOther) {
    const size = isrSizeAt(trace, acked)
    if (other.factors.acks === -1 && size < other.factors[MIN_ISR])
      yield withSetting(
        own,
        MIN_ISR,
        `m${id} is acknowledged with only ${formatCount(size, 'replica')} in the ISR. The new leader ${leader} lacks it.`,
      )
    if (lastRowOfKind(trace, kind.TOO_FAR_BEHIND, acked) >= 0 && lastRowOfKind(other.trace, kind.TOO_FAR_BEHIND) < 0)
      yield withSetting(
        own,
        LAG_MAX,
        `the ISR shrinks to ${formatCount(size, 'replica')} before m${id} is acknowledged. The new leader ${leader} lacks it.`,
      )
  }
  if (other) yield* eligibleLeaderReasons(other)
  if (isUnclean)
    yield withSetting(own, UNCLEAN, `${leader} becomes the leader although it is out of sync and lacks m${id}.`)
  if (removal >= 0) yield* removalReasons(own, removal, id, other)
  if (other && !isUnclean && lastRowOfRule(other.trace, 'stays-out-of-epoch') >= 0)
    yield [
      'join',
      `${leader} is in the ISR without m${id} and is elected. Since KAFKA-7128, a follower must first reach the leader epoch’s start.`,
    ]
}

function* removalReasons({ trace, factors }: ComparedRun, removal: number, id: number, other?: ComparedRun): Reasons {
  const leader = subjectAt(trace, removal).name
  const rule = ruleOf(trace, removal).id
  if (rule === 'log-lost')
    yield [undefined, `${leader} loses m${id} in a crash before it is flushed to disk, and later becomes the leader.`]
  if (rule === 'cut-to-epoch-end' && other?.factors.truncation !== 'high watermark')
    yield [
      'truncation',
      `${leader} truncates m${id} after a single epoch lookup, then becomes the leader. With KIP-279, followers truncate only where logs diverge.`,
    ]
  if (rule !== 'cut-to-watermark') return
  const truncates = `${leader} truncates to its high watermark and is elected without m${id}.`
  if (factors.truncation === 'high watermark')
    yield ['truncation', `${truncates} With KIP-101, followers truncate by leader epoch instead.`]
  if (factors.fetch === 'read first')
    yield ['fetch', `${truncates} Since Kafka 0.8.2, followers get that watermark 1 fetch later.`]
}

function* eligibleLeaderReasons({ trace, setting }: ComparedRun): Reasons {
  const row = lastRowOfRule(trace, 'elected-eligible')
  if (row < 0) return
  yield [
    'eligibleLeaders',
    'With ',
    setting('eligible.leader.replicas.version') ?? 'KIP-966',
    `, ${subjectAt(trace, row).name} stays eligible after it leaves the ISR, and becomes the leader.`,
  ]
}

function* blockedReasons(own: ComparedRun, row: number, other?: ComparedRun): Reasons {
  const { trace, factors } = own
  const when = stepName(stepAt(trace, row))
  if (fieldOf(trace, row, 'led') === 1) {
    const remaining = `Only ${formatCount(restFieldsOf(trace, row).length, 'is', 'are')} available at ${when}.`
    const needs = `a write needs ${fieldOf(trace, row, factors.acks < 0 ? 'minIsr' : 'acks')} in-sync replicas. ${remaining}`
    if (factors.acks < 0) yield withSetting(own, MIN_ISR, needs)
    yield withSetting(own, 'acks', needs)
    return
  }
  if (other) yield* eligibleLeaderReasons(other)
  if (brokersDownAt(trace, row) === REPLICAS) yield [undefined, `All ${REPLICAS} brokers are down at ${when}.`]
  else yield withSetting(own, UNCLEAN, `no running replica can be elected. All in-sync replicas are down at ${when}.`)
  if (
    other &&
    lastRowOfKind(trace, kind.TOO_FAR_BEHIND, row) >= 0 &&
    lastRowOfKind(other.trace, kind.TOO_FAR_BEHIND) < 0
  )
    yield withSetting(own, LAG_MAX, `lagging followers leave the ISR. No running replica can be elected at ${when}.`)
}

function* acknowledgmentReasons(own: ComparedRun): Reasons {
  const { trace, factors } = own
  if (partitionOutcomes(trace).records.length === 0) yield [undefined, 'The schedule produces no record.']
  const outside = lastRowOfKind(trace, kind.STAYS_OUT)
  if (outside >= 0) yield [undefined, sentence(trace, outside)]
  yield withSetting(own, 'acks', `${describeAcks(factors.acks)}.`)
}

function describeAcks(acks: number): string {
  if (acks === 0) return 'the producer does not wait for a response'
  if (acks === 1) return 'the leader acknowledges without waiting for followers'
  return `the leader waits until ${acks < 0 ? 'all' : acks} in-sync replicas have a record`
}

const REPLICAS = 3

function isrSizeAt(trace: Trace, row: number): number {
  const change = lastRowOfKind(trace, kind.IN_SYNC, row)
  return change < 0 ? REPLICAS : restFieldsOf(trace, change).length
}

function brokersDownAt(trace: Trace, until: number): number {
  let down = 0
  for (let row = 0; row < until; row++) {
    if (kindOf(trace, row) === kind.CRASHED) down++
    if (kindOf(trace, row) === kind.RESTARTED) down--
  }
  return down
}
