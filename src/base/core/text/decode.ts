// Turns the bytes of a file into text. A byte order mark names the encoding, and a file without one is UTF-8.

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

type Decoder = { decode(bytes: Uint8Array, options?: { stream: boolean }): string }

/** Browsers and Node both have it, but this folder is compiled without their types. */
declare const TextDecoder: new (label: string, options: { ignoreBOM: boolean }) => Decoder

/** With `keepBom`, the text starts with the mark if the file does. The check needs that, because Java keeps it too. */
type DecodeOptions = { readonly keepBom?: boolean }

/** Returns the decoder for a file that begins with `start`. It can read a large file in parts. */
export const decoderFor = (start: Uint8Array, { keepBom = false }: DecodeOptions = {}): Decoder =>
  new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { ignoreBOM: keepBom })

/** Returns the text of a file. Bytes that are not valid in its encoding become U+FFFD. */
export const textOfFile = (bytes: Uint8Array, options?: DecodeOptions): string =>
  decoderFor(bytes, options).decode(bytes)
