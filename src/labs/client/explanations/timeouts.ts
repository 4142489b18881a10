// Explains a wait for a connection that a timeout of the client or of the kernel ends, or that nothing ends.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { code, type RichText, type TextPiece, toPlainText } from '../../../base/core/text/richText.ts'
import { timerOfRule } from '../../../base/core/timers.ts'
import { rules } from '../../../base/core/trace/rules.ts'
import { ruleOf, subjectAt, type Trace } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { KEEPALIVE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { KEEPALIVE_GAVE_UP, UNBOUNDED_WAIT } from '../../../simulation/client/trace/rules.ts'
import {
  decidingKeyOf,
  formatSettingAsCode,
  nameSetting,
  settingInForce,
  withMaximumKey,
} from '../../shared/client/events/settingValue.ts'
import { JITTER } from '../../shared/client/timers/periodList.ts'
import { clientTimers } from '../../shared/client/timers/timers.ts'
import { clientStaysAtFirstAddress } from './brokerChoice.ts'
import { type ConnectionFacts, endingInputOf } from './facts.ts'
import { describeSetback } from './setbackSentences.ts'

type Explanation = WrittenExplanation | undefined

const SETUP = 'socket.connection.setup.timeout.ms'
const IDLE = 'connections.max.idle.ms'
const SETUP_MAX = 'socket.connection.setup.timeout.max.ms'

/** A late check that takes a smaller share of the wait is not worth a sentence. */
const LATE_SHARE = 0.1

const hasSetupTimeout = ({ scenario }: ConnectionFacts): boolean =>
  clientTimers(scenario, 0).some(({ id, absence }) => id === 'setup' && !absence)

const triesAnotherBroker = ({ analysis, attempts, setback }: ConnectionFacts): boolean =>
  analysis.goal === 'metadata' &&
  attempts.some(({ at, host }) => setback && at >= setback.to && host !== setback.attempt.host)

/** Says that a record fails without metadata. `limit` is the setting that ends its wait. */
export function describeMetadataLimit(trace: Trace, limit: TextPiece): RichText {
  if (usesLibrdkafka(trace, 'producer'))
    return ['The record waits for metadata until ', limit, ' expires, and then fails.']
  return [code('send()'), ' waits for metadata until ', limit, ' expires, and then the record fails.']
}

export function recordFailsWithoutMetadata(facts: ConnectionFacts): Explanation {
  const { trace, scenario, measure, analysis, setback } = facts
  if (analysis.send?.state !== 'failed') return undefined
  const key = ruleOf(trace, analysis.send.event).setting ?? ''
  const ofSetback = setback ? describeSetback(trace, setback) : 'The metadata takes too long to arrive.'
  const triedBrokers = new Set(facts.attempts.map(({ name }) => name))
  const others = [...triedBrokers].filter((name) => name !== setback?.attempt.name)
  const ofOthers =
    setback && others.length > 0 ? ` The client does not get metadata from ${formatList(others)} in time either.` : ''
  const problem = clientStaysAtFirstAddress(facts)?.text ?? ofSetback + ofOthers
  return {
    text: `${problem} ${toPlainText(describeMetadataLimit(trace, formatSettingAsCode(scenario, 0, key)))}`,
    timers: [measure === 'queued' ? 'delivery' : 'max-block'],
    endedBy: endingInputOf(facts, key),
  }
}

export function producerIdIsDelayed(facts: ConnectionFacts): Explanation {
  const { trace, analysis, setback } = facts
  if (!analysis.producerId) return undefined
  if (analysis.producerId.at === undefined)
    return {
      text: `With ${nameSetting(facts, 'enable.idempotence')}, the producer needs a producer ID before it can send. It does not get one, and keeps asking without a time limit.`,
      suspects: ['enable.idempotence'],
      about: ['faults'],
    }
  if (!analysis.producerId.isLate || !setback) return undefined
  return {
    text: `${describeSetback(trace, setback)} The producer has to wait for that broker to ask for its producer ID.`,
    suspects: ['request.timeout.ms', SETUP],
  }
}

export function setupTimeoutIsCheckedLate({ trace, setback, parts, wait }: ConnectionFacts): Explanation {
  if (setback?.end !== 'setup timeout') return undefined
  const lateMs = totalLengthOf(parts.filter(({ isLate }) => isLate))
  if (lateMs < LATE_SHARE * lengthOf(wait)) return undefined
  const limit = formatResultDuration(setback.attempt.setupTimeout)
  const noticedAfter = formatResultDuration(lengthOf(setback))
  return {
    text: `The setup timeout expires after ${limit}, but the client checks it only ${termsOf(trace).checks}. So the attempt to connect lasts ${noticedAfter}.`,
    timers: ['setup'],
  }
}

export function kernelEndsAttempt(facts: ConnectionFacts): Explanation {
  const { trace, setback, attempts, analysis, scenario } = facts
  if (setback?.end !== 'kernel' || setback.attempt.tcpUp) return undefined
  const { attempt } = setback
  const length = formatResultDuration(lengthOf(setback))
  const key = decidingKeyOf(scenario, ruleOf(trace, attempt.endEvent).setting ?? 'tcp_syn_retries')
  const about = { timers: ['syn-retries', 'setup'], endedBy: endingInputOf(facts, key), suspects: [key] }
  if (hasSetupTimeout(facts) && attempt.setupTimeout < lengthOf(setback))
    return {
      ...about,
      text: `The client does not check its setup timeout while it waits for the network. So the attempt ends only when Linux gives up, which takes ${length}.`,
    }
  if (hasSetupTimeout(facts))
    return {
      ...about,
      text: `Linux gives up on the connection after ${length} (${key}), before the client’s setup timeout of ${formatResultDuration(attempt.setupTimeout)} can expire.`,
    }
  const hosts = new Set(attempts.map(({ host }) => host))
  const hasChoice = analysis.goal === 'metadata' && scenario.world.nodes.length > 1
  if (hasChoice && hosts.size < attempts.length)
    return {
      ...about,
      text: `The client has no connection timeout, so each attempt lasts until Linux gives up after ${length}. The client can then pick the same broker again.`,
    }
  if (triesAnotherBroker(facts))
    return {
      ...about,
      text: `The client has no connection timeout of its own. It tries the next broker only after Linux gives up, which takes ${length}.`,
    }
  return {
    ...about,
    text: `The client has no connection timeout of its own. It notices the failure only when Linux gives up, which takes ${length}.`,
  }
}

export function setupTimeoutIsTooShort({ setback, attempts }: ConnectionFacts): Explanation {
  if (setback?.problem !== 'slow handshake' || setback.end !== 'setup timeout') return undefined
  const [first] = attempts.filter(({ end }) => end === 'setup timeout')
  const hasGrown = attempts.some(
    ({ readyAt, setupTimeout }) => readyAt !== undefined && setupTimeout > 1.5 * first.setupTimeout,
  )
  const text = hasGrown
    ? 'The connection needs longer to open than the setup timeout allows. The client doubles that timeout after each failure, up to a maximum.'
    : 'The connection needs longer to open than the setup timeout allows, so the client gives up on a broker that would answer.'
  return { text, timers: ['setup'], suspects: [SETUP, SETUP_MAX, 'latency'] }
}

export function setupTimeoutIsCapped(facts: ConnectionFacts): Explanation {
  const { scenario, setback } = facts
  if (setback?.end !== 'setup timeout') return undefined
  const setMs = Number(inputOf(scenario, SETUP)?.get(scenario, 0))
  const maximumMs = Number(settingInForce(scenario, 0, SETUP_MAX)?.value)
  const longestMs = scenario.world.jitter ? (1 + JITTER) * maximumMs : maximumMs
  const isCapped = setMs > maximumMs && setback.attempt.setupTimeout <= longestMs
  if (!isCapped) return undefined
  return {
    text: `The setup timeout is set to ${formatResultDuration(setMs)}, but ${SETUP_MAX} limits it. So the client gives up on the connection after ${formatResultDuration(maximumMs)}.`,
    timers: ['setup'],
    endedBy: endingInputOf(facts, SETUP_MAX),
    suspects: [SETUP, SETUP_MAX],
  }
}

export function setupTimeoutEndsAttempt(facts: ConnectionFacts): Explanation {
  const { trace, scenario, setback, attempts, hasEnded } = facts
  if (setback?.end !== 'setup timeout') return undefined
  const key = ruleOf(trace, setback.attempt.endEvent).setting
  const timedOut = attempts.filter(({ end }) => end === 'setup timeout')
  const limits = timedOut.map(({ setupTimeout }) => setupTimeout)
  const [first, longest] = [limits[0], limits.reduce((a, b) => Math.max(a, b))]
  const problem = describeSetback(trace, setback)
  if (longest > 1.5 * first)
    return {
      text: `${problem} The client’s setup timeout starts at ${formatResultDuration(first)}, and grows to ${formatResultDuration(longest)} as attempts fail.`,
      timers: ['setup'],
      suspects: [SETUP, SETUP_MAX],
    }
  const limit = formatResultDuration(
    scenario.world.jitter ? Number(settingInForce(scenario, 0, key ?? SETUP)?.value ?? first) : first,
  )
  const about = { timers: ['setup'], endedBy: endingInputOf(facts, key), suspects: withMaximumKey(key ?? SETUP) }
  const isKip601 = key === SETUP && !usesLibrdkafka(trace, 'producer')
  if (facts.comparedKeys?.includes(key ?? SETUP))
    return { ...about, text: `${problem} The client gives up when its setup timeout expires.` }
  if (isKip601 && hasEnded && setback.problem === 'unanswered SYN' && triesAnotherBroker(facts))
    return {
      ...about,
      text: `Since Kafka 2.7 (KIP-601), the client has its own connection timeout. If a broker does not answer within ${limit}, the client tries the next one.`,
    }
  return { ...about, text: `${problem} The client gives up when its setup timeout of ${limit} expires.` }
}

/** The request timeout, the idle timeout, or TCP's limit for a request. */
export function otherTimeoutEndsConnection(facts: ConnectionFacts): Explanation {
  const { trace, scenario, setback } = facts
  if (!setback || !['request timeout', 'idle timeout', 'kernel'].includes(setback.end)) return undefined
  const rule = ruleOf(trace, setback.attempt.endEvent)
  if (!rule.setting) return undefined
  const limit = nameSetting(facts, rule.setting)
  const timer = timerOfRule(clientTimers(scenario, 0), rule)
  const key = decidingKeyOf(scenario, rule.setting)
  const about = { timers: timer ? [timer.id] : [], endedBy: endingInputOf(facts, key), suspects: [key] }
  if (setback.problem === 'frozen' && setback.end === 'request timeout')
    return {
      ...about,
      text: `A frozen broker’s kernel still accepts the connection, but the first request gets no response. The client gives up only after ${limit}.`,
    }
  const problem = describeSetback(trace, setback)
  if (setback.end === 'kernel')
    return { ...about, text: `${problem} The client waits until Linux gives up (${limit}).` }
  return { ...about, text: `${problem} The client closes the connection after ${limit}.` }
}

export function keepaliveFindsDeadConnection(facts: ConnectionFacts): Explanation {
  const { trace, analysis, attempts } = facts
  const isFound = attempts.some(({ endEvent }) => endEvent >= 0 && ruleOf(trace, endEvent) === rules[KEEPALIVE_GAVE_UP])
  if (analysis.goal !== 'reconnect' || !isFound) return undefined
  const keepalive = usesLibrdkafka(trace, 'producer')
    ? `TCP keepalive (${nameSetting(facts, KEEPALIVE_KEY)})`
    : 'TCP keepalive'
  return {
    text: `An idle client sends nothing, so it does not notice that packets are lost. Only ${keepalive} finds out that the connection is dead.`,
    timers: ['keepalive'],
  }
}

export function clientStillWaits({ trace, setback, parts, hasEnded }: ConnectionFacts): Explanation {
  if (hasEnded || setback?.end !== 'open') return undefined
  const problem = describeSetback(trace, setback)
  const last = parts.at(-1)
  const isOwnPart = last !== undefined && last.event >= 0 && subjectAt(trace, last.event).name === setback.attempt.name
  if (isOwnPart && last.rule === rules[UNBOUNDED_WAIT])
    return { text: `${problem} The client has no timeout for this wait.`, about: ['faults', 'unbounded'] }
  return { text: `${problem} The client is still waiting when the simulation ends.` }
}

/** Fits if the run ends in a stalled handshake that the client has no setup timeout for. */
export function idleTimeoutEndsStall(facts: ConnectionFacts): Explanation {
  const last = facts.analysis.attempts.at(-1)
  if (!last?.stalled || last.end !== 'open' || hasSetupTimeout(facts)) return undefined
  if (!settingInForce(facts.scenario, 0, IDLE)) return undefined
  return {
    text: `A stalled handshake never resumes, and in this release the client gives up only after ${nameSetting(facts, IDLE)}.`,
    suspects: [IDLE],
  }
}
