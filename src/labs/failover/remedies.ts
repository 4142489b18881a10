// What an operator can set for a failover.

import {
  adjustable,
  atLeast,
  atMost,
  lasting,
  only,
  type Present,
  type Remedy,
  type RemedyValues,
} from '../../analysis/results/remedy.ts'
import { faultsOf } from '../../analysis/trials/faults.ts'
import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import { INT_MAX } from '../../base/kafka/settings/numberLimits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { switchValue } from '../../base/scenario/switches.ts'
import { keys, sessionKeyOf } from '../../simulation/cluster/input/settingKeys.ts'
import { IN_FLIGHT } from '../shared/client/commonRemedies.ts'
import { clientRemedies } from '../shared/client/remedies.ts'
import { modeOf } from './behavior/releases.ts'
import { backoffAfterMetadata } from './results/reconnectRace.ts'
import { doRacksMatter, failingZoneWithoutRacks } from './scenario/sharedZone.ts'
import { failoverOf, hasConsumers } from './scenario/types.ts'
import { tooShortQuorumTimeoutOf } from './scenario/unstableQuorum.ts'
import { brokerFaultsOf, controllersOf } from './scenario/zones.ts'

/** In ms, for the key of KRaft or of ZooKeeper. With its heartbeat, such a session outlasts a pause of 3 s. */
export const leastSessionOf = (key: string): number => (key === keys.session ? 5000 : 8000)
export const LEAST_LAG_MS = 5000

const WITH_RACKS = { placement: 'kafka' }

/** `otherRequestKeys` are the request timeouts of clients other than the producer. */
export function remedies(scenario: Scenario, now: Present, otherRequestKeys: readonly string[] = []): Remedy[] {
  const { variants } = scenario
  const session = sessionKeyOf({ mode: modeOf(variants[0]) })
  const [usual, least] = session === keys.session ? [9000, 6000] : [18_000, 10_000]
  const short = now(session) > 1.5 * usual ? usual : least
  const has = (fault: string): boolean => brokerFaultsOf(scenario).some(({ on, kind }) => on && kind === fault)
  const [replicas, minIsr] = [now('replicas'), now(keys.minIsr)]
  const durable = { acks: 'all', [keys.unclean]: 'false', ...atLeast(now, keys.minIsr, replicas > 2 ? 2 : 1) }
  // With acks=all, more writes get an error, so the producer has to retry them without duplicates.
  const retried = { retries: INT_MAX, 'enable.idempotence': 'true' }
  // With idempotence, librdkafka lowers a limit that is not set, and Java's default is low enough.
  const inFlight = variants[0].config.cluster?.[IN_FLIGHT] === undefined ? {} : atMost(now, IN_FLIGHT, 5)
  // A leader that is replaced during a pause loses the records that it acknowledged on its own.
  const guarantee = now('acks') >= 0 ? durable : {}
  const [avoids, reduces] = [['failed'], ['outage']]
  const [sooner, later] = adjustable(now, session, {
    safe: [leastSessionOf(session), Math.max(20_000, now(session))],
    steps: [5000, 6000, 8000, usual, 10_000, 15_000, 20_000, 30_000].sort((a, b) => a - b),
    needs: (ms) =>
      ms < now(session) ? { ...atMost(now, keys.heartbeat, ms < least ? 1000 : 2000), ...guarantee } : {},
    lower: {
      usual: only(short),
      reduces,
      exposes: (ms) => lasting('if the leader pauses for', 'pause', ms, 'expired'),
    },
    higher: { usual: !has('kill') && [3 * now(keys.heartbeat) || 0, 20_000], avoids: ['expired'] },
  })
  // A client that waits for a broker that hangs sees the new leader only after its request timeout.
  const requests = ['request.timeout.ms', ...otherRequestKeys].map((key) =>
    atMost(now, key, short < 10_000 ? 10_000 : 15_000),
  )
  const hangs = ['pause', 'black hole', 'isolate'].some(has)
  const together = sooner.options.flatMap((each) => (hangs ? Object.assign({}, each, ...requests) : []))
  // More requests time out then, and idempotence keeps their retries from becoming duplicates.
  const idempotent = together.map((each) => ({ ...each, 'enable.idempotence': 'true' }))
  const fewerCopies = minIsr > 2 ? [...new Set([Math.max(2, Math.min(minIsr, replicas) - 1), 2])] : []
  return [
    {
      options: [...(now('retries') < INT_MAX || now('acks') >= 0 ? [{ ...durable, ...retried }] : []), durable],
      range: [...(now('acks') >= 0 ? [{ ...durable, ...retried, ...inFlight }] : []), durable],
      avoids: ['lost'],
      mayFail: true,
      exposes: () => lasting('if a follower pauses for', 'pause', 5000, 'outage', 1),
    },
    { ...largerQuorumOf(scenario), avoids, reduces, isDesign: true },
    { ...racksOf(scenario, now), avoids, reduces: [...reduces, 'readGap'], isDesign: true },
    ...designsOf(scenario, minIsr).map((design) => ({ ...design, avoids, reduces, isDesign: true as const })),
    {
      // Only the Java producer can reconnect before it asks for metadata.
      options: usesLibrdkafka(variants[0], 'producer')
        ? []
        : [atLeast(now, 'reconnect.backoff.ms', backoffAfterMetadata(now('retry.backoff.ms')))],
      range: [],
      avoids,
      reduces,
      onlyIfCause: true,
    },
    later,
    sooner,
    ...adjustable(now, keys.lagTime, {
      safe: [LEAST_LAG_MS, Infinity],
      lower: { usual: has('cut replication') && only(10_000), avoids, reduces },
    }),
    {
      options: switchValue(variants[0], 'shrinkReleasesWrites') ? [] : [{ kafka: '3.1' }],
      fixes: 'shrinkReleasesWrites',
      isDesign: true,
      ...(has('cut replication') && { reduces }),
      noteFor: () => 'From this release on, removing a lagging follower releases waiting writes (KAFKA-13091).',
    },
    ...clientRemedies(scenario, now),
    { ...sooner, options: [...idempotent, ...together], range: [] },
    {
      // A minimum that the brokers set is also that of the offsets topic.
      options: fewerCopies.map((count) => ({ [keys.minIsr]: count, ...atMost(now, keys.offsetsMinIsr, count) })),
      avoids,
      reduces,
      givesUp: `An acknowledged record can then have fewer than ${minIsr} copies${replicas > now('zones') && now('zones') > 1 ? ', and all can be in 1 zone' : ''}.`,
    },
  ]
}

/** Returns the smallest quorum that survives the faults of the controllers, if this one can lose its majority. */
function largerQuorumOf(scenario: Scenario): Pick<Remedy, 'options' | 'range' | 'noteFor'> {
  const { controllers } = failoverOf(scenario)
  const failed = countFailedControllers(scenario)
  const needed = 2 * failed + 1
  // The usual designs have the quorum that survives one failure.
  const isTooSmall = failed > 1 && controllers < needed && modeOf(scenario.variants[0]) === 'KRaft'
  return {
    options: isTooSmall ? [{ controllers: needed }] : [],
    range: [],
    noteFor: () =>
      `No leader can move until a majority of the controllers is back, so bring them back first. A quorum of ${needed} keeps its majority when ${failed} controllers fail.`,
  }
}

/** Returns how many different controllers the faults hit, also together with their brokers. */
function countFailedControllers(scenario: Scenario): number {
  const { faults, nodes } = scenario.world
  const { outages = [], combined = 0 } = controllersOf(failoverOf(scenario), faults, nodes.length) ?? {}
  const ofCombinedNodes = brokerFaultsOf(scenario).filter(({ on, node }) => on && node < combined)
  return new Set([...outages.map(({ controller }) => controller), ...ofCombinedNodes.map(({ node }) => node)]).size
}

/** Returns the change that spreads the replicas across the zones, if the brokers have no racks. */
function racksOf(scenario: Scenario, now: Present): Pick<Remedy, 'options' | 'movesReplicas'> {
  const { placement, zones } = failoverOf(scenario)
  const options = placement === 'kafka without racks' && zones > 1 ? [WITH_RACKS] : []
  const zone = failingZoneWithoutRacks(scenario, 0)
  if (!zone) return { options }
  const lacksReplicas = (replicas: number, minIsr: number): boolean =>
    doRacksMatter(scenario, replicas) && replicas - zone.brokers.length < minIsr
  const isNeeded =
    lacksReplicas(now('replicas'), now(keys.minIsr)) ||
    (hasConsumers(scenario) && lacksReplicas(now(keys.offsetsReplicas), now(keys.offsetsMinIsr)))
  return isNeeded ? { options, movesReplicas: true } : { options }
}

/** Without a requirement, only the designs are offered that need no further broker. */
function designsOf(scenario: Scenario, minIsr: number): Pick<Remedy, 'options' | 'range'>[] {
  const { zones, replicas, placement, restartWaitsFor, controllers } = failoverOf(scenario)
  const brokers = scenario.world.nodes.length
  // With 2 more replicas than writes need, a broker can fail while another is down.
  const spare = faultsOf(scenario).length > 1 ? minIsr + 2 : 0
  const usual = [
    restartWaitsFor === 'port' && { restartWaitsFor: 'ISR' },
    controllers < 3 && !tooShortQuorumTimeoutOf(scenario, 0) && { controllers: 3 },
    zones === 2 && brokers > 2 && { zones: 3 },
    replicas < 3 && brokers > 2 && { replicas: 3 },
    replicas >= 3 && spare > replicas && spare <= brokers && { replicas: spare },
  ].flatMap((values): RemedyValues[] => (values ? [values] : []))
  // Each zone has a third of the brokers and 1 replica, and writes need 2 of those.
  const balanced = {
    nodes: 3 * Math.ceil(brokers / 3),
    ...(placement === 'kafka without racks' && zones > 1 && WITH_RACKS),
    ...Object.assign({}, ...usual),
    replicas: 3,
    ...(zones > 1 && { zones: 3 }),
    [keys.minIsr]: 2,
  }
  return [...usual.map((values) => ({ options: [values] })), { options: [], range: [balanced] }]
}
