// What becomes of a setting in a section of a file.

import type { Problem } from '../../core/problem.ts'
import { consumerKey } from '../../kafka/settings/consumerKeys.ts'
import { settingInAnyRelease } from '../../kafka/settings/form.ts'
import { type Component, components } from '../../kafka/settings/types.ts'
import { ownersOf, sectionsOf } from './settingSections.ts'

/** The stored key of a setting that a file has in this section. */
export const keyInSection = (section: string, key: string, component: Component): string =>
  component === 'cluster' && section === 'consumer' ? consumerKey(key) : key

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

/** The warning for a setting in the configuration of the wrong process, which ignores it. Otherwise undefined. */
export function misplacedSetting(
  section: string,
  key: string,
  component: Component,
): Omit<Problem, 'path'> | undefined {
  const owners = ownersOf(component, key)
  const [owner] = owners
  if (!sectionsOf(component).slice(1).includes(section) || isIgnoredIn(component, key) || owners.includes(section))
    return undefined
  if (section === 'consumer' && settingInAnyRelease(key, 'consumer'))
    return { what: 'This lab simulates this setting only for the producer.', hint: 'Remove it.' }
  return { what: `A ${section} ignores this ${owner} setting, so the run does too.`, hint: `Move it to "${owner}".` }
}
