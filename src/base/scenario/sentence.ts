// The parts of a sentence that describes a system, such as "Kafka 3.9 on 6 brokers in 3 zones". The user edits its values in
// place, in a review and in a scenario from New.

import { type ClientRole, usesLibrdkafka } from '../kafka/clients.ts'
import type { Scenario } from './scenario.ts'

/** A number of a system. */
export type SystemSize = {
  readonly kind: 'size'
  /** The id of its input. */
  readonly id: string
  /** The word after the number, such as `brokers`. It is empty for a duration, whose field has its unit. */
  nounFor(value: number): string
  /** The id of the input whose value applies while this one is empty. */
  readonly fallbackId?: string
}

/** Plain words, a value that can be edited in place, or a setting. */
export type SentencePart =
  | string
  | SystemSize
  | { readonly kind: 'release' }
  | { readonly kind: 'clients'; readonly name: string }
  | { readonly kind: 'setting'; readonly id: string }

export const release: SentencePart = { kind: 'release' }

export function counted(id: string, singular: string, plural = `${singular}s`): SystemSize {
  return { kind: 'size', id, nounFor: (value) => (value === 1 ? singular : plural) }
}

export const durationOf = (id: string): SystemSize => counted(id, '', '')

/** Returns the part that states a setting even if it has its default: ` with acks=all`. It is empty if the release lacks it. */
export const withSetting = (id: string): SentencePart => ({ kind: 'setting', id })

export const zones = counted('zones', 'zone')
export const partitions = counted('partitions', 'partition')
export const recordRate = counted('rate', 'record/s', 'records/s')

/** Returns the part that names the libraries of these clients in all variants, such as `Java and librdkafka`. */
export function clientsOf({ variants }: Scenario, roles: readonly ClientRole[]): SentencePart {
  const libraries = roles.flatMap((role) =>
    variants.map((variant) => (usesLibrdkafka(variant, role) ? 'librdkafka' : 'Java')),
  )
  return { kind: 'clients', name: [...new Set(libraries)].join(' and ') }
}
