// The address that the page puts into links.

import { ADDRESS_COOKIE, isLocalAddress, parseAddress } from '../../base/scenario/link/address.ts'
import { readStored, writeStored } from '../state/localStorage.ts'
import { savedAddress } from '../state/savedPage.ts'

const STORED = 'address'

/** For a browser that denies storage. */
let chosen: string | undefined

export const chosenAddress = (): string => chosen ?? readStored(STORED) ?? ''

/** An empty address removes the choice. */
export function chooseAddress(address: string): void {
  chosen = address
  writeStored(STORED, address)
}

function addressFromServer(): string {
  // `timeout-lab open` serves only HTTP. Elsewhere, another site of the domain could have set the cookie.
  if (location.protocol !== 'http:') return ''
  const cookie = document.cookie.split('; ').find((each) => each.startsWith(`${ADDRESS_COOKIE}=`))
  return new URLSearchParams(cookie).get(ADDRESS_COOKIE) ?? ''
}

/** The address without the user's choice: that of the HTML file, TIMEOUT_LAB_URL, or the page's own without its query. */
export const defaultAddress = (): string =>
  parseAddress(savedAddress() ?? addressFromServer()) ?? location.href.split(/[?#]/)[0]

export const pageAddress = (): string => parseAddress(chosenAddress()) ?? defaultAddress()

/** Undefined while links open only on this computer. */
export const teamAddress = (): string | undefined => (isLocalAddress(pageAddress()) ? undefined : pageAddress())
