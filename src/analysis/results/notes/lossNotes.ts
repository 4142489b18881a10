// Notes about failed or lost records that the headline leaves out. Each offers to draw them.

import { findHarm } from '../headline/harm.ts'
import { headlineText } from '../headline/headline.ts'
import { addedLossOf, lossesBeside } from '../headline/losses.ts'
import { mainStatementOf } from '../headline/sentences.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { Note } from './note.ts'

/** Returns a note for each such measure. The headline has room for only one harm, and that is the first loss unless a wait never ends. */
export function lossNotesOf(run: Run, compared: Compared): Note[] {
  const losses = lossesBeside(run, compared)
  const isFirstInHeadline = findHarm(run, compared)?.id === addedLossOf(run, compared)?.id
  return losses.slice(isFirstInHeadline ? 1 : 0).map((measure) => {
    const asked = { ...run, scenario: { ...run.scenario, measure } }
    return {
      id: 'loss',
      level: 'warning',
      variants: compared.filter((variant) => variant !== undefined),
      text: [`${headlineText(mainStatementOf(asked, compared))}.`],
      action: { kind: 'measure', measure },
    }
  })
}
