// The names, terms and errors of the client that a text is about.
//
// Rules, timers and statements identify a setting by its key in the Java client. Code that writes a text looks up the name
// here. It passes a variant or a trace, both of which list their clients. For example,
// `keyFor(trace, 'request.timeout.ms')` is `socket.timeout.ms` in a run of librdkafka.

import { withArticle } from '../core/text/grammar.ts'
import { type ClientChoice, type ClientRole, usesLibrdkafka } from './clients.ts'
import { withoutPrefix } from './settings/consumerKeys.ts'
import { documentedKeyOf, librdkafkaKeyOf } from './settings/librdkafkaKeys.ts'

/** A variant, or the trace of its run. */
export type WithClients = Pick<ClientChoice, 'clients'>

/** The name of a setting in its client. That is the producer, unless the id has the prefix `consumer.`. */
export function keyFor(of: WithClients, id: string): string {
  const key = withoutPrefix(id)
  return usesLibrdkafka(of, id.startsWith('consumer.') ? 'consumers' : 'producer')
    ? documentedKeyOf(librdkafkaKeyOf(key))
    : key
}

const javaTerms = {
  /** The call that hands a record to the producer. */
  send: 'send()',
  /** What sends the batches. A text puts `the` before this term and before `queue`. */
  sender: 'Sender',
  queue: 'accumulator',
  /** When the client notices that a timeout has expired. */
  checks: 'when its network poll returns',
  /** The call of a consumer that commits and waits for the result. */
  commit: 'commitSync()',
  /** The limit of 1 request. */
  requestTimeout: 'request timeout',
  /** The limit of a record, with all its attempts. */
  deliveryTimeout: 'delivery timeout',
}

const librdkafkaTerms: typeof javaTerms = {
  send: 'produce()',
  sender: 'producer',
  queue: 'queue',
  checks: 'once a second',
  commit: 'commit()',
  requestTimeout: 'socket timeout',
  deliveryTimeout: 'message timeout',
}

export const termsOf = (of: WithClients, role: ClientRole = 'producer'): typeof javaTerms =>
  usesLibrdkafka(of, role) ? librdkafkaTerms : javaTerms

const librdkafkaStates: { readonly [state: string]: string | undefined } = {
  ABSENT: 'INIT',
  DISCONNECTED: 'DOWN',
  CONNECTING: 'CONNECT',
  CHECKING_API_VERSIONS: 'APIVERSION_QUERY',
  READY: 'UP',
}

/** A state of the producer's connection, as its client logs it. A trace has the states of the Java client. */
export const stateNameFor = (of: WithClients, state: string): string =>
  (usesLibrdkafka(of, 'producer') && librdkafkaStates[state]) || state

/** librdkafka reports codes, such as `_MSG_TIMED_OUT`, where the Java client has exceptions. */
export const isErrorCode = (outcome: string): boolean => /^[A-Z_]+$/.test(outcome)

/** Whether the outcome of a record or a call is an error. */
export const isError = (outcome: string): boolean => outcome.endsWith('Exception') || isErrorCode(outcome)

/** An error within a sentence: `a TimeoutException`, `_MSG_TIMED_OUT`. */
export const errorPhrase = (error: string): string => (isErrorCode(error) ? error : withArticle(error))
