// Writes the note that the picture does not show a usual run. The user can have chosen it, the scenario can force it, or
// it can be chance:
//
//   This scenario forces the order of the brokers. With Kafka’s random order, the result is 6 ms to 24 s.
//   This run is an unusual one. Usually, writes stop for 31 s with a freeze.

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import type { RepeatedRun } from '../analysis.ts'
import { thresholds } from '../compare.ts'
import { listCompared, stateMeasure, withReading } from '../headline/statements.ts'
import { phraseOf } from '../headline/variantPhrase.ts'
import type { ForcedChoice } from '../labModel.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isInMillis, type Results } from '../measures.ts'
import { compareAmounts, isHarm } from '../outcomes/amount.ts'
import { createRunsWriter, isAmountText } from '../outcomes/cell.ts'
import { distributionOf, formatShare } from '../outcomes/distribution.ts'
import { markOf } from '../outcomes/marks.ts'
import { delayOfFault } from '../outcomes/tableRuns.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { DRAWN, type Note, type NoteAction } from './note.ts'

/** With fewer runs, their median says no more than the drawn one. */
const FEWEST_RUNS = 5

/** Returns the note that the drawn run was chosen, is forced, or is not the usual one. */
export function noteDrawnRun(run: Run, compared: Compared): Note | undefined {
  const note = { id: DRAWN, level: 'fact', variants: listCompared(compared) } as const
  const delayMs = delayOfFault(run)
  if (delayMs > 0) {
    const text = `The picture shows another run of the table, in which your faults start ${formatResultDuration(delayMs)} later.`
    return { ...note, text: [text], action: { kind: 'own run' } }
  }
  const forced = run.model.forcedChoiceIn?.(run.scenario)
  if (forced) {
    // The text grows when the other runs arrive, and a link at its end would jump.
    return { ...note, text: [describeForcedRun(run, compared, forced)], action: run.analysis && { kind: 'table' } }
  }
  if (run.chosenCase && run.isClicked)
    return { ...note, text: ['The picture shows another run of the table.'], action: { kind: 'own run' } }
  return noteUntypicalRun(run, compared)
}

/** Returns the sentence about the method, if the picture has got another seed than that of the scenario. */
export function describeOtherSeed({ chosenCase, isClicked, scenario }: Run): string | undefined {
  if (!chosenCase || isClicked) return undefined
  return `The picture has the seed ${scenario.seed}, with which your faults come closer to the table.`
}

/** Returns the action that draws a run of the table. */
export function offerRun(
  run: Run,
  measure: string,
  variant: number,
  { index }: RepeatedRun,
  isUsual: boolean,
): NoteAction | undefined {
  const show = run.analysis?.tableRuns.variants[variant].find((each) => each.index === index)
  return show && { kind: 'case', measure, show, isUsual }
}

function describeForcedRun(run: Run, compared: Compared, forced: ForcedChoice): string {
  const id = chooseMainMeasure(run)
  const variants = listCompared(compared)
  const write = createRunsWriter(labOf(run.scenario).measures[id], isInMillis(run, id))
  const results: { readonly cell: string; readonly range: string; readonly clause: string }[] = []
  let typical: Results = run
  for (const variant of variants) {
    const distribution = run.analysis && distributionOf(run, id, variant)
    if (!distribution) continue
    const cell = write(distribution.runs)
    const range = variants.length > 1 ? `${cell} ${phraseOf(run.scenario, variant, compared)}` : cell
    typical = withReading(typical, id, variant, distribution.typical.reading)
    results.push({
      cell,
      range,
      clause: isAmountText(cell) ? `the result is ${range}` : stateMeasure(typical, id, compared, [variant]),
    })
  }
  if (results.length === 0) return `${forced.text} A real client picks at random.`
  const areAlike = results.length > 1 && results.every(({ cell }) => cell === results[0].cell && !isAmountText(cell))
  if (areAlike) return `${forced.text} With Kafka’s random order, ${stateMeasure(typical, id, compared, variants)}.`
  const areAmounts = results.every(({ range }) => isAmountText(range))
  const clauses = results.map(({ range, clause }, position) => (areAmounts && position > 0 ? range : clause))
  return `${forced.text} With Kafka’s random order, ${clauses.join(', and ')}.`
}

/** Says what usually happens, if the drawn run is far from that. */
function noteUntypicalRun(run: Run, compared: Compared): Note | undefined {
  // If a scenario lists its calls one by one, other runs only move the fault away from those calls.
  const isScripted = Boolean(run.model.verification?.(withOnlyVariant(run.scenario, 0)).callsEndAt?.length)
  if (isScripted) return undefined
  const id = chooseMainMeasure(run)
  const measure = labOf(run.scenario).measures[id]
  // If the drawn variants lack a difference that the table marks, a small distance from the usual run is enough.
  const threshold = lacksMark(run, id, compared) ? thresholds.large : thresholds.lucky

  for (const variant of listCompared(compared)) {
    const distribution = distributionOf(run, id, variant)
    if (!distribution?.hasOdds || distribution.runs.length < FEWEST_RUNS) continue
    const { typical } = distribution
    if (!typical.reading || !compareAmounts(measure, typical.reading, run.readings[variant][id], threshold)) continue
    const usual = stateMeasure(withReading(run, id, variant, typical.reading), id, compared, [variant])
    // "The group keeps up" can be true of runs with very different values.
    if (usual === stateMeasure(run, id, compared, [variant])) continue

    const isUnlucky = isHarm(measure, run.readings[variant][id]) && !isHarm(measure, typical.reading)
    const text = isUnlucky
      ? `Only ${formatShare(distribution.harmed, distribution)} have this problem. Usually, ${usual}.`
      : `This run is an unusual one. Usually, ${usual}.`
    const action = offerRun(run, id, variant, typical.run, true)
    return { id: DRAWN, level: 'fact', variants: [variant], text: [text], needsTrials: true, action }
  }
  return undefined
}

function lacksMark(run: Run, id: string, [first, second]: Compared): boolean {
  const mark = second === undefined ? undefined : markOf(run, id, [first, second])
  if (!mark) return false
  const [before, after] = [first, second ?? first].map((variant) => run.readings[variant][id])
  return compareAmounts(labOf(run.scenario).measures[id], before, after, thresholds.any) !== mark.direction
}
