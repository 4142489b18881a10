// The profiles of Quarkus: `%dev.kafka.acks` overrides `kafka.acks` in the profile `dev`.
//
// A check reads each profile as a configuration of its own. A review is about the application as it is deployed, so it
// reads only the profiles that are active there. Those are the ones in `quarkus.profile`, or else `prod`.

import { formatList } from '../../../base/core/text/grammar.ts'
import type { Pair, Source } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'

const PROFILED = /^%([\w,-]+)\.(.+)/
const ACTIVE_KEY = /^quarkus[._]profile$/i

const profilesOf = (key: string): string[] | undefined => PROFILED.exec(key)?.[1].split(',')

/** The last one has the highest priority. */
function activeProfiles({ keys = [] }: Source): string[] {
  const named = resolvePlaceholders(keys.findLast(({ name }) => ACTIVE_KEY.test(name))?.value)
  return named?.match(/[\w-]+/g) ?? ['prod']
}

/** One pair for each profile that the key names. */
export function withoutProfile(pair: Pair): Pair[] {
  const [, profiles, key] = PROFILED.exec(pair.key) ?? []
  if (key === undefined) return [pair]
  return profiles
    .split(',')
    .map((profile) => ({ ...pair, key, profile, scope: `${pair.scope} %${profile}`, inherits: pair.scope }))
}

/** The pairs that the deployed application reads. Those of all its active profiles share one scope. */
export function deployedPairs(pairs: readonly Pair[], source: Source): Pair[] {
  const active = activeProfiles(source)
  const unused = pairs.filter(({ profile }) => profile && !active.includes(profile))
  if (unused.length > 0) {
    const names = formatList([...new Set(unused.map(({ profile }) => `%${profile}`))])
    source.note(
      unused[0].line,
      `The profile ${active.join(',')} is assumed to be active. The settings of ${names} are not used. To review another profile, set quarkus.profile.`,
    )
  }
  const overriding = active.flatMap((name, n) =>
    pairs
      .filter(({ profile }) => profile === name)
      .map((pair) => ({ ...pair, scope: `${pair.inherits} active`, priority: (pair.priority ?? 0) + n })),
  )
  return [...pairs.filter(({ profile }) => !profile), ...overriding]
}

/** The lines that have only keys of profiles that are not read. `pairs` still have their prefixes. */
export function inactiveLinesOf(source: Source, pairs: readonly Pair[]): Set<number> {
  if (!source.options.isDeployed) return new Set()
  const active = activeProfiles(source)
  const isActive = (key: string): boolean => profilesOf(key)?.some((each) => active.includes(each)) ?? true
  const keys = (source.keys ?? []).flatMap(({ name, line, isInner }) => (isInner ? [] : { key: name, line }))
  const all = [...pairs, ...keys]
  const lines = new Set(all.map(({ line }) => line))
  for (const { key, line } of all) if (isActive(key)) lines.delete(line)
  return lines
}
