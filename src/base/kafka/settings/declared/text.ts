// The texts that describe a setting.

import type { Component } from '../types.ts'

export type SettingText = {
  /** What it does, in one or two sentences. */
  readonly help: string
  /** Where Kafka defines it. */
  readonly source: string
  /** What the simulation leaves out. */
  readonly leavesOut?: string
}

export type Texts = SettingText & {
  /** How it is simulated. */
  readonly modeled: string
  /** The texts for components in which it means something else. */
  readonly textsIn?: { readonly [component in Component]?: SettingText }
}
