// Writes and reads links in the test process, which has no bundler to load labs.

import { lab as client } from '../../src/labs/client/lab.ts'
import { lab as requests } from '../../src/labs/client/requests/lab.ts'
import { addLab } from '../../src/labs/lab.ts'
import { decode, encode } from '../../src/scenario/link/link.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'

addLab(client)
addLab(requests)

export const linkTo = (scenario: Scenario): string => encode(scenario)

/** All that a link holds, as JSON. */
export const contentsOf = (link: string): string => JSON.stringify(decode(link))
