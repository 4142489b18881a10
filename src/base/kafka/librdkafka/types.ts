// What a version of librdkafka does with a configuration. Keys are main names, unless a name is unknown.

import type { LibrdkafkaClient } from './definitions.ts'
import type { LibrdkafkaVersion } from './versions.ts'
import type { WrapperId } from './wrappers.ts'

/** A name or an alias, with its text. The text is undefined if it is not known, and no rule then depends on it. */
export type Given = readonly [name: string, text: string | undefined]

export type LibrdkafkaConfig = {
  readonly client: LibrdkafkaClient
  readonly version: LibrdkafkaVersion
  /** The version in use, if that was not recorded. */
  readonly actual?: string | undefined
  /** The wrapper that gets the settings first, and refuses some keys. */
  readonly wrapper?: WrapperId | undefined
  /** In the order in which they are set. */
  readonly given: readonly Given[]
}

export type LibrdkafkaRejection = {
  readonly reason: 'unknown' | 'value' | 'conflict' | 'wrapper'
  /** The settings that the library's message names, the one to change first. */
  readonly keys: readonly string[]
  readonly says: string
  /** A change that resolves a conflict. Without a value, the key is removed. */
  readonly remedy?: { readonly key: string; readonly value?: string }
}

export type LibrdkafkaWarning = {
  readonly kind: 'other-client' | 'deprecated' | 'experimental' | 'conflict'
  readonly keys: readonly string[]
  readonly says: string
}

export type LibrdkafkaVerdict = {
  /** The library reports the first. */
  readonly rejections: readonly LibrdkafkaRejection[]
  readonly warnings: readonly LibrdkafkaWarning[]
  /** The given settings, and the timeouts and retry settings that the library adjusts. Undefined if not known. */
  readonly effective: ReadonlyMap<string, string | undefined>
}
