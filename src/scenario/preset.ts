// Scenarios to begin with. A preset is a question only: its answer is computed, each time. A revision is frozen, since old links say what
// differs from it: a change is a new revision beside the old one.

import type { Scenario } from './scenario.ts'
export type Preset = {
  readonly id: string
  /** Its name in a link. */
  readonly link: string
  readonly revision: number
  readonly title: string
  /** What it asks, in one sentence. */
  readonly question: string
  /** What to try next. */
  readonly next: string
  readonly scenario: Scenario
}

type PresetDefinition = Omit<Preset, 'scenario' | 'revision'> &
  Pick<Scenario, 'lab' | 'seed' | 'until' | 'world' | 'variants'> & {
    /** Absent: 1. */
    readonly revision?: number
  }

export function preset(of: PresetDefinition): Preset {
  const { id, link, revision = 1, lab, title, question, next, seed, until, world: asked, variants } = of
  const scenario: Scenario = { v: 1, lab, title, seed, until, world: asked, variants }
  return { id, link, revision, title, question, next, scenario }
}
