// Causes in the controllers or in ZooKeeper.

import { fault, IF_LONGER, tool, type UsualCause } from './parts.ts'

const quorum = (option: string): string => tool('metadata-quorum', `describe ${option}`)

export const controllerCauses = {
  'no-majority': {
    text: 'A majority of the controllers is not available',
    shownBy: 'the controllers’ lines about elections at that time',
    confirm: `Check whether ${quorum('--status')} fails, and whether the metric \`ActiveControllerCount\` is 0 on all controllers.`,
    longer: 'A longer timeout helps only if a majority returns before the timeout expires.',
    setups: ({ at, after }) => ({
      quorum: [0, 2].map((other) => ({ faults: [1, other].map((node) => ({ kind: 'stop', node, at })) })),
      failover: [
        {
          faults: [
            ...[1, 2].map((controller) => ({ kind: 'kill controller', controller, at, until: after() })),
            { kind: 'kill', node: 0, at, until: at + 1000 },
          ],
        },
      ],
    }),
  },
  'controller-address': {
    excludedBy: 'work',
    text: 'The address of a controller is wrong',
    shownBy: 'the address in the connection errors',
    confirm:
      'Compare `controller.quorum.voters` or `controller.quorum.bootstrap.servers` with the controller’s `listeners`.',
  },
  zookeeper: {
    text: 'ZooKeeper is down, slow or unreachable',
    shownBy: 'ZooKeeper’s own lines at that time',
    confirm:
      'Look for a restart, an election or a slow fsync in ZooKeeper’s own log. Also check whether `nc -vz HOST PORT` fails on the broker’s host.',
    longer: 'A longer timeout helps only if ZooKeeper responds in time.',
  },
  'zookeeper-address': {
    excludedBy: 'work',
    text: 'zookeeper.connect is wrong',
    shownBy: 'the address in the connection errors',
    confirm:
      'On the broker’s host, check whether `nc -vz HOST PORT` fails for the address in `zookeeper.connect`, although ZooKeeper is running.',
  },
  'controller-stopped': {
    text: 'A controller stopped',
    shownBy: 'a shutdown or a start in the controller’s log',
    confirm: `Look at the controller’s log or its uptime. For a stopped controller, ${quorum('--replication')} shows that its last fetch was long ago.`,
    setups: ({ at }) => ({ quorum: [fault('stop', { at })] }),
  },
  'controller-paused': {
    text: 'A controller is paused or unreachable',
    shownBy: 'a gap in the controller’s log',
    confirm: `Look for a long pause in the controller’s GC log, or check whether ${quorum('--replication')} shows that its last fetch was long ago.`,
    longer: `${IF_LONGER} the pause. A real failure then takes longer to detect.`,
    setups: ({ at, after }) => ({
      quorum: [fault('pause', { at, until: after() }), fault('cut link', { at, until: after() })],
    }),
  },
  'voter-cannot-fetch': {
    text: 'One voter cannot fetch from the leader, and keeps starting elections',
    shownBy: 'fetch timeouts or errors in the log of only one controller',
    confirm: `Check whether ${quorum('--replication')} shows one voter whose lag grows. Its log shows whether it cannot reach the leader, or cannot append what it fetches. Before Kafka 4.0, which adds pre-vote, each of its elections deposes the leader.`,
    setups: ({ at }) => ({ quorum: [{ faults: [{ kind: 'cut link', node: 1, peer: 0, at }] }] }),
  },
  'quick-restart': {
    text: 'The broker crashed or was killed, and is back before its old session has expired',
    confirm:
      'Check whether the message stops after about one session timeout, and whether the broker can then register.',
    longer: 'With a longer session timeout, the error lasts longer.',
    setups: ({ at }) => ({ failover: [fault('kill', { at, until: at + 500 })] }),
  },
  'same-node-id': {
    text: 'Another running broker has the same ID',
    confirm:
      'Check whether the message keeps repeating. Compare `node.id` or `broker.id` in the configurations of all brokers.',
  },
  'feature-level': {
    text: 'The broker’s release does not support the feature levels that the cluster uses',
    confirm: `${tool('features', 'describe')} shows the finalized feature levels of the cluster. The broker’s release must support them.`,
  },
  'other-cluster-data': {
    text: 'The cluster was created again, but the server has kept its old data',
    confirm:
      'Compare `cluster.id` in the `meta.properties` of all servers. The IDs typically differ if ZooKeeper has lost its volume, or if each server was formatted with its own ID.',
  },
  'other-cluster': {
    text: 'The server is configured with the address of a different cluster',
    confirm:
      'Compare `zookeeper.connect` (including its path), or the controllers’ addresses, with the settings of a server that works.',
  },
  'controller-disk': {
    text: 'A controller has a slow disk',
    confirm:
      'On the controller’s host, check whether `iostat -x 1` shows a high write latency for the disk that holds the metadata log.',
    longer: `${IF_LONGER} the slowest write. A real failure then takes longer to detect.`,
  },
} satisfies { readonly [id: string]: UsualCause }
