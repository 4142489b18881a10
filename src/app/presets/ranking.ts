// Orders search entries by how well they match typed words or a pasted log line.

import { memoize } from '../../base/core/memoize.ts'

export type Searchable = {
  readonly title: string
  readonly heading: string
  readonly description: string
  /** Exception names, log messages and other terms that the entry is about. */
  readonly keywords: readonly string[]
  /** The settings that change its result, the most important one first. */
  readonly inputs: readonly string[]
  /** Texts that count least, such as variant names. */
  readonly mentions: readonly string[]
}

/**
 * Returns the matches, best first. These are the entries with every word that is not vague. If there are none, the query
 * is read as a pasted message. If that finds nothing either, the entries with most of its words are the nearest.
 */
export function rank<Entry extends Searchable>(entries: readonly Entry[], query: string): readonly Entry[] {
  const terms = termsIn(query)
  const typed = best(entries, (entry) => typedScore(entry, terms) * queryFactor(entry, query.trim()))
  if (typed.length > 0) return withHitsOfParts(entries, terms, typed)
  const pasted = new Set([...wordsIn(query), ...terms])
  const isMessage = !terms.every((term) => term.includes('.'))
  const messages = isMessage ? best(entries, (entry) => pastedScore(entry, pasted)) : []
  return withHitsOfParts(entries, terms, messages.length > 0 ? messages : nearest(entries, terms))
}

/** A word is rare if at most this many entries are good matches for it. */
const MAX_RARE_HITS = 3

/** A query with more words was pasted, not typed. */
const MAX_TYPED_TERMS = 12

/**
 * More words must not remove the best hit. So the best hit for each start of the query stays among the matches, and so
 * does that for a rare word. The latter comes first if the other matches lack the word: in "NAT drops idle connections
 * after 350 s", the word NAT says the most.
 */
function withHitsOfParts<Entry extends Searchable>(
  entries: readonly Entry[],
  terms: readonly string[],
  matches: readonly Entry[],
): readonly Entry[] {
  if (terms.length > MAX_TYPED_TERMS) return matches
  const hitsOf = (part: readonly string[]): Entry[] => best(entries, (entry) => typedScore(entry, part))
  const rare = (matches.length > 0 ? terms : terms.slice(0, 1))
    .filter((term) => !VAGUE.test(term) && /^[a-z]{2}/.test(term))
    .flatMap((term) => {
      const hits = hitsOf([term])
      return hits.length > 0 && hits.length <= MAX_RARE_HITS && isAbout(hits[0], term) ? { term, hit: hits[0] } : []
    })
  const hits = rare.map(({ hit }) => hit)
  if (matches.length === 0) return hits
  const found = (entry: Entry): number => terms.filter((term) => typedScore(entry, [term]) > 0).length
  const first = rare.filter(({ term, hit }) => !isAbout(matches[0], term) && 2 * found(hit) > terms.length)
  const ofStarts = terms.flatMap((_, n) => (n > 0 ? hitsOf(terms.slice(0, n)).slice(0, 1) : []))
  return [...new Set([...first.map(({ hit }) => hit), ...matches, ...hits, ...ofStarts.reverse()])]
}

/** Whether the title, the heading or a keyword has the whole word. */
const isAbout = (entry: Searchable, term: string): boolean =>
  fieldsOf(entry).some(({ weight, text }) => weight >= 8 && fit(text, term) === 1)

/** What people call the things that the scenarios are about. */
const synonyms: readonly (readonly [typed: RegExp, meant: readonly string[]])[] = [
  [/^(outage|downtime|offline|dead|dies|died|killed)s?$/, ['unreachable', 'crash', 'down']],
  [/^(wan|regions?|datacenters?|dc|zones?|az|rtt|ping|distant|remote)$/, ['latency']],
  [/^(gc|freezes?|frozen|hangs?|hung|stuck)$/, ['pause', 'respond']],
  [/^(lag|lagging|backlog|behind)$/, ['lag', 'batches']],
  [/^(storms?|loops?|constantly|forever|always|keeps?)$/, ['endless', 'again']],
  [/^(flapping|failover)$/, ['election', 'leader']],
  [/^(firewall|blackhole)$/, ['drops']],
]

const VAGUE = /^(all|time|times|with|when|after|and|or|of|in|on|to|it|not|for|i|we|our|what|too|very)$/

/** The entries that have more than half of the words, or a word that means the same. A rare word counts more. */
function nearest<Entry extends Searchable>(entries: readonly Entry[], all: readonly string[]): readonly Entry[] {
  // A pasted configuration can have keys that no scenario is about.
  const isUnknownKey = (term: string): boolean =>
    term.includes('.') && !entries.some((entry) => typedScore(entry, [term]))
  const terms = all.filter((term) => !VAGUE.test(term) && !isUnknownKey(term))
  const scores = terms.map((term) => {
    const meant = [term, ...synonyms.flatMap(([typed, words]) => (typed.test(term) ? words : []))]
    return entries.map((entry) => Math.max(...meant.map((word) => typedScore(entry, [word]))))
  })
  const weights = scores.map((ofTerm) => Math.log(1 + entries.length / Math.max(ofTerm.filter(Boolean).length, 1)))
  return best(entries, (entry) => {
    const own = scores.map((ofTerm) => ofTerm[entries.indexOf(entry)])
    const found = own.filter(Boolean).length
    return 2 * found > terms.length ? found * sum(own.map((score, n) => score * weights[n])) : 0
  })
}

/** Prefers the very title. For `key=value`, prefers a title or keyword with that value, then an entry that has the key as an input. */
function queryFactor({ title, keywords, inputs }: Searchable, query: string): number {
  if (title.toLowerCase() === query.toLowerCase()) return 2
  if (!query.includes('=')) return 1
  if (title.includes(query) || keywords.includes(query)) return 3
  return inputs.includes(termsIn(query)[0]) ? 1.5 : 1
}

/** Matches are shown in groups, so a much weaker one would push good ones down. */
const MIN_SHARE_OF_BEST = 0.4

function best<Entry>(entries: readonly Entry[], scoreOf: (entry: Entry) => number): Entry[] {
  const scored = entries.map((entry) => ({ entry, score: scoreOf(entry) })).sort((a, b) => b.score - a.score)
  return scored.filter(({ score }) => score > scored[0].score * MIN_SHARE_OF_BEST).map(({ entry }) => entry)
}

const FILLER = /^(a|an|the|my|is|are|do|does|why|how)$/

/** Words and whole setting keys. Java packages and the value in `linger.ms=5` are dropped. */
function termsIn(text: string): readonly string[] {
  const terms =
    text
      .toLowerCase()
      .replace(/\b(?:org|java|net)\.(?:\w+\.)+|=\s*\S*/g, ' ')
      .match(/\w+(?:\.\w+)*/g) ?? []
  const meaningful = terms.filter((term) => !FILLER.test(term))
  return meaningful.length > 0 ? meaningful : terms
}

const fieldsOf = memoize((entry: Searchable) => {
  const field = (weight: number, texts: readonly string[]) => ({
    weight,
    text: ` ${texts.map((text) => termsIn(text).join(' ')).join(' | ')} `,
  })
  return [
    field(10, [entry.title]),
    field(8, [entry.heading, ...entry.keywords]),
    field(8, entry.inputs.slice(0, 1)),
    field(6, entry.inputs),
    field(5, [entry.description]),
    field(3, entry.mentions),
  ]
})

/**
 * Returns 0 unless the entry has every term that is not vague. Otherwise, "consumers rebalance all the time" would find
 * only the entries that happen to have "all" and "time". The terms count again if they occur as a phrase, and most as a
 * whole title or keyword.
 */
function typedScore(entry: Searchable, terms: readonly string[]): number {
  const fields = fieldsOf(entry)
  const scoreOf = (term: string): number => combine(fields.map(({ weight, text }) => weight * fit(text, term)))
  const scores = terms.map(scoreOf)
  const lacksTerm = terms.some((term, index) => scores[index] === 0 && !VAGUE.test(term))
  if (lacksTerm || sum(scores) === 0) return 0
  const phrase = terms.join(' ')
  const isKeyword =
    terms.length > 1 &&
    !/\d/.test(phrase) &&
    [entry.title, ...entry.keywords].some((keyword) => termsIn(keyword).join(' ') === phrase)
  return sum(scores) / terms.length + scoreOf(phrase) * (isKeyword ? 1.75 : 1)
}

/** A whole term fits best. `retries` is only a weak match for `tcp_syn_retries`. */
function fit(text: string, term: string): number {
  if (text.includes(` ${term} `)) return 1
  if (text.includes(` ${term.replace(/([a-z]{4})s$/, '$1')}`)) return 0.7
  return text.includes(term) ? 0.3 : 0
}

/** A code such as NOT_ENOUGH_REPLICAS says more than the general message around it. */
const ERROR_CODE = /^[A-Z_]+$/

/** An error code or the longest known message decides. The exception's name and settings in the line break ties. */
function pastedScore({ keywords, inputs }: Searchable, pasted: ReadonlySet<string>): number {
  // A log line often has an exception's name or its message alone, and never the errno.
  const parts = new Set(keywords.flatMap((keyword) => keyword.replace(/ \(E[A-Z]+\)/, '').split(/(?<=Exception): /)))
  const scores = [
    ...[...parts].map((part) => lettersMatched(part, pasted) * (ERROR_CODE.test(part) ? 5 : 1)),
    ...inputs.filter((key) => /[._]/.test(key) && pasted.has(key)).map((key) => key.length),
  ]
  return combine(scores)
}

/** The wording of a message varies between releases, so some of its words may be missing. */
const MIN_SHARE = 0.7
/** A single common word is no match, but the name of an exception is. */
const MIN_LETTERS = 12

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/[a-z_]{2,}/g) ?? []

function lettersMatched(message: string, pasted: ReadonlySet<string>): number {
  const words = wordsIn(message)
  const letters = words.filter((word) => pasted.has(word)).join('').length
  const share = letters / words.join('').length
  return letters >= MIN_LETTERS && share >= MIN_SHARE ? letters * share : 0
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)

/** The best score counts, and the others add a little. */
const combine = (scores: readonly number[]): number => Math.max(0, ...scores) + sum(scores) / 10
