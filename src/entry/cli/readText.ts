// Reads a file or stdin as text.

import { createReadStream } from 'node:fs'
import { basename } from 'node:path'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { ReadOptions as ConfigOptions } from '../../analysis/configFiles/context.ts'
import { decodeConfiguration } from '../../analysis/configFiles/encoding.ts'
import { decoderFor, textOfFile } from '../../base/core/text/decode.ts'
import { limits } from '../../base/scenario/limits.ts'
import { isGzip, whyNotText } from '../../tools/diagnose/log/fileType.ts'
import { InputError, systemCodeOf, type Terminal } from './command.ts'

/** Enough for a list of many thousand scenarios. */
const MAX_INPUT_MB = 64
export const STDIN = 'Standard input'

const readErrors: { readonly [code: string]: string } = {
  ENOENT: 'It does not exist.',
  Z_BUF_ERROR: 'Its gzip data ends early.',
  Z_DATA_ERROR: 'Its gzip data is damaged.',
  EISDIR: 'It is a folder.',
  EACCES: 'You do not have permission to read it.',
}

type ReadOptions = {
  /** Returns the text of the whole input, or throws an InputError. */
  readonly decode: (bytes: Uint8Array) => string | Promise<string>
  /** Whether the start of an input that is too large can stand for all of it. */
  readonly isEnough?: (start: string) => boolean
}

/** Returns the text of a configuration file, or of stdin for `-`. Throws an InputError if it cannot be read. */
export function readConfiguration(file: string, terminal: Terminal, options: ConfigOptions = {}): Promise<string> {
  const [stream, source] = openInput(file, terminal)
  return readText(stream, source, 'Kafka settings', {
    async decode(bytes) {
      const decoded = await decodeConfiguration(bytes, { ...options, name: file === '-' ? undefined : basename(file) })
      if ('problem' in decoded) throw new InputError(`${source} ${decoded.problem}`)
      return decoded.text
    },
  })
}

/** Throws an InputError if it is empty, too large or unreadable. `source` and `expected` are for the message. */
export async function readText(
  stream: AsyncIterable<Uint8Array>,
  source: string,
  expected: string,
  options: ReadOptions = { decode: textOfFile },
): Promise<string> {
  const chunks: Uint8Array[] = []
  let size = 0
  try {
    for await (const chunk of stream) {
      chunks.push(chunk)
      size += chunk.length
      if (size <= MAX_INPUT_MB * 1_000_000) continue
      const start = textOfFile(Buffer.concat(chunks, limits.fileBytes))
      if (options.isEnough?.(start)) return start
      throw new InputError(`${source} is larger than ${MAX_INPUT_MB} MB.`)
    }
  } catch (error) {
    throw unreadable(error, source)
  }
  const text = await options.decode(Buffer.concat(chunks))
  if (text.trim() === '') throw new InputError(`${source} is empty. It must contain ${expected}.`)
  return text
}

/** The bytes of a file, or of stdin for `-`, and their name in messages. */
export const openInput = (file: string, terminal: Terminal): [stream: AsyncIterable<Uint8Array>, source: string] => [
  file === '-' ? terminal.stdin() : createReadStream(file),
  nameInput(file),
]

/** Returns the words with which a message about a file starts. */
export const nameInput = (file: string): string => (file === '-' ? STDIN : `The file '${file}'`)

/** The bytes, or what they hold if they are compressed with gzip. */
async function* unpacked(stream: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  const chunks = stream[Symbol.asyncIterator]()
  const first = await chunks.next()
  if (first.done) return
  async function* all(): AsyncIterable<Uint8Array> {
    yield first.value
    yield* { [Symbol.asyncIterator]: () => chunks }
  }
  // An error reaches the reader through the stream.
  yield* isGzip(first.value) ? pipeline(all(), createGunzip(), () => undefined) : all()
}

/** The text of a log in parts. Throws an InputError if it is empty, binary or unreadable. */
export async function* streamText(stream: AsyncIterable<Uint8Array>, source: string): AsyncIterable<string> {
  let decoder: ReturnType<typeof decoderFor> | undefined
  let isEmpty = true
  try {
    for await (const chunk of unpacked(stream)) {
      const problem = decoder ? undefined : whyNotText(chunk)
      if (problem) throw new InputError(`${source} ${problem}`)
      decoder ??= decoderFor(chunk)
      const text = decoder.decode(chunk, { stream: true })
      isEmpty &&= text.trim() === ''
      yield text
    }
  } catch (error) {
    throw unreadable(error, source)
  }
  if (isEmpty) throw new InputError(`${source} is empty. It must contain an error or a log.`)
}

/** Rethrows an error that is not the operating system's. */
function unreadable(error: unknown, source: string): InputError {
  const code = systemCodeOf(error)
  return new InputError(`${source} cannot be read. ${readErrors[code] ?? `The error is ${code}.`}`)
}
