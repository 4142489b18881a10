import {
  adjustable,
  atMost,
  lasting,
  MARGIN,
  only,
  type Present,
  type Remedy,
  ROUND_COUNTS,
  roundTimeUpTo,
} from '../../../analysis/results/remedy.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import { BLOCKING_CALL } from './explain/suspects.ts'
import { checkBatches, recordsThatFit } from './scenario/batches.ts'
// What an operator can set for a consumer group, in any lab. The formulas for batches give the safe values.

/** The names that differ by lab: the ids of measures, and the kind of fault that pauses a consumer. */
export type GroupNames = {
  readonly removals: readonly string[]
  readonly unread: readonly string[]
  readonly processedTwice: string
  readonly pause: string
}

/** A rebalance waits for the batches in progress, so long ones are tried shorter. */
const LONG_BATCH_MS = 5000
const SHORT_BATCH_MS = 2000
/** The default before Kafka 3.0. It outlasts a pause of a few seconds. */
export const LEAST_SESSION_MS = 10_000
export const LEAST_POLL_INTERVAL_MS = 20_000
/** A poll interval is at least this many full batches, because a real batch can be much slower than usual. */
export const BATCHES_PER_INTERVAL = 4

/** `world` has the batches of a real consumer. `isDisturbed` says whether something else than its faults can delay a heartbeat. */
export function consumerRemedies(world: GroupWorld, now: Present, names: GroupNames, isDisturbed = false): Remedy[] {
  const { faults, config, timePerRecord } = world
  const { needed, neededSession, verdict, fullBatch } = checkBatches(world)
  const { sessionTimeout: session, heartbeatInterval: heartbeat } = keys
  const { removals: avoids, unread: reduces } = names
  const has = (kinds: RegExp, ends: boolean): boolean =>
    faults.some(({ kind, until }) => kinds.test(kind) && Number.isFinite(until) === ends)
  const isSlow = verdict !== 'enough'
  const restarts = has(/crash|close/, true)
  // A consumer that has ended its own session waits for its old member, like one that has restarted.
  const leavesOldMember = world.behavior.endsOwnSession === true && (isDisturbed || has(/pause|cut/, true))
  const isStatic = world.consumers[0].instance !== undefined
  const outlasts =
    isSlow || isDisturbed || has(/pause|cut|move|slow link/, true) || (restarts && isStatic) || faults.length === 0
  const isGone =
    restarts ||
    has(/crash|close|pause|cut/, false) ||
    faults.some(({ kind, at, until }) => /pause|cut/.test(kind) && until - at > config.sessionTimeout)
  const outlastsSession = faults.some(({ kind, at, until }) => kind === 'close' && until - at > config.sessionTimeout)
  const isStuck = faults.some(({ kind, at, until }) => kind === 'slow batch' && until - at > config.maxPollInterval)
  const recordsFor = (ms: number): number => ROUND_COUNTS.findLast((count) => count * timePerRecord <= ms) ?? 1
  // The brokers of the consumer protocol allow no heartbeat below their default.
  const usualHeartbeat = config.protocol === 'consumer' ? 5000 : 3000
  const fitting = Math.max(1, recordsThatFit(world))
  const [fewerRecords] = adjustable(now, keys.maxPollRecords, {
    safe: [Math.min(recordsFor(SHORT_BATCH_MS), fitting), fitting],
    steps: ROUND_COUNTS,
    lower: { usual: isSlow && [fitting / 4, fitting], avoids, reduces: [...avoids, ...reduces] },
  })
  return [
    fewerRecords,
    ...adjustable(now, keys.maxPollInterval, {
      safe: [
        Math.max(LEAST_POLL_INTERVAL_MS, 2 * BATCHES_PER_INTERVAL * timePerRecord),
        isSlow ? Math.max(2 * needed, now(keys.maxPollInterval)) : now(keys.maxPollInterval),
      ],
      needs: (ms) =>
        ms < now(keys.maxPollInterval) && BATCHES_PER_INTERVAL * fullBatch > ms
          ? atMost(now, keys.maxPollRecords, recordsFor(ms / BATCHES_PER_INTERVAL))
          : {},
      lower: {
        // A rebalance of the consumer protocol can take 4 batches, so only a search shortens its interval.
        usual: isStuck && config.protocol !== 'consumer' && 2 * fullBatch < 120_000 && only(120_000),
        reduces,
        exposes: (ms) => lasting('if a batch takes', 'slow batch', ms + 10_000, avoids[0]),
        noteFor: () => BLOCKING_CALL,
      },
      higher: { usual: isSlow && [needed, 2.5 * needed], avoids },
    }),
    { options: isSlow ? [{ kafka: '0.10.1' }] : [], avoids, isDesign: true },
    ...adjustable(now, heartbeat, { safe: [1000, 3000], lower: { usual: only(3000), avoids, reduces } }),
    {
      options: restarts || leavesOldMember ? [{ [keys.instanceId]: 'per-consumer' }] : [],
      range: [{ [keys.instanceId]: 'per-consumer' }],
      avoids: ['rebalances'],
      avoidsOrdinary: true,
      reduces,
      exposes: () => lasting('if a consumer closes for', 'close', 120_000, 'unread'),
    },
    {
      // A static member that is down for longer than its session saves no rebalance, and only delays it.
      options: isStatic && outlastsSession ? [{ [keys.instanceId]: 'none' }] : [],
      range: [],
      avoids,
      reduces,
      noteFor: () =>
        'A consumer without an ID leaves the group when it closes, so even a short restart causes rebalances.',
    },
    ...adjustable(now, session, {
      safe: [Math.max(LEAST_SESSION_MS, MARGIN * neededSession), 180_000],
      // Kafka's documentation asks for at least 3 heartbeats in a session.
      needs: (ms) => (ms < now(session) ? atMost(now, heartbeat, Math.min(usualHeartbeat, roundTimeUpTo(ms / 3))) : {}),
      lower: {
        usual:
          (isGone || leavesOldMember) &&
          only(now(session) > 60_000 ? 45_000 : now(session) > 30_000 ? 20_000 : LEAST_SESSION_MS),
        reduces,
        exposes: (ms) => lasting('if a consumer pauses for', names.pause, ms, avoids[0]),
      },
      higher: { usual: outlasts && [3 * now(heartbeat), 180_000], avoids },
    }),
    { options: fullBatch >= LONG_BATCH_MS ? (fewerRecords.range ?? []).slice(-1) : [], range: [], reduces },
    {
      options: config.protocol === 'eager' ? [{ [keys.assignor]: 'CooperativeStickyAssignor' }] : [],
      reduces: ['stopped'],
    },
    ...adjustable(now, keys.autoCommitInterval, {
      safe: [500, 5000],
      lower: { usual: isGone && only(1000), reduces: [names.processedTwice] },
    }),
    {
      options: config.autoCommitInterval === Infinity ? [{ [keys.autoCommitInterval]: 5000 }] : [],
      reduces: [names.processedTwice],
    },
    { options: config.commitsUnfinished ? [{ [OFFSET_STORE_KEY]: 'false' }] : [], avoids: ['skipped'] },
  ]
}
