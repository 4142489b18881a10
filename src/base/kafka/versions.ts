// The version numbers of Apache Kafka, and the ways in which people write them.

import { memoizeByValue } from '../core/memoize.ts'

/** The last patch release of each series, oldest first. */
const lastPatches = `0.8.1.1 0.8.2.2 0.9.0.1 0.10.0.1 0.10.1.1 0.10.2.2 0.11.0.3 1.0.2 1.1.1 2.0.1 2.1.1 2.2.2 2.3.1 2.4.1
2.5.1 2.6.3 2.7.2 2.8.2 3.0.2 3.1.2 3.2.3 3.3.2 3.4.1 3.5.2 3.6.2 3.7.2 3.8.1 3.9.2 4.0.2 4.1.2 4.2.2 4.3.1 4.4.0`

/** Every patch release since 0.8.1, oldest first. */
export const exactVersions: readonly string[] = lastPatches.split(/\s/).flatMap((last) => {
  const at = last.lastIndexOf('.') + 1
  return Array.from({ length: Number(last.slice(at)) + 1 }, (_, patch) => last.slice(0, at) + patch)
})

/** The patch releases that a version stands for, oldest first. Empty if the version does not exist. */
export const patchesOf = memoizeByValue((version: string): readonly string[] =>
  exactVersions.filter((exact) => `${exact}.`.startsWith(`${version}.`)),
)

/** The newest patch release that a version stands for. A version that does not exist is returned as it is. */
export const lastPatchOf = (version: string): string => patchesOf(version).at(-1) ?? version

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

/** The version in a text such as `v3.5`, `3.5.x` or `kafka_2.13-3.5.1.tgz`, if any. The version may not exist. */
export function kafkaVersionIn(text: string): string | undefined {
  const version = /^v?(\d+(\.\d+)*)(\.x|\.jar|\.tgz|-[a-z][\w.-]*)?$/i.exec(text.trim().replace(PRODUCT, ''))?.[1]
  return version === undefined || version.includes('.') ? version : `${version}.0`
}
