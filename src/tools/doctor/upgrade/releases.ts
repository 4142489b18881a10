// The releases that an upgrade passes.

import { compareVersions, exactVersions, lastPatchOf, patchesOf, seriesOf } from '../../../base/kafka/versions.ts'

type ChangePoint = { readonly before: string; readonly since: string }

const indexOf = (version: string): number => exactVersions.indexOf(lastPatchOf(version))
const exactOf = (version: string): string => patchesOf(version).at(-1) ?? version

/** A version such as `3.9` means its last patch release. */
export const isNewer = (a: string, b: string): boolean => compareVersions(exactOf(a), exactOf(b)) > 0

/**
 * The release since which a condition holds, and the one before it: `4.0` and `3.9`, or `3.0.1` and `3.0.0`.
 * It must hold in `to` and not in `from`.
 */
export function changePoint(from: string, to: string, holds: (kafka: string) => boolean): ChangePoint {
  const [first, last] = [from, to].map(indexOf)
  let index = last
  while (index > first + 1 && holds(exactVersions[index - 1])) index--
  return pointAt(index)
}

/** Like `changePoint`, for a condition that needs runs. It bisects, so of several changes it finds any one. */
export async function bisectChangePoint(
  from: string,
  to: string,
  holds: (kafka: string) => Promise<boolean>,
): Promise<ChangePoint> {
  let [low, high] = [from, to].map(indexOf)
  while (high > low + 1) {
    const middle = Math.floor((low + high) / 2)
    if (await holds(exactVersions[middle])) high = middle
    else low = middle
  }
  return pointAt(high)
}

function pointAt(index: number): ChangePoint {
  const [before, since] = [exactVersions[index - 1], exactVersions[index]]
  return since.endsWith('.0') ? { before: seriesOf(before), since: seriesOf(since) } : { before, since }
}
