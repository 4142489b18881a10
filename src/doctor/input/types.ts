// A configuration file after reading. It holds no secrets or host names. Lines count from 1.

import type { ConfigComponent } from '../../kafka/verdicts/types.ts'

export type Format =
  | 'properties'
  | 'environment'
  | 'spring-properties'
  | 'spring-yaml'
  | 'yaml'
  | 'json'
  | 'code'
  | 'log'

export type Entry = {
  readonly key: string
  readonly value: string
  readonly line: number
  /** The key as the file spells it. */
  readonly written: string
  /** The value is a stand-in. */
  readonly hidden?: true
  /** The value as the file spells it, if that differs: `3s` for 3000. */
  readonly writtenValue?: string
  /** The form of the line, with `%k` for the key and `%v` for the value. Default: `%k=%v`. */
  readonly template?: string
}

/** The settings of one component, each key once. */
export type Section = {
  /** Unique in the file: `Producer`, `Consumer 2`. */
  readonly title: string
  readonly format: Format
  readonly component: ConfigComponent
  readonly entries: readonly Entry[]
}

/** A line that was not understood, or that a later one overrides. */
export type InputNote = { readonly line: number; readonly says: string }

export type Input = {
  /** Empty if the text is unreadable. A note then says why. */
  readonly sections: readonly Section[]
  readonly guess: { readonly kafka: string; readonly reason: string }
  readonly notes: readonly InputNote[]
}
