// The KIP or the fix with which a release added or changed a setting or a behavior.

import { compareVersions, lastPatchOf } from './versions.ts'

/** The release, the reference, and the keys of settings and the names of switches. */
// biome-ignore format: a change is one line.
export const fixes: readonly (readonly [kafka: string, reference: string, ids: string])[] = [
  ['0.8.2', 'KAFKA-1555', 'min.insync.replicas minInsyncReplicas'],
  ['0.8.2', 'KAFKA-1028', 'uncleanSetting'],
  ['0.9', 'KIP-19', 'request.timeout.ms max.block.ms requestExpiry producer.batchExpiry producer.memoryFull'],
  ['0.9', 'KIP-15', 'producer.boundedClose'],
  ['0.9', 'KAFKA-2459', 'backoffFrom'],
  ['0.9', 'KAFKA-1546', 'lagMaxMessages'],
  ['0.10.0', 'KIP-41', 'max.poll.records'],
  ['0.10.1', 'KIP-62', 'max.poll.interval.ms heartbeatThread'],
  ['0.11', 'KIP-101', 'truncation'],
  ['0.11', 'KIP-106', 'unclean.leader.election.enable'],
  ['0.11', 'KIP-134', 'group.initial.rebalance.delay.ms'],
  ['0.11', 'KIP-144', 'reconnect.backoff.max.ms reconnectBackoff'],
  ['2.0', 'KIP-266', 'default.api.timeout.ms'],
  ['2.0', 'KIP-279', 'truncation'],
  ['2.0.1', 'KAFKA-7128', 'join'],
  ['2.1', 'KIP-91', 'delivery.timeout.ms retries producer.batchExpiry'],
  ['2.1.1', 'KAFKA-7755', 'resolvesAgain'],
  ['2.5', 'KIP-533', 'default.api.timeout.ms'],
  ['2.5', 'KIP-537', 'replica.lag.time.max.ms'],
  ['2.5', 'KAFKA-8421', 'nonBlockingPoll'],
  ['2.6', 'KIP-602', 'client.dns.lookup'],
  ['2.7', 'KIP-497', 'shrinkBlocksAppends'],
  ['2.7', 'KIP-601', 'socket.connection.setup.timeout.ms socket.connection.setup.timeout.max.ms setupTimeout nodeChoice'],
  ['3.0', 'KIP-679', 'acks enable.idempotence'],
  ['3.0', 'KIP-735', 'session.timeout.ms'],
  ['3.0.1', 'KAFKA-12762', 'connectingDelay'],
  ['3.0.1', 'KAFKA-13388', 'checkingFrom'],
  ['3.1', 'KAFKA-13091', 'shrinkReleasesWrites'],
  ['3.1.1', 'KAFKA-13388', 'checkingFrom'],
  ['3.2', 'KAFKA-13310', 'asyncJoinCommit'],
  ['3.3', 'KIP-500', 'broker.session.timeout.ms mode'],
  ['3.3.2', 'KAFKA-14392', 'heartbeatTimeout'],
  ['3.5', 'KAFKA-14317', 'timedOutFlag producer.timedOut'],
  ['3.7', 'KIP-580', 'retry.backoff.max.ms retryBackoff producer.retryBackoff'],
  ['3.7', 'KIP-951', 'namesNewLeader'],
  ['3.7', 'KAFKA-15583', 'watermarkNeedsMinIsr minIsrHoldsHighWatermark'],
  ['3.8', 'KIP-899', 'rebootstrap'],
  ['3.9.0', 'KAFKA-16536', 'beginQuorumEpoch'],
  ['3.9.1', 'KAFKA-17030', 'voterFetches'],
  ['3.9.2', 'KAFKA-19294', 'heartbeatTimeout registrationRetry'],
  ['4.0', 'KIP-996', 'preVote'],
  ['4.0', 'KIP-1030', 'linger.ms'],
  ['4.0', 'KIP-1102', 'metadata.recovery.strategy metadata.recovery.rebootstrap.trigger.ms rebootstrap'],
  ['4.0', 'KIP-966', 'eligibleLeaders'],
  ['4.0.1', 'KAFKA-19294', 'heartbeatTimeout registrationRetry'],
  ['4.1', 'KIP-966', 'eligible.leader.replicas.version'],
  ['4.1', 'KAFKA-18345', 'candidateBackoff'],
  ['4.1', 'KAFKA-19130', 'electionRenewsFenced'],
]

/** The changes of a setting or a switch after the release `older`, up to `newer`. A fix can have a row for each series. */
export function fixesBetween(id: string, older: string, newer: string): string[] {
  const has = (release: string, kafka: string): boolean => compareVersions(kafka, lastPatchOf(release)) <= 0
  const between = fixes.filter(
    ([kafka, , ids]) => ids.split(' ').includes(id) && !has(older, kafka) && has(newer, kafka),
  )
  return [...new Set(between.map(([, reference]) => reference))]
}
