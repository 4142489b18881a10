// Parses Kafka and Linux versions, for the form, links, files and the command line.

import { formatList } from '../../core/text/grammar.ts'
import { kernelVersionIn } from '../../kafka/kernel/releases.ts'
import { listedRelease, type Release } from '../../kafka/releases.ts'
import { compareVersions, kafkaVersionIn, knownPatchOf, minorOf, patchesOf } from '../../kafka/versions.ts'
import type { Parsed } from './bounds.ts'
import { describeUnknown } from './reader.ts'

export type OfferedReleases = {
  /** Oldest first. An entry also covers its patch releases (`listedRelease`). */
  readonly releases: readonly Release[]
  /** Releases that are listed but not supported, with the reason. A label is `2.0` or `2.8 to 3.2`. */
  readonly notOffered?: readonly { readonly label: string; readonly reason: string }[]
}

const MAX_LENGTH = 80

/** Empty if the input cannot be a version. */
function textOf(input: unknown): string {
  if (typeof input === 'number') return Number.isInteger(input) ? `${input}.0` : String(input)
  return typeof input === 'string' && input.length <= MAX_LENGTH ? input.trim() : ''
}

/** The id of a release or draft that the lab can run, from any spelling: `kafka_2.13-3.5.1` is `3.5.1`. */
export function parseKafkaVersion(
  input: unknown,
  path: string,
  { releases, notOffered = [] }: OfferedReleases,
): Parsed<string> {
  // As a number, 0.10 is 0.1.
  const text = input === 0.1 ? '0.10' : textOf(input)
  const version = kafkaVersionIn(text)
  const id = version ?? text.toLowerCase().replace(' ', '-')
  if (listedRelease(releases, id)) return { value: id }
  const drafts = releases.flatMap((each) => (each.draft ? [`"${each.id}"`] : []))
  const range = `a version from ${releases[0].id} to ${releases.at(-1)?.id} (such as 3.9 or 3.9.1)`
  const refuse = (what: string, allowed = [range, ...drafts]) => ({
    problem: { path, what, hint: `Use ${formatList(allowed, 'or')}.` },
  })
  if (version === undefined) return refuse(describeUnknown(input))
  const exists = knownPatchOf(version) !== undefined
  const excluded = notOffered.find(({ label }) => label === version || (exists && covers(label, minorOf(version))))
  if (excluded) return refuse(`Kafka ${version} is not supported. ${excluded.reason}`)
  if (exists) return refuse(`Kafka ${version} is too old for this lab.`)
  const patches = patchesOf(minorOf(version)).filter((patch) => listedRelease(releases, patch))
  return refuse(`Kafka ${version} is not known.`, patches.length > 0 ? patches : undefined)
}

/** Whether a label such as `2.0` or `2.8 to 3.2` includes a minor version. */
function covers(label: string, minor: string): boolean {
  const [from, to = from] = label.split(' to ')
  return compareVersions(from, minor) <= 0 && compareVersions(minor, to) <= 0
}

/** The version of a Linux kernel, from any spelling: `4.18.0-553.el8` is `4.18.0`. */
export function parseKernelVersion(input: unknown, path: string): Parsed<string> {
  const value = kernelVersionIn(textOf(input))
  const hint = 'Use a Linux version from 2.6 to 7.x, such as 5.15, or the output of uname -r.'
  return value === undefined ? { problem: { path, what: describeUnknown(input), hint } } : { value }
}
