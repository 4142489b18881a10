// What stands next to the answer's table: caveats that change its meaning.

import type { RichTextParts } from '../../base/core/text/richText.ts'
import { headlineVariantsOf } from './headline.ts'
import type { Compared } from './result.ts'
import type { Run } from './run.ts'
import { endsInStream, isEndless, runLengthNote } from './runLength.ts'

export const caveatsOf = (run: Run, compared: Compared): readonly RichTextParts[] => [
  ...(run.scenario.note ? [[run.scenario.note]] : []),
  ...(run.model.remarks?.(run, headlineVariantsOf(run, compared)) ?? []),
]

/** The warning that the run is too short, if it is. */
export const lengthWarningOf = (run: Run, compared: Compared): string | undefined =>
  isEndless(run) || endsInStream(run) ? undefined : runLengthNote(run, compared)

/** The lab that simulates what a caveat says is left out. Usually undefined. */
export const referralOf = (run: Run, compared: Compared): string | undefined =>
  run.model.referral?.(run, headlineVariantsOf(run, compared))
