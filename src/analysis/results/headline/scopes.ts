// Adds to a sentence about a wait which partitions have it. "Writes never resume" would be false of a topic in which 3 of
// 4 partitions still work.
//
//   Writes never resume in 1 of 4 partitions
//   Writes stop for 10 s with a crash, and for 31 s with a freeze, in 2 of 6 partitions
//   Writes stop for 10 s in 3 of 6 partitions with a crash, and for 31 s in 1 of 6 (up to 9 s in 2 more) with a freeze
//
// The last line counts the shorter waits too. Without them, the crash would seem to affect more partitions.

import { isEqual } from '../../../base/core/isEqual.ts'
import type { Reading, Scope } from '../../../base/core/measure.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { Results } from '../measures.ts'
import type { Sentence } from './clauses.ts'
import type { NamedVariant } from './variantPhrase.ts'

/** For a topic with fewer partitions, their number is no news if all of them wait. */
const MANY_PARTITIONS = 6

/** Returns a sentence about the measure `id` in these variants, with the partitions that it is true of. */
export function withScopes(
  { readings }: Results,
  sentence: Sentence,
  id: string,
  variants: readonly NamedVariant[],
): Sentence {
  const scopeOf = (variant: number): Scope | undefined => readings[variant][id]?.scope
  const scopes = variants.map(({ index }) => scopeOf(index))
  const first = scopes.at(0)
  const second = scopes.at(-1)
  const isShared = first !== undefined && isEqual({ ...first, shorterMs: 0 }, { ...second, shorterMs: 0 })
  const isOfLargeTopic = isShared && first.total >= MANY_PARTITIONS
  if (!isOfLargeTopic && !variants.some(({ index }) => sparesPartitions(readings[index][id]))) return sentence

  if (variants.length === 1) return insertScopes(sentence, scopeOf)
  const isPair = new Set(listStatedVariants(sentence)).size > 1
  if (isShared) {
    const shorterMs = Math.max(...scopes.map((scope) => scope?.shorterMs ?? 0))
    // After the shorter of two waits, a longer one of the other variant would seem to be its own.
    const isTrueOfBoth = variants.every(({ index }) => shorterMs <= (readings[index][id]?.value ?? 0))
    const scope = describeScope({ ...first, shorterMs: isTrueOfBoth ? shorterMs : 0 })
    return [...sentence, `${isPair ? ',' : ''} in ${scope}`]
  }
  if (isPair || !first || !second) return insertScopes(sentence, scopeOf)

  // One amount stands for both variants.
  if (areScopesAlike(first, second)) return [...sentence, ` in ${describeScope(withoutShorter(first))}`]
  const [a, b] = variants
  return [...sentence, `, in ${describeScope(first)} ${a.phrase} and in ${describeScope(second, '')} ${b.phrase}`]
}

/** Returns whether `withScopes` names both variants after a clause that has one amount for both. */
export function namesEachScope({ readings }: Results, id: string, variants: readonly NamedVariant[]): boolean {
  const ownReadings = variants.map(({ index }) => readings[index][id])
  const [first, second] = ownReadings.map((reading) => reading?.scope)
  if (!first || !second) return false
  return ownReadings.some(sparesPartitions) && !areScopesAlike(first, second)
}

/** If as many partitions have the longest wait in each, their shorter waits are only a detail, unless one has none. */
function areScopesAlike(first: Scope, second: Scope): boolean {
  const hasShorterInOne = (first.shorter === 0) !== (second.shorter === 0)
  return !hasShorterInOne && isEqual(withoutShorter(first), withoutShorter(second))
}

/** Returns whether some partitions do not wait, or have recovered from a wait that goes on in the others. */
function sparesPartitions(reading: Reading | undefined): boolean {
  if (!reading?.scope) return false
  const { longest, shorter, total } = reading.scope
  const affected = reading.atLeast ? longest : longest + shorter
  return affected < total
}

function listStatedVariants(sentence: Sentence): number[] {
  return sentence.filter((part) => typeof part !== 'string').map(({ variant }) => variant)
}

/** Puts each scope right after the amount of its variant. Only the first one has the noun. */
function insertScopes(sentence: Sentence, scopeOf: (variant: number) => Scope | undefined): Sentence {
  const parts: Sentence[number][] = []
  let noun: string | undefined
  for (const part of sentence) {
    parts.push(part)
    const scope = typeof part === 'string' ? undefined : scopeOf(part.variant)
    if (!scope) continue
    parts.push(` in ${describeScope(scope, noun)}`)
    noun = ''
  }
  return parts
}

/** Returns `all 6 partitions`, `1 of 6 partitions`, or `1 of 6 partitions (up to 9 s in 2 more)`. */
function describeScope({ longest, shorter, shorterMs = 0, total, holdsUpOthers }: Scope, noun = ' partitions'): string {
  if (longest === total) return total === 2 ? `both${noun}` : `all ${formatNumber(total)}${noun}`
  const share = `${formatNumber(longest)} of ${formatNumber(total)}${noun}`
  if (holdsUpOthers) return `${share} (others wait behind them)`
  if (shorter === 0) return share
  const shorterWait = shorterMs > 0 ? `up to ${formatResultDuration(shorterMs)}` : 'shorter'
  return `${share} (${shorterWait} in ${formatNumber(shorter)} more)`
}

const withoutShorter = (scope: Scope): Scope => ({ ...scope, shorter: 0, shorterMs: 0 })
