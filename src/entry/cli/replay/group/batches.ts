// Replays the layer group-long-batches: real consumers whose consecutive batches take long. It compares the outcomes in
// `expect`. The simulation starts with the first batches, at `batchesFrom` of the recording. Times are in ms.

import { runToEnd } from '../../../../base/core/engine/simulation.ts'
import {
  eventsOfKind,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../../base/core/trace/trace.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { withFields } from '../../../../base/scenario/fields/records.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { groupWorldOf } from '../../../../labs/groups/scenario/compile.ts'
import { worldWithGroup } from '../../../../labs/groups/scenario/presetParts.ts'
import { defaultGroup, groupWorkload } from '../../../../labs/groups/scenario/types.ts'
import { settingKeys } from '../../../../simulation/group/input/settingKeys.ts'
import type { GroupProtocol } from '../../../../simulation/group/input/world.ts'
import { simulateGroup } from '../../../../simulation/group/standalone/group.ts'
import {
  ASSIGNED,
  FIRST_CONSUMER_SUBJECT,
  POLL_TIMEOUT,
  READING,
  REMOVED,
} from '../../../../simulation/group/trace/events.ts'
import type { Difference, Recording } from '../recording.ts'
import { fieldsOf, flag, integerAtLeast, listOf, object, oneOf, optional } from '../shape.ts'
import { type MemberScript, memberShape, membersOf, protocolShape, releaseOf, validateRelease } from './input.ts'

const SEEDS = 20
const SEEDS_TO_MATCH = 10
/** A member stops if it gets no record for longer than this. */
const STOP_MS = 10_000

const reasons = ['poll-timer', 'session-timeout', 'rebalance-timeout'] as const

type BatchResult = {
  readonly removed?: boolean
  readonly firstReason?: string | undefined
  readonly m1Stops?: boolean
}

export type BatchesCase = Recording & {
  readonly protocol: GroupProtocol
  readonly input: {
    readonly until: number
    readonly partitions: number
    readonly backlog: number
    readonly recordsEveryMs: number
    readonly timePerRecordMs: number
    readonly batchesFrom: number
    readonly listener: boolean
    readonly settings: { readonly [key: string]: number }
    readonly members: readonly MemberScript[]
  }
  readonly expect: BatchResult & { readonly joinerGetsAt?: readonly number[]; readonly toleranceMs?: number }
}

const time = integerAtLeast(0)
const positive = integerAtLeast(1)

const batchesCase = object({
  protocol: protocolShape,
  input: object({
    until: positive,
    partitions: positive,
    backlog: time,
    recordsEveryMs: positive,
    timePerRecordMs: time,
    batchesFrom: time,
    listener: flag,
    settings: fieldsOf(time, Object.values(settingKeys)),
    members: listOf(memberShape),
  }),
  expect: object({
    removed: optional(flag),
    firstReason: optional(oneOf(reasons)),
    m1Stops: optional(flag),
    joinerGetsAt: optional(listOf(time)),
    toleranceMs: optional(time),
  }),
})

/** Implements Layer.unreadable. */
export const validateBatchesCase = (recording: Recording): string | undefined =>
  validateRelease(recording) ?? batchesCase(recording, '')

const protocolSettings = {
  eager: {},
  cooperative: { [settingKeys.assignor]: 'CooperativeStickyAssignor' },
  consumer: { [settingKeys.protocol]: 'consumer' },
}

/** The scenario of a valid case. Its members all commit in the same way as the first one. */
export function scenarioOfBatches(recording: BatchesCase, seed: number): Scenario {
  const { until, partitions, backlog, recordsEveryMs, timePerRecordMs, batchesFrom, listener, settings, members } =
    recording.input
  const shifted = (at: number): number => Math.max(0, at - batchesFrom)
  const faults = membersOf(members, ({ joinAt }) => joinAt).faults.map(
    ({ kind, consumer, at, until }): Fault => ({
      kind,
      node: consumer,
      at: shifted(at),
      ...(until < Infinity && { until: shifted(until) }),
      on: true,
    }),
  )
  const group = withFields(groupWorkload, defaultGroup, {
    partitions,
    backlog,
    recordEvery: recordsEveryMs,
    timePerRecord: timePerRecordMs,
    rebalanceListener: listener,
  })
  const config = {
    ...settings,
    ...protocolSettings[recording.protocol],
    [settingKeys.autoCommit]: String(members[0]?.commit !== 'sync'),
  }
  return {
    v: 1,
    lab: 'groups',
    title: recording.id,
    seed,
    until: shifted(until),
    world: worldWithGroup(members.length, group, faults),
    variants: [{ name: recording.variant, kafka: releaseOf(recording) as string, config: { group: config } }],
  }
}

/** Implements Layer.replay. Returns the first difference of a seed, unless enough seeds match. */
export function replayBatches(recording: Recording): Difference | undefined {
  const differences = Array.from({ length: SEEDS }, (_, n) => differenceOf(recording as BatchesCase, n + 1)).filter(
    Boolean,
  )
  return SEEDS - differences.length >= SEEDS_TO_MATCH ? undefined : differences[0]
}

function differenceOf(recording: BatchesCase, seed: number): Difference | undefined {
  const { joinerGetsAt, toleranceMs = 0, ...expected } = recording.expect
  const { members, batchesFrom } = recording.input
  const { trace } = runToEnd(simulateGroup(groupWorldOf(scenarioOfBatches(recording, seed), 0)))
  const subject = (name: string): number => FIRST_CONSUMER_SUBJECT + members.findIndex((member) => member.name === name)
  const differs = (name: string, wanted: unknown, got: unknown): Difference => ({
    what: 'run',
    index: seed,
    expected: { [name]: wanted },
    got: { [name]: got ?? null },
  })
  const firstReason = firstReasonIn(trace)
  const got: BatchResult = {
    removed: firstReason !== undefined,
    firstReason,
    m1Stops: longestStop(trace, subject('m1')) > STOP_MS,
  }
  const wrong = (['removed', 'firstReason', 'm1Stops'] as const).find(
    (key) => key in expected && expected[key] !== got[key],
  )
  if (wrong) return differs(wrong, expected[wrong], got[wrong])
  const event = eventsOfKind(trace, ASSIGNED).find(
    (each) => subjectOf(trace, each) === subject('m3') && restFieldsOf(trace, each).length > 0,
  )
  const at = event === undefined ? Infinity : batchesFrom + timeOf(trace, event)
  const fits = joinerGetsAt?.some((each) => Math.abs(each - at) <= toleranceMs) ?? true
  return fits ? undefined : differs('joinerGetsAt', joinerGetsAt, at)
}

function firstReasonIn(trace: Trace): string | undefined {
  const event = eventsOfKind(trace, POLL_TIMEOUT, REMOVED).at(0)
  if (event === undefined) return undefined
  return kindOf(trace, event) === POLL_TIMEOUT ? 'poll-timer' : ruleOf(trace, event).id
}

/** The longest time in which a consumer reads no partition. */
function longestStop(trace: Trace, subject: number): number {
  const events = eventsOfKind(trace, READING).filter((event) => subjectOf(trace, event) === subject)
  const lengths = events.map((event, n) =>
    restFieldsOf(trace, event).length > 0
      ? 0
      : (n + 1 < events.length ? timeOf(trace, events[n + 1]) : trace.until) - timeOf(trace, event),
  )
  return Math.max(0, ...lengths)
}
