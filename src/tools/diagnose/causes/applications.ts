// Causes in the process of a client, and in what it asks of the brokers.

import { fault, IF_LONGER, tool, type UsualCause } from './parts.ts'

export const applicationCauses = {
  'default-address': {
    excludedBy: 'response',
    text: 'Your bootstrap setting is not passed to this client, so the client uses localhost',
    confirm:
      'Each Java client logs its `bootstrap.servers` when it is created. Compare each logged value with your setting.',
  },
  'client-paused': {
    supportIn: ({ 'delivery.timeout.ms': value }) =>
      value && value.max > 1.5 * value.likely
        ? 'The elapsed time in the message is far from any usual timeout value, which is typical after a pause.'
        : undefined,
    text: 'The client’s process is paused or short of CPU, or a callback blocks its network thread',
    confirm:
      'Look for a long pause in the client’s GC log, or for CPU throttling of its container. `jstack PID` shows whether the network thread is running your code. On a serverless platform, the process is frozen between calls.',
    shownBy: 'a gap in the times of the application’s own lines',
    longer: `${IF_LONGER} the pause.`,
  },
  'closed-early': {
    text: 'The application closed the client or began to exit before the call had ended',
    confirm:
      'Look for `close()` or a shutdown in the log just before the error. Before you close the client, wait for the result of each call, or call `flush()`.',
    shownBy: 'the first error before the client was closed',
  },
  'controller-port': {
    text: 'The client connects to the listener of a controller',
    confirm: 'Check whether the port in `bootstrap.servers` belongs to a listener in `controller.listener.names`.',
  },
  versions: {
    text: 'The client and the broker have incompatible versions',
    confirm: `${tool('broker-api-versions')} lists the protocol versions that the broker supports. Brokers and clients of Kafka 4.0 no longer support the protocol versions of releases before 2.1.`,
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
      'Compare the size of the record or request with the client’s limit, the topic’s `max.message.bytes` and the broker’s `socket.request.max.bytes`. If a request is larger than `socket.request.max.bytes`, the broker closes the connection.',
    shownBy: '“InvalidReceiveException” in the broker’s log',
    setups: () => ({ requests: [{ workload: { recordSize: 500_000 }, config: { 'buffer.memory': 100_000 } }] }),
  },
  'mixed-group': {
    text: 'A consumer that uses assign() shares its group ID with consumers that subscribe',
    confirm: `Check whether ${tool('consumer-groups', '--describe --group GROUP --members')} lists other members, but not this consumer.`,
  },
  'same-instance-id': {
    text: 'Another consumer has the same group.instance.id',
    confirm:
      'Compare the instance IDs of all consumers in the group, including consumers in the same process. An old instance may still have been running.',
  },
  'session-range': {
    text: 'The session timeout is outside the range that the broker allows',
    confirm:
      'Compare the session timeout with the broker’s `group.min.session.timeout.ms` and `group.max.session.timeout.ms`.',
    setups: ({ at }) => ({
      groups: [
        { ...fault('start', { at }), config: { 'session.timeout.ms': 5000, 'group.min.session.timeout.ms': 6000 } },
      ],
    }),
  },
  'slow-connector': {
    text: 'A connector or a task blocks while it starts, stops or is validated',
    confirm: 'Run `jstack PID` on the worker, and look for a thread that is in the connector’s code.',
    shownBy: 'the worker’s last lines about a connector or a task',
    longer: 'A longer timeout helps only if the call returns in time.',
  },
  'no-reply': {
    text: 'The other service replies late, or its reply does not reach this instance',
    confirm:
      'Read the reply topic. Each reply must have the correlation header of its request. Each instance of your application needs its own group or its own reply partition.',
    shownBy: 'the request in the log of the other service',
    longer: 'A longer timeout helps only if the reply is late.',
  },
  memory: {
    text: 'A client or a broker is out of memory',
    confirm:
      'Check whether the GC log of the failing process shows a full heap, or whether the error mentions direct memory or threads.',
  },
  'open-files': {
    text: 'A client or a broker has too many open files',
    confirm:
      'Compare the output of `ls /proc/PID/fd | wc -l` with the limit in `/proc/PID/limits`. A common reason is that the application creates clients and never closes them.',
  },
} satisfies { readonly [id: string]: UsualCause }
