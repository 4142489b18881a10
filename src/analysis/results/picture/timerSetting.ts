// Finds the setting behind a timer, so that its lane can show what the user would change. For example, the request
// timeout has the key `request.timeout.ms`, and by default a length of 30,000 ms.

import type { Timer } from '../../../base/core/timers.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import { settingKeysIn } from '../../../base/kafka/settings/form.ts'
import { documentedKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { keyFor } from '../../../base/kafka/vocabulary.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import { raisedValueOf } from '../../../base/scenario/inputs/valueInUse.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

type TimerSetting = {
  /** The key as the variant's client documents it. Undefined if the timer has no setting. */
  readonly key: string | undefined
  /** The timer's length, if that is simply the value of the key. */
  readonly lengthMs?: number
}

export function findTimerSetting(scenario: Scenario, variant: number, timer: Timer): TimerSetting {
  // An input is anything that the user can edit: a setting of Kafka, a sysctl, or a part of the world.
  const inputId = timer.input
  // Without an input, or in a variant that lacks the timer (`absence`), there is no value to read. The timer can still
  // be known by another key, and `keyFor` gives that the name of the variant's client.
  if (inputId === undefined || timer.absence) {
    const name = inputId ?? timer.otherKeys?.[0]
    if (!name) return { key: undefined }
    return { key: keyFor(scenario.variants[variant], name) }
  }

  const isKafkaSetting = settingKeysIn(scenario).includes(inputId)
  const input = isKafkaSetting ? settingInput(scenario, inputId) : inputOf(scenario, inputId)
  const keyInVariant = input?.keyIn?.(scenario, variant) ?? inputId
  const key = documentedKeyOf(withoutPrefix(keyInVariant))

  // The length is not the value for a timer of the kernel, or for one with a `formula` such as `1.5 × 2 s`.
  const isLengthTheValue = timer.owner === 'setting' && !timer.formula
  if (!input || !isLengthTheValue) return { key }
  // Kafka can use a larger value than the one that is set.
  const value = raisedValueOf(scenario, variant, input)?.value ?? input.get(scenario, variant)
  return typeof value === 'number' ? { key, lengthMs: value } : { key }
}
