// The sentences in which a result is stated. Each lab has a table of them, in its wordings.ts.
//
// A reading is plain data, because it crosses from a worker to the page and is kept for each trial. So it only names an
// entry of the table. The entry has whole sentences, with slots for amounts and names:
//
//   clause   say`the client waits ${amount} for metadata`
//   pair     say`the client waits ${a.amount} for metadata ${a.variant}, and ${b.amount} ${b.variant}`
//
// They start with a small letter and have no period, so that they can also follow "If the leader stops, ".

/** The words that a headline shows in the color of one result: its amount, or words such as `waits forever`. */
export type Highlight = {
  readonly text: string
  readonly isAmount: boolean
  /** Whether it is about the second variant of a pair. */
  readonly isOfSecond: boolean
}

export type ResultWords = readonly (string | Highlight)[]

/** What a sentence can insert about one reading. */
export type Slots = {
  /** `20 s`, `3 elections`, `no records`. In the second half of a pair, a count does not repeat its noun. */
  readonly amount: Highlight
  /** A count as a frequency: `twice`, `3 times`. */
  readonly times: Highlight
  /** The reading's `name` and `detail`, or else empty. */
  readonly name: string
  readonly detail: string
  /** Highlights words that stand in place of an amount. */
  mark(text: string): Highlight
}

/** `variant` is how a sentence refers to the variant: `with Kafka 2.6`, `in “Prod, EU”`. */
export type PairSlots = Slots & { readonly variant: string }

type Clause = (slots: Slots) => ResultWords
type PairClause = (a: PairSlots, b: PairSlots) => ResultWords

/** The sentences for one way in which a measure can turn out. Two variants without a pair get their clauses side by side. */
export type Wording = {
  /** About one variant. */
  readonly clause: Clause
  /** Replaces `clause` if the value is 0. */
  readonly clauseIfZero?: Clause
  /** Replaces `clause` for a count that keeps growing. By default, its amount is `more and more`. */
  readonly clauseIfGrowing?: string
  /** A few words that stand alone, in a lane or a card: `3.4 s without a leader`. The default is the amount. */
  readonly figure?: Clause
  /** About two variants that both have this wording. */
  readonly pair?: PairClause
  /** About this variant, and a second one in which the value is 0. */
  readonly pairWithZero?: PairClause
  /** About this variant, and a second one with another wording, by the id of that. */
  readonly pairWith?: { readonly [id: string]: PairClause }
  /** A `name` that fits both readings of a pair if their own differ. Without it, such readings share no sentence. */
  readonly commonName?: string
}

/** By id. */
export type Wordings = { readonly [id: string]: Wording }

/** Returns the text and the slots of a template as words. Each highlight stays a piece of its own. */
export function say(texts: TemplateStringsArray, ...slots: readonly (string | Highlight)[]): ResultWords {
  const words: (string | Highlight)[] = []
  let plain = texts[0]
  for (const [index, slot] of slots.entries()) {
    if (typeof slot === 'string') {
      plain += slot
    } else {
      words.push(plain, slot)
      plain = ''
    }
    plain += texts[index + 1]
  }
  return [...words, plain].filter((piece) => piece !== '')
}

/** Returns words without their highlights. */
export const joinWords = (words: readonly (string | { readonly text: string })[]): string =>
  words.map((piece) => (typeof piece === 'string' ? piece : piece.text)).join('')

/** Returns the wording of a result that has no amount, and whose clause is short enough to be its figure too. */
export const shortWording = (clause: Clause, pairWith: Wording['pairWith'] = {}): Wording => ({
  clause,
  figure: (slots) => [joinWords(clause(slots))],
  pairWith,
})
