// A talk is a list of addresses, with a few words around them. It has no results of its own: each slide is run when it is shown.

export const MAX_SLIDES = 40
/** The characters of a title, a heading or a caption. */
export const MAX_CAPTION_LENGTH = 240
/** The characters and the lines below a heading that fit on a slide. */
export const MAX_TEXT_LENGTH = 800

/** These draw a list about a KIP or a ticket in place of a run: one claim, what was proposed and shipped, or all verdicts. */
export const LIST_KINDS = ['claim', 'proposal', 'verdicts'] as const

/**
 * What a slide draws, unless that is all that its address shows. The first six are those of an automatic step
 * (analysis/present/automaticSteps.ts). `lesson` draws all variants up to the playhead. `step` draws the whole run without its headline.
 */
export const SLIDE_KINDS = [
  'situation',
  'live',
  'event',
  'result',
  'machine',
  'answer',
  'lesson',
  'step',
  ...LIST_KINDS,
] as const

export type SlideKind = (typeof SLIDE_KINDS)[number]

/**
 * Automatic slides and the steps of lessons can be renumbered by a later version. So a slide made from one has its scenario
 * and its moment in the address, and its words here.
 */
export type SlideDetails = {
  /** The user's words. They never change by themselves. */
  readonly caption?: string | undefined
  readonly kind?: SlideKind | undefined
  /** The small line above the sentence: the title of the scenario, or the variant and the time. */
  readonly label?: string | undefined
  /** The product's words about the values of the address. Other values get another sentence. */
  readonly sentence?: string | undefined
  /** Which event of its variant an automatic slide tells, from 0. That finds its counterpart after a value has changed. */
  readonly position?: number | undefined
}

/** `address` is what follows the # in a URL. */
export type AddressSlide = SlideDetails & { readonly address: string }

export type TextSlide = { readonly heading: string; readonly text: string }

/** A part of a link that cannot be read. It is kept as it came. */
export type DamagedSlide = { readonly damaged: string }

export type TalkSlide = AddressSlide | TextSlide | DamagedSlide

export type Talk = { readonly title: string; readonly slides: readonly TalkSlide[] }

export const EMPTY_TALK: Talk = { title: '', slides: [] }

export const titleOfTalk = ({ title }: Pick<Talk, 'title'>): string => title.trim() || 'Untitled talk'

/** Returns the lines below a heading. */
export const linesOfText = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '')

/** `index` counts from 0. */
export const describeDamage = (index: number): string => `Slide ${index + 1} is damaged, and cannot be shown.`
