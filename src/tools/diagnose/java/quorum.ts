// The messages of servers whose KRaft quorum has no leader. The texts are those of Kafka 3.3, 3.9 and 4.3.

import type { JavaMessage } from '../types.ts'
import { withoutActiveController, withoutTimer } from './parts.ts'

const failedElection = {
  id: 'raft-election-fails',
  event: 'other',
  title: 'An election of the controllers fails',
  source: 'KafkaRaftClient',
  settings: ['controller.quorum.election.timeout.ms'],
  isTimerOptional: true,
  meaning:
    'This controller did not get the votes of a majority. If this happens only once, the votes may just have been split between candidates. While the controllers have no leader, partitions cannot get new leaders.',
  causes: ['no-majority', 'controller-address', 'controller-paused', 'voter-cannot-fetch', 'controller-disk'],
  run: { situation: 'quorum', endsIn: [{ rule: 'election-timed-out' }, { rule: 'candidate-timed-out' }] },
} as const

const needsController = {
  causes: ['no-majority', 'controller-address', 'controller-paused'],
  run: withoutActiveController,
} as const

export const quorumMessages: readonly JavaMessage[] = [
  ...[
    'Election has timed out, backing off',
    'Re-elect as candidate after election',
    'Insufficient remaining votes to become',
    'Election was not granted, transitioning',
    'Election timed out before receiving sufficient',
  ].map((keyword) => ({ ...failedElection, keyword })),
  ...withoutTimer('Completed transition to CandidateState', {
    id: 'raft-election',
    event: 'other',
    title: 'A controller starts an election',
    source: 'QuorumState',
    meaning:
      'This controller knows no leader, or has not heard from its leader within the fetch timeout, so it asks the others for their votes. That happens when the controllers start, and when the active one stops. Until one is elected, partitions cannot get new leaders.',
    causes: ['controller-stopped', 'controller-paused', 'no-majority', 'voter-cannot-fetch', 'controller-disk'],
    isMinor: true,
  }),
  ...withoutTimer('requesting AllocateProducerIds|waiting for next producer ID block', {
    ...needsController,
    id: 'producer-id-block',
    event: 'other',
    title: 'The broker cannot get producer IDs from the controller',
    source: 'RPCProducerIdManager',
    meaning:
      'When the broker runs out of producer IDs, new idempotent producers cannot get an ID from it. Producers that already have an ID keep working.',
  }),
  ...withoutTimer('Unable to register the broker because the RPC', {
    ...needsController,
    id: 'registration-unsent',
    event: 'other',
    title: 'The broker cannot send its registration',
    source: 'BrokerLifecycleManager',
    meaning:
      'The broker is starting, and cannot reach an active controller. It keeps trying, and exits after initial.broker.registration.timeout.ms.',
  }),
  ...withoutTimer('channel manager timed out before sending', {
    ...needsController,
    id: 'controller-registration-unsent',
    event: 'other',
    title: 'The controller cannot send its registration',
    source: 'ControllerRegistrationManager',
    meaning: 'This controller did not reach the active controller in time.',
  }),
  ...withoutTimer("we still don't know the high water mark", {
    ...needsController,
    id: 'no-quorum-high-watermark',
    event: 'other',
    title: 'The metadata loader does not know the high watermark',
    source: 'MetadataLoader',
    meaning:
      'The server waits until the controllers have a leader. Every start logs a few of these lines, so they matter only if they continue.',
    isMinor: true,
  }),
  ...withoutTimer('No controller appears to be active', {
    ...needsController,
    id: 'no-active-controller',
    event: 'other',
    title: 'No controller appears to be active',
    source: 'QuorumController',
    meaning: 'This controller does not know which controller is the leader, so it rejects the request.',
  }),
  ...withoutTimer('Renouncing the leadership', {
    id: 'controller-renounces',
    event: 'other',
    pattern: /metadata log event/,
    title: 'The active controller gives up its leadership',
    source: 'QuorumController',
    meaning: 'The controller has resigned, or a newer election has begun.',
    causes: ['controller-paused', 'no-majority', 'voter-cannot-fetch', 'controller-stopped', 'controller-disk'],
    // With pre-vote, a single voter could not give this message.
    run: { situation: 'quorum', endsIn: [{ leftState: 'Leader' }], kafka: '3.9' },
  }),
  ...withoutTimer('from Fetch response from leader', {
    id: 'metadata-truncated',
    event: 'other',
    pattern: /Truncated to offset/,
    title: 'A server truncates its metadata log',
    source: 'KafkaRaftClient',
    meaning:
      'The server removes metadata that a former active controller did not commit. The records of your topics are not affected.',
    causes: ['controller-paused', 'controller-stopped'],
    isMinor: true,
  }),
]
