// Describes the effect of the user's edits: the earlier results, whether anything changed, and which faults had no effect.

import { wordingIdOf } from '../../analysis/results/headline/readingWords.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { formatMeasureFigure } from '../../analysis/results/measures.ts'
import { sameEvents, wasFaultEncountered } from '../../analysis/results/notes/faultEffect.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { accessibleFaultLabel } from '../../base/scenario/faultTexts.ts'
import { bandResultsOf } from '../state/results.ts'
import type { StoredRun } from '../state/state.ts'

export type ResultChanges = {
  /** Per variant: `before: 110 s`, `same result` or `no change`. */
  readonly results: readonly string[]
  /** The indexes of added or changed faults that had no effect. */
  readonly ineffective: readonly number[]
  /** A summary for screen readers. */
  readonly spoken: string
}

const NO_CHANGE = 'no change'

const cache = new WeakMap<StoredRun, { readonly before: StoredRun; readonly changes: ResultChanges }>()

/** Compares the runs before and after an edit. Cached per run. */
export function changesOf(before: StoredRun, run: StoredRun): ResultChanges {
  const found = cache.get(run)
  if (found?.before === before) return found.changes
  const changes = computeChanges(before, run)
  cache.set(run, { before, changes })
  return changes
}

function computeChanges(before: StoredRun, run: StoredRun): ResultChanges {
  const same = run.traces.map((trace, variant) => sameEvents(before.traces[variant], trace))
  const results = same.map((isSame, variant) => (isSame ? NO_CHANGE : describePreviousResult(before, run, variant)))
  const ineffective = faultsWithoutEffect(before, run, same.every(Boolean))
  return { results, ineffective, spoken: announcementOf(run, results, ineffective) }
}

function describePreviousResult(before: StoredRun, run: StoredRun, variant: number): string {
  const [old, now] = [bandResultsOf(before)[variant], bandResultsOf(run)[variant]]
  const id = chooseMainMeasure(run)
  const [earlier, current] = [before.readings[variant][id], run.readings[variant][id]]
  // The edit may have changed the measure or its unit.
  if (earlier?.value !== current?.value || wordingIdOf(earlier) !== wordingIdOf(current))
    return `before: ${formatMeasureFigure(before, id, variant) || old.figure}`
  return old.outcome === now.outcome ? 'same result' : 'different outcome'
}

/** `allSame` means that no variant's events changed, so a newly added fault had no effect. */
function faultsWithoutEffect(before: StoredRun, run: StoredRun, allSame: boolean): number[] {
  const [old, now] = [before.scenario.world.faults, run.scenario.world.faults]
  const came = now.length > old.length
  return now.flatMap((fault, index) => {
    if (old.some((each) => isEqual(each, fault))) return []
    const met = run.traces.map((trace) => wasFaultEncountered(run.model.events, trace, index))
    const began = met.some((each) => each !== undefined)
    return began && (met.every((each) => !each) || (came && allSame)) ? [index] : []
  })
}

function announcementOf(
  run: StoredRun,
  results: ResultChanges['results'],
  ineffective: ResultChanges['ineffective'],
): string {
  const { scenario } = run
  const { nodes, faults } = scenario.world
  const texts = results.flatMap((text, variant) => {
    const own = text === NO_CHANGE ? text : `${bandResultsOf(run)[variant].figure}, ${text}`
    return [`${variantName(scenario, variant)}: ${own}.`]
  })
  const nothing = ineffective.map(
    (index) => `This fault had no effect: ${accessibleFaultLabel(faults[index], nodes, scenario.lab)}.`,
  )
  return [...(results.every((text) => text === NO_CHANGE) ? ['No change.'] : texts), ...nothing].join(' ')
}
