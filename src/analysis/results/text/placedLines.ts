// Writes settings for the file that gets them. For example, Spring Boot ignores a Kafka key without its prefix.

import type { Scenario } from '../../../base/scenario/scenario.ts'

export type LineSyntax = 'properties' | 'yaml'

type Place = {
  readonly syntax: LineSyntax
  /** The comment that says where the lines go, if their keys do not. */
  readonly comment?: string
  lineOf(key: string, value: string): string
}

const flat = (nameOf: (key: string) => string): Place => ({
  syntax: 'properties',
  lineOf: (key, value) => `${nameOf(key)}=${value}`,
})

const yamlUnder = (path: string): Place => ({
  syntax: 'yaml',
  comment: `# Under ${path}:`,
  lineOf: (key, value) => `${key}: ${value}`,
})

/** A full key with a colon is valid in both of Spring Boot's formats, so a system need not know which one it has. */
const inSpringFile = (path: string): Place => ({
  syntax: 'yaml',
  comment: '# In application.properties, or at the top level of application.yml. Remove any earlier value.',
  lineOf: (key, value) => `${path}.${key}: ${value}`,
})

/** `owner` sets the values. In Spring Boot, a client's `properties` override its short names, such as `acks`. */
export function placeOf({ targets = {} }: Scenario, owner: string): Place {
  if (owner === 'topic' && targets.topic) return yamlUnder('spec.config of the KafkaTopic')
  if ((owner === 'brokers' || owner === 'controllers') && targets.brokers === 'strimzi')
    return yamlUnder('spec.kafka.config of the Kafka resource')
  const file = owner === 'producer' ? targets.producerFile : owner === 'consumers' && targets.consumerFile
  const path = `spring.kafka.${owner === 'producer' ? 'producer' : 'consumer'}.properties`
  if (file === 'spring') return inSpringFile(path)
  if (file === 'spring-environment') return flat((key) => `${path}.${key}`.toUpperCase().replaceAll('.', '_'))
  return flat((key) => key)
}
