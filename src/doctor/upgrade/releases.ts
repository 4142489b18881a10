// The releases that an upgrade passes.

import { releasesOf } from '../../kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../kafka/verdicts/types.ts'
import { compareVersions, exactVersions, patchesOf } from '../../kafka/versions.ts'

const lastPatchOf = (version: string): string => patchesOf(version).at(-1) ?? version
const seriesOf = (exact: string): string => exact.slice(0, exact.lastIndexOf('.'))

/** A version such as `3.9` means its last patch release. */
export const isNewer = (a: string, b: string): boolean => compareVersions(lastPatchOf(a), lastPatchOf(b)) > 0

/** Whether the release has the component. */
export const hasComponent = ({ component, kafka }: GivenConfig): boolean =>
  releasesOf(component)
    .map(seriesOf)
    .includes(seriesOf(lastPatchOf(kafka)))

/**
 * The release since which a condition holds, and the one before it: `4.0` and `3.9`, or `3.0.1` and `3.0.0`.
 * It must hold in `to` and not in `from`.
 */
export function changePoint(
  from: string,
  to: string,
  holds: (kafka: string) => boolean,
): { readonly before: string; readonly since: string } {
  const [first, last] = [from, to].map((version) => exactVersions.indexOf(lastPatchOf(version)))
  let index = last
  while (index > first + 1 && holds(exactVersions[index - 1])) index--
  const [before, since] = [exactVersions[index - 1], exactVersions[index]]
  return since.endsWith('.0') ? { before: seriesOf(before), since: seriesOf(since) } : { before, since }
}
