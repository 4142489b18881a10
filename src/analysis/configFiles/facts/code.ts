// Finds what a user's source code does with Kafka beside its settings, because a review must allow for that.
//
// For example, `consumer.pause(partitions)` changes when a consumer reads, and `new NewTopic("orders", 6, (short) 3)`
// creates a topic with 3 replicas. Each finding is a `FileFact` with its line.
//
// A call in a comment or a string does not count.

import { lineNumberAt, noNote, type Source } from '../pair.ts'
import { constantsIn } from '../syntax/code/constants.ts'
import { type Item, isScript, itemsOf, withoutComments } from '../syntax/code/outline.ts'
import type { Behavior, FileFact } from '../types.ts'
import { QUOTA } from './keys.ts'

/** These match `consumer.assign(`, `consumer.pause(`, `setIdleBetweenPolls` and `AckMode.TIME`, among others. */
const CALLS: readonly { readonly behavior: Behavior; readonly pattern: RegExp }[] = [
  { behavior: 'assign', pattern: /(?<!Object)\.\s*[aA]ssign\s*\(|@TopicPartition\b/ },
  { behavior: 'pause', pattern: /\.\s*([pP]ause|nack)\s*\(/ },
  { behavior: 'idle-between-polls', pattern: /idleBetweenPolls/i },
  { behavior: 'ack-mode', pattern: /AckMode\s*[.(=]\s*(TIME|COUNT)/i },
]
/** Matches `group.id`, `groupId` or `GROUP_INSTANCE_ID_CONFIG`. */
const GROUP_ID = /group[-_.]?(instance[-_.]?)?id(_config)?\b/i
const RANDOM_VALUE = /\$\{random\.|randomUUID|\buuid4\b|\bNewGuid\b/
/** Captures the name in `"producer_byte_rate": 1024`, or a name that is the whole item. */
const LEADING_NAME = /^["']?([\w.]+)(["']|$)/
/** Matches what surrounds the number in `(short) 3`, `3.toShort()` or `Optional.of(3)`. */
const CONVERSION = /\(\s*short\s*\)|\.toShort\b|Optional\.of\b|[()\s]/g

/** The constructor is `NewTopic(name, partitions, replicas)`. */
const POSITION_OF_REPLICAS = 2
/** With this replication factor, a topic gets the default of the cluster. */
const CLUSTER_DEFAULT = -1

/** Returns the facts of a text of source code. */
export function findFactsInCode({ text, options }: Source): FileFact[] {
  // In Python and Ruby, any `#` outside a string starts a comment.
  const hasScriptComments = isScript(text, options.name)
  const { shape } = withoutComments(text, hasScriptComments)
  const facts: FileFact[] = []
  for (const { behavior, pattern } of CALLS) {
    const offset = shape.search(pattern)
    if (offset >= 0) facts.push({ kind: 'behavior', behavior, line: lineNumberAt(shape, offset) })
  }
  const resolveConstants = constantsIn(text)
  for (const item of itemsOf(text, hasScriptComments, noNote)) {
    const fact = findFactInItem(item, resolveConstants)
    if (fact) facts.push(fact)
  }
  return facts
}

/** Returns the fact that one item shows, if any. `resolveConstants` gives the value of an expression such as `REPLICAS`. */
function findFactInItem(
  item: Item,
  resolveConstants: (expression: string) => string | undefined,
): FileFact | undefined {
  const { line } = item
  if (isListenerProperties(item)) return { kind: 'behavior', behavior: 'KafkaListener.properties', line }
  if (isRandomGroupId(item)) return { kind: 'behavior', behavior: 'random.uuid', line }
  const name = LEADING_NAME.exec(item.text)?.[1] ?? ''
  if (QUOTA.test(name)) return { kind: 'quota', line }

  const expression = findReplicasOfNewTopic(item)
  if (expression === undefined) return undefined
  const replicas = Number(resolveConstants(expression) ?? expression)
  if (replicas === CLUSTER_DEFAULT) return undefined
  // An expression that is no number gives NaN. The topic still counts, with an unknown number of replicas.
  return { kind: 'new topic', replicas: replicas || undefined, line }
}

/** Returns whether the item is the argument in `@KafkaListener(properties = …)`. */
function isListenerProperties({ bracket, shape }: Item): boolean {
  if (!bracket?.before.endsWith('@KafkaListener')) return false
  return /^properties\s*=/.test(shape)
}

/** Returns whether the item is a random group ID, as in `groupId = randomUUID()` or `put("group.id", randomUUID())`. */
function isRandomGroupId({ text, shape, bracket, position }: Item): boolean {
  if (!RANDOM_VALUE.test(text)) return false
  const containsOtherItems = /[{,;]/.test(shape)
  // A statement or a map has the text of all items in it. Only the innermost item shows which key gets the value.
  if (containsOtherItems) return false
  // The key is in the same item as its value, or it is the argument before it. A named argument is no key.
  const isSecondArgument = bracket?.sign === '(' && position === 1
  const firstArgument = isSecondArgument ? bracket.items[0].text : ''
  const key = firstArgument.includes('=') ? '' : firstArgument
  return GROUP_ID.test(`${key} ${text}`)
}

/** Returns the item's expression if it is the argument with the replicas of a new topic, and otherwise undefined. */
function findReplicasOfNewTopic({ text, bracket, position }: Item): string | undefined {
  if (bracket?.sign !== '(') return undefined
  // An argument can have a name, as in `replication_factor=3`.
  const [, argumentName, expression] = /^(?:(\w+)\s*=)?(.*)/s.exec(text) ?? []
  const isReplicasArgument = argumentName ? argumentName === 'replication_factor' : position === POSITION_OF_REPLICAS
  const isInConstructor = /\bNewTopic$/.test(bracket.before) && isReplicasArgument
  const isInBuilder = /\.\s*replicas$/.test(bracket.before) && /\bTopicBuilder\b/.test(bracket.owner.shape)
  if (!isInConstructor && !isInBuilder) return undefined
  return expression.replace(CONVERSION, '')
}
