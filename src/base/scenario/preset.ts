// Built-in scenarios. A preset stores no results, which are always computed. A link stores its differences from
// one revision of a preset. Scripts name a preset by its id, so an id keeps its run, and another run needs a new id.
// Before you change the view in its scenario, keep it with `scripts/keepPreset.mjs`, and raise its `revision`.

import { lowerFirst } from '../core/text/grammar.ts'
import type { PictureQuestion } from './pictureQuestion.ts'
import type { Scenario, Variant } from './scenario.ts'

export type Preset = {
  readonly id: string
  /** Its name in a link. */
  readonly link: string
  readonly revision: number
  /** It describes the situation, and never its outcome or a value that a setting can change. A topic can follow in parentheses. */
  readonly title: string
  /** The question that the preset explores, in one sentence. */
  readonly question: string
  /** The id of the measure that answers the question, if that is not the most serious one. */
  readonly measure?: string
  /** The measure and the timers that its picture keeps over edits. The results of commands do not depend on it. */
  readonly picture?: PictureQuestion
  /** A failure is part of its premise, so that does not take the place of `measure` after an edit. */
  readonly expectsFailure?: true
  /** It shows that a variant does not notice its faults. So they get no warning until the user edits them. */
  readonly expectsIdleFaults?: true
  /** Its faults end, but they stand for a failure that a timeout should detect, and not for a passing delay. */
  readonly showsFailure?: true
  /** The ids of the inputs for the drawer. */
  readonly inputs: readonly string[]
  /** The ids of the inputs that come first among the sliders, if the usual order does not suit. The first is its main timeout. */
  readonly sliders?: readonly string[]
  /** With more than two variants: the two that answer the question, in ascending order. */
  readonly compare?: readonly [first: number, second: number]
  /**
   * How a sentence refers to each variant, if "with" and the name reads badly: `with a 10 s timeout`. A phrase must tell its
   * variant from all others.
   */
  readonly phrases?: readonly string[]
  /** The ids of the settings that a name states although the variants do not differ in them. An edit of one drops the names. */
  readonly namedInputs?: readonly string[]
  /** It opens with its recording of a real cluster. */
  readonly showsRealRun?: true
  /** It starts healthy and playing, for the user to break. This is its headline until then. */
  readonly invitation?: string
  /** The title of such a system for any size. # stands for its number of nodes. */
  readonly sizedTitle?: string
  /** The name of such a system: `A quorum of 3 controllers`. */
  readonly system?: string
  /** Its place among the questions, from 1. Its values are there to be changed. */
  readonly place?: number
  readonly scenario: Scenario
}

export type PresetText = {
  /** The problem that a person has, which is its heading among search results: `A broker is unreachable`. */
  readonly problem: string
  /** Further text that the search matches: error messages, KIPs and issue keys. */
  readonly keywords: readonly string[]
  /** How Kafka works here, in whole sentences, which the search matches too. */
  readonly background: string
}

/** By the id of the preset. */
export type PresetTexts = { readonly [id: string]: PresetText }

type PresetDefinition = Omit<Preset, 'scenario' | 'revision'> &
  Pick<Scenario, 'lab' | 'seed' | 'until' | 'world' | 'variants' | 'vary' | 'requirements' | 'view'> & {
    /** Defaults to 1. */
    readonly revision?: number
  }

/** A preset that varies inputs opens with its sweep. */
export function preset(definition: PresetDefinition): Preset {
  const { revision = 1, lab, seed, until, world, variants, vary, requirements, view, ...about } = definition
  const sweep = vary && requirements && { vary, requirements, view: { tab: 'sweep' as const } }
  return {
    ...about,
    revision,
    scenario: { v: 1, lab, title: about.title, seed, until, world, variants, ...sweep, ...(view && { view }) },
  }
}

/** A question, such as "A broker dies". It runs until its outcome is known. Like each preset, it keeps its release. */
export function questionPreset({ config = {}, seed = 1, until = 'auto', ...about }: QuestionDefinition): Preset {
  const variants = [{ name: 'Kafka 4.4', kafka: '4.4', config }]
  return preset({ ...about, link: about.id, seed, until, variants })
}

type QuestionDefinition = Omit<PresetDefinition, 'link' | 'seed' | 'until' | 'variants'> &
  Partial<Pick<Scenario, 'seed' | 'until'> & Pick<Variant, 'config'>> & { readonly place: number }

/** The ids of a lab's presets under their headings. One that is in no list is among "More cases". */
export type PresetGroups = {
  /** The 4 that have a card in Examples. Each compares 2 variants. The lab's questions are listed below them. */
  readonly examples: readonly string[]
  /** About 6 cases on current releases. The lab opens with the first. */
  readonly common: readonly string[]
  /** Those about the proposal that the lab follows, such as `KIP-601`. */
  readonly proposal?: { readonly name: string; readonly ids: readonly string[] }
  /** Old releases and single bugs. */
  readonly old: readonly string[]
}

/** A system for the user to break. It opens at its start in Cluster, with its first minute in the strip. */
export function livePreset(
  definition: Omit<PresetDefinition, 'title' | 'seed' | 'view'> & {
    readonly invitation: string
    /** # stands for the number of nodes. */
    readonly system: string
  },
): Preset {
  const sizedTitle = `${TO_BREAK}: ${lowerFirst(definition.system)}`
  const size = String(definition.world.nodes.length)
  return preset({
    ...definition,
    system: definition.system.replace('#', size),
    title: sizedTitle.replace('#', size),
    sizedTitle,
    seed: 1,
    view: { from: 0, to: 60_000, playhead: 0, tab: 'cluster' },
  })
}

export const TO_BREAK = 'Break it yourself'

export const QUESTIONS = 'Common questions'

/** The menu heading of the presets that open with a sweep. */
export const WHICH_VALUE = 'Which value should I use?'

/**
 * All revisions of a lab's presets, each preset's newest first. `former` is the lab's former.json, to which
 * `scripts/keepPreset.mjs` appends. It is plain data, so that no change of a helper can alter what an old link opens.
 */
export function withFormer(current: readonly Preset[], former: readonly unknown[]): readonly Preset[] {
  const newestFirst = (former as readonly Preset[]).toReversed()
  return current.flatMap((now) => [now, ...newestFirst.filter(({ id }) => id === now.id)])
}
