// The errors of transactions and of SASL, in the words of each client. Names and numbers are invented.

import { expect, test } from 'vitest'
import { diagnosisOf } from '../../../src/tools/diagnose/diagnosis.ts'
import { readLog } from '../../../src/tools/diagnose/readLog.ts'

const diagnose = (text: string) => diagnosisOf(readLog(text))
const JAVA = 'org.apache.kafka.common.errors.'
const RD = '%3|1747037712.404|FAIL|rdkafka#producer-1| [thrd:main]: '
const BROKER = 'INFO [SocketServer listenerType=BROKER, nodeId=1] '

// biome-ignore format: a case is one line.
test.each([
  [`${JAVA}ProducerFencedException: There is a newer producer with the same transactionalId which fences the current one.`, 'Java producer', 'long-transaction', 'transaction.timeout.ms'],
  ['KafkaJSProtocolError: Producer attempted an operation with an old epoch. Either there is a newer producer with the same transactionalId', 'KafkaJS producer', 'long-transaction', 'transactionTimeout'],
  ['kafka server: Producer attempted an operation with an old epoch', 'sarama producer', 'long-transaction', 'Producer.Transaction.Timeout'],
  ['aiokafka.errors.ProducerFenced: There is a newer producer using the same transactional_id', 'aiokafka producer', 'long-transaction', 'transaction_timeout_ms'],
  [`${JAVA}InvalidProducerEpochException: Epoch of producer 7 at offset 12 in t-0 is 3, which is smaller than the last seen epoch 4`, 'Server or framework', 'long-transaction', 'transaction.timeout.ms'],
  [`KafkaException: Cannot execute transactional method because we are in an error state\nCaused by: ${JAVA}InvalidPidMappingException: The producer attempted to use a producer id which is not currently assigned to its transactional id.`, 'Java producer', 'transactional-id-expired', 'transactional.id.expiration.ms'],
  ['org.apache.kafka.common.KafkaException: Unexpected error in InitProducerIdResponse; The transaction timeout is larger than the maximum value allowed by the broker (as configured by transaction.max.timeout.ms).', 'Java producer', 'above-transaction-maximum', 'transaction.timeout.ms'],
  [`${JAVA}TimeoutException: Timeout expired after 60000milliseconds while awaiting InitProducerId`, 'Java producer', 'transaction-log', 'max.block.ms'],
  ['KafkaError{code=_TIMED_OUT,val=-185,str="Failed to initialize Producer ID: Local: Timed out"}', 'librdkafka producer', 'transaction-log'],
  [`${RD}Failed to acquire transactional PID from broker TxnCoordinator/1: Broker: Transactional Id authorization failed`, 'librdkafka producer', 'transaction-acl'],
  [`${RD}Failed to acquire idempotence PID from broker b:9092/1: Broker: Coordinator load in progress: retrying`, 'librdkafka producer', 'no-producer-ids'],
  [`${JAVA}UnknownProducerIdException: This exception is raised by the broker if it could not locate the producer metadata associated with the producerId in question.`, 'Java producer', 'producer-records-deleted', 'transactional.id.expiration.ms'],
  ['KafkaJSProtocolError: The broker received an out of order sequence number', 'KafkaJS producer', 'unordered-batches'],
  ['INFO [Consumer clientId=a, groupId=g] The following partitions still have unstable offsets which are not cleared on the broker side: [t-0]', 'Java consumer', 'open-transaction'],
  ['java.lang.IllegalStateException: Cannot attempt operation `abortTransaction` because the previous call to `commitTransaction` timed out and must be retried', 'Java producer', 'unfinished-transaction'],
  ['[0b6c1f3e]: Session too short: SASL_AUTHENTICATION_FAILED: SASL Authentication failed.', 'Any client', 'expiring-credentials'],
  [`${RD}sasl_ssl://b:9098/1: SASL authentication error: [0b6c1f3e]: Session too short (after 4ms in state AUTH_REQ)`, 'librdkafka producer', 'expiring-credentials'],
  ['KafkaJSSASLAuthenticationError: SASL OAUTHBEARER authentication failed: Cannot change principals during re-authentication from User.a: User.b', 'KafkaJS client', 'changed-principal'],
  [`${BROKER}Failed re-authentication with /10.0.0.1 (Authentication failed during re-authentication due to invalid credentials with SASL mechanism GSSAPI)`, 'Server or framework', 'expiring-credentials'],
  [`${BROKER}Failed authentication with /10.0.0.1 (Unexpected Kafka request of type METADATA during SASL handshake.)`, 'Server or framework', 'client-without-sasl'],
  ['DEBUG Disconnecting expired channel: org.apache.kafka.common.network.KafkaChannel@1f', 'Server or framework', 'no-reauthentication'],
  [`${JAVA}SaslAuthenticationException: Authentication failed: Invalid username or password`, 'Java client or server', 'wrong-credentials'],
  [`${JAVA}UnsupportedSaslMechanismException: Client SASL mechanism 'GSSAPI' not enabled in the server, enabled mechanisms are [PLAIN]`, 'Java client or server', 'mechanism-not-enabled'],
  [`${JAVA}IllegalSaslStateException: Unexpected handshake request with client mechanism PLAIN, enabled mechanisms are []`, 'Java client or server', 'listener-without-sasl'],
  [`${JAVA}SaslAuthenticationException: {"status":"invalid_token"}`, 'Java client or server', 'token-mismatch'],
  [`${JAVA}SaslAuthenticationException: An error: (GSS initiate failed [Caused by GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)])`, 'Java client or server', 'ticket-expired'],
])('%s', (text, writer, cause, timer?: string) => {
  const { matches } = diagnose(text)
  expect(matches.map((match) => [match.writer, match.causes[0].id, match.timers[0]])).toEqual([[writer, cause, timer]])
  expect(matches[0].message.meaning).toContain('There is no simulation of')
})

test.each([
  'if (error == Errors.PRODUCER_FENCED || e instanceof ProducerFencedException) {',
  'handler.addNotRetryableExceptions(InvalidProducerEpochException.class);',
  'HTTP 401 from the billing API: invalid_token',
])('%j is no message', (text) => {
  expect(diagnose(text).matches).toEqual([])
})

test('a connection that fails during a login is no rejected login', () => {
  const { matches } = diagnose(
    `${RD}SASL authentication error: SaslAuthenticateRequest failed: Local: Broker transport failure`,
  )
  expect(matches.flatMap(({ causes }) => causes.map(({ id }) => id))).not.toContain('wrong-credentials')
})

// biome-ignore format: a case is one line.
test.each([
  [`${JAVA}TimeoutException: Timed out waiting for a node assignment.\n${JAVA}SaslAuthenticationException: [0b6c]: Session too short`, 'about to'],
  [`${RD}sasl_ssl://b:9092/1: Disconnected (after 3600412ms in state UP)`, 'SASL session ended'],
  ['[0b6c]: Access denied: SASL_AUTHENTICATION_FAILED: SASL Authentication failed. (broker 1)', 'IAM policy'],
  [`${JAVA}TimeoutException: Timeout expired after 60000ms while awaiting InitProducerId\nINFO [Producer clientId=p] Cluster ID: abc`, 'fewer brokers'],
])('the whole of %j leads to %j', (text, words) => {
  const { headline, summary } = diagnose(text)
  expect(headline).toContain(words)
  expect(summary).not.toContain('a rejected login')
})
