// The versions of librdkafka that were recorded. They are not Kafka releases.

/** The oldest first. */
export const librdkafkaVersions = ['1.9.2', '2.6.1', '2.16.0'] as const
export type LibrdkafkaVersion = (typeof librdkafkaVersions)[number]

export const newestLibrdkafka: LibrdkafkaVersion = '2.16.0'

/** The major and minor version as one number. NaN if the text is no version. */
function positionOf(text: string): number {
  const [, major, minor = '0'] = /^v?(\d{1,2})(?:\.(\d{1,3})(?:\.\d{1,3})?)?$/.exec(text.trim()) ?? []
  return Number(major) * 1000 + Number(minor)
}

/**
 * The recorded version with the rules of a version such as `2.3` or `v2.3.0`. Those of the consumer protocol came with
 * 2.10. Undefined if the text is no version.
 */
export function recordedLibrdkafka(text: string): LibrdkafkaVersion | undefined {
  return librdkafkaVersions[['0', '2.0', '2.10'].findLastIndex((first) => positionOf(text) >= positionOf(first))]
}

/** The first version that has a name, as rd_kafka_conf_set of each minor version from 2.0 to 2.15 reports it. */
const ADDED: readonly (readonly [string, RegExp])[] = [
  ['2.2', /^(client\.dns\.lookup|fetch\.queue\.backoff\.ms)$/],
  ['2.3', /^retry\.backoff\.max\.ms$/],
  ['2.4', /^group\.(protocol|remote\.assignor)$/],
  ['2.5', /^enable\.metrics\.push$/],
  ['2.11', /^(https\.|metadata\.recovery\.rebootstrap\.|sasl\.oauthbearer\.(assertion|client\.credentials|grant)\.)/],
  ['2.12', /^sasl\.oauthbearer\.metadata\./],
  ['2.14', /^sasl\.oauthbearer\.sub\./],
  ['2.15', /^(max\.poll\.records|share\.acknowledgement\.mode)$/],
]

/** Whether a version lacks a name that its recorded version has. */
export const isAddedAfter = (name: string, version: string): boolean =>
  ADDED.some(([first, names]) => positionOf(version) < positionOf(first) && names.test(name))
