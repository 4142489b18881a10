// Collects the sentences with which a review's document explains the failures that do not hold. Many failures have
// the same reason, so each sentence stands once, with the titles of its failures:
//
//   { topic: 'fails', titles: 'A broker crashes; A broker freezes', text: 'Only 2 of 62 runs fail.' }

import { groupBy } from '../../../base/core/groupBy.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { changedResultsOf } from '../shownFailures.ts'
import type { FailureResult, VariantReview } from '../types.ts'
import { type ShownVerdict, shownVerdictOf } from '../words.ts'

/** The heading that a reason stands under. `fixed` is about a failure of today that the changes remove or alter. */
export type Topic = 'depends' | 'untested' | 'fails' | 'fixed'

export type Reason = { readonly topic: Topic; readonly titles: string; readonly text: string }

/** One sentence about the failure with this title. */
type FailureSentence = { readonly topic: Topic; readonly title: string; readonly text: string }

const OPEN_TOPICS: { readonly [verdict in ShownVerdict]?: Topic } = { depends: 'depends', 'not tested': 'untested' }

/** If at most this share of its runs fail, the worst values of a failure say little about a usual run. */
const RARE_SHARE = 0.25

/** Returns the reasons for all failures of a variant, without repeating a sentence, or one of the notes below the headline. */
export function reasonsOf(variant: VariantReview, headlineNotes: readonly string[]): Reason[] {
  // If Kafka rejects today's settings, today's failures have no reasons of their own.
  const todayResults = variant.rejection === undefined ? variant.failures : []
  const sentences = collectSentences(variant, todayResults).filter(({ text }) => !headlineNotes.includes(text))
  const reasons = mergeEqualSentences(sentences, todayResults)
  return joinReasonsOfSameFailures(reasons)
}

/**
 * Returns the sentences of all failures, topic by topic. A sentence of several topics will stand under the first. So
 * the open failures come first, because such a failure has nothing but its reason.
 */
function collectSentences(variant: VariantReview, todayResults: readonly FailureResult[]): FailureSentence[] {
  const finalResults = changedResultsOf(variant) ?? todayResults
  const sentences: FailureSentence[] = []
  function add(topic: Topic, title: string, texts: readonly string[]): void {
    for (const text of texts) sentences.push({ topic, title, text })
  }

  function addOpen(result: FailureResult, title: string): void {
    const topic = OPEN_TOPICS[shownVerdictOf(result)]
    if (topic) add(topic, title, describeProblems(result))
  }

  for (const result of todayResults) addOpen(result, result.failure.title)
  for (const [index, result] of finalResults.entries()) {
    const today = todayResults.at(index)
    const isAsToday = today !== undefined && shownVerdictOf(today) === shownVerdictOf(result)
    addOpen(result, isAsToday ? result.failure.title : withChanges(result.failure.title))
  }
  for (const result of finalResults) {
    if (result.status === 'fails') add('fails', result.failure.title, describeProblems(result))
    // `unmet` has the requirements that the changes leave failing, each with the id of its failure.
    for (const unmet of variant.changes?.unmet ?? []) {
      if (unmet.failure === result.failure.id) add('fails', result.failure.title, unmet.sentences)
    }
  }
  for (const result of todayResults) {
    if (result.status === 'fails' && !isExplainedByTable(result))
      add('fixed', result.failure.title, describeProblems(result))
  }
  return sentences
}

/** Returns a failure's sentences, apart from its `amounts`, which only repeat a value of the table. */
function describeProblems(failure: FailureResult): string[] {
  const { problems, amounts = [], failedRuns, runs } = failure
  const texts = problems.filter((text) => !amounts.includes(text))
  if (!failsRarely(failure)) return texts
  const verb = failedRuns > 1 ? 'fail' : 'fails'
  const place = failure.failedPlace && failedRuns > 1 ? `, all with ${failure.failedPlace}` : ''
  return [`Only ${formatNumber(failedRuns)} of ${formatNumber(runs)} runs ${verb}${place}.`, ...texts]
}

function failsRarely({ failedRuns, runs }: FailureResult): boolean {
  return failedRuns > 0 && failedRuns <= RARE_SHARE * runs
}

/**
 * Returns whether the table of results says all about a failure: its cause, and a value for each requirement that it
 * misses.
 */
function isExplainedByTable(failure: FailureResult): boolean {
  const { decidedBy, outcomes, amounts = [] } = failure
  if (failsRarely(failure) || decidedBy === undefined) return false
  const statuses = Object.values(outcomes).map((outcome) => outcome?.status)
  if (statuses.includes('not tested')) return false
  // Each failing measure should have a sentence in `amounts`. One that fails only by a rule about the settings, as for
  // a transaction that times out, has none. The table cannot show that, so the failure needs its reason.
  const failingMeasures = statuses.filter((status) => status === 'fails').length
  return failingMeasures <= amounts.length
}

/** Returns a reason for each different sentence, with the titles of all failures that have it. */
function mergeEqualSentences(sentences: readonly FailureSentence[], todayResults: readonly FailureResult[]): Reason[] {
  const byText = groupBy(sentences, ({ text }) => text)
  return [...byText].map(([text, equalSentences]) => {
    const titles = [...new Set(equalSentences.map(({ title }) => title))]
    return { topic: equalSentences[0].topic, titles: nameFailures(titles, todayResults), text }
  })
}

/** Returns the titles as a list. If that would name most of the failures, it names the other failures instead. */
function nameFailures(titles: readonly string[], todayResults: readonly FailureResult[]): string {
  const allTitles = todayResults.map(({ failure }) => failure.title)
  const others = allTitles.filter((title) => !titles.includes(title))
  if (allTitles.length > 1 && others.length === 0) return 'All failures'
  const isOfMost = allTitles.length - others.length > 2 * others.length
  // A failure that has the reason only with the changes is no exception.
  const areExceptions = others.length > 0 && others.every((title) => !titles.includes(withChanges(title)))
  if (isOfMost && areExceptions) return `All failures but ${formatList(others.map((title) => `“${title}”`))}`
  return titles.join('; ')
}

const withChanges = (title: string): string => `${title}, with the changes`

/** Joins the reasons that have the same topic and the same failures into one paragraph. */
function joinReasonsOfSameFailures(reasons: readonly Reason[]): Reason[] {
  const groups = groupBy(reasons, ({ topic, titles }) => `${topic} ${titles}`)
  return [...groups.values()].map((group) => ({ ...group[0], text: group.map(({ text }) => text).join(' ') }))
}
