// Finds what keeps the cluster from acknowledging a write to a partition, so that a result can say where the time of
// an outage went. No real component knows all of this: it compares the controller's view with that of each replica.
//
// For example, a partition's leader is killed. The state is `leader failed` until the controller notices. It is then
// `election` until the chosen broker has learned of its role, and after that it is `writable` again.

import type { PartitionState } from './election.ts'
import type { Replica } from './replica.ts'
import { NO_LEADER, type WriteState } from './trace/events.ts'

/**
 * The fields of a WRITES event. `leader` is the broker that takes writes, and `broker` the one that holds them up.
 * Each is an index, or `NO_LEADER` if there is no such broker.
 */
export type Writes = { readonly state: WriteState; readonly leader: number; readonly broker: number }

/**
 * Returns whether a partition can be written to, or why not.
 *
 * @param decided the leader and the ISR as the controller has them. A replica's own `state` can be older.
 * @param waitsForIsr whether a write needs all in-sync replicas, as with acks=all
 */
export function findWriteState(decided: PartitionState, replicas: readonly Replica[], waitsForIsr: boolean): Writes {
  if (isUndisturbed(decided, replicas)) return { state: 'writable', leader: decided.leader, broker: NO_LEADER }

  const writes = explainDisturbance(decided, replicas, waitsForIsr)
  // Only the controller can replace a failed leader or follower. If there is none, that is the real reason for the
  // wait.
  const needsController = writes.state === 'leader failed' || writes.state === 'follower failed'
  const { controller } = replicas[0].process
  if (needsController && !controller.isAvailable) return { ...writes, state: 'no controller' }
  return writes
}

/** Returns whether enough in-sync replicas work and know the latest state, which is the usual case. */
function isUndisturbed(decided: PartitionState, replicas: readonly Replica[]): boolean {
  for (const replica of replicas) {
    const { process } = replica
    if (!decided.isr.includes(process.id)) continue
    if (!canReplicate(replica) || !process.isListening) return false
    const knowsLatestState = replica.state === decided
    if (!knowsLatestState || replica.isBackingOff || replica.isStuck) return false
  }
  return decided.isr.includes(decided.leader) && decided.isr.length >= replicas[0].minIsr
}

function explainDisturbance(decided: PartitionState, replicas: readonly Replica[], waitsForIsr: boolean): Writes {
  const elected = replicas.find(({ process }) => process.id === decided.leader)
  const leader = findServingLeader(elected, replicas)
  if (!leader) return explainMissingLeader(elected)
  if (!waitsForIsr) return { state: 'writable', leader: leader.process.id, broker: NO_LEADER }
  return explainWaitForIsr(leader, decided, replicas)
}

/** Returns the replica that takes writes, if there is one. `elected` is the one that the controller has chosen. */
function findServingLeader(elected: Replica | undefined, replicas: readonly Replica[]): Replica | undefined {
  if (elected && servesAsLeader(elected)) return elected
  // In a controlled shutdown, the old leader serves until it learns of its successor.
  return replicas.find((replica) => replica.process.state === 'stopping' && servesAsLeader(replica))
}

/** Returns why no replica takes writes: none is elected, or the elected one is about to take over, or it has failed. */
function explainMissingLeader(elected: Replica | undefined): Writes {
  if (!elected) return { state: 'no leader', leader: NO_LEADER, broker: NO_LEADER }
  const { process } = elected
  // A new process opens its port when it learns that the controller has admitted it. Both fields are indexes of events,
  // so this asks whether it has been admitted since the process last changed its state.
  const willOpenPort = process.admittedEvent > process.event
  const isAboutToLead = process.reachesCluster && (process.isListening || willOpenPort)
  return { state: isAboutToLead ? 'election' : 'leader failed', leader: NO_LEADER, broker: process.id }
}

/** Returns whether the followers hold up a working leader. It waits for those in its own version of the ISR. */
function explainWaitForIsr(leader: Replica, decided: PartitionState, replicas: readonly Replica[]): Writes {
  const isr = leader.state?.isr ?? []
  if (isr.length < leader.minIsr) return createWrites('too few replicas', leader)

  const findFollower = (isHoldingUp: (follower: Replica) => boolean): Replica | undefined =>
    replicas.find((replica) => replica !== leader && isr.includes(replica.process.id) && isHoldingUp(replica))

  const failed = findFollower((follower) => !canReplicate(follower))
  if (failed) {
    // If the controller has removed it from the ISR, the leader only has to learn of that.
    const isStillInIsr = decided.isr.includes(failed.process.id)
    return createWrites(isStillInIsr ? 'follower failed' : 'election', leader, failed)
  }
  // A follower that has not learned of the new leader epoch yet cannot fetch, so the election is not complete.
  const inOtherEpoch = findFollower((follower) => follower.state?.leaderEpoch !== leader.state?.leaderEpoch)
  if (inOtherEpoch) return createWrites('election', leader, inOtherEpoch)
  const backingOff = findFollower((follower) => follower.isBackingOff)
  if (backingOff) return createWrites('follower backs off', leader, backingOff)
  return createWrites(leader.isStuck ? 'high watermark stuck' : 'writable', leader)
}

function createWrites(state: WriteState, leader: Replica, awaitedFollower?: Replica): Writes {
  return { state, leader: leader.process.id, broker: awaitedFollower?.process.id ?? NO_LEADER }
}

function servesAsLeader({ isLeader, process }: Replica): boolean {
  return isLeader && process.isWorking && process.isListening
}

function canReplicate({ process }: Replica): boolean {
  const isReplicationCut = process.faults.cut > 0
  return process.isWorking && !isReplicationCut
}
