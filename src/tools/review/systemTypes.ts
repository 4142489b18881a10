// What a lab provides so that a system can be read and edited as sentences.

import type { Scenario } from '../../base/scenario/scenario.ts'
import type { SystemSize } from '../../base/scenario/sentence.ts'

export type SystemDescription = {
  /** A small system with a failure that one change fixes. */
  readonly exampleSystem: Scenario
  /** `keys` are those under which the reader of files reports a size as applied. */
  readonly sizes: readonly (SystemSize & { readonly keys: readonly string[] })[]
  /** The words before the limit of each wait, by its measure. Together they form a sentence. */
  readonly waitLeads: { readonly [measure: string]: string }
  /** All usual requirements in one phrase. */
  describeUsualRequirements(system: Scenario): string
}
