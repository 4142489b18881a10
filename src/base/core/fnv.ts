// FNV-1a, 32 bit: offset basis 0x811c9dc5, prime 0x01000193.

export const FNV_START = 0x811c9dc5

/** Adds bytes to a hash and returns an unsigned 32-bit value. Start with FNV_START. */
export function fnvBytes(hash: number, bytes: Uint8Array): number {
  let h = hash
  for (let i = 0; i < bytes.length; i++) h = Math.imul(h ^ bytes[i], 0x01000193)
  return h >>> 0
}

/** Adds the UTF-16 code units of a string to a hash, each as 2 bytes, low byte first. */
export function fnvText(hash: number, text: string): number {
  let h = hash
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    h = Math.imul(h ^ (unit & 0xff), 0x01000193)
    h = Math.imul(h ^ (unit >>> 8), 0x01000193)
  }
  return h >>> 0
}

/** Formats a hash as 8 hexadecimal digits, the display format of digests. */
export const hex32 = (hash: number): string => (hash >>> 0).toString(16).padStart(8, '0')

/** Adds an ASCII string to a hash, 1 byte per character. */
export function fnvAscii(hash: number, text: string): number {
  let h = hash
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193)
  return h >>> 0
}
