// Finds the messages in a line, and the clients that can have written it.

import { causeLines } from '../causeLines.ts'
import { clientOf, clients } from '../messages.ts'
import type { DiagnosisContext, ImpliedValues, KnownMessage, LoggingProcess } from '../types.ts'
import type { Found } from './keywords.ts'
import { processIn } from './writers.ts'

/** `text` is the line around the keyword, which starts at `index` of the line. `length` is that of the matched words, without spaces. */
export type Hit = {
  readonly message: KnownMessage
  readonly values: ImpliedValues
  readonly text: string
  readonly index: number
  readonly length: number
  /** What a Java client or a server puts before its messages: the whole, the kind of client and its ID. */
  readonly prefix: readonly (string | undefined)[]
}

/** A pattern sees this many characters before and after its keyword. */
const AROUND = 400
const around = (line: string, index: number): string => line.slice(Math.max(index - AROUND, 0), index + AROUND)

const PREFIX =
  /\[(Producer|Consumer|AdminClient) (?:instanceId=[^,]*, )?clientId=([^\],]*)|\[(?:RaftManager|ReplicaFetcher|Controller|\w+ChannelManager|TransactionCoordinator)\b/
const ABOUT_KAFKA = /kafka|broker|:\d?909\d\b/i

/** The ids of the clients that a text names. Words that several clients share count only if it names no single one. */
function clientsNamedIn(text: string): string[] {
  const named = clients.filter(({ marks }) => marks.test(text))
  return (named.length > 0 ? named : clients.filter(({ sharedMarks }) => sharedMarks?.test(text))).map(({ id }) => id)
}

function fitsWriter(
  { client, isGeneric, process }: KnownMessage,
  text: string,
  isJava: boolean,
  chosen?: string,
): boolean {
  if (!isGeneric && !isJava && clientOf(client).marks.test(text)) return true
  const named = isJava ? ['java'] : clientsNamedIn(text)
  // A server's line can have the name of any client in a member ID.
  if (named.length > 0 && !named.includes(client) && process !== 'server') return false
  return !isGeneric || named.length === 1 || client === chosen || ABOUT_KAFKA.test(text)
}

/** The errors that follow it need not have occurred (TransactionMarkerChannelManager.tryAppendToLog). */
const LISTS_ERRORS = 'possible causes include'

/** `chosen` is the id of the client that the user has named. */
export function hitsIn(
  line: string,
  keywords: readonly Found[],
  log: Pick<DiagnosisContext, 'isSince' | 'isBefore' | 'followsTimeout' | 'followsOwnClose' | 'followsServer'>,
  chosen?: string,
): Hit[] {
  const hits: Hit[] = []
  for (const { index, candidates } of keywords) {
    if (candidates.length === 0) continue
    const text = around(line, index)
    if (text.includes(LISTS_ERRORS)) continue
    const prefix = PREFIX.exec(text) ?? []
    const isOfServer = prefix[0] !== undefined && prefix[1] === undefined
    for (const message of candidates) {
      const { client, pattern, applies } = message
      if (hits.at(-1)?.index === index && hits.at(-1)?.message.client === client) continue
      const match = pattern ? pattern.exec(text) : [message.keyword]
      if (!match || !fitsWriter(message, text, prefix.length > 0, chosen)) continue
      const numbers: number[] = []
      for (let n = 1; n < match.length; n++) numbers.push(Number(match[n]))
      if (applies?.({ numbers, text, isOfServer, ...log }) === false) continue
      const length = lengthWithoutSpaces(match[0])
      hits.push({ message, values: valuesOf(message, numbers, text), text, index, length, prefix })
    }
  }
  return hits.some(({ message }) => !message.isFallback) ? hits.filter(({ message }) => !message.isFallback) : hits
}

function lengthWithoutSpaces(text: string): number {
  let { length } = text
  for (let n = text.indexOf(' '); n >= 0; n = text.indexOf(' ', n + 1)) length--
  return length
}

const OTHER_SYSTEM = /jdbc|sql|redis|mongo|elasticsearch|https?:\/\/|schema.?registry/i

/** Whether a row of `causeLines` applies at the place of one of its keywords. */
export function isCauseLine(row: number, line: string, index: number): boolean {
  const { pattern, isGeneric } = causeLines[row]
  const text = around(line, index)
  return pattern?.test(text) !== false && !(isGeneric && OTHER_SYSTEM.test(text) && !ABOUT_KAFKA.test(text))
}

/** A number can be missing, or masked by the person who reports it. */
function valuesOf({ values, hasOtherValue }: KnownMessage, numbers: readonly number[], text: string): ImpliedValues {
  if (!values || hasOtherValue?.test(text)) return {}
  const all = values(...numbers)
  if (numbers.length > 0 && numbers.every(Number.isFinite)) return all
  return Object.fromEntries(Object.entries(all).filter(([, { max }]) => Number.isFinite(max)))
}

const REQUEST_TYPE =
  /in-flight ([A-Z_]{4,30}) request|\b(Produce|Fetch|Metadata|Heartbeat|JoinGroup|SyncGroup|OffsetCommit|OffsetFetch|ListOffsets|FindCoordinator|ApiVersions?)(?:Request|\(key|: | to node)/

export const requestOf = ({ text }: Hit): string | undefined => REQUEST_TYPE.exec(text)?.slice(1).find(Boolean)

/** `clientId=a`, `"clientId":"a"`, `client_id=a`, `|rdkafka#producer-1|`, or the prefix of a broker's own client. */
const CLIENT_NAME =
  /client(?:Id|_id)(?:=|": ?")[^\s\],"]*|\|[^|\s]+#(?:producer|consumer)-\d+\||\[(?:ReplicaFetcher|RaftManager|Controller|\w+ChannelManager) [^\]]*/

/** Returns the words by which a line names the client that wrote it, or an empty string. */
export const clientNameOf = ({ text }: Hit): string => CLIENT_NAME.exec(text)?.[0] ?? ''

/** A topic, a host or a client ID such as `orders-consumer` says nothing about the kind of client. */
const NAME_WITH_ROLE = /(?<=[_-])(?:consumer|producer)|(?:consumer|producer)(?=[_-][a-z])/gi

/** The kind of process, if the line or the record that it belongs to shows it. */
export function roleOf(
  { message, text, index }: Hit,
  ofRecord: LoggingProcess | undefined,
): LoggingProcess | undefined {
  const isJava = message.client === 'java'
  const at = Math.min(index, AROUND)
  const own = processIn(text.slice(0, at), at) ?? (isJava ? ofRecord : undefined) ?? processIn(text)
  // Of the messages of servers, a client logs only those of the network layer.
  if (message.process === 'server' && message.source !== 'Selector') return 'server'
  if (own && (own !== 'server' || isJava)) return own
  if (message.process === 'server' || text.includes('[Worker ')) return 'server'
  return message.isOfAnyProcess ? undefined : message.process
}

/** The kind of client that the words of a line suggest. A broker's line about a Produce request has such words too. */
export function guessedRoleOf({ text }: Hit): LoggingProcess | undefined {
  const words = text.replace(NAME_WITH_ROLE, '')
  const isConsumer = /consum(?:er|ing)|(?:group ?|client\/|=|kafka\.)coordinator|kafka reader/i.test(words)
  const isProducer = /produce/i.test(words)
  if (isConsumer === isProducer) return undefined
  return isConsumer ? 'consumer' : 'producer'
}
