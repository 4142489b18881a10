// The ending of a scenario's address that says what is shown of it: `#kip-19/slide/3`, or `#c1.offline.2/claims`.

import type { OpenPanels } from './panels.ts'

const ENDING = /\/(?:claims|slide\/(\d{1,4}))$/

/** Returns the link without its ending. */
export const withoutPanels = (address: string): string => address.replace(ENDING, '')

/** Returns the index of the slide that an address names. */
export function slideIn(address: string): number | undefined {
  const number = ENDING.exec(address)?.[1]
  return number === undefined ? undefined : Math.max(Number(number) - 1, 0)
}

export const namesClaims = (address: string): boolean => address.endsWith('/claims')

export const withSlide = (link: string, { slide = 0 }: OpenPanels): string => `${link}/slide/${slide + 1}`

export const withClaims = (link: string): string => `${link}/claims`
