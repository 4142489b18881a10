// The input of the layer group-real: its validation, and the world that it describes. Times are in ms.

import { scaleToInt, uniform } from '../../../../base/core/random.ts'
import { behaviorOf, groupReleases } from '../../../../labs/shared/group/behavior/releases.ts'
import { settingKeys } from '../../../../simulation/group/input/settingKeys.ts'
import type { GroupFault, GroupProtocol, GroupWorld } from '../../../../simulation/group/input/world.ts'
import type { Event, Recording } from '../recording.ts'
import { fieldsOf, integerAtLeast, listOf, number, object, oneOf, optional, satisfying, text, tuple } from '../shape.ts'

export type MemberScript = {
  readonly name: string
  readonly joinAt?: number
  readonly closeAt?: number
  readonly kill?: number
  readonly stop?: readonly [from: number, to: number]
  /** "AT:FOR" */
  readonly work?: string
  readonly commit?: string
  readonly static?: string
}

/** A time in which a member read a partition without a gap. The offsets are inclusive. */
export type ReadRange = readonly [partition: number, from: number, to: number, first: number, last: number]

export type GroupCase = Recording & {
  readonly protocol: GroupProtocol
  readonly input: {
    readonly until: number
    readonly partitions: number
    readonly recordsEveryMs: number
    readonly settings: { readonly [key: string]: number | null }
    readonly members: readonly MemberScript[]
  }
  readonly seen: {
    readonly [member: string]: { readonly events: readonly Event[]; readonly read?: readonly ReadRange[] }
  }
}

const eventNames = [
  'subscribe',
  'assigned',
  'revoked',
  'lost',
  'working',
  'worked',
  'commitFailed',
  'closing',
  'closed',
]
const time = integerAtLeast(0)
const positive = integerAtLeast(1)

export const protocolShape = oneOf(['eager', 'cooperative', 'consumer'])

export const memberShape = object({
  name: text,
  joinAt: optional(time),
  closeAt: optional(time),
  kill: optional(time),
  stop: optional(tuple(time, time)),
  work: optional(satisfying((work) => typeof work === 'string' && /^\d+:\d+$/.test(work), '"AT:FOR" in ms')),
  commit: optional(text),
  static: optional(text),
})

const groupCase = object({
  protocol: protocolShape,
  input: object({
    until: positive,
    partitions: positive,
    recordsEveryMs: positive,
    settings: object({
      [settingKeys.sessionTimeout]: positive,
      [settingKeys.heartbeatInterval]: positive,
      [settingKeys.maxPollInterval]: optional(positive),
      [settingKeys.initialRebalanceDelay]: optional(time),
    }),
    members: listOf(memberShape),
  }),
  seen: fieldsOf(
    object({
      events: listOf(tuple(number, oneOf(eventNames))),
      read: optional(listOf(tuple(time, number, number, time, time))),
    }),
  ),
})

export const releaseOf = ({ variant }: Recording): string | undefined =>
  groupReleases.find(({ id }) => `${variant}.`.startsWith(`client-${id}.`))?.id

export const validateRelease = (recording: Recording): string | undefined =>
  releaseOf(recording)
    ? undefined
    : `variant: expected a client release from 0.9 on, such as client-3.9.1, got "${recording.variant}".`

/** Implements Layer.unreadable. */
export function validateGroupCase(recording: Recording): string | undefined {
  const error = validateRelease(recording) ?? groupCase(recording, '')
  if (error) return error
  const names = (recording as GroupCase).input.members.map(({ name }) => name)
  return fieldsOf(object({}), names)(recording.seen, 'seen')
}

/** The recording machine is slow for this long. */
const WARM_UP_MS = 2500

/** Whether the time of a member's first assignment is taken from the recording. */
export const startsEarly = ({ joinAt }: MemberScript): boolean => (joinAt ?? 0) < WARM_UP_MS

type Span = readonly [least: number, most: number]

/** From subscribe() to the first request to join, while a JVM loads classes. Estimated from the recordings. */
const CLASS_LOADING_MS = { before24: [140, 250], classic: [340, 450], consumer: [20, 120] } as const
/** From the first heartbeat of the consumer protocol to the first call of the listener. */
const FIRST_CALLBACK_MS: Span = [0, 100]

/** An assignment takes up to this long from the network thread to the listener. */
const HANDOVER_MS = 100
/** The first SyncGroup of a member is sometimes so late that the next rebalance has already begun. */
const LATE_SYNC = { ms: 10, oneIn: 4 }

const delayOf: Required<GroupWorld>['delayOf'] = (step, draw) => {
  if (step === 'handover') return draw(HANDOVER_MS + 1)
  const isLate = draw(LATE_SYNC.oneIn) === 0
  return isLate ? LATE_SYNC.ms : 0
}

/** When a member's first request goes out. Undefined if it is in the stable group from the start. */
function startOf(recording: GroupCase, member: MemberScript, seed: number): number | undefined {
  const draw = ([least, most]: Span): number =>
    least + scaleToInt(uniform(seed, member.name, 'start', 0), most - least + 1)
  const firstAt = (name: string): number =>
    recording.seen[member.name]?.events.find(([, each]) => each === name)?.[0] ?? member.joinAt ?? 0
  if (recording.protocol === 'consumer')
    return startsEarly(member)
      ? Math.max(0, firstAt('assigned') - draw(FIRST_CALLBACK_MS))
      : firstAt('subscribe') + draw(CLASS_LOADING_MS.consumer)
  if (startsEarly(member)) return undefined
  const { lostCallback } = behaviorOf(releaseOf(recording) as string)
  return firstAt('subscribe') + draw(CLASS_LOADING_MS[lostCallback ? 'classic' : 'before24'])
}

function faultsOfMember(member: MemberScript, start: number | undefined): Pick<GroupFault, 'kind' | 'at' | 'until'>[] {
  const fault = (kind: GroupFault['kind'], at: number | undefined, until = Infinity) =>
    typeof at === 'number' ? [{ kind, at, until }] : []
  const [workAt, takes] = member.work?.split(':').map(Number) ?? []
  return [
    ...fault('start', start),
    ...fault('close', member.closeAt),
    ...fault('crash', member.kill),
    ...fault('pause', member.stop?.[0], member.stop?.[1]),
    ...fault('slow batch', workAt, (workAt ?? 0) + (takes ?? 0)),
  ]
}

/** The consumers and the faults of recorded members. `startAt` is undefined for a member of the stable group. */
export const membersOf = (
  members: readonly MemberScript[],
  startAt: (member: MemberScript) => number | undefined,
): Pick<GroupWorld, 'consumers' | 'faults'> => ({
  consumers: members.map((member) => ({
    commitsSync: member.commit === 'sync',
    ...(member.static && { instance: members.findIndex((other) => other.static === member.static) }),
  })),
  faults: members
    .flatMap((member, consumer) => faultsOfMember(member, startAt(member)).map((fault) => ({ ...fault, consumer })))
    .sort((a, b) => a.at - b.at)
    .map((fault, index) => ({ ...fault, index, slower: 0 })),
})

/** The world of a valid case, on the loopback. The members are its consumers, in the same order. */
export function worldOfCase(recording: GroupCase, seed: number): GroupWorld {
  const { until, partitions, recordsEveryMs, settings, members } = recording.input
  const behavior = behaviorOf(releaseOf(recording) as string)
  const sessionTimeout = settings[settingKeys.sessionTimeout] as number
  // The real poll timer starts before poll() waits for the next record, and the simulated one after that wait.
  const waitInPoll = scaleToInt(uniform(seed, 'group', 'wait in poll', 0), recordsEveryMs)
  const pollTimeLeft = Math.max(1, (settings[settingKeys.maxPollInterval] ?? 300_000) - waitInPoll)
  return {
    seed,
    until,
    eventLimit: 100_000,
    latency: 1,
    partitions,
    recordEvery: recordsEveryMs,
    timePerRecord: 0,
    backlog: 0,
    hasListener: true,
    ...membersOf(members, (member) => startOf(recording, member, seed)),
    config: {
      protocol: recording.protocol,
      sessionTimeout,
      heartbeatInterval: settings[settingKeys.heartbeatInterval] as number,
      maxPollInterval: behavior.heartbeatThread ? pollTimeLeft : sessionTimeout,
      maxPollRecords: behavior.heartbeatThread ? 500 : Infinity,
      autoCommitInterval: 1000,
      initialRebalanceDelay: settings[settingKeys.initialRebalanceDelay] ?? 3000,
      retryBackoff: 100,
      commitTimeout: 60_000,
    },
    behavior,
    delayOf,
  }
}
