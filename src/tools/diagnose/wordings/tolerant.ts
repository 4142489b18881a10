// Reads a short text a second time, more tolerantly, if no known message was found in it.
//
// People quote an error in a sentence, cut it off, or change its letter case. So each line gets up to three readings:
//
// 1. It has the name of an error code or a known phrase, whatever stands between the words. For example,
//    "Kafka: leader-not-available" has LEADER_NOT_AVAILABLE.
// 2. Each keyword, which is a fixed part of a known message, gets its own letter case back, and the usual rules apply.
// 3. A network error of Go, such as "dial tcp 10.0.0.7:9000: i/o timeout", is taken to be about Kafka.

import { authenticationErrors } from '../clients/authentication.ts'
import { transactionErrors } from '../clients/transactions.ts'
import { type Found, keywordsIn } from '../log/keywords.ts'
import { clientOf, clients, messages } from '../messages.ts'
import { brokerErrors, type LogWording } from './brokerErrors.ts'
import { buildFallback, CONFIG_OR_CODE } from './fallbacks.ts'
import { phrases } from './phrases.ts'

/** A longer text is a log or a file, and has its messages in their own words. */
export const MAX_SHORT_TEXT = 4000
/** In another letter case, a shorter keyword can be ordinary words. */
const MIN_KEYWORD_LENGTH = 14

/** Matches Java's `at Orders.send(` or Python's `File "`. */
const STACK_FRAME = /^\s*(?:at \S+ ?\(|File ")/
const OTHER_SYSTEM = /jdbc|sql|redis|mongo|elasticsearch|rabbit|zookeeper|https?:\/\//i

/** Matches an error of Go's package net, such as `dial tcp`. */
const GO_NETWORK_ERROR = /\b(?:dial|read|write) tcp[46]?\b/
/** Matches the ports of other services. Port 53 is left out, because a lookup can name its DNS server. */
const PORT_OF_OTHER_SERVICE =
  /:(?:22|25|80|443|2181|2379|3306|4222|4317|5432|5672|6379|6443|808[01]|9042|9200|11211|27017)\b/

/** These errors have messages of their own, and so have no wording in `brokerErrors`. */
const codesWithOwnMessages = [...transactionErrors, ...authenticationErrors].flatMap(({ codes = [] }) => codes)

/** A line, with the places at which known messages should be tried. */
type Reading = {
  readonly text: string
  readonly keywords: readonly Found[]
  /** The line is read as if it said that it is about Kafka, although the text does not. */
  readonly assumesKafka?: boolean
}

/** Returns the readings of each line, in the order in which they are tried. */
export function tolerantReadingsOf(text: string): Reading[][] {
  if (text.length > MAX_SHORT_TEXT || CONFIG_OR_CODE.test(text)) return []
  const mentionsKafka = /kafka/i.test(text)
  if (OTHER_SYSTEM.test(text) && !mentionsKafka) return []
  return text.split('\n').map((line) => listReadings(line, mentionsKafka))
}

function listReadings(line: string, textMentionsKafka: boolean): Reading[] {
  if (STACK_FRAME.test(line)) return []
  const plainWords = toPlainWords(line)
  const readings = [readByWording(line, plainWords), readWithRestoredKeywords(line, plainWords)]
  if (GO_NETWORK_ERROR.test(line) && !PORT_OF_OTHER_SERVICE.test(line)) {
    readings.push({ text: `${line} (Kafka)`, keywords: keywordsIn(line), assumesKafka: !textMentionsKafka })
  }
  return readings
}

/** Returns the line with the messages for the first error whose code or phrase it has, one for each possible client. */
function readByWording(line: string, plainWords: string): Reading {
  const wording = [...brokerErrors, ...phrases].find((candidate) => hasWording(candidate, line, plainWords))
  const possibleClients = wording?.client ? [clientOf(wording.client)] : clients
  const candidates = wording ? possibleClients.map((client) => buildFallback(client, wording, wording.event)) : []
  // No real keyword was found, so this makes up one at the start of the line, with the messages to try there.
  return { text: line, keywords: [{ index: 0, candidates, rows: [] }] }
}

function hasWording({ codes, phrase, isExact, options }: LogWording, line: string, plainWords: string): boolean {
  if (options?.pattern && !options.pattern.test(line)) return false
  if (phrase?.test(plainWords)) return true
  // An exact code counts only as Kafka spells it, because its words are not Kafka's alone.
  if (isExact || codes === undefined) return false
  return codes.split(' ').some((code) => hasCode(plainWords, code))
}

/** Returns the line with its keywords in their own letter case, followed by the codes that it has in another form. */
function readWithRestoredKeywords(line: string, plainWords: string): Reading {
  const codes = codesWithOwnMessages.filter((code) => hasCode(plainWords, code))
  const text = [restoreCaseOfKeywords(line), ...codes].join(' ')
  return { text, keywords: keywordsIn(text) }
}

function restoreCaseOfKeywords(line: string): string {
  // Only ASCII letters are changed, so that each index stays the same.
  const lowerCaseLine = line.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
  let restored = line
  for (const { keyword, isGeneric } of messages) {
    // Other software prints a generic keyword too.
    if (isGeneric || keyword.length < MIN_KEYWORD_LENGTH) continue
    const index = lowerCaseLine.indexOf(keyword.toLowerCase())
    if (index >= 0) restored = restored.slice(0, index) + keyword + restored.slice(index + keyword.length)
  }
  return restored
}

const hasCode = (plainWords: string, code: string): boolean => ` ${plainWords} `.includes(` ${toPlainWords(code)} `)

/** Returns `not leader or follower x` for `NotLeaderOrFollower: x`. */
function toPlainWords(text: string): string {
  const withSplitNames = text.replace(/([a-z])(?=[A-Z])/g, '$1 ')
  return withSplitNames.replace(/[^A-Za-z\d]+/g, ' ').toLowerCase()
}
