// Explains the waits and the expired sessions that are due to the controllers.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import type { Range } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { eventsOfKind, fieldOf, hasRule, timeOf } from '../../../base/core/trace/trace.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { SESSION } from '../../../simulation/cluster/trace/events.ts'
import { RENEWED_SESSION } from '../../../simulation/cluster/trace/rules.ts'
import { lacksMajorityIn } from '../results/outages.ts'
import { brokerName, isFencedWhileHealthy, isSessionExpiry } from '../trace/queries.ts'
import type { Facts, PartFacts } from './facts.ts'

export function controllersLackMajority({ trace, input, part, nameOf }: PartFacts): WrittenExplanation | undefined {
  if (!lacksMajorityIn(trace, part)) return undefined
  const broker = nameOf(part.broker, part)
  const tested = { suspects: ['zones'], about: ['faults'], lacking: 'the controllers’ majority' } as const
  if (input.controllers?.count === 1)
    return {
      text: `The only controller is down, so nobody can give the work of ${broker} to another broker.`,
      ...tested,
    }
  return {
    text: `Too many controllers are down, so they have no majority. Without a majority, they cannot give the work of ${broker} to another broker.`,
    ...tested,
  }
}

export function controllersHoldElection({ input, part, nameOf }: PartFacts): WrittenExplanation {
  return {
    text: `The active controller has failed too. Nobody can give the work of ${nameOf(part.broker, part)} to another broker until the controllers have elected a new one.`,
    suspects: [input.election.decidedBy],
  }
}

/** A replica cannot register, because a new controller has renewed its fenced session. */
export function oldSessionIsRenewed({ trace, part, setting, timersOf }: PartFacts): WrittenExplanation | undefined {
  const refusal = eventsOfKind(trace, SESSION).find(
    (event) =>
      hasRule(trace, event, RENEWED_SESSION) && part.from <= timeOf(trace, event) && timeOf(trace, event) < part.to,
  )
  if (refusal === undefined) return undefined
  const broker = brokerName(trace, fieldOf(trace, refusal, 'broker'))
  return {
    text: `A newly elected controller starts the old session of ${broker} again. The restarted ${broker} cannot register until ${setting(keys.session)} has passed.`,
    timers: timersOf(keys.session),
    suspects: [keys.session, 'electionRenewsFenced'],
  }
}

/** A healthy broker is fenced in this time, because its heartbeat does not reach the active controller. */
export function heartbeatWaitsForController(facts: Facts, { from, to }: Range): WrittenExplanation | undefined {
  const { trace, input, setting } = facts
  const fenced = eventsOfKind(trace, SESSION).find(
    (event) => from <= timeOf(trace, event) && timeOf(trace, event) <= to && isFencedWhileHealthy(trace, event),
  )
  if (fenced === undefined) return undefined
  const { length, decidedBy } = input.heartbeatTimeout
  const broker = capitalize(brokerName(trace, fieldOf(trace, fenced, 'broker')))
  if (input.controllers?.count === 1)
    return {
      text: `${broker} is healthy, but the only controller does not get its heartbeats for ${setting(keys.session)}. So the controller treats it as failed.`,
      timers: ['broker-session'],
      suspects: [keys.session],
      about: ['faults'],
    }
  const waits = decidedBy
    ? `${broker} is healthy, but its heartbeat waits ${formatResultDuration(length)} for a failed controller (${setting(decidedBy)} on the broker).`
    : `${broker} is healthy, but its heartbeat waits ${formatResultDuration(length)} for a failed controller.`
  return {
    text: `${waits} Meanwhile, the new controller treats it as failed.`,
    timers: ['broker-heartbeat', 'broker-session'],
    suspects: [...new Set([decidedBy ?? keys.ownSession, keys.session])],
    about: ['faults'],
  }
}

export function sessionExpires({ setting, sessionKey, timersOf }: Facts): WrittenExplanation {
  return {
    text: `The session of a broker expires, because none of its heartbeats arrives for ${setting(sessionKey)}.`,
    timers: timersOf(sessionKey),
    suspects: [sessionKey],
    about: ['faults'],
  }
}

export function sessionIsShorterThanHeartbeat(facts: Facts): WrittenExplanation | undefined {
  const { trace, input, setting, timersOf } = facts
  const { sessionTimeout, heartbeatInterval } = input.config
  if (sessionTimeout >= heartbeatInterval) return undefined
  const expiries = eventsOfKind(trace, SESSION).filter((event) => isSessionExpiry(trace, event))
  // Each broker can have one expiry because of a fault.
  if (expiries.length <= input.brokers.length) return undefined
  return {
    text: `Brokers send a heartbeat only every ${formatResultDuration(heartbeatInterval)}, and ${setting(keys.session)} is shorter than that. So the controller keeps treating healthy brokers as failed.`,
    alsoCovers: 'all',
    timers: timersOf(keys.session),
  }
}

export function healthyBrokerIsFenced(facts: Facts): WrittenExplanation | undefined {
  return heartbeatWaitsForController(facts, { from: 0, to: facts.trace.until })
}
