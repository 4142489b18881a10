// What changed for consumer groups in each release. A release that changed nothing needs no entry.

import { type Condition, notesOf, type ReleaseNotes } from '../../base/kafka/releaseNotes.ts'
import { groupReleases } from '../shared/group/behavior/releases.ts'

const defaultSessionTimeout: Condition = ({ given }) => !('session.timeout.ms' in given)
const staticMembers: Condition = ({ given }) => 'group.instance.id' in given
const cooperativeAssignor: Condition = ({ given }) =>
  /CooperativeSticky/.test(given['partition.assignment.strategy'] ?? '')
const consumerProtocol: Condition = ({ given }) => /consumer/i.test(given['group.protocol'] ?? '')

const changes: ReleaseNotes = {
  '0.9': [
    {
      text: 'The consumer sends heartbeats only inside poll(). It is removed if a batch takes longer than session.timeout.ms.',
    },
  ],
  '0.10.0': [{ text: 'max.poll.records can limit the size of a batch (KIP-41).' }],
  '0.10.1': [
    { text: 'A background thread sends heartbeats, and max.poll.interval.ms limits the time between polls (KIP-62).' },
    { text: 'The default session timeout is 10 s instead of 30 s.', appliesTo: defaultSessionTimeout },
  ],
  '0.11': [
    {
      text: 'The first rebalance of an empty group waits for group.initial.rebalance.delay.ms (KIP-134). poll() wakes the heartbeat thread, so heartbeats are late only during a batch (KAFKA-5512).',
    },
  ],
  '2.0': [{ text: 'commitSync() throws a TimeoutException after default.api.timeout.ms (KIP-266).' }],
  '2.1': [{ text: 'The coordinator removes a new member that has waited for 5 min (KAFKA-7610).' }],
  '2.2': [{ text: 'A new member gets its ID first and joins again with it (KIP-394).' }],
  '2.3': [
    {
      text: 'A static member can restart within its session timeout without a rebalance (KIP-345).',
      appliesTo: staticMembers,
    },
  ],
  '2.4.0': [
    {
      text: 'With CooperativeStickyAssignor, a consumer revokes only the partitions that move (KIP-429).',
      appliesTo: cooperativeAssignor,
    },
    { text: 'The consumer still does not read during a rebalance.' },
  ],
  '2.5': [{ text: 'poll() returns records during a cooperative rebalance, and without a coordinator (KAFKA-8421).' }],
  '2.8': [{ text: 'A member that does not send SyncGroup is also removed after the rebalance timeout (KAFKA-12890).' }],
  '3.0': [{ text: 'The default session timeout is 45 s instead of 10 s (KIP-735).', appliesTo: defaultSessionTimeout }],
  '3.2': [
    {
      text: 'The auto-commit before a join is asynchronous, so a cooperative consumer processes another batch before it joins (KAFKA-13310).',
    },
  ],
  '4.0': [
    {
      text: 'With group.protocol=consumer, the broker assigns the partitions and sets the session timeout and the heartbeat interval (KIP-848).',
      appliesTo: consumerProtocol,
    },
  ],
  '4.2': [
    {
      text: 'With the consumer protocol, only poll() starts a revocation (KAFKA-20332). With a backlog, every second poll can leave the poll timer running, which may be a bug.',
      appliesTo: consumerProtocol,
    },
  ],
  '4.3': [
    {
      text: 'The consumer protocol computes at most one target assignment per second (KIP-1263), and a consumer applies it only in poll().',
      appliesTo: consumerProtocol,
    },
  ],
}

export const releaseNotes: ReleaseNotes = notesOf(groupReleases, changes, 'group')
