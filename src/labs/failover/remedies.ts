// Lists the changes that an operator can make against a failover's problems. Each is a remedy. For example, a shorter
// broker session can reduce the time for which writes stop. This file only proposes, and runs decide what is offered.
// Times are in ms.

import {
  adjustable,
  atLeast,
  atMost,
  only,
  type Present,
  type Remedy,
  type RemedyValues,
} from '../../analysis/results/remedy.ts'
import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import { INT_MAX } from '../../base/kafka/settings/numberLimits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { switchValue } from '../../base/scenario/switches.ts'
import { blocksHeartbeats } from '../../simulation/cluster/input/faultEffects.ts'
import { keys, sessionKeyOf } from '../../simulation/cluster/input/settingKeys.ts'
import { IN_FLIGHT } from '../shared/client/commonRemedies.ts'
import { clientRemedies } from '../shared/client/remedies.ts'
import { modeOf } from './behavior/releases.ts'
import { listDesignRemedies } from './designRemedies.ts'
import { backoffAfterMetadata } from './results/reconnectRace.ts'
import { brokerFaultsOf } from './scenario/zones.ts'

/** Returns the shortest safe session for the key of KRaft or of ZooKeeper. With its heartbeat, it outlasts a pause of 3 s. */
export const leastSessionOf = (key: string): number => (key === keys.session ? 5000 : 8000)

/** The shortest safe replica.lag.time.max.ms. */
export const LEAST_LAG_MS = 5000

/** Returns the remedies for a scenario. `otherRequestKeys` are the request timeouts of clients other than the producer. */
export function remedies(scenario: Scenario, now: Present, otherRequestKeys: readonly string[] = []): Remedy[] {
  const session = chooseSessionLengths(scenario, now)
  const [shorterSession, longerSession] = adjustSession(scenario, now, session)
  return [
    makeWritesDurable(scenario, now),
    ...listDesignRemedies(scenario, now),
    lengthenReconnectBackoff(scenario, now),
    longerSession,
    shorterSession,
    ...shortenLagTime(scenario, now),
    upgradeForLaggingFollower(scenario),
    ...clientRemedies(scenario, now),
    // The shorter session is proposed a second time, together with shorter request timeouts.
    {
      ...shorterSession,
      options: addShorterRequestTimeouts(shorterSession.options, scenario, now, session, otherRequestKeys),
      range: [],
    },
    lowerMinIsr(now),
  ]
}

function hasFault(scenario: Scenario, faultKind: string): boolean {
  return brokerFaultsOf(scenario).some(({ on, kind }) => on && kind === faultKind)
}

/** Returns whether acks is 0 or 1, so that a write can succeed before any follower has it. */
const skipsFollowers = (now: Present): boolean => now('acks') >= 0

/** Returns the settings with which a new leader has all acknowledged records. */
function listDurableSettings(now: Present): RemedyValues {
  const minIsr = now('replicas') > 2 ? 2 : 1
  return { acks: 'all', [keys.unclean]: 'false', ...atLeast(now, keys.minIsr, minIsr) }
}

/** Idempotence allows no more requests in flight. */
const MAX_IDEMPOTENT_IN_FLIGHT = 5

/** Proposes acks=all with the settings that go with it, so that no acknowledged record is lost. */
function makeWritesDurable({ variants }: Scenario, now: Present): Remedy {
  const durable = listDurableSettings(now)
  // With acks=all, more writes get an error, so the producer has to retry them without duplicates.
  const durableWithRetries = { ...durable, retries: INT_MAX, 'enable.idempotence': 'true' }
  // Idempotence limits the requests in flight. That only needs a change if the user has set them: librdkafka lowers its
  // default by itself, and Java's default is low enough.
  const setsInFlight = variants[0].config.cluster?.[IN_FLIGHT] !== undefined
  const inFlightLimit = setsInFlight ? atMost(now, IN_FLIGHT, MAX_IDEMPOTENT_IN_FLIGHT) : {}
  const needsRetries = now('retries') < INT_MAX || skipsFollowers(now)
  return {
    options: needsRetries ? [durableWithRetries, durable] : [durable],
    range: skipsFollowers(now) ? [{ ...durableWithRetries, ...inFlightLimit }, durable] : [durable],
    avoids: ['lost'],
    // This change is still offered if a write then fails that would otherwise have been lost.
    mayFail: true,
  }
}

/** Only the Java producer can reconnect to the old leader before it asks for metadata. A longer backoff prevents that. */
function lengthenReconnectBackoff({ variants }: Scenario, now: Present): Remedy {
  const longerBackoff = atLeast(now, 'reconnect.backoff.ms', backoffAfterMetadata(now('retry.backoff.ms')))
  return {
    options: usesLibrdkafka(variants[0], 'producer') ? [] : [longerBackoff],
    range: [],
    avoids: ['failed'],
    reduces: ['outage'],
    // It is only tried if other runs have shown that this backoff is a cause of the problem.
    onlyIfCause: true,
  }
}

type SessionLengths = {
  /** The key of KRaft or of ZooKeeper. */
  readonly key: string
  readonly defaultMs: number
  /** The usual value for a session that is shorter than the default. */
  readonly shortMs: number
  /** The one of those two that is offered as a shorter session. */
  readonly proposedMs: number
}

function chooseSessionLengths({ variants }: Scenario, now: Present): SessionLengths {
  const key = sessionKeyOf({ mode: modeOf(variants[0]) })
  const isKRaft = key === keys.session
  const defaultMs = isKRaft ? 9000 : 18_000
  const shortMs = isKRaft ? 6000 : 10_000
  const isFarAboveDefault = now(key) > 1.5 * defaultMs
  return { key, defaultMs, shortMs, proposedMs: isFarAboveDefault ? defaultMs : shortMs }
}

/** The longest session that is offered without a requirement. */
const LONG_SESSION_MS = 20_000

/** Returns two remedies. A shorter session detects a failure sooner, and a longer one outlasts a pause. */
function adjustSession(scenario: Scenario, now: Present, session: SessionLengths): Remedy[] {
  const { key, defaultMs, shortMs, proposedMs } = session
  // A leader that is replaced during a pause loses the records that it acknowledged on its own.
  const durability = skipsFollowers(now) ? listDurableSettings(now) : {}
  // ZooKeeper has no setting for the heartbeat. The product is NaN there, and becomes 0.
  const threeHeartbeatsMs = 3 * now(keys.heartbeat) || 0
  // `adjustable` makes one remedy of the `steps` below the present value (`lower`), and one of those above it
  // (`higher`). The steps within `usual` become its `options`, and those within `safe` its `range`. Both are
  // `[least, most]`, `only(x)` is `[x, x]`, and `false` means no options. `needs` adds the settings that must go with a
  // value.
  return adjustable(now, key, {
    safe: [leastSessionOf(key), Math.max(LONG_SESSION_MS, now(key))],
    steps: [5000, 6000, 8000, defaultMs, 10_000, 15_000, 20_000, 30_000].sort((a, b) => a - b),
    needs(sessionMs) {
      const heartbeatMs = sessionMs < shortMs ? 1000 : 2000
      return sessionMs < now(key) ? { ...atMost(now, keys.heartbeat, heartbeatMs), ...durability } : {}
    },
    lower: {
      usual: only(proposedMs),
      reduces: ['outage'],
    },
    higher: {
      // A longer session would only delay the replacement of a killed broker.
      usual: hasFault(scenario, 'kill') ? false : [threeHeartbeatsMs, LONG_SESSION_MS],
      avoids: ['expired'],
    },
  })
}

/**
 * A client that waits for a broker that hangs sees the new leader only after its request timeout. So this returns the
 * options of a shorter session together with shorter request timeouts. There are none if no broker hangs.
 */
function addShorterRequestTimeouts(
  sessionOptions: readonly RemedyValues[],
  scenario: Scenario,
  now: Present,
  { proposedMs: sessionMs }: SessionLengths,
  otherRequestKeys: readonly string[],
): RemedyValues[] {
  const brokerHangs = brokerFaultsOf(scenario).some(({ on, kind }) => on && blocksHeartbeats(kind))
  if (!brokerHangs) return []
  const requestTimeoutMs = sessionMs < 10_000 ? 10_000 : 15_000
  const requestTimeouts: RemedyValues = {}
  for (const key of ['request.timeout.ms', ...otherRequestKeys])
    Object.assign(requestTimeouts, atMost(now, key, requestTimeoutMs))

  const options = sessionOptions.map((option) => ({ ...option, ...requestTimeouts }))
  // More requests time out then, and idempotence keeps their retries from becoming duplicates.
  const idempotentOptions = options.map((option) => ({ ...option, 'enable.idempotence': 'true' }))
  return [...idempotentOptions, ...options]
}

/** With a shorter lag time, the leader removes a stalled follower from the ISR sooner. */
function shortenLagTime(scenario: Scenario, now: Present): Remedy[] {
  // 10 s is offered as an option only if a fault stalls a follower. A search can always lower the value.
  const usual = hasFault(scenario, 'cut replication') ? only(10_000) : false
  return adjustable(now, keys.lagTime, {
    safe: [LEAST_LAG_MS, Infinity],
    lower: { usual, avoids: ['failed'], reduces: ['outage'] },
  })
}

/** Proposes Kafka 3.1 for a release in which writes keep waiting after a lagging follower has left the ISR. */
function upgradeForLaggingFollower(scenario: Scenario): Remedy {
  const hasFix = switchValue(scenario.variants[0], 'shrinkReleasesWrites')
  const upgrade: Remedy = {
    options: hasFix ? [] : [{ kafka: '3.1' }],
    // `fixes` names the switch that the upgrade turns on, and `isDesign` marks a change that no configuration file can
    // make.
    fixes: 'shrinkReleasesWrites',
    isDesign: true,
    noteFor: () =>
      'From this release on, the leader acknowledges waiting writes as soon as it removes a lagging follower (KAFKA-13091).',
  }
  return hasFault(scenario, 'cut replication') ? { ...upgrade, reduces: ['outage'] } : upgrade
}

/** A lower min.insync.replicas lets writes go on with fewer replicas. It is never lowered below 2. */
function lowerMinIsr(now: Present): Remedy {
  const minIsr = now(keys.minIsr)
  const replicas = now('replicas')
  const zones = now('zones')
  const oneLess = Math.max(2, Math.min(minIsr, replicas) - 1)
  const lowerValues = minIsr > 2 ? [...new Set([oneLess, 2])] : []
  const hasSeveralReplicasInZone = zones > 1 && replicas > zones
  return {
    // A minimum that the brokers set is also that of the offsets topic.
    options: lowerValues.map((count) => ({ [keys.minIsr]: count, ...atMost(now, keys.offsetsMinIsr, count) })),
    avoids: ['failed'],
    reduces: ['outage'],
    // `givesUp` names the guarantee that the change weakens. Such a remedy is tried last.
    givesUp: hasSeveralReplicasInZone
      ? `An acknowledged record can then have fewer than ${minIsr} copies, and all of them can be in one zone.`
      : `An acknowledged record can then have fewer than ${minIsr} copies.`,
  }
}
