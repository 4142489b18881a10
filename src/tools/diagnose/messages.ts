// The clients and their messages. Of a client's messages with the same keyword, the first that applies counts.

import { authenticationErrors } from './clients/authentication.ts'
import { franzGo, kafkaGo, sarama } from './clients/go.ts'
import { kafkajs } from './clients/kafkajs.ts'
import { librdkafka } from './clients/librdkafka.ts'
import { aiokafka, kafkaPython } from './clients/python.ts'
import { messagesOf } from './clients/sharedMessages.ts'
import { transactionErrors } from './clients/transactions.ts'
import { adminMessages, consumerMessages } from './java/calls.ts'
import { connectionMessages } from './java/connections.ts'
import { integrationMessages } from './java/integrations.ts'
import { byRelease } from './java/parts.ts'
import { producerMessages } from './java/producer.ts'
import { quorumMessages } from './java/quorum.ts'
import { quotaMessages } from './java/quotas.ts'
import { rejectionMessages } from './java/rejections.ts'
import { replicaMessages } from './java/replicas.ts'
import { requestMessages } from './java/requests.ts'
import { responseMessages } from './java/responses.ts'
import { frameworkMessages, serverMessages } from './java/servers.ts'
import { transactionMessages } from './java/transactions.ts'
import type { JavaMessage, KnownMessage, LoggingClient, LoggingProcess } from './types.ts'
import { fallbacksOf } from './wordings/fallbacks.ts'
import { withRunOfError } from './wordings/simulatedErrors.ts'

const loggedBy = (process: LoggingProcess, list: readonly JavaMessage[]): JavaMessage[] =>
  list.map((message) => ({ process, ...message }))

/** The messages with these ids have another timer in the releases without default.api.timeout.ms. */
const withOlder = (since: string, ids: readonly string[], list: readonly JavaMessage[]): JavaMessage[] =>
  list.flatMap((message) => (ids.includes(message.id) ? byRelease(since, message) : message))

const java: LoggingClient = {
  id: 'java',
  name: 'Java',
  marks:
    /org\.apache\.|\bo\.a\.k|springframework|\bjava\.[a-z]+\.|\.java:\d|clientId=|commit failed on partition|(?<!\w|System\.)TimeoutException/,
  debug: 'To see the client’s own messages, set the logger org.apache.kafka.clients.NetworkClient to the level INFO.',
  timers: {},
  specialCauses: [],
  messages: [
    ...loggedBy('producer', producerMessages),
    ...transactionMessages,
    ...connectionMessages,
    ...requestMessages,
    ...responseMessages,
    ...rejectionMessages,
    ...quotaMessages,
    ...replicaMessages,
    ...loggedBy('consumer', withOlder('2.0', ['topic-metadata-timeout'], consumerMessages)),
    ...loggedBy('admin', withOlder('2.5', ['node-assignment', 'admin-deadline'], adminMessages)),
    ...loggedBy('server', [...serverMessages, ...quorumMessages, ...frameworkMessages, ...integrationMessages]),
  ].map((message) => ({ client: 'java', ...message })),
}

/** A text that fits several is read as that of the first. */
export const clients: readonly LoggingClient[] = [
  java,
  librdkafka,
  kafkaPython,
  aiokafka,
  kafkajs,
  sarama,
  kafkaGo,
  franzGo,
]

export const clientOf = (id: string): LoggingClient => clients.find((client) => client.id === id) ?? java

export const messages: readonly KnownMessage[] = clients
  .flatMap(({ id, messages: own }) => [
    ...own,
    ...messagesOf(id, transactionErrors, 'transactions'),
    ...messagesOf(id, authenticationErrors, 'SASL logins and re-authentication'),
    ...fallbacksOf(clientOf(id)),
  ])
  .map(withRunOfError)
