// What an operator can set for a cluster with consumers.

import {
  adjustable,
  atLeast,
  atMost,
  MARGIN,
  only,
  type Present,
  type Remedy,
} from '../../../analysis/results/remedy.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { consumerKey } from '../../../base/kafka/settings/consumerKeys.ts'
import { API_VERSION_TIMEOUT_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import { keys as clusterKeys, REQUEST_KEY, SETUP_KEY } from '../../../simulation/cluster/input/settingKeys.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { LEAST_SETUP_MS } from '../../shared/client/commonRemedies.ts'
import { consumerRemedies } from '../../shared/group/remedies.ts'
import { remedies } from '../remedies.ts'
import { failoverOf } from '../scenario/types.ts'
import { compileWithGroup } from './compile.ts'

/** It stays above offsets.commit.timeout.ms, for which a coordinator can hold a commit. */
const LEAST_REQUEST_MS = 8000

export function groupRemedies(scenario: Scenario, now: Present): Remedy[] {
  const { faults, assignments, group } = compileWithGroup(withDetail(scenario, 'exact'), 0)
  const { world } = group
  const { consumers, partitions } = failoverOf(scenario)
  const [avoids, reduces] = [
    ['rebalances', 'processedTwice', 'failedCommits'],
    ['readGap', 'unread', 'age'],
  ]
  if (world.lacksOffsetsTopic)
    return [
      { options: [atMost(now, clusterKeys.offsetsReplicas, scenario.world.nodes.length)], avoids: reduces, reduces },
      ...remedies(scenario, now),
    ]
  const hanging = faults.filter(({ kind }) => effectOnBroker(kind).state === 'silent')
  const hangs = hanging.length > 0
  const isLeaderHanging = hanging.some(({ broker }) => assignments.some(([leader]) => leader === broker))
  const [request] = adjustable(now, REQUEST_KEY, {
    safe: [Math.max(LEAST_REQUEST_MS, MARGIN * group.writeTimeout, 2 * group.fetchMaxWait), Infinity],
    // A request that times out before the election goes to the same broker again.
    lower: { usual: hangs && only(15_000), avoids, reduces },
  })
  // Reads also wait for the writes.
  const ofBoth = request.options.map((values) => ({
    ...values,
    ...(isLeaderHanging && atMost(now, 'request.timeout.ms', 15_000)),
  }))
  const larger = [1.5, 2, 4].map((factor) => Math.min(Math.ceil(factor * consumers), limits.consumers))
  const grown = larger.map((count) => ({ consumers: count, partitions: Math.max(count, partitions) }))
  const names = { removals: avoids, unread: reduces, processedTwice: 'processedTwice' }
  // With librdkafka, a short poll interval brings a short session. A search drops later remedies first, so it keeps the
  // interval only if the session alone is not enough.
  const bringsSession = ({ range = [] }: Remedy): number =>
    Number(
      usesLibrdkafka(scenario.variants[0], 'consumers') &&
        Number(range[0]?.[keys.maxPollInterval]) < now(keys.maxPollInterval),
    )
  const isAboutMembership = ({ range = [], reduces: waits }: Remedy): boolean =>
    waits !== undefined &&
    [keys.sessionTimeout, keys.maxPollInterval, keys.instanceId].some((key) => key === Object.keys(range[0] ?? {})[0])
  const ofGroup = consumerRemedies(world, now, names, faults.length > 0).sort(
    (a, b) => bringsSession(a) - bringsSession(b),
  )
  return [
    { ...request, options: ofBoth },
    ...ofGroup.map((each) =>
      // A session does not help while the consumers wait for a broker that hangs.
      isAboutMembership(each) && hangs
        ? { ...each, options: each.options.map((values) => ({ ...values, ...ofBoth[0] })) }
        : each,
    ),
    ...[consumerKey(API_VERSION_TIMEOUT_KEY), SETUP_KEY].flatMap((id) =>
      adjustable(now, id, {
        safe: [LEAST_SETUP_MS, Infinity],
        lower: { usual: hangs && only(LEAST_SETUP_MS), reduces },
      }),
    ),
    {
      options: [atLeast(now, clusterKeys.offsetsReplicas, Math.min(3, scenario.world.nodes.length))],
      avoids,
      reduces,
      noteFor: () =>
        'If the offsets topic already exists, you have to reassign its partitions to give it more replicas.',
    },
    ...remedies(scenario, now, [REQUEST_KEY]).map((each) =>
      each.reduces?.includes('outage') ? { ...each, reduces: [...each.reduces, ...reduces] } : each,
    ),
    { options: grown, avoids: ['age'], isDesign: true },
    {
      options: world.consumers[0].commitsSync ? [{ [keys.autoCommit]: 'true' }] : [],
      // The application must be written for it, so a search leaves it alone.
      range: [],
      reduces,
      noteFor: () =>
        'commitAsync() does not block either. With auto-commit or commitAsync(), more records are processed twice if a consumer fails.',
    },
  ]
}
