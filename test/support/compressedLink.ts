// Writes a compressed link without the product's encoder, which would validate and migrate its content.

import { deflateSync, strToU8 } from 'fflate'
import { FNV_START, fnvText, hex32 } from '../../src/base/core/fnv.ts'
import { toBase64url } from '../../src/base/scenario/link/base64url.ts'
import { dictionaryText } from '../../src/base/scenario/link/dictionary.ts'

/** Returns the text with the checksum that ends a link. */
export const sealed = (text: string): string => `${text}.${hex32(fnvText(FNV_START, text))}`

/** Returns the link that holds this JSON text. */
export const packed = (json: string): string =>
  sealed(`c1.z.${toBase64url(deflateSync(strToU8(json), { level: 9, dictionary: strToU8(dictionaryText) }))}`)
