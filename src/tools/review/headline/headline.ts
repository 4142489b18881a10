// Writes the headline of a review, which is the same in the page, the documents and the JSON. It says what can go wrong
// and what to do:
//
//   Records fail if a follower stalls. To fix that, set delivery.timeout.ms=60000
//
// It never counts tests, because "4 of 12" helps nobody to decide. The table has the failures.

import { realKeyOf } from '../../../analysis/results/applied.ts'
import { capitalize, formatList, lowerFirst } from '../../../base/core/text/grammar.ts'
import { joinRichText, type RichText, strong } from '../../../base/core/text/richText.ts'
import { openOf } from '../../../base/scenario/edit/openSettings.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { labReviewOf } from '../failures.ts'
import { asClause } from '../findings.ts'
import type { FailureResult, Review, ShownFinding, VariantReview } from '../types.ts'
import { describeExample, holdsInPart, type ShownVerdict, shownVerdictOf } from '../words.ts'
import { describeFix, good } from './fix.ts'
import { describeHarms } from './harms.ts'

/** Returns the headline, with sentences for each variant. The problem and the fix are bold. */
export function headlineOf({ variants, system }: Pick<Review, 'variants' | 'system'>): RichText {
  const hasOwnRequirements = system.requirements !== undefined
  const parts = variants.map((variant): RichText => {
    const [start, ...rest] = joinRichText(listSentences(variant, hasOwnRequirements), '. ')
    if (variants.length === 1) return [start, ...rest]
    const isSentenceStart = typeof start === 'string' && !start.startsWith('Kafka')
    return [`${variant.name}: `, isSentenceStart ? lowerFirst(start) : start, ...rest]
  })
  return joinRichText(parts, '. ')
}

function listSentences(variant: VariantReview, hasOwnRequirements: boolean): RichText[] {
  const { system, rejection } = variant
  if (rejection !== undefined) return [['Kafka ', strong('does not start'), ' with these settings']]
  const rejected = openOf(system).find(({ key, reason }) => reason === 'rejected' && !system.assume?.includes(key))
  if (rejected)
    return [
      [
        'A part of this system ',
        strong('does not start'),
        `, because its value of ${realKeyOf(rejected.key)} is rejected`,
      ],
    ]
  const unmetPremise = unmetPremiseOf(system)
  if (unmetPremise) return [['The system was ', strong('not tested'), `, because ${unmetPremise}`]]

  const weakestPoint = labReviewOf(system).weakestPointOf(system)
  const sentences = [describeToday(variant, hasOwnRequirements), ...describeFix(variant)]
  return weakestPoint ? [[weakestPoint], ...sentences] : sentences
}

/** Returns what the review has found with today's settings. */
function describeToday(
  { system, failures, findings, isTesting }: VariantReview,
  hasOwnRequirements: boolean,
): RichText {
  const withVerdict = (verdict: ShownVerdict): FailureResult[] =>
    failures.filter((result) => shownVerdictOf(result) === verdict)
  const failing = withVerdict('fails')
  if (failing.length > 0) return describeFailing(system, failing)
  if (isTesting.today) return ['Reviewing the system']

  const depending = withVerdict('depends')
  if (depending.length > 0) return describeDependence(depending)
  const untested = withVerdict('not tested')
  if (untested.length === failures.length) return ['The system was ', strong('not tested')]
  if (untested.length > 0)
    return ['No problem found, but the review ', strong('did not test'), ` what happens ${describeExample(untested)}`]
  if (withVerdict('no problem').length > 0) return withWarning([good('No problem found'), ' in a quick test'], findings)

  const yours = ['The system ', good('meets your requirements')]
  // A user who has stated no requirements must be told what was tested.
  const usual = good(labReviewOf(system).describeUsualRequirements(system))
  // The first entry of the list is normal operation.
  if (failures.length === 1) {
    const inNormalOperation = hasOwnRequirements ? [...yours, ' without a failure'] : ['Without a failure, ', usual]
    return [...inNormalOperation, '. No failure was tested']
  }
  const meets = hasOwnRequirements ? yours : ['In the tested failures, ', usual]
  const inPart = failures.filter(holdsInPart)
  return inPart.length > 0 ? [...meets, `, but only in part ${describeExample(inPart)}`] : withWarning(meets, findings)
}

/** Adds the most severe finding of today's settings to an all-clear. */
function withWarning(allClear: RichText, findings: readonly ShownFinding[]): RichText {
  const finding = findings.find(({ fate }) => fate !== 'new')
  return finding ? [...allClear, ', but ', strong(asClause(finding))] : allClear
}

/** Returns a text such as `Records fail if a follower stalls`, or `Records fail, for example if a broker crashes`. */
function describeFailing(system: Scenario, failing: readonly FailureResult[]): RichText {
  const withoutFault = failing.filter(({ failure }) => failure.faults.length === 0)
  if (withoutFault.length > 0)
    return [`${capitalize(describeHarms(system, withoutFault))} `, strong('even without a failure')]

  const harms = capitalize(describeHarms(system, failing))
  const where = strong(describeExample(failing))
  if (failing.length === 1) return [`${harms} `, where]
  return [`${harms}${harms.endsWith(',') ? '' : ','} for example `, where]
}

function describeDependence(depending: readonly FailureResult[]): RichText {
  const condition = depending.map(({ dependence }) => dependence?.condition).find(Boolean)
  if (condition) return [condition]
  const keys = [...new Set(depending.flatMap(({ open }) => open))]
  if (keys.length === 0)
    return ['The review ', strong('cannot confirm'), ` the requirements ${describeExample(depending)}`]
  const names = keys.length > MAX_NAMED_KEYS ? [keys[0], 'other settings'] : keys
  return ['The result ', strong('depends'), ` on ${formatList(names)}`]
}

const MAX_NAMED_KEYS = 2

/** Returns a clause about what the simulation takes for granted, but the system lacks. No failure has a verdict then. */
export function unmetPremiseOf(system: Scenario): string | undefined {
  const premise = partOf(system.lab, 'model').unmetPremise?.(system, 0)
  return premise?.isOptimistic ? undefined : premise?.clause
}
