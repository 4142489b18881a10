// The messages about a connection or a call that one side has rejected or ended. No timer of the client expires.

import type { JavaMessage } from '../types.ts'
import { withoutTimer } from './parts.ts'

export const rejectionMessages: readonly JavaMessage[] = [
  ...withoutTimer('Failed authentication with', {
    id: 'broker-handshake',
    event: 'broker-handshake',
    pattern: /Failed authentication with .*SSL handshake failed/,
    title: 'Failed authentication with … (SSL handshake failed)',
    source: 'Selector',
    process: 'server',
    meaning: 'A TLS handshake failed. The other side can be any client or broker, or a health check.',
    causes: ['tls', 'credentials'],
    isMinor: true,
  }),
  ...withoutTimer('failed authentication due to: SSL|SslAuthenticationException:', {
    id: 'tls-failed',
    event: 'tls-failed',
    title: 'SSL handshake failed',
    source: 'SslTransportLayer',
    meaning: 'The TLS handshake failed. In a stack trace, the last “Caused by” has the reason.',
    causes: ['credentials', 'tls'],
  }),
  ...withoutTimer(
    'entry in the JAAS configuration|No serviceName defined in either JAAS|JAAS config entry not terminated|unable to find LoginModule class|No LoginModule found for',
    {
      id: 'login-settings',
      event: 'other',
      title: 'The SASL login cannot be set up',
      source: 'JaasContext, LoginManager',
      meaning: 'The process fails before it connects to any broker.',
      causes: ['login-settings'],
    },
  ),
  ...withoutTimer('No current assignment for partition', {
    id: 'not-assigned',
    event: 'other',
    title: 'No current assignment for partition',
    source: 'SubscriptionState',
    process: 'consumer',
    meaning: 'A call such as seek() or pause() names a partition that the consumer does not have.',
    causes: ['partition-revoked', 'members-change'],
  }),
  ...withoutTimer('Invalid receive (size', {
    id: 'invalid-receive',
    event: 'other',
    title: 'InvalidReceiveException',
    source: 'NetworkReceive',
    meaning:
      'The first 4 bytes of a message give its size. This size is not allowed, so the receiver closes the connection.',
    causes: ['tls', 'other-service', 'too-large'],
  }),
  ...withoutTimer('MemoryPool$1.tryAllocate', {
    id: 'receive-allocation',
    event: 'other',
    title: 'No memory for a received message',
    source: 'NetworkReceive',
    meaning:
      'The first 4 bytes of a message give its size. If a client without TLS receives a TLS alert, it reads those bytes as a size of about 350 MB.',
    causes: ['tls', 'memory', 'other-service'],
  }),
  ...withoutTimer('=TOPIC_AUTHORIZATION_FAILED|TopicAuthorizationException:|GroupAuthorizationException:', {
    id: 'not-authorized',
    event: 'other',
    title: 'Authorization failed',
    source: 'Errors',
    meaning: 'A broker responds, but denies access to a topic or a group.',
    causes: ['no-access'],
  }),
  ...withoutTimer('ClusterAuthorizationException:', {
    id: 'cluster-not-authorized',
    event: 'other',
    title: 'Cluster authorization failed',
    source: 'Errors',
    meaning: 'A broker responds, but denies an operation on the cluster.',
    causes: ['cluster-acl'],
  }),
  ...withoutTimer('Unable to register because the broker', {
    id: 'unsupported-feature',
    event: 'unsupported-feature',
    title: 'Unable to register because the broker does not support a feature',
    source: 'ClusterControlManager',
    process: 'server',
    meaning:
      'The cluster uses a feature level, such as a metadata.version, that the broker’s release does not support.',
    causes: ['feature-level'],
    replaces: ['unsupported-version'],
  }),
  ...withoutTimer('match stored clusterId|Invalid cluster.id in: |Expected cluster ID |INCONSISTENT_CLUSTER_ID', {
    id: 'cluster-id',
    event: 'other',
    title: 'The cluster IDs differ',
    source: 'KafkaServer, MetaPropertiesEnsemble, ClusterControlManager',
    process: 'server',
    meaning:
      'The cluster ID in the server’s meta.properties differs from the ID of the cluster that the server tries to join.',
    causes: ['other-cluster-data', 'other-cluster'],
  }),
  ...withoutTimer('errors.UnsupportedVersionException:', {
    id: 'unsupported-version',
    event: 'other',
    title: 'UnsupportedVersionException',
    source: 'NodeApiVersions',
    meaning: 'The client or the broker does not support a request, or a feature that the request needs.',
    causes: ['versions'],
  }),
  ...withoutTimer('RecordTooLargeException:', {
    id: 'record-too-large',
    event: 'other',
    title: 'RecordTooLargeException',
    source: 'Errors',
    meaning:
      'A record or a batch is too large for the client or the topic. The producer’s own limit is max.request.size.',
    causes: ['too-large'],
  }),
  ...withoutTimer('errors.UnknownTopicOrPartitionException:', {
    id: 'unknown-partition',
    event: 'other',
    title: 'UnknownTopicOrPartitionException',
    source: 'Errors',
    meaning: 'A broker responds, but does not know the topic or the partition.',
    causes: ['no-topic', 'new-topic', 'topic-deleted'],
  }),
  ...withoutTimer('FencedInstanceIdException:|has been fenced by another instance', {
    id: 'instance-fenced',
    event: 'other',
    title: 'FencedInstanceIdException',
    source: 'Errors',
    meaning: 'The coordinator has a newer member with this consumer’s group.instance.id.',
    causes: ['same-instance-id'],
  }),
  ...withoutTimer('InvalidSessionTimeoutException:', {
    id: 'invalid-session',
    event: 'other',
    title: 'InvalidSessionTimeoutException',
    source: 'Errors',
    meaning: 'The coordinator rejects the member’s session.timeout.ms.',
    causes: ['session-range'],
  }),
  ...withoutTimer(
    'Producer is closed forcefully|Producer closed while send in progress|after producer has been closed',
    {
      id: 'producer-closed',
      event: 'other',
      title: 'The producer is closed',
      source: 'KafkaProducer',
      process: 'producer',
      meaning:
        'close() was called while a record was still being sent, or the application used the producer after close(). Frameworks also close a producer after an error.',
      causes: ['closed-early', 'advertised', 'broker-down'],
    },
  ),
  // A thread that exits fails its calls as if the time were Long.MAX_VALUE (AdminClientRunnable.run).
  ...withoutTimer('The AdminClient thread has exited|timed out at 9223372036854775807', {
    id: 'admin-closed',
    event: 'other',
    title: 'The AdminClient thread has exited',
    source: 'KafkaAdminClient',
    process: 'admin',
    meaning:
      'The client was closed, or an error ended its thread. An OutOfMemoryError in that thread usually means that a client without TLS connected to a TLS port.',
    causes: ['closed-early', 'tls', 'bootstrap'],
    replaces: ['admin-deadline', 'admin-deadline-request'],
  }),
]
