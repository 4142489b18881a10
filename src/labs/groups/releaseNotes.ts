// What changed for consumer groups in each release.

import type { ClientReleaseId } from '../../kafka/releases.ts'
import type { LabModel } from '../model.ts'
import { groupReleases } from './behavior/releases.ts'

const changes: { readonly [id: string]: string | undefined } = {
  '0.9':
    'The consumer sends heartbeats only inside poll(). It is removed if a batch takes longer than session.timeout.ms.',
  '0.10.0': 'max.poll.records can limit the size of a batch (KIP-41).',
  '0.10.1':
    'A background thread sends heartbeats, and max.poll.interval.ms limits the time between polls (KIP-62). The default session timeout is 10 s instead of 30 s.',
  '0.11': 'The first rebalance of an empty group waits for group.initial.rebalance.delay.ms (KIP-134).',
  '2.0':
    'Heartbeats are sent on time. The recordings show this change between 0.10.1 and 2.3, so the exact release is an assumption.',
  '2.2': 'A new member gets its ID first and joins again with it (KIP-394).',
  '2.3': 'A static member can restart within its session timeout without a rebalance (KIP-345).',
  '2.4.0': 'With CooperativeStickyAssignor, a rebalance stops only the partitions that move (KIP-429).',
  '3.0': 'The default session timeout is 45 s instead of 10 s (KIP-735).',
  '4.0':
    'With group.protocol=consumer, the broker assigns the partitions and sets the session timeout and the heartbeat interval (KIP-848).',
  '4.3': 'The consumer protocol computes at most 1 target assignment per second (KIP-1263).',
} satisfies { readonly [id in ClientReleaseId]?: string }

/** The changes since the previous release in the list. */
export const releaseNotes: LabModel['releaseNotes'] = Object.fromEntries(
  groupReleases.map(({ id }, index) => {
    const lastChange = groupReleases.slice(0, index).findLast((release) => changes[release.id])
    return [id, changes[id] ?? `The simulated group behaves as in ${lastChange?.name}.`]
  }),
)
