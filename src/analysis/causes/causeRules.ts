// The rules that choose the cause of a result. They go from strong evidence to weak, and the first one that picks something decides.
//
// Each rule takes inputs that the trace proposes, and runs trials with other values. For example, the rule "a timer
// ends the wait" halves the timer. If a wait of 10 s then takes 5 s, the gain is 0.5, and the timer is the cause.
// README.md has a table of the rules.

import type { Reading } from '../../base/core/measure.ts'
import { isTimeoutKey } from '../../base/core/timers.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { isBad, rankSeverity } from '../results/measures.ts'
import { correctionOf } from '../trials/faults.ts'
import type { Candidates } from './candidates.ts'
import {
  type Change,
  isConfigurable,
  isDuration,
  listChanges,
  listOtherDefault,
  listScaledValues,
  scaleFaults,
  weakensGuarantee,
} from './changes.ts'
import { MAX_SEPARATE_FAULTS } from './neededFaults.ts'
import { type Effect, FULL_GAIN, LARGE_GAIN, type Search, SMALL_GAIN } from './search.ts'
import type { CauseSubject } from './subject.ts'

/** The inputs that the trace proposes, and what a rule needs to test them. */
export type Evidence = Candidates & {
  /** The result to explain. */
  readonly subject: CauseSubject
  readonly search: Search
  /** The indexes of the faults without which the result is different. */
  readonly faults: readonly number[]
  /** The result is a time that does not end in an error. */
  readonly isWait: boolean
  /** The gain from which an input explains the result. */
  readonly requiredGain: number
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
] as const satisfies readonly { name: string; pick(evidence: Evidence): Experiment<Picked> }[]

export type CauseRuleName = (typeof causeRules)[number]['name']

/** The present value of an input is first multiplied by the near numbers, and then by the far ones. */
const NEAR_MULTIPLIERS = [0.5, 2]
const FAR_MULTIPLIERS = [4, 0.1, 10]
/** A much larger or smaller value says little about the present one, so it needs this gain. */
const FAR_GAIN = 0.75
/** A race is the cause if it takes most of the wait. The timeouts in it only set the length of each round. */
const RACE_GAIN = 0.5

const isTimeSetting = (input: Input): boolean => isConfigurable(input) && isDuration(input)
const readResult = ({ base, measure }: CauseSubject): Reading | undefined => base.readings[measure]

/** Picks the faults if they have a known correction, as a wrong address in `advertised.listeners` does. */
// biome-ignore lint/correctness/useYield: the removal of the faults was its trial.
function* wrongConfiguration({ subject, faults, search }: Evidence): Experiment<Picked> {
  if (!search.isComplete) return undefined
  return correctionOf(subject.scenario, faults) ? 'faults' : undefined
}

/** Tries the value with which the other timer wins the race. */
function* timersRace({ race, search }: Evidence): Experiment<Picked> {
  if (!race) return undefined
  const effects = yield* search.tryValues([race.input], () => [race.value])
  return effects.find(({ gain }) => gain > RACE_GAIN)
}

/** A client can back off until long after a fault. Half of the backoff may gain little, so Kafka's default is tried. */
function* backoffProlongsWait({ longBackoffs, subject, search }: Evidence): Experiment<Picked> {
  const { scenario } = subject
  const effects = yield* search.tryValues(longBackoffs, (input) => {
    const presentMs = Number(input.get(scenario, 0))
    return listOtherDefault(scenario, input).filter((defaultMs) => Number(defaultMs) < presentMs)
  })
  return yield* search.firstReal(effects, LARGE_GAIN)
}

/**
 * Picks the cause of a wait that fails at a limit. `failure.deadline` is that limit, and `failure.waited` is the input
 * that decides the largest part of the wait. What the wait was for comes first. The limit is only the cause if it is
 * unusually short.
 */
function* waitExceedsLimit(evidence: Evidence): Experiment<Picked> {
  const { failure, lowered, search, faults, subject, requiredGain } = evidence
  if (!failure) return undefined
  const { scenario } = subject

  // First come the timeouts that the user has set below their defaults. A request timeout of 10 ms makes each attempt
  // fail, but takes little of the wait, because the backoffs between the attempts fill it. So it would not be found as
  // `waited`.
  const loweredTimeouts = lowered.filter((input) => input !== failure.deadline)
  const effectsOfDefaults = yield* search.tryValues(loweredTimeouts, (input) => listOtherDefault(scenario, input))
  const tooShort = yield* search.firstReal(effectsOfDefaults, FULL_GAIN)
  if (tooShort) return tooShort

  // The user has lowered the limit, and everything that it waits for is at its default.
  if (failure.isDeadlineShort) {
    const effectsOfDoubling = yield* search.tryScaled([failure.deadline], [2])
    return yield* search.firstActing(effectsOfDoubling)
  }

  // A backlog is a wait for earlier work. A larger value can shorten it too, so both directions are tried.
  const waitedInputs = failure.waited ? [failure.waited] : []
  const multipliers = failure.isBacklog ? [0.5, 4] : [0.5, 0.2]
  const effectsOnWait = yield* search.tryValues(waitedInputs, (input) =>
    listDefaultAndScaled(subject, input, multipliers),
  )
  const shorterWait = yield* search.firstReal(effectsOnWait, requiredGain)
  if (shorterWait) return shorterWait
  const suspect = yield* suspectChangesResult(evidence)
  if (suspect) return suspect

  // If other values of the `waited` timer do not help, it only fills the time until the fault is over, and the fault is
  // the cause. But if the budget did not allow those trials, that is not known.
  const isTimerUntested = failure.waited && effectsOnWait.length === 0 && !search.isComplete
  if (isTimerUntested) return undefined
  if (faults.length > 0) return 'faults'
  const condition = yield* conditionDecides(evidence)
  if (condition) return condition
  return yield* search.firstActing(effectsOnWait)
}

function listDefaultAndScaled({ scenario }: CauseSubject, input: Input, multipliers: readonly number[]): Value[] {
  return [...listOtherDefault(scenario, input), ...listScaledValues(scenario, input, multipliers)]
}

/**
 * Picks the faults if the largest part of the wait ends when a fault does. It prefers a trial that shows this with a
 * shorter fault.
 */
function* waitEndsWithFault(evidence: Evidence): Experiment<Picked> {
  const { isWait, largestPart, faults } = evidence
  if (!isWait || !largestPart.endsWithFault || faults.length === 0) return undefined
  const shorterFault = yield* followsFaultLength(evidence)
  return shorterFault ?? 'faults'
}

/** Halves each timer that ends a large part of the wait. The trace and the trial then agree, so a gain is no accident. */
function* timerEndsWait({ subject, isWait, timers, largestPart, search }: Evidence): Experiment<Picked> {
  if (!isWait) return undefined
  const numericTimers = timers.filter(({ bounds }) => bounds)
  for (const timer of numericTimers) {
    const [halved] = yield* search.tryScaled([timer], [0.5])
    if (!halved) continue
    // The timer of the largest part only needs to save a quarter of that part.
    const minGain = timer === largestPart.timer ? LARGE_GAIN * largestPart.fraction : LARGE_GAIN
    if (halved.gain >= minGain && !weakensGuarantee(subject.scenario, halved.changes[0])) return halved
  }
  return undefined
}

/** Tries each input that the lab suspects with near values, and for a problem also with far ones. */
function* suspectChangesResult(evidence: Evidence): Experiment<Picked> {
  const { subject, search, failure, requiredGain } = evidence
  const suspects = evidence.suspects.filter((input) => input !== failure?.deadline)
  for (const suspect of suspects) {
    const needsFarValues = neverEnds(subject) && isDuration(suspect)
    if (!needsFarValues) {
      const effects = yield* search.tryScaled([suspect], NEAR_MULTIPLIERS)
      if (helpsByAccident(evidence, suspect, effects)) continue
      const fairEffects = effects.filter((effect) => isFair(evidence, effect))
      const nearEffect = yield* search.firstReal(fairEffects, requiredGain)
      if (nearEffect) return nearEffect
    }
    if (!isBad(readResult(subject))) continue
    const farEffect = yield* tryFarValues(evidence, suspect)
    if (farEffect) return farEffect
  }
  return undefined
}

/** A wait that never ends shows no gain until a change ends it, so it gets only the largest changes. */
function neverEnds(subject: CauseSubject): boolean {
  return subject.isTime && readResult(subject)?.isEndless === true
}

/**
 * Returns an effect of Kafka's default or of a much larger or smaller value, if it is strong enough to name the
 * suspect.
 */
function* tryFarValues(evidence: Evidence, suspect: Input): Experiment<Effect | undefined> {
  const { subject, search, isWait } = evidence
  let multipliers = FAR_MULTIPLIERS
  if (neverEnds(subject)) multipliers = [0.1, 10]
  else if (isWait) multipliers = [4]
  const effects = yield* search.tryValues([suspect], (input) => listDefaultAndScaled(subject, input, multipliers))

  // A tenth of a timeout can cut a wait by 90%, and 10 times as much can make a repeating problem rare. The problem is
  // still there, so a large gain is not enough in these cases: the result must also become less severe.
  const mustRemoveProblem = subject.isTime || (subject.repeats && isConfigurable(suspect))
  let convincing = effects.filter((effect) => isFair(evidence, effect))
  if (mustRemoveProblem) convincing = convincing.filter((effect) => lowersSeverity(subject, effect))
  return yield* search.firstReal(convincing, FAR_GAIN)
}

/**
 * Returns whether an effect may explain the result. If a timer ends the wait, a change that gives up a guarantee may
 * not. For example, acks=0 removes the wait of each write, but that does not say why the wait was so long.
 */
function isFair({ subject, timers }: Evidence, { changes }: Effect): boolean {
  const isEndedByTimer = timers.some(isDuration) && !readResult(subject)?.atLeast
  return !isEndedByTimer || !weakensGuarantee(subject.scenario, changes[0])
}

/** Returns whether the effects of half and of twice a time show that it is not the cause, whatever they gain. */
function helpsByAccident(
  { subject, isWait, acting }: Evidence,
  suspect: Input,
  [halved, doubled]: readonly Effect[],
): boolean {
  if (!isDuration(suspect) || !doubled) return false
  // A wait that fails gets shorter with half of its limit, and may succeed with twice as much. Both gains are real.
  const isFailedWait = subject.isTime && !isWait
  if (isFailedWait) return false

  // If twice the timeout changes nothing, it does not expire in this wait. Half of it may help, but it is not the
  // cause.
  const doesNotExpire = isWait && isConfigurable(suspect) && !acting.includes(suspect) && doubled.gain === 0
  if (doesNotExpire) return true
  // A time that helps in both directions only shifts the timing.
  return [halved, doubled].every(({ gain }) => gain >= LARGE_GAIN && gain < FULL_GAIN)
}

function lowersSeverity(subject: CauseSubject, { after }: Effect): boolean {
  return rankSeverity(after.readings[subject.measure]) < rankSeverity(readResult(subject))
}

/** Makes the first two timeouts among the suspects longer together. */
function* timeoutsActTogether({ subject, search, suspects }: Evidence): Experiment<Picked> {
  const { scenario } = subject
  if (!isBad(readResult(subject))) return undefined
  const timeouts = suspects.filter(isTimeSetting).slice(0, 2)
  const pairs: Change[][] = []
  for (const multiplier of [2, 4]) {
    const changes = timeouts.flatMap((input) =>
      listChanges(scenario, input, listScaledValues(scenario, input, [multiplier])),
    )
    if (changes.length === 2) pairs.push(changes)
  }
  const effects = yield* search.tryChanges(pairs)
  return yield* search.firstReal(effects, FULL_GAIN)
}

/**
 * Picks the timeout that sets off a failure or a counted event. The earlier rules have found no value that avoids the
 * event, so it is enough that another value changes the result or the time of the event.
 */
function* timeoutExpires({ subject, isWait, acting, search, declaredTimers }: Evidence): Experiment<Picked> {
  if (isWait) return undefined
  // Any setting can end a wait that fails, but only a timeout sets off a counted event.
  const canSetOff = (input: Input): boolean =>
    subject.isTime || isTimeoutKey(declaredTimers, input.id) || Boolean(input.timeoutOf)
  const timeout = acting.find((input) => isConfigurable(input) && canSetOff(input))
  if (!timeout) return undefined
  const effects = yield* search.tryScaled([timeout], NEAR_MULTIPLIERS)
  return yield* search.firstActing(effects)
}

/** Shortens each needed fault that has an end, and then all of them together. */
function* followsFaultLength({ subject, faults, search, isWait, requiredGain }: Evidence): Experiment<Picked> {
  const { scenario } = subject
  const endingFaults = faults.filter((index) => scenario.world.faults[index].until !== undefined)
  const faultGroups = endingFaults.length <= MAX_SEPARATE_FAULTS ? endingFaults.map((index) => [index]) : []
  if (endingFaults.length > 1) faultGroups.push(endingFaults)

  function* shortenFaults(multiplier: number): Experiment<Effect | undefined> {
    const effects = yield* search.tryChanges(faultGroups.map((group) => [scaleFaults(scenario, group, multiplier)]))
    return effects.find(({ gain }) => gain >= requiredGain)
  }
  const halved = yield* shortenFaults(0.5)
  if (halved) return halved
  const muchShorter = yield* shortenFaults(0.2)
  if (!muchShorter) return undefined

  // A much shorter fault avoids almost any wait, so a longer one must also lengthen it.
  if (!isCompletedWait(subject, isWait)) return muchShorter
  const [doubled] = yield* search.tryChanges([[scaleFaults(scenario, endingFaults, 2)]])
  return doubled && doubled.gain <= -SMALL_GAIN ? muchShorter : undefined
}

/** Returns whether the result is a wait that succeeds before the run ends. Only such a wait can be seen to get longer. */
function isCompletedWait(subject: CauseSubject, isWait: boolean): boolean {
  // `atLeast` marks a wait that was still going on at the end of the run.
  return isWait && !readResult(subject)?.atLeast
}

/** Tries other values for the latency, the response time or the workload. */
function* conditionDecides({ subject, conditions, search, requiredGain }: Evidence): Experiment<Picked> {
  // With `repeats`, the measure counts events that never stop. That needs a larger gain, and so a larger change.
  const multipliers = subject.repeats ? FAR_MULTIPLIERS : NEAR_MULTIPLIERS
  for (const condition of conditions) {
    const effects = yield* search.tryScaled([condition], multipliers)
    const effect = yield* search.firstReal(effects, requiredGain)
    if (effect) return effect
  }
  return undefined
}

/**
 * Picks a timer that makes the wait clearly longer when it is doubled. Halving it may have gained nothing, because
 * another timer then takes over.
 */
function* longerTimerLengthensWait({ subject, search, timers, acting, isWait }: Evidence): Experiment<Picked> {
  if (!isCompletedWait(subject, isWait)) return undefined
  for (const timer of new Set([...timers, ...acting].filter(isDuration))) {
    const [doubled] = yield* search.tryScaled([timer], [2])
    if (doubled && doubled.gain <= -LARGE_GAIN) return doubled
  }
  return undefined
}

/** The faults are only blamed if the budget allowed the trials of all other rules. */
// biome-ignore lint/correctness/useYield: the last rule needs no trial of its own.
function* onlyFault({ faults, search }: Evidence): Experiment<Picked> {
  return faults.length > 0 && search.isComplete ? 'faults' : undefined
}
