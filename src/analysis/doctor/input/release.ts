// Finds the release that a file is meant for.

import { definitionOf, keysOf, releasesOf } from '../../../base/kafka/verdicts/definitions.ts'
import { minorOf, newestVersion } from '../../../base/kafka/versions.ts'
import type { PairGroup } from './components.ts'
import { assumed, type Fact, guessed, shown } from './context.ts'
import { imagesIn, releaseNamed, releaseOfImage } from './deployment/image.ts'
import type { Pair } from './pair.ts'

/** An artifact, a variable, an argument of Terraform, or the line that every client logs. */
const VERSION =
  /(?<![\w.-])(?:kafka-(?:clients|streams)[:-]|kafka_2\.1[1-3][:-]|kafka[ _.]?versions?"? {0,40}[:=] {0,9}\[?\s{0,40}["']?(?:\$\{\w+:?-)?)(\d+(?:\.\d+){1,3})(-c[ce])?/gi

function releaseInText(text: string): Fact<string> | undefined {
  for (const { 1: version, 2: confluent, index } of text.matchAll(VERSION)) {
    const value = releaseNamed(version, confluent ? 'confluent' : 'unknown')
    const lines = value ? text.slice(0, index).split('\n') : []
    if (value && !/^\s*(#|\/\/)/.test(lines[lines.length - 1])) return shown(value, `Line ${lines.length} names it.`)
  }
  return undefined
}

/** The release that a line of a log or of a build file names. */
export const namedReleaseIn = (text: string): string | undefined => releaseInText(text)?.value

/** The image of a broker counts before that of a tool. */
function deployedRelease(text: string, pairs: readonly Pair[]): Fact<string> | undefined {
  const deployments = pairs.flatMap(({ deployment }) => deployment ?? [])
  const servers = deployments.filter(({ runs }) => typeof runs === 'object' && runs.value === 'broker')
  const found = (servers.length > 0 ? servers : deployments).find(({ kafka }) => kafka)?.kafka
  if (found || servers.length > 0) return found
  return imagesIn(text)
    .flatMap(({ reference, line }) => releaseOfImage(reference, line) ?? [])
    .at(0)
}

/** The newest release whose settings and defaults are closest to those in a log. */
function releaseOfLog({ component, pairs }: PairGroup): string {
  const values = new Map(pairs.map(({ key, value }) => [key, value]))
  const releases = releasesOf(component)
  const scores = releases.map((kafka) =>
    keysOf(component).reduce((score, key) => {
      const definition = definitionOf(component, kafka, key)
      if (!definition) return score
      return score + (values.has(key) ? 10 + Number(values.get(key) === definition.default) : -2)
    }, 0),
  )
  return releases[scores.lastIndexOf(Math.max(...scores))]
}

/** A shorter block is an excerpt, and says nothing about the settings that the release lacks. */
const MIN_LOGGED = 15

/** A KRaft server needs ZooKeeper only for a migration (KIP-866). Otherwise such settings were left in the file. */
function usesZooKeeper({ component, pairs, origin }: PairGroup): boolean {
  const all = [...pairs, ...(origin.deployment?.defaults ?? [])]
  const isKRaft = all.some(({ key, value }) => key === 'process.roles' && value)
  const needed = isKRaft ? 'zookeeper.metadata.migration.' : 'zookeeper.'
  return component === 'broker' && all.some(({ key }) => key.startsWith(needed))
}

export const unnamedRelease: Fact<string> = assumed(minorOf(newestVersion), 'The file names no release.')

/** A removed setting alone does not make the release older: more often, it was left in the file. */
export function releaseOf(text: string, pairs: readonly Pair[], groups: readonly PairGroup[]): Fact<string> {
  const named = deployedRelease(text, pairs) ?? releaseInText(text)
  if (named) return named
  const log = groups.find((group) => group.origin.mayBeDefault && group.pairs.length >= MIN_LOGGED)
  const logged = log && releaseNamed(releaseOfLog(log))
  if (logged) return guessed(logged, 'This release fits the logged settings best.')
  if (groups.some(({ component }) => component.startsWith('old-')))
    return assumed('1.1', 'This is the last release with the Scala clients.')
  if (groups.some(usesZooKeeper)) return assumed('3.9', 'This is the last release with ZooKeeper.')
  return unnamedRelease
}
