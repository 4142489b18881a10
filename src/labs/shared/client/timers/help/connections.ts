// The texts of the timeouts of a request and of a connection attempt.

import type { TimerHelp, TimerHelps } from '../../../../../base/core/timerHelp.ts'
import { type DescribedClient, firstReleaseOf } from './describedClient.ts'
import { ONLY_DEBUG } from './kernel.ts'

export const connectionHelp = (client: DescribedClient): TimerHelps<'request' | 'setup'> => ({
  request: client.network.requestExpiry === 'each, at its deadline' ? draftRequest : request(client),
  setup: client.network.setupTimeout === 'lazy' ? draftSetup : setup(client),
})

const SENT = {
  starts: 'when the client sends a request. Each retry gets a new timer.',
  stops: 'when the response arrives.',
}

const LATE = 'The client checks this timeout only between its network polls, so it can notice it late.'

/** The level of the messages of both timeouts. The sources that were read are those of Kafka 0.9, 2.1, 2.7 and 4.3. */
function logLevelOf({ isSince }: DescribedClient): string | undefined {
  if (!isSince('2.8.0')) return ONLY_DEBUG
  return isSince('4.3.0') ? undefined : 'Kafka 2.7 logs this message at DEBUG, and Kafka 4.3 logs it at INFO.'
}

function request(client: DescribedClient): TimerHelp {
  const { kind, producer, hasSetupTimeout } = client
  const shared = {
    ...SENT,
    log: client.hasRequestTimeout ? 'Disconnecting from node 1 due to request timeout.' : undefined,
    logLevel: logLevelOf(client),
    since: firstReleaseOf(client, '0.9'),
    kip: kind === 'admin' ? 'KIP-117' : 'KIP-19',
    source: 'NetworkClient.handleTimedOutRequests',
  }
  if (kind !== 'producer')
    return {
      ...shared,
      expiry:
        'The client closes the connection, which fails all requests on it. The client retries those requests if their calls have time left.',
      relation: client.isSince(kind === 'admin' ? '3.0.0' : '0.10.0.0')
        ? 'Before a request is sent, it can also wait this long for its connection. That is a separate timer.'
        : undefined,
    }
  const connecting = `It does not cover the time to connect, which is limited by ${hasSetupTimeout ? 'the setup timeout' : 'the kernel'}.`
  const hasDelivery = producer.batchExpiry === 'delivery timeout'
  return {
    ...shared,
    expiry: `The client closes the connection, which fails all requests on it. The producer sends their records again${hasDelivery ? '' : ', but only if retries is above 0'}. The broker may have written the records already, so a retry without idempotence can write them twice.`,
    relation: hasDelivery
      ? `It limits one attempt, and the delivery timeout limits all attempts together. ${connecting} With acks=all, it includes the wait for the followers. Kafka’s documentation advises a value above replica.lag.time.max.ms. ${LATE}`
      : `It limits one attempt, so each retry can take this long again. ${connecting} ${LATE}`,
    tooShort: { lab: 'requests', preset: 'duplicates', text: 'A broker freezes, and a record is written twice' },
    tooLong: { lab: 'failover', preset: 'killed-or-frozen', variant: 1, text: 'A frozen leader stops writes for 31 s' },
  }
}

const draftRequest: TimerHelp = {
  ...SENT,
  expiry:
    'The request fails, and the client retries its records if retries is above 0. The broker may have written the records already.',
  relation: 'It starts only when a batch is sent, so a batch that is not sent yet can wait forever.',
  since: 'the draft of KIP-19, which was never released',
  source: 'KIP-19, first draft',
  sourceIn: null,
}

const setupExamples = (variant: number): Pick<TimerHelp, 'tooShort' | 'tooLong'> => ({
  tooShort: {
    lab: 'client',
    preset: 'draft-against-shipped',
    variant,
    text: 'The client closes a slow connection attempt that would succeed',
  },
  tooLong: {
    lab: 'client',
    preset: 'offline-servers',
    variant: 1,
    text: 'Each offline broker delays the start by 10 s',
  },
})

function setup(client: DescribedClient): TimerHelp {
  const { kind, network, hasSetupTimeout } = client
  const outer =
    kind === 'producer'
      ? 'Records do not fail because of this, but their own timeouts keep running.'
      : 'The call continues.'
  return {
    starts: 'when the client starts to connect to a broker.',
    stops:
      network.checkingFrom === 'tcp up'
        ? 'when TCP connects, or the attempt fails. It does not cover TLS or SASL.'
        : 'when TCP, TLS and SASL are done, or the attempt fails.',
    expiry: `The client closes the socket. It tries again after the reconnect backoff, and can ask another broker for metadata. ${outer}`,
    relation:
      'It doubles after each failure, up to socket.connection.setup.timeout.max.ms, and varies at random by ±20%. If the kernel gives up on the connection first, the attempt fails then. A refused connection fails at once.',
    log: hasSetupTimeout
      ? 'Disconnecting from node 1 due to socket connection setup timeout. The timeout value is 10047 ms.'
      : undefined,
    logLevel: logLevelOf(client),
    since: 'Kafka 2.7',
    kip: 'KIP-601',
    source: 'NetworkClient.handleTimedOutConnections, ClusterConnectionStates.isConnectionSetupTimeout',
    ...setupExamples(1),
  }
}

const draftSetup: TimerHelp = {
  starts: 'when the client starts to connect to a broker.',
  stops: 'when TCP connects, or the attempt fails.',
  expiry: 'The client closes the socket, but only when it next chooses a broker for a metadata request.',
  relation: 'It never grows. While the client does not need metadata, an attempt lasts until the kernel gives up.',
  since: 'the draft of KIP-601, which was never released',
  source: 'KIP-601, first draft; NetworkClient.leastLoadedNode',
  sourceIn: null,
  ...setupExamples(0),
}
