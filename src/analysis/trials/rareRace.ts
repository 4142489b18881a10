// Keeps the runs with a rare race apart from the others, so that they do not decide whether a requirement holds.
//
// For example, 1 of several hundred producers reconnects to a frozen leader again and again, and waits for minutes. That
// can happen with any request timeout. A sweep would meet it with some values and miss it with others, so luck would
// decide the range. The lab recognizes such a run from its events (`Reading.isRaced`). If many seeds have the race, it
// is not rare in that system, and its runs count like all others.
//
// A `Tally` sums up some runs for one requirement: how many there are, how many have failed, and which is the worst.

import type { Requirement } from '../results/requirementTypes.ts'
import { merged, type Tally, type TestedRun } from './tally.ts'

/** The runs of one check for one requirement. A tally is undefined until it has a run. */
export type RunLedger = {
  readonly all: Tally
  /** The runs that miss the requirement in the race. */
  readonly raced: Tally | undefined
  /** All other runs. */
  readonly usual: Tally | undefined
  /** The seeds of `raced`. Many start times of one seed can have the same race, so they count once. */
  readonly racedSeeds: readonly number[]
}

/** A race is rare if at most this share of the seeds has it. */
const RARE_SHARE = 0.1
/** A race in at most this many seeds is rare, however small the sample is. */
const FEW_SEEDS = 2

/** Returns the ledger with one more run, which is given as a tally of its own. `ledger` is undefined for the first run. */
export function withRun(requirement: Requirement, ledger: RunLedger | undefined, run: Tally): RunLedger {
  const addRunTo = (tally: Tally | undefined): Tally => (tally ? merged(requirement, tally, run) : run)
  const { raced, usual, racedSeeds = [] } = ledger ?? {}
  const all = addRunTo(ledger?.all)

  if (isRaced(requirement, run)) {
    // `run` is a tally of one run, so its worst run is that run.
    const { seed } = run.worst
    const seeds = racedSeeds.includes(seed) ? racedSeeds : [...racedSeeds, seed]
    return { all, raced: addRunTo(raced), usual, racedSeeds: seeds }
  }
  // Until the first race, all runs are usual ones, so they need no tally of their own.
  if (!raced) return { all, raced, usual: all, racedSeeds }
  return { all, raced, usual: addRunTo(usual), racedSeeds }
}

/** Returns whether the one run of a tally misses the requirement in a race that the requirement ignores. */
export function isRaced(requirement: Requirement, run: Tally): boolean {
  if (!requirement.ignoresRareRace) return false
  return run.failed > 0 && run.worst.reading?.isRaced === true
}

/** Returns the runs that decide the requirement: the usual ones if the race is rare, or else all. */
export function countedTallyOf(ledger: RunLedger): Tally {
  if (ledger.usual && isRaceRare(ledger)) return ledger.usual
  return ledger.all
}

/** Returns the worst of the runs that do not count, or undefined if all count. */
export function rareRaceIn(ledger: RunLedger): TestedRun | undefined {
  return isRaceRare(ledger) ? ledger.raced?.worst : undefined
}

function isRaceRare({ all, usual, racedSeeds }: RunLedger): boolean {
  const hasRaceInEachRun = usual === undefined
  if (hasRaceInEachRun) return false
  // The sample has the values of the runs that were chosen before any result was known. Each of them has its own seed.
  const seedCount = all.sample.length
  return racedSeeds.length <= Math.max(FEW_SEEDS, RARE_SHARE * seedCount)
}
