// Types for components and their configurations.

import type { ClientChoice } from '../clients.ts'

/**
 * Settings by component and Kafka key. Only overrides of the release's defaults are listed. `topic` holds everything
 * that affects a replicated partition: topic settings, broker settings and the producer's acks. `group` holds the
 * consumer and broker settings that affect a consumer group. `cluster` holds the settings of a producer, its topic, the
 * brokers, the controller and a consumer group (consumerKeys.ts).
 */
export type Config = { readonly [component in Component]?: { readonly [key: string]: Value } }
export const components = ['producer', 'consumer', 'admin', 'controller', 'topic', 'group', 'cluster'] as const
export type Component = (typeof components)[number]
export type Value = number | string | boolean

/** A release, its clients and its explicit settings: the input of Kafka's validation. */
export type Configured = ClientChoice & { readonly config: Config }
