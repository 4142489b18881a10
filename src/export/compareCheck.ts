// Compares a run with the result check of its link or file, and says what can explain a difference.

import { formatCount, formatList } from '../core/text/grammar.ts'
import type { Run } from '../results/run.ts'
import { variantName } from '../results/variantNames.ts'
import { parseCheck } from '../scenario/link/check.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { corrections, correctionsSince } from './corrections.ts'
import { haveSameFigure, TOO_LONG, variantDigestsOf } from './resultCheck.ts'

/** Where a check came from. */
export type CheckSource = 'link' | 'file'

/** Unless the results differ, `text` fits on one line of a phone. */
type Comparison = { readonly kind: 'same' | 'different' | 'unchecked'; readonly text: string }

/** `check` may be any text: a damaged check gives `unchecked`. */
export function compareCheck(check: string, run: Run, source: CheckSource = 'link'): Comparison {
  const { scenario, traces } = run
  const sent = parseCheck(check)
  if (sent?.variants.length !== traces.length)
    return { kind: 'unchecked', text: `Results not checked: the ${source} was cut or edited.` }
  const comparable = variantDigestsOf(run)
    .map((now, index) => ({ now, before: sent.variants[index], name: `“${variantName(scenario, index)}”` }))
    .filter(({ now, before }) => now !== TOO_LONG && before !== TOO_LONG)
  const changed = comparable.filter(({ now, before }) => now !== before)
  if (changed.length === 0) return withoutDifference(comparable.length, traces.length, source)
  const inEvents = changed.filter(({ now, before }) => haveSameFigure(now, before))
  const inFigure = changed.filter((variant) => !inEvents.includes(variant))
  const sentences = [
    `The results have changed since the ${source} was made.`,
    ...describeChange('The main figure differs', inFigure),
    ...describeChange('Some events differ', inEvents),
    describeCause(sent.revision, scenario, source),
  ]
  return { kind: 'different', text: sentences.join(' ') }
}

function withoutDifference(checked: number, total: number, source: CheckSource): Comparison {
  if (checked === total) return { kind: 'same', text: `Same results as when the ${source} was made.` }
  if (checked === 0) return { kind: 'unchecked', text: 'Results not checked: too many events.' }
  return { kind: 'unchecked', text: `${formatCount(checked, 'run')} unchanged, ${total - checked} too long to check.` }
}

const describeChange = (what: string, variants: readonly { readonly name: string }[]): readonly string[] =>
  variants.length === 0 ? [] : [`${what} for ${formatList(variants.map(({ name }) => name))}.`]

function describeCause(revision: number, scenario: Scenario, source: CheckSource): string {
  if (revision > corrections.length) {
    const more = formatCount(revision - corrections.length, 'more corrected rule')
    return `The ${source} is from a newer version with ${more}. Update Timeout Lab, then open it again.`
  }
  const since = correctionsSince(revision, scenario)
  return since.length > 0
    ? `Rules corrected since then: ${since.map(({ text }) => text).join(' ')}`
    : `No corrected rule explains this. Unless the ${source} was edited, please include it in a bug report.`
}
