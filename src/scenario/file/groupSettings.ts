// The settings of a consumer group as people write them in the configuration of a real consumer or broker.

import type { Problem } from '../../core/problem.ts'
import { matchWord } from '../../core/text/spelling.ts'
import { declaredSetting, settingInAnyRelease } from '../../kafka/settings/form.ts'
import { ASSIGNOR_KEY, INSTANCE_KEY } from '../../kafka/settings/settings.ts'
import { type Component, components } from '../../kafka/settings/types.ts'

/** The keys of `config` that can hold the settings of a component. */
export const sectionsOf = (component: Component): readonly string[] =>
  component === 'group' ? [component, 'consumer', 'broker'] : [component]

/**
 * Whether a file's setting only gets a warning. A real consumer has settings of both the group and the network client,
 * and a lab simulates only one of them.
 */
export const isIgnoredIn = (component: Component, key: string): boolean =>
  !components.some((each) => (each === 'group') === (component === 'group') && settingInAnyRelease(key, each))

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
  const owner = declaredSetting(key).ofBroker ? 'broker' : 'consumer'
  if (
    component !== 'group' ||
    isIgnoredIn(component, key) ||
    !['broker', 'consumer'].includes(section) ||
    section === owner
  )
    return undefined
  return { what: `A ${section} ignores this ${owner} setting, so the run does too.`, hint: `Move it to "${owner}".` }
}
