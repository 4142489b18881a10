// Writes settings for the file that gets them. For example, Spring Boot ignores a Kafka key without its prefix.

import { formatList } from '../../../base/core/text/grammar.ts'
import { dotnetMemberOf, dotnetPropertyOf } from '../../../base/kafka/librdkafka/dotnet.ts'
import { describePlaceInWrapper } from '../../../base/kafka/librdkafka/wrappers.ts'
import { INSTANCE_KEY } from '../../../base/kafka/settings/settings.ts'
import type { PlaceSyntax } from '../../../base/scenario/declared/places.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

export type LineSyntax = 'properties' | 'yaml'

type Place = {
  readonly syntax: LineSyntax
  /** The comment that says where the lines go, if their keys do not. */
  readonly comment?: string
  /** A key has a level for each word. Keys that share a level must follow each other. */
  readonly isNested?: boolean
  linesOf(key: string, value: string, previousKey?: string): string[]
}

const flat = (nameOf: (key: string) => string): Place => ({
  syntax: 'properties',
  linesOf: (key, value) => [`${nameOf(key)}=${value}`],
})

const yamlUnder = (path: string): Place => ({
  syntax: 'yaml',
  comment: `# Under ${path}:`,
  linesOf: (key, value) => [`${key}: ${value}`],
})

/** SmallRye puts a YAML key with a period in quotation marks, which Kafka does not remove (YamlConfigSource.flattenYaml). */
const nestedUnder = (path: string): Place => ({
  syntax: 'yaml',
  comment: `# Merge into ${path}:`,
  isNested: true,
  linesOf(key, value, previousKey = '') {
    const [words, previous] = [key.split('.'), previousKey.split('.')]
    const lines = words.map((word, n) => `${'  '.repeat(n)}${word}:${n === words.length - 1 ? ` ${value}` : ''}`)
    return lines.slice(words.findIndex((word, n) => word !== previous[n]))
  },
})

/** Spring Boot finds the variables of a map only if the hyphens of its name are dropped (MapBinder). */
const asVariable = (key: string): string =>
  key
    .replace(/(?<=\.binder\.\w+)-/, '')
    .toUpperCase()
    .replaceAll('"', '')
    .replace(/\W/g, '_')

const REPLACE = 'Remove any earlier value.'
const IN_ENVIRONMENT = `# In the environment of the process. ${REPLACE}`

/** The binder of Spring Cloud Stream drops this key from its own properties, but not from the defaults of its bindings. */
const keyUnder = (prefix: string, key: string): string =>
  (key === 'enable.auto.commit'
    ? prefix.replace('binder.consumer-properties', 'default.consumer.configuration')
    : prefix) + key

/** An instance ID is the only text among the values that we write. Any other word is a member of an enum. */
function dotnetValueOf(key: string, value: string, writeMember: (member: string) => string): string {
  if (key === INSTANCE_KEY) return `"${value}"`
  const member = dotnetMemberOf(dotnetPropertyOf(key), value)
  return member ? writeMember(member) : value
}

/** A full key with a colon is valid in both formats of Spring Boot and Micronaut, so a system need not know which one it has. */
const forms: { readonly [syntax in Exclude<PlaceSyntax, 'nested-yaml'>]: Place } = {
  properties: { ...flat((key) => key), comment: `# ${REPLACE}` },
  spring: {
    ...yamlUnder(''),
    comment: `# In application.properties, or at the top level of application.yml. ${REPLACE}`,
  },
  yaml: { ...yamlUnder(''), comment: `# In the map that has the other settings of Kafka. ${REPLACE}` },
  json: {
    syntax: 'yaml',
    comment: `# In the object that has the other settings of Kafka. ${REPLACE}`,
    linesOf: (key, value) => [`"${key}": "${value}",`],
  },
  hocon: {
    syntax: 'properties',
    comment: `# In the block kafka-clients of this client. ${REPLACE}`,
    linesOf: (key, value) => [`${key} = ${value}`],
  },
  'dotnet-json': {
    syntax: 'yaml',
    comment: `# In the object that has the other settings of this client. ${REPLACE}`,
    linesOf: (key, value) => [`"${dotnetPropertyOf(key)}": ${dotnetValueOf(key, value, (member) => `"${member}"`)},`],
  },
  'dotnet-code': {
    syntax: 'properties',
    comment: `# In the initializer of this client's configuration. ${REPLACE}`,
    linesOf(key, value) {
      const property = dotnetPropertyOf(key)
      return [`${property} = ${dotnetValueOf(key, value, (member) => `${property}.${member}`)},`]
    },
  },
  environment: flat(asVariable),
  'environment-map': {
    syntax: 'yaml',
    comment: IN_ENVIRONMENT,
    linesOf: (key, value) => [`${asVariable(key)}: "${value}"`],
  },
  'environment-list': {
    syntax: 'yaml',
    comment: IN_ENVIRONMENT,
    linesOf: (key, value) => [`- ${asVariable(key)}=${value}`],
  },
  'environment-entries': {
    syntax: 'yaml',
    comment: IN_ENVIRONMENT,
    linesOf: (key, value) => [`- name: ${asVariable(key)}`, `  value: "${value}"`],
  },
}

type StoredPlace = NonNullable<NonNullable<Scenario['targets']>['producerPlace']>

function withPrefixes({ syntax = 'properties', prefixes = [] }: StoredPlace): Place {
  if (syntax === 'nested-yaml') return nestedUnder(formatList(prefixes.map((prefix) => prefix.slice(0, -1))))
  const form = forms[syntax]
  const all = prefixes.length > 0 ? prefixes : ['']
  return { ...form, linesOf: (key, value) => all.flatMap((prefix) => form.linesOf(keyUnder(prefix, key), value)) }
}

/** In Spring Boot, a client's `properties` override its short names, such as `acks`. */
const inSpringBoot = (file: string, client: string): StoredPlace => ({
  syntax: file === 'spring' ? 'spring' : 'environment',
  prefixes: [`spring.kafka.${client}.properties.`],
})

export const placeInWrapper = (owner: string): Place => ({
  ...forms.properties,
  comment: `# ${describePlaceInWrapper(owner === 'producer' ? 'producer' : 'consumer')} ${REPLACE}`,
})

/** `owner` sets the values. */
export function placeOf({ targets = {} }: Scenario, owner: string): Place {
  const { producerFile, consumerFile, producerPlace, consumerPlace, brokerPlace } = targets
  const isServer = owner === 'brokers' || owner === 'controllers'
  if (owner === 'topic' && targets.topic) return yamlUnder('spec.config of the KafkaTopic')
  if (isServer && targets.brokers === 'strimzi') return yamlUnder('spec.kafka.config of the Kafka resource')
  const stored =
    (owner === 'producer' && (producerFile ? inSpringBoot(producerFile, 'producer') : producerPlace)) ||
    (owner === 'consumers' && (consumerFile ? inSpringBoot(consumerFile, 'consumer') : consumerPlace)) ||
    (isServer && brokerPlace)
  return stored ? withPrefixes(stored) : flat((key) => key)
}

/** Returns whether a framework could give a client's setting another value than Kafka's default, if the file lacks it. */
export function mayFrameworkSet({ targets = {} }: Scenario, owner: 'producer' | 'consumers', key: string): boolean {
  // Of the settings that a review changes, Spring Boot sets only this one.
  const springFile = owner === 'producer' ? targets.producerFile : targets.consumerFile
  if (springFile) return key === 'enable.auto.commit'
  // A system does not store the name of any other framework, but each takes Kafka's keys under a prefix.
  const place = owner === 'producer' ? targets.producerPlace : targets.consumerPlace
  return place?.framework !== undefined || Boolean(place?.prefixes?.length)
}

const REASSIGN = '# After all brokers have restarted, reassign the partitions, also those of __consumer_offsets.'

/** Returns the lines that give each broker its rack. `isFirst` is true if no earlier comment says where the lines go. */
export function rackLinesOf(scenario: Scenario, isFirst: boolean): { comments: string[]; lines: string[] } {
  // Strimzi sets broker.rack itself, from a label of the Kubernetes node.
  if (scenario.targets?.brokers === 'strimzi')
    return {
      comments: [REASSIGN, '# Under spec.kafka of the Kafka resource:'],
      lines: ['rack:', '  topologyKey: topology.kubernetes.io/zone'],
    }
  const { comment, linesOf } = placeOf(scenario, 'brokers')
  const place = isFirst && comment ? [comment] : []
  return {
    comments: [...place, `# Replace \${ZONE} with the zone of each broker.`, REASSIGN],
    lines: linesOf('broker.rack', `\${ZONE}`),
  }
}
