// Finds the sessions of brokers that expired in a run of real Kafka, so that their number can be compared with the simulation.
//
// The evidence is a controller's log line, such as "Fencing broker 2 because its session has timed out". But a controller
// logs that before it writes its decision, and without checking whether the broker is fenced already
// (ReplicationControlManager.maybeFenceOneStaleBroker). So three kinds of these lines change nothing, and are left out:
// - A paused controller resumes, and checks its old sessions before it learns that it was replaced. It cannot commit.
// - In Kafka 4, the session of a broker ends after a controlled shutdown has fenced it.
// - In Kafka 4.0, a new controller starts a session for a fenced broker, and that session ends too.
//
// An event has a time, the name of its process, and a `kind`. These kinds matter here:
//   expired      a controller logs the line above
//   active       a controller logs that it has become the active one
//   registered   a broker logs that it has registered, which begins a session
//   start        we start a process
//   SIGSTOP      we pause a process. SIGCONT resumes it, SIGKILL kills it, and SIGTERM shuts it down.

import { eventsOfKind, type RealEvent } from './events.ts'
import { brokerProcess } from './plan.ts'

/** Returns the log lines with which the active controller fenced a broker. `events` has log lines and the signals that we sent. */
export function expiredSessions(events: readonly RealEvent[]): RealEvent[] {
  const expiries: RealEvent[] = []
  const lastExpiryAtByBroker = new Map<string, number>()
  for (const line of eventsOfKind(events, 'expired')) {
    const earlierEvents = events.filter(({ at }) => at < line.at)
    const lastTakeover = earlierEvents.findLast(({ kind }) => kind === 'active')
    const isFromReplacedController = lastTakeover !== undefined && lastTakeover.process !== line.process
    if (isFromReplacedController) continue

    const broker = readFencedBroker(line)
    const brokerEvents = earlierEvents.filter(({ process }) => process === broker)
    const lastExpiryAt = lastExpiryAtByBroker.get(broker) ?? -Infinity
    if (isAlreadyFenced(brokerEvents, lastExpiryAt)) continue

    expiries.push(line)
    lastExpiryAtByBroker.set(broker, line.at)
  }
  return expiries
}

/** Returns the name of the process that a line is about: `broker-2` for "Fencing broker 2". */
function readFencedBroker({ text }: RealEvent): string {
  const brokerId = /Fencing broker (\d+)/.exec(text)?.[1]
  return brokerProcess(Number(brokerId))
}

/** Returns whether a broker is fenced after these events of its own. Its session last expired at `lastExpiryAt`. */
function isAlreadyFenced(brokerEvents: readonly RealEvent[], lastExpiryAt: number): boolean {
  const registrationIndex = brokerEvents.findLastIndex(({ kind }) => kind === 'registered')
  const sinceRegistration = brokerEvents.slice(registrationIndex + 1)
  // The broker may have been started again, and not have registered yet. The signals after that start reach the new
  // process, and say nothing about the old session.
  const nextStartAt = sinceRegistration.find(({ kind }) => kind === 'start')?.at ?? Infinity
  const sessionEvents = sinceRegistration.filter(({ at }) => at < nextStartAt)

  // A paused or killed broker is fenced if its session has expired since it stopped.
  const lastPauseOrResume = sessionEvents.findLast(({ kind }) => kind === 'SIGSTOP' || kind === 'SIGCONT')
  if (lastPauseOrResume?.kind === 'SIGSTOP') return lastPauseOrResume.at < lastExpiryAt
  const kill = sessionEvents.findLast(({ kind }) => kind === 'SIGKILL')
  if (kill) return kill.at < lastExpiryAt

  // SIGTERM starts a controlled shutdown, which fences the broker.
  return sessionEvents.some(({ kind }) => kind === 'SIGTERM')
}
