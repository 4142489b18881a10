import '../support/labs.ts'
import { decode, encode } from '../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'

export const linkTo = (scenario: Scenario): string => encode(scenario)

/** All that a link holds, as JSON. */
export const contentsOf = (link: string): string => JSON.stringify(decode(link))
