// Reads the Kafka settings in a Terraform file. Each becomes a pair: its key, its value and its place in the file.
// Terraform has them in three forms:
//
//   server_properties = <<PROPS                A heredoc, which holds a whole properties file.
//   config = { "min.insync.replicas" = "2" }   A map with Kafka's own keys.
//   replication_factor = 3                     An argument, which some providers use in place of such a key.
//
// The parser gives a flat list of fields, each with a path such as `resource.kafka_topic.orders.replication_factor`.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { findComponentInName, hasKey, isChecked, isKafkaKey } from '../keys.ts'
import type { AddNote, Pair } from '../pair.ts'
import { isVariable } from '../settings.ts'
import { parseSourceFields, type SourceField } from './fields.ts'
import { readLinesAfter } from './lines.ts'

/** Matches a path in a topic resource (`resource.kafka_topic.orders`), or one such as `module.kafka.topics.orders`. */
const TOPIC_PATH = /^(resource\.\w*(kafka|msk|redpanda)\w*_topic\.|(?!resource|data|variable|output).*topic)/
/** Matches the broker settings of MSK and its modules (`server_properties`), and of the clusters of Aiven and Confluent. */
const BROKER_PATH = /server_properties|kafka_user_config\.kafka\b|^resource\.confluent_kafka_cluster_config\./
/** Matches the end of `resource.kafka_topic.orders.config`. */
const CONFIG_SUFFIX = /\.\w*config\w*$/
/** Matches `partitions` or `partition_count`. */
const PARTITION_COUNT = /^partitions?(_count)?$/

/** Matches the name, with its indentation, in each line such as `  log.retention.hours = 24`. */
const ASSIGNED_NAME = /^[ \t]*[a-z][\w.-]+(?= *=)/gm
/** Matches the start of an interpolation (`${var.hours}`) or a directive (`%{ if … }`). */
const TEMPLATE_EXPRESSION = /[$%]\{/
/** Matches each line that starts with one of those. */
const TEMPLATE_LINE = /^[ \t]*[%$]\{.*/gm

/** Returns the settings in the order of their lines, and never throws. A value with an interpolation or a reference is undefined. */
export function readTerraform(text: string, note: AddNote): Pair[] {
  const fields = parseSourceFields(text, 'terraform', note)
  const heredocs = fields.filter((field) => field.isHeredoc)
  const otherFields = fields.filter((field) => !field.isHeredoc)
  const maps = [...groupBy(otherFields, enclosingPath).values()]

  const heredocPairs = heredocs.flatMap((heredoc) => readHeredoc(heredoc, note))
  const mapPairs = maps.flatMap(readMap)
  return [...heredocPairs, ...mapPairs].sort((a, b) => a.line - b.line)
}

/** Returns the settings in a heredoc, or none unless its path or one of its names shows that it is for Kafka. */
function readHeredoc(heredoc: SourceField, note: AddNote): Pair[] {
  const { value: content = '', line, path } = heredoc
  const component = findComponentByPath(heredoc)
  const assignedNames = content.match(ASSIGNED_NAME) ?? []
  const isForKafka = component !== undefined || assignedNames.some((name) => isDottedKafkaKey(name.trim()))
  if (!isForKafka) return []

  const pairs = readLinesAfter(line, content.replace(TEMPLATE_LINE, ''), note)
  // Unless the path shows a component, the heredoc can be a script or another file around the settings.
  const settings = component ? pairs : pairs.filter(({ key }) => isKafkaKey(key) || isVariable(key))
  return settings
    .map(dropComputedValue)
    .map((pair) => ({ ...pair, scope: `${path.join('.')} ${pair.scope}`, within: path, component }))
}

/** Makes a value such as `${var.hours}` unknown, and keeps how it is written. */
function dropComputedValue(pair: Pair): Pair {
  if (!TEMPLATE_EXPRESSION.test(pair.value ?? '')) return pair
  return { ...pair, value: undefined, writtenValue: pair.value }
}

/** Returns the settings among the fields of one map or block. */
function readMap(fields: readonly SourceField[]): Pair[] {
  const mapPath = enclosingPath(fields[0])
  const component = findComponentByPath(fields[0])
  const isTopic = component === 'topic'
  const names = fields.map(unquotedName)
  const hasKafkaKeys = names.some(isDottedKafkaKey)
  const hasArguments = names.some((name) => toKafkaKey(name, component) !== name)
  // A topic's arguments and its `config` map get the same scope, so that they are checked together.
  const scope = isTopic ? mapPath.replace(CONFIG_SUFFIX, '') : mapPath

  function isSetting(name: string, key: string): boolean {
    // Next to arguments such as `replication_factor`, only other arguments count. A name with periods is a mistake
    // there.
    if (hasArguments) return key !== name
    // This is a variable for a container.
    if (key.startsWith('KAFKA_')) return true
    return hasKafkaKeys && (key.includes('.') || isChecked(key))
  }

  const pairs: Pair[] = []
  for (const field of fields) {
    const { written, value, writtenValue, line, template } = field
    const name = unquotedName(field)
    const key = toKafkaKey(name, component)
    const place = { scope, within: mapPath.split('.'), component, hint: findComponentInName(mapPath) }
    const isPartitionCount = isTopic && PARTITION_COUNT.test(key)
    if (isPartitionCount && (hasArguments || hasKafkaKeys)) {
      pairs.push({ key: 'partitions', written, value, line, format: 'code', ...place })
    } else if (isSetting(name, key)) {
      pairs.push({ key, written, value, writtenValue, line, format: 'code', template, ...place })
    }
  }
  return pairs
}

/** Returns Kafka's key for an argument, such as `retention.ms` for `retention_ms`. Any other name is returned as it is. */
function toKafkaKey(name: string, component: ConfigComponent | undefined): string {
  if (!component) return name
  const key = name === 'replication' ? 'replication.factor' : name.replaceAll('_', '.')
  return hasKey(component, key) ? key : name
}

function findComponentByPath(field: SourceField): ConfigComponent | undefined {
  const path = field.path.join('.')
  if (TOPIC_PATH.test(path)) return 'topic'
  if (BROKER_PATH.test(path)) return 'broker'
  return undefined
}

/** Returns the path of the map or block that holds a field. The field's own path is also cut at the periods in its name. */
function enclosingPath(field: SourceField): string {
  const partsInName = unquotedName(field).split('.').length
  return field.path.slice(0, -partsInName).join('.')
}

function unquotedName(field: SourceField): string {
  return field.written.replaceAll('"', '')
}

function isDottedKafkaKey(name: string): boolean {
  return name.includes('.') && isKafkaKey(name)
}
