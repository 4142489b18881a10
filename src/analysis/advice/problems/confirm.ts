// Goes through a list of remedies, and keeps the first option of each that runs confirm.
//
// If a request timeout of 10 s is already confirmed, another remedy does not offer 5 s as well.

import type { Experiment } from '../../../base/runs/trial.ts'
import { releaseInput, variableInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import type { JudgedLine } from '../../answer/lines.ts'
import { ownerOf, type ValueChange } from '../../results/applied.ts'
import type { Remedy } from '../../results/remedy.ts'
import { isRaised, type TriedChange, toTriedChange } from '../remedies/triedChange.ts'
import type { TodaysRuns } from './today.ts'

/** An option that runs confirm. */
export type ConfirmedChange = TriedChange & {
  readonly remedy: Remedy
  /** All measures in the user's own situation, without and with the change. */
  readonly lines: readonly JudgedLine[]
  /** The id of the measure that the change was tried for. */
  readonly measure: string
  /** That wait still ends in an error. */
  readonly onlyFailsSooner?: true
  /** If it avoids the problem in all tested cases: a sentence about that test. */
  readonly verified?: string
}

/** Finds the first option of a remedy that helps in a certain way. Listing the options takes time, so it is done on demand. */
export type RemedySearch = (
  today: TodaysRuns,
  remedy: Remedy,
  listOptions: () => TriedChange[],
) => Experiment<ConfirmedChange | undefined>

/** A fault can leave a few of a problem that a remedy is meant to avoid. From this many on, removing the rest is a gain. */
export const REPEATED_COUNT = 5
const MAX_ENTRIES = 3

/**
 * Returns `earlierChanges`, followed by the changes that the searches find. Each search goes through all remedies in
 * turn.
 */
export function* confirmRemedies(
  today: TodaysRuns,
  remedies: readonly Remedy[],
  searches: readonly RemedySearch[],
  earlierChanges: readonly ConfirmedChange[],
): Experiment<ConfirmedChange[]> {
  const { scenario, model } = today.cases
  const inputs = variableInputsOf(scenario)
  const changes = [...earlierChanges]

  /** Returns the options of a remedy that fit the scenario, without those that repeat a confirmed change. */
  function listNewOptions(remedy: Remedy): TriedChange[] {
    // A confirmed change blocks other values of its setting in the same direction. The exception is a change from an
    // earlier call that only reduces its problem, because another value may still remove the problem.
    const finalChanges = changes.filter((change) => !earlierChanges.includes(change) || removesProblem(change))
    const takenSettings = finalChanges.flatMap((change) => change.settings)
    return remedy.options
      .map((values) => toTriedChange(scenario, model, inputs, values))
      .filter((option) => option !== undefined)
      .filter((option) => !takenSettings.some((taken) => isSameAdvice(taken, option.settings[0])))
  }

  const lastResorts = remedies.filter((remedy) => remedy.isLastResort)
  const otherRemedies = remedies.filter((remedy) => !remedy.isLastResort)
  for (const search of searches) {
    for (const remedy of [...otherRemedies, ...lastResorts]) {
      // A remedy with `mayFail` adds a guarantee: it fails a write that would otherwise be lost. If one is confirmed,
      // the variant loses records. Other changes cannot be judged until that is fixed, so the search ends.
      if (changes.some((change) => change.remedy.mayFail)) return changes
      // A last resort is only tried if nothing else has helped.
      const hasEnough = remedy.isLastResort ? changes.length > 0 : changes.length >= MAX_ENTRIES
      if (hasEnough) continue
      const change = yield* search(today, remedy, () => listNewOptions(remedy))
      if (change) changes.push(change)
    }
  }
  return changes
}

/** Returns whether a change affects the whole host, or gives up a guarantee. */
export function isDrastic({ scenario, settings, remedy }: ConfirmedChange): boolean {
  return remedy.givesUp !== undefined || settings.some(({ id }) => ownerOf(scenario, id) === 'host')
}

/**
 * Returns whether a change removes its problem. A change of the design, such as more replicas, always counts as that.
 */
function removesProblem({ verified, remedy }: ConfirmedChange): boolean {
  return verified !== undefined || remedy.isDesign === true
}

/** Returns whether both change the same setting in the same direction, or both are upgrades. */
function isSameAdvice(a: ValueChange, b: ValueChange): boolean {
  if (a.id !== b.id) return false
  return a.id === releaseInput.id || isRaised(a) === isRaised(b)
}
