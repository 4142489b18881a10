// Judges a change in one situation, and writes its line: "If the leader is killed, writes stop for 21 s instead of 11 s."
//
// The figures are those of one case, which the line's link draws. It is the middle one of the cases that show the difference.

import type { Reading } from '../../../base/core/measure.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
import type { SituationResult } from '../../results/analysis.ts'
import type { SituationPair } from '../../results/comparison/situationPair.ts'
import type { LabModel } from '../../results/labModel.ts'
import { formatCounted } from '../../results/measures.ts'
import type { ChangeDirection } from '../../results/outcomes/amount.ts'
import { amountOf, findMiddle, isHarm, orderAmounts } from '../../results/outcomes/amount.ts'
import type { OutcomeMark } from '../../results/outcomes/judge.ts'
import { findLargeChange, isMark, judge } from '../../results/outcomes/judge.ts'
import { isMinorChange, sortOutcomes } from '../../results/outcomes/leadOutcome.ts'
import type { Situation } from '../../results/remedy.ts'
import { scenarioOfCase } from '../../trials/sharedCases.ts'
import { describeMove, describeReading } from '../effects.ts'
import type { PairedCase } from './pairedCases.ts'
import { listJudgedMeasures } from './pairedCases.ts'

/** A measure with a mark, the cases that show it, and the middle one of those. */
type Difference = OutcomeMark & {
  readonly id: string
  readonly cases: readonly PairedCase[]
  readonly example: PairedCase
}

/** `pair` has the scenario of the situation, and `cases` are its runs. */
export function judgeSituation(
  model: LabModel,
  pair: SituationPair,
  situation: Situation,
  cases: readonly PairedCase[],
): SituationResult {
  const { scenario } = pair
  const { label, name } = situation
  const differences = listDifferences(scenario, situation, cases)
  const lead = differences.find(({ direction }) => direction === 'worse') ?? differences.at(0)
  if (!lead) return { name, runs: cases.length, text: '', isSerious: false, scenario }

  const { id, direction, example } = lead
  const others = differences.filter((other) => other !== lead && other.cases.includes(example))
  // A longer wait can be the smaller part of a cost that also repeats records.
  const isWait = (measureId: string): boolean => labOf(scenario).measures[measureId].unit === 'ms'
  const addsCount = direction === 'worse' && isWait(id)
  const furtherCost = others.find((other) => addsCount && other.direction === direction && !isWait(other.id))
  const opposite = others.find((other) => other.direction !== direction)
  const share = lead.isOfSomeRuns ? `in ${lead.cases.length} of ${cases.length} ${nameRuns(scenario)}, ` : ''
  const listClauses = (each?: Difference): string[] => (each ? describeChange(pair, each.id, example) : [])
  const clauses = [[lead, furtherCost].flatMap(listClauses).join(', and '), ...listClauses(opposite)]
  return {
    name,
    runs: cases.length,
    direction,
    text: `${capitalize(label)}, ${share}${clauses.join(', but ')}.`,
    isSerious: direction === 'worse' && !situation.endsInError && isSerious(scenario, id, example),
    scenario: { ...asInTrials(model, scenario, example.index), measure: id, view: { drawnRun: example.index } },
  }
}

const nameRuns = (scenario: Scenario): string => `${labOf(scenario).runNoun ?? 'run'}s`

/** Returns the marked measures, the most serious first. */
function listDifferences(scenario: Scenario, situation: Situation, cases: readonly PairedCase[]): Difference[] {
  const pairs = cases.map(({ readings }) => readings)
  const differences = listJudgedMeasures(scenario, situation).flatMap((id): Difference[] => {
    const mark = judge(scenario, id, pairs)
    if (!isMark(mark)) return []
    const showing = listShowingCases(scenario, id, mark.direction, cases)
    const example = showing.length > 0 ? findMiddle(showing) : undefined
    const isNoticed = example && (situation.endsInError || isNoticeable(scenario, id, example))
    return isNoticed ? [{ ...mark, id, cases: showing, example }] : []
  })
  const readings = [0, 1].map((side) =>
    Object.fromEntries(differences.map(({ id, example }) => [id, example.readings[side][id]])),
  )
  const ids = sortOutcomes({ scenario, readings }, [0, 1], Object.keys(readings[0]))
  return differences.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
}

/** Returns the cases in which a measure moves in this direction, in the order of the worse side's amounts. */
function listShowingCases(
  scenario: Scenario,
  id: string,
  direction: ChangeDirection,
  cases: readonly PairedCase[],
): PairedCase[] {
  const measure = labOf(scenario).measures[id]
  const findWorseAmount = ({ readings }: PairedCase) => amountOf(measure, readings[direction === 'worse' ? 1 : 0][id])
  return cases
    .filter(({ readings: [before, after] }) => before[id] && after[id])
    .filter(({ readings: [before, after] }) => findLargeChange(measure, before[id], after[id]) === direction)
    .sort((a, b) => orderAmounts(findWorseAmount(a), findWorseAmount(b)))
}

/** Nobody notices a wait that is harmless in both systems, or a change that is small beside the longest wait. */
function isNoticeable(scenario: Scenario, id: string, { readings }: PairedCase): boolean {
  const measure = labOf(scenario).measures[id]
  if (measure.unit === 'count') return true
  return readings.some((each) => isHarm(measure, each[id])) && !isMinorChange({ scenario, readings }, id, [0, 1])
}

/** A trial goes on for as long as anything can still end its wait, so one that is still open has stopped for good. */
function isSerious(scenario: Scenario, id: string, { readings: [, after] }: PairedCase): boolean {
  return after[id]?.severity === 'failure' || labOf(scenario).measures[id].isLoss === true
}

function describeChange({ scenario, isEdit }: SituationPair, id: string, { readings }: PairedCase): string[] {
  const [was, is] = readings.map((each) => withLowerBound(each[id]))
  if (!was || !is) return []
  const measure = labOf(scenario).measures[id]
  const earlier = isEdit ? 'before' : 'today'
  if (amountOf(measure, was).ending === 'none') return [describeReading(scenario, id, is)]
  // Only a count of harms is clear without its clause, as in "no records fail (21 today)".
  const isGone = measure.harm !== undefined && measure.unit === 'count' && is.value === 0 && !is.hasNothingToCount
  if (isGone) return [`${describeReading(scenario, id, is)} (${formatCounted(was)} ${earlier})`]
  return [describeMove(scenario, { id, was, is }, earlier)]
}

/** A count that was still growing when its trial ended is stated with "at least". */
function withLowerBound(reading: Reading | undefined): Reading | undefined {
  return reading?.countedUntil === undefined ? reading : { ...reading, atLeast: true }
}

/** The trials of a large system or of a late case are reduced runs, and an exact one would have other figures. */
function asInTrials(model: LabModel, scenario: Scenario, caseIndex: number): Scenario {
  const ofCase = scenarioOfCase(model, scenario, caseIndex) ?? scenario
  const isReduced = [0, 1].some((variant) => model.reductionOf?.(variantAlone(ofCase, variant)))
  return isReduced ? withDetail(scenario, 'reduced') : scenario
}
