// What an operator can set for a failover.

import { atLeast, atMost, lasting, longer, type Present, type Remedy, shorter } from '../../analysis/results/remedy.ts'
import { faultsOf } from '../../analysis/trials/faults.ts'
import { INT_MAX } from '../../base/kafka/settings/settings.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientRemedies } from '../../models/client/remedies.ts'
import { modeOf } from './behavior/releases.ts'
import { keys, sessionKeyOf } from './scenario/settingKeys.ts'
import { brokerFaultsOf } from './scenario/zones.ts'

/** `otherRequestKeys` are the request timeouts of clients other than the producer. */
export function remedies(scenario: Scenario, now: Present, otherRequestKeys: readonly string[] = []): Remedy[] {
  const { variants, world } = scenario
  const session = sessionKeyOf({ mode: modeOf(variants[0]) })
  const [usual, least] = session === keys.session ? [9000, 6000] : [18_000, 10_000]
  const short = now(session) > 1.5 * usual ? usual : least
  const has = (fault: string): boolean => brokerFaultsOf(scenario).some(({ on, kind }) => on && kind === fault)
  const [replicas, minIsr] = [now('replicas'), now(keys.minIsr)]
  // With 2 more replicas than writes need, a broker can fail while another is down.
  const spare = faultsOf(scenario).length > 1 ? minIsr + 2 : 0
  const durable = { acks: 'all', [keys.unclean]: 'false', ...atLeast(now, keys.minIsr, replicas > 2 ? 2 : 1) }
  // With acks=all, more writes get an error, so the producer has to retry them.
  const retried = { retries: INT_MAX, 'enable.idempotence': 'true' }
  const followerPause = lasting('if a follower pauses for', 'pause', 5000, 'outage', 1)
  const leaderPause = lasting('if the leader pauses for', 'pause', short, 'expired')
  // A leader that is replaced during a pause loses the records that it acknowledged on its own.
  const guarantee = now('acks') >= 0 ? durable : {}
  const sooner = shorter(now, session, [short], { ...atMost(now, keys.heartbeat, 2000), ...guarantee })
  // A client that waits for a broker that hangs sees the new leader only after its request timeout.
  const requests = ['request.timeout.ms', ...otherRequestKeys].map((key) =>
    atMost(now, key, short < 10_000 ? 10_000 : 15_000),
  )
  const hangs = ['pause', 'black hole'].some(has)
  const together = sooner.flatMap((each) => (hangs ? Object.assign({}, each, ...requests) : []))
  // More requests time out then, and idempotence keeps their retries from becoming duplicates.
  const idempotent = together.map((each) => ({ ...each, 'enable.idempotence': 'true' }))
  const [avoids, reduces] = [['failed'], ['outage']]
  return [
    {
      options: [...(now('retries') < INT_MAX ? [{ ...durable, ...retried }] : []), durable],
      avoids: ['lost'],
      mayFail: true,
      exposes: followerPause,
    },
    { options: now('zones') === 2 && world.nodes.length > 2 ? [{ zones: 3 }] : [], avoids, reduces },
    { options: replicas < 3 && world.nodes.length > 2 ? [{ replicas: 3 }] : [], avoids, reduces },
    {
      options: replicas >= 3 && spare > replicas && spare <= world.nodes.length ? [{ replicas: spare }] : [],
      avoids,
      reduces,
    },
    {
      options: minIsr > 2 && minIsr >= replicas ? [{ [keys.minIsr]: Math.max(2, replicas - 1) }] : [],
      avoids,
      reduces,
    },
    {
      options: has('kill') ? [] : longer(now, session, [3 * now(keys.heartbeat) || 0, 20_000]),
      avoids: ['expired'],
    },
    { options: sooner, reduces, exposes: leaderPause },
    { options: shorter(now, keys.lagTime, has('cut replication') ? [10_000] : []), avoids, reduces },
    ...clientRemedies(scenario, now),
    { options: [...idempotent, ...together], reduces, exposes: leaderPause },
  ]
}
