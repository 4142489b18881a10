// Parses Kafka and Linux versions, for the form, links, files and the command line. People paste them in many spellings,
// such as `kafka_2.13-3.5.1` for Kafka 3.5.1. If a lab cannot run a version, the problem says why, and which ones it can run.

import type { Problem } from '../../core/problem.ts'
import { formatList } from '../../core/text/grammar.ts'
import { kernelVersionIn } from '../../kafka/kernel/releases.ts'
import { listedRelease, type Release } from '../../kafka/releases.ts'
import { compareVersions, kafkaVersionIn, knownPatchOf, minorOf, patchesOf } from '../../kafka/versions.ts'
import type { Parsed } from './bounds.ts'
import { describeUnknown } from './reader.ts'

export type OfferedReleases = {
  /**
   * The releases that the lab can run, oldest first. An entry also covers later patches: `listedRelease` finds 3.5 for
   * 3.5.1.
   */
  readonly releases: readonly Release[]
  /** Releases that are listed but not supported, with the reason. A label is `2.0` or `2.8 to 3.2`. */
  readonly notOffered?: readonly { readonly label: string; readonly reason: string }[]
}

const MAX_VERSION_LENGTH = 80

/** Returns the id of a release that the lab can run, such as `3.5.1`, or that of a KIP's draft. */
export function parseKafkaVersion(input: unknown, path: string, offered: OfferedReleases): Parsed<string> {
  // JSON reads the version 0.10 as the number 0.1.
  const text = input === 0.1 ? '0.10' : toVersionText(input)
  const version = kafkaVersionIn(text)
  // A text without a version can still name a draft: `KIP-601 draft` has the id `kip-601-draft`.
  const id = version ?? text.toLowerCase().replace(' ', '-')
  if (listedRelease(offered.releases, id)) return { value: id }

  if (version === undefined)
    return { problem: { path, what: describeUnknown(input), hint: suggestReleases(offered.releases) } }
  return { problem: explainRefusedVersion(version, path, offered) }
}

/** Returns the version of a Linux kernel, from any spelling: `4.18.0-553.el8` is `4.18.0`. */
export function parseKernelVersion(input: unknown, path: string): Parsed<string> {
  const version = kernelVersionIn(toVersionText(input))
  if (version !== undefined) return { value: version }
  const hint = 'Use a Linux version from 2.6 to 7.x, such as 5.15, or the output of uname -r.'
  return { problem: { path, what: describeUnknown(input), hint } }
}

/** Returns the input as a text, in which the number 4 is `4.0`. The text is empty if the input cannot be a version. */
function toVersionText(input: unknown): string {
  if (typeof input === 'number') return Number.isInteger(input) ? `${input}.0` : String(input)
  if (typeof input !== 'string' || input.length > MAX_VERSION_LENGTH) return ''
  return input.trim()
}

/** Returns the problem with a version that the lab does not offer: it is not supported, too old, or not known. */
function explainRefusedVersion(version: string, path: string, { releases, notOffered = [] }: OfferedReleases): Problem {
  const hint = suggestReleases(releases)
  const minor = minorOf(version)
  const wasReleased = knownPatchOf(version) !== undefined

  const exclusion = notOffered.find(({ label }) => label === version || (wasReleased && coversMinor(label, minor)))
  if (exclusion) return { path, what: `Kafka ${version} is not supported. ${exclusion.reason}`, hint }
  if (wasReleased) return { path, what: `Kafka ${version} is too old for this lab.`, hint }

  const what = `Kafka ${version} is not known.`
  // The version never existed. If its minor release did, as for 3.5.99, the hint lists the patches of that.
  const offeredPatches = patchesOf(minor).filter((patch) => listedRelease(releases, patch))
  if (offeredPatches.length === 0) return { path, what, hint }
  return { path, what, hint: `Use ${formatList(offeredPatches, 'or')}.` }
}

function suggestReleases(releases: readonly Release[]): string {
  const range = `a version from ${releases[0].id} to ${releases.at(-1)?.id} (such as 3.9 or 3.9.1)`
  const draftIds = releases.filter((release) => release.draft).map((draft) => `"${draft.id}"`)
  return `Use ${formatList([range, ...draftIds], 'or')}.`
}

/** Returns whether a label such as `2.0` or `2.8 to 3.2` includes a minor version. */
function coversMinor(label: string, minor: string): boolean {
  const [first, last = first] = label.split(' to ')
  return compareVersions(first, minor) <= 0 && compareVersions(minor, last) <= 0
}
