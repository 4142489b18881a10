// Explains a record whose request gets no response: who notices that, and when.

import type { WrittenExplanation } from '../../../../analysis/results/explanations/table.ts'
import { lengthOf, totalLengthOf } from '../../../../base/core/range.ts'
import { formatDuration, formatResultDuration } from '../../../../base/core/text/duration.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import { type EventIndex, fieldOf, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import { errorPhrase, keyFor, termsOf } from '../../../../base/kafka/vocabulary.ts'
import { DEFAULT_IDLE_LIMIT } from '../../../../base/scenario/faults.ts'
import { RETRIES_EXHAUSTED } from '../../../../simulation/client/trace/producerRules.ts'
import { DATA_GAVE_UP, UNBOUNDED_WAIT } from '../../../../simulation/client/trace/rules.ts'
import { decidingKeyOf, formatSettingAsCode, settingInForce } from '../../../shared/client/events/settingValue.ts'
import { batchExpirySetting } from '../../../shared/client/results/batchExpiry.ts'
import { recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../shared/client/results/recordIntervals.ts'
import { endingInputOf } from '../../explanations/facts.ts'
import { describeSetback } from '../../explanations/setbackSentences.ts'
import { faultBehind } from '../../explanations/setbacks.ts'
import { recordsByOutcome } from '../results/recordEnds.ts'
import type { RecordFacts } from './facts.ts'

type Explanation = WrittenExplanation | undefined

const REQUEST = 'request.timeout.ms'

/** A late check that takes a smaller share of the wait is not worth a sentence. */
const LATE_SHARE = 0.2

const timeoutOf = (trace: Trace, sendEvent: EventIndex): number =>
  fieldOf(trace, sendEvent, 'expiresAt') - timeOf(trace, sendEvent)

export function idleConnectionWasDropped({ trace, scenario, setback, intervals, wait }: RecordFacts): Explanation {
  if (setback?.problem !== 'idle drop') return undefined
  // The suspect is the timeout that ends the wait for the lost request.
  const key = intervals.find(({ from, to, rule }) => rule.setting && from < setback.to && setback.from < to)?.rule
    .setting
  const tested = { suspects: key ? [key] : [], about: ['faults'] } as const
  const lateMs = totalLengthOf(intervals.filter(({ what }) => what === 'late'))
  if (lateMs > LATE_SHARE * lengthOf(wait))
    return {
      text: `The load balancer has silently dropped the idle connection. The producer notices the ${termsOf(trace).requestTimeout} ${formatResultDuration(lateMs)} late, because it checks only ${termsOf(trace).checks}.`,
      timers: ['request', 'idle-limit'],
      ...tested,
    }
  const fault = scenario.world.faults.find(
    ({ on, kind, node }) => on && kind === 'drop idle' && node === setback.attempt.host,
  )
  const droppedAfterMs = fault?.idleFor ?? DEFAULT_IDLE_LIMIT
  const keptForMs = Number(settingInForce(scenario, 0, 'connections.max.idle.ms')?.value)
  if (!(keptForMs > droppedAfterMs)) return undefined
  return {
    text: `The load balancer silently drops an idle connection after ${formatDuration(droppedAfterMs)}, but the producer keeps it for ${formatDuration(keptForMs)} (connections.max.idle.ms). So the next request is lost.`,
    timers: ['idle-limit', 'idle'],
    ...tested,
  }
}

export function onlyTcpCouldNotice({ status, intervals, setback }: RecordFacts): Explanation {
  const last = intervals.at(-1)
  if (status !== 'pending' || last?.what !== 'in flight' || last.rule !== rules[UNBOUNDED_WAIT]) return undefined
  const tested = { timers: ['request', 'tcp-retries'], suspects: [], about: ['faults', 'unbounded'] } as const
  if (setback?.problem === 'frozen')
    return {
      text: 'The producer relies on TCP to notice a failure. A frozen broker’s kernel still acknowledges packets, so TCP never gives up.',
      ...tested,
    }
  if (setback?.problem === 'mute')
    return {
      text: 'The producer relies on TCP to notice a failure. The broker never answers this request, but its kernel still acknowledges packets, so only the broker can end the wait.',
      ...tested,
    }
  if (setback?.problem !== 'lost') return undefined
  return {
    text: 'The producer relies on TCP to notice a failure. Linux is still sending the lost request again when the simulation ends.',
    ...tested,
  }
}

export function tcpGivesUp(facts: RecordFacts): Explanation {
  const { trace, scenario, mainInterval, sendEvents, setback, ending } = facts
  if (mainInterval?.what !== 'in flight' || mainInterval.rule !== rules[DATA_GAVE_UP] || !setback) return undefined
  const endsRecord = ending === rules[RETRIES_EXHAUSTED] && sendEvents.length === 1
  if (!endsRecord) return undefined
  const key = decidingKeyOf(scenario, 'tcp_retries2')
  const about = { timers: ['request', 'tcp-retries'], endedBy: endingInputOf(facts, key), suspects: [key, 'retries'] }
  if (Number.isFinite(timeoutOf(trace, sendEvents[0])))
    return {
      ...about,
      text: `Linux gives up on the lost request (${key}) before the ${termsOf(trace).requestTimeout} expires. It reports the broken connection, and the record fails.`,
    }
  if (faultBehind(trace, setback, 'black hole'))
    return {
      ...about,
      text: `The producer relies on TCP to notice a failure. An offline broker sends no error, so Linux keeps sending the request until ${key} is used up.`,
    }
  return {
    ...about,
    text: `The producer relies on TCP to notice a failure. Lost packets cause no error, so Linux keeps sending the request until ${key} is used up.`,
  }
}

/** Whether the last record that fails has not timed out itself. */
function failsWithEarlierRequest(trace: Trace): boolean {
  const record = recordsByOutcome(trace).failed.at(-1)
  return record !== undefined && recordIntervalsOf(trace, record).at(-1)?.collateralOf !== undefined
}

export function requestTimeoutFailsRecord(facts: RecordFacts): Explanation {
  const { trace, scenario, intervals, sendEvents, setback, ending, wait } = facts
  const last = intervals.findLast(({ what }) => what === 'in flight')
  if (ending !== rules[RETRIES_EXHAUSTED] || last?.rule.setting !== REQUEST || !setback) return undefined
  const key = keyFor(trace, REQUEST)
  const retries = toPlainText([formatSettingAsCode(scenario, 0, 'retries')])
  const tested = { timers: ['request'], suspects: [REQUEST, 'retries'], about: ['faults'] } as const
  const error = errorPhrase(recordOutcomeOf(trace, facts.record) ?? '')
  if (last.collateralOf !== undefined || (facts.measure === 'failed' && failsWithEarlierRequest(trace)))
    return {
      text: `One request times out (${key}), and the producer closes the connection. So the other requests on that connection fail too, with ${error}.`,
      ...tested,
    }
  const lateMs = totalLengthOf(intervals.filter(({ what }) => what === 'late'))
  if (lateMs > LATE_SHARE * lengthOf(wait))
    return {
      text: `The producer checks ${key} only ${termsOf(trace).checks}, so it notices the timeout ${formatResultDuration(lateMs)} late.`,
      ...tested,
    }
  const about = { ...tested, endedBy: endingInputOf(facts, REQUEST) }
  const problem = describeSetback(trace, setback)
  const timedOut = intervals.filter(({ what, rule }) => what === 'in flight' && rule.setting === REQUEST)
  if (sendEvents.length > 1 && timedOut.length === sendEvents.length)
    return {
      ...about,
      text: `Each of the ${sendEvents.length} attempts waits for a response until ${key} expires. Then the producer has no retry left (${retries}), so the record fails.`,
    }
  if (sendEvents.length > 1) return undefined
  if (setback.problem === 'slow response')
    return {
      ...about,
      text: `${problem} The request fails after ${key}, and the producer does not retry (${retries}).`,
    }
  const isKip19 = setback.end === 'request timeout' && batchExpirySetting(scenario, 0) !== 'delivery.timeout.ms'
  if (isKip19 && setback.problem === 'lost')
    return {
      ...about,
      text: `Since Kafka 0.9 (KIP-19), the producer stops waiting after ${key}. It closes the connection and reports the error.`,
    }
  if (isKip19)
    return {
      ...about,
      text: `The producer has its own limit. After ${key}, it closes the connection and reports the error.`,
    }
  return {
    ...about,
    text: `The producer stops waiting for a response after ${key}. It does not retry (${retries}), so the record fails with ${error}.`,
  }
}

export function responseArrivesInTime({ trace, status, sendEvents, setback, mainInterval }: RecordFacts): Explanation {
  const isDelayed = setback?.end === 'recovered' && mainInterval?.what === 'in flight'
  if (status !== 'ok' || sendEvents.length !== 1 || !isDelayed) return undefined
  const limitMs = timeoutOf(trace, sendEvents[0])
  const waited = formatResultDuration(lengthOf(mainInterval))
  if (!Number.isFinite(limitMs))
    return {
      text: `${describeSetback(trace, setback)} The producer has no time limit, so it waits until the response arrives.`,
    }
  if (lengthOf(mainInterval) > limitMs)
    return {
      text: `The response arrives after ${waited}. The timeout of ${formatDuration(limitMs)} has passed, but the producer has not checked it yet, so it accepts the response.`,
      timers: ['request'],
    }
  return {
    text: `The response arrives after ${waited}, within the ${formatDuration(limitMs)} timeout, so the producer does not retry.`,
    timers: ['request'],
  }
}
