// The subjects of the labs, in the words of Kafka and librdkafka. Names and numbers are invented, and the causes are model-labelled.

import { expect, test } from 'vitest'
import { diagnose } from '../../../src/entry/library/index.ts'

// biome-ignore format: a case is one line.
test.each([
  ['[UnifiedLog partition=t-2, dir=/d] Truncating to offset 52', 'unreplicated-records'],
  ['Truncating log t-2 to offset 52. (kafka.log.Log)', 'unreplicated-records'],
  ['Truncating partition t-2 with TruncationState(offset=5, completed=true) due to leader epoch and offset EpochEndOffset(errorCode=0)', 'unreplicated-records'],
  ['Truncating t-2 to offset 40 below high watermark 52', 'unclean-election'],
  ["Reset fetch offset for partition t-2 from 52 to current leader's latest offset 40", 'unclean-election'],
  ['[Consumer clientId=c, groupId=g] Truncation detected for partition t-2 at offset FetchPosition{offset=52}, resetting offset', 'unclean-election'],
  ['LogTruncationException: Truncated partitions detected with divergent offsets {t-2=40}', 'unclean-election'],
  ['Local: Partition log truncation detected', 'unclean-election'],
  ['UNCLEAN partition change for t-0: isr: [3] -> [1], leader: 3 -> 1', 'unclean-election'],
  ['Setting new leader for topicId a, partition 0 to 1 using an unclean election. Previous partition', 'unclean-election'],
  ["No broker in ISR is alive for t-0. Elect leader 1 from live brokers 1. There's potential data loss.", 'unclean-election'],
  ['Failed to elect leader for partition t-0 under strategy OfflinePartitionLeaderElectionStrategy(false)', 'isr-down'],
  ['Cannot trigger unclean leader election for offline partition t-0 because unclean leader election is disabled for this topic.', 'isr-down'],
  ['[Producer clientId=p] Rebootstrapping with [b/192.0.2.1:9092]', 'broker-down'],
  ['[Consumer clientId=c] Rebootstrapping with [b/192.0.2.1:9092]', 'broker-down'],
  ['Starting re-bootstrap sequence', 'broker-down'],
  ['[Producer clientId=p] Node 1 disconnected.\nRebootstrapping with [b]\nTimeoutException: Topic t not present in metadata after 3000 ms.', 'metadata-dropped'],
  ['Timed out when requesting AllocateProducerIds from the controller.', 'no-majority'],
  ['[RaftManager id=1] Election has timed out, backing off for 100ms before becoming a candidate again', 'no-majority'],
  ['[RaftManager id=1] Election timed out before receiving sufficient vote responses to become candidate.', 'no-majority'],
  ["[MetadataLoader id=1] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet.", 'no-majority'],
  ['RegistrationResponseHandler: channel manager timed out before sending the request.', 'no-majority'],
  ['NotControllerException: No controller appears to be active.', 'no-majority'],
  ['Unable to register the broker because the RPC got timed out before it could be sent.', 'no-majority'],
  ['retrying (2147483645 attempts left). Error: OUT_OF_ORDER_SEQUENCE_NUMBER\nExpiring 1 record(s) for t-0:120000 ms has passed since batch creation', 'batch-overtaken'],
  ['Exception in thread "reader" java.lang.NullPointerException\n12:00:00 consumer poll timeout has expired', 'polling-ended'],
])('%j starts with %s, which has a run', async (text, id) =>
  expect((await diagnose(text)).matches[0]?.causes[0]).toMatchObject({ id, link: expect.any(String) }),
)

// biome-ignore format: a case is one line.
test.each([
  ['Truncating to 0 has no effect as the largest offset in the log is -1', ['nothing-truncated']],
  ['Rebootstrap requested by server due to cluster metadata mismatch for cluster abc and node 1.', ['cluster-mismatch']],
  ['Rebootstrap requested by server.', ['rebootstrap-required']],
  ['Invalid transition attempted from state INITIALIZING to state IN_TRANSACTION', ['transaction-uninitialized']],
  ['wal: Truncating to offset 4096', []],
  ['unclean.leader.election.enable=true\nmetadata.recovery.strategy=rebootstrap', []],
])('%j has the messages %j', async (text, ids) => expect((await diagnose(text)).matches.map(({ id }) => id)).toEqual(ids))

test('a follower refuses to truncate only while unclean elections are off', async () => {
  const { matches } = await diagnose('Exiting because log truncation is not allowed for partition t-2, current leader')
  expect(matches[0].causes[0].id).toBe('unflushed-records')
})
