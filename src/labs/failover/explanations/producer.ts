// Explains why the producer gets no acknowledgment, although the partition has a leader that could give one.

import type { ChangedTime, WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { eventsOfKind, hasKind, hasRule, subjectAt, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { CLOSE, METADATA } from '../../../simulation/client/trace/events.ts'
import { REQUEST_TIMED_OUT } from '../../../simulation/client/trace/rules.ts'
import { QUERY_PERIODIC } from '../../../simulation/client/trace/sparseRules.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import { latencyFromProducer } from '../../../simulation/network/zones.ts'
import { IN_FLIGHT } from '../../shared/client/commonRemedies.ts'
import { withMaximumKey } from '../../shared/client/events/settingValue.ts'
import { readRequestTimeouts } from '../../shared/client/results/timeoutReadings.ts'
import { isConnectionFault } from '../faults.ts'
import { expiredRequestsOf } from '../results/failoverRun.ts'
import { formatLength } from '../results/periods.ts'
import { hasResponse, type ProducerWait, timerOf } from '../results/producerWaits.ts'
import { backoffAfterMetadata, keepsReconnecting } from '../results/reconnectRace.ts'
import { brokerName, isLockedIn } from '../trace/queries.ts'
import type { Facts, PartFacts } from './facts.ts'

const REQUEST_KEY = 'request.timeout.ms'
const RECONNECT_KEY = 'reconnect.backoff.ms'
const DELIVERY_KEY = 'delivery.timeout.ms'

/** A timeout counts as noticed late if the delay exceeds both this time and this share of the timeout. */
const MIN_LATE_MS = 2000
const LATE_SHARE = 0.25
/** A timeout that is this much longer than its setting has doubled. Jitter adds only a fifth. */
const GROWN_FACTOR = 1.5

/** Only for the last wait for a broker. The earlier ones are explained by their timeouts. */
export function reconnectsToOldLeader(facts: PartFacts): WrittenExplanation | undefined {
  const { part, parts, setting, timersOf, retryBackoff } = facts
  const isLast = part === parts.findLast(({ wait }) => wait?.broker === part.broker)
  if (!isLast || !keepsReconnecting(facts, parts, part.broker)) return undefined
  return {
    text: `After ${setting(RECONNECT_KEY)}, the producer is already reconnecting to the old leader when its metadata request is due. So it does not ask another broker who the new leader is.`,
    timers: timersOf(RECONNECT_KEY),
    suspects: [RECONNECT_KEY],
    reversedAt: backoffAfterMetadata(retryBackoff),
  }
}

/** Returns whether the broker is already waiting for ZooKeeper when it gets the request. */
function waitsForLock({ trace, usualWait }: PartFacts, { broker, from, batches }: ProducerWait): boolean {
  return batches.length > 0 && isLockedIn(trace, broker, { from, to: from + usualWait })
}

/** A leader answers with an error when its followers have not fetched a batch within the producer's request timeout. */
export function isolatedLeaderHoldsRequest(facts: PartFacts): WrittenExplanation | undefined {
  const { trace, input, part, parts, setting, faultOf, timersOf } = facts
  const { wait } = part
  if (!wait || wait.batches.length === 0 || input.ackTimeout !== undefined) return undefined
  if (waitsForLock(facts, wait)) return undefined
  const { key, deadline } = timerOf(trace, wait)
  const isHeldToTheEnd = hasResponse(trace, wait) && wait.to >= deadline && wait.to === part.to
  const isIsolated = effectOnBroker(faultOf(wait.broker, wait) ?? '').state === 'isolated'
  if (!isIsolated || !isHeldToTheEnd || !hasOtherLeader(facts)) return undefined

  const holds = `The isolated ${brokerName(trace, wait.broker)} still acts as the leader, and holds a request for ${setting(key)}.`
  const next = parts[parts.indexOf(part) + 1]?.wait
  const lateMs = next?.broker === wait.broker ? latenessOf(trace, next) : 0
  if (lateMs === 0)
    return {
      text: `${holds} The producer waits for it, although another broker is now the leader.`,
      timers: timersOf(key),
    }
  return {
    text: `${holds} The producer notices the timeout of its next request ${formatResultDuration(lateMs)} too late.`,
    timers: timersOf(key),
  }
}

/** Returns by how many ms a wait outlasts its timeout, or 0 if that is too little to mention. */
function latenessOf(trace: Trace, wait: ProducerWait): number {
  const { armedAt, deadline } = timerOf(trace, wait)
  const lateMs = wait.to - deadline
  return lateMs > Math.max(MIN_LATE_MS, LATE_SHARE * (deadline - armedAt)) ? lateMs : 0
}

export function producerWaitsForBroker(facts: PartFacts): WrittenExplanation | undefined {
  const { wait } = facts.part
  if (!wait) return undefined
  const ending = explainEndOfWait(facts, wait)
  return { ...ending, text: `${describeSilence(facts, wait)} ${ending.text}`, ...aboutWait(facts, wait) }
}

/** Returns what to test. If the timeout of the wait has not passed, the length of a fault can decide it. */
function aboutWait({ trace, part }: PartFacts, wait: ProducerWait): Pick<WrittenExplanation, 'suspects' | 'about'> {
  const { key, deadline } = timerOf(trace, wait)
  const suspects = withMaximumKey(key)
  // The Sender checks its requests only when its poll() returns, so a wait can outlast its deadline.
  const hasPassed = hasKind(trace, part.endEvent, CLOSE) || wait.to > deadline
  return hasPassed ? { suspects } : { suspects, about: ['faults'] }
}

/** Returns whether another broker leads the partition than the one that the producer waits for. */
function hasOtherLeader({ periods, partition, part }: PartFacts, atMs = part.from): boolean {
  return periods[partition].findLast(({ from }) => from <= atMs)?.leader !== part.broker
}

/** Returns the sentence that says why the producer gets neither a response nor an error. */
function describeSilence(facts: PartFacts, wait: ProducerWait): string {
  const broker = brokerName(facts.trace, wait.broker)
  const fault = facts.faultOf(wait.broker, wait) ?? ''
  if (fault === 'pause') return 'A frozen broker keeps its connections open, so the producer does not see an error.'
  if (fault === 'black hole')
    return 'An offline broker cannot reset a connection, so the producer does not see an error.'
  if (waitsForLock(facts, wait))
    return `${capitalize(broker)} blocks all writes while it waits for ZooKeeper to shrink the ISR.`
  if (effectOnBroker(fault).state === 'isolated' && wait.batches.length > 0)
    return `The isolated ${broker} still acts as the leader, and waits for followers that cannot reach it.`
  if (isConnectionFault(fault) && !hasOtherLeader(facts))
    return `Only the producer has trouble reaching ${broker}, so the leader does not move.`
  return `${capitalize(broker)} does not respond to the producer in the usual time.`
}

/** Returns the sentence about the timeout that limits the wait. */
function explainEndOfWait(facts: PartFacts, wait: ProducerWait): WrittenExplanation {
  const { trace, scenario, parts, setting, timersOf } = facts
  const { key, armedAt, deadline } = timerOf(trace, wait)
  if (deadline === Infinity)
    return {
      text: 'In this release, the producer has no timeout of its own for a connection attempt, so it keeps waiting.',
    }
  const [timeout, timers] = [setting(key), timersOf(key)]
  const broker = brokerName(trace, wait.broker)
  // Another broker can end the outage while the request to the old leader is still waiting.
  const outageEndsAt = parts[parts.length - 1].to
  const endsInOutage = wait.to <= outageEndsAt
  const expires = endsInOutage && hasKind(trace, wait.endEvent, CLOSE)
  const lateMs = latenessOf(trace, wait)

  if (endsInOutage && wait.endEvent >= 0 && lateMs > 0)
    return { text: `The producer notices ${formatResultDuration(lateMs)} too late that ${timeout} has passed.`, timers }
  const hasGrown = deadline - armedAt > GROWN_FACTOR * Number(settingValue(scenario, 0, key)?.value)
  if (expires && hasGrown)
    return {
      text: `The producer waits for its setup timeout, which has grown to ${formatResultDuration(deadline - armedAt)} with its failed attempts.`,
      timers,
    }
  if (expires && hasOtherLeader(facts))
    return { text: `The producer turns to the new leader only when ${timeout} expires.`, timers, endedBy: key }
  if (expires) return { text: `The producer gives up on each attempt only when ${timeout} expires.`, timers }
  if (endsInOutage && hasResponse(trace, wait) && hasOtherLeader(facts))
    return { text: `The leader has moved, but the producer waits until ${broker} responds again.` }
  if (endsInOutage && hasResponse(trace, wait) && facts.faultOf(wait.broker, wait) === 'black hole')
    return {
      text: `${capitalize(broker)} is back before ${timeout} expires, and gets the request when Linux next sends it again.`,
      timers,
    }
  const isOvertaken = !endsInOutage && outageEndsAt < trace.until
  if (isOvertaken && hasOtherLeader(facts, outageEndsAt)) return explainLaterMetadata(facts, outageEndsAt)
  if (Math.min(wait.to, outageEndsAt) > deadline)
    return { text: `The producer keeps waiting even after ${timeout} has passed.`, timers }
  return { text: `The producer keeps waiting, because ${timeout} has not passed.`, timers }
}

/** An outage that ends this soon after a request for metadata ends because of it. */
const METADATA_TO_WRITE_MS = 1000

function explainLaterMetadata({ trace, setting }: PartFacts, outageEndsAt: number): WrittenExplanation {
  const refresh = eventsOfKind(trace, METADATA).findLast(
    (event) => hasRule(trace, event, QUERY_PERIODIC) && timeOf(trace, event) <= outageEndsAt,
  )
  if (refresh === undefined || outageEndsAt - timeOf(trace, refresh) > METADATA_TO_WRITE_MS)
    return {
      text: 'While its old request still waits, the producer learns of the new leader, and sends its records there.',
    }
  return {
    text: `By chance, the periodic refresh of its metadata (${setting('metadata.max.age.ms')}) comes before its request times out, and names the new leader.`,
    steps: [{ event: refresh, text: 'The periodic refresh of the metadata tells the producer who the new leader is.' }],
  }
}

/** A shorter request timeout ends the wait for a silent leader, so that another wait becomes the longest. */
export function producerLeavesSooner(facts: Facts, { id, isShorter }: ChangedTime): WrittenExplanation | undefined {
  const { trace, nameOf, faultOf, timersOf } = facts
  if (id !== REQUEST_KEY || !isShorter) return undefined
  const wait = expiredRequestsOf(facts).find(
    (each) => faultOf(each.broker, each) && hasKind(trace, each.endEvent, CLOSE),
  )
  if (!wait) return undefined
  return {
    text: `The shorter ${termsOf(trace).requestTimeout} makes the producer stop waiting for ${nameOf(wait.broker, wait)} sooner.`,
    timers: timersOf(REQUEST_KEY),
    steps: [{ event: wait.endEvent }],
  }
}

/**
 * Fits if the leader of a partition at `atMs` is too far away for the request timeout, and requests to such a broker time out
 * while it is healthy. The partition then gets no acknowledgments with or without a fault.
 */
export function leaderIsTooFar(facts: Facts, partition: number, atMs: number): WrittenExplanation | undefined {
  const { trace, input, scenario, periods, faultOf, setting, timersOf } = facts
  const timeoutMs = Number(settingValue(scenario, 0, REQUEST_KEY)?.value)
  const roundTripTo = (broker: number): number => 2 * latencyFromProducer(input.network, broker)
  const isTooFar = (broker: number): boolean => broker >= 0 && roundTripTo(broker) > timeoutMs
  const leader = periods[partition].findLast(({ from }) => from <= atMs)?.leader ?? -1
  if (!isTooFar(leader)) return undefined
  const event = readRequestTimeouts(trace).events?.find((each) => {
    const [{ host = -1 }, at] = [subjectAt(trace, each), timeOf(trace, each)]
    return hasRule(trace, each, REQUEST_TIMED_OUT) && isTooFar(host) && !faultOf(host, { from: at - timeoutMs, to: at })
  })
  if (event === undefined) return undefined
  return {
    text: `A round trip between the producer and the leader takes ${formatDuration(roundTripTo(leader))}, which is longer than ${setting(REQUEST_KEY)}. So requests time out even while the broker is healthy.`,
    timers: timersOf(REQUEST_KEY),
    suspects: [REQUEST_KEY, 'latency', 'zoneLatency'],
    steps: [{ event }],
    alsoCovers: 'all',
  }
}

/** Fits if requests time out before any fault has begun. */
export function healthyLeaderIsTooSlow({ trace, scenario, setting, timersOf }: Facts): WrittenExplanation | undefined {
  const { event } = readRequestTimeouts(trace)
  if (event < 0 || !hasRule(trace, event, REQUEST_TIMED_OUT)) return undefined
  if (worldOf(scenario, 0).faults.some(({ on, at }) => on && at <= timeOf(trace, event))) return undefined
  return {
    text: `Even without a fault, a broker needs longer for a response than ${setting(REQUEST_KEY)}. Each time, the producer closes the connection, and has to connect again.`,
    timers: timersOf(REQUEST_KEY),
    suspects: [REQUEST_KEY, 'latency', 'zoneLatency'],
  }
}

/** The leader moves late, and by then the producer has begun another wait for the old one. */
export function waitsForSessionAndRequest(facts: PartFacts): WrittenExplanation | undefined {
  const { trace, part, parts, setting, sessionKey, nameOf, timersOf } = facts
  const last = parts.findLast(({ wait }) => wait?.broker === part.broker)
  if (!last?.wait || last.from < part.to || !hasKind(trace, last.endEvent, CLOSE)) return undefined
  const isNotable = last.to - part.to >= lengthOf(part) / 5
  if (!isNotable || last.wait.to > last.to) return undefined
  const { key } = timerOf(trace, last.wait)
  return {
    text: `The leader moves only after ${setting(sessionKey)}. By then, the producer is waiting for ${nameOf(part.broker, part)} again, until ${setting(key)} expires.`,
    timers: timersOf(sessionKey, key),
    alsoCovers: ['producer waits'],
  }
}

export function expiredBatchLeavesGap({ setting, timersOf }: PartFacts): WrittenExplanation {
  return {
    text: `An expired batch leaves a gap in the sequence numbers. The leader rejects the next batch with OUT_OF_ORDER_SEQUENCE_NUMBER until that batch expires too, after ${setting(DELIVERY_KEY)}.`,
    timers: timersOf(DELIVERY_KEY),
  }
}

export function connectionIsFull({ setting }: PartFacts): WrittenExplanation {
  return {
    text: `The application sends more than the connection can carry with ${setting(IN_FLIGHT)}, so records expire while they wait behind earlier requests.`,
    suspects: [IN_FLIGHT, 'batch.size', 'rate', 'recordEvery', 'latency', 'zoneLatency'],
  }
}

export function producerBacksOff({ part }: PartFacts): WrittenExplanation {
  const suspects = ['retry.backoff.ms', RECONNECT_KEY].flatMap(withMaximumKey)
  if (part.endEvent < 0)
    return {
      text: 'The leader is ready, but the producer backs off, because its attempts to write have failed.',
      suspects,
    }
  return {
    text: `The leader is ready, but the producer pauses between its attempts. It needs ${formatLength(part)} to find the leader and to send its records there.`,
    suspects,
  }
}
