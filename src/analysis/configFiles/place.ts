// Finds the place where a file takes a further key of Kafka, so that a change can be written without the text of the file.
//
// A place is a syntax and some prefixes. Each framework knows its prefixes, and an existing line, the model, shows the
// syntax. For example, a service of Compose with Bitnami's image and the line `- KAFKA_CFG_NODE_ID=1` has the prefix
// `kafka.cfg.` and the syntax `environment-list`.
//
// A prefix is always stored with periods, so `kafka.cfg.` stands for `KAFKA_CFG_`. The framework of a broker is its
// image.

import { isDotnetProperty } from '../../base/kafka/librdkafka/dotnet.ts'
import { isPrefix, MAX_PREFIXES, type PlaceSyntax } from '../../base/scenario/declared/places.ts'
import type { PairGroup } from './components.ts'
import type { ConventionId, FrameworkId } from './context.ts'
import type { Pair } from './pair.ts'
import type { KeyPlace } from './types.ts'

/** Returns the place of a group. Returns undefined if a line with Kafka's own key fits the file, or if nothing shows another place. */
export function keyPlaceOf(group: PairGroup, framework: FrameworkId, convention: ConventionId): KeyPlace | undefined {
  const model = group.pairs.findLast(({ written }) => written !== '') ?? group.origin
  // Alpakka's block `kafka-clients` and a Helm chart's block of overrides take Kafka's keys without a prefix.
  if (convention === 'alpakka') return { syntax: 'hocon', prefixes: [] }
  if (convention === 'chart') return model.format === 'yaml' ? { syntax: 'yaml', prefixes: [] } : undefined
  if (group.component === 'broker') return findBrokerPlace(model, framework, convention)
  return findClientPlace(model, framework, group.prefixes ?? [])
}

function findBrokerPlace(model: Pair, framework: FrameworkId, convention: ConventionId): KeyPlace | undefined {
  const imagePrefix = findImagePrefix(framework)
  // With the convention `image`, the broker's settings are variables, so the model shows their syntax. Otherwise, a
  // known image gets a plain variable, and any other broker takes Kafka's own key.
  const isModelVariable = convention === 'image'
  if (!isModelVariable) return imagePrefix ? { syntax: 'environment', prefixes: [imagePrefix] } : undefined
  const modelPrefix = model.written.startsWith('KAFKA_CFG_') ? 'kafka.cfg.' : 'kafka.'
  return { syntax: detectVariableSyntax(model), prefixes: [imagePrefix ?? modelPrefix] }
}

function findImagePrefix(framework: FrameworkId): string | undefined {
  if (framework === 'bitnami-image') return 'kafka.cfg.'
  if (framework === 'apache-image' || framework === 'confluent-image') return 'kafka.'
  return undefined
}

/** Returns the place of a client, or undefined unless its framework has given it a prefix that is safe to write. */
function findClientPlace(
  model: Pair,
  framework: FrameworkId,
  frameworkPrefixes: readonly string[],
): KeyPlace | undefined {
  // The variables of a worker of Connect start with `CONNECT_`.
  const isWorkerVariable = framework === 'connect' && model.format === 'environment'
  const outerPrefix = isWorkerVariable ? 'connect.' : ''
  const prefixes = frameworkPrefixes.map((prefix) => outerPrefix + prefix).filter(isPrefix)
  if (prefixes.length === 0) return undefined
  return { syntax: detectSyntax(model, prefixes[0]), prefixes: prefixes.slice(0, MAX_PREFIXES) }
}

/** Returns the syntax for a new line of a client, from the format of the model and from the prefix. */
function detectSyntax(model: Pair, prefix: string): PlaceSyntax {
  const { format } = model
  if (format === 'environment') return detectVariableSyntax(model)
  // Micronaut has prefixes such as `kafka.producers.orders.`, and takes the same lines as Spring.
  if (/^(spring|kafka\.(producer|consumer)s)\./.test(prefix)) return 'spring'
  if (format === 'yaml') {
    // The paths of Quarkus start at the top of the file. The other prefixes are parts of the keys in one map.
    const isPathOfQuarkus = /^(%|mp\.|kafka-streams\.)/.test(prefix)
    return isPathOfQuarkus ? 'nested-yaml' : 'yaml'
  }
  return format === 'json' ? 'json' : 'properties'
}

/** Returns the syntax of a variable from the template of its line, in which `%k` stands for the key. */
function detectVariableSyntax({ template = '' }: Pair): PlaceSyntax {
  // Kubernetes has one line for the name and one for the value.
  if (template.includes('\n')) return 'environment-entries'
  const isListItem = /^\s*- /.test(template)
  if (isListItem) return 'environment-list'
  const isMapEntry = /%k["']?: /.test(template)
  return isMapEntry ? 'environment-map' : 'environment'
}

/** Returns the place of a client of librdkafka that has the names of .NET, such as `LingerMs`, in code or in JSON. */
export function findDotnetPlace(pairs: readonly Pair[]): KeyPlace | undefined {
  const format = pairs.find(({ written }) => isDotnetProperty(written))?.format
  return format === 'json' || format === 'code' ? { syntax: `dotnet-${format}`, prefixes: [] } : undefined
}

/** Returns the place of a change that is for two clients. It has the prefixes of both, if their syntax is the same. */
export function joinedPlace(first: KeyPlace, second: KeyPlace | undefined): KeyPlace {
  if (first.syntax !== second?.syntax) return first
  const prefixes = new Set([...first.prefixes, ...second.prefixes])
  return { ...first, prefixes: [...prefixes].sort().slice(0, MAX_PREFIXES) }
}
