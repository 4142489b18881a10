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
  /** What to try next. */
  readonly next: string
  readonly scenario: Scenario
}

type PresetDefinition = Omit<Preset, 'scenario' | 'revision'> &
  Pick<Scenario, 'lab' | 'seed' | 'until' | 'world' | 'variants'> & {
    /** Defaults to 1. */
    readonly revision?: number
  }

export function preset(of: PresetDefinition): Preset {
  const { id, link, revision = 1, lab, title, question, next, seed, until, world: asked, variants } = of
  const scenario: Scenario = { v: 1, lab, title, seed, until, world: asked, variants }
  return { id, link, revision, title, question, next, scenario }
}
