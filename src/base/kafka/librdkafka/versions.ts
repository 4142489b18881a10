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
 * The nearest recorded version for a text such as `2.3` or `v2.3.0`. The same major version is preferred, and of 2
 * equally near versions the older one. Undefined if the text is no version.
 */
export function recordedLibrdkafka(text: string): LibrdkafkaVersion | undefined {
  const position = positionOf(text)
  const distances = librdkafkaVersions.map((version) => Math.abs(positionOf(version) - position))
  return librdkafkaVersions[distances.indexOf(Math.min(...distances))]
}
