// Settings as people write them in the configurations of real clients, topics, brokers and controllers.

import type { Problem } from '../../core/problem.ts'
import { matchWord } from '../../core/text/spelling.ts'
import { consumerKey } from '../../kafka/settings/consumerKeys.ts'
import { declaredSetting, settingInAnyRelease } from '../../kafka/settings/form.ts'
import { ASSIGNOR_KEY, INSTANCE_KEY } from '../../kafka/settings/settings.ts'
import { type Component, components } from '../../kafka/settings/types.ts'

/** The configurations that a component combines, that of the client first. */
const parts: { readonly [component in Component]?: readonly string[] } = {
  group: ['consumer', 'broker'],
  cluster: ['producer', 'topic', 'broker', 'controller', 'consumer'],
}

/** The keys of `config` that can hold the settings of a component. */
export const sectionsOf = (component: Component): readonly string[] => [component, ...(parts[component] ?? [])]

/** The stored key of a setting that a file has in this section. */
export const keyInSection = (section: string, key: string, component: Component): string =>
  component === 'cluster' && section === 'consumer' ? consumerKey(key) : key

/** The configurations in which a setting has an effect, the usual one first. Empty if the component has only one. */
export const ownersOf = (component: Component, key: string): readonly string[] =>
  parts[component]
    ? (declaredSetting(key).owners ?? [declaredSetting(key).isOfGroup ? 'consumer' : parts[component][0]])
    : []

/**
 * Whether a file's setting only gets a warning. A real consumer has settings of both the group and the network client,
 * and a lab simulates only one of them. The settings that only a whole cluster has are ignored everywhere else.
 */
export const isIgnoredIn = (component: Component, key: string): boolean =>
  !components.some(
    (each) =>
      (each === 'group') === (component === 'group') &&
      (each !== 'cluster' || component === 'cluster') &&
      settingInAnyRelease(key, each),
  )

/**
 * The simulator's word for assignor classes or an instance ID. Other values are returned as they are. A list with
 * RangeAssignor rebalances eagerly, because a consumer uses a protocol that all its assignors support (KIP-429).
 */
export function asSimulatedChoice<Written>(key: string, value: Written): Written | string {
  if ([value].flat().some((each) => typeof each === 'object')) return value
  if (key === INSTANCE_KEY)
    return matchWord(String(value), ['', 'none', 'null', 'false', 'no', 'off']) === undefined ? 'per-consumer' : 'none'
  if (key !== ASSIGNOR_KEY) return value
  const names = String(value).replace(/org\.apache\.kafka\.clients\.consumer\.|\bclass |[[\]\s]/gi, '')
  return matchWord('RangeAssignor', names.split(',')) ?? names
}

/** The warning for a setting in the configuration of the wrong process, which ignores it. Otherwise undefined. */
export function misplacedSetting(
  section: string,
  key: string,
  component: Component,
): Omit<Problem, 'path'> | undefined {
  const owners = ownersOf(component, key)
  const [owner] = owners
  if (!parts[component]?.includes(section) || isIgnoredIn(component, key) || owners.includes(section)) return undefined
  if (section === 'consumer' && settingInAnyRelease(key, 'consumer'))
    return { what: 'This lab simulates this setting only for the producer.', hint: 'Remove it.' }
  return { what: `A ${section} ignores this ${owner} setting, so the run does too.`, hint: `Move it to "${owner}".` }
}
