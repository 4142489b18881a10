// Looks up what a release declares about its settings.

import { compareVersions, lastPatchOf, seriesOf } from '../versions.ts'
import { recorded, recordedReleases } from './recorded.ts'
import type { ConfigComponent, Definition, GivenConfig } from './types.ts'

/** The recorded release whose rules a version has: 3.9.2 for 3.9, and 3.9.0 for 3.9.1. */
export function recordedReleaseOf(kafka: string): string {
  if (recordedReleases.includes(kafka)) return kafka
  const exact = lastPatchOf(kafka)
  return recordedReleases.findLast((each) => compareVersions(each, exact) <= 0) ?? recordedReleases[0]
}

/** Both ends are included. */
export const isWithin = (release: string, from: string, to: string): boolean =>
  compareVersions(from, release) <= 0 && compareVersions(release, to) <= 0

/** The recorded releases that have a component, oldest first. */
export const releasesOf = (component: ConfigComponent): readonly string[] =>
  recordedReleases.filter((release) => component === 'topic' || isWithin(release, ...recorded[component].present))

/** Whether the release has the component. */
export const hasComponent = ({ component, kafka }: GivenConfig): boolean =>
  releasesOf(component)
    .map(seriesOf)
    .includes(seriesOf(lastPatchOf(kafka)))

/** The recorded keys of a component in any release. */
export const keysOf = (component: ConfigComponent): readonly string[] => Object.keys(recorded[component].settings)

type Definitions = ReadonlyMap<string, Definition>

function declaredIn(component: ConfigComponent, release: string): Definitions {
  const { settings, orders } = recorded[component]
  const keys = keysOf(component)
  const positions = orders.findLast(([since]) => compareVersions(since, release) <= 0)?.[1]
  const definitions = new Map<string, Definition>()
  for (const key of positions?.map((position) => keys[position]) ?? keys)
    for (const { from, to, ...definition } of settings[key])
      if (isWithin(release, from, to)) definitions.set(key, definition)
  return definitions
}

/** A topic of 0.8 declares nothing. LogConfig.fromProps reads most settings of 0.9, without their ranges. */
function undeclaredTopicSettings(release: string): Definitions {
  const MIN_ISR = 'min.insync.replicas'
  const absent = ['compression.type', ...(release === '0.8.1.1' ? [MIN_ISR, 'unclean.leader.election.enable'] : [])]
  const definitions = new Map<string, Definition>()
  for (const [key, definition] of declaredIn('topic', '0.9.0.0')) {
    const { min: _min, words: _words, ...unchecked } = definition
    if (!absent.includes(key)) definitions.set(key, key === MIN_ISR ? definition : unchecked)
  }
  return definitions.set('file.delete.delay.ms', { type: 'int', default: '60000' })
}

const cache = new Map<string, Definitions>()

/** The recorded settings of a release, in the order in which it parses them. Empty if it lacks the component. */
export function definitionsOf(component: ConfigComponent, kafka: string): Definitions {
  const id = `${component} ${kafka}`
  const known = cache.get(id)
  if (known) return known
  const release = recordedReleaseOf(kafka)
  const isUndeclared = component === 'topic' && !isWithin(release, ...recorded.topic.present)
  const definitions = isUndeclared ? undeclaredTopicSettings(release) : declaredIn(component, release)
  cache.set(id, definitions)
  return definitions
}

/** Undefined if the release lacks the setting, or the setting was not recorded. */
export const definitionOf = (component: ConfigComponent, kafka: string, key: string): Definition | undefined =>
  definitionsOf(component, kafka).get(key)
