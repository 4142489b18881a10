// Says what is wrong with a broker or the way to it. An explanation adds a second sentence about what the client does then.

import { capitalize } from '../../../base/core/text/grammar.ts'
import { fieldOf, hasRule, type Trace } from '../../../base/core/trace/trace.ts'
import { DNS_TTL_KEY } from '../../../base/kafka/dnsCache.ts'
import { BROKER_CLOSED_ON_ERROR } from '../../../simulation/client/trace/rules.ts'
import type { ConnectionAttempt } from '../../shared/client/results/connectionAttempts.ts'
import { connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { faultBehind, faultPeriodsOf, type Setback } from './setbacks.ts'

/** Returns one sentence that names the problem. It names a fault only if the broker has that fault at the time. */
export function describeSetback(trace: Trace, setback: Setback): string {
  const broker = nameTarget(trace, setback)
  const has = (...kinds: string[]): boolean => faultBehind(trace, setback, ...kinds) !== undefined
  const Broker = capitalize(broker)
  switch (setback.problem) {
    case 'unanswered SYN':
      if (has('black hole')) return `${Broker} is offline, so an attempt to connect gets no answer and no error.`
      if (has('backlog full')) return `${Broker} has a full listen backlog, so its kernel ignores new connections.`
      return `Packets between the client and ${broker} are lost, so an attempt to connect gets no answer.`
    case 'slow handshake':
      return `The link to ${broker} is so slow that the connection does not open in time.`
    case 'stalled handshake':
      return `TCP connects to ${broker}, but the TLS or SASL handshake never completes.`
    case 'refused':
      if (has('stop', 'new address')) return `${Broker} is down, so its host refuses each connection.`
      return `The port of ${broker} is closed, so its host refuses each connection.`
    case 'unreachable':
      return `The network reports that ${broker} is unreachable, so each attempt to connect fails.`
    case 'wrong address':
      return `${Broker} gives the client a wrong address (advertised.listeners), so the client cannot connect to it.`
    case 'old address':
      return `${Broker} has a new IP address, but the client does not look it up and keeps trying the old one.`
    case 'cached address':
      return describeCachedAddress(broker, DNS_TTL_KEY)
    case 'tls mismatch':
      return `Only one side uses TLS, so ${broker} closes each connection without saying why.`
    case 'lost':
      if (has('black hole')) return `${Broker} is offline, so a request gets no response and no error.`
      return `Packets between the client and ${broker} are lost, so a request gets no response and no error.`
    case 'idle drop':
      return 'The load balancer has dropped the idle connection without telling the client, so the request is lost.'
    case 'frozen':
      return `${Broker} is frozen, so its connections stay open but its requests get no response.`
    case 'mute':
      return `${Broker} keeps the connection open, but does not answer the request.`
    case 'slow response':
      return `${Broker} answers, but its response takes longer than the client waits.`
    case 'reset':
      if (hasRule(trace, setback.attempt.endEvent, BROKER_CLOSED_ON_ERROR))
        return `${Broker} rejects a record. With acks=0, it cannot respond with an error, so it closes the connection.`
      if (has('stop', 'new address')) return `${Broker} goes down, so its host resets the connection.`
      return `The connection to ${broker} is reset.`
  }
}

export const describeCachedAddress = (broker: string, setting: string): string =>
  `${capitalize(broker)} has a new IP address, but the JVM keeps the old one in its cache (${setting}).`

/** Returns the name of the broker, or `one address of broker 1` if the client reaches it at another address meanwhile. */
function nameTarget(trace: Trace, { attempt }: Setback): string {
  const addressOf = ({ event }: ConnectionAttempt): number => fieldOf(trace, event, 'address')
  const faults = faultPeriodsOf(trace).filter(({ host, from }) => host === attempt.host && from <= attempt.endAt)
  const faultsEndAt = Math.max(0, ...faults.map(({ to }) => to))
  const worksElsewhere = connectionAttemptsIn(trace, trace.eventCount).some((other) => {
    const isOtherAddress = other.host === attempt.host && addressOf(other) !== addressOf(attempt)
    return isOtherAddress && other.at >= attempt.at && (other.readyAt ?? Infinity) < faultsEndAt
  })
  return worksElsewhere ? `one address of ${attempt.name}` : attempt.name
}
