// A requirement and a doubt about it, as a lab sees them.

import type { Measure } from '../../base/core/measure.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

export const operators = ['=', '<=', '<', '>=', '>'] as const

export type Requirement = {
  /** The id of the measure. */
  readonly id: string
  readonly measure: Measure
  readonly operator: (typeof operators)[number]
  /** In the measure's unit. */
  readonly limit: number
  /** The indexes of the only faults that are on. Undefined if it applies to all cases. */
  readonly faults: readonly number[] | undefined
  /** A wait that ends in an error does not meet it. */
  readonly mustSucceed?: true
  /** For a side of a timeout: its words, and the scenario that it is tested in. Both scenarios have 1 variant. */
  readonly label?: string
  readonly situation?: (variant: Scenario) => Scenario
  /** A sweep measures it, but it bounds no safe range. */
  readonly isOnlyShown?: boolean
  /** A run that misses it in a rare race does not count (trials/rareRace.ts). */
  readonly ignoresRareRace?: boolean
  /** Returns why it fails in a scenario with 1 variant, whatever the runs show. Undefined if the runs decide. */
  readonly certainFailureIn?: (scenario: Scenario) => string | undefined
}

/** What keeps the readings of a run from deciding a requirement on their own. */
export type Doubt = {
  /** The key of the setting because of which the requirement fails. */
  readonly cause?: string

  /** `no pass` and `no failure` make that outcome of a run "not tested". With `fails`, a known limit is exceeded. */
  readonly effect: 'no pass' | 'no failure' | 'fails'
  /** Sentences that say why, and what to do. */
  readonly text: string
  /** When the requirement is missed, with a number, as a sentence for a headline. `text` starts with it. */
  readonly condition?: string | undefined
  /** The id of the lab's note that says the same. A review leaves that note out. */
  readonly note?: string
  /** The open setting whose assumption removes it. */
  readonly key?: string
  /** True if `text` asks for another value of `key`. A review then proposes one. */
  readonly asksForChange?: true
  /** What that other value gains, as a clause. */
  readonly gainOfChange?: string
}
