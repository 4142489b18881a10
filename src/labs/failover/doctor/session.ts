// Checks how long writes stop when the leader of a partition is killed. Times are in ms.

import type {
  AllReadings,
  Check,
  CheckRunner,
  Configuration,
  FindingSeverity,
  SettingChange,
  Setup,
} from '../../../analysis/doctor/check.ts'
import {
  brokersInRun,
  canReplaceController,
  hasOneBroker,
  hasOneVoter,
  mayHaveRole,
  USUAL_NODES,
} from '../../../analysis/doctor/cluster.ts'
import { evidenceOf, settingIn } from '../../../analysis/doctor/sentences.ts'
import { changeTo, runTrial } from '../../../analysis/doctor/trial.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { RichText } from '../../../base/core/text/richText.ts'
import { numberIn } from '../../../base/kafka/verdicts/verdict.ts'
import { nextTick } from '../../../simulation/cluster/input/phases.ts'
import { keys, sessionKeyOf } from '../../../simulation/cluster/input/settingKeys.ts'
import type { ClusterConfig, Phases } from '../../../simulation/cluster/input/world.ts'
import { defaultFailover } from '../scenario/types.ts'
import { describeOwnSession, examineOwnSession, releaseWithOwnSession } from './ownSession.ts'
import {
  type CheckedCluster,
  clusterSetup,
  describeFailed,
  describeNoSpareReplica,
  faultsOfRow,
  formatOutage,
  LONGEST_RUN,
  NOT_SIMULATED,
  producerOf,
  timersIn,
  WARM_UP,
} from './setup.ts'
import { describeOtherRole, inForce, modeIn, otherReader, reads, timerKeys, timersInForce } from './timers.ts'

/** The default of request.timeout.ms. With default sessions, writes resume well within it. */
const NOTABLE_ABOVE = 30_000
/** Time for the election and the producer's backoffs. */
const RECOVERY = 15_000

/** A sentence to append if the server may have both roles. The time of the election follows from the file's timeouts. */
async function describeActiveController(config: Configuration, setup: Setup, run: CheckRunner): Promise<string> {
  if (modeIn(config) !== 'KRaft' || !mayHaveRole(config, 'broker') || !mayHaveRole(config, 'controller')) return ''
  if (hasOneVoter(config)) return ' If it is also the only controller, they stop until it is back.'
  if (!canReplaceController(config)) return ' If it is also one of the two controllers, they stop until it is back.'
  // Each controller of the run is a broker too.
  if (brokersInRun(config) < USUAL_NODES) return ''
  const world = { ...setup.world, workload: { ...setup.world.workload, combinedNodes: true } }
  const election = numberIn(config, keys.quorumFetch) + 2 * numberIn(config, keys.quorumElection)
  const until = Math.min(Number(setup.until) + election, LONGEST_RUN)
  const ofQuorum = Object.entries(config.given).filter(
    ([key]) => key === keys.quorumFetch || key === keys.quorumElection,
  )
  const settings: Setup['settings'] = (each) => ({ ...setup.settings?.(each), ...Object.fromEntries(ofQuorum) })
  const result = await runTrial(config, run, { ...setup, world, until, settings, candidates: [] })
  return ` If it is also the active controller, the session starts again after an election${result ? `, and they stop for ${formatOutage(result.before)}` : ''}.`
}

/** The worst moment is right after a heartbeat. The run also has time for a session of `usual` ms. */
function leaderKilled(cluster: CheckedCluster, timers: ClusterConfig & Phases, usual = 0): Setup {
  const at = nextTick(WARM_UP, timers.heartbeat, timers.heartbeatInterval) + 1
  const lasts = at + Math.max(timers.sessionTimeout + timers.sessionCheckInterval, usual) + RECOVERY
  return clusterSetup(cluster, 'The leader is killed', lasts, faultsOfRow('broker-crashes', at))
}

/** The time without a leader, with the timers of `broker`, in the release `kafka`. Undefined if there is no such run. */
export async function measureFailover(
  broker: Configuration,
  kafka: string,
  run: CheckRunner,
): Promise<number | undefined> {
  const settings = Object.fromEntries(timerKeys(broker).map((key) => [key, String(numberIn(inForce(broker), key))]))
  const cluster: CheckedCluster = { config: { ...broker, kafka }, settings: () => settings }
  const timers = whyNoRun(broker) ? undefined : timersIn(cluster)
  const result = timers && (await runTrial(cluster.config, run, { ...leaderKilled(cluster, timers), candidates: [] }))
  return result?.before.leaderless.value
}

export const sessionCheck: Check = {
  id: 'broker-session',
  title: 'Broker session and failover',
  problem: 'Writes stop for a long time after a leader is killed',
  rule: 'A killed broker keeps its leaders until its session ends. With KRaft, the controller’s broker.session.timeout.ms sets the session. From 3.3.2 to 3.9.1 and in 4.0.0, half of the broker’s own value is the timeout of a heartbeat. ZooKeeper limits zookeeper.session.timeout.ms to between 2 and 20 ticks. In the run, the leader is killed right after a heartbeat.',
  source: 'BrokerHeartbeatManager.hasValidSession; ZooKeeperServer.processConnectRequest',
  components: ['broker'],
  async examine(config, run) {
    const given = timerKeys(config).filter((each) => each in config.given)
    if (given.length === 0) return undefined
    const key = sessionKeyOf({ mode: modeIn(config) })
    const ignored = given.find((each) => !reads(config, each))
    const isMisleading = ignored !== undefined && numberIn(config, ignored) !== numberIn(inForce(config), ignored)
    const about = [...new Set([ignored ?? key, ...given])]
    const isOwn = ignored === keys.session && releaseWithOwnSession(config) !== undefined
    const own =
      isOwn && canReplaceController(config) && !whyNoRun(config) ? await examineOwnSession(config, run) : undefined
    if (own && own.severity !== 'fine') return own
    const ofIgnored =
      own?.sentence ?? (isOwn ? describeOwnSession(config) : ignored ? describeIgnored(config, ignored) : [])
    const withoutEffect = isOwn
      ? 'A broker’s own value does not set its session'
      : `${ignored} has no effect on this server`
    const noFix = `Set ${ignored} on the ${ignored === keys.session ? 'controllers' : 'brokers'}.`

    const producer = producerOf(config)
    const cluster: CheckedCluster = { config, settings: (each) => ({ ...producer.given, ...timersInForce(each) }) }
    const timers = timersIn(cluster)
    const noRun = whyNoRun(config)
    if (noRun || !timers)
      return isMisleading
        ? {
            severity: 'notable',
            problem: withoutEffect,
            keys: about,
            sentence: ofIgnored,
            noRun: noRun ?? NOT_SIMULATED,
            noFix,
          }
        : undefined

    const { sessionTimeout } = timers
    const usual = numberIn({ ...config, given: {} }, key)
    const isLimited = sessionTimeout !== numberIn(inForce(config), key)
    const severityOf = ({ outage, failed }: AllReadings, each: Configuration): FindingSeverity => {
      if (!reads(each, key)) return 'fine'
      if (failed.value > 0) return numberIn(each, key) > usual ? 'risky' : 'notable'
      return outage.value > NOTABLE_ABOVE || (isLimited && each === config) ? 'notable' : 'fine'
    }
    const result = await runTrial(config, run, {
      ...leaderKilled(cluster, timers, usual),
      isGood: (writes, each) => severityOf(writes, each) === 'fine',
      candidates: isLimited || sessionTimeout > usual ? usualTimers(config, key, usual) : [],
    })
    if (!result) return undefined
    const severity = severityOf(result.before, config)
    return {
      severity: severity === 'fine' && isMisleading ? 'notable' : severity,
      problem:
        severity === 'fine'
          ? withoutEffect
          : isLimited
            ? 'ZooKeeper does not grant this session timeout'
            : result.before.failed.value > 0
              ? 'Records fail before a killed leader is replaced'
              : undefined,
      keys: about,
      sentence: [
        ...ofIgnored,
        ignored ? ' With ' : 'With ',
        settingIn(inForce(config), key),
        `, a killed leader stops writes for ${formatOutage(result.before)}.`,
        await describeActiveController(config, leaderKilled(cluster, timers), run),
        describeFailed(result.before, config),
        describeNoSpareReplica(config),
        isLimited
          ? ` ZooKeeper limits the session to between 2 and 20 ticks. With an assumed tickTime=${defaultFailover.tickTime}, it lasts ${formatDuration(sessionTimeout)}.`
          : '',
        ...describeOtherRole(config),
      ],
      ...evidenceOf(result, NOT_SIMULATED, (after) => `Writes stop for ${formatOutage(after)}.`),
      ...(isMisleading && !result.fix && { noFix }),
    }
  },
}

const describeIgnored = (config: Configuration, key: string): RichText => [
  settingIn(config, key),
  key === keys.session
    ? ' has no effect on fencing here, because this server has only the broker role. Only the controller’s value counts.'
    : ' has no effect on fencing here, because this server has only the controller role. Only the broker’s value counts.',
]

export function whyNoRun(config: Configuration): string | undefined {
  if (hasOneBroker(config)) return 'A single broker has no failover.'
  const timers = inForce(config)
  return modeIn(config) === 'KRaft' && numberIn(timers, keys.heartbeat) >= numberIn(timers, keys.session)
    ? 'With these timers, even healthy brokers can be fenced.'
    : undefined
}

/** The session must still cover 3 heartbeats. The values are explicit, because releases before 2.5 have other defaults. */
function usualTimers(config: Configuration, key: string, usual: number): SettingChange[][] {
  // A controller's own interval has no effect, but its brokers may have the same.
  const intervals = [config, otherReader(config, keys.heartbeat) ?? inForce(config)]
  const needed = key === keys.session ? 3 * Math.max(...intervals.map((each) => numberIn(each, keys.heartbeat))) : 0
  if (needed <= usual) return [[changeTo(key, usual)]]
  const both = [changeTo(key, usual), changeTo(keys.heartbeat, usual / 3)]
  return [[changeTo(key, needed)], ...(reads(config, keys.heartbeat) ? [both] : [])]
}
