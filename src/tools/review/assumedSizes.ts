// The sizes of a system that nobody has stated. The release counts as one of them.
//
// A scenario stores each with its value, such as `nodes=3`. It is assumed only while the system has that value. So an
// edit ends the assumption wherever it is made: in a sentence, in Settings, in the file or with `--set`.

import { formatDecimal } from '../../base/core/text/number.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'

export const RELEASE = 'release'

/** `text` is like `3 brokers`. */
export type SizeValue = { readonly id: string; readonly value: string | number; readonly text: string }

export function sizeValuesOf(system: Scenario): SizeValue[] {
  const { kafka } = system.variants[0]
  const sizes = labReviewOf(system).sizes.map(({ id, nounFor }) => {
    const value = Number(inputOf(system, id)?.get(system, 0))
    return { id, value, text: `${formatDecimal(value)} ${nounFor(value)}` }
  })
  return [{ id: RELEASE, value: kafka, text: releaseName(kafka) }, ...sizes]
}

const entryOf = ({ id, value }: SizeValue): string => `${id}=${value}`

export const assumedSizesOf = (system: Scenario): SizeValue[] =>
  system.assumedSizes ? sizeValuesOf(system).filter((size) => system.assumedSizes?.includes(entryOf(size))) : []

export const assumedIdsOf = (system: Scenario): string[] => assumedSizesOf(system).map(({ id }) => id)

/** Marks these sizes, and no others, with the values that they have now. */
export function withAssumedSizes(system: Scenario, ids: readonly string[]): Scenario {
  const { assumedSizes: _, ...rest } = system
  const entries = sizeValuesOf(system).flatMap((size) => (ids.includes(size.id) ? entryOf(size) : []))
  return entries.length > 0 ? { ...rest, assumedSizes: entries } : rest
}

/** Makes an edit that states one size. The other assumed sizes stay marked, even if the edit has changed them too. */
export const withStatedSize = (system: Scenario, id: string, change: (system: Scenario) => Scenario): Scenario =>
  withAssumedSizes(
    change(system),
    assumedIdsOf(system).filter((each) => each !== id),
  )

/** Each value is set as if it were typed, because that also settles what the files have left open about it. */
export const withConfirmedSizes = (system: Scenario): Scenario =>
  assumedSizesOf(system).reduce(
    (before, { id, value }) => inputOf(before, id)?.set(before, [0], value) ?? before,
    withAssumedSizes(system, []),
  )
