// Finds where a file takes a further key of Kafka, so that a change can be written without the text of the file.
//
// Each framework knows its prefixes, and the existing lines show the syntax. For example, a service of Compose with
// Bitnami's image and the line `- KAFKA_CFG_NODE_ID=1` has the prefix `kafka.cfg.` and the syntax `environment-list`.

import { isDotnetProperty } from '../../../base/kafka/librdkafka/dotnet.ts'
import { isPrefix, MAX_PREFIXES, type PlaceSyntax } from '../../../base/scenario/declared/places.ts'
import type { PairGroup } from './components.ts'
import type { ConventionId, FrameworkId } from './context.ts'
import type { Pair } from './pair.ts'
import type { KeyPlace } from './types.ts'

function variableSyntaxOf({ template = '' }: Pair): PlaceSyntax {
  if (template.includes('\n')) return 'environment-entries'
  if (/^\s*- /.test(template)) return 'environment-list'
  return /%k["']?: /.test(template) ? 'environment-map' : 'environment'
}

function syntaxOf(model: Pair, prefix: string): PlaceSyntax {
  const { format } = model
  if (format === 'environment') return variableSyntaxOf(model)
  if (/^(spring|kafka\.(producer|consumer)s)\./.test(prefix)) return 'spring'
  // The paths of Quarkus start at the top of the file. The other prefixes are parts of the keys in one map.
  if (format === 'yaml') return /^(%|mp\.|kafka-streams\.)/.test(prefix) ? 'nested-yaml' : 'yaml'
  return format === 'json' ? 'json' : 'properties'
}

function imagePrefixOf(framework: FrameworkId, variable: Pair | undefined): string | undefined {
  if (framework === 'bitnami-image') return 'kafka.cfg.'
  if (framework === 'apache-image' || framework === 'confluent-image') return 'kafka.'
  return variable && (variable.written.startsWith('KAFKA_CFG_') ? 'kafka.cfg.' : 'kafka.')
}

/** Undefined if a line with Kafka's own key fits the file, or if nothing shows another place. */
export function keyPlaceOf(group: PairGroup, framework: FrameworkId, convention: ConventionId): KeyPlace | undefined {
  const written = group.pairs.filter((pair) => pair.written !== '')
  const model = written.at(-1) ?? group.origin
  if (convention === 'alpakka') return { syntax: 'hocon', prefixes: [] }
  if (convention === 'chart') return model.format === 'yaml' ? { syntax: 'yaml', prefixes: [] } : undefined
  if (group.component === 'broker') {
    const variable = convention === 'image' ? model : undefined
    const prefix = imagePrefixOf(framework, variable)
    return prefix ? { syntax: variable ? variableSyntaxOf(variable) : 'environment', prefixes: [prefix] } : undefined
  }
  const isOfWorker = framework === 'connect' && model.format === 'environment'
  const prefixes = (group.prefixes ?? []).map((prefix) => (isOfWorker ? `connect.${prefix}` : prefix)).filter(isPrefix)
  return prefixes.length > 0
    ? { syntax: syntaxOf(model, prefixes[0]), prefixes: prefixes.slice(0, MAX_PREFIXES) }
    : undefined
}

/** Undefined unless a client of librdkafka has the names of .NET, in code or in JSON. */
export function dotnetPlaceOf(pairs: readonly Pair[]): KeyPlace | undefined {
  const format = pairs.find(({ written }) => isDotnetProperty(written))?.format
  return format === 'json' || format === 'code' ? { syntax: `dotnet-${format}`, prefixes: [] } : undefined
}

/** The place of a change that is for both clients. */
export const joinedPlace = (first: KeyPlace, second: KeyPlace | undefined): KeyPlace =>
  first.syntax === second?.syntax
    ? { ...first, prefixes: [...new Set([...first.prefixes, ...second.prefixes])].sort().slice(0, MAX_PREFIXES) }
    : first
