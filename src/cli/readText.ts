// Reads a file or stdin as text.

import { textOfStart } from '../export/reopen.ts'
import { textOfFile } from '../scenario/file.ts'
import { limits } from '../scenario/scenario.ts'
import { InputError, systemCodeOf } from './command.ts'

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
    const code = systemCodeOf(error)
    throw new InputError(`${source} cannot be read. ${readErrors[code] ?? `The error is ${code}.`}`)
  }
  const text = textOfFile(Buffer.concat(chunks), options)
  if (text.trim() === '') throw new InputError(`${source} is empty. It must contain ${expected}.`)
  return text
}
