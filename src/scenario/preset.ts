// Built-in scenarios. A preset stores no results, which are always computed. Never edit a revision, because existing
// links store their differences from it. Add a new revision and keep the old one.

import type { Scenario } from './scenario.ts'
export type Preset = {
  readonly id: string
  /** Its name in a link. */
  readonly link: string
  readonly revision: number
  readonly title: string
  /** The question that the preset explores, in one sentence. */
  readonly question: string
  /** How Kafka works here, in sentences that no edit of a value makes wrong. */
  readonly background: string
  /** The id of the measure that answers the question, if that is not the most serious one. */
  readonly measure?: string
  /** What to try next. */
  readonly next: string
  /** The problem that a person has, which is its heading in the menu: `A broker is unreachable`. */
  readonly problem: string
  /** Further text that the search matches: error messages, KIPs and issue keys. */
  readonly keywords: readonly string[]
  /** The ids of the inputs for the scenario panel. */
  readonly inputs: readonly string[]
  /** With more than two variants: the two that answer the question, in ascending order. */
  readonly compare?: readonly [first: number, second: number]
  readonly scenario: Scenario
}

type PresetDefinition = Omit<Preset, 'scenario' | 'revision'> &
  Pick<Scenario, 'lab' | 'seed' | 'until' | 'world' | 'variants'> & {
    /** Defaults to 1. */
    readonly revision?: number
  }

export function preset({ revision = 1, lab, seed, until, world, variants, ...about }: PresetDefinition): Preset {
  return { ...about, revision, scenario: { v: 1, lab, title: about.title, seed, until, world, variants } }
}
