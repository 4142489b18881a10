// Reads a file or stdin as text.

import { createReadStream } from 'node:fs'
import { textOfStart } from '../../analysis/export/reopen.ts'
import { textOfFile, utf16Of } from '../../base/scenario/file.ts'
import { limits } from '../../base/scenario/limits.ts'
import { InputError, systemCodeOf, type Terminal } from './command.ts'

/** Enough for a list of many thousand scenarios. */
const MAX_INPUT_MB = 64
export const STDIN = 'Standard input'

const readErrors: { readonly [code: string]: string } = {
  ENOENT: 'It does not exist.',
  EISDIR: 'It is a folder.',
  EACCES: 'You have no permission to read it.',
}

type ReadOptions = {
  readonly keepBom?: boolean
  /** Whether the start of an input that is too large can stand for all of it. */
  readonly isEnough?: (start: string) => boolean
}

/** Throws an InputError if it is empty, too large or unreadable. `source` and `expected` are for the message. */
export async function readText(
  stream: AsyncIterable<Uint8Array>,
  source: string,
  expected: string,
  options: ReadOptions = {},
): Promise<string> {
  const chunks: Uint8Array[] = []
  let size = 0
  try {
    for await (const chunk of stream) {
      chunks.push(chunk)
      size += chunk.length
      if (size <= MAX_INPUT_MB * 1_000_000) continue
      const start = textOfStart(Buffer.concat(chunks, limits.fileBytes))
      if (options.isEnough?.(start)) return start
      throw new InputError(`${source} is larger than ${MAX_INPUT_MB} MB.`)
    }
  } catch (error) {
    throw unreadable(error, source)
  }
  const text = textOfFile(Buffer.concat(chunks), options)
  if (text.trim() === '') throw new InputError(`${source} is empty. It must contain ${expected}.`)
  return text
}

/** The bytes of a file, or of stdin for `-`, and their name in messages. */
export const openInput = (file: string, terminal: Terminal): [stream: AsyncIterable<Uint8Array>, source: string] =>
  file === '-' ? [terminal.stdin(), STDIN] : [createReadStream(file), `The file '${file}'`]

/** The text in parts, from UTF-8 or UTF-16. Throws an InputError if it is unreadable or compressed. */
export async function* streamText(stream: AsyncIterable<Uint8Array>, source: string): AsyncIterable<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  try {
    for await (const chunk of stream) {
      if (!decoder && chunk[0] === 0x1f && chunk[1] === 0x8b)
        throw new InputError(`${source} is compressed. Use: gzip -dc FILE | timeout-lab diagnose -`)
      decoder ??= new TextDecoder(utf16Of(chunk) ?? 'utf-8')
      yield decoder.decode(chunk, { stream: true })
    }
  } catch (error) {
    throw unreadable(error, source)
  }
}

/** Rethrows an error that is not the operating system's. */
function unreadable(error: unknown, source: string): InputError {
  const code = systemCodeOf(error)
  return new InputError(`${source} cannot be read. ${readErrors[code] ?? `The error is ${code}.`}`)
}
