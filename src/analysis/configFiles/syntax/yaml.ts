// Finds the Kafka settings in YAML or JSON: Spring Boot, Compose, Kubernetes, Helm values, Strimzi, or a plain map.
//
// Most of such a file is not for Kafka. It is first flattened to leaves, each a value with its name and path. A leaf then
// becomes a pair, which is a setting with its key, value and place, in one of three ways:
//
// - It is a property of Spring or Quarkus, such as `spring.kafka.producer.acks: all`.
// - Its value is a whole file, as below `server.properties: |` in a ConfigMap. That file is read too.
// - It is a plain setting, such as `linger.ms: 5` in a map for Kafka, or the variable `KAFKA_NODE_ID: 1`.

import type { FileAt } from '../context.ts'
import { type Document, type DocumentPart, documentOf, isBelow } from '../deployment/document.ts'
import { partsOf } from '../deployment/parts.ts'
import { isStrimzi } from '../deployment/strimzi.ts'
import { withVariableFiles } from '../deployment/variableFiles.ts'
import { isConnectKey } from '../frameworks/connect.ts'
import { findKeyOfDotnetProperty, hasKey, isChecked, isKafkaKey, isPartitionCount, MAX_KEY_LENGTH } from '../keys.ts'
import type { AddNote, Pair } from '../pair.ts'
import { isVariable } from '../settings.ts'
import { isSpringKey } from '../spring.ts'
import { readLines } from './lines.ts'
import { attachKafkaKey, findKafkaMaps, findTopicMaps, findTopicsWithConfig, type KeyedLeaf } from './yamlKeys.ts'
import { type Leaf, parseLeaves } from './yamlLeaves.ts'
import {
  type DocumentTraits,
  findDocumentTraits,
  findFrameworkProperty,
  findPlaceOfMap,
  QUARKUS_PROPERTY,
  type SettingPlace,
} from './yamlPlaces.ts'

type YamlFormat = 'yaml' | 'json'

/** What is known about a document while its leaves are read. */
type DocumentContext = {
  readonly document: Document
  /** What holds for the whole document, such as the `kind` of a Kubernetes resource. */
  readonly traits: DocumentTraits
  /** The containers, resources and charts in the document. An inner part comes before the one that contains it. */
  readonly parts: readonly DocumentPart[]
  /** The paths of the maps that are for Kafka, each joined with commas. */
  readonly kafkaMaps: ReadonlySet<string>
  /** The paths of the maps that describe a topic, in the same form. */
  readonly topicMaps: ReadonlySet<string>
  /** The document has no nesting, so each leaf is taken for a setting. */
  readonly isFlat: boolean
  /** The texts of the embedded files that were read. Aliases may repeat a file any number of times. */
  readonly seenFiles: Set<string | undefined>
  readonly format: YamlFormat
  readonly note: AddNote
}

/** Matches a name such as `sendTimeout`, which a user may expect us to check. */
const NAME_LIKE_CHECKED_KEY = /timeout|retr(y|ies)|heartbeat|linger|insync/i
/** Matches the template of a leaf whose value has no quotes, such as `  %k: %v`. */
const UNQUOTED_TEMPLATE = /: %v,?$/
/** Matches `30_000`. */
const NUMBER_WITH_UNDERSCORES = /^[1-9]\d*(_\d+)+$/
/** Matches the name in each line such as `linger.ms=5` or `linger.ms: 5`. */
const ASSIGNED_NAME = /^[\w.-]+(?=[ \t]*[=:])/gm

/** Returns the settings of a file, and its leaves. `fileAt` gives the text of a file that it names, such as an `env_file`. */
export function readYaml(
  text: string,
  format: YamlFormat,
  note: AddNote,
  fileAt?: FileAt,
): { pairs: Pair[]; leaves: Leaf[] } {
  const writtenDocuments = parseLeaves(text, note).map((leaves) => documentOf(leaves.filter(isUsableLeaf)))
  const documents = withVariableFiles(writtenDocuments, fileAt)
  const allParts = partsOf(documents)
  const pairs = documents.flatMap((document, index) => {
    const parts = allParts.filter((part) => part.document === document)
    return readDocument(document, index, parts, format, note)
  })
  return { pairs, leaves: writtenDocuments.flatMap(({ leaves }) => leaves) }
}

function isUsableLeaf({ path }: Leaf): boolean {
  // Compose uses an extension field (`x-`) only where an alias refers to it.
  if (path[0]?.startsWith('x-')) return false
  return path.every((name) => name.length <= MAX_KEY_LENGTH)
}

function readDocument(
  document: Document,
  index: number,
  parts: readonly DocumentPart[],
  format: YamlFormat,
  note: AddNote,
): Pair[] {
  const { leaves } = document
  const traits = findDocumentTraits(document, index)
  const topicsWithConfig = findTopicsWithConfig(leaves)
  const keyedLeaves = leaves.map((leaf) => attachKafkaKey(leaf, traits.resourceKind, topicsWithConfig))
  const context: DocumentContext = {
    document,
    traits,
    parts,
    kafkaMaps: findKafkaMaps(keyedLeaves),
    topicMaps: findTopicMaps(leaves),
    isFlat: leaves.every((leaf) => leaf.path.length === 0 && !holdsFile(leaf)),
    seenFiles: new Set(),
    format,
    note,
  }
  const pairs = keyedLeaves.flatMap((keyedLeaf) => readLeaf(keyedLeaf, context))
  return [...pairs, ...declareParts(context)]
}

/**
 * Returns a pair for each server or resource, because it exists even without a setting. The pair's key is empty, unless
 * the part `implies` a setting, as a KafkaConnector implies connector.class.
 */
function declareParts({ parts, traits, format }: DocumentContext): Pair[] {
  const pairs: Pair[] = []
  for (const part of parts) {
    const { runs } = part.deployment
    const runsComponent = runs !== undefined && runs !== 'application'
    if (!runsComponent && !part.implies) continue
    const place = findPlaceOfMap(part.path, part, traits)
    pairs.push({ key: '', written: '', value: undefined, ...part.implies, line: part.line, format, ...place })
  }
  return pairs
}

/** Returns the settings of a leaf, in one of the three ways that the top of this file lists. */
function readLeaf(keyedLeaf: KeyedLeaf, context: DocumentContext): Pair[] {
  const { leaf, key, mapPath } = keyedLeaf
  const part = context.parts.find(({ path }) => isBelow(leaf.path, path))
  // Strimzi passes on only the maps that are known as parts, so nothing else in its resource is a setting.
  if (!part && isStrimzi(context.document)) return []
  const place = findPlaceOfMap(mapPath, part, context.traits)

  const property = findFrameworkProperty(leaf, place, context.traits)
  if (property) {
    const content = describeLeaf(leaf, context.format, { isFrameworkProperty: true })
    return [{ ...content, ...property }]
  }

  // The value of a setting or a variable can have several lines too, as sasl.jaas.config often does.
  const isEmbeddedFile = holdsFile(leaf) && !isKafkaKey(key) && !isVariable(key)
  if (isEmbeddedFile) {
    if (context.seenFiles.has(leaf.value)) return []
    context.seenFiles.add(leaf.value)
    // A file in a container's command may be for any program, so it does not count as the settings of what the
    // container runs.
    const partOfFile = part?.deployment.runs ? undefined : part
    const placeOfFile = findPlaceOfMap([...mapPath, leaf.name], partOfFile, context.traits)
    return readEmbeddedFile(leaf, context.note).map((pair) => moveIntoDocument(pair, leaf, placeOfFile))
  }

  const setting = readPlainSetting(keyedLeaf, place, context)
  return setting ? [setting] : []
}

/** Returns the pair for a leaf that is neither a framework's property nor a file, or undefined if it is no setting. */
function readPlainSetting(keyedLeaf: KeyedLeaf, place: SettingPlace, context: DocumentContext): Pair | undefined {
  const { leaf, key, mapPath } = keyedLeaf
  // The key differs from the name if it is nested (`linger: { ms: 5 }`) or has a chart's own spelling (`lingerMs`).
  // Such a pair is usually marked as `isRenamed`, so that a fix does not imitate its line.
  const hasOtherName = key !== leaf.name
  // A chart leaves a value empty to keep the default.
  if (hasOtherName && leaf.value === '') return undefined

  const content = describeLeaf(leaf, context.format, { isFrameworkProperty: false })
  // A map's own value wins over one that `<<` merges in.
  const priority = leaf.isMerged ? 0 : 1
  if (key === 'replication.factor' && context.topicMaps.has(mapPath.join())) {
    return { ...content, key, ...place, component: 'topic', priority, isRenamed: hasOtherName }
  }

  const isInKafkaMap = context.kafkaMaps.has(mapPath.join())
  if (isSetting(key, isInKafkaMap, context)) {
    // .NET binds a property such as `LingerMs` to the client's own class, so that is not a name of the application.
    const isRenamed = hasOtherName && !isStrimzi(context.document) && !findKeyOfDotnetProperty(leaf.name)
    return { ...content, key, ...place, priority, isRenamed }
  }

  if (isInKafkaMap && !place.deployment?.framework && NAME_LIKE_CHECKED_KEY.test(leaf.name)) {
    context.note(leaf.line, 'This is not one of Kafka’s names, so it is not checked.')
  }
  return undefined
}

function isSetting(key: string, isInKafkaMap: boolean, { isFlat, traits }: DocumentContext): boolean {
  if (isFlat || isVariable(key)) return true
  if (traits.resourceKind === 'KafkaTopic' && isPartitionCount(key)) return true
  return isInKafkaMap && (key.includes('.') || isChecked(key))
}

/** Returns what a pair takes from the leaf itself: its value, and where and how it is written. */
function describeLeaf(
  leaf: Leaf,
  format: YamlFormat,
  { isFrameworkProperty }: { isFrameworkProperty: boolean },
): Omit<Pair, 'key' | 'scope'> {
  const { name, value, line, template, path, isIncluded } = leaf
  let content: Omit<Pair, 'key' | 'scope'> = { written: name, value, line, format, template, within: path }
  if (isIncluded) content = { ...content, isIncluded }
  if (value === undefined || !UNQUOTED_TEMPLATE.test(template)) return content
  // A line at the top level may really be from a properties file, so its value stays as it is written.
  if (path.length === 0 && !isFrameworkProperty) return content

  // The tool that reads the file interprets a value without quotes before it passes it on.
  // Compose takes a variable without a value from the shell.
  if (value === '' && isVariable(name)) return { ...content, value: undefined }
  if (NUMBER_WITH_UNDERSCORES.test(value)) return { ...content, value: value.replaceAll('_', ''), writtenValue: value }
  // Spring Boot reads YAML 1.1, in which `no` is false.
  if (isFrameworkProperty && /^(yes|on)$/i.test(value)) return { ...content, value: 'true' }
  if (isFrameworkProperty && /^(no|off)$/i.test(value)) return { ...content, value: 'false' }
  return content
}

/** Returns whether the value is a block below `name: |`. JSON has no such blocks, so there it is a string with line breaks. */
function holdsFile({ blockIndent, template, value = '' }: Leaf): boolean {
  if (blockIndent !== undefined) return true
  return template.includes('"%v"') && value.includes('\n')
}

/** Returns the settings of the file inside a value, with the line numbers and the indentation of the outer file. */
function readEmbeddedFile(leaf: Leaf, note: AddNote): Pair[] {
  const { name, value: text = '', line, blockIndent } = leaf
  const isYaml = /\.ya?ml$/.test(name)
  const assignedNames = text.match(ASSIGNED_NAME) ?? []
  if (!isYaml && !assignedNames.some(showsKafkaFile)) return []

  // A file in a JSON string is all in one line.
  const toOuterLine = (innerLine: number): number => (blockIndent === undefined ? line : line + innerLine)
  const noteInOuterFile: AddNote = (innerLine, says, kind) => note(toOuterLine(innerLine), says, kind)
  const pairs = isYaml ? readYaml(text, 'yaml', noteInOuterFile).pairs : readLines(text, noteInOuterFile)
  return pairs.map((pair) => {
    const template = pair.template ?? '%k=%v'
    return { ...pair, line: toOuterLine(pair.line), template: template.replace(/^/gm, blockIndent ?? '') }
  })
}

/** Returns whether a file with this key configures Kafka. `clusters` is a key of MirrorMaker. */
function showsKafkaFile(key: string): boolean {
  if (isChecked(key) || key === 'clusters') return true
  if (key.startsWith('log.') && hasKey('broker', key)) return true
  return isSpringKey(key) || isConnectKey(key) || QUARKUS_PROPERTY.test(key)
}

/** Puts a pair of an embedded file below the leaf that holds the file. Its scope starts with that of the file. */
function moveIntoDocument(pair: Pair, fileLeaf: Leaf, placeOfFile: SettingPlace): Pair {
  return {
    ...placeOfFile,
    ...pair,
    within: [...fileLeaf.path, fileLeaf.name, ...(pair.within ?? [])],
    scope: placeOfFile.scope + pair.scope,
    inherits: pair.inherits === undefined ? placeOfFile.inherits : placeOfFile.scope + pair.inherits,
    hint: pair.hint ?? placeOfFile.hint,
  }
}
