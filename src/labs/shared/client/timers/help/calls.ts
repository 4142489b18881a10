// The texts of the timers of a consumer's or an admin client's blocking call.

import type { TimerHelp, TimerHelps } from '../../../../../base/core/timerHelp.ts'
import { type DescribedClient, firstReleaseOf } from './describedClient.ts'

export const callHelp = (client: DescribedClient): TimerHelps<'api' | 'api-versions'> => ({
  api: api(client),
  'api-versions': client.kind === 'admin' ? apiVersions : asAnyRequest,
})

function api(client: DescribedClient): TimerHelp {
  const isAdmin = client.kind === 'admin'
  const [since, kip] = isAdmin ? ['2.5', 'KIP-533'] : ['2.0', 'KIP-266']
  const texts = {
    starts: 'when the application makes a call. A retry does not restart it.',
    stops: 'when the call has its result, or an error that is not retried.',
    expiry: `${isAdmin ? 'The call’s future fails with' : 'The call throws'} a TimeoutException. A request that was sent may still take effect.`,
    source: isAdmin ? 'KafkaAdminClient.calcDeadlineMs' : 'KafkaConsumer.partitionsFor and other blocking calls',
  }
  if (!client.isSince(`${since}.0`))
    return {
      ...texts,
      relation: `In this release, request.timeout.ms also limits the whole call. So when a request times out, the call does not have time for a retry. Kafka ${since} adds default.api.timeout.ms.`,
      since: firstReleaseOf(client, since),
    }
  return {
    ...texts,
    relation: `It covers the whole call: connecting, all requests and all backoffs. If the application passes a timeout to the call, that timeout applies instead. ${isAdmin ? 'The setting must be at least request.timeout.ms.' : 'It does not apply to poll().'}`,
    since: `Kafka ${since}`,
    kip,
  }
}

const asAnyRequest: TimerHelp = {
  starts: 'when the client sends ApiVersions on a new connection.',
  stops: 'when the response arrives.',
  expiry: 'The client closes the connection.',
  relation: 'The Java producer does not have a separate timeout for this request. It uses the request timeout.',
  source: 'NetworkClient.handleTimedOutRequests',
}

const apiVersions: TimerHelp = {
  starts: 'when the admin client sends ApiVersions on a new connection.',
  stops: 'when the response arrives.',
  expiry: 'The client closes the connection.',
  relation: 'You cannot change this timeout. The timeout of a call usually expires much earlier.',
  default: '1 h',
  since: 'Kafka 0.11',
  source: 'KafkaAdminClient.createInternal, NetworkClient.handleTimedOutRequests',
}
