// Chooses the figures that a sentence about the table states for one measure, and the words that say which runs have them.

import { labOf } from '../../../base/scenario/labs.ts'
import { chooseFromTable, showsTargets } from '../outcomes/drawnCase.ts'
import { orderForTable } from '../outcomes/rowNames.ts'
import type { OutcomeTarget } from '../outcomes/targets.ts'
import { targetsOf } from '../outcomes/targets.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { NamedVariant } from './variantPhrase.ts'

export type StatedResults = {
  /** In the order of `variants`. */
  readonly targets: readonly OutcomeTarget[]
  /** The compared variants, in the order of the table. */
  readonly variants: readonly number[]
  /** False if the drawn run does not show the measure as the table has it. The figures are then those of the table. */
  readonly isDrawn: boolean
}

const NUMBER_WORDS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/** Returns whether the user has chosen to draw another run than the page would. */
export function showsClickedRun(run: Run, compared: Compared): boolean {
  if (!run.isClicked) return false
  return (run.chosenCase?.index ?? 0) !== (chooseFromTable(run, compared)?.index ?? 0)
}

/** Returns the results to state. With `isAsDrawn`, they are those of the drawn run in any case, and claim nothing about others. */
export function chooseStatedResults(run: Run, compared: Compared, id: string, isAsDrawn = false): StatedResults {
  const variants = orderForTable(run, compared)
  const drawn = variants.map((variant): OutcomeTarget => ({ reading: run.readings[variant][id] }))
  if (isAsDrawn) return { targets: drawn, variants, isDrawn: true }

  const targets = targetsOf(run, id, variants)
  if (!showsTargets(run, id, variants)) return { targets, variants, isDrawn: false }
  return {
    targets: drawn.map((each, position) => ({ ...each, share: targets[position].share })),
    variants,
    isDrawn: true,
  }
}

export const hasShare = ({ targets }: StatedResults): boolean => targets.some(({ share }) => share)

/** Returns `in 9 of 50 runs` if that is true of all variants, or `in about one run in three` if their shares differ a little. */
export function describeCommonShare(run: Run, { targets }: StatedResults): string | undefined {
  const exact = targets.map(({ share }) => share && formatExactShare(run, share))
  const rough = targets.map(({ share }) => share && formatRoughShare(run, share))
  return [exact, rough].find((texts) => texts[0] && new Set(texts).size === 1)?.[0]
}

/** Returns the variants with phrases that have their own shares: `in 9 of 50 runs with acks=1`. */
export function withShares(run: Run, stated: StatedResults, variants: readonly NamedVariant[]): NamedVariant[] {
  return variants.map((variant) => {
    const { share } = stated.targets[stated.variants.indexOf(variant.index)]
    return share ? { ...variant, phrase: `${formatExactShare(run, share)} ${variant.phrase}` } : variant
  })
}

type Share = NonNullable<OutcomeTarget['share']>

const nameRun = ({ scenario }: Run): string => labOf(scenario).runNoun ?? 'run'

/** Returns `in 9 of 50 runs`. */
export function formatExactShare(run: Run, { count, total }: Share): string {
  return count === undefined ? `in some ${nameRun(run)}s` : `in ${count} of ${total} ${nameRun(run)}s`
}

function formatRoughShare(run: Run, { count = 1, total = 0 }: Share): string | undefined {
  const word = NUMBER_WORDS[Math.round(total / count) - 2]
  return word && `in about one ${nameRun(run)} in ${word}`
}
