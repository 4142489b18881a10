// What stands below the headline: a second result, the differences that its names leave out, and the odds.

import type { RichText } from '../../base/core/text/richText.ts'
import { strong } from '../../base/core/text/richText.ts'
import type { Sometimes } from './analysis.ts'
import { labelOf, nameCompared } from './comparedNames.ts'
import { clauseOf, headlineText, headlineVariantsOf, secondResultOf, withWorstVariant } from './headline.ts'
import type { Compared } from './result.ts'
import type { Run } from './run.ts'

/** Sentences that need no trials. */
export function headlineNotesOf(run: Run, shown: Compared): string[] {
  const { differences } = nameCompared(run.scenario, withWorstVariant(run, shown))
  return [secondResultOf(run, shown), differences].filter((text) => text !== undefined)
}

/** The problem of other seeds and fault times that is stated, with the name of its variant. */
export function sometimesIn(run: Run, compared: Compared): (Sometimes & { readonly name: string }) | undefined {
  const found = headlineVariantsOf(run, compared).flatMap(({ index, name }) => {
    const sometimes = run.analysis?.answers[index]?.sometimes
    return sometimes ? { ...sometimes, name } : []
  })
  return found.sort((a, b) => Number(a.isShown) - Number(b.isShown) || b.count / b.runs - a.count / a.runs).at(0)
}

/** How often other runs differ from the one that is shown. Undefined if they do not. */
export function oddsOf(run: Run, compared: Compared): RichText | undefined {
  const worst = sometimesIn(run, compared)
  if (!worst) return undefined
  const { id, reading, share, isShown, isRare, name } = worst
  const label = compared.length > 1 ? labelOf({ name }) : ''
  if (isShown)
    return [`${label}${isRare ? 'This is rare. It' : 'This run is unlucky. Its failure'} occurs in ${share}.`]
  const clause = headlineText({ sentence: clauseOf({ scenario: run.scenario, readings: [{ [id]: reading }] }, id, 0) })
  return isRare
    ? [`${label}Rarely, in ${share}, ${clause}.`]
    : [label, strong('This run is lucky.'), ` In ${share}, ${clause}.`]
}
