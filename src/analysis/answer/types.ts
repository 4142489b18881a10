// The answer to a scenario, as plain data (README.md). The library ships these types, so this file has no imports, and
// later releases only add fields.

export type Answer = {
  /** `comparison` has today and the user's options. `edit` has Before and After. `run` has the variants of anything else. */
  readonly kind: 'comparison' | 'edit' | 'run'
  /** The others are compared with the first. */
  readonly columns: readonly AnswerColumn[]
  /** What the columns differ in. A `run` has none. */
  readonly values: readonly AnswerValue[]
  /** The user's own situation comes first. */
  readonly situations: readonly AnswerSituation[]
  /** The gain and the cost of each column after the first. A `run` has none. */
  readonly verdicts: readonly AnswerVerdict[]
  /** Says how many runs the figures come from. */
  readonly caption: string
  /** Sentences that belong below the table, such as about a value that follows from a change. */
  readonly remarks: readonly string[]
  /** The written text of each changed setting. */
  readonly settings: readonly { readonly key: string; readonly text: string }[]
  /** The values that the answer depends on, even if they are defaults: `acks=all`. */
  readonly facts: readonly string[]
  /** What the headline says. A comparison has none. */
  readonly lead?: AnswerLead
  /** For an edited example: the comparison of one variant before and after the edits. */
  readonly edit?: Answer
}

/** One measure in the run that is drawn. */
export type AnswerLead = {
  /** The id of the measure. */
  readonly measure: string
  /** One for each compared variant that has the measure. */
  readonly results: readonly AnswerResult[]
  /** The scenario has no other variants than the compared ones. */
  readonly areAll: boolean
  /** For a count that keeps growing: the length of the run, such as `10 s`. */
  readonly period?: string | undefined
  /** Says why the run has no result that can be stated. `results` is then empty. */
  readonly doubt?: HeadlineWords
}

export type AnswerResult = {
  readonly variant: number
  /** How a sentence refers to the variant: `with Kafka 2.6`. It is empty if no other one is compared. */
  readonly phrase: string
  /** The id of the lab's templates. The next fields are what those can insert. */
  readonly wording: string
  /** A count, or a time in ms. */
  readonly value: number
  readonly occurs: boolean
  /** `3 elections`, `20 s`. */
  readonly amount: string
  readonly count?: { readonly noun: string; readonly text: string } | undefined
  readonly name?: string | undefined
  readonly detail?: string | undefined
  readonly tone: AnswerTone
}

/** The color of a result: what ended the wait, or whether the outcome is good. */
export type AnswerTone = 'kernel' | 'setting' | 'good' | 'bad' | 'plain'

/** A sentence without its period. The objects are the highlighted results. */
export type HeadlineWords = readonly (string | { readonly text: string; readonly tone: AnswerTone })[]

/** `variant` is an index among the scenario's variants. In an edit, it is 0 for Before and 1 for After. */
export type AnswerColumn = { readonly variant: number; readonly name: string }

/** `key` is that of a setting, or else a label. `texts` has the value of each column. */
export type AnswerValue = { readonly key: string; readonly isSetting: boolean; readonly texts: readonly string[] }

/**
 * - `shown`: it has a row. That is so for the user's own situation, for a difference, and for an undecided one.
 * - `shared`: it has the same lines as the situation `sharedWith`, and shares that row.
 * - `minor`: it has a difference that other rows show too, or show better. It is folded.
 * - `same`: it has no difference. It is folded.
 * - `not tested`: its runs are too large. `testing`: they are under way. Neither has lines.
 */
export type SituationStatus = 'shown' | 'shared' | 'minor' | 'same' | 'not tested' | 'testing'

export type AnswerSituation = {
  /** `own` for the user's faults, `no-fault`, or the id of an entry of the lab's catalog. */
  readonly id: string
  /** `If the leader is killed`. */
  readonly label: string
  readonly status: SituationStatus
  readonly sharedWith?: string
  /** It has no difference, because work fails or is lost in all columns alike. */
  readonly failsAlike?: true
  /** The number of runs of each column. */
  readonly runs: number
  readonly lines: readonly AnswerLine[]
}

/** One measure in one situation. */
export type AnswerLine = {
  /** The id of the measure. */
  readonly measure: string
  readonly name: string
  /** It is one of the other measures of the user's own situation, which are shown on request. */
  readonly isFolded: boolean
  /** One for each column. */
  readonly cells: readonly AnswerCell[]
}

/** `undecided`: the runs differ widely from those of the first column, but that may be chance. */
export type CellMark = 'better' | 'worse' | 'undecided'

export type AnswerCell = {
  /** The typical run: `31 s`, `12 in 9 of 50 runs`, `fails after 60 s`, `never ends`. It is `–` if the measure does not apply. */
  readonly text: string
  /** What the typical run hides: `up to 31 s`. */
  readonly note?: string
  /** `30 to 31 s`. */
  readonly range?: string
  readonly mark?: CellMark
  /** The mark is about work that is lost or fails, or about a wait that never ends. */
  readonly isSerious?: true
  /** The mark is serious, or about more than twice the amount. */
  readonly isLarge?: true
  /** The index of the run that shows this cell beside that of the first column best. */
  readonly run?: number
  /** Counts, or times in ms. They are 0 where the measure does not occur. `median` is absent if the odds are not known. */
  readonly min?: number
  readonly median?: number
  readonly max?: number
}

export type AnswerVerdict = {
  /** The position of the option among the columns. */
  readonly column: number
  /** A clause that says why the option is not tested. It then has neither a gain nor a cost. */
  readonly doubt?: string
  readonly gain?: AnswerSide
  readonly cost?: AnswerSide
  /** If the user's own situation has no difference: the sentences that say what decides it. */
  readonly whyNoDifference?: string
  /** Only for advice, which lacks the texts of the settings below the table: the costs that those texts state. */
  readonly statedCosts?: readonly string[]
}

/** A gain or a cost. */
export type AnswerSide =
  | MeasuredSide
  /** No line has it, so the text of a changed setting states it. `isSimulated` says whether runs could have shown it. */
  | { readonly kind: 'stated'; readonly text: string; readonly isSimulated: boolean }
  | { readonly kind: 'none' }
  | { readonly kind: 'testing' }

/** A line of the table. */
export type MeasuredSide = {
  readonly kind: 'measured'
  /** The ids of its situation and of its measure. */
  readonly situation: string
  readonly measure: string
  /** `Writes stop for 31 s → 11 s`. */
  readonly text: string
  /** `if the leader goes offline`. */
  readonly condition: string
  /** The number of further lines with the same mark. */
  readonly more: number
  /** The sentences that explain the typical run of the column that is worse off. */
  readonly why?: string
}
