// Explains how the client gets to another broker or address, or why it does not. The page shows the explanation below the
// result. For example: "An address refuses the connection at once. The client tries the next address of the same name".
//
// Each function that takes `ConnectionFacts` is one possible explanation. It returns its text if the run fits, and else
// undefined. table.ts tries them in order.

import type { DrawnRun, WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { type EventIndex, fieldOf, hasRule, NO_EVENT, ruleOf, type Trace } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { REBOOTSTRAP_TRIGGERED } from '../../../simulation/client/trace/rules.ts'
import { nameSetting, settingInForce } from '../../shared/client/events/settingValue.ts'
import type { ConnectionAttempt } from '../../shared/client/results/connectionAttempts.ts'
import type { ConnectionFacts } from './facts.ts'
import { describeSetback } from './setbackSentences.ts'
import type { Setback } from './setbacks.ts'

type Explanation = WrittenExplanation | undefined

const DNS_LOOKUP = 'client.dns.lookup'
const RECOVERY_STRATEGY = 'metadata.recovery.strategy'
const REBOOTSTRAP_TRIGGER = 'metadata.recovery.rebootstrap.trigger.ms'

/** The scenario of an explanation has only the variant that is explained. */
const ONLY_VARIANT = 0

/** These faults keep a broker from answering. */
const BLOCKING_KINDS = [
  'black hole',
  'unreachable',
  'backlog full',
  'refuse',
  'stop',
  'pause',
  'mute',
  'stall',
  'cut link',
  'tls mismatch',
]

/** What the entries about addresses and bootstrap servers need. The Requests lab uses them too. */
export type RouteFacts = DrawnRun & Pick<ConnectionFacts, 'setback' | 'attempts' | 'hasEnded'>

/** Fits if brokers have left the cluster, and the client gets metadata by returning to its bootstrap servers. */
export function clientRebootstraps(facts: ConnectionFacts): Explanation {
  if (!facts.hasEnded || !hasDepartedBroker(facts.scenario)) return undefined
  return explainRebootstrap(facts, facts.analysis.rebootstrapEvent)
}

/** `event` is the one at which the client first returns to its bootstrap servers, or `NO_EVENT`. */
export function explainRebootstrap(run: DrawnRun, event: EventIndex): Explanation {
  if (event === NO_EVENT) return undefined
  // The client can also return before the trigger expires, such as when none of the brokers that it knows is available.
  const isTriggeredByTimer = hasRule(run.trace, event, REBOOTSTRAP_TRIGGERED)
  const key = isTriggeredByTimer ? REBOOTSTRAP_TRIGGER : RECOVERY_STRATEGY
  return {
    text: `The brokers that the client knows do not give it metadata, so it returns to its bootstrap servers (${nameSetting(run, key)}).`,
    timers: isTriggeredByTimer ? ['rebootstrap'] : [],
    suspects: [key, 'rebootstrap', RECOVERY_STRATEGY],
  }
}

/** Fits if brokers have left the cluster, and the client never gets metadata because it may not return to its bootstrap servers. */
export function clientKeepsOldBrokers(facts: ConnectionFacts): Explanation {
  const stillNeedsMetadata = facts.analysis.goal === 'metadata' && !facts.hasEnded
  return stillNeedsMetadata ? explainMissingRebootstrap(facts) : undefined
}

export function explainMissingRebootstrap(run: DrawnRun): Explanation {
  const strategy = settingInForce(run.scenario, ONLY_VARIANT, RECOVERY_STRATEGY)?.value
  if (strategy !== 'none' || !hasDepartedBroker(run.scenario)) return undefined
  return {
    text: `The client keeps trying the brokers that it knows, and never returns to its bootstrap servers (${nameSetting(run, RECOVERY_STRATEGY)}).`,
    suspects: [RECOVERY_STRATEGY],
    alsoCovers: 'all',
    about: ['faults'],
  }
}

const hasDepartedBroker = ({ world }: Scenario): boolean => world.nodes.some(({ membership }) => membership === 'left')

/** Fits if the client never gets metadata, because each broker has a fault whenever the client tries it. */
export function noBrokerWorks({ trace, scenario, measure, hasEnded, attempts }: ConnectionFacts): Explanation {
  if (hasEnded || measure !== 'metadata') return undefined
  const { nodes, faults } = scenario.world
  const firstAttemptAt = (node: number): number => attempts.find(({ host }) => host === node)?.at ?? 0
  const meetsEveryAttempt = ({ node, at, until = Infinity }: Fault): boolean =>
    at <= firstAttemptAt(node) && until > trace.until
  const permanentFaults = faults.filter(blocksBroker).filter(meetsEveryAttempt)
  const areAllBlocked = nodes.every((_, index) => permanentFaults.some(({ node }) => node === index))
  if (!areAllBlocked) return undefined

  if (nodes.length === 1) {
    return {
      text: `The client can only ask ${nodes[0].name} for metadata, and that broker does not work. So no timeout can help.`,
      about: ['faults'],
      alsoCovers: 'all',
    }
  }
  return {
    text: 'None of the brokers works, so no timeout can help. Whichever broker the client tries, it does not get metadata.',
    about: ['faults'],
    alsoCovers: 'all',
  }
}

/** Fits if timeouts only fill the time until a broker is back, which is most of the wait for metadata. */
export function noBrokerWorksYet({ scenario, analysis, setback, hasEnded, wait }: ConnectionFacts): Explanation {
  const endsByTimeout = setback !== undefined && ['setup timeout', 'request timeout', 'kernel'].includes(setback.end)
  if (analysis.goal !== 'metadata' || !hasEnded || !endsByTimeout) return undefined
  const faults = scenario.world.faults.filter((fault) => blocksBroker(fault) && fault.at <= wait.from)
  const returnTimes = scenario.world.nodes.map((_, broker) =>
    Math.max(0, ...faults.filter(({ node }) => node === broker).map(({ until = Infinity }) => until)),
  )
  const backAt = Math.min(...returnTimes)
  if (backAt > wait.to || backAt - wait.from < MOSTLY * lengthOf(wait)) return undefined
  return {
    text: `No broker works until ${formatDuration(backAt)}, so no timeout can get the client its metadata before that.`,
    about: ['faults'],
    alsoCovers: 'all',
  }
}

/** If a fault ends after this share of a wait, the timeouts before it hardly matter. */
const MOSTLY = 0.9

/**
 * Returns whether a fault keeps a broker from answering any request on any of its addresses. `on` says that the fault
 * is enabled. `address` limits it to one address, and `answers` names the requests that still get a response.
 */
function blocksBroker({ on, kind, address, answers }: Fault): boolean {
  const isPartial = address !== undefined || answers !== undefined
  return on && !isPartial && BLOCKING_KINDS.includes(kind)
}

/** Fits if a broker's name has several addresses, and a Java client keeps trying the first, which does not work. */
export function clientStaysAtFirstAddress(facts: RouteFacts): Explanation {
  const { trace, scenario, setback, attempts } = facts
  if (!setback || usesLibrdkafka(trace, 'producer')) return undefined
  const { host } = setback.attempt
  const { nodes, faults } = scenario.world
  const addressCount = nodes[host]?.addresses ?? 1
  const attemptsToHost = attempts.filter((attempt) => attempt.host === host)
  const ownFaults = faults.filter((fault) => fault.on && fault.node === host)
  const blockedFrom = Math.min(...ownFaults.filter(blocksBroker).map(({ at }) => at))
  // If the whole broker fails only later, a client that goes on to the next address gets through before that.
  const startsWithWholeBroker = blockedFrom < Infinity && ownFaults.every(({ at }) => at >= blockedFrom)
  if (addressCount < 2 || startsWithWholeBroker) return undefined

  const usesOnlyFirstAddress = attemptsToHost.every((attempt) => readAddressIndex(trace, attempt) === 0)
  if (attemptsToHost.length < 2 || !usesOnlyFirstAddress) return undefined
  if (!settingInForce(scenario, ONLY_VARIANT, DNS_LOOKUP))
    return {
      text: 'The name has several addresses, but a client before Kafka 2.1 tries only the first one. That address does not work.',
    }
  return {
    text: `The name has several addresses, but the client tries only the first one (${nameSetting(facts, DNS_LOOKUP)}). That address does not work.`,
    suspects: [DNS_LOOKUP],
  }
}

/** Fits if one address of a broker fails, and a Java client then goes on to a later one. */
export function clientTriesNextAddress(facts: RouteFacts): Explanation {
  const { trace, setback, attempts, hasEnded } = facts
  if (!setback || !hasEnded || usesLibrdkafka(trace, 'producer')) return undefined
  const failedAttempt = setback.attempt
  const laterAttempts = attempts.filter(({ host, event }) => host === failedAttempt.host && event > failedAttempt.event)
  const triesLaterAddress = laterAttempts.some(
    (attempt) => readAddressIndex(trace, attempt) > readAddressIndex(trace, failedAttempt),
  )
  if (!triesLaterAddress) return undefined

  const failure = explainFailedAddress(setback)
  if (!failure) return undefined
  const text = `${failure.text} The client tries the next address of the same name (${nameSetting(facts, DNS_LOOKUP)}).`
  const timeoutKey = ruleOf(trace, failedAttempt.endEvent).setting
  return { ...failure, text, suspects: timeoutKey ? [DNS_LOOKUP, timeoutKey] : [DNS_LOOKUP] }
}

/** Returns how the attempt at an address fails, or undefined if there is no sentence for that. */
function explainFailedAddress(setback: Setback): Explanation {
  const { problem, end } = setback
  if (end === 'refused') return { text: 'An address refuses the connection at once.' }
  // A broker that is only slow would have responded later, so the sentence does not fit it.
  if (end === 'request timeout' && problem !== 'slow response') {
    return {
      text: 'An address accepts the connection, but does not respond within the request timeout.',
      timers: ['request'],
    }
  }
  if (problem !== 'unanswered SYN') return undefined
  if (end === 'kernel') {
    const duration = formatResultDuration(lengthOf(setback))
    return { text: `An address does not answer, and Linux gives up after ${duration}.`, timers: ['syn-retries'] }
  }
  if (end === 'setup timeout')
    return { text: 'An address does not answer within the setup timeout.', timers: ['setup'] }
  return undefined
}

/** Returns which of the broker's addresses an attempt uses, from 0. */
const readAddressIndex = (trace: Trace, attempt: ConnectionAttempt): number => fieldOf(trace, attempt.event, 'address')

/** Fits if the client gets metadata from one broker while another is still silent. */
export function clientConnectsInParallel(facts: ConnectionFacts): Explanation {
  const { analysis, setback, attempts, hasEnded, wait } = facts
  const getsMetadata = analysis.goal === 'metadata' && hasEnded
  if (!getsMetadata || !setback) return undefined
  // The sentence calls the first broker silent. So its setback must still go on when the metadata arrives, and must not
  // end with an error.
  // librdkafka closes its bootstrap connections at the moment when it gets the metadata.
  const outlastsWait = setback.end === 'closed' ? setback.to >= wait.to : setback.to > wait.to
  const endsWithError = setback.end === 'refused' || setback.end === 'unreachable' || setback.end === 'reset'
  if (!outlastsWait || endsWithError) return undefined

  const isOtherBrokerReady = attempts.some(
    ({ host, readyAt = Infinity }) => host !== setback.attempt.host && readyAt <= wait.to,
  )
  if (!isOtherBrokerReady) return undefined
  return {
    text: 'The client does not wait for a broker that is silent. It also connects to other brokers, and uses the first one that responds.',
    suspects: ['reconnect.backoff.ms', 'retry.backoff.ms', 'nodeChoice'],
  }
}

/** Fits if each attempt goes to the same broker without success, although the cluster has others. */
export function clientPicksOnlyOneBroker({ trace, analysis, setback }: ConnectionFacts): Explanation {
  // `onlyTarget` is the name of the broker that gets all attempts, if there is one.
  if (analysis.onlyTarget === undefined || !setback) return undefined
  return {
    text: `${describeSetback(trace, setback)} The client picks ${analysis.onlyTarget} for every attempt in this run, and does not try the other brokers.`,
    suspects: ['nodeChoice'],
    about: ['faults'],
  }
}
