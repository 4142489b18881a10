// What changed in each release.

import type { ControllerReleaseId } from '../../base/kafka/releases.ts'

/** The changes since the previous release in the list. */
export const releaseNotes: { readonly [id in ControllerReleaseId]: string } = {
  '3.7':
    'A leader resigns if no majority fetches within 1.5 fetch timeouts (KAFKA-15489). It sends BeginQuorumEpoch to a voter until that voter responds or fetches. A follower does not retry a lost Fetch before its fetch timer expires.',
  '3.8': 'A follower wakes up when its request times out, and retries the Fetch.',
  '3.9.0':
    'The leader sends BeginQuorumEpoch to every voter twice per fetch timeout (KAFKA-16536). This does not reset their fetch timers.',
  '3.9.1':
    'A voter fetches from a bootstrap node if it has no leader or its Fetch timed out (KAFKA-17030). Kafka 3.9.2 differs only in the steps of the election backoff.',
  '4.0':
    'A follower whose fetch timer expires first becomes Prospective and asks for pre-votes (KIP-996). The epoch does not change while the other voters can fetch from the leader.',
  '4.1':
    'A candidate that loses waits for its election timer, without a backoff (KAFKA-18345). A Fetch completes immediately if the high watermark has advanced (KIP-1166). UpdateRaftVoter replaces one Fetch. The follower runs a busy loop until it can send that request.',
  '4.2':
    'The leader sends BeginQuorumEpoch only to voters that have not fetched for half the fetch timeout (KAFKA-16926).',
  '4.3': 'The quorum behaves as in Kafka 4.2. The same scenarios give the same results in both.',
  '4.4': 'The quorum behaves as in Kafka 4.2. This release has its own recordings.',
}
