// Models      the rules between settings, in the order in which librdkafka checks them when it creates a client.
// librdkafka  rd_kafka_conf_finalize, rd_kafka_topic_conf_finalize, rd_kafka_assignors_init.
// Leaves out  the rules of TLS and SASL. Share consumers.

import type { ClientState } from './state.ts'
import type { LibrdkafkaVersion } from './versions.ts'

const IDEMPOTENCE = 'enable.idempotence'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'
const LINGER = 'queue.buffering.max.ms'
const MESSAGE_TIMEOUT = 'message.timeout.ms'
const TRANSACTION_TIMEOUT = 'transaction.timeout.ms'
const STRATEGY = 'partition.assignment.strategy'

const checkPollInterval = (state: ClientState): void => state.atLeast('max.poll.interval.ms', 'session.timeout.ms')

function checkProtocol(state: ClientState): void {
  const protocol = state.text('group.protocol')
  if (protocol === 'classic') checkPollInterval(state)
  if (protocol !== 'consumer') return
  for (const key of ['session.timeout.ms', STRATEGY, 'group.protocol.type', 'heartbeat.interval.ms']) {
    const keys = [key, 'group.protocol', ...(key === STRATEGY ? ['group.remote.assignor'] : [])]
    if (state.effective.get(key) !== undefined)
      state.conflict(keys, `${key} must not be set with group.protocol=consumer.`)
  }
}

function checkFetchSizes(state: ClientState): void {
  if (state.isSet('fetch.max.bytes')) state.atLeast('fetch.max.bytes', 'message.max.bytes')
  if (!state.isSet('receive.message.max.bytes')) return
  const queued = Math.min(state.number('fetch.max.bytes'), state.number('queued.max.messages.kbytes') * 1024)
  const unset = Math.max(queued, state.number('message.max.bytes'))
  const least = (state.isSet('fetch.max.bytes') ? state.number('fetch.max.bytes') : unset) + 512
  const says = `receive.message.max.bytes must be at least fetch.max.bytes + 512 (${least}).`
  if (state.number('receive.message.max.bytes') < least)
    state.conflict(['receive.message.max.bytes', 'fetch.max.bytes'], says, least)
}

/** The setting has a wider range, but only for a share consumer. */
function checkMinBytes(state: ClientState): void {
  const bytes = state.number('fetch.min.bytes')
  const says = 'fetch.min.bytes takes a number from 1 to 100000000.'
  if (bytes < 1 || bytes > 100_000_000) state.rejections.push({ reason: 'value', keys: ['fetch.min.bytes'], says })
}

/** Version 2.6.1 has `group.protocol` too, but checks each consumer by the rules of the classic protocol. */
const consumerChecks: { readonly [version in LibrdkafkaVersion]: readonly ((state: ClientState) => void)[] } = {
  '1.9.2': [checkFetchSizes, checkPollInterval],
  '2.6.1': [checkFetchSizes, checkPollInterval],
  '2.16.0': [checkMinBytes, checkProtocol, checkFetchSizes],
}

const isTransactional = (state: ClientState): boolean => Boolean(state.text('transactional.id'))

function checkTransactions(state: ClientState): void {
  if (state.isSet('transactional.id') && state.text('transactional.id') === undefined)
    for (const key of [IDEMPOTENCE, 'socket.timeout.ms', MESSAGE_TIMEOUT]) state.adjust(key, undefined)
  if (!isTransactional(state)) return
  state.adjust(IDEMPOTENCE, 'true')
  if (state.text(IDEMPOTENCE) === 'false')
    state.conflict([IDEMPOTENCE, 'transactional.id'], 'transactional.id requires enable.idempotence=true.', 'true')
  const timeout = state.number(TRANSACTION_TIMEOUT)
  state.adjust('socket.timeout.ms', timeout - 100)
  if (state.number('socket.timeout.ms') > timeout + 100)
    state.conflict(
      ['socket.timeout.ms', TRANSACTION_TIMEOUT],
      `With transactions, socket.timeout.ms must be at most ${TRANSACTION_TIMEOUT} (${timeout}) + 100.`,
    )
}

function checkIdempotence(state: ClientState): void {
  if (state.text(IDEMPOTENCE) === 'false' && state.text('enable.gapless.guarantee') === 'true')
    state.conflict([IDEMPOTENCE, 'enable.gapless.guarantee'], 'enable.gapless.guarantee requires idempotence.', 'true')
  if (state.text(IDEMPOTENCE) !== 'true') return
  state.adjust(IN_FLIGHT, 5)
  if (state.number(IN_FLIGHT) > 5)
    state.conflict([IN_FLIGHT, IDEMPOTENCE], 'Idempotence requires at most 5 in-flight requests.', 5)
  if (state.number('message.send.max.retries') < 1)
    state.conflict(['message.send.max.retries', IDEMPOTENCE], 'Idempotence requires at least one retry.')
  const threshold = 'queue.buffering.backpressure.threshold'
  if (state.number(threshold) > 1) state.conflict([threshold, IDEMPOTENCE], `Idempotence requires ${threshold}=1.`, 1)
}

function checkLinger(state: ClientState): void {
  const timeout = state.number(MESSAGE_TIMEOUT)
  if (!(timeout > 0 && timeout <= state.number(LINGER))) return
  state.adjust(LINGER, timeout - 0.1)
  const says = `linger.ms (${state.text(LINGER)}) must be less than ${MESSAGE_TIMEOUT} (${timeout}).`
  if (state.isSet(LINGER) && !state.rejections.some(({ keys }) => keys[0] === LINGER))
    state.conflict([LINGER, MESSAGE_TIMEOUT], says)
}

function checkTopic(state: ClientState): void {
  checkLinger(state)
  if (state.text(IDEMPOTENCE) === 'true') {
    if (state.number('request.required.acks') >= 0)
      state.conflict(['request.required.acks', IDEMPOTENCE], 'Idempotence requires acks=all.', 'all')
    if (state.text('queuing.strategy') === 'lifo')
      state.conflict(['queuing.strategy', IDEMPOTENCE], 'Idempotence requires queuing.strategy=fifo.')
  }
  if (!isTransactional(state)) return
  const timeout = state.number(TRANSACTION_TIMEOUT)
  state.adjust(MESSAGE_TIMEOUT, timeout)
  const says = `With transactions, ${MESSAGE_TIMEOUT} must be at most ${TRANSACTION_TIMEOUT} (${timeout}).`
  if (state.number(MESSAGE_TIMEOUT) > timeout) state.conflict([MESSAGE_TIMEOUT, TRANSACTION_TIMEOUT], says, timeout)
  checkLinger(state)
}

export const strategies: readonly string[] = ['range', 'roundrobin', 'cooperative-sticky']

/** A producer checks this too. */
function checkStrategies(state: ClientState): void {
  const names = (state.text(STRATEGY) ?? '').split(/, */).filter(Boolean)
  const isMixed = new Set(names.map((name) => name === 'cooperative-sticky')).size > 1
  const says = `${STRATEGY} takes range and roundrobin, or cooperative-sticky alone.`
  if (isMixed || names.some((name) => !strategies.includes(name)))
    state.rejections.push({ reason: 'value', keys: [STRATEGY], says })
}

/** Adds the conflicts and the adjusted settings to `state`. */
export function checkRules(state: ClientState): void {
  const isProducer = state.config.client === 'producer'
  for (const check of isProducer ? [checkTransactions, checkIdempotence] : consumerChecks[state.config.version])
    check(state)
  if (!isProducer && state.isSet(IDEMPOTENCE)) state.effective.set(IDEMPOTENCE, 'false')
  const refresh = state.number('topic.metadata.refresh.interval.ms')
  if (!(refresh <= 0)) state.adjust('metadata.max.age.ms', 3 * refresh)
  state.atLeast('reconnect.backoff.max.ms', 'reconnect.backoff.ms')
  if (isProducer) checkTopic(state)
  checkStrategies(state)
}
