// Writes the note about a harm that the headline does not show. That has one measure of one run, so a loss can be in
// another measure, and any harm can be in other runs:
//
//   The cluster loses 101 acknowledged records with acks=1.
//   In 9 of 50 runs, the cluster loses 1 acknowledged record.

import { capitalize } from '../../../base/core/text/grammar.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { thresholds } from '../compare.ts'
import { listCompared, stateMeasure, withReading } from '../headline/statements.ts'
import { phraseOf } from '../headline/variantPhrase.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad, isProblem } from '../measures.ts'
import { compareAmounts, findMiddle, isHarm } from '../outcomes/amount.ts'
import { distributionOf, formatShare, type MeasuredRun } from '../outcomes/distribution.ts'
import { isSeriousHarm } from '../outcomes/judge.ts'
import { isLostWork } from '../outcomes/leadOutcome.ts'
import { ownRunOf } from '../outcomes/tableRuns.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { offerRun } from './drawnRunNote.ts'
import { HARM, LOSS, type Note } from './note.ts'

type Statement = Pick<Note, 'variants' | 'text' | 'action' | 'needsTrials'>

/** The runs of one variant that have a harm which the drawn run lacks. */
type OtherRuns = { readonly variant: number; readonly runs: readonly MeasuredRun[]; readonly share: string }

/** Returns the note about the most serious harm that the headline lacks, if there is one. */
export function noteHarm(run: Run, compared: Compared): Note | undefined {
  const { scenario } = ownRunOf(run)
  const ids = new Set([...labOf(scenario).outcomes.map(({ id }) => id), chooseMainMeasure(run)])
  const lossesFirst = [...ids].sort((a, b) => Number(isLostWork(scenario, b)) - Number(isLostWork(scenario, a)))
  for (const id of lossesFirst) {
    const statement = stateDrawnHarm(run, id, compared) ?? stateOtherRuns(run, id, compared)
    if (!statement) continue
    // An unchanged example has its harm and its luck on purpose.
    const level = isUnchangedPreset(scenario) ? 'fact' : 'warning'
    return { ...statement, id: isLostWork(scenario, id) ? LOSS : HARM, level }
  }
  return undefined
}

/** The head of a variant has its other harms. So only a loss needs a note, and any harm behind an all-clear. */
function stateDrawnHarm(run: Run, id: string, compared: Compared): Statement | undefined {
  const mainId = chooseMainMeasure(run)
  if (id === mainId) return undefined
  const measure = labOf(run.scenario).measures[id]
  const isAllClear = listCompared(compared).every((variant) => !isBad(run.readings[variant][mainId]))
  if (measure.isHarmless) return undefined
  if (!isAllClear && !isLostWork(run.scenario, id)) return undefined
  const variants = listCompared(compared).filter((variant) => isProblem(measure, run.readings[variant][id]))
  if (variants.length === 0) return undefined
  const text = `${capitalize(stateMeasure(run, id, compared, variants))}.`
  return { variants, text: [text], action: { kind: 'measure', measure: id } }
}

function stateOtherRuns(run: Run, id: string, compared: Compared): Statement | undefined {
  const found = listCompared(compared).flatMap((variant) => findOtherRuns(run, id, variant) ?? [])
  if (found.length === 0) return undefined
  const [{ variant, runs, share }, ...others] = found.sort((a, b) => b.runs.length - a.runs.length)

  // A typical loss of 2 records would hide that other runs lose 12,000. The example is then the worst run.
  const [typical, worst] = [findMiddle(runs), runs[runs.length - 1]]
  const isSkewed = worst.reading?.noun !== undefined && worst.value > thresholds.otherCause.factor * typical.value
  const example = isSkewed ? worst : typical
  const reading = example.reading && { ...example.reading, isUpperBound: isSkewed }
  const clause = stateMeasure(withReading(run, id, variant, reading), id, compared, [variant])
  const order = run.analysis?.tableRuns.hasRandomOrder ? ' with Kafka’s random order' : ''
  const sentences = [
    `In ${share}${order}, ${clause}.`,
    // A note about only one variant would seem to clear the other.
    ...others.map(
      (other) => `The same problem occurs in ${other.share} ${phraseOf(run.scenario, other.variant, compared)}.`,
    ),
    describeRareHarm(run, id, variant, others.length === 0 ? listCompared(compared) : [variant]),
  ]
  return {
    variants: found.map((each) => each.variant).sort(),
    text: [sentences.filter(Boolean).join(' ')],
    needsTrials: true,
    action: offerRun(run, id, variant, example.run, false),
  }
}

function findOtherRuns(run: Run, id: string, variant: number): OtherRuns | undefined {
  const measure = labOf(run.scenario).measures[id]
  const drawn = run.readings[variant][id]
  const distribution = run.analysis && distributionOf(run, id, variant)
  if (!distribution || measure.isHarmless || isSeriousHarm(measure, drawn)) return undefined
  // If a wait is still going on when its run ends, nobody knows whether it would fail too.
  if (measure.unit === 'ms' && (drawn?.isCutOff || drawn?.atLeast)) return undefined

  const serious = distribution.runs.filter(({ reading }) => isSeriousHarm(measure, reading))
  if (serious.length > 0) return { variant, runs: serious, share: formatShare(serious, distribution) }

  // A milder harm counts only in the headline's own measure, and only if it is far worse than the drawn run.
  if (id !== chooseMainMeasure(run)) return undefined
  const { unlucky, harmed } = distribution
  const runs = unlucky.length === 0 && !isHarm(measure, drawn) ? harmed : unlucky
  if (runs.length === 0 || compareAmounts(measure, drawn, findMiddle(runs).reading, thresholds.otherCase) !== 'worse')
    return undefined
  return { variant, runs, share: formatShare(runs, distribution) }
}

/** Returns the sentence that keeps a variant from being blamed for a rare harm that all of `variants` can have. */
function describeRareHarm({ analysis }: Run, id: string, variant: number, variants: readonly number[]): string {
  const harm = analysis?.tableRuns.rareHarms.find((each) => each.id === id && each.variant === variant)
  if (!harm) return ''
  const isShared = variants.length > 1 && variants.every((each) => harm.sharedBy.includes(each))
  if (harm.race) return isShared ? `That is ${harm.race}. Both variants have that race.` : `That is ${harm.race}.`
  return isShared ? 'Further runs show that both variants have this problem.' : ''
}
