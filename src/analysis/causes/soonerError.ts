// Advice for a wait that cannot succeed: the application should at least get its error sooner.
//
// For example, the only broker is gone. Kafka 0.8.2 reports that after 927 s, or never if the broker is frozen. Kafka 0.9
// cannot deliver the record either, but says so after 30 s.

import type { Reading } from '../../base/core/measure.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Remedy } from '../results/remedy.ts'
import type { Baseline, Move } from '../trials/compare.ts'
import { type Fixed, firstFix } from '../trials/fix.ts'
import type { TriedChange } from './change.ts'

/** The error must come at least this many times sooner. */
const LEAST_FACTOR = 2

/**
 * Returns the first option with which a hopeless wait fails much sooner, and that change of the wait. If the
 * headline's measure, `main`, is a wait, the other waits do not count.
 */
export function* failingSooner(
  own: Baseline,
  { endsSooner = [] }: Remedy,
  optionsOf: () => TriedChange[],
  main: string,
): Experiment<(Fixed<TriedChange> & { readonly move: Move }) | undefined> {
  const [shown] = own.runs
  if (!shown) return undefined
  const { measures } = labOf(own.cases.scenario)
  const waits = endsSooner.filter((id) => measures[id]?.unit === 'ms')
  const asked = measures[main]?.unit === 'ms' ? waits.filter((id) => id === main) : waits
  const endlessId = asked.find((id) => shown.readings[id]?.atLeast && !shown.isCutShort)
  const id = endlessId ?? asked.find((each) => shown.readings[each]?.fails)
  if (id === undefined) return undefined
  const soonerIn = (moves: readonly Move[] = []): Move | undefined =>
    moves.find((move) => move.id === id && failsSooner(move.was, move.is))
  const fixed = yield* firstFix(own, optionsOf(), {
    // A record that would wait forever now fails, which is the purpose of the change.
    ...(endlessId && { mayFail: true }),
    *screens(option): Experiment<boolean> {
      const [{ measured }] = yield [own.cases.trialOf(shown.where, option.scenario)]
      return failsSooner(shown.readings[id], measured?.readings[id])
    },
  })
  const move = soonerIn(fixed?.moves)
  return fixed && move && { ...fixed, move }
}

function failsSooner(was: Reading | undefined, is: Reading | undefined): boolean {
  if (!was || !is?.fails || is.atLeast) return false
  return LEAST_FACTOR * is.value <= was.value
}
