// What can add to a client's wait without being its main cause. The Connections lab and the Requests lab share these entries.

import type { DrawnRun, WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { sharesOf, type WaitPart } from '../../../analysis/results/waits/wait.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { rules } from '../../../base/core/trace/rules.ts'
import { eventsOfKind, hasRule, ruleOf } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { DNS_TTL_KEY } from '../../../base/kafka/dnsCache.ts'
import { CONNECT } from '../../../simulation/client/trace/events.ts'
import {
  OLD_ADDRESS_CACHED,
  ONE_REQUEST_AT_A_TIME,
  SYN_DOUBLED,
  SYN_RETRANSMITTED,
  SYN_SENT,
} from '../../../simulation/client/trace/rules.ts'
import { peerOf } from '../../shared/client/events/peers.ts'
import { decidingKeyOf, nameSetting, settingInForce, withMaximumKey } from '../../shared/client/events/settingValue.ts'
import { connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { firstRebootstrapEvent } from '../results/analysis.ts'
import {
  clientStaysAtFirstAddress,
  clientTriesNextAddress,
  explainMissingRebootstrap,
  explainRebootstrap,
} from './brokerChoice.ts'
import { mainSetbackIn } from './episodes.ts'
import { describeCachedAddress } from './setbackSentences.ts'

/** Returns the timeouts that are too short for the cluster even without a fault. */
export function explainSlowCluster(run: DrawnRun): WrittenExplanation[] {
  const { latency, service } = run.scenario.world
  const steps = [
    { name: 'The TCP handshake', ms: 2 * latency, key: 'socket.connection.setup.timeout.ms' },
    { name: 'Each response', ms: 2 * latency + service, key: 'request.timeout.ms' },
  ]
  const explanations: WrittenExplanation[] = []
  for (const { name, ms, key } of steps) {
    const shortKeys = withMaximumKey(key).filter((each) => Number(settingInForce(run.scenario, 0, each)?.value) <= ms)
    if (shortKeys.length === 0) continue
    const settings = formatList(shortKeys.map((each) => nameSetting(run, each)))
    const text = `${name} takes ${formatDuration(ms)}, which is too long for ${settings}.`
    explanations.push({ text, suspects: [...shortKeys, 'latency', 'service'] })
  }
  return explanations
}

/** Returns how the client gets to other addresses than those that fail, or why it does not. */
export function explainRoutes(run: DrawnRun): (WrittenExplanation | undefined)[] {
  const { trace } = run
  const attempts = connectionAttemptsIn(trace, trace.eventCount)
  const route = { ...run, attempts, setback: mainSetbackIn(trace, { from: 0, to: trace.until }), hasEnded: true }
  return [
    dnsCacheKeepsOldAddress(run),
    explainRebootstrap(run, firstRebootstrapEvent(trace, trace.eventCount)) ?? explainMissingRebootstrap(run),
    clientStaysAtFirstAddress(route) ?? clientTriesNextAddress(route),
  ]
}

/** Fits if the JVM's cache has sent a connection attempt to an old address. */
function dnsCacheKeepsOldAddress(run: DrawnRun): WrittenExplanation | undefined {
  const { trace } = run
  const event = eventsOfKind(trace, CONNECT).find((each) => hasRule(trace, each, OLD_ADDRESS_CACHED))
  if (event === undefined) return undefined
  return { text: describeCachedAddress(peerOf(trace, event), nameSetting(run, DNS_TTL_KEY)), suspects: [DNS_TTL_KEY] }
}

/** The kernel's retries of a SYN, all of which tcp_syn_retries limits. */
const SYN_RULES = [SYN_SENT, SYN_RETRANSMITTED, SYN_DOUBLED]

/** Returns a reason for each input that ends some parts of a wait, the largest share first. `who` waits: `The client`. */
export function explainParts(run: DrawnRun, parts: readonly WaitPart[], who: string): WrittenExplanation[] {
  const explanations: WrittenExplanation[] = []
  for (const { rule, total, label, isBacklog, isLate } of sharesOf(parts)) {
    const clause = `${who} waits ${formatResultDuration(total)} ${isBacklog ? 'behind' : 'for'} ${label}`
    if (rule === rules[ONE_REQUEST_AT_A_TIME]) explanations.push({ text: `${clause}.`, suspects: ['service'] })
    const key = SYN_RULES.some((each) => rule === rules[each]) ? 'tcp_syn_retries' : rule.setting
    if (!key) continue
    const isMissing = rule.owner !== 'kernel' && !settingInForce(run.scenario, 0, key)
    // librdkafka has no network poll whose length a setting decides.
    if (isMissing || (isLate && usesLibrdkafka(run.trace, 'producer'))) continue
    const text = isLate
      ? `The client checks its timeout ${formatResultDuration(total)} late, because its network poll waits for ${nameSetting(run, key)}.`
      : `${clause} (${nameSetting(run, key)}).`
    explanations.push({ text, suspects: withMaximumKey(decidingKeyOf(run.scenario, key)) })
  }
  return explanations
}

/** Returns the timeouts that end a connection or an attempt. A wait for something else, such as metadata, can depend on them. */
export function explainEndedAttempts(run: DrawnRun): WrittenExplanation[] {
  const { trace } = run
  const timedOut = connectionAttemptsIn(trace, trace.eventCount).filter(
    ({ end }) => end === 'kernel' || end === 'setup timeout' || end === 'request timeout',
  )
  const explanations: WrittenExplanation[] = []
  for (const [key, [{ name, end }]] of groupBy(timedOut, ({ endEvent }) => ruleOf(trace, endEvent).setting)) {
    if (key === undefined) continue
    const setting = nameSetting(run, key)
    const text =
      end === 'kernel'
        ? `The kernel gives up on ${name} (${setting}).`
        : `The client gives up on ${name} after ${setting}.`
    explanations.push({ text, suspects: withMaximumKey(decidingKeyOf(run.scenario, key)) })
  }
  return explanations
}
