// Writes links in the test process, which has no bundler to load labs.

import { lab as client } from '../../src/labs/client/lab.ts'
import { lab as requests } from '../../src/labs/client/requests/lab.ts'
import { addLab } from '../../src/labs/lab.ts'
import { encode } from '../../src/scenario/link/link.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'

export function linkTo(scenario: Scenario): string {
  addLab(client)
  addLab(requests)
  return encode(scenario)
}
