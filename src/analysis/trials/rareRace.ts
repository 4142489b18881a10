// Keeps the runs with a rare race apart from the others, for a requirement that ignores them.
//
// For example, 1 of several hundred producers reconnects to a frozen leader again and again, and waits for minutes. That
// can happen with any request timeout. A sweep would meet it with some values and miss it with others, so luck would
// decide the range. The lab recognizes such a run from its events (`Reading.isRaced`). If many seeds have the race, it
// is not rare in that system, and its runs count like all others.

import type { Requirement } from '../results/requirementTypes.ts'
import { merged, type Tally, type TestedRun } from './tally.ts'

/** All runs of a check for one requirement. */
export type RunLedger = {
  readonly all: Tally
  /** The runs that miss the requirement in the race, and the other runs. */
  readonly raced: Tally | undefined
  readonly usual: Tally | undefined
  /** The seeds of `raced`. Many start times of one seed can have the same race, so they count once. */
  readonly racedSeeds: readonly number[]
}

/** A race is rare if at most this share of the seeds has it. In a small sample, so is a race of `FEW_SEEDS`. */
const RARE_SHARE = 0.1
const FEW_SEEDS = 2

/** Whether the one run of a tally misses the requirement in a race that the requirement ignores. */
export const isRaced = ({ ignoresRareRace }: Requirement, { failed, worst }: Tally): boolean =>
  ignoresRareRace === true && failed > 0 && worst.reading?.isRaced === true

/** Adds the tally of one run. */
export function withRun(requirement: Requirement, ledger: RunLedger | undefined, run: Tally): RunLedger {
  const addTo = (tally: Tally | undefined): Tally => (tally ? merged(requirement, tally, run) : run)
  const { raced, usual, racedSeeds = [] } = ledger ?? {}
  const all = addTo(ledger?.all)
  if (!isRaced(requirement, run)) return { all, raced, usual: raced ? addTo(usual) : all, racedSeeds }
  return { all, raced: addTo(raced), usual, racedSeeds: [...new Set([...racedSeeds, run.worst.seed])] }
}

/** Returns the runs that decide the requirement. */
export const countedTallyOf = (ledger: RunLedger): Tally => (isRare(ledger) && ledger.usual) || ledger.all

/** Returns the worst of the runs that do not count. */
export const rareRaceIn = (ledger: RunLedger): TestedRun | undefined =>
  isRare(ledger) ? ledger.raced?.worst : undefined

function isRare({ all, usual, racedSeeds }: RunLedger): boolean {
  // Each run of the sample has its own seed.
  return usual !== undefined && racedSeeds.length <= Math.max(FEW_SEEDS, RARE_SHARE * all.sample.length)
}
