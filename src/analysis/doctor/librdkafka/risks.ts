// The risks for timing and durability that follow from the values alone. Times are in ms.

import { code } from '../../../base/core/text/richText.ts'
import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { NativeConfig, NativeVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { valueIn } from '../../../base/kafka/librdkafka/verdict.ts'
import { SUSPECT_BELOW_MS } from '../units.ts'
import { type NativeProblem, textIn } from './problems.ts'
import { texts } from './texts.ts'

const ACKS = 'request.required.acks'

export function shortTimeouts(config: NativeConfig): NativeProblem[] {
  return config.given.flatMap(([name, text = '']) => {
    const { name: key = '', client = config.client, deprecated } = definitionOf(name, config.version) ?? {}
    const isTimeout = /timeout\.ms$|^max\.poll\.interval\.ms$/.test(key) && client === config.client && !deprecated
    if (!isTimeout || !/^[1-9]\d*$/.test(text) || Number(text) >= SUSPECT_BELOW_MS) return []
    return {
      texts: texts.unit,
      severity: 'risky',
      keys: [key],
      sentence: ['librdkafka reads ', code(`${name}=${text}`), ` as ${text} ms, not ${text} s.`],
      candidates: [[{ key, value: `${text}000` }]],
    } as const
  })
}

const usesClassicGroup = (config: NativeConfig, verdict: NativeVerdict): boolean =>
  config.client === 'consumer' &&
  (!definitionOf('group.protocol', config.version) || valueIn(config, verdict, 'group.protocol') === 'classic')

/** The broker's defaults. */
export const [MIN_SESSION, MAX_SESSION] = [6000, 1_800_000]

export function rejectedSession(config: NativeConfig, verdict: NativeVerdict): NativeProblem[] {
  const key = 'session.timeout.ms'
  const session = Number(valueIn(config, verdict, key))
  // A shorter one was probably meant in seconds, which is another finding.
  const isShort = session >= SUSPECT_BELOW_MS && session < MIN_SESSION
  if (!usesClassicGroup(config, verdict) || !(isShort || session > MAX_SESSION)) return []
  const [side, limit] = isShort ? ['min', MIN_SESSION] : ['max', MAX_SESSION]
  const sentence = [
    code(`${key}=${session}`),
    ` is ${isShort ? 'below' : 'above'} the broker’s default `,
    code(`group.${side}.session.timeout.ms=${limit}`),
    '. Unless your brokers allow it, the consumer cannot join its group.',
  ]
  const candidates = [[{ key, value: String(isShort ? 10_000 : MAX_SESSION) }]]
  return [{ texts: texts.session, severity: 'risky', keys: [key], sentence, candidates }]
}

export function lateHeartbeat(config: NativeConfig, verdict: NativeVerdict): NativeProblem[] {
  const keys = ['heartbeat.interval.ms', 'session.timeout.ms']
  const [interval, session] = keys.map((key) => Number(valueIn(config, verdict, key)))
  if (!usesClassicGroup(config, verdict) || !(interval >= session)) return []
  const sentence = [
    code(`${keys[0]}=${interval}`),
    ' is not less than ',
    code(`${keys[1]}=${session}`),
    '. The session can expire between 2 heartbeats, and the consumer then leaves its group.',
  ]
  const candidates = [[{ key: keys[0], value: String(Math.floor(session / 3)) }]]
  return [{ texts: texts.heartbeat, severity: 'risky', keys, sentence, candidates }]
}

export function noPeriodicCommits(config: NativeConfig, verdict: NativeVerdict): NativeProblem[] {
  const key = 'auto.commit.interval.ms'
  if (config.client !== 'consumer' || Number(valueIn(config, verdict, key)) !== 0) return []
  if (String(valueIn(config, verdict, 'enable.auto.commit')) !== 'true') return []
  const sentence = [
    code(`${key}=0`),
    ' turns periodic commits off. Unless your code commits, a crash repeats all records since the last rebalance.',
  ]
  return [
    { texts: texts.autoCommit, severity: 'notable', keys: [key], sentence, candidates: [[{ key, value: '5000' }]] },
  ]
}

export function weakAcks(config: NativeConfig, verdict: NativeVerdict): NativeProblem[] {
  const acks = Number(valueIn(config, verdict, ACKS))
  const isRejected = verdict.rejections.some(({ keys }) => keys[0] === ACKS)
  if (config.client !== 'producer' || !(acks >= 0) || isRejected) return []
  const effect = [
    'the producer gets no response, so it does not detect lost records',
    'the leader acknowledges a record before its followers have it. A leader crash can lose that record',
    'the client starts, but brokers reject its requests',
  ][Math.min(acks, 2)]
  const sentence = ['With ', code(`acks=${textIn(config, ACKS)}`), `, ${effect}.`]
  const candidates = [[{ key: ACKS, value: 'all' }], [{ key: ACKS }]]
  const about = acks > 1 ? { ...texts.acks, problem: 'Brokers reject this value of acks' } : texts.acks
  return [{ texts: about, severity: acks === 1 ? 'notable' : 'risky', keys: [ACKS], sentence, candidates }]
}

/** A crashed leader is replaced after the default broker.session.timeout.ms of 9 s, and the client needs a moment to learn of it. */
const FAILOVER_MS = 12_000

export function shortDelivery(config: NativeConfig, verdict: NativeVerdict): NativeProblem[] {
  const key = 'message.timeout.ms'
  const timeout = Number(textIn(config, key))
  if (
    config.client !== 'producer' ||
    verdict.rejections.length > 0 ||
    !(timeout >= SUSPECT_BELOW_MS && timeout < FAILOVER_MS)
  )
    return []
  const sentence = [
    code(`${key}=${timeout}`),
    ' may not outlast the crash of a leader, which a cluster with default settings replaces after about 9 s. Records then fail.',
  ]
  return [
    { texts: texts.delivery, severity: 'notable', keys: [key], sentence, candidates: [[{ key, value: '60000' }]] },
  ]
}
