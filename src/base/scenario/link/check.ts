// The result check that may follow a link: `c1.two-dead.1.r4-0k3f9a1zz8c2`. After the r come the number of corrected
// rules, 5 characters per variant (export/resultCheck.ts) and a checksum of 2. It is not part of the scenario.

import { FNV_START, fnvText } from '../../core/fnv.ts'
import { textsAfterLinks } from './pasted.ts'

const CHECKSUM_LENGTH = 2

/** A hash in `length` base-36 digits. */
export const shortHash = (text: string, length: number): string =>
  fnvText(FNV_START, text).toString(36).padStart(length, '0').slice(-length)

/** `revision` is the number of corrected rules. `variants` has 5 base-36 digits for each variant. */
export type ResultCheck = { readonly revision: number; readonly variants: readonly string[] }

/** The text of a check, from its r. */
export function formatCheck({ revision, variants }: ResultCheck): string {
  const body = `r${revision}-${variants.join('')}`
  return body + shortHash(body, CHECKSUM_LENGTH)
}

/** Undefined if the text was cut or changed. */
export function parseCheck(text: string): ResultCheck | undefined {
  const [, revision, digits] = /^r(\d{1,4})-([0-9a-z]{7,22})$/.exec(text) ?? []
  const variants = digits?.match(/.{5}/g)
  const check = variants && { revision: Number(revision), variants }
  return check && formatCheck(check) === text ? check : undefined
}

/** The check, even a damaged one, that follows an intact link in a text. */
export function checkIn(pasted: string): string | undefined {
  const found = textsAfterLinks(pasted).flatMap((after) => /^\.(r\d{1,4}-[0-9a-z]{0,22})/.exec(after)?.[1] ?? [])
  // Joining a wrapped link also joins the words after it. The checksum shows where the check ends.
  const prefixes = found.flatMap((text) => [...text].map((_, cut) => text.slice(0, text.length - cut)))
  return prefixes.find(parseCheck) ?? found[0]
}
