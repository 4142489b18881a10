// A grip is the handle at the end of a timer, with which the user drags its setting. Its value, limits and labels follow
// from the scenario, so the owner of a picture says only what a change does:
//
//   <Picture run={run} grips={{ set: ({ input, variants, value }) => runAgain(input.set(run.scenario, variants, value)) }} />
//
// This file turns those `Grips` into the `GripActions` that the canvas calls. A gesture is one drag, or one held key.
//
// A grip is identified by its variant and by `key`, which is the id of its input.

import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { memoize } from '../../base/core/memoize.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { settingKeysIn } from '../../base/kafka/settings/form.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { settingInput } from '../../base/scenario/inputs/settings.ts'
import { raisedValueOf } from '../../base/scenario/inputs/valueInUse.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Gesture } from '../../drawing/timeline/editGesture.ts'
import type { GripActions, TimerSetting } from '../../drawing/timeline/grips/actions.ts'
import { acceptedValue } from '../controls/acceptedValue.ts'
import { formatFieldDuration, roundedValue, valueAfterKey } from '../controls/values.ts'
import { kernelLengthsOf } from './kernelTimers.ts'

/** A new value for an input in some variants. The value is round, and Kafka accepts it. */
type GripChange = { readonly input: Input; readonly variants: readonly number[]; readonly value: number }

export type Grips = {
  set(change: GripChange, gesture: Gesture): void
  /** Whether a setting has a grip in a variant. By default, each has. */
  has?(variant: number, key: string): boolean
  /** The present values, if they can be ahead of the run. Undefined while the run is of another scenario. */
  scenario?(): Scenario | undefined
  /** The variants that a grip changes. By default, only its own. */
  variantsOf?(input: Input, variant: number, gesture?: Gesture): readonly number[]
  /** The other setting that keeps the timer shorter than its value, if there is one. */
  capOf?(input: Input, variant: number): TimerSetting['cap']
  /** Called when a gesture has ended. */
  end?(): void
  /** Reverts a gesture. By default, `set` gets the value from before it. */
  cancel?(gesture: Gesture): void
}

/** What the scenario alone says about the setting of a grip. */
type GripSetting = Omit<TimerSetting, 'drawnValue' | 'cap'> & { readonly input: Input }

/** The owner's grips, and the scenario of the run that is drawn. Both can change during a gesture. */
type PictureState = { readonly grips: Grips | undefined; readonly drawn: Scenario }

type ActiveGrip = {
  readonly grips: Grips
  /** The scenario with the present values. During a drag, it is ahead of the one that is drawn. */
  readonly scenario: Scenario
  readonly setting: GripSetting
  readonly drawnValue: number
}

/** Returns the actions with which the canvas reads and changes the settings of its timers. */
export function createGripActions(readPicture: () => PictureState): GripActions {
  // The change that restores the value from before the current gesture. The first move sets it.
  let changeThatReverts: GripChange | undefined
  return {
    settingOf(variant, key) {
      const grip = findGrip(readPicture(), variant, key)
      if (!grip || grip.drawnValue <= 0) return undefined
      const { grips, setting, drawnValue } = grip
      const isShared = (grips.variantsOf?.(setting.input, variant).length ?? 1) > 1
      return { ...setting, drawnValue, isShared, cap: grips.capOf?.(setting.input, variant) }
    },
    set(variant, key, wantedValue, gesture) {
      const grip = findGrip(readPicture(), variant, key)
      if (!grip) return undefined
      const { grips, scenario, setting } = grip
      const { input } = setting
      const variants = grips.variantsOf?.(input, variant, gesture) ?? [variant]
      // If Kafka would reject the wanted value, the grip stops at the nearest one that it accepts, and `refusal` says
      // why.
      const { value, refusal } = acceptedValue(scenario, variants, input, Math.max(wantedValue, 1), roundedValue)
      // Kafka can have raised `setting.value`. The value to go back to is the one that the scenario states.
      changeThatReverts ??= { input, variants, value: Number(input.get(scenario, variant)) }
      if (value !== setting.value) grips.set({ input, variants, value }, gesture)
      return refusal
    },
    valueAfterKey: findValueAfterKey,
    format: ({ value, lengths }) => (lengths ? formatCount(value, 'retry', 'retries') : formatFieldDuration(value)),
    endGesture() {
      changeThatReverts = undefined
      readPicture().grips?.end?.()
    },
    cancelGesture(gesture) {
      const { grips } = readPicture()
      if (grips?.cancel) grips.cancel(gesture)
      else if (changeThatReverts) grips?.set(changeThatReverts, gesture)
      changeThatReverts = undefined
    },
  }
}

/** Returns the grip of a setting in a variant, or undefined if it has none at the moment. */
function findGrip({ grips, drawn }: PictureState, variant: number, key: string): ActiveGrip | undefined {
  if (!grips) return undefined
  const scenario = grips.scenario ? grips.scenario() : drawn
  // After a variant is added or removed, the drawn indexes are wrong until the new run arrives.
  if (!scenario || scenario.variants.length !== drawn.variants.length) return undefined
  if (grips.has?.(variant, key) === false) return undefined
  const setting = findGripSetting(scenario, variant, key)
  if (!setting) return undefined
  return { grips, scenario, setting, drawnValue: findGripSetting(drawn, variant, key)?.value ?? 0 }
}

/** Returns the value after a key on the keyboard, as on a slider. An arrow key changes a count of retries by 1. */
function findValueAfterKey(pressedKey: string, { value, lengths, range }: TimerSetting): number | undefined {
  // The value can have been typed outside the slider's range. The range is widened, so that a key does not make it
  // jump.
  const [min, max] = range
  const nextValue = valueAfterKey(pressedKey, value, Math.min(min, value), Math.max(max, value))
  if (nextValue === undefined) return undefined
  const stepsByOne = lengths && pressedKey.startsWith('Arrow')
  return stepsByOne ? value + Math.sign(nextValue - value) : nextValue
}

/** One cache for each scenario, because the grips ask for their settings in each frame. */
const settingCacheOf = memoize(() => new Map<string, GripSetting | undefined>())

/** Returns the value, the range and the name of a setting in a variant. Undefined if a grip cannot change it. */
export function findGripSetting(scenario: Scenario, variant: number, key: string): GripSetting | undefined {
  const cache = settingCacheOf(scenario)
  const cacheKey = `${variant} ${key}`
  if (!cache.has(cacheKey)) cache.set(cacheKey, readSetting(scenario, variant, key))
  return cache.get(cacheKey)
}

function readSetting(scenario: Scenario, variant: number, key: string): GripSetting | undefined {
  // A frame can come before React has passed on the lanes of a run with fewer variants.
  if (variant >= scenario.variants.length) return undefined
  const isKafkaSetting = settingKeysIn(scenario).includes(key)
  const input = isKafkaSetting ? settingInput(scenario, key) : inputOf(scenario, key)
  if (!input) return undefined

  // Because of other settings, Kafka can use a higher value than the input has.
  const raised = raisedValueOf(scenario, variant, input)
  const value = raised?.value ?? input.get(scenario, variant)
  if (typeof value !== 'number') return undefined

  // A kernel setting is a count of retries. `lengths` has the timer's length in ms for each count.
  const lengths = kernelLengthsOf(scenario, variant, key)
  if (lengths && value > lengths.length - 1) return undefined
  const range = lengths ? ([1, lengths.length - 1] as const) : findDragRange(input)
  if (!range) return undefined

  const keyInVariant = isKafkaSetting ? findKeyOfClient(scenario, variant, key) : input.keyIn?.(scenario, variant)
  const shownKey = documentedKeyOf(keyInVariant ?? key)
  return {
    name: `${shownKey} timer, ${variantName(scenario, variant)}`,
    key: shownKey,
    value,
    range,
    lengths,
    input,
    raised: raised?.says,
  }
}

/** Returns the range of the input's slider. A duration without one, such as a firewall's idle limit, can have any valid value. */
function findDragRange({ range, bounds }: Input): Input['range'] {
  if (range) return range
  return bounds?.unit === 'ms' ? [bounds.min, bounds.max] : undefined
}

/** Returns librdkafka's key for a setting, if the variant uses that client. With any other client, the key is the id. */
function findKeyOfClient({ variants, world }: Scenario, variant: number, id: string): string {
  const setting = settingOf(variants[variant], id, componentOf(world.workload))
  return setting?.client ? setting.key : id
}
