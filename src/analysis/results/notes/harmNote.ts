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

/** Work that is lost comes first, then work that fails, and then any other harm. */
const LOST_RANK = 0
const SERIOUS_RANK = 1
const MILD_RANK = 2

/** `runCount` is the number of runs with the harm. It is infinite if the drawn run has it. */
type Statement = Pick<Note, 'variants' | 'text' | 'action' | 'needsTrials'> & {
  readonly isSerious: boolean
  readonly runCount: number
}

/** The runs of one variant that have a harm which the drawn run lacks. */
type OtherRuns = {
  readonly variant: number
  readonly runs: readonly MeasuredRun[]
  readonly share: string
  readonly isSerious: boolean
}

/** Returns the note about the most serious harm that the headline lacks, if there is one. Of mild ones, it is the most frequent. */
export function noteHarm(run: Run, compared: Compared): Note | undefined {
  const { scenario } = ownRunOf(run)
  const ids = new Set([...labOf(scenario).outcomes.map(({ id }) => id), chooseMainMeasure(run)])
  const harms = [...ids].flatMap((id) => {
    const statement = stateDrawnHarm(run, id, compared) ?? stateOtherRuns(run, id, compared)
    if (!statement) return []
    const rankOfOthers = statement.isSerious ? SERIOUS_RANK : MILD_RANK
    return { ...statement, rank: isLostWork(scenario, id) ? LOST_RANK : rankOfOthers }
  })
  const leastRank = Math.min(...harms.map(({ rank }) => rank))
  const worstHarms = harms.filter(({ rank }) => rank === leastRank)
  const mostRuns = Math.max(...worstHarms.map(({ runCount }) => runCount))
  const harm = worstHarms.find(({ runCount }) => leastRank < MILD_RANK || runCount === mostRuns)
  if (!harm) return undefined

  const { rank, isSerious: _isSerious, runCount: _runCount, ...note } = harm
  // An unchanged example has its harm and its luck on purpose.
  return { ...note, id: rank === LOST_RANK ? LOSS : HARM, level: isUnchangedPreset(scenario) ? 'fact' : 'warning' }
}

/** Returns whether the headline states no harm for a variant. A timeout that expires without a consequence is none. */
function soundsHarmless(run: Run, variant: number): boolean {
  const mainId = chooseMainMeasure(run)
  return Boolean(labOf(run.scenario).measures[mainId].isHarmless) || !isBad(run.readings[variant][mainId])
}

/** The head of a variant has its other harms. So only a loss needs a note, and any harm behind an all-clear. */
function stateDrawnHarm(run: Run, id: string, compared: Compared): Statement | undefined {
  if (id === chooseMainMeasure(run)) return undefined
  const measure = labOf(run.scenario).measures[id]
  const isAllClear = listCompared(compared).every((variant) => soundsHarmless(run, variant))
  if (measure.isHarmless) return undefined
  if (!isAllClear && !isLostWork(run.scenario, id)) return undefined
  const variants = listCompared(compared).filter((variant) => isProblem(measure, run.readings[variant][id]))
  if (variants.length === 0) return undefined
  const text = `${capitalize(stateMeasure(run, id, compared, variants))}.`
  const isSerious = variants.some((variant) => isSeriousHarm(measure, run.readings[variant][id]))
  return { variants, text: [text], action: { kind: 'measure', measure: id }, isSerious, runCount: Infinity }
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
    isSerious: found.some((each) => each.isSerious),
    runCount: runs.length,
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
  if (serious.length > 0) return { variant, runs: serious, share: formatShare(serious, distribution), isSerious: true }

  // A milder harm counts in the headline's own measure, or behind an all-clear. It must be far worse than the drawn run.
  if (id !== chooseMainMeasure(run) && !soundsHarmless(run, variant)) return undefined
  const { unlucky, harmed } = distribution
  const runs = unlucky.length === 0 && !isHarm(measure, drawn) ? harmed : unlucky
  if (runs.length === 0 || compareAmounts(measure, drawn, findMiddle(runs).reading, thresholds.otherCase) !== 'worse')
    return undefined
  return { variant, runs, share: formatShare(runs, distribution), isSerious: false }
}

/** Returns the sentence that keeps a variant from being blamed for a rare harm that all of `variants` can have. */
function describeRareHarm({ analysis }: Run, id: string, variant: number, variants: readonly number[]): string {
  const harm = analysis?.tableRuns.rareHarms.find((each) => each.id === id && each.variant === variant)
  if (!harm) return ''
  const isShared = variants.length > 1 && variants.every((each) => harm.sharedBy.includes(each))
  if (harm.race) return isShared ? `That is ${harm.race}. Both variants have that race.` : `That is ${harm.race}.`
  return isShared ? 'Further runs show that both variants have this problem.' : ''
}
