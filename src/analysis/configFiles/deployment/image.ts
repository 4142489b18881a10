// Finds out what the name and the tag of a container image tell about a broker.
//
// The name decides how variables become settings, and which settings the broker starts with. The tag gives the release
// of Kafka. For example, `confluentinc/cp-kafka:7.6.1` is Confluent's image, and Confluent Platform 7.6 has Kafka 3.6.
// Such a name with its tag is a reference. The functions that return a `Fact` add a sentence that cites the line.

import { exactVersions, minorOf, newestVersion, patchesOf, substituteOf } from '../../../base/kafka/versions.ts'
import { assumed, type Fact, type FrameworkId, frameworkNames, guessed, shown } from '../context.ts'
import type { Default } from '../types.ts'

type Image = {
  readonly name: RegExp
  /** Whose rules turn the variables into settings. It is `none` for an image that just passes them on. */
  readonly framework: FrameworkId
  /** When it starts from the sample server.properties in Kafka's archive. Bitnami's defaults are in the table of frameworks. */
  readonly usesSample?: 'always' | 'without variables'
  /** Its start script writes the variables into the file that the server reads, whichever files are mounted. */
  readonly alwaysAppliesVariables?: true
  /** The release of the tag `latest`, if the image gets no more updates. */
  readonly lastRelease?: string
}

type ImageMention = { readonly reference: string; readonly line: number }

/** Sources: KafkaDockerWrapper.prepareServerConfigs, and the start scripts of the other images. */
const IMAGES: readonly Image[] = [
  {
    name: /(^|\/)apache\/kafka(-native)?$/,
    framework: 'apache-image',
    usesSample: 'without variables',
    alwaysAppliesVariables: true,
  },
  { name: /(^|\/)cp-(kafka|server|enterprise-kafka)$/, framework: 'confluent-image', alwaysAppliesVariables: true },
  { name: /(^|\/)confluent-local$/, framework: 'confluent-image', usesSample: 'always', alwaysAppliesVariables: true },
  { name: /(^|\/)bitnami\w*\/kafka$/, framework: 'bitnami-image' },
  { name: /(^|\/)wurstmeister\/kafka$/, framework: 'none', usesSample: 'always', lastRelease: '2.8.1' },
]

/** The sample server.properties sets these to 1. Kafka's defaults need more than 1 broker. */
export const SAMPLE_KEYS = [
  'offsets.topic.replication.factor',
  'transaction.state.log.replication.factor',
  'transaction.state.log.min.isr',
]

/** The first release of Kafka in each major version of Confluent Platform. Both count their minor versions in step. */
const FIRST_KAFKA_IN_CONFLUENT: { readonly [major: string]: string } = {
  3: '0.10.0',
  4: '1.0',
  5: '2.0',
  6: '2.6',
  7: '3.0',
  8: '4.0',
}

/** A larger major version in a file is more likely one of Confluent Platform, or of other software. */
const MAX_MAJOR = Number.parseInt(newestVersion, 10) + 1
const MAX_LINES = 10_000
const MAX_LINE_LENGTH = 2000

/** Matches the images whose tag is a version of Confluent Platform, such as `confluentinc/cp-kafka-connect`. */
const CONFLUENT_IMAGE = /(^|\/)(cp-(enterprise-)?(kafka|server)(-connect(-base)?)?|confluent-local)$/
/** Captures the version in a tag, and before it that of Scala or Strimzi, as in `2.13-2.8.1` or `0.40.0-kafka-3.7.0`. */
const VERSION_TAG = /^(2\.1[1-3]-|[\w.-]{1,20}-kafka-)?v?(\d+(?:\.\d+){0,3})(?!\w)/
/** Captures the default in a placeholder such as `${TAG:-3.7}`. */
const PLACEHOLDER_WITH_DEFAULT = /\$\{\w+:?-([^${}]*)\}/g

/** Returns the release of Kafka in an image, or undefined if the tag is no release or the image has versions of its own. */
export function releaseOfImage(reference: string, line: number): Fact<string> | undefined {
  const name = withoutTag(reference)
  const tag = reference.slice(name.length + 1)
  const isConfluent = CONFLUENT_IMAGE.test(name)
  // The tags of debezium/kafka are versions of Debezium.
  const hasKafkaVersions = isKafkaImage(reference) && !name.includes('debezium')
  if (!isConfluent && !hasKafkaVersions) return undefined

  const knownImage = findKnownImage(reference)
  const isLatest = tag === '' || tag === 'latest'
  if (isLatest && knownImage?.lastRelease)
    return assumed(knownImage.lastRelease, `This is the last release of the image in line ${line}.`)

  const [, precedingVersion, version = ''] = VERSION_TAG.exec(tag) ?? []
  // The tag is certainly a release if the image is known, or if a version of Scala or Strimzi comes before it. Any
  // other image may count its own versions, so its tag is only a guess, and needs a period.
  const isCertain = isConfluent || precedingVersion !== undefined || knownImage !== undefined
  if (isCertain) {
    const release = findReleaseByVersion(version, isConfluent ? 'confluent' : 'apache')
    return release ? shown(release, `The image in line ${line} contains this release.`) : undefined
  }
  const release = version.includes('.') ? findReleaseByVersion(version) : undefined
  return release ? guessed(release, `The tag of the image in line ${line} looks like this release.`) : undefined
}

/**
 * Returns the release for a version of Kafka or of Confluent Platform, or undefined if no such release can exist. The
 * last patch of 3.9 is called `3.9`. A version that is newer than our table stays as it is, and later gets a substitute.
 */
export function findReleaseByVersion(
  version: string,
  vendor: 'apache' | 'confluent' | 'unknown' = 'unknown',
): string | undefined {
  const kafkaVersion = vendor === 'confluent' ? toKafkaVersion(version) : version
  // `substituteOf` has a result only for a version that our table lacks but that can exist, such as a future one.
  const isPlausible = vendor !== 'unknown' || Number.parseInt(version, 10) <= MAX_MAJOR
  if (substituteOf(kafkaVersion) && isPlausible) return kafkaVersion

  // `patchesOf` lists the known patches that a version stands for, so `3.7` gives all of 3.7.x. If there is none, the
  // last patch of the same minor release counts.
  let patch = patchesOf(kafkaVersion).at(-1)
  if (!patch && vendor !== 'confluent') patch = patchesOf(minorOf(version)).at(-1)
  if (!patch) return undefined
  const minor = minorOf(patch)
  const lastPatch = exactVersions.findLast((exact) => minorOf(exact) === minor)
  return patch === lastPatch ? minor : patch
}

/** Returns the version of Kafka in Confluent Platform, such as `3.6` for `7.6.1`, or '' for an unknown major version. */
function toKafkaVersion(confluentVersion: string): string {
  const [major, minor] = confluentVersion.split('.')
  if (major === '3' && minor === '3') return '0.11.0'
  const firstVersion = FIRST_KAFKA_IN_CONFLUENT[major]
  if (firstVersion === undefined) return ''
  return firstVersion.replace(/\d+$/, (lastPart) => String(Number(lastPart) + Number(minor)))
}

/** Returns the rules of an image, or undefined if it has none here. */
export function findKnownImage(reference: string): Image | undefined {
  const name = withoutTag(reference)
  return IMAGES.find((image) => image.name.test(name))
}

export function isKafkaImage(reference: string): boolean {
  return findKnownImage(reference) !== undefined || /(^|\/)kafka(-kraft|-broker)?$/.test(withoutTag(reference))
}

/** Turns `apache/kafka:3.9.0@sha256:…` into `apache/kafka`. */
function withoutTag(reference: string): string {
  return reference.replace(/(:[^/@]*)?(@.*)?$/, '')
}

/** Returns the settings that an image gives its broker. `hasVariables` says whether a variable becomes a setting. */
export function listImageDefaults(reference: string, hasVariables: boolean): Default[] {
  const usesSample = findKnownImage(reference)?.usesSample
  const startsFromSample = usesSample === 'always' || (usesSample === 'without variables' && !hasVariables)
  if (!startsFromSample) return []
  return SAMPLE_KEYS.map((key) => ({ key, value: '1', source: 'The image' }))
}

/** Returns the image whose rules apply to the variables in a script, or undefined unless it names exactly one kind. */
export function findImageOfScript(text: string): Fact<FrameworkId> | undefined {
  const images: Fact<FrameworkId>[] = []
  for (const { reference, line } of imagesIn(text)) {
    const framework = findKnownImage(reference)?.framework
    if (framework) images.push(shown(framework, `Line ${line} names ${frameworkNames[framework]}.`))
  }
  const first = images.at(0)
  if (!first || first.value === 'none') return undefined
  return images.every(({ value }) => value === first.value) ? first : undefined
}

/** Returns the images for Kafka that a text such as a script names outside its comments. */
export function imagesIn(text: string): ImageMention[] {
  return text
    .split('\n', MAX_LINES)
    .flatMap((lineText, index) => findReferences(lineText).map((reference) => ({ reference, line: index + 1 })))
}

/** Returns `['apache/kafka:3.9.0']` for the line `docker run apache/kafka:3.9.0`. */
function findReferences(lineText: string): string[] {
  if (lineText.length > MAX_LINE_LENGTH) return []
  const isComment = /^\s*(#|\/\/)/.test(lineText)
  if (isComment || !/kafka|cp-server|confluent-local/.test(lineText)) return []
  const words = lineText.replace(PLACEHOLDER_WITH_DEFAULT, '$1').match(/[\w./:-]+/g) ?? []
  return words.filter((word) => /^\w[\w.-]*\/.*(kafka|cp-server|confluent-local)/.test(word))
}
