// Replays the layer client-network. Compiles a recording of the real NetworkClient on a scripted network to a world,
// runs it in the same simulation as the page, and converts the trace to the recorder's format.

import type { RandomSource } from '../../../../base/core/engine/randomSource.ts'
import { FOREVER, type Instant, instant, type Ms, ms } from '../../../../base/core/time.ts'
import type { FieldType } from '../../../../base/core/trace/eventKinds.ts'
import {
  declarationOf,
  type EventIndex,
  fieldAt,
  kindOf,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../../base/core/trace/trace.ts'
import { words } from '../../../../base/core/trace/words.ts'
import { compileKernel } from '../../../../base/kafka/kernel/timers.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { runClient } from '../../../../labs/client/requests/run.ts'
import { NO_CAUSES } from '../../../../labs/shared/client/compile/hostConditions.ts'
import {
  type BehaviorId,
  type ClientBehavior,
  type LegacyBehavior,
  networkBehaviors,
} from '../../../../simulation/client/input/behavior.ts'
import type { Call, ClientConfig, ClientWorld, Host, HostCondition } from '../../../../simulation/client/input/world.ts'
import type { FinalClientState } from '../../../../simulation/client/simulation.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import {
  compareEnds,
  type Difference,
  type Draw,
  type Event,
  finiteOrNull,
  firstDifference,
  type Recording,
  type Replay,
} from '../recording.ts'
import { parallelBroker } from './parallelBroker.ts'

export type HostMode = 'up' | 'mute' | 'deaf' | 'stall' | 'auth' | 'refuse' | 'dark' | 'hang'

export type HostChange = {
  readonly at: number
  readonly mode?: HostMode
  readonly connectMs?: number
  readonly replyMs?: number
  readonly produceMs?: number
  readonly handshakeMs?: number
  readonly throttleMs?: number
  readonly apiVersionsMax?: number
  readonly drop?: boolean
}

type Input = {
  readonly until: number
  readonly selectOvershootMs: number
  readonly apiVersions: boolean
  readonly maxInFlight: number
  readonly kernelTimeoutMs: number | null
  readonly settings: { readonly [key: string]: number | string | null }
  readonly hosts: readonly {
    readonly boot: number | null
    readonly broker: number | null
    readonly ips: number
    readonly timeline: readonly HostChange[]
  }[]
  readonly metadata: {
    readonly known: 'bootstrap' | 'brokers'
    readonly start: 'due' | 'fresh'
    readonly order: readonly number[]
    readonly answers?: readonly (readonly [at: number, brokers: readonly number[], error?: number])[]
  }
  readonly metadataDraws: 'each' | 'once'
  readonly offsets: readonly number[] | null
  readonly caller: { readonly pollTimeoutMs: number | null; readonly leader: number | null }
  readonly calls: readonly (readonly [at: number, what: Call['what'], node?: number, timeout?: number])[]
  readonly polls: boolean
}

/** Kafka's error code that asks for a rebootstrap (KIP-1102). */
const REBOOTSTRAP_REQUIRED = 129

export const msOrForever = (value: number | string | null | undefined): Ms =>
  typeof value === 'number' ? ms(value) : FOREVER

export const isLegacy = (behavior: ClientBehavior | LegacyBehavior): behavior is LegacyBehavior =>
  behavior.procedure === 'poll before 0.10.2'

export const replayClientNetwork: Replay = (recording) => {
  const input = recording.input as Input
  const behavior = networkBehaviors[recording.variant as BehaviorId]
  const { random, difference } = recordedRandom(recording.draws, input.offsets)
  const run = runClient(worldOf(input, behavior), random)
  const events = eventsOf(run.trace, input.polls)
  return (
    firstDifference('events', recording.events, isLegacy(behavior) ? reorderAsRecorded(events) : events) ??
    difference() ??
    endDifference(recording, run.end, isLegacy(behavior) ? undefined : behavior)
  )
}

/** Builds the world in which a recording was made. */
function worldOf(input: Input, behavior: ClientBehavior | LegacyBehavior): ClientWorld {
  return {
    until: instant(input.until),
    behavior,
    config: configOf(input),
    selectOvershoot: ms(input.selectOvershootMs),
    asksApiVersions: input.apiVersions,
    hosts: input.hosts.map(hostOf),
    kernel: {
      ...compileKernel({ giveUpAfter: null }),
      connect: { givesUpAfter: msOrForever(input.kernelTimeoutMs) },
    },
    scripted: parallelBroker,
    faults: [],
    metadata: {
      known: input.metadata.known,
      knownBrokers: undefined,
      start: input.metadata.start,
      order: input.metadata.order,
      answers: (input.metadata.answers ?? []).map(([at, brokers, error]) => ({
        at: instant(at),
        brokers,
        rebootstrapRequired: error === REBOOTSTRAP_REQUIRED,
      })),
      draws: input.metadataDraws,
    },
    caller: {
      pollTimeout: msOrForever(input.caller.pollTimeoutMs),
      leader: input.caller.leader ?? undefined,
      maxBlock: undefined,
    },
    calls: input.calls.map(callOf),
    eventLimit: limits.eventsHeadless,
  }
}

export function configOf({ settings, maxInFlight }: Pick<Input, 'settings' | 'maxInFlight'>): ClientConfig {
  return {
    reconnectBackoff: msOrForever(settings['reconnect.backoff.ms']),
    reconnectBackoffMax: msOrForever(settings['reconnect.backoff.max.ms']),
    setupTimeout: msOrForever(settings['socket.connection.setup.timeout.ms']),
    setupTimeoutMax: msOrForever(settings['socket.connection.setup.timeout.max.ms']),
    requestTimeout: msOrForever(settings['request.timeout.ms']),
    retryBackoff: msOrForever(settings['retry.backoff.ms']),
    retryBackoffMax: msOrForever(settings['retry.backoff.max.ms']),
    metadataMaxAge: msOrForever(settings['metadata.max.age.ms']),
    rebootstraps: settings['metadata.recovery.strategy'] === 'rebootstrap',
    rebootstrapTrigger: msOrForever(settings['metadata.recovery.rebootstrap.trigger.ms']),
    maxInFlight,
    firstAddressOnly: false,
  }
}

export function hostOf(host: Input['hosts'][number], index: number): Host {
  return {
    name: `broker ${index + 1}`,
    boot: host.boot ?? undefined,
    broker: host.broker ?? undefined,
    addresses: host.ips,
    conditions: [host.timeline.flatMap((entry) => (entry.mode ? [conditionOf(entry, entry.mode)] : []))],
    resets: host.timeline.flatMap((entry) =>
      entry.drop
        ? [{ at: instant(entry.at), since: instant(entry.at), fault: -1, address: undefined, what: 'told' as const }]
        : [],
    ),
    losses: [],
  }
}

const responsesByMode: { readonly [mode in HostMode]?: HostCondition['answers'] } = {
  up: 'all',
  deaf: 'API versions',
  hang: 'all but PRODUCE',
}

const channelByMode: { readonly [mode in HostMode]?: HostCondition['channel'] } = { stall: 'stalls', auth: 'rejects' }

function conditionOf(entry: HostChange, mode: HostMode): HostCondition {
  return {
    at: instant(entry.at),
    reaches: mode !== 'dark',
    returns: true,
    listener: mode === 'refuse' ? 'refuses' : 'accepts',
    channel: channelByMode[mode] ?? 'ready',
    answers: responsesByMode[mode] ?? 'none',
    pausedUntil: instant(0),
    connect: ms(entry.connectMs ?? 0),
    handshake: ms(entry.handshakeMs ?? 0),
    service: ms(entry.replyMs ?? 0),
    produce: ms(entry.produceMs ?? entry.replyMs ?? 0),
    latencyOut: ms(0),
    latencyBack: ms(0),
    unreachable: undefined,
    throttle: ms(entry.throttleMs ?? 0),
    apiVersionsMax: entry.apiVersionsMax ?? Number.POSITIVE_INFINITY,
    by: NO_CAUSES,
  }
}

function callOf([at, what, node, timeout]: Input['calls'][number]): Call {
  const when: Instant = instant(at)
  if (what === 'update' || node === undefined) return { at: when, what: 'update' }
  return what === 'send' ? { at: when, what, node, timeout: msOrForever(timeout) } : { at: when, what, node }
}

/**
 * A random source that returns the recorded draws in order. `difference` returns the first draw that was not requested
 * as recorded.
 */
export function recordedRandom(draws: readonly Draw[], offsets: readonly number[] | null) {
  const drawn: Draw[] = []
  let scans = 0
  const next = (at: number, name: string, argument: unknown): unknown => {
    const value = draws[drawn.length]?.[3]
    drawn.push([at, name, argument, value])
    return value
  }
  const random: RandomSource = {
    draw(at, name, node, k, argument) {
      const text = words[name]
      if (text === 'offset') {
        const scripted = offsets?.[Math.min(scans++, offsets.length - 1)]
        return scripted === undefined ? Number(next(at, text, argument) ?? 0) : scripted % argument
      }
      const nominal = Math.floor(argument)
      const value = next(at, text, text === 'metadata' || text === 'retry' ? [k, nominal] : [node, k, nominal])
      return typeof value === 'number' ? value : nominal
    },
    order(at, name, keys) {
      const value = next(at, words[name], keys.length)
      return Array.isArray(value) ? value.map(Number) : [...keys]
    },
  }
  return { random, difference: () => firstDifference('draws', draws, drawn) }
}

/**
 * How many of the declared fields the recorder writes, by event kind. Kinds that are not listed exist only in the
 * simulation.
 */
export const recordedFieldCounts: { readonly [kind: number]: number } = {
  [kind.CALL]: 2,
  [kind.POLL]: 2,
  [kind.METADATA]: 1,
  [kind.THROWN]: 1,
  [kind.STATE]: 2,
  [kind.CONNECT]: 1,
  [kind.CONNECTED]: 0,
  [kind.CHANNEL_READY]: 0,
  [kind.KERNEL_TIMEOUT]: 0,
  [kind.REFUSED]: 0,
  [kind.DROPPED]: 0,
  [kind.AUTH_FAILED]: 0,
  [kind.CLOSE]: 0,
  [kind.SEND]: 3,
  [kind.RECEIVE]: 2,
  [kind.COMPLETED]: 2,
}

/** Converts a trace to the recorder's format. */
function eventsOf(trace: Trace, polls: boolean): Event[] {
  const events: Event[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const eventKind = kindOf(trace, event)
    if (recordedFieldCounts[eventKind] === undefined || (eventKind === kind.POLL && !polls)) continue
    events.push([timeOf(trace, event), declarationOf(trace, event).name, ...argumentsOf(trace, event)])
  }
  return events
}

/**
 * Before 0.10.2 the recorder could only sample the client's state. It did so whenever the client checked it, metadata
 * first and connections second. So an update request caused by a lost connection is recorded before that connection's
 * state change.
 */
function reorderAsRecorded(events: Event[]): Event[] {
  for (let i = 1; i < events.length; i++) {
    const [before, event] = [events[i - 1], events[i]]
    if (event?.[1] !== 'METADATA' || event[2] !== 'requested' || before?.[1] !== 'STATE' || before[0] !== event[0])
      continue
    events[i - 1] = event
    events[i] = before
  }
  return events
}

/** What follows the name of a recorded event. */
export function argumentsOf(trace: Trace, event: EventIndex): unknown[] {
  const values = declarationOf(trace, event)
    .fields.slice(0, recordedFieldCounts[kindOf(trace, event)])
    .map(([, type], n) => plainValue(fieldAt(trace, event, n), type))
  const { node } = subjectAt(trace, event)
  switch (kindOf(trace, event)) {
    case kind.CALL:
      return values[0] === 'update' ? values.slice(0, 1) : values
    case kind.METADATA:
      return values[0] === 'updated' || values[0] === 'rebootstrap' ? [...values, restFieldsOf(trace, event)] : values
    case kind.THROWN:
      return ['poll', ...values]
    case kind.POLL:
      return values
    case kind.COMPLETED:
      return [values[0], node, values[1]]
    default:
      return [node, ...values]
  }
}

export function plainValue(value: number, type: FieldType): unknown {
  return type === 'word' ? words[value] : finiteOrNull(value)
}

/** Compares only the fields in the recorded end state. The others are unknown for that variant. */
function endDifference(
  recording: Recording,
  end: FinalClientState,
  behavior: ClientBehavior | undefined,
): Difference | undefined {
  const expected = recording.end as
    | { readonly nodes?: unknown; readonly metadata?: { readonly [key: string]: unknown } }
    | undefined
  if (expected === undefined) return undefined
  const got = {
    t: end.at,
    nodes: Object.fromEntries(end.connections.map((c) => [c.node, nodeEndState(c, behavior)])),
    order: end.metadata.order,
    metadata: metadataEndState(end.metadata, behavior, expected.metadata ?? {}),
  }
  return compareEnds(expected, got)
}

/** Before 0.11, a node's entry has no attempt counter or backoff. */
export function nodeEndState(c: FinalClientState['connections'][number], behavior: ClientBehavior | undefined) {
  return {
    state: c.state,
    lastAttempt: c.lastAttempt,
    inFlight: c.inFlight,
    ...(behavior &&
      behavior.reconnectBackoff !== 'constant' && {
        failedAttempts: c.failedAttempts,
        reconnectBackoffMs: c.reconnectBackoff,
      }),
    ...(behavior?.setupTimeout === 'each poll' && {
      failedConnectAttempts: c.failedConnectAttempts,
      setupTimeoutMs: finiteOrNull(c.setupTimeout),
    }),
  }
}

function metadataEndState(
  end: FinalClientState['metadata'],
  behavior: ClientBehavior | undefined,
  expected: { readonly [key: string]: unknown },
) {
  return {
    lastRefresh: finiteOrNull(end.lastRefresh),
    ...('lastSuccess' in expected && { lastSuccess: finiteOrNull(end.lastSuccess) }),
    ...('attempts' in expected && { attempts: end.attempts }),
    ...(behavior?.retryBackoff === 'exponential' && { equivalent: end.equivalent }),
    requested: end.requested,
  }
}
