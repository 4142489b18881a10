import { encode } from '../../scenario/link/link.ts'
import type { Scenario } from '../../scenario/scenario.ts'

/** The link that opens a run in the page at `pageUrl`. */
export const runLink = (scenario: Scenario, pageUrl: string): string => `${pageUrl.split('#')[0]}#${encode(scenario)}`
