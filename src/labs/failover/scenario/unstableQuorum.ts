// A simulated failover assumes that the controllers keep their leader unless a fault hits them. Without that, no broker
// is fenced, because each new active controller starts all sessions again (ClusterControlManager.activate).

import type { UnmetPremise } from '../../../analysis/results/labModel.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { idleFetchTimeAt, outlastsIdleFetch } from '../../../base/kafka/idleFetch.ts'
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

/** The key and value of the timeout with which several controllers would keep holding elections, if there is one. */
export function tooShortQuorumTimeoutOf(scenario: Scenario, index: number): readonly [string, number] | undefined {
  const variant = scenario.variants[index]
  if (modeOf(variant) !== 'KRaft') return undefined
  const timeouts = [
    [keys.quorumFetch, Number(effectiveSettings(variant, 'cluster')(keys.quorumFetch) ?? Infinity)],
    // All releases have the same default, but the quorum lab does not know the oldest ones.
    [QUORUM_REQUEST, Number(settingOf(controllerReleases[0].id, QUORUM_REQUEST, 'controller')?.default)],
  ] as const
  const latency = findVoterLatency(scenario, index)
  return timeouts.find(([, timeout]) => !outlastsIdleFetch(timeout, latency))
}

/** Returns the latency from the active controller to its farthest follower. With several zones, one is in another zone. */
function findVoterLatency(scenario: Scenario, variant: number): number {
  return longestLatencyOf(zoneNetworkOf(worldOf(scenario, variant)))
}

export function unstableQuorumOf(scenario: Scenario, variant: number): UnmetPremise | undefined {
  const short = tooShortQuorumTimeoutOf(scenario, variant)
  // A single controller does not fetch.
  if (!short || failoverOf(scenario).controllers === 1) return undefined
  const [key, timeout] = short
  const idle = formatMillis(idleFetchTimeAt(findVoterLatency(scenario, variant)))
  // With pre-vote, a leader can stay in office if the controllers of its own zone are a majority.
  const effect = hasZoneLatency(zoneNetworkOf(worldOf(scenario, variant)))
    ? 'Controllers in different zones can keep holding elections, so a failed broker may never be replaced.'
    : 'The controllers keep holding elections, so a failed broker may never be replaced.'
  const change =
    key === keys.quorumFetch
      ? `Set that timeout well above ${idle}.`
      : 'This lab always uses the default of that timeout, so use a lower latency.'
  return {
    clause: 'the KRaft quorum cannot keep a leader',
    text: `${effect} Only the KRaft quorum lab simulates those elections. When there is nothing new, a controller’s Fetch request takes ${idle}, which is too long for ${key}=${timeout}. ${change}`,
    lab: 'quorum',
  }
}
