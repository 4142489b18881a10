// Notes about failed or lost records that the picture's question leaves out. Each offers to change the question.

import { labOf } from '../../../base/scenario/labs.ts'
import { headlineText } from '../headline/headline.ts'
import { addedLossOf, lossesBeside } from '../headline/losses.ts'
import { mainStatementOf } from '../headline/sentences.ts'
import type { Results } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Note } from './note.ts'

/** A note has the sentence about its measure, unless the headline already has those figures. */
export const lossNotesOf = (results: Results, compared: Compared): Note[] =>
  lossesBeside(results, compared).map((measure) => {
    const asked = { ...results, scenario: { ...results.scenario, measure } }
    const text =
      addedLossOf(results, compared)?.id === measure
        ? `${labOf(results.scenario).measures[measure].column} records are not in the picture`
        : headlineText(mainStatementOf(asked, compared))
    return {
      id: 'loss',
      level: 'warning',
      variants: compared.filter((variant) => variant !== undefined),
      text: [`${text}.`],
      action: { kind: 'measure', measure },
    }
  })
