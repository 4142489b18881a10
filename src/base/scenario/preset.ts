// Built-in scenarios. A preset stores no results, which are always computed. Never edit a revision, because existing
// links store their differences from it. Add a new revision and keep the old one.

import type { Scenario, Variant, World } from './scenario.ts'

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
  Pick<Scenario, 'lab' | 'seed' | 'until' | 'world' | 'variants' | 'vary' | 'requirements'> & {
    /** Defaults to 1. */
    readonly revision?: number
  }

/** A preset that varies inputs opens with its sweep. */
export function preset(definition: PresetDefinition): Preset {
  const { revision = 1, lab, seed, until, world, variants, vary, requirements, ...about } = definition
  const sweep = vary && requirements && { vary, requirements, view: { tab: 'sweep' as const } }
  return { ...about, revision, scenario: { v: 1, lab, title: about.title, seed, until, world, variants, ...sweep } }
}

/** The menu heading of the presets that open with a sweep. */
export const WHICH_VALUE = 'Which value should I use?'

/** What the next revision of a preset changes. */
type Revision = Partial<Pick<Preset, 'question'> & Pick<Scenario, 'seed' | 'until'>> & {
  /** A first broker is a condition of the result, so it also becomes an input of the scenario panel. */
  readonly world?: Partial<World>
  /** The settings that return to Kafka's default in all variants. */
  readonly defaults?: readonly string[]
  /** Variants that replace those with the same index. */
  readonly variants?: { readonly [index: number]: Variant }
}

/** By the id of the preset. */
export type Revisions = { readonly [id: string]: Revision }

/** Inserts each new revision before the preset that it changes, so that the latest revisions keep the list's order. */
export const withRevisions = (presets: readonly Preset[], revisions: Revisions): readonly Preset[] =>
  presets.flatMap((old) => (revisions[old.id] ? [revised(old, revisions[old.id]), old] : old))

function revised(old: Preset, revision: Revision): Preset {
  const { scenario } = old
  const { seed = scenario.seed, until = scenario.until, world, defaults = [], variants, ...texts } = revision
  return {
    ...old,
    ...texts,
    revision: old.revision + 1,
    inputs: world?.firstBroker === undefined ? old.inputs : [...old.inputs, 'firstBroker'],
    scenario: {
      ...scenario,
      seed,
      until,
      world: { ...scenario.world, ...world },
      variants: scenario.variants.map((variant, index) => variants?.[index] ?? withoutSettings(variant, defaults)),
    },
  }
}

function withoutSettings(variant: Variant, keys: readonly string[]): Variant {
  const sections = Object.entries(variant.config).flatMap(([component, values]) => {
    const kept = Object.entries(values).filter(([key]) => !keys.includes(key))
    return kept.length > 0 ? [[component, Object.fromEntries(kept)]] : []
  })
  return { ...variant, config: Object.fromEntries(sections) }
}
