// The version numbers of Apache Kafka, and the ways in which people write them.

import { memoizeByValue } from '../core/memoize.ts'
import { releaseTable } from './releaseTable.ts'

/** Every patch release since 0.8.1, oldest first. */
export const exactVersions: readonly string[] = releaseTable.flatMap(({ lastPatch: last }) => {
  const at = last.lastIndexOf('.') + 1
  return Array.from({ length: Number(last.slice(at)) + 1 }, (_, patch) => last.slice(0, at) + patch)
})

export const newestVersion: string = exactVersions[exactVersions.length - 1]

/** An exact version without its patch number: `3.5` for `3.5.1`, and `0.10.2` for `0.10.2.2`. */
export const seriesOf = (exact: string): string => exact.slice(0, exact.lastIndexOf('.'))

/** The known patch releases that a version stands for, oldest first. */
export const patchesOf = memoizeByValue((version: string): readonly string[] =>
  exactVersions.filter((exact) => `${exact}.`.startsWith(`${version}.`)),
)

/** Whether a version is of a minor or major release after the newest known one. `39` and `22.04` are mistakes. */
const isFutureRelease = (version: string): boolean =>
  /^\d(\.(0|[1-9]\d?)){1,2}$/.test(version) && compareVersions(minorOf(version), minorOf(newestVersion)) > 0

/**
 * The known release that replaces a version which Kafka may have published since the table of releases was written.
 *
 * Scenarios and reports keep the version that the user gave, and only its rules come from another release. An unknown
 * patch has those of the last known patch of its series, so 3.9.7 runs as 3.9.2. A later minor or major release, such
 * as 5.0.1, has those of the newest release. Undefined for a known version, and for one that can never exist, like 3.10.
 */
export function substituteOf(version: string): string | undefined {
  if (patchesOf(version).length > 0) return undefined
  if (isFutureRelease(version)) return newestVersion
  const series = /^(.+)\.[1-9]\d?$/.exec(version)?.[1]
  return exactVersions.findLast((exact) => seriesOf(exact) === series)
}

/** The known patch release whose rules a version has. Undefined if the version cannot exist. */
export const knownPatchOf = (version: string): string | undefined => patchesOf(version).at(-1) ?? substituteOf(version)

/** Like `knownPatchOf`, but a version that cannot exist is returned as it is. */
export const lastPatchOf = (version: string): string => knownPatchOf(version) ?? version

/** A note for each unknown patch among the versions, and a warning for each later release. */
export const substitutionNotesOf = (versions: readonly (string | undefined)[]): string[] =>
  [...new Set(versions)].flatMap((version = '') => {
    const substitute = substituteOf(version)
    if (!substitute) return []
    return isFutureRelease(version)
      ? `Warning: Kafka ${version} is newer than all known releases, so it is treated as ${substitute}. Its defaults and behavior can differ.`
      : `Kafka ${version} is not known, so it is treated as ${substitute}, the newest known patch of ${seriesOf(substitute)}.`
  })

/** The first two parts of a version: `3.5` for `3.5.1`. */
export const minorOf = memoizeByValue((version: string): string => version.split('.', 2).join('.'))

const partsOf = memoizeByValue((version: string): readonly number[] => version.split('.').map(Number))

/** Compares two versions. Negative if `a` is older. A missing part counts as 0. */
export function compareVersions(a: string, b: string): number {
  const left = partsOf(a)
  const right = partsOf(b)
  for (let i = 0; i < left.length || i < right.length; i++) {
    const difference = (left[i] ?? 0) - (right[i] ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}

/** The name of the product or of an artifact. In `kafka_2.13-`, the number is the version of Scala. */
const PRODUCT = /^(apache |org\.apache\.kafka:)?kafka(_2\.[\d.]+|-clients| version)?[-:_ ]*/i

/**
 * The version in a text such as `v3.5`, `3.5.x` or `kafka_2.13-3.5.1.tgz`, if any. The version may not exist.
 * `7.6.1-ccs` and `7.6.1-ce` have none, because Confluent Platform has its own numbers.
 */
export function kafkaVersionIn(text: string): string | undefined {
  const version = /^v?(\d+(\.\d+)*)(\.x|\.jar|\.tgz|-(?!ccs|ce\b)[a-z][\w.-]*)?$/i.exec(
    text.trim().replace(PRODUCT, ''),
  )?.[1]
  return version === undefined || version.includes('.') ? version : `${version}.0`
}
