// Finds the run that shows a line of the table, so that the picture and the explanation have its figures.
//
// For example, a proposal usually loses 100 records, but only 61 with the scenario's seed. The picture then gets a seed
// that loses about 100. The user's faults stay at their times. A case with later faults is drawn only on request.

import type { Reading } from '../../base/core/measure.ts'
import { sum } from '../../base/core/sum.ts'
import { lengthOfCases } from '../../base/runs/caseLength.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { limits } from '../../base/scenario/limits.ts'
import { variantAlone } from '../../base/scenario/variantWorld.ts'
import { amountsDiffer, thresholds } from '../results/compare.ts'
import { amountOf } from '../results/outcomes/amount.ts'
import type { Run } from '../results/run.ts'
import { MAX_RUN_EVENTS } from '../trials/cases.ts'
import { indexOfSeed, seedOfIndex } from '../trials/sharedCases.ts'
import { trialOf } from '../trials/tester.ts'
import { type JudgedLine, pickMarkedRun } from './lines.ts'

/** The distance of a run that ends in another way than the table's figure. Any other is a sum of two fractions. */
const UNLIKE = 10
/** A run within this distance shows the line, so no other one is looked for. */
const CLOSE = 0.15
/** From this distance on, the picture does not show the line. */
const FAR = 0.5
const SEEDS_PER_BATCH = 5
const SEED_SEARCH_EVENTS = 300_000

/** A scenario with one variant has only the first column. */
const listSides = (column: number): number[] => [...new Set([0, column])]

/** Returns how far the readings of today and of a column are from the figures of a line. */
function measureDistance(line: JudgedLine, column: number, readings: readonly (Reading | undefined)[]): number {
  // A picture cannot set two waits beside each other if they are in different steps of a rolling restart.
  let distance = areApart(readings[0], readings[1]) ? FAR : 0
  for (const [side, cell] of listSides(column)
    .map((each) => line.cells[each])
    .entries()) {
    if (!cell) continue
    const [target, amount] = [pickMarkedRun(line, column, cell), amountOf(line.measure, readings[side])]
    // The amounts of what does not end are only the lengths of the runs.
    const isOpen = target.ending === 'open' || target.reading?.countedUntil !== undefined
    if (amount.ending !== target.ending) distance += UNLIKE
    else if (
      !isOpen &&
      amountsDiffer({ ...thresholds.large, factor: 1 }, amount.value, target.value, line.measure.unit)
    )
      distance += Math.abs(amount.value - target.value) / Math.max(amount.value, target.value)
  }
  return distance
}

function areApart(a: Reading | undefined, b: Reading | undefined): boolean {
  if (a?.startsAt === undefined || b?.startsAt === undefined) return false
  return a.startsAt + a.value < b.startsAt || b.startsAt + b.value < a.startsAt
}

/** Returns the index of the case that shows a line best in a column and in today's. The first stays if it is close. */
export function chooseTypicalCase(line: JudgedLine, column: number): number | undefined {
  const [todayRuns, runs = []] = [0, column].map((each) => line.cells[each]?.distribution.runs)
  const todayByIndex = new Map(todayRuns?.map(({ run, reading }) => [run.index, reading]))
  // The runs of a race also differ in the delay of select(), which an index does not say.
  const candidates = runs
    .filter(({ run }) => !run.isOfRace || run.index % 2 === 0)
    .map(({ run: { index }, reading }) => ({
      index,
      distance: measureDistance(line, column, [todayByIndex.get(index), reading]),
    }))
  return chooseClosest(candidates)?.index
}

type Candidate = { readonly index: number; readonly distance: number }

function chooseClosest(candidates: readonly Candidate[]): Candidate | undefined {
  const first = candidates.find(({ index }) => index === 0)
  if (first && first.distance <= CLOSE) return first
  return candidates.toSorted((a, b) => a.distance - b.distance || a.index - b.index).at(0)
}

/** The run to draw for a line. If it is far from the line, `typicalIndex` names a case that shows it. */
export type DrawnSeed = {
  readonly index: number
  readonly typicalIndex?: number | undefined
  /** The run has the harm if the line has it, and its wait ends in the same way. */
  readonly showsEnding: boolean
}

/** Returns the seed with which the user's own run comes closest to a line. `ofColumns` has the variant of each column. */
export function* chooseSeed(
  ownRun: Run,
  line: JudgedLine,
  column: number,
  ofColumns: readonly number[],
): Experiment<DrawnSeed> {
  const variants = listSides(column).map((each) => ofColumns[each])
  const { model, scenario, readings, events } = ownRun
  const ownReadings = variants.map((variant) => readings[variant][line.id])
  let best: Candidate = { index: 0, distance: measureDistance(line, column, ownReadings) }
  // No seed undoes a forced order, and a variant's own seed is what the user compares.
  const hasOtherSeeds =
    model.verification &&
    !model.forcedChoiceIn?.(scenario) &&
    scenario.variants.every(({ world }) => world?.seed === undefined)
  const affordableCount = Math.floor(SEED_SEARCH_EVENTS / sum(variants.map((variant) => events[variant])))
  const seedCount = hasOtherSeeds ? Math.min(limits.otherSeeds, affordableCount) : 0
  const systems = variants.map((variant) => ({
    scenario: variantAlone(scenario, variant),
    length: lengthOfCases(ownRun, scenario.until === 'auto', variant),
  }))

  for (let done = 0; done < seedCount && best.distance > CLOSE; done += SEEDS_PER_BATCH) {
    const indexes = Array.from({ length: Math.min(SEEDS_PER_BATCH, seedCount - done) }, (_, n) => indexOfSeed(done + n))
    const results = yield indexes.flatMap((index) =>
      systems.map((system) =>
        trialOf(
          model,
          { scenario: system.scenario, seed: seedOfIndex(scenario, index) },
          system.length,
          MAX_RUN_EVENTS,
        ),
      ),
    )
    for (const [position, index] of indexes.entries()) {
      const pair = results
        .slice(systems.length * position, systems.length * (position + 1))
        .map(({ measured }) => measured?.readings[line.id])
      const distance = measureDistance(line, column, pair)
      // A picture that changes by itself must get clearly better.
      const neededLead = best.index === 0 ? CLOSE / 2 : 0
      if (distance < best.distance - neededLead) best = { index, distance }
    }
  }
  const typicalIndex = best.distance >= FAR ? chooseTypicalCase(line, column) : undefined
  return { index: best.index, typicalIndex, showsEnding: best.distance < UNLIKE }
}
