// Tells text from other files by their first bytes.

import { textOfFile } from '../../../base/core/text/decode.ts'

const archives = Object.entries({
  'a zip': 'PK\x03\x04',
  'a bzip2': 'BZh',
  'an xz': '\xfd7zXZ',
  'a zstd': '\x28\xb5\x2f\xfd',
  'a 7z': '7z\xbc\xaf',
})

export const isGzip = ([first, second]: Uint8Array): boolean => first === 0x1f && second === 0x8b

/** Why a file is no text, to follow its name. Undefined for a text. */
export function whyNotText(bytes: Uint8Array): string | undefined {
  const start = String.fromCharCode(...bytes.subarray(0, 1024))
  const [archive] = archives.find(([, magic]) => start.startsWith(magic)) ?? []
  if (archive) return `is ${archive} file. Unpack it first. Only gzip files can be read without unpacking.`
  const text = textOfFile(bytes.subarray(0, 1024))
  const controls = [...text].filter((each) => each < ' ' && !'\t\n\r\f\x1b'.includes(each))
  return controls.length > text.length / 20
    ? 'has binary data. It must contain text. If it is text, save it as UTF-8.'
    : undefined
}
