// The checksum that ends a link, and the percent-decoding that comes before it is computed.

import { FNV_START, fnvText, hex32 } from '../../core/fnv.ts'

/** 8 hexadecimal digits. */
export const checksum = (text: string): string => hex32(fnvText(FNV_START, text))

/** Returns the text as it is if the percent-encoding is malformed. */
export function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch (error) {
    if (error instanceof URIError) return text
    throw error
  }
}
