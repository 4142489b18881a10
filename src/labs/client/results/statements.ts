// The words for how a setting, the kernel or a behavior acts in a client's run.

import type { Statement } from '../../../analysis/results/analysis.ts'
import type { LabModel } from '../../../analysis/results/labModel.ts'
import { type Share, sharesOf } from '../../../analysis/results/waits/wait.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { joinWithAnd, type TextPiece } from '../../../base/core/text/richText.ts'
import { rules } from '../../../base/core/trace/rules.ts'
import { type EventIndex, eventsOfKind, fieldOf, hasRule, ruleOf, type Trace } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { DNS_TTL_KEY } from '../../../base/kafka/dnsCache.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { CONNECT } from '../../../simulation/client/trace/events.ts'
import { OLD_ADDRESS_CACHED, UNBOUNDED_WAIT } from '../../../simulation/client/trace/rules.ts'
import { peerOf } from '../../shared/client/events/peers.ts'
import {
  formatSettingAsCode,
  maximumKeyOf,
  settingInForce,
  withMaximumKey,
} from '../../shared/client/events/settingValue.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { overtakenBy } from '../../shared/client/results/overtaking.ts'
import type { ConnectionPart } from '../../shared/client/results/waits.ts'
import {
  CONNECTS_IN_PARALLEL,
  describeMissingRebootstrap,
  describeNextAddress,
  describeOnlyAddress,
  describeOnlyTarget,
  describeRebootstrap,
} from '../explanations/brokerChoice.ts'
import { describeCachedAddress } from '../explanations/setbackSentences.ts'
import { describeMetadataLimit, describeMissingProducerId, NO_TIMEOUT } from '../explanations/timeouts.ts'
import { describeFirstBroker } from '../explanations/withoutTimeout.ts'
import { analyzeRun, type ConnectionAnalysis } from './analysis.ts'

const IDLE = 'connections.max.idle.ms'
const BACKOFF = 'reconnect.backoff.ms'
const RECOVERY = 'metadata.recovery.strategy'

export const statements: LabModel['statements'] = (trace, scenario, measure) => {
  const run = analyzeRun(trace, scenario, 0)
  const shares = sharesOf(measure === 'connected' ? [...run.parts, ...run.retryParts] : run.parts)
  const setting = (key: string) => settingInForce(scenario, 0, key)
  const isUnbounded = shares[0]?.rule === rules[UNBOUNDED_WAIT] || shares[0]?.rule.owner === 'client'
  const { send, attempts, onlyTarget, rebootstrapEvent } = run
  const found = [...aboutSlowCluster(scenario), ...aboutDnsCache(trace, scenario)]
  const value = (key: string): TextPiece => formatSettingAsCode(scenario, 0, key)
  if ((measure === 'blocked' || measure === 'queued') && send?.state === 'failed') {
    const sendKey = ruleOf(trace, send.event).setting ?? ''
    const slower = shares[0]?.rule.setting ?? ''
    const isConnecting = slower !== sendKey && slower.includes('setup')
    const attempt = isConnecting ? [' Meanwhile, an attempt to connect waits for ', value(slower), '.'] : []
    found.push({ suspects: [sendKey], text: [...describeMetadataLimit(trace, value(sendKey)), ...attempt] })
  }
  if (measure === 'producerId' && run.producerId?.at === undefined)
    found.push({
      suspects: ['enable.idempotence'],
      about: ['faults'],
      text: describeMissingProducerId(scenario),
    })
  if (measure === 'producerId' && run.producerId?.isLate)
    for (const key of ['request.timeout.ms', 'socket.connection.setup.timeout.ms'].filter(setting))
      found.push({
        suspects: [key],
        text: [
          'the producer has to ask a broker for its producer ID, and waits for an unreachable broker until ',
          value(key),
          ' expires',
        ],
      })
  if (measure === 'attempts')
    found.push({
      suspects: withMaximumKey(BACKOFF),
      about: ['faults'],
      text: ['the client tries again after each failed attempt (', value(BACKOFF), ')'],
    })
  found.push(...aboutAddresses(trace, scenario, attempts, rebootstrapEvent))
  if (onlyTarget !== undefined)
    found.push({ suspects: ['nodeChoice'], about: ['faults'], text: [describeOnlyTarget(onlyTarget)] })
  if (attempts.some(({ readyEvent }) => overtakenBy(trace, readyEvent).length > 0))
    found.push({
      suspects: [BACKOFF, 'retry.backoff.ms'],
      text: [CONNECTS_IN_PARALLEL, ' The time between attempts depends on ', value(BACKOFF), '.'],
    })
  if (connectsInParallel(run)) found.push({ suspects: ['nodeChoice'], text: [CONNECTS_IN_PARALLEL] })
  if (isUnbounded)
    found.push({
      suspects: [],
      about: ['faults', 'unbounded'],
      text: [
        attempts.at(-1)?.stalled ? 'The handshake stalls, and the client has no setup timeout for it.' : NO_TIMEOUT,
      ],
    })
  if (isUnbounded && attempts.at(-1)?.stalled && setting(IDLE))
    found.push({
      suspects: [IDLE],
      text: ['a stalled handshake never resumes, and in this release the client gives up only after ', value(IDLE)],
    })
  found.push(...aboutFirstBroker(trace))
  for (const wait of shares) {
    const key = setting(wait.rule.setting ?? '')?.key ?? wait.rule.setting
    if (wait.rule.owner === 'kernel' && (key === undefined || key === 'tcp_syn_linear_timeouts'))
      found.push({
        suspects: ['tcp_syn_retries'],
        text: ['the kernel keeps retrying the SYN, with growing pauses (', value('tcp_syn_retries'), ')'],
      })
    else if (key === undefined) continue
    else if (wait.rule.owner === 'kernel') found.push({ suspects: [key], text: describeKernelLimit(wait, value(key)) })
    else
      for (const each of withMaximumKey(key).filter((id) => id === key || setting(id)))
        found.push({
          suspects: [each, ...(wait.state === 'ended' && key.includes('setup') ? ['setupTimeout'] : [])],
          text: [
            ...describeClientLimit(wait, value(each)),
            ...(each === key && hasDoubled(wait, Number(setting(key)?.value))
              ? [' That timeout doubles after each failure.']
              : []),
          ],
        })
  }
  return [...found, ...aboutEndedAttempts(trace, scenario)]
}

/** How the client gets to other addresses than those that fail. `rebootstrapEvent` is -1 without a rebootstrap. */
export function aboutAddresses(
  trace: Trace,
  scenario: Scenario,
  attempts: readonly ConnectionAttempt[],
  rebootstrapEvent: EventIndex,
): Statement[] {
  const { nodes } = scenario.world
  const found: Statement[] = []
  const triggerKey = rebootstrapEvent < 0 ? undefined : ruleOf(trace, rebootstrapEvent).setting
  if (triggerKey)
    found.push({
      suspects: [triggerKey, 'rebootstrap', RECOVERY],
      text: describeRebootstrap(scenario, triggerKey),
    })
  else if (
    settingInForce(scenario, 0, RECOVERY)?.value === 'none' &&
    nodes.some(({ membership }) => membership === 'left')
  )
    found.push({
      suspects: [RECOVERY],
      about: ['faults'],
      text: describeMissingRebootstrap(scenario),
    })
  const hasOtherAddress = attempts.some(({ event }) => fieldOf(trace, event, 'address') > 0)
  // librdkafka takes a random address, whatever client.dns.lookup is.
  if (nodes.some(({ addresses }) => addresses > 1) && !usesLibrdkafka(trace, 'producer'))
    found.push({
      suspects: ['client.dns.lookup'],
      text: hasOtherAddress ? describeNextAddress(scenario) : describeOnlyAddress(scenario),
    })
  return found
}

/** The JVM's cache, if it has sent a connection attempt to an old address. */
export const aboutDnsCache = (trace: Trace, scenario: Scenario): Statement[] =>
  eventsOfKind(trace, CONNECT)
    .filter((event) => hasRule(trace, event, OLD_ADDRESS_CACHED))
    .slice(0, 1)
    .map((event) => ({
      suspects: [DNS_TTL_KEY],
      text: describeCachedAddress(peerOf(trace, event), [formatSettingAsCode(scenario, 0, DNS_TTL_KEY)]),
    }))

/** The timeouts that end a connection or an attempt. A wait for something else, such as metadata, can depend on them. */
export function aboutEndedAttempts(trace: Trace, scenario: Scenario): Statement[] {
  const ended = connectionAttemptsIn(trace, trace.eventCount).filter(
    ({ end }) => end === 'kernel' || end === 'setup timeout' || end === 'request timeout',
  )
  const byKey = groupBy(ended, ({ endEvent }) => ruleOf(trace, endEvent).setting)
  return [...byKey].flatMap(([key, [{ name, end, tcpUp }]]) => {
    if (key === undefined) return []
    const value = formatSettingAsCode(scenario, 0, key)
    const connection = tcpUp ? 'the connection' : 'a connection attempt'
    const what = end === 'request timeout' ? 'a request' : connection
    const limit = end === 'kernel' ? [' in the kernel (', value, ')'] : [' after ', value]
    return { suspects: withMaximumKey(key), text: [`${what} to ${name} times out`, ...limit] }
  })
}

/** The timeouts that expire without any fault. */
export function aboutSlowCluster(scenario: Scenario): Statement[] {
  const { latency, service } = scenario.world
  const tooLong = (what: string, ms: number, keys: readonly string[]): Statement[] => {
    const short = keys.filter((key) => Number(settingInForce(scenario, 0, key)?.value) <= ms)
    const names = joinWithAnd(short.map((key) => [formatSettingAsCode(scenario, 0, key)]))
    return short.length > 0
      ? [
          {
            suspects: [...short, 'latency', 'service'],
            text: [`${what} takes ${formatDuration(ms)}, too long for `, ...names],
          },
        ]
      : []
  }
  const setup = 'socket.connection.setup.timeout.ms'
  return [
    ...tooLong('the TCP handshake', 2 * latency, [setup, maximumKeyOf(setup)]),
    ...tooLong('each response', 2 * latency + service, ['request.timeout.ms']),
  ]
}

/** Without a failed attempt, the choice of the first broker can be why only the latency is left. */
export const aboutFirstBroker = (trace: Trace): Statement[] =>
  connectionAttemptsIn(trace, trace.eventCount)
    .slice(0, 1)
    .filter(({ end, readyAt }) => end === 'open' && readyAt !== undefined)
    .map(({ name }) => ({
      suspects: ['latency'],
      text: [describeFirstBroker(name)],
    }))

/** Whether the client started an attempt while an earlier one, which never succeeded, was in progress. */
const connectsInParallel = ({ attempts }: ConnectionAnalysis): boolean =>
  attempts.some(({ readyAt, endAt }, i) => readyAt === undefined && endAt > (attempts[i + 1]?.at ?? endAt))

const hasDoubled = ({ state, from, to }: Share<ConnectionPart>, firstMs: number): boolean =>
  state === 'ended' && to - from > 1.5 * firstMs

function describeKernelLimit({ state, count }: Share<ConnectionPart>, setting: TextPiece): TextPiece[] {
  if (state === 'open') return ['The client waits until the kernel gives up (', setting, ').']
  if (count > 1) return [`The kernel gives up on ${formatCount(count, 'attempt')} to connect (`, setting, ').']
  return ['The kernel gives up on the attempt to connect (', setting, ').']
}

function describeClientLimit({ state, count, rule }: Share<ConnectionPart>, setting: TextPiece): TextPiece[] {
  if (state === 'late') return ['The client checks its timeout late, because its network poll waits for ', setting, '.']
  if (state === 'ended' && count > 1)
    return [`The client gives up on ${formatCount(count, 'attempt')} after `, setting, '.']
  if (state === 'ended') return ['The client gives up on the attempt after ', setting, '.']
  if (rule.setting === 'retry.backoff.ms') return ['The client waits for ', setting, ' before it asks again.']
  if (rule.setting === BACKOFF) return ['The client waits for ', setting, ' before its next attempt.']
  return ['The client waits until ', setting, ' expires.']
}
