// Writes scenario files. It is separate so that the page can save a file without loading the reader.

import { toStored } from '../currentWording.ts'
import type { Scenario } from '../scenario.ts'

/** Serializes a scenario as JSON. */
export const toFile = (scenario: Scenario): string => `${JSON.stringify(toStored(scenario), null, 2)}\n`
