// The model of an input in the scenario panel.

import type { Value } from '../../../kafka/settings/types.ts'
import type { Parsed } from '../../../scenario/parse/fields.ts'
import type { Change } from '../../state/edits.ts'

/** One value of a scenario, which may differ between variants. */
export type Input = {
  readonly label: string
  /** A word or two below the label. */
  readonly note?: string
  readonly isDuration: boolean
  /** By variant. Undefined if the variant does not have this value. */
  readonly values: readonly (InputValue | undefined)[]
  /** Sets the value in these variants, and in no others. */
  readonly change: (variants: readonly number[], value: Value) => Change
}

export type Option = readonly [value: string, label: string]

export type InputValue = {
  readonly value: Value
  readonly path: string
  /** Its name in Kafka or Linux, if it has one. */
  readonly key?: string
  /** The value that Kafka uses, if another setting overrides this one. */
  readonly effective?: Value
  /** The choices of a drop-down list. A number has `parse` instead. */
  readonly options?: readonly Option[]
  readonly parse?: (text: string, path: string) => Parsed<Value>
}

/** Lists of variants that share a field. */
export type Groups = readonly (readonly number[])[]

/**
 * Groups the variants by value, so that one edit cannot erase a comparison. Variants that were apart in `earlier` stay
 * apart, so that a field does not vanish when it is given its neighbor's value.
 */
export function groupVariants({ values }: Input, earlier: Groups = []): Groups {
  const groups = new Map<string, number[]>()
  values.forEach((each, variant) => {
    const key = `${each?.value} ${earlier.findIndex((group) => group.includes(variant))}`
    if (each) groups.set(key, [...(groups.get(key) ?? []), variant])
  })
  return [...groups.values()]
}
