// The state machine of the client's connection to each broker.

import { addStep, type Diagram, type Machine, type MachineStep } from '../../../../analysis/results/machine.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import type { Tone } from '../../../../base/core/lanes/lane.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  ruleOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../../base/core/trace/trace.ts'
import { isReadyState } from '../../../../base/core/trace/words.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { stateNameFor, termsOf } from '../../../../base/kafka/vocabulary.ts'
import { CONNECT, SEND, STALLED, STATE } from '../../../../simulation/client/trace/events.ts'
import { API_VERSIONS_QUEUED } from '../../../../simulation/client/trace/rules.ts'
import { entersHandshake, SSL_HANDSHAKE, stateAfter, stateBefore } from '../results/tlsHandshake.ts'

const CLOSED = 'DISCONNECTED'

/** What a release has: the check of API versions since 0.10.2, and the timeouts of KIP-601 and KIP-19. */
type Features = Readonly<Record<'checksVersions' | 'hasSetupTimeout' | 'hasRequestTimeout', boolean>>

/** With what only librdkafka has: a limit for ApiVersions below that of other requests, and a stalled TLS handshake. */
type RunFeatures = Features & Readonly<Record<'limitsVersions' | 'hasHandshake', boolean>>

/** The timeouts that the diagram names. */
type Timeout = 'kernel' | 'setup' | 'versions' | 'request'

/** Returns the timeout that ends a connection which is stuck in a state. */
function usualTimeoutIn(state: string, { hasSetupTimeout, hasRequestTimeout, limitsVersions }: RunFeatures): Timeout {
  if (state === 'CONNECTING' || state === SSL_HANDSHAKE) return hasSetupTimeout ? 'setup' : 'kernel'
  if (state === 'CHECKING_API_VERSIONS' && limitsVersions) return 'versions'
  return hasRequestTimeout ? 'request' : 'kernel'
}

const nameTimeout = (trace: Trace, timeout: Timeout): string =>
  ({
    kernel: 'kernel timeout',
    setup: 'setup timeout',
    versions: 'ApiVersions timeout',
    request: termsOf(trace).requestTimeout,
  })[timeout]

/** Kafka: clients/ConnectionState and ClusterConnectionStates. */
function diagramOf(features: RunFeatures, trace: Trace): Diagram {
  const ofSetup = { DISCONNECTED: nameTimeout(trace, usualTimeoutIn('CONNECTING', features)) }
  const ofRequest = { DISCONNECTED: nameTimeout(trace, usualTimeoutIn('READY', features)) }
  const start = { DISCONNECTED: { CONNECTING: 'connect' } }
  if (!features.checksVersions)
    return { ...start, CONNECTING: { CONNECTED: 'SYN-ACK', ...ofSetup }, CONNECTED: ofRequest }
  const ofVersions = { DISCONNECTED: nameTimeout(trace, usualTimeoutIn('CHECKING_API_VERSIONS', features)) }
  const opening: Diagram = features.hasHandshake
    ? {
        CONNECTING: { [SSL_HANDSHAKE]: 'SYN-ACK', ...ofSetup, CHECKING_API_VERSIONS: 'SYN-ACK' },
        [SSL_HANDSHAKE]: { CHECKING_API_VERSIONS: 'TLS', ...ofSetup },
      }
    : { CONNECTING: { CHECKING_API_VERSIONS: 'SYN-ACK', ...ofSetup, READY: 'SYN-ACK' } }
  return {
    ...start,
    ...opening,
    CHECKING_API_VERSIONS: { READY: 'ApiVersions', ...ofVersions },
    READY: ofRequest,
  }
}

/** By the rule of the event that ends a connection. */
const timeoutsByRule: { readonly [rule: string]: Timeout | undefined } = {
  'kernel-gave-up': 'kernel',
  'data-gave-up': 'kernel',
  'setup-timed-out': 'setup',
  'setup-timed-out-lazily': 'setup',
  'api-versions-timed-out': 'versions',
  'request-timed-out': 'request',
}

/** The labels of the other rules that end a connection. */
const otherEndings: { readonly [rule: string]: string | undefined } = {
  'keepalive-gave-up': 'TCP keepalive',
  'produce-expired': 'record expires',
  'broker-dropped': 'not in metadata',
  'all-brokers-down': 'rebootstrap',
  'idle-expired': 'idle timeout',
  'syn-refused': 'RST',
  'advertised-refused': 'RST',
  reset: 'RST',
  'arp-failed': 'ARP timeout',
  'icmp-unreachable': 'ICMP error',
  'tls-mismatch': 'TLS error',
  'broker-closed-idle': 'broker closes',
  'broker-closed-on-error': 'broker closes',
  'rebootstrap-triggered': 'rebootstrap',
  'rebootstrap-required': 'rebootstrap',
}

/** The diagram has one state for all those in which there is no connection. */
export const isOpenState = (state: string): boolean => !['ABSENT', CLOSED, 'AUTHENTICATION_FAILED'].includes(state)

const isOpenIn = (trace: Trace, event: EventIndex): boolean => isOpenState(stateAfter(trace, event))

/** The connection with the broker's own id takes the place of the bootstrap connection while it is open. */
function shownEvents(trace: Trace, events: readonly EventIndex[]): EventIndex[] {
  let own = -1
  return events.filter((event) => {
    if ((subjectAt(trace, event).node ?? 0) >= 0) own = event
    return own === event || own < 0 || !isOpenIn(trace, own)
  })
}

/** What ends the attempt that is in progress at `event`, or would end it. `next` is the following STATE event. */
function toneOfAttempt(trace: Trace, event: EventIndex, next: number | undefined, connects: readonly number[]): Tone {
  if (next !== undefined) {
    const { owner } = ruleOf(trace, Math.max(causeOf(trace, next), 0))
    return !isOpenIn(trace, next) && (owner === 'kernel' || owner === 'setting') ? owner : 'pending'
  }
  const connect = connects.at(-1)
  if (connect === undefined || stateAfter(trace, event) !== 'CONNECTING') return 'setting'
  const deadline = timeOf(trace, connect) + fieldOf(trace, connect, 'setupTimeout')
  return deadline > timeOf(trace, connect) && deadline < fieldOf(trace, connect, 'kernelGivesUpAt')
    ? 'setting'
    : 'kernel'
}

function stepsOf(trace: Trace, all: readonly number[], diagram: Diagram, features: RunFeatures): MachineStep[] {
  const steps: MachineStep[] = [{ at: 0, event: -1, state: CLOSED, tone: 'backoff' }]
  const connects = all.filter((event) => hasKind(trace, event, CONNECT))
  const events = shownEvents(
    trace,
    all.filter((event) => hasKind(trace, event, STATE) || entersHandshake(trace, event)),
  )
  for (const [n, event] of events.entries()) {
    const [at, to, last] = [timeOf(trace, event), stateAfter(trace, event), steps[steps.length - 1]]
    if (isOpenIn(trace, event)) {
      const tone = isReadyState(to) ? 'healthy' : toneOfAttempt(trace, event, events[n + 1], connects)
      // A second connection to the same broker starts from its own state.
      const from = stateBefore(trace, event).replace('ABSENT', CLOSED)
      steps.push({ at, event, state: to, tone, from, label: diagram[from]?.[to] ?? 'connect' })
    } else if (last.state !== CLOSED) {
      const rule = ruleOf(trace, Math.max(causeOf(trace, event), 0)).id
      const timeout = timeoutsByRule[rule]
      const label = timeout ? nameTimeout(trace, timeout) : otherEndings[rule]
      const isUsualTimeout = timeout === usualTimeoutIn(last.state, features)
      const cause = { label: label ?? 'close', isFailure: label !== undefined, isUsualTimeout }
      addStep(steps, diagram, { at, event, state: CLOSED, tone: 'backoff', ...cause })
    }
  }
  return steps
}

function withStateNames(
  trace: Trace,
  diagram: Diagram,
  steps: readonly MachineStep[],
): Pick<Machine, 'diagram' | 'steps'> {
  const nameOf = (state: string): string => stateNameFor(trace, state)
  const renamed = <Value>(entries: [string, Value][]): Record<string, Value> =>
    Object.fromEntries(entries.map(([state, value]) => [nameOf(state), value]))
  return {
    diagram: renamed(Object.entries(diagram).map(([state, next]) => [state, renamed(Object.entries(next))])),
    steps: steps.map((step) => ({ ...step, state: nameOf(step.state), ...(step.from && { from: nameOf(step.from) }) })),
  }
}

/** One machine for each broker. */
export function connectionMachines(trace: Trace, ofRelease: Features): Machine[] {
  // A request for the versions has this rule if the request timeout is its limit.
  const hasRequestLimit = (event: EventIndex): boolean => hasRule(trace, event, API_VERSIONS_QUEUED)
  const features = {
    ...ofRelease,
    limitsVersions: usesLibrdkafka(trace, 'producer') && !eventsOfKind(trace, SEND).some(hasRequestLimit),
    hasHandshake: eventsOfKind(trace, STALLED).some((event) => entersHandshake(trace, event)),
  }
  const diagram = diagramOf(features, trace)
  const rows = groupBy(
    eventsOfKind(trace, STATE, CONNECT, STALLED),
    (event) => trace.subjects[subjectOf(trace, event)].host,
  )
  return trace.subjects.flatMap(({ kind, name, host }) =>
    kind === 'broker' && host !== undefined
      ? {
          title: `connection to ${name}`,
          names: [name, `broker ${host + 1}`],
          subjects: trace.subjects.flatMap((subject, n) => (subject.host === host ? n : [])),
          isConnection: true,
          ...withStateNames(trace, diagram, stepsOf(trace, rows.get(host) ?? [], diagram, features)),
        }
      : [],
  )
}
