// A route says which screen is shown. An address is a route, written out together with the link of its scenario:
//
//   #examples   #check   #learn/record/3      screens without a scenario
//   #LINK   #LINK/claims   #LINK/kip-601/3    the lab, also with the claims of a document, or with one of them
//   #LINK/slide/2                             a presentation
//   #talk   #talk/NAME   #talk/NAME/slide/2   the user's own talk or another one, as a list or presented
//
// A LINK such as `c1.offline.1` also says whether its scenario is shown as a review or under Choose a timeout. A name can
// stand for a link: `kip-601`, `kip-601/3`, `review`, or the id of a preset.

import { type DocumentAddress, isDocumentAddress } from '../../analysis/documents/address.ts'
import type { View } from '../../base/scenario/declared/view.ts'
import { hasLink } from '../../base/scenario/link/pasted.ts'

export type LabRoute = {
  readonly screen: 'lab'
  /** The claims of the example's document cover the column. */
  readonly showsClaims?: boolean
  /** The claim that the scenario tests, such as `kip-601/3`. */
  readonly claim?: DocumentAddress | undefined
}

export type SlidesRoute = {
  readonly screen: 'slides'
  /** From 0. */
  readonly slide: number
  readonly claim?: DocumentAddress | undefined
  /** The picture that the presenter has chosen for the slides. */
  readonly tab?: Exclude<View['tab'], 'review'> | 'timeline'
}

export type TalkRoute = {
  readonly screen: 'talk'
  /** The name or the link of a talk. It is empty for the user's own. */
  readonly talk: string
  /** The slide that is presented, from 0. Without it, the slides are listed. */
  readonly slide?: number | undefined
}

export type Route =
  | TalkRoute
  | LabRoute
  | SlidesRoute
  | { readonly screen: 'review' | 'choose' }
  /** `place` is the whole address, such as `learn/record/3`. */
  | { readonly screen: 'learn'; readonly place: string; readonly isPresented?: boolean }
  | { readonly screen: 'examples' | 'check' }

export type Address = {
  readonly route: Route
  /** It is empty for a screen without a scenario, and for the scenario that the page starts with. */
  readonly link: string
  /** The text ended before the number of its slide. */
  readonly isCut?: true
}

export const hasScenario = (route: Route): boolean => !['learn', 'examples', 'check', 'talk'].includes(route.screen)

/** What a sentence can put after a link, as in `(see #kip-19).` */
const PUNCTUATION = /[.,;:!?)\]>'"/]+$/
const COURSE = /^learn([/?]|$)/
/** Matches `talk` and `talk/timeouts`. */
const TALK = /^talk(?:\/([^\s/]*)\S*)?(?:\s|$)/
/**
 * Matches `/slide/3`, also if it is cut, as in `/sli`. Like the next one, it ends a link, but text can follow it. `/s` counts
 * only at the end of a bare address, because a pasted message can say `50 records/s`.
 */
const SLIDE = /\/(?:slide(?:\/(\d{1,9}))?|slid|sli|sl|s$(?<=^\S+))(?=[^\w\s&=]*(?:\s|$))/
/** Matches `/claims` and `/kip-601/3`. */
const CLAIMS = /\/(?:claims|((?:kip|kafka)-\d+\/\d+))(?=[^\w\s&=]*(?:\s|$))/

/** Reads the fragment of a URL, or a text with a link in it. Any text gives an address, but its link can be invalid. */
export function readAddress(text: string): Address {
  const bare = text.replace(PUNCTUATION, '')
  if (bare === 'examples' || bare === 'check') return { route: { screen: bare }, link: '' }
  if (COURSE.test(bare)) return { route: { screen: 'learn', place: bare }, link: '' }

  const slide = SLIDE.exec(text)
  const withoutSlide = text.replace(SLIDE, '')
  const index = slide ? Math.max(Number(slide[1] ?? 1) - 1, 0) : undefined
  const cut = slide && !slide[1] ? { isCut: true as const } : {}
  const talk = TALK.exec(withoutSlide.replace(PUNCTUATION, ''))
  if (talk)
    return { route: { screen: 'talk', talk: talk[1]?.replace(PUNCTUATION, '') ?? '', slide: index }, link: '', ...cut }

  const claims = CLAIMS.exec(withoutSlide)
  const rest = withoutSlide.replace(CLAIMS, '')
  // The reader of a link repairs it by itself.
  const link = hasLink(rest) ? rest : rest.replace(PUNCTUATION, '')
  const name = claims?.[1] ?? link.toLowerCase()
  const claim = isDocumentAddress(name) && name.includes('/') ? name : undefined
  if (index !== undefined) return { route: { screen: 'slides', slide: index, claim }, link, ...cut }
  return { route: { screen: 'lab', showsClaims: claims !== null || isDocumentAddress(name), claim }, link }
}

/** Returns the fragment, without the #. */
export function writeAddress({ route, link }: Address): string {
  switch (route.screen) {
    case 'examples':
    case 'check':
      return route.screen
    case 'learn':
      return route.place
    case 'talk': {
      const list = route.talk ? `talk/${route.talk}` : 'talk'
      return route.slide === undefined ? list : `${list}/slide/${route.slide + 1}`
    }
    case 'slides':
      return `${withClaim(link, route.claim)}/slide/${route.slide + 1}`
    case 'lab':
      if (route.claim || isDocumentAddress(link)) return withClaim(link, route.claim)
      return route.showsClaims ? `${link}/claims` : link
    default:
      return link
  }
}

const withClaim = (link: string, claim: string | undefined): string =>
  claim && claim !== link ? `${link}/${claim}` : link

/** Captures a name after the # of a URL, or after a # at the start of a text. */
const NAMED_ADDRESS = /(?:^|:\/\/\S*)#([a-z]\S*)/i

/** Returns the address in a pasted text, if it has one. Its link can be any word, because only the labs know their examples. */
export function findAddress(text: string): Address | undefined {
  if (hasLink(text)) return readAddress(text)
  const name = NAMED_ADDRESS.exec(text.trim())?.[1]
  return name === undefined ? undefined : readAddress(name)
}
