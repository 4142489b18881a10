// The mistaken values that librdkafka accepts without a warning. They need no run. Times are in ms.

import { code } from '../../../base/core/text/richText.ts'
import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaConfig, LibrdkafkaVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { valueIn } from '../../../base/kafka/librdkafka/verdict.ts'
import { SUSPECT_BELOW_MS } from '../units.ts'
import { findGivenText, type LibrdkafkaProblem } from './problems.ts'
import { texts } from './texts.ts'

const ACKS = 'request.required.acks'

export function shortTimeouts(config: LibrdkafkaConfig): LibrdkafkaProblem[] {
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

const usesClassicGroup = (config: LibrdkafkaConfig, verdict: LibrdkafkaVerdict): boolean =>
  config.client === 'consumer' &&
  (!definitionOf('group.protocol', config.version) || valueIn(config, verdict, 'group.protocol') === 'classic')

export function lateHeartbeat(config: LibrdkafkaConfig, verdict: LibrdkafkaVerdict): LibrdkafkaProblem[] {
  const keys = ['heartbeat.interval.ms', 'session.timeout.ms']
  const [interval, session] = keys.map((key) => Number(valueIn(config, verdict, key)))
  if (!usesClassicGroup(config, verdict) || !(interval >= session)) return []
  const sentence = [
    code(`${keys[0]}=${interval}`),
    ' is not less than ',
    code(`${keys[1]}=${session}`),
    '. The session can expire between two heartbeats, and the consumer then leaves its group.',
  ]
  const candidates = [[{ key: keys[0], value: String(Math.floor(session / 3)) }]]
  return [{ texts: texts.heartbeat, severity: 'risky', keys, sentence, candidates }]
}

export function noPeriodicCommits(config: LibrdkafkaConfig, verdict: LibrdkafkaVerdict): LibrdkafkaProblem[] {
  const key = 'auto.commit.interval.ms'
  if (config.client !== 'consumer' || Number(valueIn(config, verdict, key)) !== 0) return []
  if (String(valueIn(config, verdict, 'enable.auto.commit')) !== 'true') return []
  const sentence = [
    code(`${key}=0`),
    ' turns periodic commits off. Unless your code commits, all records since the last rebalance are processed again after a crash.',
  ]
  return [
    { texts: texts.autoCommit, severity: 'notable', keys: [key], sentence, candidates: [[{ key, value: '5000' }]] },
  ]
}

export function invalidAcks(config: LibrdkafkaConfig, verdict: LibrdkafkaVerdict): LibrdkafkaProblem[] {
  const isRejected = verdict.rejections.some(({ keys }) => keys[0] === ACKS)
  if (config.client !== 'producer' || !(Number(valueIn(config, verdict, ACKS)) > 1) || isRejected) return []
  const sentence = [
    'With ',
    code(`acks=${findGivenText(config, ACKS)}`),
    ', the client starts, but brokers reject its requests.',
  ]
  const candidates = [[{ key: ACKS, value: 'all' }], [{ key: ACKS }]]
  return [{ texts: texts.acks, severity: 'risky', keys: [ACKS], sentence, candidates }]
}
