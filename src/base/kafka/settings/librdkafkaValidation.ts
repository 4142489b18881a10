// Models      the rules between the simulated settings of librdkafka: it rejects a combination, or adjusts what is not set.
// librdkafka  rd_kafka_conf_finalize, rd_kafka_topic_conf_finalize.
// Leaves out  the settings that no lab simulates. The configuration check has those (librdkafka/rules.ts).

import type { ValidationContext } from './crossValidation.ts'
import { PROTOCOL_KEY } from './groupProtocol.ts'
import type { Value } from './types.ts'
import { rejectedField, type ValidationNote } from './valueValidation.ts'

const IDEMPOTENCE = 'enable.idempotence'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'
const MESSAGE_TIMEOUT = 'message.timeout.ms'
const LINGER = 'linger.ms'
const IDEMPOTENT_IN_FLIGHT = 5

const isSet = ({ given }: ValidationContext, key: string): boolean => Object.hasOwn(given, key)

/** Undefined for the settings of a Java client. */
const valueIn = ({ given, definitionOf }: ValidationContext, key: string): Value | undefined =>
  definitionOf(key) && (given[key] ?? definitionOf(key)?.default)

const reject = ({ fields }: ValidationContext, key: string, ...note: ValidationNote): void =>
  void fields.push(rejectedField(key, 'native conflict', ...note))

function adjust(context: ValidationContext, key: string, value: number, by: string): void {
  context.effective[key] = value
  context.fields.push({ key, verdict: 'adjusted', value, note: ['native follows', value, by], rule: 'librdkafka' })
}

/** Compares the values, or the defaults of those that are not set. The problem is reported for a key that is set. */
function checkAtLeast(context: ValidationContext, larger: string, smaller: string): void {
  const [large, small] = [larger, smaller].map((key) => Number(valueIn(context, key)))
  if (large < small)
    reject(context, isSet(context, larger) ? larger : smaller, 'native order', larger, large, smaller, small)
}

function checkIdempotence(context: ValidationContext): void {
  if (String(valueIn(context, IDEMPOTENCE)).toLowerCase() !== 'true') return
  if (!isSet(context, IN_FLIGHT)) adjust(context, IN_FLIGHT, IDEMPOTENT_IN_FLIGHT, IDEMPOTENCE)
  else if (Number(valueIn(context, IN_FLIGHT)) > IDEMPOTENT_IN_FLIGHT)
    reject(context, IN_FLIGHT, 'native idempotence', 'at most 5 in-flight requests')
  if (Number(valueIn(context, 'retries')) < 1) reject(context, 'retries', 'native idempotence', 'at least one retry')
  if (Number(valueIn(context, 'acks')) >= 0) reject(context, 'acks', 'native idempotence', 'acks=all')
}

function checkLinger(context: ValidationContext): void {
  const [timeout, linger] = [MESSAGE_TIMEOUT, LINGER].map((key) => Number(valueIn(context, key)))
  if (!(timeout > 0 && timeout <= linger)) return
  if (isSet(context, LINGER)) reject(context, LINGER, 'native linger', linger, timeout)
  else adjust(context, LINGER, timeout - 0.1, MESSAGE_TIMEOUT)
}

/** `definitionOf` of the context knows only the rows of librdkafka. */
export function applyLibrdkafkaRules(context: ValidationContext): void {
  checkIdempotence(context)
  checkLinger(context)
  for (const prefix of ['', 'consumer.'])
    checkAtLeast(context, `${prefix}reconnect.backoff.max.ms`, `${prefix}reconnect.backoff.ms`)
  if (!/consumer/i.test(String(context.given[PROTOCOL_KEY])))
    checkAtLeast(context, 'max.poll.interval.ms', 'session.timeout.ms')
}
