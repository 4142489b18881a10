// Reads the page of an installed package. scripts/pageArchive.mjs writes it.
//
// The page and the command are built separately, but have the same simulation and the same texts. A .tgz file stores
// both copies, because gzip looks back only 32 kB. So the package has the page as 1 archive, which refers to the
// scripts in lib/ wherever they have the same bytes. That makes the package about a quarter smaller.
//
// The archive is compressed with Brotli. Its first line is an `Index`, and the rest are the bytes that lib/ lacks. For
// example, the steps [5, 900, 40, 2, 0, 0] take 5 bytes from the archive, skip 900 bytes of the scripts, take 40 bytes
// from there, and take 2 more from the archive.

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'

export const PAGE_ARCHIVE = 'page.br'

type Index = {
  /** The names of the scripts, in the order in which they are joined. */
  readonly scripts: readonly string[]
  readonly files: readonly { readonly path: string; readonly steps: readonly number[] }[]
  /** The SHA-256 of all files. */
  readonly digest: string
}

/** An installer can change the path of Node in the first line. */
const withoutShebang = (script: Buffer): Buffer =>
  script.subarray(script.toString('latin1', 0, 2) === '#!' ? script.indexOf('\n') : 0)

/** The files by their path in the page. Undefined if a script has changed since the archive in `folder` was written. */
export function unpackPage(folder: string): Map<string, Buffer> | undefined {
  const archive = brotliDecompressSync(readFileSync(join(folder, PAGE_ARCHIVE)))
  let inArchive = archive.indexOf('\n') + 1
  const index: Index = JSON.parse(archive.toString('utf8', 0, inArchive))
  const scripts = Buffer.concat(index.scripts.map((name) => withoutShebang(readFileSync(join(folder, name)))))
  const files = new Map<string, Buffer>()
  const hash = createHash('sha256')
  for (const { path, steps } of index.files) {
    const parts: Buffer[] = []
    for (let n = 0, inScripts = 0; n < steps.length; n += 3) {
      const [own, skipped, shared] = steps.slice(n, n + 3)
      inScripts += skipped
      parts.push(archive.subarray(inArchive, inArchive + own), scripts.subarray(inScripts, inScripts + shared))
      inArchive += own
      inScripts += shared
    }
    const content = Buffer.concat(parts)
    files.set(path, content)
    hash.update(content)
  }
  return hash.digest('hex') === index.digest ? files : undefined
}
