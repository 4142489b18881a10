// What changed for a KRaft quorum in each release. A release that changed nothing needs no entry.

import { notesOf, noUpgrade, type ReleaseNotes } from '../../base/kafka/releaseNotes.ts'
import { controllerReleases } from '../../base/kafka/releases.ts'

const changes: ReleaseNotes = {
  '3.7': [
    {
      text: 'A leader resigns if it does not get Fetch requests from a majority for 1.5 times the fetch timeout (KAFKA-15489). It announces itself to a voter (BeginQuorumEpoch) until that voter responds or fetches. A follower retries a lost Fetch when its network client closes the connection, after one or two request timeouts.',
    },
  ],
  '3.8': [
    {
      text: 'A follower ignores a response that arrives after the request timeout, even if the connection is still open.',
    },
  ],
  '3.9.0': [
    {
      text: 'The leader announces itself (BeginQuorumEpoch) to every voter twice per fetch timeout (KAFKA-16536). This does not reset their fetch timers.',
    },
  ],
  '3.9.1': [
    {
      text: 'A voter fetches from a bootstrap node if it has no leader or its Fetch timed out (KAFKA-17030). Kafka 3.9.2 differs only in the steps of the election backoff.',
    },
  ],
  '4.0': [
    {
      text: 'When a follower’s fetch timer expires, it first asks the other voters whether they would vote for it (pre-vote, KIP-996). Its state is then called Prospective. As long as the other voters can fetch from the leader, there is no election.',
    },
  ],
  '4.1': [
    {
      text: 'A candidate that loses waits for its election timer, without a backoff (KAFKA-18345). The leader answers a Fetch immediately if more records have been committed (KIP-1166). A follower sends UpdateRaftVoter in place of one Fetch. It runs a busy loop until it can send that request.',
    },
  ],
  '4.2': [
    {
      text: 'The leader announces itself (BeginQuorumEpoch) only to voters that have not fetched for half the fetch timeout (KAFKA-16926).',
    },
  ],
  '4.3': [{ text: 'The same scenarios give the same results in both.', appliesTo: noUpgrade }],
  '4.4': [{ text: 'This release has its own recordings.', appliesTo: noUpgrade }],
}

export const releaseNotes: ReleaseNotes = notesOf(controllerReleases, changes, 'quorum')
