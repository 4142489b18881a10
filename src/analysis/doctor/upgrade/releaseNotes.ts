// The release notes of a lab that concern a configuration.

import { listedRelease } from '../../../base/kafka/releases.ts'
import { labOf, partOf } from '../../../base/scenario/labs.ts'
import type { Configuration, Setup } from '../check.ts'
import { isNewer } from './releases.ts'

/** Matches the sentences of release notes that are about the simulator or a single patch release, or say that nothing changed. */
const NOT_A_CHANGE = /behaves? as in|\brecord(ed|ings)\b|not modeled|same results|^In \d/

/** The subjects that concern only some configurations. */
const subjects: readonly (readonly [words: RegExp, applies: (config: Configuration) => boolean])[] = [
  [/\bproducer\b|send\(\)|buffer memory|acks=all|delivery\.timeout/, ({ component }) => component === 'producer'],
  [/\bbatch/i, ({ component }) => component !== 'admin'],
  [/^The admin client/, ({ component }) => component === 'admin'],
  [/of the consumer/, ({ component }) => component === 'consumer'],
  [/default is acks/, ({ given }) => !('acks' in given)],
  [/default session timeout/, ({ given }) => !('session.timeout.ms' in given)],
  [/static member/, ({ given }) => 'group.instance.id' in given],
  [/CooperativeSticky/, ({ given }) => /CooperativeSticky/.test(given['partition.assignment.strategy'] ?? '')],
  [/group\.protocol=consumer|consumer protocol/, ({ given }) => /consumer/i.test(given['group.protocol'] ?? '')],
]

const concerns = (sentence: string, config: Configuration): boolean =>
  subjects.every(([words, applies]) => !words.test(sentence) || applies(config))

/** A line for each release after that of `config`, up to `to`. */
export function releaseNotesOf(setup: Setup, config: Configuration, to: string): readonly string[] {
  const releases = labOf(setup).releases.filter(({ draft }) => !draft)
  const [first, last] = [config.kafka, to].map((kafka) => listedRelease(releases, kafka)?.id ?? kafka)
  return releases.flatMap(({ id, name }) => {
    if (!isNewer(id, first) || isNewer(id, last)) return []
    const sentences = partOf(setup.lab, 'releaseNotes')[id].split(/(?<=\.) /)
    const changes = sentences.filter((sentence) => !NOT_A_CHANGE.test(sentence) && concerns(sentence, config))
    return changes.length > 0 ? `${name}: ${changes.join(' ')}` : []
  })
}
