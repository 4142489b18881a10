// The words that ask the user for the two numbers. They need no run, so the page shows them at once.

import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { delayWordsOf, failureClauseOf } from '../situationWords.ts'
import type { Sides } from '../tradeOff.ts'
import type { AroundField } from '../tradeOffWords.ts'

export type SidesPrompt = {
  /** What the timeout does. */
  readonly purpose: string
  /** The sentence around the length of the delay. It has no field if the delay is made of faults that have no length. */
  readonly delay: AroundField | string
  /** The sentence around the limit. */
  readonly limit: AroundField
}

export function promptOf(sides: Sides): SidesPrompt {
  const { words } = sides.tradeOff
  const withoutLength = `In this scenario, ${sides.ownFaultsClause}. The timeout must be long enough for that.`
  return {
    purpose: words.purpose,
    delay: sides.length === undefined ? withoutLength : delayWordsOf(sides).ask,
    limit: words.askLimit(failureClauseOf(sides)),
  }
}

/** Returns the same sentences with their numbers, for an export. A limit that is not set has no sentence. */
export function stateNeeds(sides: Sides): string[] {
  const { delay, limit } = promptOf(sides)
  const sentences = [stateDelay(delay, sides.length)]
  if (sides.limit !== undefined) sentences.push(limit.join(formatPreciseDuration(sides.limit)))
  return sentences
}

function stateDelay(sentence: SidesPrompt['delay'], lengthMs = 0): string {
  if (typeof sentence === 'string') return sentence
  if (lengthMs === 0) return 'The timeout must not expire in a healthy system.'
  return sentence.join(formatPreciseDuration(lengthMs))
}
