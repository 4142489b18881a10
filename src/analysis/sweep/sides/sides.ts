// A timeout has two sides. It must end a real failure soon, and it must outlast a passing delay. This file works out both
// situations for a scenario, and turns them into requirements, so that an ordinary sweep can find the values that meet both.
//
// The scenario's own faults are one side, and the lab's declaration (a `TradeOff`) supplies the other. For example,
// a consumer is killed and does not return. That is the failure, so the delay is the declared pause, in the same group
// with the same settings. Faults that the timeout has nothing to do with are unused, and both sides are the declared ones.
//
// A `system` is a scenario with only one variant.

import { memoize } from '../../../base/core/memoize.ts'
import { settingIdOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { inputNamed, inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { readableDuration } from '../../../base/scenario/inputs/readableValue.ts'
import { isLoaded, partOf } from '../../../base/scenario/labs.ts'
import { type Scenario, type World, withWorld } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn, withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import type { Requirement } from '../../results/requirementTypes.ts'
import { requirableMeasuresOf, requireAbsence } from '../../trials/requirement.ts'
import { hasUsualDelay, labelRequirements, nameFaults } from './situationWords.ts'
import type { Sides, SidesKey, TradeOff } from './tradeOff.ts'

/** The indexes of the two sides in the result of `requirementsOfSides`. */
export const FAILURE = 0
export const DELAY = 1
/** The index of a lesser harm that a short timeout does by itself. It is measured only if the delay is 0. */
export const SIDE_EFFECT = 2

/**
 * Returns the two sides of a timeout in a scenario, or undefined if the lab declares none. `key` names the timeout, and
 * can have the user's choices: the limit for the failure, the length of the delay, and which side the faults are.
 */
export function readSides(scenario: Scenario, key: SidesKey): Sides | undefined {
  const settingId = settingIdNamed(scenario, key.timeout)
  const declared = twoSidedTimersOf(scenario).find(({ timer }) => timer.input === settingId)
  if (!declared) return undefined

  const ownFaults = listEnabledFaults(scenario)
  let faultsAre: Sides['faultsAre'] = 'unused'
  if (ownFaults.length > 0) faultsAre = key.faultsAre ?? classifyFaults(scenario, declared.tradeOff)

  const defaultDelayMs = faultsAre === 'delay' ? findLongestFaultMs(ownFaults) : declared.tradeOff.delay.length
  // If the delay consists of faults without an end, it has no length that the user could change.
  const delayMs = defaultDelayMs === undefined ? undefined : (key.delay ?? defaultDelayMs)
  const ownFaultsClause = nameFaults(scenario, ownFaults)
  return { ...key, ...declared, faultsAre, length: delayMs, ownFaults, ownFaultsClause }
}

/** Returns the requirements that a safe value meets, in the order `FAILURE`, `DELAY` and perhaps `SIDE_EFFECT`. */
export function requirementsOfSides(scenario: Scenario, sides: Sides): Requirement[] {
  const labels = labelRequirements(sides)
  const applyDelay = (system: Scenario): Scenario => inDelay(system, sides)
  const requirements: Requirement[] = [
    requireShortFailure(scenario, sides, labels.failure),
    { ...requireHarmlessDelay(scenario, sides), label: labels.delay, situation: applyDelay },
  ]
  const { sideEffect } = sides.tradeOff.delay
  if (sides.length === 0 && sideEffect) {
    requirements.push({ ...requireAbsence(scenario, sideEffect), situation: applyDelay, isOnlyShown: true })
  }
  return requirements
}

/** Returns the requirement that the wait after the failure stays within the user's limit. Without one, it is only measured. */
function requireShortFailure(scenario: Scenario, sides: Sides, label: string): Requirement {
  const { failure } = sides.tradeOff
  const limitMs = sides.limit ?? Infinity
  const requirement: Requirement = {
    id: failure.measure,
    measure: requirableMeasuresOf(scenario)[failure.measure],
    operator: '<=',
    limit: limitMs,
    faults: undefined,
    label,
    situation: (system) => inFailure(system, sides),
    isOnlyShown: limitMs === Infinity,
    ignoresRareRace: failure.hasRareRace === true,
  }
  // For some timeouts, an error is the proper end of the wait. For all others, the wait must end with a recovery.
  return failure.endsInError ? requirement : { ...requirement, mustSucceed: true }
}

/**
 * Returns the requirement that the delay does no harm. A timeout that is not longer than the delay fails it even if all
 * runs pass. For example, a producer with 5 records per second wakes up too seldom to notice that 4.9 s have passed in
 * a pause of 5 s, but a busier one does.
 */
function requireHarmlessDelay(scenario: Scenario, sides: Sides): Requirement {
  const harmless = requireAbsence(scenario, sides.tradeOff.delay.measure)
  const settingId = sides.timer.input
  if (!settingId) return harmless
  // The rule applies only to a delay that has a length, and that is of the kind which the lab declares.
  const delayMs = hasUsualDelay(sides) ? sides.length : undefined
  const { leastIn } = sides.tradeOff.delay
  if (!delayMs && !leastIn) return harmless

  const certainFailureIn = (system: Scenario): string | undefined => {
    const timeoutMs = Number(inputOf(system, settingId)?.get(system, 0))
    if (delayMs && timeoutMs <= delayMs)
      return `The timeout must be longer than the delay of ${readableDuration(delayMs)}. Otherwise, it depends on the load and on luck whether the timeout expires.`
    const least = leastIn?.(system)
    return least && timeoutMs <= least.boundMs ? least.reason : undefined
  }
  return { ...harmless, certainFailureIn }
}

/** Returns a scenario that opens on both sides of a timeout. It keeps a limit and a delay that it has for that timeout. */
export function withBothSides(scenario: Scenario, key: SidesKey): Scenario {
  const { requirements: _, bothSides, ...rest } = scenario
  const earlierChoices = bothSides?.timeout === key.timeout ? bothSides : undefined
  return { ...rest, vary: [key.timeout], bothSides: { ...earlierChoices, ...key }, view: { tab: 'sweep' } }
}

// Which timeouts have two sides

type TwoSidedTimer = Pick<Sides, 'timer' | 'tradeOff'>

/** Returns the timers that have two sides, once for each variant that has them. The lab's `tradeOffs` must be loaded. */
export const twoSidedTimersOf = memoize((scenario: Scenario): TwoSidedTimer[] => {
  const found: TwoSidedTimer[] = []
  for (const variant of scenario.variants.keys()) {
    const timers = partOf(scenario.lab, 'model').timers?.(scenario, variant) ?? []
    // A user can set a timer if it has an input, and if the variant does not lack it (`absence`).
    const settableTimers = timers.filter((timer) => timer.input && !timer.absence)
    for (const tradeOff of listTradeOffs(withOnlyVariant(scenario, variant))) {
      const timer = settableTimers.find(({ id }) => id === tradeOff.timer)
      if (timer) found.push({ timer, tradeOff })
    }
  }
  return found
})

/** Returns whether a timeout has two sides. It is false until the lab's `tradeOffs` are loaded. */
export function hasTwoSides(scenario: Scenario, timeout: string): boolean {
  if (!isLoaded(scenario.lab, 'tradeOffs')) return false
  return twoSidedTimersOf(scenario).some(({ timer }) => timer.input === settingIdOf(timeout))
}

/** Returns the id of the setting that a user's spelling stands for: `SESSION_TIMEOUT_MS` is `session.timeout.ms`. */
export const settingIdNamed = (scenario: Scenario, name: string): string =>
  settingIdOf(inputNamed(scenario, name)?.id ?? name)

/** Returns the lab's declaration for one system. Another client or protocol can have another one. */
export const tradeOffIn = (system: Scenario, sides: Sides): TradeOff => findTradeOff(system, sides) ?? sides.tradeOff

function findTradeOff(system: Scenario, { timer }: Sides): TradeOff | undefined {
  return listTradeOffs(system).find((tradeOff) => tradeOff.timer === timer.id)
}

function listTradeOffs(system: Scenario): readonly TradeOff[] {
  return partOf(system.lab, 'tradeOffs')?.(system) ?? []
}

// Which side the scenario's own faults are

/** Returns the side that the faults stand for if the user has not chosen one. */
function classifyFaults(scenario: Scenario, { failure, delay }: TradeOff): Sides['faultsAre'] {
  const faults = listEnabledFaults(scenario)
  const presetFailures = listPresetFailures(scenario)
  // The declaration lists the `kinds` of fault that can stand for each side. A fault of such a kind is the failure if it
  // has no end (`until`). One that ends is the failure only if the preset from which the user has started has a failure of
  // that kind.
  const isFailure = ({ kind, until }: Fault): boolean => {
    if (!failure.kinds.includes(kind)) return false
    return until === undefined || presetFailures.some((fault) => fault.kind === kind)
  }
  if (faults.some(isFailure)) return 'failure'
  if (faults.some(({ kind }) => delay.kinds.includes(kind))) return 'delay'
  return 'unused'
}

/** Returns the faults of the scenario's preset that have no end, or all of them if the preset says that it shows a failure. */
function listPresetFailures(scenario: Scenario): Fault[] {
  const preset = sourcePresetOf(scenario)
  if (!preset) return []
  const faults = listEnabledFaults(preset.scenario)
  return preset.showsFailure ? faults : faults.filter(({ until }) => until === undefined)
}

/** Returns the faults that are on in any variant. */
function listEnabledFaults({ world, variants }: Scenario): Fault[] {
  return world.faults.filter((fault, index) => variants.some((variant) => isFaultEnabledIn(variant, index, fault)))
}

/** Returns the length of the longest fault that ends, or undefined if none ends. */
function findLongestFaultMs(faults: readonly Fault[]): number | undefined {
  const lengthsMs: number[] = []
  for (const { at, until } of faults) {
    if (until !== undefined) lengthsMs.push(until - at)
  }
  return lengthsMs.length > 0 ? Math.max(...lengthsMs) : undefined
}

// The scenarios in which the sides are tested

/** Returns the system with the failure. */
export function inFailure(system: Scenario, sides: Sides): Scenario {
  if (sides.faultsAre === 'failure') return system
  return inDeclaredWorld(system, sides, ({ failure }) => failure.world)
}

/** Returns the system with the lab's related failure, which looks similar, but which another timer ends. */
export function inRelatedFailure(system: Scenario, sides: Sides): Scenario {
  return inDeclaredWorld(system, sides, ({ related }) => related?.world ?? {})
}

/** Returns the system with a delay of `delayMs`. If that is undefined, the delay keeps its declared or its own length. */
export function inDelay(system: Scenario, sides: Sides, delayMs = sides.delay): Scenario {
  if (sides.faultsAre !== 'delay') {
    return inDeclaredWorld(system, sides, ({ delay }) => delay.worldFor(delayMs ?? delay.length))
  }
  if (delayMs === undefined) return system
  return withWorld(system, { faults: system.world.faults.map((fault) => resizeFault(fault, delayMs)) })
}

/** Returns the fault with another length. A length of 0 turns it off, and a fault without an end stays as it is. */
function resizeFault(fault: Fault, lengthMs: number): Fault {
  if (fault.until === undefined) return fault
  return lengthMs > 0 ? { ...fault, until: fault.at + lengthMs } : { ...fault, on: false }
}

/** Returns the system with one of the lab's declared situations in place of its own faults. */
function inDeclaredWorld(
  system: Scenario,
  sides: Sides,
  chooseWorld: (tradeOff: TradeOff) => Partial<World>,
): Scenario {
  // Without their names, variants that differ only in their faults get the same scenario, so they share their runs.
  const unnamed: Scenario = { ...system, until: 'auto', variants: [{ ...system.variants[0], name: '' }] }
  const healthy = withWorld(unnamed, { faults: [] })
  const tradeOff = findTradeOff(healthy, sides)
  return tradeOff ? withWorld(healthy, chooseWorld(tradeOff)) : healthy
}
