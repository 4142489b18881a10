// Shows the timeouts of a broker or a controller as nested bars. For example, a session of 9 s contains a heartbeat
// interval of 2 s. If the inner bar does not fit, it has a conflict. A group has the bars of one mechanism, and a
// sentence about its worst case.
//
// Each builder returns a list, because a bar is left out if its time is NaN: the release lacks the setting, or its value is invalid.

import { mayHaveRole } from '../../../analysis/configFiles/serverRoles.ts'
import type { Configuration } from '../check.ts'
import { hasOneVoter, usesZooKeeper } from '../cluster.ts'
import { fetchBoundIn } from '../fetchBound.ts'
import type { Bar, BarGroup } from '../report.ts'
import { derivedBar, formatLimit, groupBars, hasSetting, isReleaseBefore, settingBar, usedNumber } from './parts.ts'

const QUORUM_FETCH = 'controller.quorum.fetch.timeout.ms'
const QUORUM_REQUEST = 'controller.quorum.request.timeout.ms'
const ELECTION = 'controller.quorum.election.timeout.ms'
const KRAFT_SESSION = 'broker.session.timeout.ms'
const HEARTBEAT = 'broker.heartbeat.interval.ms'
const ZOOKEEPER_SESSION = 'zookeeper.session.timeout.ms'
const REPLICA_LAG = 'replica.lag.time.max.ms'
const REPLICA_WAIT = 'replica.fetch.wait.max.ms'

/** Returns the groups for the roles that the server may have. */
export function brokerGroups(config: Configuration): readonly BarGroup[] {
  const runsWithZooKeeper = usesZooKeeper(config) && hasSetting(config, ZOOKEEPER_SESSION)
  const isKRaft = hasSetting(config, QUORUM_FETCH) && !runsWithZooKeeper
  const groups: BarGroup[] = []
  if (!isKRaft) {
    groups.push(...buildSessionGroup(config, ZOOKEEPER_SESSION, []))
  } else if (mayHaveRole(config, 'controller')) {
    // The only voter is always the leader, so it neither fetches nor waits for votes.
    if (!hasOneVoter(config)) groups.push(...buildQuorumGroup(config))
    // Only the controller's session timeout counts, so a server that is just a broker has no such group.
    groups.push(...buildSessionGroup(config, KRAFT_SESSION, buildHeartbeatBar(config)))
  }
  if (mayHaveRole(config, 'broker')) groups.push(...buildReplicationGroup(config))
  return groups
}

function buildQuorumGroup(config: Configuration): readonly BarGroup[] {
  const fetchTimeoutMs = usedNumber(config, QUORUM_FETCH)
  const requestTimeoutMs = usedNumber(config, QUORUM_REQUEST)
  const roundTripMs = 2 * config.assumed.latency
  const roundTripText = `2 × ${formatLimit(config.assumed.latency)} assumed latency`

  const longestFetchMs = fetchBoundIn(config).afterElectionMs
  const isResponseLate = longestFetchMs >= Math.min(fetchTimeoutMs, requestTimeoutMs)
  const responseBar = derivedBar(`Longest Fetch, at ${roundTripText}`, longestFetchMs, {
    conflict: isResponseLate ? 'The response arrives after the timeout' : undefined,
  })
  const requestBar = settingBar(config, 'Request', QUORUM_REQUEST, {
    conflict: requestTimeoutMs > fetchTimeoutMs ? 'No time to retry a lost Fetch' : undefined,
  })
  const voteBar = derivedBar(`Vote: ${roundTripText}`, roundTripMs, {
    conflict: roundTripMs >= usedNumber(config, ELECTION) ? 'Votes can arrive after the timeout' : undefined,
  })

  const fetchBar = settingBar(config, 'Fetch timeout', QUORUM_FETCH, { inside: [...responseBar, ...requestBar] })
  const electionBar = settingBar(config, 'Election', ELECTION, { inside: voteBar })
  return groupBars('Controller quorum', 'Detecting a failed leader takes', fetchTimeoutMs, [
    ...fetchBar,
    ...electionBar,
  ])
}

function buildSessionGroup(config: Configuration, sessionKey: string, inside: readonly Bar[]): readonly BarGroup[] {
  const sessionBar = settingBar(config, 'Session', sessionKey, { inside })
  return groupBars(
    'Broker session',
    'A crashed broker keeps its session for',
    usedNumber(config, sessionKey),
    sessionBar,
  )
}

function buildHeartbeatBar(config: Configuration): readonly Bar[] {
  const isTooRare = 2 * usedNumber(config, HEARTBEAT) > usedNumber(config, KRAFT_SESSION)
  const conflict = isTooRare ? 'More than half of the session timeout' : undefined
  return settingBar(config, 'Heartbeat', HEARTBEAT, { conflict })
}

function buildReplicationGroup(config: Configuration): readonly BarGroup[] {
  const waitBar = settingBar(config, 'Wait for records', REPLICA_WAIT, { conflict: findReplicaWaitConflict(config) })
  const lagBar = settingBar(config, 'Lag', REPLICA_LAG, { inside: waitBar })
  const lagMs = usedNumber(config, REPLICA_LAG)
  // The leader checks the ISR twice per lag time, and before 0.10.2 once (ReplicaManager.startup).
  const checkIntervalMs = isReleaseBefore(config, '0.10.2') ? lagMs : lagMs / 2
  return groupBars('Replication', 'A stalled follower stays in the ISR for', lagMs + checkIntervalMs, lagBar)
}

function findReplicaWaitConflict(config: Configuration): string | undefined {
  const waitMs = usedNumber(config, REPLICA_WAIT)
  if (waitMs > usedNumber(config, REPLICA_LAG)) return 'Longer than the allowed lag'
  if (waitMs > usedNumber(config, 'replica.socket.timeout.ms')) return 'Longer than replica.socket.timeout.ms'
  return undefined
}
