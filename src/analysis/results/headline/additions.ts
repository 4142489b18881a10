// Writes what a headline adds to its measure: harm in another measure, and what other runs show.
//
//   The log has no duplicates, but the record fails after 120 s
//   The quorum holds no elections, but in 48 of 50 runs the quorum holds 1 unnecessary election

import type { Reading } from '../../../base/core/measure.ts'
import { joinWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { isBad, measureOf } from '../measures.ts'
import { type Odds, stateOdds } from '../notes/oddsNote.ts'
import type { Headline } from '../result.ts'
import type { Run } from '../run.ts'
import { boundingClauseOf, capitalized, clauseOf, pairOf, type Sentence } from './clauses.ts'
import type { NamedVariant } from './comparedNames.ts'
import type { HeadlineHarm } from './harm.ts'
import { wordingIdOf } from './readingWords.ts'

/** `joint` stands between the earlier words and these: a period, or "but". */
export type Addition = { readonly joint: string; readonly words: Headline['sentence'] }

/** Returns the words about harm. `followsOneClause` says that the headline is still short enough for a "but". */
export function describeHarm(
  run: Run,
  harm: HeadlineHarm,
  variants: readonly NamedVariant[],
  followsOneClause: boolean,
): Addition {
  const hit = variants.filter(({ index }) => harm.variants.includes(index))
  const sentence = stateHarm(run, harm.id, hit, hit.length < variants.length)
  const contradicts = followsOneClause && hit.every(({ index }) => isGoodNews(run, index))
  const words = (contradicts ? sentence : capitalized(sentence)).map((part) =>
    typeof part === 'string' ? part : ({ text: part.text, tone: 'bad' } as const),
  )
  return { joint: contradicts ? ', but ' : '. ', words }
}

/** Whether the main result of a variant sounds good. `2 elections` does not, even if they are needed, nor does `no write succeeds`. */
function isGoodNews(run: Run, variant: number): boolean {
  const id = measureOf(run)
  const reading = run.readings[variant][id]
  if (!reading || isBad(reading) || reading.hasNothingToCount || reading.tone === 'plain') return false
  const { unit, better } = labOf(run.scenario).measures[id]
  return unit === 'ms' || better === 'more' || reading.value === 0 || reading.isHealthy === true
}

function stateHarm(run: Run, id: string, hit: readonly NamedVariant[], namesVariant: boolean): Sentence {
  const [a, b = a] = hit
  const clause = clauseOf(run, id, a.index)
  if (joinWords(clause) === joinWords(clauseOf(run, id, b.index)))
    return namesVariant ? [...clause, ` ${a.phrase}`] : clause
  // A second pair would make the headline too long, and one click draws both amounts.
  if (differOnlyInAmount(run.readings[a.index][id], run.readings[b.index][id]))
    return boundingClauseOf(run, id, [a.index, b.index])
  return pairOf(run, id, a, b)
}

function differOnlyInAmount(a: Reading | undefined, b: Reading | undefined): boolean {
  if (!a || !b || a.atLeast || b.atLeast) return false
  return wordingIdOf(a) === wordingIdOf(b) && a.name === b.name && a.detail === b.detail && a.noun === b.noun
}

/** Returns the words about other runs. `followsOneClause` is as in `describeHarm`. */
export function describeOdds(
  run: Run,
  odds: Odds,
  variants: readonly NamedVariant[],
  followsOneClause: boolean,
): Addition {
  const phrase = variants.find(({ index }) => index === odds.index)?.phrase
  const where = variants.length > 1 ? ` ${phrase}` : ''
  if (odds.isShown) {
    const share = { text: odds.share, tone: 'plain' } as const
    const isAboutHeadline = followsOneClause && odds.id === measureOf(run) && variants.length === 1
    if (isAboutHeadline) return { joint: ', but ', words: ['only in ', share] }
    return { joint: '. ', words: ['In only ', share, `, ${stateOdds(run, odds)}${where}`] }
  }
  const share = { text: odds.share, tone: 'bad' } as const
  const problem = `${stateOdds(run, odds)}${where}`
  if (followsOneClause) return { joint: ', but ', words: ['in ', share, ` ${problem}`] }
  return { joint: '. ', words: ['In ', share, `, ${problem}`] }
}
