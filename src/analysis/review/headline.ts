// The headline of a review, and the sentences that must stand next to it.

import { groupBy } from '../../base/core/groupBy.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import { joinRichText, type RichText, strong, type TextPiece } from '../../base/core/text/richText.ts'
import { labOf, partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { endingOf } from '../results/compare.ts'
import { isBad } from '../results/measures.ts'
import { labReviewOf, removedFailuresOf } from './rows.ts'
import { changedRowsOf } from './shownRows.ts'
import type { FailureResult, Review, VariantReview } from './types.ts'
import { conditionOf, hasVerdicts, statusOfRows, verdictOf } from './words.ts'

export const failuresAmong = (rows: readonly FailureResult[]): FailureResult[] =>
  rows.filter(({ failure }) => failure.faults.length > 0)
const holdingFailuresOf = (rows: readonly FailureResult[]): number =>
  failuresAmong(rows).filter((row) => verdictOf(row) === 'holds').length

/** `5 of 8`, `all 8`. The row without a failure does not count. */
function shareOf(rows: readonly FailureResult[]): TextPiece {
  const [failures, holding] = [failuresAmong(rows), holdingFailuresOf(rows)]
  const isGood = holding === failures.length
  return { as: 'strong', isGood, text: `${isGood && holding > 1 ? 'all' : `${holding} of`} ${failures.length}` }
}

export const holdsInPart = (row: FailureResult): boolean => verdictOf(row) === 'holds' && row.uncounted !== undefined

/** It follows each share of these rows. */
function partOfShare(rows: readonly FailureResult[]): string {
  const { length } = rows.filter(holdsInPart)
  return length > 0 ? ` (${formatCount(length, 'row')} only in part)` : ''
}

/** No row fails, and no failure could be tested. */
const isUntested = (rows: readonly FailureResult[]): boolean =>
  rows.length > 1 &&
  statusOfRows(rows) !== 'fails' &&
  failuresAmong(rows).every((row) => verdictOf(row) === 'not tested')

export const unmetPremiseOf = (system: Scenario): string | undefined =>
  partOf(system.lab, 'model').unmetPremise?.(system, 0)?.clause

const isTesting = (rows: readonly FailureResult[]): boolean => rows.some((row) => verdictOf(row) === 'testing')

/** `whose` is the word before "requirements". The changes count only once each of their rows has its verdict. */
export function describeVariant({ system, rows, changes, rejection }: VariantReview, whose: 'its' | 'your'): RichText {
  if (rejection !== undefined) return ['does not start']
  const premise = unmetPremiseOf(system)
  if (premise) return ['was ', strong('not tested'), `, because ${premise}`]
  const count = changes?.proposal.length ?? 0
  const after = changes && count > 0 && !isTesting(changes.rows) ? changes.rows : undefined
  const [part, partAfter] = [rows, after ?? rows].map(partOfShare)
  const differs =
    after && (changes?.isOwn || holdingFailuresOf(after) !== holdingFailuresOf(rows) || part !== partAfter)
  const ending = ` with ${formatCount(count, 'change')}${partAfter}`
  const withChanges = differs ? [', and in ', shareOf(after), ending] : []
  if (verdictOf(rows[0]) === 'fails')
    return [
      `misses ${whose} requirements `,
      strong('even without a failure'),
      ...(after && verdictOf(after[0]) === 'holds' && rows.length > 1
        ? [', and meets them in ', shareOf(after), ` failures${ending}`]
        : []),
    ]
  if (rows.length === 1)
    return [
      statusOfRows(rows) === 'holds'
        ? `meets ${whose} requirements without a failure. No failure was tested`
        : 'was not tested',
    ]
  const untested = rows.filter((row) => verdictOf(row) === 'not tested').length
  const failing = rows.filter((row) => verdictOf(row) === 'fails').length
  // "In 0 of 12" would read as if all had failed.
  if (isUntested(rows))
    return [
      'has no verdict, because ',
      strong('no failure could be tested'),
      ' in full',
      ...(after && holdingFailuresOf(after) > 0
        ? [`. It meets ${whose} requirements in `, shareOf(after), ending]
        : []),
    ]
  if (untested > 0 && untested + failing === rows.length)
    return [
      `misses ${whose} requirements in `,
      strong(formatCount(failing, 'failure')),
      `, and ${formatCount(untested, 'row')} ${untested > 1 ? 'were' : 'was'} not tested`,
    ]
  const rest = untested > 0 ? ` (${formatCount(untested, 'row')} not tested)` : ''
  return [
    `meets ${whose} requirements in `,
    shareOf(rows),
    ` ${rows.length > 2 ? 'failures' : 'failure'}${differs && part === partAfter ? '' : part}${rest}`,
    ...withChanges,
    ...describeLostVerdicts(rows, after ?? rows),
  ]
}

/** Both lists have the same order. */
export function describeLostVerdicts(before: readonly FailureResult[], after: readonly FailureResult[]): string[] {
  const { length } = after.filter((row, n) => verdictOf(before[n]) === 'holds' && verdictOf(row) === 'not tested')
  const rows = `${formatCount(length, 'row')} that ${length > 1 ? 'hold today are' : 'holds today is'}`
  return length > 0 ? [`, but ${rows} not tested with the changes`] : []
}

const MAX_NAME_WORDS = 4

/** A title such as `Orders: a zone fails` also names a fault, and a long one is a sentence. */
function nameOfSystem({ title }: Scenario): string {
  const [name] = title.split(': ')
  return name !== '' && name.split(' ').length <= MAX_NAME_WORDS ? name : 'The system'
}

/** `Today, records are lost and reads stop for up to 303 s`. The harm is the most serious one that misses a requirement. */
function describeToday(system: Scenario, rows: readonly FailureResult[]): string | undefined {
  const [harm] = Object.entries(labOf(system).measures).flatMap(([id, { harm, place }]) =>
    harm && place && rows.some(({ outcomes }) => outcomes[id]?.status === 'fails') ? harm : [],
  )
  const clauses = [harm, describeLongestWait(system, rows)].flatMap((text) => text ?? [])
  return clauses.length > 0 ? `Today, ${formatList(clauses)}` : undefined
}

/** One that misses its requirement comes first. A row that is only about a loss does not count. */
function describeLongestWait(system: Scenario, rows: readonly FailureResult[]): string | undefined {
  const all = rows.flatMap(({ outcomes, failure }) =>
    failure.measures ? [] : labReviewOf(system).waits.flatMap((id) => (outcomes[id] ? { ...outcomes[id], id } : [])),
  )
  const failing = all.filter(({ status }) => status === 'fails')
  const oldest = Math.max(...rows.map(({ outcomes: { age } }) => (age?.status === 'fails' ? age.reading.value : 0)))
  if (failing.length === 0 && oldest > 0) return `a record can be ${formatResultDuration(oldest)} old when it is read`
  const waits = (failing.length > 0 ? failing : all).map(({ id, reading }) => ({ ...reading, id }))
  const longest = waits
    .filter(isBad)
    .sort((a, b) => endingOf(b) - endingOf(a) || b.value - a.value)
    .at(0)
  if (!longest) return undefined
  const clause = lowerFirst(labOf(system).measures[longest.id].column)
  return `${clause} for ${longest.atLeast ? 'over' : 'up to'} ${formatResultDuration(longest.value)}`
}

const failingCountOf = (rows: readonly FailureResult[]): number =>
  new Set(rows.flatMap((row) => (verdictOf(row) === 'fails' ? row.failure.id : []))).size

/** The shares are its strong pieces. */
export function headlineOf({ system, variants }: Review): RichText {
  const name = nameOfSystem(system)
  const rows = variants.flatMap((variant) => variant.rows)
  if (!hasVerdicts({ variants })) {
    const failing = failingCountOf(rows)
    return failing > 0
      ? [`${name} misses its requirements in `, strong(formatCount(failing, 'row')), ' so far']
      : [`Reviewing ${name}`]
  }
  const removed = removedFailuresOf(system).length
  const sentences = variants.map(
    (variant): RichText => [`${variants.length > 1 ? variant.name : name} `, ...describeVariant(variant, 'its')],
  )
  const more = [
    describeToday(
      system,
      variants.flatMap((variant) => (unmetPremiseOf(variant.system) ? [] : variant.rows)),
    ),
    removed > 0 && `${formatCount(removed, 'row')} ${removed > 1 ? 'were' : 'was'} removed`,
  ]
  return joinRichText([...sentences, ...more.flatMap((text) => (text ? [[text]] : []))], '. ')
}

/** Each sentence once. One that only some variants have starts with their names. */
function ofVariants({ variants }: Review, textsOf: (variant: VariantReview) => string[]): string[] {
  const all = variants.flatMap((variant) =>
    [...new Set(textsOf(variant))].map((text) => ({ text, name: variant.name })),
  )
  return [...groupBy(all, ({ text }) => text)].map(([text, same]) =>
    same.length < variants.length ? `${formatList(same.map(({ name }) => name))}: ${text}` : text,
  )
}

/** For each row that holds only in part, what it misses today or with the changes, and why that does not count. */
const partialRowNotesOf = (review: Review): string[] =>
  ofVariants(review, (variant) =>
    variant.rows.flatMap((row, n) => {
      const changed = changedRowsOf(variant)?.[n]
      const [today, after] = [row, changed].map((each) => (each && holdsInPart(each) ? each.uncounted : undefined))
      const harms =
        today && (!changed?.isFinal || today.harm === after?.harm)
          ? [`${today.harm}${after ? ', also with the changes' : ''}`]
          : [today && `${today.harm} today`, after && `${after.harm} with the changes`].flatMap((text) => text ?? [])
      const reason = (today ?? after)?.reason
      return reason ? `${capitalize(conditionOf(row.failure))}, ${harms.join(', and ')}. ${reason}` : []
    }),
  )

/** The harm that the verdict does not count. */
export function uncountedNotesOf(review: Review): string[] {
  const required = review.requirements.map(({ id }) => id)
  return [
    ...partialRowNotesOf(review),
    ...ofVariants(review, ({ system }) => labReviewOf(system).unrequiredRisksOf(system, required)),
  ]
}

/** The sentences below the page's headline. Each row has its own reasons, so the first says why nothing was tested. */
export const headlineNotesOf = (review: Review): string[] => [
  ...ofVariants(review, ({ system, rows }) =>
    isUntested(rows) && !unmetPremiseOf(system) ? failuresAmong(rows)[0].problems.slice(0, 1) : [],
  ),
  ...uncountedNotesOf(review),
]
