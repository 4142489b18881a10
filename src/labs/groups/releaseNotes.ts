// What changed for consumer groups in each release.

import { type ClientReleaseId, notesOf } from '../../base/kafka/releases.ts'
import { groupReleases } from '../../models/group/behavior/releases.ts'

const changes: { readonly [id: string]: string | undefined } = {
  '0.9':
    'The consumer sends heartbeats only inside poll(). It is removed if a batch takes longer than session.timeout.ms.',
  '0.10.0': 'max.poll.records can limit the size of a batch (KIP-41).',
  '0.10.1':
    'A background thread sends heartbeats, and max.poll.interval.ms limits the time between polls (KIP-62). The default session timeout is 10 s instead of 30 s.',
  '0.11':
    'The first rebalance of an empty group waits for group.initial.rebalance.delay.ms (KIP-134). poll() wakes the heartbeat thread, so heartbeats are late only during a batch (KAFKA-5512).',
  '2.0': 'commitSync() throws a TimeoutException after default.api.timeout.ms (KIP-266).',
  '2.1': 'The coordinator removes a new member that has waited for 5 min (KAFKA-7610).',
  '2.2': 'A new member gets its ID first and joins again with it (KIP-394).',
  '2.3': 'A static member can restart within its session timeout without a rebalance (KIP-345).',
  '2.4.0':
    'With CooperativeStickyAssignor, a consumer revokes only the partitions that move (KIP-429). It still reads nothing during a rebalance.',
  '2.5': 'poll() returns records during a cooperative rebalance, and without a coordinator (KAFKA-8421).',
  '2.8': 'The rebalance timeout also removes a member that sends no SyncGroup (KAFKA-12890).',
  '3.0': 'The default session timeout is 45 s instead of 10 s (KIP-735).',
  '3.2':
    'The auto-commit before a join is asynchronous, so a cooperative consumer processes another batch before it joins (KAFKA-13310).',
  '4.0':
    'With group.protocol=consumer, the broker assigns the partitions and sets the session timeout and the heartbeat interval (KIP-848).',
  '4.2':
    'With the consumer protocol, only poll() starts a revocation (KAFKA-20332). With a backlog, every second poll can leave the poll timer running, which may be a bug.',
  '4.3':
    'The consumer protocol computes at most 1 target assignment per second (KIP-1263), and a consumer applies it only in poll().',
} satisfies { readonly [id in ClientReleaseId]?: string }

/** The changes since the previous release in the list. */
export const releaseNotes: { readonly [id: string]: string } = notesOf(groupReleases, changes, 'group')
