// Finds the sessions of brokers that expired in a real run. A controller logs "Fencing broker" before it writes its
// decision, and without checking whether the broker is fenced already (ReplicationControlManager.maybeFenceOneStaleBroker).
// So 3 kinds of these lines change nothing:
// - A paused controller resumes, and checks its old sessions before it learns that it was replaced. It cannot commit.
// - In Kafka 4, the session of a broker ends after a controlled shutdown has fenced it.
// - In Kafka 4.0, a new controller starts a session for a fenced broker, and that session ends too.

import { eventsOfKind, type RealEvent } from './events.ts'
import { brokerProcess } from './plan.ts'

const brokerOf = ({ text }: RealEvent): string => brokerProcess(Number(/Fencing broker (\d+)/.exec(text)?.[1]))

const lastOf = (events: readonly RealEvent[], ...kinds: readonly string[]): RealEvent | undefined =>
  events.findLast(({ kind }) => kinds.includes(kind))

/** `own` has the events of a broker so far. `expiredAt` is when its session last expired. */
function isFenced(own: readonly RealEvent[], expiredAt: number): boolean {
  const sinceRegistration = own.slice(own.findLastIndex(({ kind }) => kind === 'registered') + 1)
  // Signals after the next start reach a process that has no session yet.
  const nextStart = sinceRegistration.find(({ kind }) => kind === 'start')?.at ?? Infinity
  const signals = sinceRegistration.filter(({ at }) => at < nextStart)
  const stop = [lastOf(signals, 'SIGSTOP', 'SIGCONT'), lastOf(signals, 'SIGKILL')].find(
    (signal) => signal && signal.kind !== 'SIGCONT',
  )
  return stop ? stop.at < expiredAt : lastOf(signals, 'SIGTERM') !== undefined
}

/** The log lines with which the active controller fenced a broker. */
export function expiredSessions(events: readonly RealEvent[]): RealEvent[] {
  const expired: RealEvent[] = []
  for (const line of eventsOfKind(events, 'expired')) {
    const broker = brokerOf(line)
    const before = events.filter(({ at }) => at < line.at)
    const own = before.filter(({ process }) => process === broker)
    const expiredAt = expired.findLast((each) => brokerOf(each) === broker)?.at ?? -Infinity
    const isReplaced = (lastOf(before, 'active') ?? line).process !== line.process
    if (!isReplaced && !isFenced(own, expiredAt)) expired.push(line)
  }
  return expired
}
