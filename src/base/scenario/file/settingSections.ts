// Settings as people write them in the configurations of real clients, topics, brokers and controllers.

import { matchWord } from '../../core/text/spelling.ts'
import { declaredSetting } from '../../kafka/settings/form.ts'
import { ASSIGNOR_KEY, INSTANCE_KEY } from '../../kafka/settings/settings.ts'
import type { Component } from '../../kafka/settings/types.ts'

/** The configurations that a component combines, that of the client first. */
const parts: { readonly [component in Component]?: readonly string[] } = {
  group: ['consumer', 'broker'],
  cluster: ['producer', 'topic', 'broker', 'controller', 'consumer'],
}

/** The keys of `config` that can hold the settings of a component. */
export const sectionsOf = (component: Component): readonly string[] => [component, ...(parts[component] ?? [])]

/** The configurations in which a setting has an effect, the usual one first. Empty if the component has only one. */
export const ownersOf = (component: Component, key: string): readonly string[] =>
  parts[component]
    ? (declaredSetting(key).owners ?? [declaredSetting(key).isOfGroup ? 'consumer' : parts[component][0]])
    : []

/**
 * The simulator's word for assignor classes or an instance ID. Other values are returned as they are. A list with
 * RangeAssignor rebalances eagerly, because a consumer uses a protocol that all its assignors support (KIP-429).
 */
export function asSimulatedChoice<Written>(key: string, value: Written, client?: 'librdkafka'): Written | string {
  if ([value].flat().some((each) => typeof each === 'object')) return value
  if (key === INSTANCE_KEY)
    return matchWord(String(value), ['', 'none', 'null', 'false', 'no', 'off']) === undefined ? 'per-consumer' : 'none'
  if (key !== ASSIGNOR_KEY) return value
  if (client && /^(range|roundrobin|RangeAssignor|[, ])+$/i.test(String(value))) return 'range,roundrobin'
  if (client && /cooperative-?sticky/i.test(String(value)) && !String(value).includes(',')) return 'cooperative-sticky'
  const names = String(value).replace(/org\.apache\.kafka\.clients\.consumer\.|\bclass |[[\]\s]/gi, '')
  return matchWord('RangeAssignor', names.split(',')) ?? names
}
