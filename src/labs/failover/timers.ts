// The timers of a failover: those of the cluster, the producer and the consumers.

import { memoize } from '../../base/core/memoize.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { type DeclaredTimer, type Outline, withOutline } from '../../base/core/timerOutline.ts'
import { type Timer, type TimerAbsence, termOf } from '../../base/core/timers.ts'
import { consumerKey } from '../../base/kafka/settings/consumerKeys.ts'
import { termsOf, type WithClients } from '../../base/kafka/vocabulary.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { keys, REQUEST_KEY, SETUP_KEY, sessionKeyOf } from '../../simulation/cluster/input/settingKeys.ts'
import type { FailoverInput, GroupInput } from '../../simulation/cluster/input/world.ts'
import { JITTER } from '../shared/client/timers/periodList.ts'
import { clientOutline, clientTimers } from '../shared/client/timers/timers.ts'
import { groupOutline, groupTimers } from '../shared/group/timers.ts'
import { compileWithGroup } from './consumers/compile.ts'
import { requestTimerIds, requestTimers } from './consumers/librdkafkaTimers.ts'
import { compile } from './scenario/compile.ts'
import { reductionOf } from './scenario/reduction.ts'
import { hasConsumers } from './scenario/types.ts'

export type FailoverTimerId =
  | 'broker-session'
  | 'replica-lag'
  | 'quorum-fetch'
  | 'registration'
  | 'broker-heartbeat'
  | 'controlled-shutdown'
  | 'fetch-backoff'
  | 'consumer-request'
  | 'consumer-setup'
  | 'offsets-write'

const outlineOf = (isKRaft: boolean): Outline => ({
  [isKRaft ? 'Controller' : 'ZooKeeper']: ['broker-session', 'quorum-fetch'],
  Broker: ['broker-heartbeat', 'registration', 'controlled-shutdown'],
  'Leader and followers': ['replica-lag', 'fetch-backoff'],
  ...clientOutline,
  Consumer: [...groupOutline.Consumer, 'consumer-request', ...requestTimerIds, 'consumer-setup'],
  Coordinator: [...groupOutline.Coordinator, 'offsets-write'],
})

const timer = (
  id: FailoverTimerId,
  name: string,
  runBy: string,
  input: string | undefined,
  absence?: TimerAbsence,
): DeclaredTimer => ({
  id,
  name,
  runBy,
  owner: 'setting',
  input,
  absence,
})

const nodeTimer = (...values: Parameters<typeof timer>): DeclaredTimer => ({ ...timer(...values), isPerNode: true })

/** By variant. */
export const failoverTimers = memoize((scenario: Scenario): Timer[][] => {
  const cheapest = reductionOf(scenario)?.scenario ?? scenario
  const inputs = scenario.variants.map((_, variant) =>
    (hasConsumers(scenario) ? compileWithGroup : compile)(cheapest, variant),
  )
  const ofRequests = inputs.map(({ group }) => (group ? requestTimers(group) : []))
  return inputs.map((input, variant) =>
    timersOf(
      input,
      scenario.variants[variant],
      clientTimers(scenario, variant),
      withAbsent(ofRequests[variant], ofRequests.flat()),
    ),
  )
})

/** All variants have the same ids, so one whose client lacks a timer of another has it as absent. */
const withAbsent = (own: readonly DeclaredTimer[], all: readonly DeclaredTimer[]): DeclaredTimer[] =>
  requestTimerIds.flatMap((id) => {
    const other = all.find((each) => each.id === id)
    const absent: DeclaredTimer | undefined = other && {
      ...other,
      input: undefined,
      formula: undefined,
      absence: 'not in this client',
    }
    return own.find((each) => each.id === id) ?? absent ?? []
  })

function timersOf(
  input: FailoverInput,
  of: WithClients,
  [request, delivery, ...ofProducer]: readonly Timer[],
  ofRequests: readonly DeclaredTimer[],
): Timer[] {
  const { behavior, election, group } = input
  const { decidedBy, ownSession } = input.heartbeatTimeout
  const isKRaft = behavior.mode === 'KRaft'
  const onlyKRaft = isKRaft ? undefined : 'not with ZooKeeper'
  const timers: DeclaredTimer[] = [
    {
      ...timer('broker-session', 'Broker session', isKRaft ? 'controller' : 'ZooKeeper', sessionKeyOf(behavior)),
      term: isKRaft ? 'broker session timeout' : 'ZooKeeper session timeout',
      formula: isKRaft ? undefined : sessionLimitOf(input),
    },
    group ? { ...request, term: `producer ${termOf(request)}` } : request,
    { ...delivery, limits: ['outage'] },
    ...(group ? consumerTimers(group, of, input.jitter) : []),
    ...ofRequests,
    nodeTimer('replica-lag', 'Replica lag time', 'leader', keys.lagTime),
    {
      ...timer('quorum-fetch', 'Fetch timeout', 'controllers', election.decidedBy, onlyKRaft),
      term: 'controller fetch timeout',
    },
    {
      ...nodeTimer('registration', 'Registration', 'broker', keys.registration, onlyKRaft),
      term: 'registration timeout',
    },
    {
      ...nodeTimer('broker-heartbeat', 'Heartbeat timeout', 'broker', decidedBy, onlyKRaft),
      withoutWait: 'the controller responds at once',
      whenKilled: 'heartbeats stop',
      formula: decidedBy && decidedBy !== keys.heartbeat ? `0.5 × ${formatPreciseDuration(ownSession)}` : undefined,
    },
    nodeTimer('controlled-shutdown', 'Shutdown timeout', 'broker', undefined, onlyKRaft),
    { ...nodeTimer('fetch-backoff', 'Replica fetch backoff', 'follower', keys.fetchBackoff), isInterval: true },
    ...ofProducer.map((each) => (each.id === 'max-block' ? { ...each, limits: ['blocked'] } : each)),
  ]
  return withOutline(timers, outlineOf(isKRaft))
}

/** ZooKeeper limits a session to between 2 and 20 ticks. This is the formula of a session that is at one of these limits. */
function sessionLimitOf({ config }: FailoverInput): string | undefined {
  const ticks = config.sessionTimeout / config.sessionCheckInterval
  return ticks === 2 || ticks === 20 ? `${ticks} × tickTime` : undefined
}

function consumerTimers(
  { world, clients: [{ config }] }: GroupInput,
  of: WithClients,
  hasJitter: boolean,
): DeclaredTimer[] {
  const { requestTimeout } = termsOf(of, 'consumers')
  const jitter = hasJitter && config.setupTimeoutMax > config.setupTimeout ? JITTER : undefined
  const absence = Number.isFinite(config.setupTimeout) ? undefined : 'not in this release'
  return [
    {
      ...nodeTimer('consumer-request', capitalize(requestTimeout), 'consumer', REQUEST_KEY),
      term: `consumer ${requestTimeout}`,
      termOnNode: requestTimeout,
    },
    ...groupTimers(world).map((each) => ({ ...each, input: each.input && consumerKey(each.input) })),
    {
      ...nodeTimer('consumer-setup', 'Setup timeout', 'consumer', SETUP_KEY, absence),
      term: 'consumer setup timeout',
      termOnNode: 'setup timeout',
      jitter,
    },
    timer('offsets-write', 'Offsets write timeout', 'coordinator', 'offsets.commit.timeout.ms'),
  ]
}
