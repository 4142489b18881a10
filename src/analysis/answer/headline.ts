// Writes the headline of a run, which is one of its lab's templates with the figures of one measure:
//
//   The client waits 254 s for metadata with Kafka 2.6, and 20 s with Kafka 4.4

import { fillSentence } from '../../base/core/fillWording.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { joinWords, type Wordings } from '../../base/core/wording.ts'
import type { AnswerLead, HeadlineWords } from './types.ts'

/** Returns the headline without its period. */
export function writeHeadline({ doubt, results, areAll, period }: AnswerLead, wordings: Wordings): HeadlineWords {
  if (doubt) return doubt
  const words = [period ? `within ${period}, ` : '', ...fillSentence(wordings, results, areAll)]
  return words
    .filter((piece) => piece !== '')
    .map((piece, position) => {
      const begin = (text: string): string => (position === 0 ? capitalize(text) : text)
      if (typeof piece === 'string') return begin(piece)
      return { text: begin(piece.text), tone: results[Number(piece.isOfSecond)].tone }
    })
}

/** Returns a headline as plain text. */
export const headlineText = ({ sentence }: { readonly sentence: HeadlineWords }): string => joinWords(sentence)
