// Who waits for whom while a partition stalls, and the timer that would end that wait.

import { capitalize } from '../../../base/core/text/grammar.ts'
import type { RunningTimer } from '../../../drawing/cluster/card.ts'
import { nextTick, seededPhases } from '../../../simulation/cluster/input/phases.ts'
import type { WriteState } from '../../../simulation/cluster/trace/events.ts'
import { quorumTimerAt, sessionAt } from './controller.ts'
import type { Servers } from './servers.ts'
import type { Cause } from './stalls.ts'

/** The timers that `clusterCause` can name. */
export const clusterTimers = ['broker-session', 'replica-lag', 'quorum-fetch', 'fetch-backoff']

export const because = (reason: string, timer?: RunningTimer): Cause => ({ reason: capitalize(reason), timer })

const connectTimers = ['setup', 'consumer-setup', 'syn-retries', 'arp']

/** A client waits for a broker. */
export const clientCause = (client: string, timer: RunningTimer): Cause =>
  because(
    `${client} waits for ${connectTimers.includes(timer.id) ? 'a connection to' : 'a response from'} ${timer.peer}.`,
    timer,
  )

/** When a leader notices that a lag time has expired, in ms. It checks its followers only twice in each lag time. */
export const lagCheckOf = ({ run: { input }, names }: Servers, { node, deadline }: RunningTimer): number =>
  nextTick(deadline, seededPhases(input, names.indexOf(node)).lagCheck, Math.floor(input.config.lagTime / 2))

/** The timer that removes a follower from the ISR: its lag time, unless it has failed and its session expires first. */
export function removalOf(
  servers: Servers,
  follower: number,
  lag: RunningTimer | undefined,
  at: number,
): RunningTimer | undefined {
  if (servers.works(follower, at)) return lag
  const session = sessionAt(servers, [follower], at)
  return lag && session && lagCheckOf(servers, lag) < session.deadline ? lag : session
}

/** The cluster cannot commit a record. `broker` is the one that blocks. */
export function clusterCause(
  servers: Servers,
  partition: number,
  state: Exclude<WriteState, 'writable'>,
  broker: number,
  at: number,
): Cause {
  const { source, names } = servers
  const name = names[broker]
  switch (state) {
    case 'leader failed':
      return because(
        `${name} has failed, but stays a leader until its session expires.`,
        sessionAt(servers, [broker], at),
      )
    case 'follower failed': {
      const leader = names[servers.partitions[partition].at(at).leader] ?? 'the leader'
      const [lag] = source.runningAt(at, { ids: ['replica-lag'], nodes: [leader], peers: [name] })
      return because(`${leader} waits for ${name}, which is still in the ISR.`, removalOf(servers, broker, lag, at))
    }
    case 'follower backs off':
      return because(
        `The leader waits for ${name}, which pauses after a failed fetch.`,
        source.runningAt(at, { ids: ['fetch-backoff'], nodes: [name] })[0],
      )
    case 'no controller':
      return because(`${name} has failed, and no controller is active to react to that.`, quorumTimerAt(servers, at))
    case 'election':
      return because('The brokers have not applied the controller’s change yet.')
    case 'no leader':
      return because('None of the available replicas is allowed to become the leader.')
    case 'too few replicas':
      return because(`Too few replicas are in sync for min.insync.replicas=${servers.run.input.config.minIsr}.`)
    case 'high watermark stuck':
      return because('The leader does not confirm the waiting records until another write arrives.')
  }
}
