// Says that a run ends before its outcome is known, and what a longer run shows.

import type { Measured } from '../../../base/runs/laterOutcome.ts'
import { isSettled } from '../../../base/runs/outcome.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { headlineText } from '../headline/headline.ts'
import { mainStatementOf } from '../headline/sentences.ts'
import { variantNamesOf } from '../headline/variantNames.ts'
import type { Compared } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { endsTooEarly, formatRunLength, isEndless, isOutcomeKnown, laterProblemOf } from './runLength.ts'

/** What is still going on at the end, and in which variants. Undefined if nothing is. */
function describeOngoing({ scenario }: Run, { progress }: Measured): string | undefined {
  const clauses = progress.map((each) => ('ongoing' in each ? each.ongoing : undefined))
  const first = clauses.find(Boolean)
  const names = variantNamesOf(scenario).filter((_, variant) => clauses[variant] === first)
  if (!first || names.length === clauses.length) return first
  const list = names.join('; ')
  return list.includes('(') ? `${first} in ${list}` : `${first} (${list})`
}

/** Returns whether the headline says that a wait never ends, and the outcome of every other variant is known too. */
function isKnownToNeverEnd(run: Run): boolean {
  const neverEnds = run.readings.map((readings) => Object.values(readings).some((each) => each?.isEndless))
  return neverEnds.includes(true) && neverEnds.every((isOpen, variant) => isOpen || isOutcomeKnown(run, variant))
}

/** Sentences about an outcome that is open when the run ends. Undefined if it is known. */
export function runLengthNote(run: Run, compared: Compared): string | undefined {
  const { scenario, longer, until } = run
  if (run.traces.some((_, variant) => isStopped(run, variant))) return undefined
  const ongoing = describeOngoing(run, run)
  const end = formatRunLength(until)
  if (!longer) {
    if (isSettled(run)) return undefined
    const isOverdue = run.progress.every((each) => 'settledAt' in each || until >= each.tryUntil)
    if (isOverdue || until >= limits.untilMs)
      return `This does not settle within ${end}${ongoing ? `: ${ongoing}` : ''}.`
    return `The outcome is still open after ${end}${ongoing ? `: ${ongoing}` : ''}. A longer run has too many events.`
  }
  if (!endsTooEarly(run)) return undefined
  const isDuringFault = scenario.world.faults.some(({ on, at, until: last = at }) => on && last > until)
  const start = `The run ends at ${end}, before ${isDuringFault ? 'the faults are over' : 'the outcome is known'}.`
  const length = formatRunLength(longer.until)
  const stillOngoing = describeOngoing(run, longer)
  const measure = laterProblemOf(run)
  const laterIn = (asked: Scenario): string =>
    headlineText(mainStatementOf({ scenario: asked, readings: longer.readings, question: run.question }, compared))
  const later = laterIn(scenario)
  if (isEndless(run)) return `This does not settle within ${length}${stillOngoing ? `: ${stillOngoing}` : ''}.`
  if (isKnownToNeverEnd(run) && measure)
    return `The picture ends at ${end}. A run of ${length} shows a further problem. ${laterIn({ ...scenario, measure })}.`
  if (!stillOngoing) return `${start} A run of ${length} shows it. ${later}.`
  return `${start} A run of ${length} does not settle either: ${stillOngoing}.${measure ? ` ${later}.` : ''}`
}
