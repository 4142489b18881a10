// The first 2 lines of a review in the page: what goes wrong and what fixes it, and the longest stop that has no requirement.

import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, lowerFirst } from '../../base/core/text/grammar.ts'
import { joinRichText, type RichText, strong, type TextPiece } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { NOTICED_MS } from '../trials/fix.ts'
import { describeLostVerdicts, describeVariant, failuresAmong, holdsInPart, unmetPremiseOf } from './headline.ts'
import { labReviewOf } from './rows.ts'
import { changedRowsOf, hasArrow } from './shownRows.ts'
import type { Changes, FailureResult, Review, VariantReview } from './types.ts'
import { conditionOf, limitAmong, requiredIn, verdictOf } from './words.ts'

const fails = (row: FailureResult): boolean => verdictOf(row) === 'fails'

/** A headline names this many kinds of harm. */
const MAX_HARMS = 3

/** `records are lost or fail`, `records fail or writes stop too long`. */
function describeHarms(system: Scenario, rows: readonly FailureResult[]): string {
  const harms = Object.entries(labOf(system).measures)
    .sort(([, a], [, b]) => Number(!a.isLoss) - Number(!b.isLoss))
    .flatMap(([id, { harm, isLoss, isClause, column }]) => {
      const failing = rows.flatMap(({ outcomes }) => (outcomes[id]?.status === 'fails' ? outcomes[id] : []))
      if (failing.length === 0) return []
      // A rule says only that the harm is possible.
      if (failing.some(({ failsByRule }) => failsByRule))
        return isLoss && harm ? harm.replace(' are ', ' be ').replace(' ', ' can ') : `“${column}” can miss its limit`
      return isClause ? `${lowerFirst(column)} too long` : (harm ?? `“${column}” misses its limit`)
    })
  if (harms.length === 0) return 'a requirement is missed'
  const named = harms.length > MAX_HARMS ? [...harms.slice(0, MAX_HARMS - 1), 'other limits are missed'] : harms
  return named
    .map((text, n) => (named[n - 1]?.startsWith('records ') ? text.replace(/^records /, '') : text))
    .join(' or ')
}

/** A longer title, such as that of several faults of the user's own, would not fit into a headline. */
const MAX_TITLE_LENGTH = 45

const isNameable = (rows: readonly FailureResult[]): boolean =>
  rows.length === 1 && rows[0].failure.title.length <= MAX_TITLE_LENGTH

/** `if a follower stalls`, or `in 2 other failures`. */
const describeOthers = (rows: readonly FailureResult[]): string =>
  isNameable(rows) ? conditionOf(rows[0].failure) : `in ${formatCount(rows.length, 'other failure')}`

/** Returns what follows "fixes": `that`, `both`, `all 5` or `6 of them, and 1 only in part`. At least 1 of the rows holds. */
function describeShare(needed: readonly FailureResult[]): string {
  const inPart = needed.filter(holdsInPart).length
  const inFull = needed.filter((row) => verdictOf(row) === 'holds').length - inPart
  if (needed.length === 1) return inPart > 0 ? 'that only in part' : 'that'
  if (inFull === 0) return `${inPart} of them only in part`
  if (inPart > 0) return `${inFull} of them, and ${inPart} only in part`
  if (inFull < needed.length) return `${inFull} of them`
  return inFull === 2 ? 'both' : `all ${inFull}`
}

/** Returns what the changes do for the rows that fail today. `needed` has those rows with the changes. */
function describeGain(needed: readonly FailureResult[], isPlural: boolean): string {
  const verdicts = needed.map(verdictOf)
  if (verdicts.includes('holds')) return `${isPlural ? 'fix' : 'fixes'} ${describeShare(needed)}`
  if (verdicts.includes('not tested')) return 'could not be tested in full'
  return `${isPlural ? 'do' : 'does'} not fix that`
}

/** `Your change`, or the number of those that the review proposes. */
function nameOfChanges({ isOwn, proposal }: Changes): string {
  if (!isOwn) return formatCount(proposal.length, 'change')
  return proposal.length > 1 ? 'Your changes' : 'Your change'
}

/** `. 1 change fixes both`. Empty until the rows that fail today have their verdicts with the changes. */
function describeFix(variant: VariantReview, followsSoFar: boolean): RichText {
  const { rows, changes, isTesting } = variant
  const after = changedRowsOf(variant)
  if (!changes || !after) return []
  const needed = after.filter((_, n) => fails(rows[n]))
  if (needed.some((row) => verdictOf(row) === 'testing')) return []
  const isPlural = changes.proposal.length > 1
  const broken = after.filter((row, n) => fails(row) && verdictOf(rows[n]) !== 'testing' && !fails(rows[n]))
  // A row with a warning has such a run today too, so the changes do not break it.
  const isBlamed = after.every((row, n) => !fails(row) || !rows[n].warning)
  const othersInPart = after.filter((row) => holdsInPart(row) && !needed.includes(row))
  const isGood = broken.length === 0 && needed.every((row) => verdictOf(row) === 'holds')
  const pieces: TextPiece[] = [
    '. ',
    { as: 'strong', isGood, text: nameOfChanges(changes) },
    ` ${describeGain(needed, isPlural)}`,
    ...describeLostVerdicts(rows, after),
    isTesting.changes && !followsSoFar ? ' so far' : '',
  ]
  if (broken.length > 0 && isBlamed)
    pieces.push(`. ${isPlural ? 'They cause' : 'It causes'} a new problem ${describeOthers(broken)}`)
  if (broken.length > 0 && !isBlamed) pieces.push(`. A further test finds a problem ${describeOthers(broken)}`)
  if (othersInPart.length > 0) pieces.push(`. The requirements hold only in part ${describeOthers(othersInPart)}`)
  return pieces
}

/** Returns where the harm occurs: `if a follower stalls`, or `in 2 of 12 failures so far`. */
function describeExtent({ rows, isTesting }: VariantReview): RichText {
  const failures = failuresAmong(rows)
  const failing = failures.filter(fails)
  const untested = rows.filter((row) => verdictOf(row) === 'not tested').length
  const rest = untested > 0 ? ` (${formatCount(untested, 'row')} not tested)` : ''
  if (isNameable(failing) && !isTesting.today) return [strong(conditionOf(failing[0].failure)), rest]
  const noun = failures.length > 1 ? ' failures' : ' failure'
  return ['in ', strong(`${failing.length} of ${failures.length}`), noun, isTesting.today ? ' so far' : '', rest]
}

/** `records fail in 2 of 12 failures so far. 1 change fixes both`. */
function describeFailing(variant: VariantReview): RichText {
  const { system, rows, isTesting } = variant
  const failingWithoutFault = rows.filter((row) => fails(row) && row.failure.faults.length === 0)
  const pieces =
    failingWithoutFault.length > 0
      ? [
          `${describeHarms(system, failingWithoutFault)} `,
          strong('even without a failure'),
          ...describeFix(variant, false),
        ]
      : [`${describeHarms(system, rows)} `, ...describeExtent(variant), ...describeFix(variant, isTesting.today)]
  return pieces.filter(Boolean)
}

/** The failures and the changes are bold. */
export function shortHeadlineOf({ variants }: Review): RichText {
  const sentences = variants.map((variant): RichText => {
    const name = variants.length > 1 ? variant.name : undefined
    if (variant.rejection === undefined && variant.rows.some(fails) && !unmetPremiseOf(variant.system)) {
      const [harms, ...rest] = describeFailing(variant)
      return [name ? `${name}: ${harms}` : capitalize(String(harms)), ...rest]
    }
    return variant.isTesting.today
      ? [`Reviewing ${name ?? 'the system'}`]
      : [`${name ?? 'It'} `, ...describeVariant(variant, 'your')]
  })
  return joinRichText(sentences, '. ')
}

/** `id` is that of the measure, and `subject` is `reads` or `writes`. */
export type UnlimitedStop = { readonly id: string; readonly subject: string; readonly text: string }

/** The longest stop that no requirement limits, today or with the changes. Undefined if nobody would notice any. */
export function unlimitedStopOf(review: Review, variant: VariantReview): UnlimitedStop | undefined {
  const stops = variant.rows.flatMap((today, n) => {
    const { failure } = today
    // No limit applies to a row that only tests for a loss.
    const waits = failure.measures ? [] : labReviewOf(review.system).waits
    const proposed = changedRowsOf(variant)?.[n]
    return waits
      .filter((id) => limitAmong(requiredIn(review, failure), id) === Infinity)
      .flatMap((id) => {
        const sides =
          variant.rejection !== undefined || hasArrow(review, id, today, proposed)
            ? { ' today': today, ' with the changes': proposed }
            : { '': today }
        return Object.entries(sides).flatMap(([when, row]) =>
          row?.outcomes[id] ? { id, failure, when, reading: row.outcomes[id].reading } : [],
        )
      })
  })
  const [longest] = stops
    .filter(({ reading }) => reading.value >= NOTICED_MS)
    .sort((a, b) => Number(!a.reading.atLeast) - Number(!b.reading.atLeast) || b.reading.value - a.reading.value)
  if (!longest) return undefined
  const { id, failure, when, reading } = longest
  const { column } = labOf(review.system).measures[id]
  const length = reading.isEndless
    ? 'without end'
    : `for ${reading.atLeast ? 'over' : 'up to'} ${formatResultDuration(reading.value)}`
  return { id, subject: lowerFirst(column).split(' ')[0], text: `${column} ${length}${when} ${conditionOf(failure)}.` }
}
