// Digests of old links that changed with a corrected rule. The corpus stays as recorded, and each correction is a file.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { corpus } from './corpus.ts'

const folder = new URL('../compat/corrections/', import.meta.url)
const files = existsSync(folder) ? readdirSync(folder).sort() : []

/** Each file's name without its number, and its digests by the index of the link. */
export const recordedCorrections = files.map((file): { id: string; digests: Record<number, number[]> } => ({
  id: file.replace(/^\d+-|\.json$/g, ''),
  digests: JSON.parse(readFileSync(new URL(file, folder), 'utf8')).digests,
}))

/** The digests that each link of the corpus must give now, by its index. */
export const expectedDigests: number[][] = Object.assign(
  corpus.map(({ rows }) => rows),
  ...recordedCorrections.map(({ digests }) => digests),
)

const changed: Record<number, number[]> = {}

/** With CORRECTED_RULE="name: sentence", writes digests that differ to a new correction and expects them from now on. */
export function recordCorrection(index: number, digests: number[]): void {
  const [, name, rule] = /^([\w-]+): (.+)/s.exec(process.env.CORRECTED_RULE ?? '') ?? []
  if (name === undefined || digests.join() === expectedDigests[index].join()) return
  changed[index] = expectedDigests[index] = digests
  mkdirSync(folder, { recursive: true })
  const file = `${String(files.length + 1).padStart(2, '0')}-${name}.json`
  writeFileSync(new URL(file, folder), JSON.stringify({ rule, digests: changed }))
}
