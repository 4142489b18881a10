// The second reading of a short text without any known message.
//
// People quote an error in a sentence, cut it off, or change its letter case. So this reading first looks for the name of an
// error code or for a phrase, whatever stands between the words: "Kafka: leader-not-available" has LEADER_NOT_AVAILABLE.
// Otherwise it gives each keyword its own letter case back, and the usual rules apply.

import { authenticationErrors } from '../clients/authentication.ts'
import { transactionErrors } from '../clients/transactions.ts'
import { type Found, keywordsIn } from '../log/keywords.ts'
import { clientOf, clients, messages } from '../messages.ts'
import { brokerErrors, type LogWording } from './brokerErrors.ts'
import { CONFIG_OR_CODE, messageFor } from './fallbacks.ts'
import { phrases } from './phrases.ts'

/** A longer text is a log or a file, and has its messages in their own words. */
export const MAX_SHORT_TEXT = 4000
/** In another letter case, a shorter keyword, or one that other software prints too, can be ordinary words. */
const MIN_KEYWORD = 14

const STACK_FRAME = /^\s*(?:at \S+ ?\(|File ")/
const OTHER_SYSTEM = /jdbc|sql|redis|mongo|elasticsearch|rabbit|zookeeper|https?:\/\//i

/** An error of Go's package net, and the ports of other services. A lookup can name port 53 of its DNS server. */
const GO_ERROR = /\b(?:dial|read|write) tcp[46]?\b/
const OTHER_PORT = /:(?:22|25|80|443|2181|2379|3306|4222|4317|5432|5672|6379|6443|808[01]|9042|9200|11211|27017)\b/

/** `assumesKafka`: the line is read as if it said that it is about Kafka. */
type Reading = { readonly text: string; readonly keywords: readonly Found[]; readonly assumesKafka?: boolean }

/** `NotLeaderOrFollower: x` gives `not leader or follower x`. */
const wordsOf = (text: string): string =>
  text
    .replace(/([a-z])(?=[A-Z])/g, '$1 ')
    .replace(/[^A-Za-z\d]+/g, ' ')
    .toLowerCase()

const hasCode = (words: string, code: string): boolean => ` ${words} `.includes(` ${wordsOf(code)} `)

const sharedCodes = [...transactionErrors, ...authenticationErrors].flatMap(({ codes = [] }) => codes)

const hasWording = ({ codes, phrase, isExact, options }: LogWording, line: string, words: string): boolean =>
  options?.pattern?.test(line) !== false &&
  (phrase?.test(words) || (!isExact && (codes?.split(' ') ?? []).some((code) => hasCode(words, code))))

function withCaseOfKeywords(line: string): string {
  const lower = line.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
  return messages.reduce((text, { keyword, isGeneric }) => {
    const at = isGeneric || keyword.length < MIN_KEYWORD ? -1 : lower.indexOf(keyword.toLowerCase())
    return at < 0 ? text : text.slice(0, at) + keyword + text.slice(at + keyword.length)
  }, line)
}

/** For each line, its readings in the order in which they are tried. */
export function tolerantReadingsOf(text: string): Reading[][] {
  if (text.length > MAX_SHORT_TEXT || CONFIG_OR_CODE.test(text)) return []
  if (OTHER_SYSTEM.test(text) && !/kafka/i.test(text)) return []
  return text.split('\n').map((line) => {
    if (STACK_FRAME.test(line)) return []
    const words = wordsOf(line)
    const wording = [...brokerErrors, ...phrases].find((each) => hasWording(each, line, words))
    const writers = wording?.client ? [clientOf(wording.client)] : clients
    const candidates = wording ? writers.map((client) => messageFor(client, wording, wording.event)) : []
    const restored = [withCaseOfKeywords(line), ...sharedCodes.filter((code) => hasCode(words, code))].join(' ')
    return [
      { text: line, keywords: [{ index: 0, candidates, rows: [] }] },
      { text: restored, keywords: keywordsIn(restored) },
      ...(GO_ERROR.test(line) && !OTHER_PORT.test(line)
        ? [{ text: `${line} (Kafka)`, keywords: keywordsIn(line), assumesKafka: !/kafka/i.test(text) }]
        : []),
    ]
  })
}
