// The release notes of a lab that concern a configuration.

import { joinNotes } from '../../../base/kafka/releaseNotes.ts'
import { listedRelease } from '../../../base/kafka/releases.ts'
import { labOf, partOf } from '../../../base/scenario/labs.ts'
import type { Configuration, Setup } from '../check.ts'
import { isNewer } from './releases.ts'

/** A line for each release after that of `config`, up to `to`. */
export function releaseNotesOf(setup: Setup, config: Configuration, to: string): readonly string[] {
  const releases = labOf(setup).releases.filter(({ draft }) => !draft)
  const [first, last] = [config.kafka, to].map((kafka) => listedRelease(releases, kafka)?.id ?? kafka)
  return releases.flatMap(({ id, name }) => {
    if (!isNewer(id, first) || isNewer(id, last)) return []
    const notes = partOf(setup.lab, 'releaseNotes')[id].filter(({ appliesTo }) => appliesTo?.(config) ?? true)
    return notes.length > 0 ? `${name}: ${joinNotes(notes)}` : []
  })
}
