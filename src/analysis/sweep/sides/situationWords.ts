// Chooses the sentences for the two situations of a timeout. They are the lab's own, unless the user's faults stand for a
// situation and are of another kind than the lab's.

import { groupBy } from '../../../base/core/groupBy.ts'
import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { equalFaultsKeyOf, nameEqualFaults } from '../../../base/scenario/faultTexts.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Sides } from './tradeOff.ts'
import type { DelayWords } from './tradeOffWords.ts'

/** A sentence names at most this many faults. */
const MAX_NAMED_FAULTS = 2

/** Returns a clause that follows "if": `brokers 1 and 2 are offline and broker 3 freezes`. */
export function nameFaults({ world, lab, variants }: Scenario, faults: readonly Fault[]): string {
  const groups = groupBy(faults, (fault) => equalFaultsKeyOf(fault, world.nodes, lab))
  const names = [...groups.values()].map((equalFaults) => nameEqualFaults(equalFaults, world.nodes, lab))
  if (names.length > MAX_NAMED_FAULTS) return `the ${faults.length} faults of this scenario happen`
  const variantsHaveOwnFaults = variants.length > 1 && variants.some((variant) => variant.world?.faults)
  return formatList(names, variantsHaveOwnFaults ? 'or' : 'and')
}

const kindsOf = (faults: readonly Fault[] = []): string => faults.map(({ kind }) => kind).join()

/** Returns the failure as a clause that follows "if". */
export const failureClauseOf = ({ faultsAre, ownFaultsClause, tradeOff }: Sides): string =>
  faultsAre === 'failure' ? ownFaultsClause : tradeOff.words.failure

/** Whether the lab's sentences describe the delay. They also fit a fault of the user's that is of the lab's kind. */
export function hasUsualDelay({ faultsAre, ownFaults, tradeOff: { delay } }: Sides): boolean {
  return faultsAre !== 'delay' || kindsOf(ownFaults) === kindsOf(delay.worldFor(delay.length).faults)
}

export function delayWordsOf(sides: Sides): DelayWords {
  const { delay, harm, noHarm } = sides.tradeOff.words
  if (hasUsualDelay(sides)) return delay
  return {
    ask: [`In this scenario, ${sides.ownFaultsClause}. That can last for `, '.'],
    condition: (length) => `your fault can last ${length}`,
    harms: (length) => `${harm} if your fault lasts ${length}`,
    isSurvived: (length) => `${noHarm} even if your fault lasts ${length}`,
  }
}

/** Returns a clause about a delay of `lengthMs` that is too long for the timeout. Without a length, it is about the user's faults as they are. */
export function describeHarm(sides: Sides, lengthMs = sides.length): string {
  const { harm, harmWhenHealthy } = sides.tradeOff.words
  if (lengthMs === undefined) return `${harm} in this scenario`
  if (lengthMs === 0) return harmWhenHealthy
  return delayWordsOf(sides).harms(formatPreciseDuration(lengthMs))
}

/** Returns the clause for a delay that the timeout outlasts. */
export function describeSurvival(sides: Sides, lengthMs = sides.length): string {
  const { noHarm, noHarmWhenHealthy } = sides.tradeOff.words
  if (lengthMs === undefined) return `${noHarm} in this scenario`
  if (lengthMs === 0) return noHarmWhenHealthy
  return delayWordsOf(sides).isSurvived(formatPreciseDuration(lengthMs))
}

/** Returns the names of the two requirements, for tables and for `verify`. */
export function labelRequirements(sides: Sides): { readonly failure: string; readonly delay: string } {
  const { words, failure } = sides.tradeOff
  const delay = `“${describeSurvival(sides)}”`
  if (sides.limit === undefined) return { failure: `${failure.measure} if ${failureClauseOf(sides)}`, delay }
  return { failure: `“${words.waitsUpTo(failureClauseOf(sides), formatPreciseDuration(sides.limit))}”`, delay }
}
