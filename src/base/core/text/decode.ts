// Turns the bytes of a file into text. A byte order mark names the encoding, and a file without one is UTF-8.

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

type Decoder = { decode(bytes: Uint8Array, options?: { stream: boolean }): string }

/** Browsers and Node both have it, but this folder is compiled without their types. */
declare const TextDecoder: new (label: string, options: { ignoreBOM: boolean; fatal: boolean }) => Decoder

type DecodeOptions = {
  /** The text starts with the mark if the file does. The check needs that, because Java keeps it too. */
  readonly keepBom?: boolean
  /** Bytes that are not valid in the encoding throw a TypeError. Otherwise they become U+FFFD. */
  readonly isStrict?: boolean
}

/** Returns the decoder for a file that begins with `start`. It can read a large file in parts. */
export const decoderFor = (start: Uint8Array, { keepBom = false, isStrict = false }: DecodeOptions = {}): Decoder =>
  new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { ignoreBOM: keepBom, fatal: isStrict })

/** Returns the text of a file. */
export const textOfFile = (bytes: Uint8Array, options?: DecodeOptions): string =>
  decoderFor(bytes, options).decode(bytes)

/** Returns whether a file starts with a byte order mark of UTF-16. */
export const isUtf16 = (bytes: Uint8Array): boolean => getBOMEncoding(bytes)?.startsWith('utf-16') ?? false
