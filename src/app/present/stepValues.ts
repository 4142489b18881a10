// The values that a presented step was made with.
//
// A sentence such as "the client gives up after 10 s" is true only for some values. So a step stores its whole scenario,
// as a link: that is short, and later versions can read it. The codec is left out, so that the search for links in a
// pasted text does not find it. A step without values, as in an older file, shows the current ones.

import { memoize } from '../../base/core/memoize.ts'
import type { PresentedStep } from '../../base/scenario/declared/view.ts'
import { setSteps, setView } from '../../base/scenario/edit/edit.ts'
import { limits } from '../../base/scenario/limits.ts'
import { decode, encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { loadPage, readWithLab } from '../state/loadPage.ts'
import type { Draft } from '../state/state.ts'

const CODEC = 'c1.'

/** The `values` of a step that shows this scenario. Undefined if they would be too long. */
export const stepValuesOf = memoize(({ steps: _, view: __, ...scenario }: Scenario): string | undefined => {
  const values = encode(scenario).slice(CODEC.length)
  return values.length <= limits.stepValuesLength ? values : undefined
})

export const hasOtherValues = ({ values }: PresentedStep, scenario: Scenario): boolean =>
  values !== undefined && values !== stepValuesOf(scenario)

/** The draft that a step shows, with the steps of `own`. It is `own` if the values of the step cannot be read. */
export async function draftOfStep({ values }: PresentedStep, own: Draft): Promise<Draft> {
  const decoded = await readWithLab(() => decode(CODEC + values))
  if (!('scenario' in decoded)) return own
  const scenario = setSteps(setView(decoded.scenario, undefined), own.scenario.steps ?? [])
  return { scenario, page: await loadPage(scenario.lab), invalidInputs: {} }
}
