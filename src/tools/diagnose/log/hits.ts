// Finds the known messages in one line of a log, and tells who wrote them. It runs for each line that has a keyword.
//
// Each known message has a keyword, and often a pattern. keywords.ts has already found the keywords of the line. A message
// is a hit if its pattern matches the text around the keyword, and if that text does not name another client. For example,
// a line with "[Producer clientId=orders]" is from the Java client, so a message of librdkafka with the same words is no hit.

import { causeLines } from '../causeLines.ts'
import { clientOf, clients } from '../messages.ts'
import type { DiagnosisContext, ImpliedValues, KnownMessage, LoggingProcess } from '../types.ts'
import type { Found } from './keywords.ts'
import { processIn } from './writers.ts'

/** A known message in a line. */
export type Hit = {
  readonly message: KnownMessage
  /** What its numbers say about the settings. */
  readonly values: ImpliedValues
  /** The part of the line around the keyword. */
  readonly text: string
  /** Where the keyword starts in the whole line. */
  readonly index: number
  /** The length of the matched words, without spaces. */
  readonly length: number
  /** What a Java client or a server puts before its messages: the whole, the kind of client and its ID. Empty if there is none. */
  readonly prefix: readonly (string | undefined)[]
  /** The length of the wait in ms, if only an earlier line shows it. */
  readonly elapsed?: number
}

/** What the earlier lines of the log have shown. */
type EarlierLines = Omit<DiagnosisContext, 'numbers' | 'text' | 'isOfServer'>

/** A pattern sees this many characters before and after the start of its keyword. */
const CHARS_AROUND_KEYWORD = 400

/** Matches `[Producer clientId=orders`, where it captures `Producer` and `orders`, or a server's prefix such as `[RaftManager`. */
const JAVA_PREFIX =
  /\[(Producer|Consumer|AdminClient) (?:instanceId=[^,]*, )?clientId=([^\],]*)|\[(?:RaftManager|ReplicaFetcher|Controller|\w+ChannelManager|TransactionCoordinator)\b/
/** Matches a word about Kafka, or one of its usual ports such as `:9092`. */
const ABOUT_KAFKA = /kafka|broker|:\d?909\d\b/i
const OTHER_SYSTEM = /jdbc|sql|redis|mongo|elasticsearch|https?:\/\/|schema.?registry/i
/** The errors that follow these words need not have occurred (TransactionMarkerChannelManager.tryAppendToLog). */
const LISTS_ERRORS = 'possible causes include'

/**
 * Returns the messages in a line, at most one for each keyword and client. Each of the `keywords` has its `index` in
 * the line, and as `candidates` the known messages that have it. `chosenClient` is the id of the client that the user
 * has named.
 */
export function hitsIn(
  line: string,
  keywords: readonly Found[],
  earlierLines: EarlierLines,
  chosenClient?: string,
): Hit[] {
  const hits: Hit[] = []
  for (const { index, candidates } of keywords) {
    if (candidates.length === 0) continue
    const text = cutAroundKeyword(line, index)
    if (text.includes(LISTS_ERRORS)) continue
    const prefix = JAVA_PREFIX.exec(text) ?? []
    const hasJavaPrefix = prefix.length > 0
    const clientKind = prefix[1]
    const isOfServer = hasJavaPrefix && clientKind === undefined

    for (const message of candidates) {
      const { pattern, applies } = message
      const lastHit = hits.at(-1)
      const hasHitOfClient = lastHit?.index === index && lastHit.message.client === message.client
      if (hasHitOfClient) continue
      const match = pattern ? pattern.exec(text) : [message.keyword]
      if (!match || !fitsWriter(message, text, hasJavaPrefix, chosenClient)) continue
      const numbers = readCapturedNumbers(match)
      // A message can have a further condition, for example about the release or about the line before.
      if (applies?.({ numbers, text, isOfServer, ...earlierLines }) === false) continue
      const length = lengthWithoutSpaces(match[0])
      hits.push({ message, values: readValues(message, numbers, text), text, index, length, prefix })
    }
  }
  // A fallback is the general meaning of an error, such as that of an error code. It yields to any other message in its
  // line.
  return hits.some(isSpecific) ? hits.filter(isSpecific) : hits
}

function isSpecific({ message }: Hit): boolean {
  return !message.isFallback
}

function cutAroundKeyword(line: string, index: number): string {
  return line.slice(Math.max(index - CHARS_AROUND_KEYWORD, 0), index + CHARS_AROUND_KEYWORD)
}

/** Returns whether the client of a message can have written a text. */
function fitsWriter(message: KnownMessage, text: string, hasJavaPrefix: boolean, chosenClient?: string): boolean {
  const { client, isGeneric } = message
  // The marks of a client are words that only its lines have. A generic message is one that other software prints too.
  const hasMarksOfClient = !isGeneric && !hasJavaPrefix && clientOf(client).marks.test(text)
  if (hasMarksOfClient) return true

  const namedClients = hasJavaPrefix ? ['java'] : findNamedClients(text)
  const namesOnlyOthers = namedClients.length > 0 && !namedClients.includes(client)
  // A server's line can have the name of any client in a member ID.
  if (namesOnlyOthers && message.process !== 'server') return false

  // Other software prints a generic message too, so something must show that this line is about Kafka.
  if (!isGeneric) return true
  return namedClients.length === 1 || client === chosenClient || ABOUT_KAFKA.test(text)
}

/** Returns the ids of the clients that a text names. Words that several clients share count only if it names no single one. */
function findNamedClients(text: string): string[] {
  let named = clients.filter(({ marks }) => marks.test(text))
  if (named.length === 0) named = clients.filter(({ sharedMarks }) => sharedMarks?.test(text))
  return named.map(({ id }) => id)
}

function readCapturedNumbers(match: readonly string[]): number[] {
  const numbers: number[] = []
  for (let group = 1; group < match.length; group++) numbers.push(Number(match[group]))
  return numbers
}

function lengthWithoutSpaces(text: string): number {
  let spaceCount = 0
  for (let index = text.indexOf(' '); index >= 0; index = text.indexOf(' ', index + 1)) spaceCount++
  return text.length - spaceCount
}

/** Returns what the numbers of a message say about the settings. */
function readValues({ values, hasOtherValue }: KnownMessage, numbers: readonly number[], text: string): ImpliedValues {
  // `hasOtherValue` matches the forms of the message in which the number is not the value of the setting.
  if (!values || hasOtherValue?.test(text)) return {}
  const impliedValues = values(...numbers)
  const hasAllNumbers = numbers.length > 0 && numbers.every(Number.isFinite)
  if (hasAllNumbers) return impliedValues
  // A number can be missing, or masked by the person who reports it.
  const knownEntries = Object.entries(impliedValues).filter(([, range]) => Number.isFinite(range.max))
  return Object.fromEntries(knownEntries)
}

/** Returns whether an entry of `causeLines`, the table of lines that name a cause, applies where its keyword was found. */
export function isCauseLine(tableIndex: number, line: string, keywordIndex: number): boolean {
  const { pattern, isGeneric } = causeLines[tableIndex]
  const text = cutAroundKeyword(line, keywordIndex)
  if (pattern && !pattern.test(text)) return false
  const isAboutOtherSystem = isGeneric && OTHER_SYSTEM.test(text) && !ABOUT_KAFKA.test(text)
  return !isAboutOtherSystem
}

/** Captures `FETCH` in `in-flight FETCH request`, or else `Produce` in `ProduceRequest`. */
const REQUEST_TYPE =
  /in-flight ([A-Z_]{4,30}) request|\b(Produce|Fetch|Metadata|Heartbeat|JoinGroup|SyncGroup|OffsetCommit|OffsetFetch|ListOffsets|FindCoordinator|ApiVersions?)(?:Request|\(key|: | to node)/

/** Returns the type of the request that a line names, such as `Produce`. */
export function requestOf({ text }: Hit): string | undefined {
  const match = REQUEST_TYPE.exec(text)
  return match?.[1] ?? match?.[2]
}

/** Matches `clientId=a`, `"clientId":"a"`, `client_id=a`, `|rdkafka#producer-1|`, or the prefix of a broker's own client. */
const CLIENT_NAME =
  /client(?:Id|_id)(?:=|": ?")[^\s\],"]*|\|[^|\s]+#(?:producer|consumer)-\d+\||\[(?:ReplicaFetcher|RaftManager|Controller|\w+ChannelManager) [^\]]*/

/** Returns the words by which a line names the client that wrote it, or an empty string. */
export function clientNameOf({ text }: Hit): string {
  return CLIENT_NAME.exec(text)?.[0] ?? ''
}

/** Returns the kind of process that wrote a hit, if anything shows it. `recordRole` is that of the logger's whole record. */
export function roleOf(
  { message, text, index }: Hit,
  recordRole: LoggingProcess | undefined,
): LoggingProcess | undefined {
  // `message.process` is the kind of process that usually logs a message, and `source` is the Java class that does.
  // Clients share only the class Selector with the servers, so any other message of a server is certainly from one.
  if (message.process === 'server' && message.source !== 'Selector') return 'server'

  // A prefix or a logger's name before the keyword is the best evidence, and one after it is the weakest.
  const isJava = message.client === 'java'
  const keywordIndex = Math.min(index, CHARS_AROUND_KEYWORD)
  let role = processIn(text.slice(0, keywordIndex), keywordIndex)
  if (isJava) role ??= recordRole
  role ??= processIn(text)
  // Servers are written in Java, so the message of another client is not from one.
  if (role && (isJava || role !== 'server')) return role

  // Nothing names the process. A line with `[Worker ` is from Kafka Connect, which counts as a server.
  if (message.process === 'server' || text.includes('[Worker ')) return 'server'
  return message.isOfAnyProcess ? undefined : message.process
}

/** Matches the role in a topic, a host or a client ID such as `orders-consumer`, which says nothing about the kind of client. */
const NAME_WITH_ROLE = /(?<=[_-])(?:consumer|producer)|(?:consumer|producer)(?=[_-][a-z])/gi
/** Matches `consuming`, `GroupCoordinator` or `kafka reader`. */
const CONSUMER_WORDS = /consum(?:er|ing)|(?:group ?|client\/|=|kafka\.)coordinator|kafka reader/i

/** Returns the kind of client that the words of a line suggest. It is a guess, because a broker's line has such words too. */
export function guessedRoleOf({ text }: Hit): LoggingProcess | undefined {
  const words = text.replace(NAME_WITH_ROLE, '')
  const suggestsConsumer = CONSUMER_WORDS.test(words)
  const suggestsProducer = /produce/i.test(words)
  if (suggestsConsumer === suggestsProducer) return undefined
  return suggestsConsumer ? 'consumer' : 'producer'
}
