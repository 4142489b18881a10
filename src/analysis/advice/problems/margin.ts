// Makes a scenario a little harder, so that advice does not fit only the user's exact numbers.
//
// For example, a timeout of 21 s survives a pause of 20 s, but the next real pause can be longer. So a value is only
// offered if it also works with a pause of 25 s.

import { formatList } from '../../../base/core/text/grammar.ts'
import { toSignificant } from '../../../base/core/text/number.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { MARGIN } from '../../results/remedy.ts'

/** The inputs that get the margin, by a pattern for their ids such as `fault.1.length`, and their name in a sentence. */
const INPUTS_WITH_MARGIN = [
  { ids: /^fault\.\d+\.(length|downtime)$/, name: 'faults' },
  { ids: /^timePerRecord$/, name: 'batches' },
  { ids: /^service$/, name: 'responses' },
  { ids: /^startupTime$/, name: undefined },
]

type LongerInput = { readonly input: Input; readonly longerMs: number; readonly name: string | undefined }

/** Returns the scenario with longer faults, batches, responses and restarts. */
export function withMargin(scenario: Scenario): Scenario {
  let harder = scenario
  for (const { input, longerMs } of listLongerInputs(scenario)) harder = input.set(harder, [0], longerMs)
  return harder
}

/** Returns the sentence that tells the user with which margin a change was tested. */
export function describeVerification(scenario: Scenario): string {
  if (labOf(scenario).steps) return 'Verified with these steps.'
  const names = listLongerInputs(scenario)
    .map(({ name }) => name)
    .filter((name) => name !== undefined)
  if (names.length === 0) return 'Verified in repeated runs with different timing.'
  return `Verified also with ${formatList([...new Set(names)])} that are 25% longer.`
}

function listLongerInputs(scenario: Scenario): LongerInput[] {
  const longerInputs: LongerInput[] = []
  for (const input of inputsOf(scenario)) {
    const kind = INPUTS_WITH_MARGIN.find(({ ids }) => ids.test(input.id))
    if (!kind) continue
    const presentMs = input.get(scenario, 0)
    if (typeof presentMs !== 'number') continue
    const longerMs = Number.isInteger(presentMs) ? Math.round(MARGIN * presentMs) : toSignificant(MARGIN * presentMs)
    if (longerMs > presentMs) longerInputs.push({ input, longerMs, name: kind.name })
  }
  return longerInputs
}
