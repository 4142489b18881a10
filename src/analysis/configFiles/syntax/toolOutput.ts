// Reads the settings that Kafka prints, so that a user can paste them in place of a file. There are three forms:
//
//   ProducerConfig values:                                  A log (AbstractConfig.logAll).
//       linger.ms = 5
//
//   All configs for topic orders are:                       `kafka-configs --describe`
//     min.insync.replicas=1 sensitive=false synonyms={DEFAULT_CONFIG:min.insync.replicas=1}
//
//   Topic: orders  PartitionCount: 6  ReplicationFactor: 3  Configs: min.insync.replicas=2      `kafka-topics --describe`
//
// Each setting becomes a pair: a key with its value and line. It is marked with `mayBeDefault` if Kafka prints it even
// when nobody has set it. A later step drops such a pair if its value is the default.

import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { findComponentInName, isChecked } from '../keys.ts'
import type { Pair } from '../pair.ts'

/** Each of the three forms has one of these words. */
const ANY_OUTPUT = /Config values:| sensitive=|ReplicationFactor:/
/** Matches `ProducerConfig values:`, or a header such as `All configs for topic` or `Dynamic configs for broker`. */
const HEADER = /\b(\w{1,60})Config values:|\b(?:(All)|Dynamic|Default) configs for (topic|broker)/
/** Matches `linger.ms = 5`. A container's name or a time may come before it. */
const LOGGED_SETTING = /(?:^|\s)([a-z][a-z\d.]{1,99}) =(?: (.*)|$)/
/** Matches a line of `kafka-configs`, and captures the key, the value and its source, such as `DEFAULT_CONFIG`. */
const DESCRIBED_SETTING = /^\s*([a-z][a-z\d.]+)=(\S*) sensitive=\w+ synonyms=\{(\w*)/
/** Matches a line of `kafka-topics`, and captures the replication factor and the list of settings. */
const DESCRIBED_TOPIC = /\bReplicationFactor: ?(\d+)\s+Configs: ?(\S*)/
const PARTITION_COUNT = /PartitionCount: ?(\d+)/
/** Matches a comma before the next `key=`, but not the one in `cleanup.policy=compact,delete`. */
const COMMA_BETWEEN_SETTINGS = /,(?=[a-z.]+=)/
/** Matches the characters `\n` or `\n\t`, with which a JSON log puts a whole block in one line. */
const ESCAPED_LINE_BREAK = /\\n(?:\\t)?/
/** Matches the default of partition.assignment.strategy, such as `org.apache.kafka.clients.consumer.RangeAssignor`. */
const DEFAULT_ASSIGNORS = /^[a-z.]+RangeAssignor(, [a-z.]+CooperativeStickyAssignor)?$/

/** What a pair says about where it was printed. Pairs with the same `scope` are checked together. */
type Origin = Pick<Pair, 'scope' | 'component' | 'mayBeDefault'>

/** The settings below one header. */
type OutputBlock = {
  readonly origin: Origin
  /** The header is `All configs for …`, so the list includes settings that nobody has set. */
  readonly listsAllSettings: boolean
}

const BEFORE_FIRST_HEADER: OutputBlock = { origin: { scope: '' }, listsAllSettings: false }

/** Returns those printed settings whose values we check. The list is empty if the text is no such output. */
export function readToolOutput(text: string): Pair[] {
  if (!ANY_OUTPUT.test(text)) return []
  const pairs: Pair[] = []
  let block = BEFORE_FIRST_HEADER
  for (const [index, writtenLine] of text.split('\n').entries()) {
    if (writtenLine.startsWith('#')) continue
    const line = index + 1
    for (const lineText of writtenLine.split(ESCAPED_LINE_BREAK)) {
      const header = HEADER.exec(lineText)
      if (header) block = startBlock(header, line)
      else addSettingsOfLine(pairs, lineText, line, block)
    }
  }
  return pairs
}

function startBlock(header: RegExpExecArray, line: number): OutputBlock {
  const [, className, wordAll, topicOrBroker] = header
  const component = className ? findComponentOfClass(className) : findComponentInName(topicOrBroker)
  return { origin: { scope: `block ${line}`, component }, listsAllSettings: wordAll !== undefined }
}

/** Returns the component for the name of a class without `Config`. A broker's class is `KafkaConfig`. */
function findComponentOfClass(className: string): ConfigComponent | undefined {
  if (className === 'Kafka') return 'broker'
  return /^(Producer|Consumer|AdminClient)$/.test(className) ? findComponentInName(className) : undefined
}

/** Adds the settings of a line in any of the three forms to `pairs`. */
function addSettingsOfLine(pairs: Pair[], lineText: string, line: number, block: OutputBlock): void {
  const describedSetting = DESCRIBED_SETTING.exec(lineText)
  if (describedSetting) {
    const [, key, printedValue, source] = describedSetting
    const isDefault = source === 'DEFAULT_CONFIG' || (block.listsAllSettings && source === '')
    const origin: Origin = isDefault ? { ...block.origin, mayBeDefault: true } : block.origin
    addIfChecked(pairs, key, parseValue(key, printedValue), line, origin)
    return
  }

  const describedTopic = DESCRIBED_TOPIC.exec(lineText)
  if (describedTopic) {
    addTopic(pairs, describedTopic, lineText, line)
    return
  }

  // A line such as `linger.ms = 5` counts only below the header of a known component. Other classes log settings too.
  if (!block.origin.component) return
  const loggedSetting = LOGGED_SETTING.exec(lineText)
  if (!loggedSetting) return
  const [, key, printedValue = ''] = loggedSetting
  // A log lists every setting, whether or not someone has set it.
  addIfChecked(pairs, key, parseValue(key, printedValue), line, { ...block.origin, mayBeDefault: true })
}

function addTopic(pairs: Pair[], describedTopic: RegExpExecArray, lineText: string, line: number): void {
  const [, replicationFactor, settings] = describedTopic
  const origin: Origin = { scope: `topic ${line}`, component: 'topic' }
  addIfChecked(pairs, 'partitions', PARTITION_COUNT.exec(lineText)?.[1], line, origin)
  addIfChecked(pairs, 'replication.factor', replicationFactor, line, origin)
  for (const setting of settings.split(COMMA_BETWEEN_SETTINGS)) {
    const [key, value] = setting.split('=')
    addIfChecked(pairs, key, value, line, origin)
  }
}

function addIfChecked(pairs: Pair[], key: string, value: string | undefined, line: number, origin: Origin): void {
  if (value === undefined) return
  if (isChecked(key) || key === 'partitions') pairs.push({ key, written: key, value, line, format: 'log', ...origin })
}

/** Returns a value as a file would have it, such as `a.B` for `[class a.B]`. Returns undefined if the setting is not set. */
function parseValue(key: string, printedValue: string): string | undefined {
  const value = printedValue.trim().replace(/^\[|\]$|\bclass /g, '')
  if (value === '' || value === 'null') return undefined
  // Kafka prints an ID that is not set as -1, and the default assignors by their classes.
  const isUnsetId = key.endsWith('.id') && value === '-1'
  if (isUnsetId || DEFAULT_ASSIGNORS.test(value)) return undefined
  return value
}
