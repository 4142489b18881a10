// Causes that the messages of the clients other than Java's have. None is simulated.

import { group, IF_LONGER, tool, type UsualCause } from './parts.ts'

export const otherClientCauses = {
  'long-rebalance': {
    text: 'A rebalance waits so long for another member that the request times out',
    confirm: `At the time of the error, check whether ${group('--state')} shows PreparingRebalance or CompletingRebalance.`,
    longer: `${IF_LONGER} the longest rebalance timeout in the group.`,
  },
  'commit-in-rebalance': {
    text: 'Another consumer joined or left the group while this consumer was processing records',
    confirm:
      'Look for `Preparing to rebalance group` in the coordinator’s log shortly before the error. Newer brokers also log the reason, which has the ID of another member.',
  },
  'shared-group': {
    text: 'Clients with different assignors or protocol types have the same group ID',
    confirm: `${group('--state')} shows the assignor that the group uses. Check whether this client is configured with that assignor.`,
  },
  'other-topics': {
    text: 'Consumers with different topics have the same group ID',
    confirm: `Check whether ${group('--members --verbose')} lists a client of another application, or of another version of your application.`,
  },
  'large-offsets-topic': {
    text: 'The offsets topic is not compacted, so it takes long to load',
    confirm: `Check whether ${tool('log-dirs', '--describe --topic-list __consumer_offsets')} shows partitions with many gigabytes.`,
  },
  'fetch-deadline': {
    text: 'The broker waits so long for new records that the fetch runs out of time',
    confirm:
      'Check whether the error happens on partitions without new records. In sarama, check that `Consumer.MaxWaitTime` is below `Net.ReadTimeout`. In kafka-go, check that `MaxWait` is longer than a few network round trips.',
    longer: 'A longer timeout helps.',
  },
  'large-response': {
    text: 'A response is larger than the client accepts',
    confirm:
      'Compare the size of the response with the client’s limit: `receive_message_max_bytes` in kafka-python, `receive.message.max.bytes` in librdkafka, `MaxResponseSize` in sarama or `BrokerMaxReadBytes` in franz-go. The limit must be larger than a fetch, and larger than the largest batch.',
  },
  'slow-reader': {
    text: 'The application takes records from the channel more slowly than they arrive',
    confirm: 'Log how long each handler takes.',
    longer: 'With a longer timeout the message disappears, but the handler is still slow.',
  },
  'shared-address': {
    excludedBy: 'work',
    text: 'Several brokers advertise the same address, or an advertised address leads to the wrong broker',
    confirm: `${tool('broker-api-versions')} shows each advertised address. Each address must lead to the broker that advertises it.`,
  },
  'ipv6-localhost': {
    excludedBy: 'work',
    text: 'localhost resolves to ::1, but the broker is reachable only by IPv4',
    confirm: 'Check whether `nc -vz 127.0.0.1 PORT` succeeds while `nc -vz ::1 PORT` fails.',
  },
  'ipv6-route': {
    text: 'The name of a broker has an IPv6 address, but the broker is reachable only by IPv4',
    confirm:
      'Check whether `nc -4 -vz HOST PORT` succeeds while `nc -6 -vz HOST PORT` fails. In librdkafka, `broker.address.family=v4` avoids the problem.',
  },
  forked: {
    text: 'The process forked after it created the client, so the client’s threads are missing in the child process',
    confirm:
      'Check whether the error happens only in worker processes, such as those of Celery, uWSGI or Gunicorn. A client that is created inside the worker does not have the problem.',
  },
  'blocked-process': {
    text: 'Other work in the process blocks the client',
    confirm:
      'Check whether the process is at its CPU limit, or whether a long call blocks its event loop or holds Python’s GIL.',
    longer: `${IF_LONGER} the work that blocks the client.`,
  },
  'frozen-process': {
    text: 'A serverless platform froze the process between two calls',
    confirm:
      'Check whether the error happens when your function is called after an idle period, for example in AWS Lambda or Cloud Run.',
  },
  'no-connect': {
    text: 'The application sends before connect() has returned, or after disconnect()',
    confirm: 'Look for a missing `await`, or for concurrent calls that connect and disconnect the same producer.',
  },
  'no-sasl-module': {
    excludedBy: 'login',
    text: 'The client’s host lacks the Cyrus SASL module for the configured mechanism (GSSAPI by default)',
    confirm:
      'Check `sasl.mechanisms`. If the client uses GSSAPI, `saslpluginviewer` or `pluginviewer` must list GSSAPI.',
  },
} satisfies { readonly [id: string]: UsualCause }
