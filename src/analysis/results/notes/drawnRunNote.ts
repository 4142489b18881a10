// Writes the note that the picture does not show a usual run. The user can have chosen it, the scenario can force it, or it
// can be a matter of luck:
//
//   This scenario forces the order of the brokers. With Kafka’s random order, the result is 6 ms to 24 s.
//   The picture shows an unusual run, in which writes stop for 37 s with the proposal.

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { joinWords } from '../../../base/core/wording.ts'
import { enabledFaultsOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import { thresholds } from '../compare.ts'
import { clauseOf } from '../headline/clauses.ts'
import type { ForcedChoice } from '../labModel.ts'
import type { Results } from '../measures.ts'
import { compareAmounts } from '../outcomes/amount.ts'
import { createRunsWriter } from '../outcomes/cell.ts'
import { distributionOf } from '../outcomes/distribution.ts'
import { markOf } from '../outcomes/marks.ts'
import { ownRunOf } from '../outcomes/tableRuns.ts'
import {
  chooseStatedResults,
  findTypicalResult,
  listUntypicalVariants,
  withStatedResults,
} from '../outcomes/typicalRuns.ts'
import type { Run } from '../run.ts'
import type { Note } from './note.ts'
import type { NoteSubject } from './noteSubject.ts'
import { offerRun, stateInVariant } from './noteSubject.ts'

/** Returns the note that the drawn run was chosen, is forced, or is not the usual one. */
export function noteDrawnRun(subject: NoteSubject): Note | undefined {
  const { run, indexes } = subject
  const forced = run.model.forcedChoiceIn?.(run.scenario)
  const note = { id: 'drawn', level: 'fact', variants: indexes } as const
  if (run.chosenCase) {
    return { ...note, text: [describeChosenRun(run)], action: { kind: 'own run' } }
  }
  if (forced) {
    const runOfHeadline = subject.isOwn ? noteRunUnlikeHeadline(subject)?.action : undefined
    // The text grows when the other runs arrive, and a link at its end would jump.
    const action = run.analysis && (runOfHeadline ?? ({ kind: 'table' } as const))
    return { ...note, text: [describeForcedRun(subject, forced)], action }
  }
  return subject.isOwn ? noteRunUnlikeHeadline(subject) : noteUntypicalRun(subject)
}

/** The bars of the faults edit the scenario, and so they keep its times. A reader must know if this run has other times. */
function describeChosenRun(run: Run): string {
  const [ownFault, fault] = [ownRunOf(run), run].map(({ scenario }) => enabledFaultsOf(scenario).at(0))
  const delayMs = ownFault && fault ? fault.at - ownFault.at : 0
  if (delayMs <= 0) return 'The picture shows another run from the table.'
  return `The picture shows another run from the table, in which the first fault starts ${formatResultDuration(delayMs)} later.`
}

function describeForcedRun({ run, variants, statement: { id }, isOwn }: NoteSubject, forced: ForcedChoice): string {
  if (!run.analysis) return `${forced.text} A real client picks at random.`
  if (isOwn) return `${forced.text} That applies only to the picture. The results are those of Kafka’s random order.`
  const ranges: string[] = []
  for (const { index, phrase } of variants) {
    const runs = distributionOf(run, id, index)?.runs
    const range = runs && createRunsWriter(run, id)(runs)
    if (range) ranges.push(variants.length > 1 ? `${range} ${phrase}` : range)
  }
  if (ranges.length === 0) return `${forced.text} A real client picks at random.`
  return `${forced.text} With Kafka’s random order, the result is ${ranges.join(', and ')}.`
}

/** Says what the picture shows, if the headline of the user's own scenario has the figure of another run. */
function noteRunUnlikeHeadline({ run, variants, indexes, statement: { id, stated } }: NoteSubject): Note | undefined {
  const measure = labOf(run.scenario).measures[id]
  const variant = variants.find(({ index }) => {
    const isFar = compareAmounts(measure, stated.readings[index][id], run.readings[index][id], thresholds.untypical)
    return isFar && !haveSameClause(run, stated, id, index)
  })
  if (!variant) return undefined

  const { run: statedRun, frequency } = chooseStatedResults(run, id, indexes)[indexes.indexOf(variant.index)]
  const drawn = stateInVariant(run, id, variant, variants)
  const text = frequency
    ? `The picture shows a run in which ${drawn}.`
    : `The picture shows an unusual run, in which ${drawn}.`
  const action = statedRun && offerRun(run, id, variant.index, statedRun, !frequency)
  return { id: 'drawn', level: 'fact', variants: [variant.index], text: [text], needsTrials: true, action }
}

/** Says what usually happens, if the drawn run of an example is far from that. */
function noteUntypicalRun({ run, variants, indexes, statement: { id, isOneClause } }: NoteSubject): Note | undefined {
  // If a scenario lists its calls one by one, other runs only move the fault away from those calls.
  const isScripted = run.model.verification?.(withOnlyVariant(run.scenario, 0)).callsEndAt !== undefined
  if (isScripted) return undefined
  // If the variants are equal only by luck, a small distance from the usual run is enough.
  const isEqualByLuck = isOneClause && indexes.length === 2 && markOf(run, id, [indexes[0], indexes[1]]) !== undefined
  const untypicalIndexes = listUntypicalVariants(
    run,
    id,
    indexes,
    isEqualByLuck ? thresholds.untypical : thresholds.lucky,
  )
  const typicalResults = indexes.map((index) => findTypicalResult(run, id, index))
  const usual = withStatedResults(run, id, indexes, typicalResults)
  const variant = variants.find(
    ({ index }) => untypicalIndexes.includes(index) && !haveSameClause(run, usual, id, index),
  )
  if (!variant) return undefined

  const typicalRun = typicalResults[indexes.indexOf(variant.index)].run
  const text = `This run is an unusual one. Usually, ${stateInVariant(usual, id, variant, variants)}.`
  const action = typicalRun && offerRun(run, id, variant.index, typicalRun, true)
  return { id: 'drawn', level: 'fact', variants: [variant.index], text: [text], needsTrials: true, action }
}

/** "The group keeps up" can be true of runs with very different values. */
const haveSameClause = (a: Results, b: Results, id: string, variant: number): boolean =>
  joinWords(clauseOf(a, id, variant)) === joinWords(clauseOf(b, id, variant))
