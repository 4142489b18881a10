// The settings, bounds and behavior switches of a partition as flat fields. Partition extends this class, so the hot path reads them directly.

import type { ReplicationBehaviour } from '../behavior/behavior.ts'
import * as step from '../scenario/schedule.ts'
import { knobsOf, type PartitionQuestion, partitionLimits } from '../scenario/world.ts'
import { listOf } from './brokerSet.ts'

/** No replica.lag.max.messages: no follower is ever so far behind. */
export const NEVER_BEHIND = 1 << 29
const REPLICAS = 3

export abstract class PartitionRules {
  readonly knobs: ReplicationBehaviour
  readonly acks: number
  readonly minIsr: number
  readonly unclean: boolean
  readonly lagMax: number
  /** Assignment order as a list (broker.ts). */
  readonly order: number
  readonly anyOrder: boolean
  readonly records: number
  readonly crashes: number
  readonly downAtOnce: number
  readonly restarts: boolean
  readonly slowDrops: number
  readonly moves: number
  readonly losesLog: boolean
  readonly repairs: boolean
  readonly slowNeedsLag: boolean
  protected readonly positionFirst: boolean
  protected readonly bySeniority: boolean
  protected readonly cutsToWatermark: boolean
  protected readonly asksOnce: boolean
  protected readonly comparesLogs: boolean
  protected readonly joinsAfterEpochStart: boolean
  protected readonly keepsLast: boolean
  protected readonly watermarkNeedsMinIsr: boolean
  protected readonly hasElr: boolean
  protected readonly forgetsPositions: boolean
  protected readonly cutsWithoutLeader: boolean

  /** `tracksSeen`: whether states tell which records were ever visible to consumers. */
  constructor(
    readonly question: PartitionQuestion,
    protected readonly tracksSeen: boolean,
  ) {
    const { config, bounds, order } = question
    const knobs = knobsOf(question)
    this.knobs = knobs
    this.acks = config.acks
    const minIsr = config['min.insync.replicas']
    // Since KAFKA-15583 (Partition.effectiveMinIsr) no more count than there are replicas; before, nothing is ever enough.
    this.minIsr = knobs.watermarkNeedsMinIsr ? Math.min(minIsr, REPLICAS) : minIsr
    this.unclean = config['unclean.leader.election.enable']
    this.lagMax = Math.min(config['replica.lag.max.messages'] ?? NEVER_BEHIND, NEVER_BEHIND)
    this.anyOrder = order === 'any'
    this.order = listOf([...(order === 'any' ? 'ABC' : order)].map(step.brokerNamed))
    this.records = Math.min(bounds.records, partitionLimits.records)
    this.crashes = bounds.crashes
    this.downAtOnce = bounds.downAtOnce
    this.restarts = bounds.restarts
    this.slowDrops = bounds.slowDrops
    this.moves = bounds.preferredMoves
    this.losesLog = bounds.crashMayLoseLog
    this.repairs = bounds.repairBeforeNextCrash
    this.slowNeedsLag = knobs.slowDropNeedsLag
    this.positionFirst = knobs.fetch === 'position first'
    this.bySeniority = knobs.electionOrder === 'ISR'
    this.cutsToWatermark = knobs.truncation === 'high watermark'
    this.asksOnce = knobs.truncation === 'one epoch round'
    this.comparesLogs = knobs.truncation === 'common prefix'
    this.joinsAfterEpochStart = knobs.join === 'high watermark and epoch start'
    this.keepsLast = knobs.lastInSync === 'stays' || (knobs.lastInSync === 'stays unless unclean' && !this.unclean)
    this.watermarkNeedsMinIsr = knobs.watermarkNeedsMinIsr
    this.hasElr = knobs.eligibleLeaders
    this.forgetsPositions = knobs.shrinkForgetsPositions
    this.cutsWithoutLeader = knobs.cutsWithoutLeader
  }
}
