// Replays the layer `partition`. Recordings of the step model are compared state by state. Recordings of real brokers
// are compared where they agree with that model.

import type { ReplicationBehaviorId } from '../../../../simulation/replication/input/behavior.ts'
import {
  type PartitionBounds,
  type PartitionConfig,
  type PartitionSpec,
  partitionLimits,
  unbounded,
} from '../../../../simulation/replication/input/world.ts'
import { Partition } from '../../../../simulation/replication/partition.ts'
import { playStepTexts, type ViolatedProperties } from '../../../../simulation/replication/play.ts'
import type { PlainState } from '../../../../simulation/replication/stateText.ts'
import {
  canonicalJson,
  compareEnds,
  type Difference,
  endMismatch,
  type NotBuilt,
  type Recording,
} from '../recording.ts'
import { isFromRealBrokers, isObservation } from './input.ts'

export type RecordedSettings = {
  readonly acks: number
  readonly minIsr: number
  readonly unclean: boolean
  readonly lagMaxMessages: number | null
}

type Input = {
  readonly knobs: RecordedSettings
  readonly order: PartitionSpec['order']
  readonly bounds?: PartitionBounds
  readonly steps: readonly string[]
}

type RealEnd = { readonly loss: boolean; readonly blocked: boolean }
type Agreement = { readonly loss: boolean; readonly blocked: boolean }

export const configOf = ({ acks, minIsr, unclean, lagMaxMessages }: RecordedSettings): PartitionConfig => ({
  acks,
  'min.insync.replicas': minIsr,
  'unclean.leader.election.enable': unclean,
  ...(lagMaxMessages !== null && { 'replica.lag.max.messages': lagMaxMessages }),
})

export function replayPartition(recording: Recording): Difference | NotBuilt | undefined {
  if (isObservation(recording)) return { what: 'not built', reason: 'an observation without a schedule' }
  const input = recording.input as Input
  const { knobs, order, bounds = unbounded } = input
  const variant = recording.variant as ReplicationBehaviorId
  const partition = new Partition({ variant, config: configOf(knobs), order, bounds }, true)
  return isFromRealBrokers(recording)
    ? replayReal(recording, input, partition)
    : replayModel(recording, input, partition)
}

/** Compares each state, its violated properties and, if recorded, its enabled steps. */
function replayModel(
  recording: Recording,
  { steps, bounds }: Input,
  partition: Partition,
): Difference | NotBuilt | undefined {
  const { events, end } = recording
  const { played, refused } = playStepTexts(partition, steps)
  for (const [index, { words, state, verdict, enabled }] of played.entries()) {
    const event = [index, words, recordedForm(state), verdict]
    const expected = events[index]
    const difference = (got: readonly unknown[]): Difference => ({ what: 'events', index, expected, got })
    if (canonicalJson(expected?.slice(0, event.length)) !== canonicalJson(event)) return difference(event)
    if (expected === undefined || expected.length === event.length) continue
    const whole = [...event, enabled]
    if (canonicalJson(expected) !== canonicalJson(whole))
      return exceededLimit(state, index, bounds) ?? difference(whole)
  }
  const index = played.length
  if (refused || events.length > index) {
    const last = played.at(-1)
    const limit = last && exceededLimit(last.state, index, bounds)
    return limit ?? { what: 'events', index, expected: events[index], got: refused }
  }
  return end === undefined ? undefined : compareEnds(end, played.at(-1)?.verdict)
}

/**
 * Returns NotBuilt if the case has reached `partitionLimits`. From there on, the recording may allow steps that this
 * model does not.
 */
function exceededLimit({ next, epoch }: PlainState, index: number, bounds = unbounded): NotBuilt | undefined {
  const { records, epochs } = partitionLimits
  const notBuilt = (limit: string): NotBuilt => ({ what: 'not built', reason: `${limit}, from event ${index} on` })
  const allowsMoreRecords = bounds === unbounded || bounds.records > records
  if (next >= records && allowsMoreRecords) return notBuilt(`more than ${records} records`)
  if (epoch >= epochs) return notBuilt(`a leader epoch above ${epochs}`)
  return undefined
}

/** Converts a state to the format of the recordings. */
export function recordedForm(state: PlainState): object {
  return {
    term: state.epoch,
    leader: state.leader ?? null,
    isr: state.isr,
    elr: state.elr,
    last: state.lastKnown ?? null,
    live: state.live,
    up: state.up,
    log: state.logs.map((log) => log.map(({ id, epoch }) => `${id}/${epoch}`).join(' ')),
    hw: state.highWatermarks,
    rleo: state.remoteEnds,
    es: state.epochStart,
    next: state.next,
    acked: state.acked,
    seen: state.seen,
    used: [state.used.crashes, state.used.slowDrops, state.used.preferredMoves],
    epochDone: state.epochDone,
    repairing: state.repairing,
  }
}

/** Compares the model with the state of real brokers after each event and at the end. */
function replayReal(recording: Recording, { steps }: Input, partition: Partition): Difference | NotBuilt | undefined {
  const schedule = steps.filter((words) => !words.startsWith('wait '))
  const { played, refused } = playStepTexts(partition, schedule)
  if (refused) {
    const index = played.length - 1
    const last = played[index]
    return (last && exceededLimit(last.state, index)) ?? { what: 'run', index, expected: schedule[index], got: refused }
  }
  for (const [taken, index] of eventIndexByStep(recording, schedule)) {
    const state = played[taken]?.state
    const difference = state && realDifference(recording, index, state)
    if (difference) return difference
  }
  return endDifference(
    recording,
    (recording as Recording & { readonly agrees: Agreement }).agrees,
    played.at(-1)?.verdict,
  )
}

/** Maps a number of steps taken to the index of the event with the brokers' state at that point. */
function eventIndexByStep({ events }: Recording, schedule: readonly string[]): Map<number, number> {
  const places = new Map<number, number>()
  let taken = 0
  for (const [index, event] of events.entries()) {
    const steps: unknown = event[1]
    if (!Array.isArray(steps)) continue
    taken += steps.filter((words) => typeof words === 'string' && !words.startsWith('wait ')).length
    if (taken <= schedule.length) places.set(taken, index)
  }
  return places
}

type RealState = { readonly [field: string]: unknown; readonly hw: readonly (number | null)[] }
type KnownDifferences = { readonly [field: string]: readonly [model: unknown, real: unknown] }

/**
 * Compares the model with real brokers after an event. For a field that is recorded as differing, the recorded model
 * value is expected instead.
 */
function realDifference({ events }: Recording, index: number, state: PlainState): Difference | undefined {
  const real = events[index]?.[2] as RealState
  const differs = (events[index]?.[3] ?? {}) as KnownDifferences
  const model: RealState = {
    leader: state.leader ?? null,
    isr: sortedIsr(state.isr),
    elr: state.elr,
    log: state.logs.map((log) => log.map(({ id }) => id).join(' ')),
    // No high watermark is recorded for a broker that is down or does not report it.
    hw: state.highWatermarks.map((hw, b) => (real.hw[b] === null ? null : hw)),
    acked: state.acked,
  }
  for (const field of Object.keys(model)) {
    const recorded: unknown = differs[field] ? differs[field][0] : real[field]
    const expected = field === 'isr' ? sortedIsr(String(recorded)) : recorded
    if (canonicalJson(expected) === canonicalJson(model[field])) continue
    return { what: 'events', index, expected: { [field]: expected }, got: { [field]: model[field] } }
  }
  return undefined
}

/** The order in which real brokers list the ISR is not significant. */
const sortedIsr = (isr: string): string => [...isr].sort().join('')

function endDifference(
  { end }: Recording,
  agrees: Agreement,
  verdict: ViolatedProperties | undefined,
): Difference | undefined {
  const real = end as RealEnd
  const model = { loss: verdict?.ackedLoss, blocked: verdict?.blocked }
  for (const field of ['loss', 'blocked'] as const) {
    if (agrees[field] && real[field] !== model[field]) {
      return endMismatch({ [field]: real[field] }, { [field]: model[field] })
    }
  }
  return undefined
}
