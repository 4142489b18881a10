// Notes on what a release changes in a lab. The menu of releases shows all of them. The check of an upgrade shows those
// that apply to the user's configuration.

import { assertListed, type Release } from './releases.ts'
import type { GivenConfig } from './verdicts/types.ts'

export type Condition = (config: GivenConfig) => boolean

export type ReleaseNote = {
  readonly text: string
  /** Whether the change concerns a configuration. If absent, the note applies to every configuration. */
  readonly appliesTo?: Condition
}

/** How releases differ from the one before them, by release id. */
export type ReleaseNotes = { readonly [id: string]: readonly ReleaseNote[] }

/** For a note that names no change of the release, such as one about the recordings or about a single patch. */
export const noUpgrade: Condition = () => false

/** Whether the notes of a release say that it behaves differently from the one before it. */
export const describesChange = (notes: readonly ReleaseNote[] = []): boolean =>
  notes.some(({ appliesTo }) => appliesTo !== noUpgrade)

export const producers: Condition = ({ component }) => component === 'producer'

export const producersWithDefaultAcks: Condition = (config) => producers(config) && !('acks' in config.given)

/**
 * The notes of each release in the list. An unchanged release gets a note that names the last changed one:
 * "The simulated group behaves as in Kafka 3.2." There, `subject` is `group`. Throws for an id that is not in the list.
 */
export function notesOf(releases: readonly Release[], written: ReleaseNotes, subject: string): ReleaseNotes {
  assertListed(releases, written)
  const hasChange = ({ id }: Release): boolean => describesChange(written[id])
  return Object.fromEntries(
    releases.map((release, index) => {
      const own = written[release.id] ?? []
      if (hasChange(release)) return [release.id, own]
      const lastChange = releases.slice(0, index).findLast((each) => !each.draft && hasChange(each))
      const text = `The simulated ${subject} behaves as in ${lastChange?.name}.`
      return [release.id, [{ text, appliesTo: noUpgrade }, ...own]]
    }),
  )
}

export const joinNotes = (notes: readonly ReleaseNote[]): string => notes.map(({ text }) => text).join(' ')

/** All notes of each release as one text, by release id. */
export const noteTextsOf = (notes: ReleaseNotes): { readonly [id: string]: string } =>
  Object.fromEntries(Object.entries(notes).map(([id, ofRelease]) => [id, joinNotes(ofRelease)]))
