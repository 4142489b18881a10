// Finds the limits that a scenario only just stays within.
//
// Writes that stop for 14 s fail no record if delivery.timeout.ms is 15 s, but a slightly longer fault would. A fault
// often has no length that could be raised: a killed broker stays down, and a timer ends the wait. So the test is
// the other way round. A wait that is 25% longer is like a limit that is 20% shorter. Each limit is lowered by that
// much. If harm then occurs that no run had before, a search finds the value at which it starts.

import type { Readings } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { toSignificant } from '../../base/core/text/number.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { NearMiss } from '../results/analysis.ts'
import { librdkafkaClientOf, ownerOf } from '../results/applied.ts'
import type { Case, Cases } from './cases.ts'

const SHORTER = 0.8
/** The search ends when it knows the margin within this fraction. */
const PRECISION = 0.1

/** The settings that a wait, a batch or a backlog must stay below. */
export const limitKeys = [
  'delivery.timeout.ms',
  'max.block.ms',
  'buffer.memory',
  'request.timeout.ms',
  'default.api.timeout.ms',
  'max.poll.interval.ms',
  'session.timeout.ms',
  'group.consumer.session.timeout.ms',
  'broker.session.timeout.ms',
  'zookeeper.session.timeout.ms',
  'replica.lag.time.max.ms',
  'controller.quorum.fetch.timeout.ms',
]

/** `known` are the readings of the runs so far, and `tested` is the case among them that comes closest to a limit. `only` are the measures that count. */
export function* nearMissesOf(
  cases: Cases,
  tested: Case,
  known: readonly Readings[],
  only?: readonly string[],
): Experiment<NearMiss[]> {
  const { scenario } = cases
  const { measures, steps } = labOf(scenario)
  const occurs = (id: string, { [id]: reading }: Readings): boolean =>
    measures[id].unit === 'ms' ? reading?.fails === true : (reading?.value ?? 0) > 0
  const sparedIn = (all: readonly Readings[]): string[] =>
    Object.keys(measures).filter(
      (id) => measures[id].harm && (only?.includes(id) ?? true) && !all.some((each) => occurs(id, each)),
    )
  if (steps || sparedIn(known).length === 0) return []
  // A trial runs until the outcome is known, so it can show more than a run of a fixed length.
  const [{ measured: base }] = yield [cases.trialOf(tested)]
  const spared = base ? sparedIn([...known, base.readings]) : []
  if (!base || spared.length === 0) return []
  const longest = Math.max(
    ...Object.entries(base.readings).map(([id, reading]) => (measures[id].unit === 'ms' ? (reading?.value ?? 0) : 0)),
  )

  /** The id of the measure that shows harm with this value of a setting. */
  function* harmWith(input: Input, value: number): Experiment<string | undefined> {
    const changed = withLimit(scenario, input, value)
    if (!changed) return undefined
    const [{ measured }] = yield [cases.trialOf(tested, changed, spared)]
    return measured && spared.find((id) => occurs(id, measured.readings))
  }

  function* search(input: Input): Experiment<NearMiss[]> {
    const value = Number(input.get(scenario, 0))
    let [harmful, safe] = [Math.floor(SHORTER * value), value]
    // A producer's limit that is far above the longest wait needs no run.
    const isFar = ['delivery.timeout.ms', 'max.block.ms'].includes(input.id) && harmful > 2 * longest
    const measure = value > 0 && !isFar ? yield* harmWith(input, harmful) : undefined
    if (measure === undefined) return []
    while (safe - harmful > Math.max(1, PRECISION * (value - harmful))) {
      const middle = Math.floor((harmful + safe) / 2)
      if (yield* harmWith(input, middle)) harmful = middle
      else safe = middle
    }
    // The oldest record waits for the whole outage. Its timer shows this time left, even if the client checks it late.
    const left = input.id === 'delivery.timeout.ms' ? value - (base?.readings.outage?.value ?? 0) : value
    const isTimeLeft = left > 0 && left <= value - harmful
    const margin = isTimeLeft ? left : toSignificant(value - harmful, 2)
    const [now, room] = [value, margin].map((each) =>
      input.bounds?.unit === 'ms' ? formatResultDuration(each) : formatInputValue(input, each),
    )
    const key = librdkafkaClientOf(scenario, ownerOf(scenario, input.id))
      ? (input.keyIn?.(scenario, 0) ?? input.id)
      : input.id
    const { harm } = measures[measure]
    const amount = safe - harmful > 1 ? `about ${room}` : room
    // The trials show only what a lower value does. The timer itself may already expire with the user's value.
    const text = isTimeLeft
      ? `Near miss: ${key} (${now}) has only ${room} left in the worst run before ${harm}.`
      : `Near miss: ${key} (${now}) is only just enough. If it is ${amount} lower, ${harm} in the worst run.`
    return [{ key, margin, measure, text }]
  }

  const found = (yield* together(limitKeys.flatMap((key) => inputOf(scenario, key) ?? []).map(search))).flat()
  return found.filter(({ measure }, n) => found.findIndex((each) => each.measure === measure) === n)
}

/** Undefined if Kafka rejects the value. A producer's delivery timeout takes its request timeout down with it. */
function withLimit(scenario: Scenario, input: Input, value: number): Scenario | undefined {
  const changed = input.set(scenario, [0], value)
  const [request, linger] = ['request.timeout.ms', 'linger.ms'].map((key) => inputOf(scenario, key))
  const room = value - Number(linger?.get(scenario, 0) ?? 0)
  const both = input.id === 'delivery.timeout.ms' && room > 0 ? request?.set(changed, [0], room) : undefined
  return [changed, both].find((each) => each && configRejectionsOf(each).length === 0)
}
