// What changed in each release, and why some releases are not supported.

import type { ControllerReleaseId } from '../../kafka/releases.ts'
import type { LabForm } from '../lab.ts'

/** The changes since the previous release in the list. */
export const releaseNotes: { readonly [id in ControllerReleaseId]: string } = {
  '3.7':
    'A leader that no majority fetches from resigns after 1.5 fetch timeouts (KAFKA-15489). BeginQuorumEpoch goes to a voter until it has answered one or fetched. A follower whose Fetch is lost without a word sends none before its fetch timer ends.',
  '3.8': 'A follower wakes when its request times out, and sends its Fetch again.',
  '3.9.0':
    'BeginQuorumEpoch goes to every voter each half fetch timeout (KAFKA-16536): a heartbeat that keeps nobody alive.',
  '3.9.1':
    'A voter without a leader, or whose Fetch timed out, asks a bootstrap node (KAFKA-17030). Also 3.9.2, but for the steps of a candidate’s backoff.',
  '4.0':
    'Pre-vote (KIP-996): a follower whose fetch timer ends becomes Prospective first, and the epoch stays while the others still hear from the leader. Recorded from 4.0.1.',
  '4.1':
    'A candidate that lost waits for its election timer, without a backoff (KAFKA-18345). A Fetch is answered at once where the high watermark has moved (KIP-1166). UpdateRaftVoter takes the place of one Fetch; until then the follower’s thread spins.',
  '4.2': 'BeginQuorumEpoch goes only to voters that have not fetched for half a fetch timeout (KAFKA-16926).',
  '4.3': 'Its quorum behaves as in 4.2; so say the same questions asked of both.',
  '4.4': 'Its quorum behaves as in 4.2; recorded by itself.',
}

/** Releases that are listed but cannot be selected, oldest first. */
export const notOffered: LabForm['notOffered'] = [
  { label: '2.8 to 3.2', reason: 'Not recorded: KRaft is early access there, not for production.' },
  {
    label: '3.3 to 3.6',
    reason: 'Not recorded: a leader cut off never resigns by itself, there is no check-quorum yet.',
  },
  { label: '3.9', reason: 'It is two here: 3.9.0, and 3.9.1, whose voters without a leader fetch.' },
]
