// Turns the bytes of a configuration file into text, and refuses a file in which Java would find no settings.

import { isUtf16, textOfFile } from '../../base/core/text/decode.ts'
import type { ReadOptions } from './context.ts'

const UTF_16_PROPERTIES =
  'is in UTF-16. Java reads a properties file as ISO-8859-1, so Kafka finds none of its settings. Save it as UTF-8 without a byte order mark.'

/**
 * Returns the text, or a `problem` that follows the name of the file. The text of a file in UTF-8 keeps its byte order mark,
 * because Java keeps it too (Utils.loadProps). Invalid bytes are tolerated, since they are usually in a comment.
 */
export async function decodeConfiguration(
  bytes: Uint8Array,
  options: ReadOptions,
): Promise<{ readonly text: string } | { readonly problem: string }> {
  if (!isUtf16(bytes)) return { text: textOfFile(bytes, { keepBom: true }) }
  const text = textOfFile(bytes)
  // The page has the reader only in its worker, and needs it here only for such a file.
  const { readInput } = await import('./read.ts')
  const { sections, context } = readInput(text, options)
  const isLoadedByJava =
    sections.length > 0 && context.syntax.value === 'properties' && context.library.value === 'java'
  return isLoadedByJava ? { problem: UTF_16_PROPERTIES } : { text }
}
