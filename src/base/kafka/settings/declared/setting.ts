// The declaration of a simulated setting. Its defaults and ranges per release are recorded from Kafka (recorded.ts),
// and texts.ts describes it.

import type { Component } from '../types.ts'

export type Setting = {
  /** Its name in the drawer and in the names of variants. */
  readonly label: string
  /** The labs that simulate it. In the settings table, an advanced setting is collapsed until it is set. */
  readonly labs: { readonly [lab: string]: 'main' | 'advanced' }
  /** Further labs that simulate it, but only for a librdkafka producer. */
  readonly librdkafkaLabs?: readonly string[]
  /** In a cluster, it has an effect only with consumers. */
  readonly isOfGroup?: true
  /** The configurations in which it has an effect, the usual one first. Absent for a setting of a client. */
  readonly owners?: readonly ('topic' | 'broker' | 'controller')[]
  /** A released version ignored it for this component. A value there that a run cannot take is open, and refuses no file. */
  readonly optionalIn?: Component | 'any'
  readonly unit:
    | 'ms'
    | 'seconds'
    | 'bytes'
    | 'threads'
    | 'requests'
    | 'retries'
    | 'replicas'
    | 'messages'
    | 'records'
    | 'word'
  /** The range of its slider. The text field also accepts values outside it. */
  readonly slider?: readonly [from: number, to: number]
  /** Whether going from one value to another gives up a delivery guarantee, which advice never does. */
  weakens?(from: string, to: string): boolean
}

/** By key. Links and files list settings in this order, so add a new one at the end. */
export type DeclaredSettings = { readonly [key: string]: Setting }

export const MINUTE = 60_000
