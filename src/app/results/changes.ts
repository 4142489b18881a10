// Describes the effect of an edit: the previous results, whether anything changed, and which faults had no effect.

import { formatDuration } from '../../core/text/duration.ts'
import { sameEvents, wasFaultEncountered } from '../../results/faultEffect.ts'
import { formatEqual, formatQuantity, formatWordHeadline } from '../../results/headlineFormat.ts'
import type { ResultDifference } from '../../results/result.ts'
import { accessibleFaultLabel } from '../scenario/faultTexts.ts'
import { resultDifferencesOf, variantResultsOf } from '../state/results.ts'
import type { Run } from '../state/state.ts'

export type Changes = {
  /** Per variant: `before: 110.81 s`, `before: the same` or `no change`. Undefined for a new variant. */
  readonly verdicts: readonly (string | undefined)[]
  /** The same for each pair of adjacent variants. */
  readonly gaps: readonly (string | undefined)[]
  /** The indexes of added or changed faults that had no effect. */
  readonly ineffective: readonly number[]
  /** A summary for screen readers. */
  readonly spoken: string
}

const NO_CHANGE = 'no change'

const cache = new WeakMap<Run, { readonly before: Run; readonly changes: Changes }>()

/** Compares the runs before and after an edit. Cached per run. */
export function changesOf(before: Run, run: Run): Changes {
  const found = cache.get(run)
  if (found?.before === before) return found.changes
  const changes = computeChanges(before, run)
  cache.set(run, { before, changes })
  return changes
}

function computeChanges(before: Run, run: Run): Changes {
  const were = run.scenario.variants.map((_, variant) => previousIndex(before, run, variant))
  const same = were.map((was, variant) => was !== undefined && isSame(before, was, run, variant))
  const verdicts = were.map((was, variant) =>
    was === undefined ? undefined : same[variant] ? NO_CHANGE : describePreviousHeadline(before, was, run, variant),
  )
  const gaps = were.slice(1).map((second, i) => {
    const first = were[i]
    if (first === undefined || second !== first + 1) return undefined
    return same[i] && same[i + 1]
      ? NO_CHANGE
      : describePreviousDifference(resultDifferencesOf(before)[first], resultDifferencesOf(run)[i])
  })
  const ineffective = faultsWithoutEffect(before, run, same.every(Boolean))
  return { verdicts, gaps, ineffective, spoken: announcementOf(run, verdicts, ineffective) }
}

/**
 * A variant's index in the previous run, or undefined if it is new. Matches by identity if variants were added or
 * removed.
 */
function previousIndex(before: Run, run: Run, variant: number): number | undefined {
  const [old, now] = [before.scenario.variants, run.scenario.variants]
  if (old.length === now.length) return variant
  const index = old.indexOf(now[variant] as (typeof now)[number])
  return index < 0 ? undefined : index
}

function isSame(before: Run, was: number, run: Run, variant: number): boolean {
  const [a, b] = [before.answers[was]?.trace, run.answers[variant]?.trace]
  return a !== undefined && b !== undefined && sameEvents(a, b)
}

function formatHeadline(run: Run, variant: number): string {
  const { headline, unit, word } = variantResultsOf(run)[variant] ?? { headline: undefined }
  if (word !== undefined) return word
  return headline === undefined ? `not within ${formatDuration(run.scenario.until)}` : formatQuantity(headline, unit)
}

/**
 * Describes the previous headline. If it measured something else, its label comes first, since the numbers are not
 * comparable.
 */
function describePreviousHeadline(before: Run, was: number, run: Run, variant: number): string {
  const words = formatHeadline(before, was)
  const [old, now] = [variantResultsOf(before)[was], variantResultsOf(run)[variant]]
  if (old?.of === now?.of) return words === formatHeadline(run, variant) ? 'before: the same' : `before: ${words}`
  if (old?.of === undefined) return `before: ${words}`
  return `before: ${old.unit !== undefined && old.word !== undefined ? formatWordHeadline(old) : `${old.of}, ${words}`}`
}

/** Describes the previous difference. Undefined if it measured something else. */
function describePreviousDifference(
  old: ResultDifference | undefined,
  now: ResultDifference | undefined,
): string | undefined {
  if (old?.words?.[0] !== now?.words?.[0] && old?.words !== undefined && now?.words !== undefined) return undefined
  return formatDifference(old) === formatDifference(now) ? 'before: the same' : `before: ${formatDifference(old)}`
}

function formatDifference(gap: ResultDifference | undefined): string {
  if (gap?.word !== undefined) return gap.word
  if (gap === undefined || gap.none) return 'none to tell'
  if (gap.ms === 0) return formatEqual(gap.equal)
  if (gap.words) return `${formatQuantity(Math.abs(gap.ms), gap.unit)} ${gap.words[gap.ms > 0 ? 0 : 1]}`
  return `${gap.atLeast ? 'at least ' : ''}${formatQuantity(Math.abs(gap.ms))} ${gap.ms < 0 ? 'later' : 'sooner'}`
}

/** `allSame` means that no variant's events changed, so a newly added fault had no effect. */
function faultsWithoutEffect(before: Run, run: Run, allSame: boolean): number[] {
  const [old, now] = [before.scenario.world.faults, run.scenario.world.faults]
  const came = now.length > old.length
  return now.flatMap((fault, index) => {
    if (old.includes(fault)) return []
    const met = run.answers.map(({ trace }) => wasFaultEncountered(trace, index))
    const began = met.some((each) => each !== undefined)
    return began && (met.every((each) => !each) || (came && allSame)) ? [index] : []
  })
}

function announcementOf(run: Run, verdicts: Changes['verdicts'], ineffective: Changes['ineffective']): string {
  const { scenario } = run
  const { nodes, faults } = scenario.world
  const texts = verdicts.flatMap((text, variant) => {
    if (text === undefined) return []
    const own = text === NO_CHANGE ? text : `${formatHeadline(run, variant)}, ${text.replace(':', '')}`
    return [`${scenario.variants[variant]?.name}: ${own}.`]
  })
  const nothing = ineffective.flatMap((index) => {
    const fault = faults[index]
    return fault ? [`Nothing met it: ${accessibleFaultLabel(fault, nodes, scenario.lab)}.`] : []
  })
  return [...(verdicts.every((text) => text === NO_CHANGE) ? ['No change.'] : texts), ...nothing].join(' ')
}
