// Compares a run with the result check of its link or file, and says what can explain a difference.

import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { parseCheck } from '../../base/scenario/link/check.ts'
import { variantName } from '../results/headline/variantNames.ts'
import type { Run } from '../results/run.ts'
import { corrections, correctionsSince } from './corrections.ts'
import { haveSameFigure, TOO_LONG, variantDigestsOf } from './resultCheck.ts'

/** Where a check came from. */
export type CheckSource = 'link' | 'file'

type Comparison = {
  readonly kind: 'same' | 'different' | 'unchecked'
  /** 1 sentence. Unless the results differ, it fits on one line of a phone. */
  readonly text: string
  /** If the results differ: in which variants, and the corrected rules that apply to those. */
  readonly details?: readonly string[]
}

/** `check` may be any text: a damaged check gives `unchecked`. */
export function compareCheck(check: string, run: Run, source: CheckSource = 'link'): Comparison {
  const { scenario, traces } = run
  const sent = parseCheck(check)
  if (sent?.variants.length !== traces.length)
    return {
      kind: 'unchecked',
      text: `We cannot compare the results with the original, because the ${source} was cut or edited.`,
    }
  const comparable = variantDigestsOf(run)
    .map((now, index) => ({ index, now, before: sent.variants[index], name: `“${variantName(scenario, index)}”` }))
    .filter(({ now, before }) => now !== TOO_LONG && before !== TOO_LONG)
  const changed = comparable.filter(({ now, before }) => now !== before)
  if (changed.length === 0) return withoutDifference(comparable.length, traces.length, source)
  const inEvents = changed.filter(({ now, before }) => haveSameFigure(now, before))
  const inFigure = changed.filter((variant) => !inEvents.includes(variant))
  const rules = correctionsSince(
    sent.revision,
    scenario,
    changed.map(({ index }) => index),
  ).map(({ text }) => text)
  const { cause, details } = causeOf(rules, sent.revision, source)
  return {
    kind: 'different',
    text: `${inFigure.length > 0 ? 'The results have' : 'Some events have'} changed since the ${source} was made, ${cause}.`,
    details: [
      ...describeChange('The main result differs', inFigure),
      ...describeChange('Some events differ', inEvents),
      ...details,
    ],
  }
}

function withoutDifference(checked: number, total: number, source: CheckSource): Comparison {
  if (checked === total) return { kind: 'same', text: `Same results as when the ${source} was made.` }
  if (checked === 0)
    return {
      kind: 'unchecked',
      text: 'We cannot compare the results with the original, because there are too many events.',
    }
  return {
    kind: 'unchecked',
    text: `The results are the same for ${checked} of the ${total} variants. The rest have too many events to compare.`,
  }
}

const describeChange = (what: string, variants: readonly { readonly name: string }[]): readonly string[] =>
  variants.length === 0 ? [] : [`${what} for ${formatList(variants.map(({ name }) => name))}.`]

function causeOf(
  rules: readonly string[],
  revision: number,
  source: CheckSource,
): { cause: string; details: readonly string[] } {
  if (revision > corrections.length) {
    const more = formatCount(revision - corrections.length, 'more correction')
    return {
      cause: 'because it was made with a newer version of Timeout Lab',
      details: [`That version has ${more} to the simulation. Update Timeout Lab, then open the ${source} again.`],
    }
  }
  return rules.length > 0
    ? { cause: 'because the simulation was corrected', details: rules }
    : {
        cause: 'and none of our corrections to the simulation explains that',
        details: [`Unless the ${source} was edited, please include it in a bug report.`],
      }
}
