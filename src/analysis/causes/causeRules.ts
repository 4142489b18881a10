// The rules that choose a cause. The first one whose trials agree decides. README.md explains them and their order.

import { isTimeoutKey } from '../../base/core/timers.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { isBad, rankOf } from '../results/measures.ts'
import { correctionOf } from '../trials/faults.ts'
import type { Candidates } from './candidates.ts'
import {
  changesTo,
  defaultValues,
  isDuration,
  isLimit,
  scaledFaults,
  scaledValues,
  weakensGuarantee,
} from './changes.ts'
import { MAX_SEPARATE_FAULTS } from './neededFaults.ts'
import { type Effect, FULL_GAIN, LARGE_GAIN, type Search, SMALL_GAIN } from './search.ts'
import type { CauseSubject } from './subject.ts'

export type Evidence = Candidates & {
  readonly subject: CauseSubject
  readonly search: Search
  /** The indexes of the faults without which the result is different. */
  readonly faults: readonly number[]
  /** The result is a time that does not end in an error. */
  readonly isWait: boolean
  /** The gain from which an input explains the result. */
  readonly enough: number
}

/** The change whose input is the cause, or the needed faults as they are. Undefined if the rule does not apply. */
export type Picked = Effect | 'faults' | undefined

export const causeRules = [
  { name: 'the fault is a wrong configuration', pick: wrongConfiguration },
  { name: 'one timer keeps beating another', pick: timersRace },
  { name: 'a raised backoff prolongs the wait', pick: backoffProlongsWait },
  { name: 'a wait exceeds its limit', pick: waitExceedsLimit },
  { name: 'the wait ends with the fault', pick: waitEndsWithFault },
  { name: 'a timer ends the wait', pick: timerEndsWait },
  { name: 'a suspect changes the result', pick: suspectChangesResult },
  { name: 'two timeouts act together', pick: timeoutsActTogether },
  { name: 'a timeout expires', pick: timeoutExpires },
  { name: 'the result follows the length of a fault', pick: followsFaultLength },
  { name: 'the network or the workload decides', pick: conditionDecides },
  { name: 'a longer timer lengthens the wait', pick: longerTimerLengthensWait },
  { name: 'only the fault causes it', pick: onlyFault },
] as const satisfies readonly { name: string; pick(found: Evidence): Experiment<Picked> }[]

export type CauseRuleName = (typeof causeRules)[number]['name']

const NEAR = [0.5, 2]
const FAR = [4, 0.1, 10]
/** A much larger or smaller value says little about the present one, so it needs this gain. */
const FAR_GAIN = 0.75

// biome-ignore lint/correctness/useYield: the removal of the faults was its trial.
function* wrongConfiguration({ subject: { scenario }, faults, search }: Evidence): Experiment<Picked> {
  return search.isComplete && correctionOf(scenario, faults) ? 'faults' : undefined
}

/** A race is the cause if it takes most of the wait. The timeouts in it only set the length of each round. */
const RACE_GAIN = 0.5

function* timersRace({ race, search }: Evidence): Experiment<Picked> {
  const effects = race ? yield* search.set([race.input], () => [race.value]) : []
  return effects.find(({ gain }) => gain > RACE_GAIN)
}

/** A client can back off until long after a fault. Half of the backoff may gain little, so Kafka's default is tried. */
function* backoffProlongsWait({ longBackoffs, subject: { scenario }, search }: Evidence): Experiment<Picked> {
  const effects = yield* search.set(longBackoffs, (input) =>
    defaultValues(scenario, input).filter((usual) => Number(usual) < Number(input.get(scenario, 0))),
  )
  return yield* search.firstReal(effects, LARGE_GAIN)
}

/** What the wait was for comes first. A timer in it that changes nothing only fills the time until the fault is over. */
function* waitExceedsLimit(found: Evidence): Experiment<Picked> {
  const { failure, search, faults, subject, enough } = found
  if (!failure) return undefined
  const { deadline, waited, isDeadlineShort, isBacklog } = failure
  const { scenario } = subject
  // A timeout that ends each attempt too early takes little of the wait. The backoffs between the attempts fill it.
  const restored = yield* search.set(
    found.lowered.filter((input) => input !== deadline),
    (input) => defaultValues(scenario, input),
  )
  const tooShort = yield* search.firstReal(restored, FULL_GAIN)
  if (tooShort) return tooShort
  if (isDeadlineShort) return yield* search.firstActing(yield* search.scale([deadline], [2]))
  const effects = yield* search.set(waited ? [waited] : [], (input) => [
    ...defaultValues(scenario, input),
    ...scaledValues(scenario, input, isBacklog ? [0.5, 4] : [0.5, 0.2]),
  ])
  const confirmed = (yield* search.firstReal(effects, enough)) ?? (yield* suspectChangesResult(found))
  // The faults are blamed only after the timer of the wait has had its trials.
  if (confirmed || (waited && effects.length === 0 && !search.isComplete)) return confirmed
  return faults.length > 0 ? 'faults' : ((yield* conditionDecides(found)) ?? (yield* search.firstActing(effects)))
}

function* waitEndsWithFault(found: Evidence): Experiment<Picked> {
  if (!found.isWait || !found.largestPart.endsWithFault || found.faults.length === 0) return undefined
  return (yield* followsFaultLength(found)) ?? 'faults'
}

/** The trace and the trial agree, so the gain is no accident. Half of the largest part's timer must save a quarter of that part. */
function* timerEndsWait({ subject, isWait, timers, largestPart, search }: Evidence): Experiment<Picked> {
  for (const timer of isWait ? timers.filter(({ bounds }) => bounds) : []) {
    const [halved] = yield* search.scale([timer], [0.5])
    const least = LARGE_GAIN * (timer === largestPart.timer ? largestPart.fraction : 1)
    if (halved && halved.gain >= least && !weakensGuarantee(subject.scenario, halved.changes[0])) return halved
  }
  return undefined
}

function* suspectChangesResult(found: Evidence): Experiment<Picked> {
  const { subject, search, suspects, timers, isWait, enough } = found
  const { scenario, base, measure } = subject
  // A wait that never ends shows no gain until a change ends it, so it gets only the largest changes.
  const neverEnds = subject.isTime && base.readings[measure]?.isEndless === true
  // With acks=0, no write waits for anything. That does not explain a wait that a timer ends.
  const isEndedByTimer = timers.some(isDuration) && !base.readings[measure]?.atLeast
  const isFair = ({ changes }: Effect): boolean => !(isEndedByTimer && weakensGuarantee(scenario, changes[0]))
  for (const suspect of suspects.filter((input) => input !== found.failure?.deadline)) {
    const near = neverEnds && isDuration(suspect) ? [] : yield* search.scale([suspect], NEAR)
    if (helpsByAccident(found, suspect, near)) continue
    const clear = yield* search.firstReal(near.filter(isFair), enough)
    if (clear) return clear
    if (!isBad(base.readings[measure])) continue
    const far = yield* search.set([suspect], (input) => [
      ...defaultValues(scenario, input),
      ...scaledValues(scenario, input, neverEnds ? [0.1, 10] : isWait ? [4] : FAR),
    ])
    // A tenth of a timeout can cut a wait by 90%, and 10 times as much can make a repeating problem rare. It is still there.
    const isProportional = !subject.isTime && !(subject.repeats && isLimit(suspect))
    const most = yield* search.firstReal(
      far.filter((effect) => isFair(effect) && (isProportional || removesProblem(subject, effect))),
      FAR_GAIN,
    )
    if (most) return most
  }
  return undefined
}

/** A time that helps in both directions only shifts the timing. A timeout that does not expire ends no wait. */
function helpsByAccident(found: Evidence, suspect: Input, [halved, doubled]: readonly Effect[]): boolean {
  const { subject, isWait, acting } = found
  // A wait that fails gets shorter with half of its limit, and may succeed with twice as much.
  if (!isDuration(suspect) || !doubled || (subject.isTime && !isWait)) return false
  const isUnreached = isWait && isLimit(suspect) && !acting.includes(suspect) && doubled.gain === 0
  return isUnreached || [halved, doubled].every(({ gain }) => gain >= LARGE_GAIN && gain < FULL_GAIN)
}

const removesProblem = ({ base, measure }: CauseSubject, { after }: Effect): boolean =>
  rankOf(after.readings[measure]) < rankOf(base.readings[measure])

function* timeoutsActTogether({ subject, search, suspects }: Evidence): Experiment<Picked> {
  const { scenario, base, measure } = subject
  const both = suspects.filter((input) => isLimit(input) && isDuration(input)).slice(0, 2)
  const longer = [2, 4].map((factor) =>
    both.flatMap((input) => changesTo(scenario, input, scaledValues(scenario, input, [factor]))),
  )
  const pairs = isBad(base.readings[measure]) ? longer.filter((changes) => changes.length === 2) : []
  return yield* search.firstReal(yield* search.try(pairs), FULL_GAIN)
}

/** No value avoids the failure or the event, but this timeout sets it off, and another value moves it. */
function* timeoutExpires({ subject, isWait, acting, search, declaredTimers }: Evidence): Experiment<Picked> {
  const limits = isWait
    ? []
    : acting.filter(
        (input) => isLimit(input) && (subject.isTime || isTimeoutKey(declaredTimers, input.id) || input.timeoutOf),
      )
  return yield* search.firstActing(yield* search.scale(limits.slice(0, 1), NEAR))
}

/** A much shorter fault avoids almost any wait, so a longer one must also lengthen it. */
function* followsFaultLength({ subject, faults, search, isWait, enough }: Evidence): Experiment<Picked> {
  const { scenario, base, measure } = subject
  const ending = faults.filter((index) => scenario.world.faults[index].until !== undefined)
  const each = ending.length <= MAX_SEPARATE_FAULTS ? ending.map((index) => [index]) : []
  const groups = [...each, ...(ending.length > 1 ? [ending] : [])]
  const scale = (some: readonly number[][], factor: number): Experiment<Effect[]> =>
    search.try(some.map((group) => [scaledFaults(scenario, group, factor)]))
  const halved = (yield* scale(groups, 0.5)).find(({ gain }) => gain >= enough)
  if (halved) return halved
  const shorter = (yield* scale(groups, 0.2)).find(({ gain }) => gain >= enough)
  if (!shorter || !isWait || base.readings[measure]?.atLeast) return shorter
  const [longer] = yield* scale([ending], 2)
  return longer && longer.gain <= -SMALL_GAIN ? shorter : undefined
}

function* conditionDecides({ subject, conditions, search, enough }: Evidence): Experiment<Picked> {
  for (const condition of conditions) {
    // A count that grows with the run needs a larger gain, and so a larger change.
    const effect = yield* search.firstReal(yield* search.scale([condition], subject.repeats ? FAR : NEAR), enough)
    if (effect) return effect
  }
  return undefined
}

/** With half of a timeout, the next one may take over. Twice as much still shows that it ends the wait. */
function* longerTimerLengthensWait({ subject, search, timers, acting, isWait }: Evidence): Experiment<Picked> {
  if (!isWait || subject.base.readings[subject.measure]?.atLeast) return undefined
  for (const timer of new Set([...timers, ...acting].filter(isDuration))) {
    const [doubled] = yield* search.scale([timer], [2])
    if (doubled && doubled.gain <= -LARGE_GAIN) return doubled
  }
  return undefined
}

/** The faults are only blamed if the budget allowed the trials of all other rules. */
// biome-ignore lint/correctness/useYield: the last rule needs no trial of its own.
function* onlyFault({ faults, search }: Evidence): Experiment<Picked> {
  return faults.length > 0 && search.isComplete ? 'faults' : undefined
}
