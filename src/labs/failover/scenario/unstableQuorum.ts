// A simulated failover assumes that the controllers keep their leader unless a fault hits them. Without that, no broker
// is fenced, because each new active controller starts all sessions again (ClusterControlManager.activate).

import type { UnmetPremise } from '../../../analysis/results/labModel.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { answersOnCommitIn, fetchBoundOf, IDLE_INTERVAL_KEY } from '../../../base/kafka/fetchBound.ts'
import { controllerReleases } from '../../../base/kafka/releases.ts'
import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { settingOf } from '../../../base/kafka/settings/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { hasZoneLatency, longestLatencyOf } from '../../../simulation/network/zones.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { modeOf } from '../behavior/releases.ts'
import { failoverOf } from './types.ts'

const QUORUM_REQUEST = 'controller.quorum.request.timeout.ms'
const APPEND_LINGER = 'controller.quorum.append.linger.ms'

/** All releases have the same default, but the quorum lab does not know the oldest ones. */
const defaultOf = (key: string): number => Number(settingOf(controllerReleases[0].id, key, 'controller')?.default)

/** The key and value of the timeout with which several controllers would keep holding elections, if there is one. */
export function tooShortQuorumTimeoutOf(scenario: Scenario, index: number): readonly [string, number] | undefined {
  const variant = scenario.variants[index]
  if (modeOf(variant) !== 'KRaft') return undefined
  const timeouts = [
    [keys.quorumFetch, Number(effectiveSettings(variant, 'cluster')(keys.quorumFetch) ?? Infinity)],
    [QUORUM_REQUEST, defaultOf(QUORUM_REQUEST)],
  ] as const
  const boundMs = findBoundMs(scenario, index)
  return timeouts.find(([, timeout]) => timeout <= boundMs)
}

/** Returns the longest wait of the farthest follower for a Fetch response. With several zones, one is in another zone. */
function findBoundMs(scenario: Scenario, index: number): number {
  const variant = scenario.variants[index]
  const rhythm = {
    // Releases before 3.3 write no periodic record.
    idleInterval: Number(effectiveSettings(variant, 'cluster')(IDLE_INTERVAL_KEY) ?? 0),
    appendLinger: defaultOf(APPEND_LINGER),
    answersOnCommit: answersOnCommitIn(variant.kafka),
  }
  return fetchBoundOf(rhythm, 2 * longestLatencyOf(zoneNetworkOf(worldOf(scenario, index)))).afterElectionMs
}

export function unstableQuorumOf(scenario: Scenario, variant: number): UnmetPremise | undefined {
  const short = tooShortQuorumTimeoutOf(scenario, variant)
  // A single controller does not fetch.
  if (!short || failoverOf(scenario).controllers === 1) return undefined
  const [key, timeout] = short
  const bound = formatMillis(findBoundMs(scenario, variant))
  // With pre-vote, a leader can stay in office if the controllers of its own zone are a majority.
  const effect = hasZoneLatency(zoneNetworkOf(worldOf(scenario, variant)))
    ? 'Controllers in different zones can keep holding elections, so a failed broker may never be replaced.'
    : 'The controllers can keep holding elections, so a failed broker may never be replaced.'
  const change =
    key === keys.quorumFetch
      ? `Set that timeout well above ${bound}.`
      : 'This lab always uses the default of that timeout, so use a lower latency.'
  return {
    clause: 'the KRaft quorum cannot keep a leader',
    text: `${effect} Only the KRaft quorum lab simulates those elections. After each election, a controller’s Fetch request can take ${bound}, which is too long for ${key}=${timeout}. ${change}`,
    lab: 'quorum',
  }
}
