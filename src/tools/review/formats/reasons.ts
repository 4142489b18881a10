// Collects the sentences with which a review's document explains the rows that fail or were not tested. Many rows have
// the same reason, so each sentence stands once, with the titles of its rows:
//
//   { topic: 'fails', rows: 'A broker crashes; A broker freezes', text: 'Only 2 of 62 runs fail.' }

import { groupBy } from '../../../base/core/groupBy.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { changedRowsOf } from '../shownRows.ts'
import type { FailureResult, VariantReview } from '../types.ts'

/** The heading that a reason stands under. `fixed` is about a failure of today that the changes remove or alter. */
export type Topic = 'untested' | 'fails' | 'fixed'

export type Reason = { readonly topic: Topic; readonly rows: string; readonly text: string }

/** One sentence about the row with this title. */
type RowSentence = { readonly topic: Topic; readonly title: string; readonly text: string }

/** If at most this share of its runs fail, the worst values of a row say little about a usual run. */
const RARE_SHARE = 0.25

/** Returns the reasons for all rows of a variant, without repeating a sentence. */
export function reasonsOf(variant: VariantReview): Reason[] {
  // If Kafka rejects today's settings, today's rows have no reasons of their own.
  const todayRows = variant.rejection === undefined ? variant.rows : []
  const sentences = collectSentences(variant, todayRows)
  const reasons = mergeEqualSentences(sentences, todayRows)
  return joinReasonsOfSameRows(reasons)
}

/**
 * Returns the sentences of all rows, topic by topic. A sentence of several topics will stand under the first. So
 * `untested` comes first, because a row that was not tested has nothing but its reason.
 */
function collectSentences(variant: VariantReview, todayRows: readonly FailureResult[]): RowSentence[] {
  const finalRows = changedRowsOf(variant) ?? todayRows
  const sentences: RowSentence[] = []
  function add(topic: Topic, title: string, texts: readonly string[]): void {
    for (const text of texts) sentences.push({ topic, title, text })
  }

  for (const row of todayRows) {
    if (row.status === 'not tested') add('untested', row.failure.title, describeProblems(row))
  }
  for (const [index, row] of finalRows.entries()) {
    if (row.status !== 'not tested') continue
    const isUntestedToday = todayRows.at(index)?.status === 'not tested'
    const title = isUntestedToday ? row.failure.title : `${row.failure.title}, with the changes`
    add('untested', title, describeProblems(row))
  }
  for (const row of finalRows) {
    if (row.status === 'fails') add('fails', row.failure.title, describeProblems(row))
    // `unmet` has the requirements that the changes leave failing, each with the id of its failure.
    for (const unmet of variant.changes?.unmet ?? []) {
      if (unmet.failure === row.failure.id) add('fails', row.failure.title, unmet.sentences)
    }
  }
  for (const row of todayRows) {
    if (row.status === 'fails' && !isExplainedByTable(row)) add('fixed', row.failure.title, describeProblems(row))
  }
  return sentences
}

/** Returns a row's sentences, apart from its `amounts`, which only repeat a value of the table. */
function describeProblems(row: FailureResult): string[] {
  const { problems, amounts = [], failedRuns, runs } = row
  const texts = problems.filter((text) => !amounts.includes(text))
  if (!failsRarely(row)) return texts
  const verb = failedRuns > 1 ? 'fail' : 'fails'
  return [`Only ${formatNumber(failedRuns)} of ${formatNumber(runs)} runs ${verb}.`, ...texts]
}

function failsRarely({ failedRuns, runs }: FailureResult): boolean {
  return failedRuns > 0 && failedRuns <= RARE_SHARE * runs
}

/**
 * Returns whether the table of results says all about a failure: its cause, and a value for each requirement that it
 * misses.
 */
function isExplainedByTable(row: FailureResult): boolean {
  const { decidedBy, outcomes, amounts = [] } = row
  if (failsRarely(row) || decidedBy === undefined) return false
  const statuses = Object.values(outcomes).map((outcome) => outcome?.status)
  if (statuses.includes('not tested')) return false
  // Each failing measure should have a sentence in `amounts`. One that fails only by a rule about the settings, as for
  // a transaction that times out, has none. The table cannot show that, so the failure needs its reason.
  const failingMeasures = statuses.filter((status) => status === 'fails').length
  return failingMeasures <= amounts.length
}

/** Returns a reason for each different sentence, with the titles of all rows that have it. */
function mergeEqualSentences(sentences: readonly RowSentence[], todayRows: readonly FailureResult[]): Reason[] {
  const byText = groupBy(sentences, ({ text }) => text)
  return [...byText].map(([text, equalSentences]) => {
    const titles = [...new Set(equalSentences.map(({ title }) => title))]
    const isOfAllRows = todayRows.length > 1 && todayRows.every(({ failure }) => titles.includes(failure.title))
    return { topic: equalSentences[0].topic, rows: isOfAllRows ? 'All failures' : titles.join('; '), text }
  })
}

/** Joins the reasons that have the same topic and the same rows into one paragraph. */
function joinReasonsOfSameRows(reasons: readonly Reason[]): Reason[] {
  const groups = groupBy(reasons, ({ topic, rows }) => `${topic} ${rows}`)
  return [...groups.values()].map((group) => ({ ...group[0], text: group.map(({ text }) => text).join(' ') }))
}
