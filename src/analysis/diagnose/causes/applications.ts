// Causes in the process of a client, and in what it asks of the brokers.

import { fault, IF_LONGER, tool, type UsualCause } from './parts.ts'

export const applicationCauses = {
  'default-address': {
    excludedBy: 'response',
    text: 'The configured address does not reach this client, which uses localhost',
    confirm:
      'A Java client logs its `bootstrap.servers` when it is created. Compare that of each client with your setting.',
  },
  'client-paused': {
    supportIn: ({ 'delivery.timeout.ms': value }) =>
      value && value.max > 1.5 * value.likely
        ? 'The elapsed time is far from a usual timeout, as it is after a pause.'
        : undefined,
    text: 'The client’s process is paused or short of CPU, or a callback blocks its network thread',
    confirm:
      'Its GC log or its container’s CPU throttling shows it, or `jstack PID` has the network thread in your code. A serverless function is frozen between calls.',
    shownBy: 'a gap in the times of the application’s own lines',
    longer: `${IF_LONGER} the pause.`,
  },
  'closed-early': {
    text: 'The application closed the client or began to exit before the call had ended',
    confirm:
      'The log has `close()` or a shutdown just before. Wait for the result of each call, or call `flush()`, before that.',
    shownBy: 'the first error before the client was closed',
  },
  'controller-port': {
    text: 'The client connects to the listener of a controller',
    confirm: 'Compare the port in `bootstrap.servers` with the listener that `controller.listener.names` names.',
  },
  versions: {
    text: 'The client and the broker have incompatible versions',
    confirm: `${tool('broker-api-versions')} lists what the broker supports. Kafka 4.0 dropped the requests of releases before 2.1, in brokers and in clients.`,
    shownBy: 'the versions of the client and the broker',
    inOtherClients: {
      text: 'The client uses a protocol version that the broker does not support',
      confirm:
        'Compare the broker’s release with the version that the client is set to, such as `Config.Version` in sarama. Kafka 4.0 dropped the oldest versions.',
    },
  },
  'too-large': {
    text: 'A record or a request is above a size limit',
    confirm:
      'Compare its size with the client’s limit, the topic’s `max.message.bytes` and the broker’s `socket.request.max.bytes`. Above the last, the broker closes the connection.',
    shownBy: '“InvalidReceiveException” in the broker’s log',
    setups: () => ({ requests: [{ workload: { recordSize: 500_000 }, config: { 'buffer.memory': 100_000 } }] }),
  },
  'mixed-group': {
    text: 'A consumer that uses assign() shares its group ID with consumers that subscribe',
    confirm: `${tool('consumer-groups', '--describe --group GROUP --members')} lists other members, but not this consumer.`,
  },
  'same-instance-id': {
    text: 'Another consumer has the same group.instance.id',
    confirm:
      'Compare the instance IDs of all consumers of the group, also of those in the same process. An old instance may still have been running.',
  },
  'session-range': {
    text: 'The session timeout is outside the range that the broker allows',
    confirm: 'Compare it with the broker’s `group.min.session.timeout.ms` and `group.max.session.timeout.ms`.',
    setups: ({ at }) => ({
      groups: [
        { ...fault('start', { at }), config: { 'session.timeout.ms': 5000, 'group.min.session.timeout.ms': 6000 } },
      ],
    }),
  },
  'slow-connector': {
    text: 'A connector or a task blocks while it starts, stops or is validated',
    confirm: '`jstack PID` on the worker shows a thread in the code of the connector.',
    shownBy: 'the worker’s last lines about a connector or a task',
    longer: 'A longer timeout helps only if the call returns in time.',
  },
  'no-reply': {
    text: 'The other service replies late, or not to this instance',
    confirm:
      'Read the reply topic. Each reply needs the correlation header of its request, and each instance its own group or reply partition.',
    shownBy: 'the request in the log of the other service',
    longer: 'A longer timeout helps only if the reply is late.',
  },
  memory: {
    text: 'A client or a broker is out of memory',
    confirm: 'The GC log of the process with the error shows a full heap, or the error names direct memory or threads.',
  },
  'open-files': {
    text: 'A client or a broker has too many open files',
    confirm:
      'Compare `ls /proc/PID/fd | wc -l` with `/proc/PID/limits`. Clients that are never closed are a usual reason.',
  },
} satisfies { readonly [id: string]: UsualCause }
