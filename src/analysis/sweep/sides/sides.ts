// Reads the 2 sides of a timeout for a scenario, and turns them into requirements of an ordinary sweep.
//
// The scenario's own faults are one side, and the lab's declaration (tradeOff.ts) supplies the other. For example,
// a consumer is killed and does not return. That is the failure, so the delay is the declared pause, in the same group
// with the same settings. Faults that the timeout has nothing to do with are unused, and both sides are the declared ones.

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
import { absenceOf, requirableMeasuresOf } from '../../trials/requirement.ts'
import { hasUsualDelay, labelRequirements, nameFaults } from './situationWords.ts'
import type { Sides, SidesKey, TradeOff } from './tradeOff.ts'

/** The places of the sides among the requirements of their question. */
export const FAILURE = 0
export const DELAY = 1
/** Only a question without any delay has this one, if its lab declares a side effect. */
export const SIDE_EFFECT = 2

const tradeOffsIn = (system: Scenario): readonly TradeOff[] => partOf(system.lab, 'tradeOffs')?.(system) ?? []

/** The timers that have 2 sides in any variant. The lab's part `tradeOffs` must be loaded. */
export const twoSidedTimersOf = memoize((scenario: Scenario): Pick<Sides, 'timer' | 'tradeOff'>[] =>
  scenario.variants.flatMap((_, variant) => {
    const timers = partOf(scenario.lab, 'model').timers?.(scenario, variant) ?? []
    return tradeOffsIn(withOnlyVariant(scenario, variant)).flatMap((tradeOff) => {
      const timer = timers.find(({ id, input, absence }) => id === tradeOff.timer && input && !absence)
      return timer ? { timer, tradeOff } : []
    })
  }),
)

/** False until the lab's part `tradeOffs` is loaded. */
export const hasTwoSides = (scenario: Scenario, timeout: string): boolean =>
  isLoaded(scenario.lab, 'tradeOffs') &&
  twoSidedTimersOf(scenario).some(({ timer }) => timer.input === settingIdOf(timeout))

/** Returns the id of the setting that a user's spelling stands for: `SESSION_TIMEOUT_MS` is `session.timeout.ms`. */
export const settingIdNamed = (scenario: Scenario, name: string): string =>
  settingIdOf(inputNamed(scenario, name)?.id ?? name)

/** The indexes of the faults that any variant has. */
const ownFaultsOf = ({ world, variants }: Scenario): number[] =>
  world.faults.flatMap((fault, n) => (variants.some((variant) => isFaultEnabledIn(variant, n, fault)) ? n : []))

const faultsIn = (scenario: Scenario): Fault[] => ownFaultsOf(scenario).map((n) => scenario.world.faults[n])

/** Undefined if the lab declares no sides for the key's timeout. */
export function readSides(scenario: Scenario, key: SidesKey): Sides | undefined {
  const id = settingIdNamed(scenario, key.timeout)
  const declared = twoSidedTimersOf(scenario).find(({ timer }) => timer.input === id)
  if (!declared) return undefined
  const faults = faultsIn(scenario)
  const faultsAre = faults.length === 0 ? 'unused' : (key.faultsAre ?? usualSideOf(scenario, declared.tradeOff))
  const own = faults.flatMap(({ at, until }) => (until === undefined ? [] : until - at)).sort((a, b) => b - a)
  const usual = faultsAre === 'delay' ? own.at(0) : declared.tradeOff.delay.length
  const length = usual === undefined ? undefined : (key.delay ?? usual)
  return { ...key, ...declared, faultsAre, length, ownFaults: faults, ownFaultsClause: nameFaults(scenario, faults) }
}

/** A fault without an end is the failure. One that ends is too if it has no end in the scenario's preset, or if that preset has `showsFailure`. */
function usualSideOf(scenario: Scenario, { failure, delay }: TradeOff): Sides['faultsAre'] {
  const faults = faultsIn(scenario)
  const example = sourcePresetOf(scenario)
  const failures = [
    ...faults.filter(({ until }) => until === undefined),
    ...(example ? faultsIn(example.scenario).filter(({ until }) => until === undefined || example.showsFailure) : []),
  ]
  if (failures.some(({ kind }) => failure.kinds.includes(kind) && faults.some((own) => own.kind === kind)))
    return 'failure'
  return faults.some(({ kind }) => delay.kinds.includes(kind)) ? 'delay' : 'unused'
}

/** Variants that differ only in their faults get the same scenario, so they share their runs. */
function inDeclaredWorld(
  system: Scenario,
  { timer }: Sides,
  worldOf: (tradeOff: TradeOff) => Partial<World>,
): Scenario {
  const healthy = withWorld(
    { ...system, until: 'auto', variants: [{ ...system.variants[0], name: '' }] },
    { faults: [] },
  )
  const tradeOff = tradeOffsIn(healthy).find((each) => each.timer === timer.id)
  return tradeOff ? withWorld(healthy, worldOf(tradeOff)) : healthy
}

/** Applies the failure to `system`, which has 1 variant. */
export const inFailure = (system: Scenario, sides: Sides): Scenario =>
  sides.faultsAre === 'failure' ? system : inDeclaredWorld(system, sides, ({ failure }) => failure.world)

/** Returns the declaration for `system`, which has 1 variant. Another client or protocol can have another one. */
export const tradeOffIn = (system: Scenario, { timer, tradeOff }: Sides): TradeOff =>
  tradeOffsIn(system).find((each) => each.timer === timer.id) ?? tradeOff

/** Applies the lab's related failure to `system`, which has 1 variant. */
export const inRelatedFailure = (system: Scenario, sides: Sides): Scenario =>
  inDeclaredWorld(system, sides, ({ related }) => related?.world ?? {})

/** Applies the delay to `system`, which has 1 variant. Without `length` in ms, the user's faults keep their lengths. */
export function inDelay(system: Scenario, sides: Sides, length = sides.delay): Scenario {
  if (sides.faultsAre !== 'delay')
    return inDeclaredWorld(system, sides, ({ delay }) => delay.worldFor(length ?? delay.length))
  if (length === undefined) return system
  const resized = (fault: Fault): Fault =>
    length > 0 ? { ...fault, until: fault.at + length } : { ...fault, on: false }
  return withWorld(system, {
    faults: system.world.faults.map((fault) => (fault.until === undefined ? fault : resized(fault))),
  })
}

export function requirementsOfSides(scenario: Scenario, sides: Sides): Requirement[] {
  const { limit = Infinity, length } = sides
  const { failure, delay } = sides.tradeOff
  const labels = labelRequirements(sides)
  const ofFailure: Requirement = {
    id: failure.measure,
    measure: requirableMeasuresOf(scenario)[failure.measure],
    operator: '<=',
    limit,
    faults: undefined,
    label: labels.failure,
    situation: (variant) => inFailure(variant, sides),
    isOnlyShown: limit === Infinity,
    ignoresRareRace: failure.hasRareRace === true,
    ...(!failure.endsInError && { mustSucceed: true }),
  }
  const situation = (variant: Scenario): Scenario => inDelay(variant, sides)
  const requirements = [ofFailure, { ...requirementOfDelay(scenario, sides, length), label: labels.delay, situation }]
  if (length === 0 && delay.sideEffect)
    requirements.push({ ...absenceOf(scenario, delay.sideEffect), situation, isOnlyShown: true })
  return requirements
}

/**
 * Returns the requirement that a delay of `lengthMs` does no harm. A timeout that is not longer than the delay fails it
 * even if all runs pass. For example, a producer with 5 records per second wakes up too seldom to notice that 4.9 s
 * have passed in a pause of 5 s, but a busier one does.
 */
function requirementOfDelay(scenario: Scenario, sides: Sides, lengthMs: number | undefined): Requirement {
  const harmless = absenceOf(scenario, sides.tradeOff.delay.measure)
  const id = sides.timer.input
  if (!lengthMs || !id || !hasUsualDelay(sides)) return harmless
  const reason = `The timeout must be longer than the delay of ${readableDuration(lengthMs)}. Otherwise, it depends on the load and on luck whether the timeout expires.`
  const isTooShort = (system: Scenario): boolean => Number(inputOf(system, id)?.get(system, 0)) <= lengthMs
  return { ...harmless, certainFailureIn: (system) => (isTooShort(system) ? reason : undefined) }
}

/** The scenario that opens with both sides of a timeout. It keeps the limit and the delay that it has for the same one. */
export function withBothSides(scenario: Scenario, key: SidesKey): Scenario {
  const { requirements: _, bothSides, ...rest } = scenario
  const kept = bothSides?.timeout === key.timeout && bothSides
  return { ...rest, vary: [key.timeout], bothSides: { ...kept, ...key }, view: { tab: 'sweep' } }
}
