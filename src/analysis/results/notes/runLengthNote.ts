// Writes the note that a run ends before its outcome is known, and what a longer run shows. Without it, a run of 60 s
// would seem fine although the delivery timeout fails a record after 120 s:
//
//   The run ends at 60 s, so its results are not final. A run of 150 s shows the outcome. The record fails after 120 s.
//
// A run with a fixed length comes with such a longer run, `run.longer`. An automatic run usually has none, because it
// already lasts as long as is worth trying.

import { capitalize, formatList } from '../../../base/core/text/grammar.ts'
import type { Measured } from '../../../base/runs/laterOutcome.ts'
import { isSettled } from '../../../base/runs/outcome.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { stateMeasure } from '../headline/statements.ts'
import { variantNamesOf } from '../headline/variantNames.ts'
import { askAbout, chooseMainMeasure } from '../mainMeasure.ts'
import type { Results } from '../measures.ts'
import { hasEndlessReading } from '../measures.ts'
import type { Compared } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { endsTooEarly, findLaterProblem, formatRunLength, isEndless, isOutcomeKnown } from './runLength.ts'

/** Returns sentences about an outcome that is open when the run ends, or undefined if it is known. */
export function runLengthNote(run: Run, compared: Compared): string | undefined {
  // A variant that was stopped early, at a limit or by an exception, would not get further in a longer run.
  if (run.traces.some((_, variant) => isStopped(run, variant))) return undefined
  if (!run.longer) return isSettled(run) ? undefined : describeOpenOutcome(run)
  if (!endsTooEarly(run)) return undefined
  // What is still open will never end, so the note does not point to a longer run.
  if (isEndless(run)) return describeNotSettling(run.scenario, run.longer)
  return describeLongerRun(run, run.longer, compared)
}

/** Returns why a run that has not settled was not made longer. */
function describeOpenOutcome(run: Run): string {
  const { scenario, until } = run
  const isLongerRunUseless = run.progress.every((progress) => 'settledAt' in progress || until >= progress.tryUntil)
  if (isLongerRunUseless || until >= limits.untilMs) return describeNotSettling(scenario, run)

  const length = formatRunLength(until)
  const ongoing = describeOngoing(scenario, run)
  if (!ongoing)
    return `The outcome is still not known after ${length}. A longer run would have too many events to simulate.`
  return `The outcome is still not known after ${length}: ${ongoing}. A longer run would have too many events to simulate.`
}

function describeNotSettling(scenario: Scenario, longestRun: Measured): string {
  const length = formatRunLength(longestRun.until)
  const ongoing = describeOngoing(scenario, longestRun)
  return ongoing
    ? `The result is still not final after ${length}: ${ongoing}.`
    : `The result is still not final after ${length}.`
}

/** Returns where the run ends, and the headline that the longer run would have. */
function describeLongerRun(run: Run, longerRun: Measured, compared: Compared): string {
  const { scenario, question } = run
  const length = formatRunLength(run.until)
  const longerLength = formatRunLength(longerRun.until)
  const laterResults: Results = { scenario, readings: longerRun.readings, question }
  const stateLaterResult = (results: Results): string =>
    capitalize(stateMeasure(results, chooseMainMeasure(results), compared))

  const laterProblemId = findLaterProblem(run)
  // The headline already says that a wait never ends, so "its results are not final" would contradict it. The note
  // only adds the later problem.
  if (laterProblemId && isKnownToNeverEnd(run)) {
    const laterProblem = stateLaterResult(askAbout(laterResults, laterProblemId))
    return `The picture ends at ${length}. A run of ${longerLength} shows a further problem. ${laterProblem}.`
  }

  const start = endsBeforeFaultsAreOver(run)
    ? `The run ends at ${length}, before the faults are over.`
    : `The run ends at ${length}, so its results are not final.`
  const ongoing = describeOngoing(scenario, longerRun)
  if (!ongoing) return `${start} A run of ${longerLength} shows the outcome. ${stateLaterResult(laterResults)}.`
  const text = `${start} We also simulated ${longerLength}, and even then ${ongoing}.`
  return laterProblemId ? `${text} ${stateLaterResult(laterResults)}.` : text
}

/** Returns whether a fault starts or ends after the run. */
function endsBeforeFaultsAreOver({ scenario, until }: Run): boolean {
  return scenario.world.faults.some((fault) => fault.on && (fault.until ?? fault.at) > until)
}

/** Returns whether the headline says that a wait never ends, and the outcome of every other variant is known too. */
function isKnownToNeverEnd(run: Run): boolean {
  const variants = [...run.readings.keys()]
  const neverEnds = (variant: number): boolean => hasEndlessReading(run, variant)
  return variants.some(neverEnds) && variants.every((variant) => neverEnds(variant) || isOutcomeKnown(run, variant))
}

/** Returns the lab's clause about what still goes on at the end of a run, or undefined if nothing does. */
function describeOngoing(scenario: Scenario, measuredRun: Measured): string | undefined {
  const clauseByVariant = measuredRun.progress.map((progress) => ('ongoing' in progress ? progress.ongoing : undefined))
  const clause = clauseByVariant.find(Boolean)
  if (!clause) return undefined

  // If it goes on in only some variants, their names follow.
  const names = variantNamesOf(scenario).filter((_, variant) => clauseByVariant[variant] === clause)
  if (names.length === clauseByVariant.length) return clause
  const list = formatList(names.map((name) => `“${name}”`))
  return names.length === 1 ? `${clause} in the variant ${list}` : `${clause} in the variants ${list}`
}
