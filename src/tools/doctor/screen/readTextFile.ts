// Reads a configuration or a log that the user has chosen or dropped.

import { decodeConfiguration } from '../../../analysis/configFiles/encoding.ts'
import { isGzip, whyNotText } from '../../diagnose/log/fileType.ts'

const MAX_FILE_MB = 20

export type TextFile = { readonly name: string; readonly text: string }

export async function readTextFile(file: File): Promise<TextFile | { readonly problem: string }> {
  const refuse = (why: string) => ({ problem: `${file.name} ${why}` })
  const bytes = await readStart(file).catch(() => undefined)
  if (!bytes) return refuse('cannot be read. Check that it is not a folder or damaged.')
  if (bytes.length > MAX_FILE_MB * 1e6)
    return refuse(`is too large. The limit is ${MAX_FILE_MB} MB. For a log, use timeout-lab diagnose.`)
  const problem = whyNotText(bytes)
  if (problem) return refuse(problem)
  const name = file.name.replace(/\.gz$/, '')
  const decoded = await decodeConfiguration(bytes, { name })
  return 'problem' in decoded ? refuse(decoded.problem) : { name, text: decoded.text }
}

/** The contents up to just over the limit, unpacked if they are compressed with gzip. */
async function readStart(file: File): Promise<Uint8Array> {
  const limit = MAX_FILE_MB * 1e6 + 1
  const bytes = new Uint8Array(await file.slice(0, limit).arrayBuffer())
  if (!isGzip(bytes)) return bytes
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader()
  const chunks: BlobPart[] = []
  for (let size = 0, next = await reader.read(); !next.done && size < limit; next = await reader.read()) {
    chunks.push(next.value)
    size += next.value.length
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer())
}
