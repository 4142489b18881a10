// The bars of brokers and controllers.

import type { Configuration } from '../check.ts'
import { hasOneVoter, mayHaveRole, usesZooKeeper } from '../cluster.ts'
import type { BarGroup } from '../report.ts'
import { derivedBar, formatLimit, group, hasSetting, isBefore, settingBar, usedNumber } from './parts.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const QUORUM_REQUEST = 'controller.quorum.request.timeout.ms'
const ELECTION = 'controller.quorum.election.timeout.ms'
const SESSION = 'broker.session.timeout.ms'
const HEARTBEAT = 'broker.heartbeat.interval.ms'
const ZOOKEEPER = 'zookeeper.session.timeout.ms'
const LAG = 'replica.lag.time.max.ms'
const REPLICA_WAIT = 'replica.fetch.wait.max.ms'

/** How long the leader holds a Fetch without new records, in ms (KafkaRaftClient.MAX_FETCH_WAIT_MS). */
const FETCH_WAIT = 500

function quorumGroup(config: Configuration): readonly BarGroup[] {
  const [fetch, request, election] = [FETCH, QUORUM_REQUEST, ELECTION].map((key) => usedNumber(config, key))
  const { latency } = config.assumed
  const roundTrip = `2 × ${formatLimit(latency)} assumed latency`
  const idleFetch = FETCH_WAIT + 2 * latency
  const inside = [
    ...derivedBar(`Fetch: ${FETCH_WAIT} ms wait + ${roundTrip}`, idleFetch, {
      conflict: idleFetch >= Math.min(fetch, request) && 'The response arrives after the timeout',
    }),
    ...settingBar(config, 'Request', QUORUM_REQUEST, { conflict: request > fetch && 'No time to retry a lost Fetch' }),
  ]
  const vote = derivedBar(`Vote: ${roundTrip}`, 2 * latency, {
    conflict: 2 * latency >= election && 'Votes can arrive after the timeout',
  })
  return group('Controller quorum', 'Detecting a failed leader takes', fetch, [
    ...settingBar(config, 'Fetch timeout', FETCH, { inside }),
    ...settingBar(config, 'Election', ELECTION, { inside: vote }),
  ])
}

function sessionGroup(config: Configuration, key: string): readonly BarGroup[] {
  const session = usedNumber(config, key)
  const conflict = 2 * usedNumber(config, HEARTBEAT) > session && 'More than half of the session'
  const inside = key === SESSION ? settingBar(config, 'Heartbeat', HEARTBEAT, { conflict }) : []
  return group(
    'Broker session',
    'A crashed broker keeps its session for',
    session,
    settingBar(config, 'Session', key, { inside }),
  )
}

function replicationGroup(config: Configuration): readonly BarGroup[] {
  const [lag, wait, socket] = [LAG, REPLICA_WAIT, 'replica.socket.timeout.ms'].map((key) => usedNumber(config, key))
  const conflict = wait > lag ? 'Longer than the allowed lag' : wait > socket && 'Longer than replica.socket.timeout.ms'
  const inside = settingBar(config, 'Wait for records', REPLICA_WAIT, { conflict })
  // The leader checks the ISR twice per lag time, and before 0.10.2 once (ReplicaManager.startup).
  const checkInterval = isBefore(config, '0.10.2') ? lag : lag / 2
  return group(
    'Replication',
    'A stalled follower stays in the ISR for',
    lag + checkInterval,
    settingBar(config, 'Lag', LAG, { inside }),
  )
}

export function brokerGroups(config: Configuration): readonly BarGroup[] {
  const isKRaft = hasSetting(config, FETCH) && !(usesZooKeeper(config) && hasSetting(config, ZOOKEEPER))
  // The only voter is always the leader, so it neither fetches nor waits for votes.
  const hasOtherVoters = isKRaft && mayHaveRole(config, 'controller') && !hasOneVoter(config)
  return [
    ...(hasOtherVoters ? quorumGroup(config) : []),
    // Only the controller's session timeout counts.
    ...(!isKRaft || mayHaveRole(config, 'controller') ? sessionGroup(config, isKRaft ? SESSION : ZOOKEEPER) : []),
    ...(mayHaveRole(config, 'broker') ? replicationGroup(config) : []),
  ]
}
